package io.corduroy.broker.record;

/** The first byte of a record. Values are never reused; the package documentation gives the layouts. */
public final class RecordType {
    public static final int MESSAGE = 1;
    /** A chunk of a large message. */
    public static final int CHUNK = 2;

    public static final int PARTITION_CREATED = 3;
    public static final int EPOCH_STARTED = 4;
    public static final int CLIENT_ATTACHED = 5;
    public static final int CLIENT_DETACHED = 6;
    public static final int PRODUCER_OPENED = 7;
    public static final int SESSION_CLOSED = 8;
    public static final int DESTINATION_CREATED = 9;
    public static final int DESTINATION_ALTERED = 10;
    public static final int DESTINATION_DELETED = 11;
    public static final int SUBSCRIPTION_CREATED = 12;
    public static final int SUBSCRIPTION_DELETED = 13;
    public static final int DISPATCH_MARK = 14;
    public static final int ACKNOWLEDGED = 15;
    public static final int RELEASED = 16;
    /** Enqueues delayed messages whose delivery time has come. */
    public static final int DUE = 17;

    public static final int MOVED = 18;
    public static final int REMOVED = 19;
    public static final int TRANSACTION_BEGUN = 20;
    public static final int TRANSACTION_PREPARED = 21;
    public static final int TRANSACTION_COMMITTED = 22;
    public static final int TRANSACTION_ABORTED = 23;
    public static final int RELOCATED = 24;
    public static final int TRANSACTIONS_FORGOTTEN = 25;
    /** Fences an unknown transaction: it can never commit here. */
    public static final int TRANSACTION_DENIED = 26;
    /** Discards the chunks of an abandoned large message. */
    public static final int CHUNKS_DROPPED = 27;
    /** Advances the start of retention, like a Kafka log start offset: older messages can no longer be replayed. */
    public static final int RETENTION_ADVANCED = 28;
    /** The lengths of retained messages. */
    public static final int MEASURED = 29;

    public static final int BRANCH_PREPARED = 30;
    public static final int BRANCH_DECIDED = 31;
    public static final int BRANCH_FORGOTTEN = 32;
    /** Ends redelivery delays. */
    public static final int REDELIVERY_DUE = 33;

    // Cluster level 2
    public static final int LEVEL_RAISED = 34;
    public static final int DESTINATION_REPLACED = 35;
    public static final int CONSUMER_REGISTERED = 40;
    public static final int DISPATCH_MARK_LOWERED = 41;
    public static final int REDELIVERY_MARK_LOWERED = 42;
    public static final int EPOCH_ENDING = 43;
    public static final int ACCESS_POLICY = 60;
    public static final int CLIENT_OWNER = 61;
    public static final int SUBSCRIPTION_OWNER = 62;
    public static final int BATCH_APPENDED = 70;
    public static final int GROUP_GENERATION = 71;
    public static final int GROUP_OFFSETS = 72;
    public static final int GROUP_OFFSETS_DELETED = 73;
    public static final int GROUP_DELETED = 74;
    public static final int REPLAY_STARTED = 80;
    public static final int REPLAY_ADVANCED = 81;
    public static final int SUBSCRIPTION_CREATED_AT = 82;

    // Cluster level 3
    public static final int RESTORED = 90;
    /** How far a mirror has copied this log. */
    public static final int MIRROR_POSITION = 96;
    /** Fences or unfences the partition for a switch to a mirror, if its fence has the expected value. */
    public static final int FENCE_CHANGED = 97;
    /** A mirror has become the server: the fence and the mirrors of the former source do not apply to it. */
    public static final int PROMOTED = 98;
    /** Creates a topic that may still be gathered. */
    public static final int MOVABLE_TOPIC_CREATED = 100;
    /** Keeps a movable topic where it is. */
    public static final int TOPIC_FIXED = 101;
    /** Gives a movable topic the gathered layout, unless it has been put to use meanwhile. */
    public static final int TOPIC_GATHERED = 102;
    /** Undoes {@link #CONSUMER_REGISTERED}. */
    public static final int CONSUMER_UNREGISTERED = 103;
    /** Counts the delivery of messages that an undecided transaction holds, in place of the redelivery mark. */
    public static final int DELIVERY_COUNTED = 104;

    public static final int OPERATION_DECIDED = 106;
    public static final int OPERATION_ENDED = 107;
    public static final int STEP_PREPARED = 108;
    public static final int STEP_RELEASED = 109;
    /** Removes entries from retention and from every subscription, which leaves gaps in a stream's offsets. */
    public static final int DISCARDED = 110;
    /** Ends a compaction pass. */
    public static final int COMPACTED = 113;
    /** Working data of a compaction pass; only in the transient log. */
    public static final int SPILLED = 114;

    public static final int TRANSACTIONAL_ID = 117;
    public static final int TRANSACTIONAL_ID_FORGOTTEN = 118;
    /** Changes nothing: its commit proves that the coordinator still leads. */
    public static final int ABORT_PRESUMED = 119;

    public static final int PRODUCER_JOINED = 120;
    public static final int PRODUCER_OFFSETS = 121;
    public static final int PRODUCER_ENDED = 122;
    /** Settles the next portion of the records of decided Kafka transactions. */
    public static final int RANGES_SETTLED = 123;

    /** A Kafka record batch as it was produced. */
    public static final int KAFKA_BATCH = 125;

    public static final int KAFKA_BATCH_RELOCATED = 126;

    // Cluster level 4
    /** The user whose share of the memory a consumer group takes. */
    public static final int GROUP_OWNER = 75;
    /** How many duplicate IDs the partition keeps. */
    public static final int DUPLICATE_ID_LIMIT = 76;

    // Level 5
    /** Changes some members of a group that uses Kafka's consumer protocol. */
    public static final int GROUP_MEMBERS = 79;

    // Level 6

    /** Deletes, moves or enqueues some delayed messages of a queue. */
    public static final int DELAYED_CHANGED = 50;

    // Cluster level 7
    /** Replaces the selector of a binding. */
    public static final int SELECTOR_CHANGED = 51;

    /** Makes a copy of a log one of several partitions. */
    public static final int SPLIT = 91;

    // Cluster level 8
    /** Shows an earlier message to the selectors that a later record of the same batch evaluates. */
    public static final int HEADER_COPIED = 52;

    // Cluster level 9
    /** Flags messages as redelivered that have no delivery count. */
    public static final int REDELIVERY_MARK_RAISED = 44;

    private RecordType() {}
}
