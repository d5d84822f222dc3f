package io.corduroy.protocol.admin;

import static io.corduroy.protocol.admin.AdminColumn.Merge.ANY_TEXT;
import static io.corduroy.protocol.admin.AdminColumn.Merge.ANY_TRUE;
import static io.corduroy.protocol.admin.AdminColumn.Merge.LIST;
import static io.corduroy.protocol.admin.AdminColumn.Merge.MAX;
import static io.corduroy.protocol.admin.AdminColumn.Merge.MIN_IF_COMPLETE;
import static io.corduroy.protocol.admin.AdminColumn.Merge.OF_LEAST_IDLE;
import static io.corduroy.protocol.admin.AdminColumn.Merge.SUM;
import static io.corduroy.protocol.admin.AdminColumn.Merge.SUM_IF_COMPLETE;
import static io.corduroy.protocol.admin.AdminColumn.Merge.SUM_OF_RATES;
import static io.corduroy.protocol.admin.AdminColumn.Type.FLAG;
import static io.corduroy.protocol.admin.AdminColumn.Type.NUMBER;
import static io.corduroy.protocol.admin.AdminColumn.Type.TEXT;

import io.corduroy.protocol.destination.DestinationSetting;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The columns of administrative results, each with its type and the rule for merging the cells of several partitions. A row maps
 * keys to text, in frames and in the API; an empty cell has no value.
 */
public enum AdminColumn {
    NAME("name", TEXT, "Name of the queue or topic."),
    KIND("kind", TEXT, "queue, topic, temporary-queue or temporary-topic; of subscriptions: as in the specification."),
    PARTITION(
            "partition",
            NUMBER,
            LIST,
            "Log partition. For a partitioned queue, all that hold a part of it; the first holds its settings."),
    MESSAGES("messages", NUMBER, SUM, "Unacknowledged messages, including in-flight and delayed ones."),
    IN_FLIGHT("in-flight", NUMBER, SUM, "Messages dispatched to a consumer and not yet acknowledged."),
    DELAYED("delayed", NUMBER, SUM, "Messages waiting for a delivery or redelivery delay."),
    BYTES(
            "bytes",
            NUMBER,
            SUM_IF_COMPLETE,
            "Size of the unacknowledged messages. Empty without max-bytes, and while a backlog is being counted."),
    OLDEST_MS("oldest-ms", NUMBER, MAX, "Age of the oldest message in milliseconds; empty if there is none."),
    RETAINED("retained", NUMBER, SUM, "Acknowledged messages that are retained; not counted in messages."),
    RETAINED_BYTES("retained-bytes", NUMBER, SUM, "Size of the retained messages that no subscription still needs."),
    CONSUMERS("consumers", NUMBER, MAX, "Open consumers."),
    SUBSCRIPTIONS("subscriptions", NUMBER, MAX, "Subscriptions of a topic."),
    SENT("sent", NUMBER, SUM, "Messages sent since the leader took over."),
    ACKNOWLEDGED("acknowledged", NUMBER, SUM, "Messages acknowledged since the leader took over."),
    REDELIVERED("redelivered", NUMBER, SUM, "Messages delivered again since the leader took over."),
    EXPIRED("expired", NUMBER, SUM, "Messages expired since the leader took over."),
    DEAD_LETTERED(
            "dead-lettered",
            NUMBER,
            SUM,
            "Messages that a consumer rejected or that reached their delivery limit since the leader took over."),
    DROPPED(
            "dropped",
            NUMBER,
            SUM,
            "Messages discarded by the overflow policy drop-oldest since the leader took over."),
    BLOCKED_PRODUCERS(
            "blocked-producers", NUMBER, SUM, "Sessions that wait for room because of the overflow policy block."),
    FULL(
            "full",
            FLAG,
            ANY_TRUE,
            "Whether max-messages or max-bytes leaves a partition no room for a message of average size."),
    TOPIC("topic", TEXT, "Name of the topic."),
    SUBSCRIPTION("subscription", TEXT, "Name of the subscription; empty if it has none."),
    CLIENT_ID("client-id", TEXT, "Client ID; empty if there is none."),
    SELECTOR("selector", TEXT, "Selector of the subscription; empty if it has none."),
    NO_LOCAL("no-local", FLAG, "Whether the subscription leaves out messages sent with its own client ID."),
    AFFECTED("affected", NUMBER, SUM, "How many messages were removed, moved or replayed."),
    NODE("node", NUMBER, LIST, "Node ID."),
    EPOCH("epoch", NUMBER, "Leader epoch."),
    START_POSITION("start-position", NUMBER, "First byte of the log that still exists."),
    COMMIT_POSITION("commit-position", NUMBER, "Position up to which the log is committed and applied."),
    END_POSITION("end-position", NUMBER, "End position of the log."),
    DIRECTORY("directory", TEXT, "The directory that was written, and on which node."),
    SEGMENTS("segments", NUMBER, "Log segment files."),
    LIVE_BYTES("live-bytes", NUMBER, "Bytes of live records in the log."),
    BATCHES("batches", NUMBER, "Batches written since the node started."),
    FSYNCS("forces", NUMBER, "Number of fsync calls since the node started."),
    DESTINATIONS("destinations", NUMBER, "Queues and topics on the partition."),
    CLIENTS("clients", NUMBER, "Attached client connections."),
    TRANSACTIONS("transactions", NUMBER, "Open transactions."),
    TRANSACTION(
            "transaction",
            TEXT,
            "Connection, session and number of the transaction: the same on all partitions. In a trace, its number on the partition."),
    STATE(
            "state",
            TEXT,
            "open, prepared, in doubt (waiting for the coordinator), committed (not yet on all partitions), or a heuristic outcome."),
    COORDINATOR("decider", NUMBER, "Partition that coordinates the transaction; empty if not yet known."),
    SENDS("sends", NUMBER, "Persistent messages sent in it on this partition."),
    ACKNOWLEDGMENTS("acknowledgments", NUMBER, "Persistent messages acknowledged in it on this partition."),
    AGE_MS("age-ms", NUMBER, "Milliseconds since the branch was prepared, or the Kafka transaction began."),
    BRANCH("branch", TEXT, "XA branch ID: format ID, global transaction ID and branch qualifier."),
    PRESENCE(
            "presence",
            TEXT,
            "here (online) or gone (offline), with \"draining\" or \"leaving\" during a drain or decommissioning. A decommissioned node shows itself as removed."),
    ADDRESS("address", TEXT, "Where clients reach the node."),
    LEADS("leads", NUMBER, "Partitions that the node leads."),
    BEHIND("behind", NUMBER, "Partitions on which the node is still catching up."),
    RELEASE("release", TEXT, "Version of the program that the node runs."),
    LEVEL("level", NUMBER, "Cluster level: the version of the data format. Releases that cannot read it cannot join."),
    NEWEST_LEVEL("newest-level", NUMBER, "The highest level that the node can read; see \"corduroy cluster upgrade\"."),
    LEADER("leader", NUMBER, "ID of the leader; empty if there is none."),
    REPLICAS("replicas", NUMBER, "IDs of the nodes that hold a replica, preferred leader first."),
    MOVE("move", TEXT, "Reassignment in progress: current and target replicas, or the node being decommissioned."),
    PROGRESS("progress", NUMBER, "Progress of new replicas in percent; empty if none is syncing."),
    OFFLINE("offline", NUMBER, "Partitions with a replica on this node that have no working leader."),
    UNDER_REPLICATED(
            "under-replicated", NUMBER, "Partitions whose replica on this node is not in sync; 0 is the metadata."),
    HEALTH("health", TEXT, "ok, under-replicated or offline."),
    OUT_OF_SYNC(
            "out-of-sync",
            TEXT,
            "Replicas that are not in sync, as NODE:STATE; lagging, unreachable, damaged, repairing or stopped."),
    LAG_BYTES("lag-bytes", NUMBER, "Committed bytes that the slowest replica has not acknowledged; empty if unknown."),
    ZONE("zone", TEXT, "Zone of the node; empty if it has none."),
    ZONE_RISK("zone-risk", TEXT, "Partitions that would have no quorum without this node's zone; 0 is the metadata."),
    ZONES("zones", TEXT, "Zones of the replicas, in their order; none for a node without a zone."),
    CRITICAL_ZONES("critical-zones", TEXT, "Zones without which the partition would have no quorum."),
    LEADER_ZONE("leader-zone", TEXT, "Preferred zone of the leaders; empty if there is none."),
    PROBLEMS("problems", TEXT, "Kinds of the node's problems."),
    PROBLEM("problem", TEXT, "Kind of the problem, such as disk-full."),
    SEVERITY("severity", TEXT, "Either critical or warning."),
    REMEDY("remedy", TEXT, "What to do about it."),
    PRINCIPAL("principal", TEXT, "User, group or role that the rule applies to."),
    RULE("rule", TEXT, "A right, role, connections or rate."),
    RULE_VALUE("value", TEXT, "Destination pattern, role name or limit."),
    ENFORCEMENT("enforcement", TEXT, "on, or off if everything is permitted."),
    RULES("rules", NUMBER, "Number of access rules."),
    CONNECTION("connection", TEXT, "Connection ID; it does not change when the client reconnects."),
    USER("user", TEXT, "Authenticated user; empty for anonymous."),
    PEER("peer", TEXT, "Remote address."),
    PRODUCT("product", TEXT, "Name and version of the client library."),
    PROTOCOL(
            "protocol",
            TEXT,
            "The protocol that the client speaks: corduroy, kafka, openwire, amqp, stomp or artemis."),
    STATUS(
            "status",
            TEXT,
            "connected or reconnecting; of a producer also closed; of a consumer: active, standby, browsing, closed or reconnecting."),
    CONNECTED_MS("connected-ms", NUMBER, MAX, "Milliseconds since the client connected or last reconnected."),
    CONSUMER("consumer", NUMBER, "Number of the consumer within its connection."),
    HELD_MS(
            "held-ms",
            NUMBER,
            "Milliseconds for which it has held messages without settling one; empty if it holds none."),
    PAUSED("paused", FLAG, ANY_TRUE, "Whether dispatch is paused."),
    STREAM_PARTITION("stream-partition", NUMBER, "Partition of the stream or queue, from 0."),
    START_OFFSET("start-offset", NUMBER, "Oldest retained offset."),
    END_OFFSET("end-offset", NUMBER, "Offset that the next message will get."),
    OFFSET(
            "offset",
            NUMBER,
            "First offset at or after the given position; if there is none, the end offset, or the stable offset during a Kafka transaction."),
    LAG("lag", NUMBER, "Messages that have yet to be consumed."),
    TOPIC_ID("topic-id", NUMBER, "Number that changes when the topic is deleted and created again."),
    REASON(
            "reason",
            TEXT,
            "empty, paused, no-consumer, no-selector-matches, held, too-large, reserved, in-transaction, delayed, not-receiving, recovering or flowing."),
    PARTITION_COUNT("partition-count", NUMBER, "Number of active log partitions."),
    HASH_MODULUS(
            "hash-modulus",
            NUMBER,
            "Original number of log partitions, by which names are hashed; the value of node.partitions."),
    REPLICATION_FACTOR("replication-factor", NUMBER, "Replicas of each partition, if there are enough nodes."),
    GROUP("group", TEXT, "ID of the consumer group."),
    GROUP_STATE(
            "group-state", TEXT, "Empty, PreparingRebalance, CompletingRebalance, Assigning, Reconciling or Stable."),
    GROUP_TYPE("group-type", TEXT, "The members' group.protocol: classic or consumer."),
    MEMBERS("members", NUMBER, "Members of the group."),
    MEMBER("member", TEXT, "ID of the member that the partition is assigned to."),
    TOPICS(
            "topics",
            TEXT,
            "Streams that the group subscribes to or has offsets for, or that the Kafka transaction writes to."),
    COMMITTED_OFFSET("committed-offset", NUMBER, "Offset that the group has committed; empty if there is none."),
    DETAIL("detail", TEXT, ANY_TEXT, "Explanation in words."),
    TARGET("target", TEXT, "Queue, subscription or topic that the messages came from."),
    SKIPPED("skipped", NUMBER, SUM, "Messages that cannot be moved or replayed, and stay where they are."),
    TIME("time", TEXT, "Time of the event, or from which messages are replayed, in UTC."),
    EVENT("event", TEXT, "What happened to the message; without a time, its present state or \"unknown\"."),
    STORED("stored", NUMBER, "Messages that the stream partition holds."),
    COMPACTED_TO(
            "compacted-to",
            NUMBER,
            "Offset below which each key has one message; empty unless the stream is compacted."),
    COMPACTED_AT("compacted-at", TEXT, "When the last compaction pass ended, in UTC; empty before the first."),
    MIRROR("mirror", TEXT, "ID of the mirror."),
    CUT_AGE_MS("cut-age-ms", NUMBER, "Age of the last recovery point that the mirror has reported as stored."),
    LAST_CONTACT_MS("last-contact-ms", NUMBER, "Time since the mirror last asked for a recovery point."),
    COPYING("copying", FLAG, "Whether the mirror then began to copy whole logs."),
    USER_NAME("name", TEXT, "Name of the user."),
    LOCAL("local", FLAG, "Whether the user is in this node's login.users, which takes precedence."),
    SUPERUSER("superuser", FLAG, "Whether the user is in this node's login.superusers."),
    IN_CLUSTER("in-cluster", FLAG, "Whether the cluster stores the user."),
    DISABLED("disabled", FLAG, "Whether the user's logins are refused."),
    OLD_PASSWORD("old-password", FLAG, "Whether the previous password works too."),
    SCRAM("scram", FLAG, "Whether the user can log in with SCRAM."),
    GENERATED("generated-password", TEXT, "The password that was generated, if any. It cannot be read again."),
    PASSWORD_USED(
            "password-used",
            TEXT,
            "Which of its user's passwords the connection has logged in with: current, old or replaced."),
    SEND_RATE("send-rate", NUMBER, SUM_OF_RATES, "Messages sent per second, over the last 5 to 10 seconds."),
    ACK_RATE("ack-rate", NUMBER, SUM_OF_RATES, "Messages acknowledged per second, over the last 5 to 10 seconds."),
    IDLE_MS(
            "idle-ms",
            NUMBER,
            MIN_IF_COMPLETE,
            "Milliseconds for which it is known to be unused; of a producer, since its last send."),
    LAST_USED(
            "last-used",
            TEXT,
            OF_LEAST_IDLE,
            "Time of the last use, in UTC; empty if there was none since the leader took over."),
    OUTCOME("outcome", TEXT, "deleted, would-delete, kept, or gone if another request has deleted it."),
    LOGGER("logger", TEXT, "Package or class; ROOT stands for all that have no level of their own."),
    LOG_LEVEL("log-level", TEXT, "error, warn, info, debug or trace; empty if the node has not responded with one."),
    UNTIL("until", TEXT, "When the configured level returns, in UTC; empty if it is in effect."),
    QUEUE("queue", TEXT, "Name of the queue."),
    DISK_BUSY_MS("disk-busy-ms", NUMBER, "Milliseconds spent writing and fsyncing the log since the node started."),
    SEND_WAIT_MS(
            "send-wait-ms",
            NUMBER,
            "Milliseconds that sends have waited for their confirmations, summed since the node started."),
    LOOP("loop", TEXT, "Event loop that runs the partition."),
    LOOP_BUSY_MS(
            "loop-busy-ms",
            TEXT,
            "Milliseconds for which each event loop of the node has used or awaited a processor, as LOOP:MS."),
    SOURCES(
            "sources",
            TEXT,
            "Where the settings come from, as SETTING=SOURCE: command, a rule, defaults, stream default, creation, earlier configuration or unknown. The others have their built-in values."),
    WARNINGS("warnings", TEXT, "Settings that have no effect, are capped, or differ from the present configuration."),
    SETTING("setting", TEXT, "Name of the destination setting."),
    STORED_VALUE("stored-value", TEXT, "The value that the destination had."),
    CONFIGURED_VALUE("configured-value", TEXT, "The value that the present rules and defaults give."),
    SOURCE("source", TEXT, "Where the stored value came from: earlier configuration, command or unknown."),
    CHANGE("change", TEXT, "changed, would-change, kept, or failed."),
    INBOX(
            "inbox",
            TEXT,
            ANY_TEXT,
            "The internal queue through which messages reach only this subscription; empty if none can, for the reason in detail.");

    /** Begins the {@link #DETAIL} of a move or retry that has left messages behind because its target has no room. */
    public static final String STOPPED = "stopped: ";

    /** What a cell holds. */
    public enum Type {
        /** Text, even if it looks like a number: a queue can be called 42. */
        TEXT,
        /** A number, or a list of numbers. */
        NUMBER,
        /** {@code true} or {@code false}. */
        FLAG
    }

    /** How the cells that several partitions return about one object become one. Empty cells are skipped unless the rule says otherwise. */
    public enum Merge {
        /** The first row's cell, even if it is empty. For a destination, that is its home's. */
        FIRST,
        SUM,
        /** Empty if any cell is, because a partial sum would mislead. */
        SUM_IF_COMPLETE,
        SUM_OF_RATES,
        /** Also for what each partition counts again, such as the consumers of a partitioned queue. */
        MAX,
        /** Empty if any cell is, because that partition could have the minimum. */
        MIN_IF_COMPLETE,
        /** The cell of the row with the least {@code idle-ms}, even if it is empty: a new leader does not know when the last use was. */
        OF_LEAST_IDLE,
        ANY_TRUE,
        /** The last in alphabetical order, so that the order of the rows does not matter. */
        ANY_TEXT,
        /** The distinct values, separated by commas. */
        LIST
    }

    private final String key;
    private final Type type;
    private final Merge merge;
    private final String description;

    AdminColumn(String key, Type type, String description) {
        this(key, type, Merge.FIRST, description);
    }

    AdminColumn(String key, Type type, Merge merge, String description) {
        this.key = key;
        this.type = type;
        this.merge = merge;
        this.description = description;
    }

    /** The column's key in a row. */
    public String key() {
        return key;
    }

    /** What its cells hold. */
    public Type type() {
        return type;
    }

    /** How its cells are merged. */
    public Merge merge() {
        return merge;
    }

    /** The help text. */
    public String description() {
        return description;
    }

    /** This column's cell; empty if the row has none. */
    public String textIn(Map<String, String> row) {
        return row.getOrDefault(key, "");
    }

    /** This column's cell as a whole number; 0 if it is empty. */
    public long numberIn(Map<String, String> row) {
        String text = textIn(row);
        return text.isEmpty() ? 0 : Long.parseLong(text);
    }

    /** This column's cell as a rate per second; 0 if it is empty. */
    public double rateIn(Map<String, String> row) {
        String text = textIn(row);
        return text.isEmpty() ? 0 : Double.parseDouble(text);
    }

    /** The sum of this column's whole numbers. */
    public long sumOf(List<Map<String, String>> rows) {
        return rows.stream().mapToLong(this::numberIn).sum();
    }

    /** Formats the value of a rate column, with one decimal. */
    public static String formatRate(double perSecond) {
        long tenths = Math.round(perSecond * 10);
        return tenths / 10 + "." + tenths % 10;
    }

    /** The column keys of each kind of result, in order; {@link VerbTable} assigns them to the verbs. */
    static final class Columns {
        static final List<String> QUEUE_LIST =
                keys(NAME, KIND, PARTITION, MESSAGES, IN_FLIGHT, CONSUMERS, PAUSED, DELAYED, IDLE_MS, BYTES);
        static final List<String> QUEUE_STAT = withSettings(
                keys(
                        NAME,
                        KIND,
                        PARTITION,
                        MESSAGES,
                        IN_FLIGHT,
                        DELAYED,
                        BYTES,
                        OLDEST_MS,
                        RETAINED,
                        RETAINED_BYTES,
                        CONSUMERS,
                        SENT,
                        ACKNOWLEDGED,
                        REDELIVERED,
                        EXPIRED,
                        DEAD_LETTERED,
                        DROPPED,
                        BLOCKED_PRODUCERS,
                        FULL,
                        IDLE_MS,
                        LAST_USED),
                withSources());
        static final List<String> TOPIC_LIST = keys(NAME, KIND, PARTITION, SUBSCRIPTIONS, SENT, BYTES, IDLE_MS);
        static final List<String> TOPIC_STAT = withSettings(
                keys(
                        NAME,
                        KIND,
                        PARTITION,
                        SUBSCRIPTIONS,
                        BYTES,
                        OLDEST_MS,
                        RETAINED,
                        RETAINED_BYTES,
                        CONSUMERS,
                        SENT,
                        EXPIRED,
                        DEAD_LETTERED,
                        DELAYED,
                        DROPPED,
                        BLOCKED_PRODUCERS,
                        FULL,
                        IDLE_MS,
                        LAST_USED),
                withSources());
        static final List<String> SUBSCRIPTION_LIST =
                keys(TOPIC, SUBSCRIPTION, CLIENT_ID, KIND, MESSAGES, CONSUMERS, IDLE_MS);
        static final List<String> SUBSCRIPTION_STAT = keys(
                TOPIC,
                SUBSCRIPTION,
                CLIENT_ID,
                KIND,
                SELECTOR,
                PARTITION,
                MESSAGES,
                IN_FLIGHT,
                DELAYED,
                OLDEST_MS,
                CONSUMERS,
                NO_LOCAL,
                IDLE_MS,
                LAST_USED,
                PAUSED,
                INBOX,
                DETAIL);
        static final List<String> BINDINGS = keys(TOPIC, QUEUE, SELECTOR, MESSAGES);
        static final List<String> AFFECTED_COUNT = keys(AFFECTED);
        static final List<String> MESSAGE_MOVE = keys(AFFECTED, SKIPPED, DETAIL);
        static final List<String> MIRROR_LIST = keys(MIRROR, CUT_AGE_MS, LAST_CONTACT_MS, COPYING);
        static final List<String> TRANSACTION_LIST = keys(
                TRANSACTION,
                CLIENT_ID,
                PARTITION,
                STATE,
                COORDINATOR,
                SENDS,
                ACKNOWLEDGMENTS,
                AGE_MS,
                BRANCH,
                USER,
                TOPICS);
        static final List<String> BRANCH_OUTCOME = keys(BRANCH, PARTITION, STATE);
        static final List<String> NODE_STAT = keys(
                NODE,
                PARTITION,
                EPOCH,
                START_POSITION,
                COMMIT_POSITION,
                END_POSITION,
                SEGMENTS,
                LIVE_BYTES,
                BATCHES,
                FSYNCS,
                DESTINATIONS,
                MESSAGES,
                CLIENTS,
                CONSUMERS,
                TRANSACTIONS,
                SENT,
                ACKNOWLEDGED,
                DISK_BUSY_MS,
                SEND_WAIT_MS,
                LOOP,
                LOOP_BUSY_MS);
        static final List<String> NODE_BACKUP = keys(PARTITION, END_POSITION, DIRECTORY);
        static final List<String> CLUSTER_STATUS = keys(
                NODE,
                PRESENCE,
                ADDRESS,
                LEADS,
                BEHIND,
                RELEASE,
                LEVEL,
                NEWEST_LEVEL,
                OFFLINE,
                UNDER_REPLICATED,
                ZONE,
                ZONE_RISK,
                PROBLEMS);
        static final List<String> CLUSTER_PROBLEMS = keys(NODE, PROBLEM, SEVERITY, DETAIL, REMEDY);
        static final List<String> CLUSTER_PARTITIONS = keys(
                PARTITION,
                LEADER,
                EPOCH,
                REPLICAS,
                MOVE,
                PROGRESS,
                HEALTH,
                OUT_OF_SYNC,
                LAG_BYTES,
                ZONES,
                CRITICAL_ZONES);
        static final List<String> CLUSTER_UPGRADE = keys(LEVEL);
        static final List<String> CLUSTER_SETTINGS =
                keys(PARTITION_COUNT, HASH_MODULUS, REPLICATION_FACTOR, LEADER_ZONE);
        static final List<String> CLUSTER_MOVES = keys(MOVE, PROGRESS);
        static final List<String> ACL_STATUS = keys(ENFORCEMENT, RULES);
        static final List<String> ACL_LIST = keys(PRINCIPAL, RULE, RULE_VALUE);
        static final List<String> CONNECTION_LIST = keys(
                CONNECTION,
                CLIENT_ID,
                USER,
                PEER,
                PRODUCT,
                STATUS,
                CONNECTED_MS,
                NODE,
                PARTITION,
                CONSUMERS,
                IN_FLIGHT,
                PROTOCOL,
                SENT,
                ACKNOWLEDGED,
                SEND_RATE,
                ACK_RATE,
                PASSWORD_USED);
        static final List<String> CONNECTION_RATES = keys(USER, SEND_RATE, ACK_RATE);
        static final List<String> PRODUCER_LIST =
                keys(NAME, KIND, CONNECTION, CLIENT_ID, USER, PEER, PROTOCOL, STATUS, SENT, SEND_RATE, IDLE_MS);
        static final List<String> IDLE_DESTINATIONS = keys(NAME, KIND, IDLE_MS, MESSAGES, OUTCOME, DETAIL);
        static final List<String> IDLE_SUBSCRIPTIONS =
                keys(TOPIC, SUBSCRIPTION, CLIENT_ID, KIND, IDLE_MS, MESSAGES, OUTCOME, DETAIL);
        static final List<String> APPLIED_RULES =
                keys(NAME, KIND, SETTING, STORED_VALUE, CONFIGURED_VALUE, SOURCE, CHANGE, DETAIL);
        static final List<String> LOG_LEVELS = keys(NODE, LOGGER, LOG_LEVEL, UNTIL, DETAIL);
        static final List<String> USER_LIST =
                keys(USER_NAME, LOCAL, SUPERUSER, IN_CLUSTER, DISABLED, OLD_PASSWORD, SCRAM);
        static final List<String> USER_PASSWORD = keys(USER_NAME, GENERATED);
        static final List<String> CONSUMER_LIST = keys(
                NAME,
                KIND,
                SUBSCRIPTION,
                CONNECTION,
                CONSUMER,
                CLIENT_ID,
                USER,
                SELECTOR,
                STATUS,
                PARTITION,
                IN_FLIGHT,
                HELD_MS,
                STREAM_PARTITION);
        static final List<String> GROUP_LIST = keys(GROUP, GROUP_STATE, MEMBERS, TOPICS, LAG, PARTITION, GROUP_TYPE);
        static final List<String> GROUP_DESCRIBE =
                keys(TOPIC, STREAM_PARTITION, COMMITTED_OFFSET, END_OFFSET, LAG, MEMBER, CLIENT_ID, PEER);
        static final List<String> GROUP_RESET = keys(TOPIC, STREAM_PARTITION, COMMITTED_OFFSET, OFFSET, LAG);
        static final List<String> QUEUE_DIAGNOSE = keys(PARTITION, REASON, MESSAGES, DETAIL);
        static final List<String> MESSAGE_RETRY = keys(TARGET, AFFECTED, SKIPPED, DETAIL);
        static final List<String> STREAM_OFFSETS = keys(
                NAME,
                STREAM_PARTITION,
                START_OFFSET,
                END_OFFSET,
                RETAINED_BYTES,
                OFFSET,
                STORED,
                COMPACTED_TO,
                COMPACTED_AT);
        static final List<String> STREAM_TRIM = keys(NAME, STREAM_PARTITION, START_OFFSET, END_OFFSET, DETAIL);
        static final List<String> STREAM_LAG =
                keys(SUBSCRIPTION, CLIENT_ID, STREAM_PARTITION, END_OFFSET, LAG, CONSUMERS);
        static final List<String> TOPIC_LAYOUT = withSettings(
                keys(NAME, TOPIC_ID),
                List.of(
                        DestinationSetting.STREAM.key(),
                        DestinationSetting.PARTITIONS.key(),
                        DestinationSetting.LAYOUT.key()));
        static final List<String> REPLAY = keys(AFFECTED, SKIPPED, TIME, DETAIL);
        static final List<String> MESSAGE_TRACE = keys(TIME, PARTITION, EVENT, NAME, SUBSCRIPTION, TRANSACTION, DETAIL);

        private Columns() {}

        private static List<String> keys(AdminColumn... columns) {
            return Stream.of(columns).map(AdminColumn::key).toList();
        }

        private static List<String> withSources() {
            return withSettings(DestinationSetting.keys(), keys(SOURCES, WARNINGS));
        }

        private static List<String> withSettings(List<String> columns, List<String> settings) {
            return Stream.concat(columns.stream(), settings.stream()).toList();
        }
    }
}
