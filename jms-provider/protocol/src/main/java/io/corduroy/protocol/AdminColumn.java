package io.corduroy.protocol;

/** Columns of what administrative commands return; those of one name mean the same in all of them. */
public enum AdminColumn {
    /** A destination. */
    NAME("name", "Name of the queue or topic."),
    /** A destination. */
    KIND("kind", "queue, topic, temporary-queue or temporary-topic; of subscriptions: as in the specification."),
    /** A partition. */
    PARTITION(
            "partition",
            "Partition number. For a partitioned queue, all its partitions; the first holds its settings."),
    /** Depth. */
    MESSAGES("messages", "Unacknowledged messages, including in-flight and delayed ones."),
    /** In flight. */
    IN_FLIGHT("in-flight", "Messages dispatched to a consumer and not yet acknowledged."),
    /** Delayed. */
    DELAYED("delayed", "Messages waiting for a delivery or redelivery delay."),
    /** Bytes. */
    BYTES("bytes", "Always empty: the size of a backlog is not tracked. Kept in JSON for compatibility."),
    /** Age. */
    OLDEST_MS("oldest-ms", "Age of the oldest message in milliseconds; empty if there is none."),
    /** Retention. */
    RETAINED("retained", "Acknowledged messages that are retained; not counted in messages."),
    /** Retention. */
    RETAINED_BYTES("retained-bytes", "Size of the retained messages that no subscription still needs."),
    /** Consumers. */
    CONSUMERS("consumers", "Open consumers."),
    /** Subscriptions. */
    SUBSCRIPTIONS("subscriptions", "Subscriptions of a topic."),
    /** Rate base. */
    SENT("sent", "Messages sent since the node started."),
    /** Rate base. */
    ACKNOWLEDGED("acknowledged", "Messages acknowledged since the node started."),
    /** Rate base. */
    REDELIVERED("redelivered", "Messages delivered again since the node started."),
    /** Rate base. */
    EXPIRED("expired", "Messages expired since the node started."),
    /** Rate base. */
    DEAD_LETTERED("dead-lettered", "Messages moved to a dead-letter queue since the node started."),
    /** {@code dropped}. */
    DROPPED("dropped", "Messages discarded by the overflow policy drop-oldest since the node started."),
    /** {@code blocked-producers}. */
    BLOCKED_PRODUCERS("blocked-producers", "Sessions that wait for room because of the overflow policy block."),
    /** A subscription's topic. */
    TOPIC("topic", "Name of the topic."),
    /** A subscription. */
    SUBSCRIPTION("subscription", "Name of the subscription; empty if it has none."),
    /** A subscription's owner. */
    CLIENT_ID("client-id", "Client ID; empty if there is none."),
    /** A subscription's filter. */
    SELECTOR("selector", "Selector of the subscription; empty if it has none."),
    /** A subscription. */
    NO_LOCAL("no-local", "Whether the subscription leaves out messages sent with its own client ID."),
    /** Answer of a purge or move. */
    AFFECTED("affected", "How many messages were removed, moved or replayed."),
    /** A node. */
    NODE("node", "Node ID."),
    /** A leader's reign. */
    EPOCH("epoch", "Leader epoch."),
    /** A log. */
    START_POSITION("start-position", "First byte of the log that still exists."),
    /** A log. */
    COMMIT_POSITION("commit-position", "Position up to which the log is committed."),
    /** A log. */
    END_POSITION("end-position", "End position of the log."),
    /** A backup. */
    DIRECTORY("directory", "The directory that was written, and on which node."),
    /** A log. */
    SEGMENTS("segments", "Log segment files."),
    /** A log. */
    LIVE_BYTES("live-bytes", "Bytes of live records in the log."),
    /** A log. */
    BATCHES("batches", "Batches written since the node started."),
    /** A log. */
    FORCES("forces", "Number of fsync calls since the node started."),
    /** A partition. */
    DESTINATIONS("destinations", "Queues and topics on the partition."),
    /** A partition. */
    CLIENTS("clients", "Attached client connections."),
    /** A partition. */
    TRANSACTIONS("transactions", "Open transactions."),
    /** A transaction. */
    TRANSACTION(
            "transaction",
            "Connection, session and number of the transaction: the same on all partitions. In a trace, its number on the partition."),
    /** A transaction. */
    STATE(
            "state",
            "open, prepared, in doubt (waiting for the coordinator), committed (not yet on all partitions), or a heuristic outcome."),
    /** A transaction. */
    DECIDER("decider", "Partition that coordinates the transaction; empty if not yet known."),
    /** A transaction. */
    SENDS("sends", "Persistent messages sent in it on this partition."),
    /** A transaction. */
    ACKNOWLEDGMENTS("acknowledgments", "Persistent messages acknowledged in it on this partition."),
    /** A branch. */
    AGE_MS("age-ms", "Milliseconds since the branch was prepared."),
    /** A branch. */
    BRANCH("branch", "XA branch ID: format ID, global transaction ID and branch qualifier."),
    /** A node. */
    PRESENCE(
            "presence",
            "here (online) or gone (offline), with \"draining\" or \"leaving\" during a drain or decommissioning."),
    /** A node. */
    ADDRESS("address", "Where clients reach the node."),
    /** A node. */
    LEADS("leads", "Partitions that the node leads."),
    /** A node. */
    BEHIND("behind", "Partitions on which the node is still catching up."),
    /** A node. */
    RELEASE("release", "Version of the program that the node runs."),
    /** A cluster. */
    LEVEL("level", "Cluster level: the version of the data format. Releases that cannot read it cannot join."),
    /** A node. */
    NEWEST_LEVEL("newest-level", "The highest level that the node can read; see \"corduroy cluster upgrade\"."),
    /** A partition. */
    LEADER("leader", "ID of the leader; empty if there is none."),
    /** A partition. */
    REPLICAS("replicas", "IDs of the nodes that hold a replica, preferred leader first."),
    /** Something under way. */
    MOVE("move", "Reassignment in progress: current and target replicas, or the node being decommissioned."),
    /** How far it is. */
    PROGRESS("progress", "Progress of new replicas in percent; empty if none is syncing."),
    /** A node. */
    OFFLINE("offline", "Partitions with a replica on this node that have no working leader."),
    /** A node. */
    UNDER_REPLICATED("under-replicated", "Partitions whose replica on this node is not in sync; 0 is the metadata."),
    /** A partition. */
    HEALTH("health", "ok, under-replicated or offline."),
    /** A partition. */
    OUT_OF_SYNC(
            "out-of-sync", "Replicas that are not in sync, as NODE:STATE; lagging, unreachable, damaged or stopped."),
    /** A partition. */
    LAG_BYTES("lag-bytes", "Committed bytes that the slowest replica has not acknowledged; empty if unknown."),
    /** An access rule. */
    PRINCIPAL("principal", "User, group or role that the rule applies to."),
    /** An access rule. */
    RULE("rule", "A right, role, connections or rate."),
    /** An access rule. */
    RULE_VALUE("value", "Destination pattern, role name or limit."),
    /** The access policy. */
    ENFORCEMENT("enforcement", "on, or off if everything is permitted."),
    /** The access policy. */
    RULES("rules", "Number of access rules."),
    /** A connection. */
    CONNECTION("connection", "Connection ID; it does not change when the client reconnects."),
    /** A connection. */
    USER("user", "Authenticated user; empty for anonymous."),
    /** A connection. */
    PEER("peer", "Remote address."),
    /** A connection. */
    PRODUCT("product", "Name and version of the client library."),
    /** A connection or consumer. */
    STATUS("status", "connected or reconnecting; of a consumer: active, browsing, closed or reconnecting."),
    /** A connection. */
    CONNECTED_MS("connected-ms", "Milliseconds since the client connected or last reconnected."),
    /** A consumer. */
    CONSUMER("consumer", "Number of the consumer within its connection."),
    /** A consumer. */
    HELD_MS("held-ms", "Milliseconds for which it has held messages without settling one; empty if it holds none."),
    /** A queue. */
    PAUSED("paused", "Whether dispatch is paused."),
    /** A stream partition. */
    STREAM_PARTITION("stream-partition", "Partition of the stream or queue, from 0."),
    /** A stream partition. */
    START_OFFSET("start-offset", "Oldest retained offset."),
    /** A stream partition. */
    END_OFFSET("end-offset", "Offset that the next message will get."),
    /** A stream partition. */
    OFFSET("offset", "First offset at or after the given position; the end offset if there is none."),
    /** A consumer of a stream partition. */
    LAG("lag", "Messages that have yet to be consumed."),
    /** A topic. */
    TOPIC_ID("topic-id", "Number that changes when the topic is deleted and created again."),
    /** A diagnosis. */
    REASON(
            "reason",
            "empty, paused, no-consumer, no-selector-matches, held, reserved, in-transaction, delayed, not-receiving, recovering or flowing."),
    /** A cluster. */
    PARTITION_COUNT("partition-count", "Number of active log partitions."),
    /** A cluster. */
    HASH_MODULUS(
            "hash-modulus",
            "Original number of log partitions, by which names are hashed; the value of node.partitions."),
    /** A cluster. */
    REPLICATION_FACTOR("replication-factor", "Replicas of each partition, if there are enough nodes."),
    /** A consumer group. */
    GROUP("group", "ID of the consumer group."),
    /** A consumer group. */
    GROUP_STATE("group-state", "Empty, PreparingRebalance, CompletingRebalance or Stable."),
    /** A consumer group. */
    MEMBERS("members", "Members of the group."),
    /** A consumer group. */
    MEMBER("member", "ID of the member that the partition is assigned to."),
    /** A consumer group. */
    TOPICS("topics", "Streams that the group subscribes to or has offsets for."),
    /** A consumer group. */
    COMMITTED_OFFSET("committed-offset", "Offset that the group has committed; empty if there is none."),
    /** A diagnosis or retry. */
    DETAIL("detail", "Explanation in words."),
    /** A retry. */
    TARGET("target", "Destination that the messages were originally sent to."),
    /** A retry. */
    SKIPPED("skipped", "Messages that cannot be moved back or replayed, and stay where they are."),
    /** A trace, rewind or fork. */
    TIME("time", "Time of the event, or from which messages are replayed, in UTC."),
    /** A trace. */
    EVENT("event", "What happened to the message; without a time, its present state or \"unknown\".");

    private final String key;
    private final String description;

    AdminColumn(String key, String description) {
        this.key = key;
        this.description = description;
    }

    /** The name in the rows. */
    public String key() {
        return key;
    }

    /** What it says, in a sentence. */
    public String description() {
        return description;
    }
}
