package io.corduroy.protocol;

import static io.corduroy.protocol.AdminArgument.BRANCH;
import static io.corduroy.protocol.AdminArgument.CLIENT_ID;
import static io.corduroy.protocol.AdminArgument.FORCE;
import static io.corduroy.protocol.AdminArgument.FROM;
import static io.corduroy.protocol.AdminArgument.LIMIT;
import static io.corduroy.protocol.AdminArgument.NAME;
import static io.corduroy.protocol.AdminArgument.NO_LOCAL;
import static io.corduroy.protocol.AdminArgument.PATTERN;
import static io.corduroy.protocol.AdminArgument.SELECTOR;
import static io.corduroy.protocol.AdminArgument.SHARED;
import static io.corduroy.protocol.AdminArgument.SUBSCRIPTION;
import static io.corduroy.protocol.AdminArgument.TO;
import static io.corduroy.protocol.AdminArgument.TOPIC;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The verbs of {@link io.corduroy.protocol.frame.ClientFrame.Admin}, with their arguments and result columns. The
 * broker, the command line and the console all use this one list.
 */
@SuppressWarnings("ImmutableEnumChecker") // the lists come from List.of
public enum AdminVerb {
    /** Creates a queue; an error if it exists. Returns nothing. */
    QUEUE_CREATE("queue.create", "Create a queue.", Settings.TAKEN, List.of(NAME), List.of(), List.of()),
    /** Deletes a queue; an error if it has messages or consumers, unless forced. Returns nothing. */
    QUEUE_DELETE("queue.delete", "Delete a queue.", Settings.NONE, List.of(NAME), List.of(FORCE), List.of()),
    /** Changes the settings that are named and leaves the others. Returns nothing. */
    QUEUE_ALTER("queue.alter", "Change settings of a queue.", Settings.TAKEN, List.of(NAME), List.of(), List.of()),
    /** A row per queue, by name. */
    QUEUE_LIST(
            "queue.list",
            "List queues.",
            Settings.NONE,
            List.of(),
            List.of(PATTERN, LIMIT),
            List.of(
                    AdminColumn.NAME,
                    AdminColumn.KIND,
                    AdminColumn.PARTITION,
                    AdminColumn.MESSAGES,
                    AdminColumn.IN_FLIGHT,
                    AdminColumn.CONSUMERS,
                    AdminColumn.PAUSED)),
    /** One row with metrics and settings. */
    QUEUE_STAT(
            "queue.stat",
            "Show metrics and settings of a queue.",
            Settings.RETURNED,
            List.of(NAME),
            List.of(),
            Columns.OF_QUEUE),

    /** Creates a topic; an error if it exists. Returns nothing. */
    TOPIC_CREATE("topic.create", "Create a topic.", Settings.TAKEN, List.of(NAME), List.of(), List.of()),
    /** Deletes a topic; an error if it has subscriptions, unless forced. Returns nothing. */
    TOPIC_DELETE("topic.delete", "Delete a topic.", Settings.NONE, List.of(NAME), List.of(FORCE), List.of()),
    /** Changes the settings that are named and leaves the others. Returns nothing. */
    TOPIC_ALTER("topic.alter", "Change settings of a topic.", Settings.TAKEN, List.of(NAME), List.of(), List.of()),
    /** A row per topic, by name. */
    TOPIC_LIST(
            "topic.list",
            "List topics.",
            Settings.NONE,
            List.of(),
            List.of(PATTERN, LIMIT),
            List.of(
                    AdminColumn.NAME,
                    AdminColumn.KIND,
                    AdminColumn.PARTITION,
                    AdminColumn.SUBSCRIPTIONS,
                    AdminColumn.SENT,
                    AdminColumn.BYTES)),
    /** One row with metrics and settings. */
    TOPIC_STAT(
            "topic.stat",
            "Show metrics and settings of a topic.",
            Settings.RETURNED,
            List.of(NAME),
            List.of(),
            Columns.OF_TOPIC),

    /** A row per subscription, including unnamed ones, sorted by topic and name. */
    SUBSCRIPTION_LIST(
            "subscription.list",
            "List subscriptions of topics.",
            Settings.NONE,
            List.of(),
            List.of(TOPIC, PATTERN, LIMIT),
            List.of(
                    AdminColumn.TOPIC,
                    AdminColumn.SUBSCRIPTION,
                    AdminColumn.CLIENT_ID,
                    AdminColumn.KIND,
                    AdminColumn.MESSAGES,
                    AdminColumn.CONSUMERS)),
    /** Creates a durable subscription; an error if it exists. Returns nothing. */
    SUBSCRIPTION_CREATE(
            "subscription.create",
            "Create a durable subscription.",
            Settings.NONE,
            List.of(TOPIC, SUBSCRIPTION),
            List.of(CLIENT_ID, SHARED, SELECTOR, NO_LOCAL),
            List.of()),
    /** Deletes a durable subscription with its messages; an error if it has consumers, unless forced. */
    SUBSCRIPTION_DELETE(
            "subscription.delete",
            "Delete a durable subscription.",
            Settings.NONE,
            List.of(TOPIC, SUBSCRIPTION),
            List.of(CLIENT_ID, SHARED, FORCE),
            List.of()),
    /** One row. */
    SUBSCRIPTION_STAT(
            "subscription.stat",
            "Show metrics of a subscription.",
            Settings.NONE,
            List.of(TOPIC, SUBSCRIPTION),
            List.of(CLIENT_ID, SHARED),
            Columns.OF_SUBSCRIPTION),

    /** Removes messages that are not in flight, oldest first. One row. */
    MESSAGE_PURGE(
            "message.purge",
            "Remove messages from a queue.",
            Settings.NONE,
            List.of(NAME),
            List.of(SELECTOR, LIMIT),
            List.of(AdminColumn.AFFECTED)),
    /** Moves messages that are not in flight, oldest first, to another queue. One row. */
    MESSAGE_MOVE(
            "message.move",
            "Move messages from one queue to another.",
            Settings.NONE,
            List.of(FROM, TO),
            List.of(SELECTOR, LIMIT),
            List.of(AdminColumn.AFFECTED)),

    /**
     * A row per transaction and participating partition, and per commit that other partitions have not yet confirmed. A
     * transaction has the same name on all partitions.
     */
    TRANSACTION_LIST(
            "transaction.list",
            "List open, prepared and incompletely committed transactions.",
            Settings.NONE,
            List.of(),
            List.of(LIMIT),
            List.of(
                    AdminColumn.TRANSACTION,
                    AdminColumn.CLIENT_ID,
                    AdminColumn.PARTITION,
                    AdminColumn.STATE,
                    AdminColumn.DECIDER,
                    AdminColumn.SENDS,
                    AdminColumn.ACKNOWLEDGMENTS,
                    AdminColumn.AGE_MS,
                    AdminColumn.BRANCH)),

    /**
     * For a branch whose transaction manager will not recover it. One row, from the branch's coordinating partition.
     */
    TRANSACTION_COMMIT(
            "transaction.commit",
            "Heuristically commit a prepared XA branch.",
            Settings.NONE,
            List.of(BRANCH),
            List.of(),
            List.of(AdminColumn.BRANCH, AdminColumn.PARTITION, AdminColumn.STATE)),

    /** As {@link #TRANSACTION_COMMIT}. */
    TRANSACTION_ROLLBACK(
            "transaction.rollback",
            "Heuristically roll back a prepared XA branch.",
            Settings.NONE,
            List.of(BRANCH),
            List.of(),
            List.of(AdminColumn.BRANCH, AdminColumn.PARTITION, AdminColumn.STATE)),

    /** Replaces the transaction manager's forget call after a heuristic decision. */
    TRANSACTION_FORGET(
            "transaction.forget",
            "Forget a heuristically completed XA branch.",
            Settings.NONE,
            List.of(BRANCH),
            List.of(),
            List.of(AdminColumn.BRANCH, AdminColumn.PARTITION, AdminColumn.STATE)),

    /** A row per partition. */
    NODE_STAT(
            "node.stat",
            "Show metrics of the node's partitions.",
            Settings.NONE,
            List.of(),
            List.of(),
            Columns.OF_NODE),

    /** Returns when the online backup is complete. A row per partition. */
    NODE_BACKUP(
            "node.backup",
            "Back up the running server or cluster into a new directory.",
            Settings.NONE,
            List.of(AdminArgument.LABEL),
            List.of(),
            List.of(AdminColumn.PARTITION, AdminColumn.END_POSITION, AdminColumn.DIRECTORY)),

    /** A row per node. Any node responds, whether or not it is a leader. */
    CLUSTER_STATUS(
            "cluster.status",
            "Show the cluster's nodes and the partitions they lead.",
            Settings.NONE,
            List.of(),
            List.of(),
            List.of(
                    AdminColumn.NODE,
                    AdminColumn.PRESENCE,
                    AdminColumn.ADDRESS,
                    AdminColumn.LEADS,
                    AdminColumn.BEHIND,
                    AdminColumn.RELEASE,
                    AdminColumn.LEVEL,
                    AdminColumn.NEWEST_LEVEL,
                    AdminColumn.OFFLINE,
                    AdminColumn.UNDER_REPLICATED)),
    /** A row per partition. Any node responds. */
    CLUSTER_PARTITIONS(
            "cluster.partitions",
            "Show the leader and replicas of each partition.",
            Settings.NONE,
            List.of(),
            List.of(),
            List.of(
                    AdminColumn.PARTITION,
                    AdminColumn.LEADER,
                    AdminColumn.EPOCH,
                    AdminColumn.REPLICAS,
                    AdminColumn.MOVE,
                    AdminColumn.PROGRESS,
                    AdminColumn.HEALTH,
                    AdminColumn.OUT_OF_SYNC,
                    AdminColumn.LAG_BYTES)),
    /** Completes when the drain is committed; leadership moves within seconds. Returns nothing. */
    CLUSTER_DRAIN(
            "cluster.drain",
            "Move all leadership away from a node, for maintenance.",
            Settings.NONE,
            List.of(AdminArgument.NODE),
            List.of(AdminArgument.UNDO),
            List.of()),
    /**
     * Completes when the reassignment is committed, as do the following verbs; {@link #CLUSTER_MOVES} shows the
     * progress. Returns nothing.
     */
    CLUSTER_MOVE(
            "cluster.move",
            "Reassign the replicas of a partition.",
            Settings.NONE,
            List.of(AdminArgument.PARTITION),
            List.of(AdminArgument.NODES, AdminArgument.FEWER),
            List.of()),
    /** Returns nothing. */
    CLUSTER_REBALANCE(
            "cluster.rebalance",
            "Balance replicas and leaders across the online nodes.",
            Settings.NONE,
            List.of(),
            List.of(),
            List.of()),
    /** Fails with instructions if the node has not connected. Returns nothing. */
    CLUSTER_JOIN(
            "cluster.join",
            "Assign replicas and leaders to a newly started node.",
            Settings.NONE,
            List.of(AdminArgument.NODE),
            List.of(),
            List.of()),
    /** Returns nothing. */
    CLUSTER_LEAVE(
            "cluster.leave",
            "Decommission a node, online or offline: move its replicas to other nodes.",
            Settings.NONE,
            List.of(AdminArgument.NODE),
            List.of(AdminArgument.UNDO, AdminArgument.FEWER),
            List.of()),
    /** Fails while a node is offline or supports a lower level than the others. Returns the resulting level. */
    CLUSTER_UPGRADE(
            "cluster.upgrade",
            "Raise the cluster level after an upgrade. Older releases cannot rejoin.",
            Settings.NONE,
            List.of(),
            List.of(),
            List.of(AdminColumn.LEVEL)),
    /** One row. A standalone server responds too. */
    CLUSTER_SETTINGS(
            "cluster.settings",
            "Show the number of log partitions and the replication factor.",
            Settings.NONE,
            List.of(),
            List.of(),
            List.of(AdminColumn.PARTITION_COUNT, AdminColumn.HASH_MODULUS, AdminColumn.REPLICATION_FACTOR)),
    /**
     * A cluster responds when the change is committed, a standalone server when it is done. Idempotent. Returns
     * nothing.
     */
    CLUSTER_GROW(
            "cluster.grow",
            "Add log partitions to a cluster or standalone server. They cannot be removed.",
            Settings.NONE,
            List.of(AdminArgument.PARTITION_COUNT),
            List.of(),
            List.of()),
    /** Starts a rebalance. Returns nothing. */
    CLUSTER_REPLICATION_FACTOR(
            "cluster.replication-factor",
            "Set the number of replicas of every partition.",
            Settings.NONE,
            List.of(AdminArgument.FACTOR),
            List.of(AdminArgument.FEWER),
            List.of()),
    /** A row per change in progress. */
    CLUSTER_MOVES(
            "cluster.moves",
            "Show the progress of replica reassignments.",
            Settings.NONE,
            List.of(),
            List.of(),
            List.of(AdminColumn.MOVE, AdminColumn.PROGRESS)),

    /** One row. */
    ACL_STATUS(
            "acl.status",
            "Show whether the access rules are enforced.",
            Settings.NONE,
            List.of(),
            List.of(),
            List.of(AdminColumn.ENFORCEMENT, AdminColumn.RULES)),
    /** A row per rule. */
    ACL_LIST(
            "acl.list",
            "List grants, role assignments and limits.",
            Settings.NONE,
            List.of(),
            List.of(),
            List.of(AdminColumn.PRINCIPAL, AdminColumn.RULE, AdminColumn.RULE_VALUE)),
    /** Returns the status when every partition has applied the change. */
    ACL_GRANT(
            "acl.grant",
            "Grant rights to a user, group or role.",
            Settings.NONE,
            List.of(AdminArgument.PRINCIPAL, AdminArgument.RIGHTS),
            List.of(AdminArgument.ON),
            List.of(AdminColumn.ENFORCEMENT, AdminColumn.RULES)),
    /** Returns the status when every partition has applied the change. */
    ACL_REVOKE(
            "acl.revoke",
            "Remove a grant, also from open connections.",
            Settings.NONE,
            List.of(AdminArgument.PRINCIPAL, AdminArgument.RIGHTS),
            List.of(AdminArgument.ON),
            List.of(AdminColumn.ENFORCEMENT, AdminColumn.RULES)),
    /** Returns the status when every partition has applied the change. */
    ACL_ASSIGN(
            "acl.assign",
            "Give a role to a user or group.",
            Settings.NONE,
            List.of(AdminArgument.PRINCIPAL, AdminArgument.ROLE),
            List.of(),
            List.of(AdminColumn.ENFORCEMENT, AdminColumn.RULES)),
    /** Returns the status when every partition has applied the change. */
    ACL_UNASSIGN(
            "acl.unassign",
            "Take a role from a user or group.",
            Settings.NONE,
            List.of(AdminArgument.PRINCIPAL, AdminArgument.ROLE),
            List.of(),
            List.of(AdminColumn.ENFORCEMENT, AdminColumn.RULES)),
    /** Returns the status when every partition has applied the change. */
    ACL_LIMIT(
            "acl.limit",
            "Limit the connections and the send rate of each matching user.",
            Settings.NONE,
            List.of(AdminArgument.PRINCIPAL),
            List.of(AdminArgument.MAX_CONNECTIONS, AdminArgument.MAX_RATE),
            List.of(AdminColumn.ENFORCEMENT, AdminColumn.RULES)),
    /** Returns the status when every partition has applied the change. */
    ACL_ENABLE(
            "acl.enable",
            "Enforce the rules: deny everything that is not granted.",
            Settings.NONE,
            List.of(),
            List.of(),
            List.of(AdminColumn.ENFORCEMENT, AdminColumn.RULES)),
    /** Returns the status when every partition has applied the change. */
    ACL_DISABLE(
            "acl.disable",
            "Stop enforcing the rules, and keep them.",
            Settings.NONE,
            List.of(),
            List.of(),
            List.of(AdminColumn.ENFORCEMENT, AdminColumn.RULES)),
    /** A row per client connection of the cluster. A single partition knows only the clients that are attached to it. */
    CONNECTION_LIST(
            "connection.list",
            "List client connections.",
            Settings.NONE,
            List.of(),
            List.of(AdminArgument.CLIENT, LIMIT),
            List.of(
                    AdminColumn.CONNECTION,
                    AdminColumn.CLIENT_ID,
                    AdminColumn.USER,
                    AdminColumn.PEER,
                    AdminColumn.PRODUCT,
                    AdminColumn.STATUS,
                    AdminColumn.CONNECTED_MS,
                    AdminColumn.NODE,
                    AdminColumn.PARTITION,
                    AdminColumn.CONSUMERS,
                    AdminColumn.IN_FLIGHT)),
    /** The client does not reconnect. Its open transactions roll back and its messages are redelivered. Returns nothing. */
    CONNECTION_CLOSE(
            "connection.close",
            "Close a client connection and release its messages.",
            Settings.NONE,
            List.of(AdminArgument.CONNECTION),
            List.of(),
            List.of()),
    /** A row per consumer and partition, by destination. */
    CONSUMER_LIST(
            "consumer.list",
            "List consumers and the messages they hold.",
            Settings.NONE,
            List.of(),
            List.of(PATTERN, AdminArgument.CONNECTION, LIMIT),
            List.of(
                    AdminColumn.NAME,
                    AdminColumn.KIND,
                    AdminColumn.SUBSCRIPTION,
                    AdminColumn.CONNECTION,
                    AdminColumn.CONSUMER,
                    AdminColumn.CLIENT_ID,
                    AdminColumn.USER,
                    AdminColumn.SELECTOR,
                    AdminColumn.STATUS,
                    AdminColumn.PARTITION,
                    AdminColumn.IN_FLIGHT,
                    AdminColumn.HELD_MS,
                    AdminColumn.STREAM_PARTITION)),
    /** A row per consumer group, by name. */
    GROUP_LIST(
            "group.list",
            "List Kafka consumer groups and their lag.",
            Settings.NONE,
            List.of(),
            List.of(AdminArgument.ONLY_TOPIC, LIMIT),
            List.of(
                    AdminColumn.GROUP,
                    AdminColumn.GROUP_STATE,
                    AdminColumn.MEMBERS,
                    AdminColumn.TOPICS,
                    AdminColumn.LAG,
                    AdminColumn.PARTITION)),

    /** A row per stream partition, then one per member without partitions. */
    GROUP_DESCRIBE(
            "group.describe",
            "Show the offsets, lag and members of a consumer group.",
            Settings.NONE,
            List.of(AdminArgument.GROUP),
            List.of(),
            List.of(
                    AdminColumn.TOPIC,
                    AdminColumn.STREAM_PARTITION,
                    AdminColumn.COMMITTED_OFFSET,
                    AdminColumn.END_OFFSET,
                    AdminColumn.LAG,
                    AdminColumn.MEMBER,
                    AdminColumn.CLIENT_ID,
                    AdminColumn.PEER)),

    /** An error if the group has members. Returns nothing. */
    GROUP_DELETE(
            "group.delete",
            "Delete a consumer group and its offsets.",
            Settings.NONE,
            List.of(AdminArgument.GROUP),
            List.of(),
            List.of()),

    /** An error if the group has members. A row per stream partition. */
    GROUP_RESET(
            "group.reset",
            "Set the offsets of a stopped consumer group.",
            Settings.NONE,
            List.of(AdminArgument.GROUP, AdminArgument.POSITION),
            List.of(AdminArgument.ONLY_TOPIC, AdminArgument.ONLY_STREAM_PARTITION, AdminArgument.DRY_RUN),
            List.of(
                    AdminColumn.TOPIC,
                    AdminColumn.STREAM_PARTITION,
                    AdminColumn.COMMITTED_OFFSET,
                    AdminColumn.OFFSET,
                    AdminColumn.LAG)),

    /** Sets {@link DestinationSetting#PAUSED}. Returns nothing. */
    QUEUE_PAUSE(
            "queue.pause",
            "Stop dispatching from a queue. It still accepts messages.",
            Settings.NONE,
            List.of(NAME),
            List.of(),
            List.of()),
    /** Clears {@link DestinationSetting#PAUSED}. Returns nothing. */
    QUEUE_RESUME(
            "queue.resume",
            "Resume dispatching from a paused queue.",
            Settings.NONE,
            List.of(NAME),
            List.of(),
            List.of()),
    /** At least one row per partition of the queue. */
    QUEUE_DIAGNOSE(
            "queue.diagnose",
            "Explain why a queue's messages are not being consumed.",
            Settings.NONE,
            List.of(NAME),
            List.of(),
            List.of(AdminColumn.PARTITION, AdminColumn.REASON, AdminColumn.MESSAGES, AdminColumn.DETAIL)),
    /** Each message moves atomically. A row per original destination. */
    MESSAGE_RETRY(
            "message.retry",
            "Move dead letters back to their original queues.",
            Settings.NONE,
            List.of(NAME),
            List.of(SELECTOR, LIMIT, AdminArgument.DRY_RUN, AdminArgument.ONLY_TO),
            List.of(AdminColumn.TARGET, AdminColumn.AFFECTED, AdminColumn.SKIPPED, AdminColumn.DETAIL)),
    /** A row per stream partition. */
    STREAM_OFFSETS(
            "stream.describe",
            "Show the offsets of a stream's partitions.",
            Settings.NONE,
            List.of(NAME),
            List.of(AdminArgument.AT),
            List.of(
                    AdminColumn.NAME,
                    AdminColumn.STREAM_PARTITION,
                    AdminColumn.START_OFFSET,
                    AdminColumn.END_OFFSET,
                    AdminColumn.RETAINED_BYTES,
                    AdminColumn.OFFSET)),
    /** A row per stream partition and durable subscription. */
    STREAM_LAG(
            "stream.lag",
            "Show the lag of a stream's durable subscriptions.",
            Settings.NONE,
            List.of(NAME),
            List.of(),
            List.of(
                    AdminColumn.SUBSCRIPTION,
                    AdminColumn.CLIENT_ID,
                    AdminColumn.STREAM_PARTITION,
                    AdminColumn.END_OFFSET,
                    AdminColumn.LAG,
                    AdminColumn.CONSUMERS)),
    /** A row per topic. With a name, only the home partition is queried, and an unknown topic has no row. */
    TOPIC_LAYOUT(
            "topic.layout",
            "Show which log holds each partition of a topic.",
            Settings.OF_LAYOUT,
            List.of(),
            List.of(NAME),
            List.of(AdminColumn.NAME, AdminColumn.TOPIC_ID)),
    /** Needs retention and no consumers. Not atomic across partitions. One row. */
    QUEUE_REWIND(
            "queue.rewind",
            "Deliver a queue's retained messages again.",
            Settings.NONE,
            List.of(NAME),
            List.of(AdminArgument.REWIND_TO, SELECTOR, AdminArgument.DRY_RUN, AdminArgument.CHECK),
            Columns.OF_REPLAY),
    /** As {@link #QUEUE_REWIND}. */
    SUBSCRIPTION_REWIND(
            "subscription.rewind",
            "Deliver a topic's retained messages to a durable subscription again.",
            Settings.NONE,
            List.of(TOPIC, SUBSCRIPTION),
            List.of(
                    CLIENT_ID,
                    SHARED,
                    AdminArgument.REWIND_TO,
                    AdminArgument.REWIND_PARTITION,
                    SELECTOR,
                    AdminArgument.DRY_RUN,
                    AdminArgument.CHECK),
            Columns.OF_REPLAY),
    /** The new queue has the settings and partitions of the source. One row. */
    QUEUE_FORK(
            "queue.fork",
            "Create a queue with the messages of another one, without copying their bodies.",
            Settings.NONE,
            List.of(NAME, AdminArgument.FORK_NAME),
            List.of(AdminArgument.FORK_FROM, SELECTOR, AdminArgument.DRY_RUN, AdminArgument.CHECK),
            Columns.OF_REPLAY),
    /** A row per event, oldest first, then rows without a time for the present state and for what is unknown. */
    MESSAGE_TRACE(
            "message.trace",
            "Show what the log knows about a message.",
            Settings.NONE,
            List.of(AdminArgument.MESSAGE_ID),
            List.of(),
            List.of(
                    AdminColumn.TIME,
                    AdminColumn.PARTITION,
                    AdminColumn.EVENT,
                    AdminColumn.NAME,
                    AdminColumn.SUBSCRIPTION,
                    AdminColumn.TRANSACTION,
                    AdminColumn.DETAIL));

    private enum Settings {
        NONE,
        TAKEN,
        RETURNED,
        OF_LAYOUT
    }

    /** A holder class, because enum constants are initialized before the enum's static fields. */
    private static final class Columns {
        static final List<AdminColumn> OF_QUEUE = List.of(
                AdminColumn.NAME,
                AdminColumn.KIND,
                AdminColumn.PARTITION,
                AdminColumn.MESSAGES,
                AdminColumn.IN_FLIGHT,
                AdminColumn.DELAYED,
                AdminColumn.BYTES,
                AdminColumn.OLDEST_MS,
                AdminColumn.RETAINED,
                AdminColumn.RETAINED_BYTES,
                AdminColumn.CONSUMERS,
                AdminColumn.SENT,
                AdminColumn.ACKNOWLEDGED,
                AdminColumn.REDELIVERED,
                AdminColumn.EXPIRED,
                AdminColumn.DEAD_LETTERED,
                AdminColumn.DROPPED,
                AdminColumn.BLOCKED_PRODUCERS);
        static final List<AdminColumn> OF_TOPIC = List.of(
                AdminColumn.NAME,
                AdminColumn.KIND,
                AdminColumn.PARTITION,
                AdminColumn.SUBSCRIPTIONS,
                AdminColumn.BYTES,
                AdminColumn.OLDEST_MS,
                AdminColumn.RETAINED,
                AdminColumn.RETAINED_BYTES,
                AdminColumn.CONSUMERS,
                AdminColumn.SENT,
                AdminColumn.EXPIRED,
                AdminColumn.DEAD_LETTERED,
                AdminColumn.DELAYED,
                AdminColumn.DROPPED,
                AdminColumn.BLOCKED_PRODUCERS);
        static final List<AdminColumn> OF_SUBSCRIPTION = List.of(
                AdminColumn.TOPIC,
                AdminColumn.SUBSCRIPTION,
                AdminColumn.CLIENT_ID,
                AdminColumn.KIND,
                AdminColumn.SELECTOR,
                AdminColumn.PARTITION,
                AdminColumn.MESSAGES,
                AdminColumn.IN_FLIGHT,
                AdminColumn.DELAYED,
                AdminColumn.OLDEST_MS,
                AdminColumn.CONSUMERS,
                AdminColumn.NO_LOCAL);
        static final List<AdminColumn> OF_REPLAY =
                List.of(AdminColumn.AFFECTED, AdminColumn.SKIPPED, AdminColumn.TIME, AdminColumn.DETAIL);
        static final List<AdminColumn> OF_NODE = List.of(
                AdminColumn.NODE,
                AdminColumn.PARTITION,
                AdminColumn.EPOCH,
                AdminColumn.START_POSITION,
                AdminColumn.COMMIT_POSITION,
                AdminColumn.END_POSITION,
                AdminColumn.SEGMENTS,
                AdminColumn.LIVE_BYTES,
                AdminColumn.BATCHES,
                AdminColumn.FORCES,
                AdminColumn.DESTINATIONS,
                AdminColumn.MESSAGES,
                AdminColumn.CLIENTS,
                AdminColumn.CONSUMERS,
                AdminColumn.TRANSACTIONS,
                AdminColumn.SENT,
                AdminColumn.ACKNOWLEDGED);
    }

    private final String key;
    private final String description;
    private final Settings settings;
    private final List<AdminArgument> required;
    private final List<AdminArgument> optional;
    private final List<String> columns;

    AdminVerb(
            String key,
            String description,
            Settings settings,
            List<AdminArgument> required,
            List<AdminArgument> optional,
            List<AdminColumn> columns) {
        this.key = key;
        this.description = description;
        this.settings = settings;
        this.required = required;
        this.optional = optional;
        this.columns = keysOf(columns, settings);
    }

    /**
     * Looks up a verb by name.
     *
     * @throws InvalidArgumentException if there is none; suggests the nearest name
     */
    public static AdminVerb named(String key) throws InvalidArgumentException {
        List<String> known = new ArrayList<>();
        for (AdminVerb verb : values()) {
            if (verb.key.equals(key)) {
                return verb;
            }
            known.add(verb.key);
        }
        throw new InvalidArgumentException(
                "administrative command \"" + key + "\" is not known" + NearestName.hint(key, known));
    }

    /** The name in frames, such as {@code queue.create}. */
    public String key() {
        return key;
    }

    /** The help text. */
    public String description() {
        return description;
    }

    /** The required arguments. */
    public List<AdminArgument> required() {
        return required;
    }

    /** The optional arguments. */
    public List<AdminArgument> optional() {
        return optional;
    }

    /** Whether the keys of {@link DestinationSetting} are also accepted as arguments. */
    public boolean takesSettings() {
        return settings == Settings.TAKEN;
    }

    /** The columns of its rows; empty if it returns none. */
    public List<String> columns() {
        return columns;
    }

    private static List<String> keysOf(List<AdminColumn> columns, Settings settings) {
        List<String> keys = new ArrayList<>();
        columns.forEach(column -> keys.add(column.key()));
        if (settings == Settings.RETURNED) {
            keys.addAll(DestinationSetting.keys());
        } else if (settings == Settings.OF_LAYOUT) {
            keys.addAll(List.of(
                    DestinationSetting.STREAM.key(),
                    DestinationSetting.PARTITIONS.key(),
                    DestinationSetting.LAYOUT.key()));
        }
        return List.copyOf(keys);
    }

    /**
     * The argument that names the destination whose partition receives the request.
     *
     * @return empty if the request goes to the cluster, or to all partitions with the rows merged
     */
    public Optional<AdminArgument> destinationArgument() {
        return required.stream().filter(AdminArgument::isDestination).findFirst();
    }

    /** Whether it concerns client connections, which each node tracks locally. */
    public boolean isOfConnections() {
        return key.startsWith("connection.");
    }

    /** Whether it is about one queue, which may be on several partitions. */
    public boolean isOfOneQueue() {
        return destinationArgument().isPresent() && (key.startsWith("queue.") || key.startsWith("message."));
    }

    /** Whether it concerns consumer groups. */
    public boolean isOfGroups() {
        return key.startsWith("group.");
    }

    /** Whether it reads or changes the access rules. */
    public boolean isOfAccessRules() {
        return key.startsWith("acl.");
    }

    /** Whether the request goes to the cluster, addressed as partition 0 on any node. */
    public boolean isOfCluster() {
        return key.startsWith("cluster.");
    }

    /**
     * Validates the arguments of a command.
     *
     * @throws InvalidArgumentException if one is missing, unknown or out of range; suggests the nearest name
     */
    public AdminRequest parse(Map<String, String> arguments) throws InvalidArgumentException {
        for (AdminArgument argument : required) {
            if (!arguments.containsKey(argument.key())) {
                throw new InvalidArgumentException(
                        key + " needs the argument \"" + argument.key() + "\": " + argument.description());
            }
        }
        for (Map.Entry<String, String> given : arguments.entrySet()) {
            check(given.getKey(), given.getValue());
        }
        return new AdminRequest(this, arguments);
    }

    private void check(String name, String value) throws InvalidArgumentException {
        for (AdminArgument argument : AdminArgument.values()) {
            if (argument.key().equals(name) && (required.contains(argument) || optional.contains(argument))) {
                argument.check(value);
                return;
            }
        }
        if (takesSettings() && DestinationSetting.keys().contains(name)) {
            DestinationSettings.DEFAULTS.with(Map.of(name, value));
            return;
        }
        throw new InvalidArgumentException(
                key + " has no argument \"" + name + "\"" + NearestName.hint(name, argumentKeys()));
    }

    private List<String> argumentKeys() {
        List<String> keys = new ArrayList<>();
        required.forEach(argument -> keys.add(argument.key()));
        optional.forEach(argument -> keys.add(argument.key()));
        if (takesSettings()) {
            keys.addAll(DestinationSetting.keys());
        }
        return keys;
    }
}
