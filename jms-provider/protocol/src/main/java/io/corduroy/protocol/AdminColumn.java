package io.corduroy.protocol;

/** Columns of administrative results. A name has the same meaning in all results. */
public enum AdminColumn {
    NAME("name", "Name of the queue or topic."),
    KIND("kind", "queue, topic, temporary-queue or temporary-topic; of subscriptions: as in the specification."),
    PARTITION(
            "partition",
            "Partition number. For a partitioned queue, all its partitions; the first holds its settings."),
    MESSAGES("messages", "Unacknowledged messages, including in-flight and delayed ones."),
    IN_FLIGHT("in-flight", "Messages dispatched to a consumer and not yet acknowledged."),
    DELAYED("delayed", "Messages waiting for a delivery or redelivery delay."),
    BYTES("bytes", "Always empty: the size of a backlog is not tracked. Kept in JSON for compatibility."),
    OLDEST_MS("oldest-ms", "Age of the oldest message in milliseconds; empty if there is none."),
    RETAINED("retained", "Acknowledged messages that are retained; not counted in messages."),
    RETAINED_BYTES("retained-bytes", "Size of the retained messages that no subscription still needs."),
    CONSUMERS("consumers", "Open consumers."),
    SUBSCRIPTIONS("subscriptions", "Subscriptions of a topic."),
    SENT("sent", "Messages sent since the node started."),
    ACKNOWLEDGED("acknowledged", "Messages acknowledged since the node started."),
    REDELIVERED("redelivered", "Messages delivered again since the node started."),
    EXPIRED("expired", "Messages expired since the node started."),
    DEAD_LETTERED("dead-lettered", "Messages moved to a dead-letter queue since the node started."),
    DROPPED("dropped", "Messages discarded by the overflow policy drop-oldest since the node started."),
    BLOCKED_PRODUCERS("blocked-producers", "Sessions that wait for room because of the overflow policy block."),
    TOPIC("topic", "Name of the topic."),
    SUBSCRIPTION("subscription", "Name of the subscription; empty if it has none."),
    CLIENT_ID("client-id", "Client ID; empty if there is none."),
    SELECTOR("selector", "Selector of the subscription; empty if it has none."),
    NO_LOCAL("no-local", "Whether the subscription leaves out messages sent with its own client ID."),
    AFFECTED("affected", "How many messages were removed, moved or replayed."),
    NODE("node", "Node ID."),
    EPOCH("epoch", "Leader epoch."),
    START_POSITION("start-position", "First byte of the log that still exists."),
    COMMIT_POSITION("commit-position", "Position up to which the log is committed."),
    END_POSITION("end-position", "End position of the log."),
    DIRECTORY("directory", "The directory that was written, and on which node."),
    SEGMENTS("segments", "Log segment files."),
    LIVE_BYTES("live-bytes", "Bytes of live records in the log."),
    BATCHES("batches", "Batches written since the node started."),
    FORCES("forces", "Number of fsync calls since the node started."),
    DESTINATIONS("destinations", "Queues and topics on the partition."),
    CLIENTS("clients", "Attached client connections."),
    TRANSACTIONS("transactions", "Open transactions."),
    TRANSACTION(
            "transaction",
            "Connection, session and number of the transaction: the same on all partitions. In a trace, its number on the partition."),
    STATE(
            "state",
            "open, prepared, in doubt (waiting for the coordinator), committed (not yet on all partitions), or a heuristic outcome."),
    DECIDER("decider", "Partition that coordinates the transaction; empty if not yet known."),
    SENDS("sends", "Persistent messages sent in it on this partition."),
    ACKNOWLEDGMENTS("acknowledgments", "Persistent messages acknowledged in it on this partition."),
    AGE_MS("age-ms", "Milliseconds since the branch was prepared."),
    BRANCH("branch", "XA branch ID: format ID, global transaction ID and branch qualifier."),
    PRESENCE(
            "presence",
            "here (online) or gone (offline), with \"draining\" or \"leaving\" during a drain or decommissioning."),
    ADDRESS("address", "Where clients reach the node."),
    LEADS("leads", "Partitions that the node leads."),
    BEHIND("behind", "Partitions on which the node is still catching up."),
    RELEASE("release", "Version of the program that the node runs."),
    LEVEL("level", "Cluster level: the version of the data format. Releases that cannot read it cannot join."),
    NEWEST_LEVEL("newest-level", "The highest level that the node can read; see \"corduroy cluster upgrade\"."),
    LEADER("leader", "ID of the leader; empty if there is none."),
    REPLICAS("replicas", "IDs of the nodes that hold a replica, preferred leader first."),
    MOVE("move", "Reassignment in progress: current and target replicas, or the node being decommissioned."),
    PROGRESS("progress", "Progress of new replicas in percent; empty if none is syncing."),
    OFFLINE("offline", "Partitions with a replica on this node that have no working leader."),
    UNDER_REPLICATED("under-replicated", "Partitions whose replica on this node is not in sync; 0 is the metadata."),
    HEALTH("health", "ok, under-replicated or offline."),
    OUT_OF_SYNC(
            "out-of-sync", "Replicas that are not in sync, as NODE:STATE; lagging, unreachable, damaged or stopped."),
    LAG_BYTES("lag-bytes", "Committed bytes that the slowest replica has not acknowledged; empty if unknown."),
    PRINCIPAL("principal", "User, group or role that the rule applies to."),
    RULE("rule", "A right, role, connections or rate."),
    RULE_VALUE("value", "Destination pattern, role name or limit."),
    ENFORCEMENT("enforcement", "on, or off if everything is permitted."),
    RULES("rules", "Number of access rules."),
    CONNECTION("connection", "Connection ID; it does not change when the client reconnects."),
    USER("user", "Authenticated user; empty for anonymous."),
    PEER("peer", "Remote address."),
    PRODUCT("product", "Name and version of the client library."),
    STATUS("status", "connected or reconnecting; of a consumer: active, browsing, closed or reconnecting."),
    CONNECTED_MS("connected-ms", "Milliseconds since the client connected or last reconnected."),
    CONSUMER("consumer", "Number of the consumer within its connection."),
    HELD_MS("held-ms", "Milliseconds for which it has held messages without settling one; empty if it holds none."),
    PAUSED("paused", "Whether dispatch is paused."),
    STREAM_PARTITION("stream-partition", "Partition of the stream or queue, from 0."),
    START_OFFSET("start-offset", "Oldest retained offset."),
    END_OFFSET("end-offset", "Offset that the next message will get."),
    OFFSET("offset", "First offset at or after the given position; the end offset if there is none."),
    LAG("lag", "Messages that have yet to be consumed."),
    TOPIC_ID("topic-id", "Number that changes when the topic is deleted and created again."),
    REASON(
            "reason",
            "empty, paused, no-consumer, no-selector-matches, held, reserved, in-transaction, delayed, not-receiving, recovering or flowing."),
    PARTITION_COUNT("partition-count", "Number of active log partitions."),
    HASH_MODULUS(
            "hash-modulus",
            "Original number of log partitions, by which names are hashed; the value of node.partitions."),
    REPLICATION_FACTOR("replication-factor", "Replicas of each partition, if there are enough nodes."),
    GROUP("group", "ID of the consumer group."),
    GROUP_STATE("group-state", "Empty, PreparingRebalance, CompletingRebalance or Stable."),
    MEMBERS("members", "Members of the group."),
    MEMBER("member", "ID of the member that the partition is assigned to."),
    TOPICS("topics", "Streams that the group subscribes to or has offsets for."),
    COMMITTED_OFFSET("committed-offset", "Offset that the group has committed; empty if there is none."),
    DETAIL("detail", "Explanation in words."),
    TARGET("target", "Destination that the messages were originally sent to."),
    SKIPPED("skipped", "Messages that cannot be moved back or replayed, and stay where they are."),
    TIME("time", "Time of the event, or from which messages are replayed, in UTC."),
    EVENT("event", "What happened to the message; without a time, its present state or \"unknown\".");

    private final String key;
    private final String description;

    AdminColumn(String key, String description) {
        this.key = key;
        this.description = description;
    }

    /** The column's key in a row. */
    public String key() {
        return key;
    }

    /** The help text. */
    public String description() {
        return description;
    }
}
