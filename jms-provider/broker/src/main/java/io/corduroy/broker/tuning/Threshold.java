package io.corduroy.broker.tuning;

/**
 * The numbers at which a partition takes another path, or splits its work or its stored items. What is delivered must not depend on
 * them, and the simulator checks that with every value from the minimum up.
 */
public enum Threshold {
    // Checkpoints

    /** A longer list continues in further checkpoint items. */
    ELEMENTS_PER_ITEM(1, 4_096),
    /** The same for the trace index. */
    TRACE_ROWS_PER_ITEM(1, 1_024),
    /** Items fill a checkpoint entry up to this size. */
    CHECKPOINT_ENTRY_BYTES(1, 256 << 10),
    /** With more subscriptions, a lane is written as pages; the other form costs entries times subscriptions. */
    MAX_UNPAGED_SLOTS(0, 64),
    /** Retained entries rarely change, so from this many on checkpoints write them once instead of each time. */
    PAGED_FROM_RETAINED(1, 1 << 16),

    // Replicated state: all replicas must have the same values, and so must a replay

    /** The selector work of applying one batch; further subscriptions take their messages unfiltered. */
    FAN_OUT_WORK_PER_BATCH(0, 1 << 24),
    /** Postponing an evaluation costs as much as this, so a cheaper one is never postponed. */
    TRIVIAL_SELECTOR_COST(0, 256),
    /** The records of decided Kafka transactions that one log batch settles. */
    SETTLED_PER_BATCH(1, 8_192),
    /** The records that share an entry of a stream's time index. */
    TIME_BLOCK_BYTES(1, 1 << 20),
    /** At this many pairs of such entries, neighbours are merged: searches scan more, and memory stays at 1 MiB. */
    TIME_BLOCK_PAIRS(2, 1 << 15),

    // Topics and selectors

    /** From this many subscriptions on, it pays to evaluate their selectors before a message enters them. */
    MANY_SUBSCRIPTIONS(1, 32),
    /** Up to this many, the size of a batch limits its cost; with more, sends are paced. */
    FEW_SUBSCRIPTIONS(0, 8),
    /** The messages that one commit copies for selective subscriptions. */
    MAX_COPIES(1, 32_768),
    /** The memory for the headers of such messages until their commit. Further ones are copied only if they are still cached. */
    KEPT_HEADER_BYTES(0, 2 << 20),
    /** Beyond this, the cache of matching wildcard topics is emptied. */
    CACHED_ROUTES(0, 20_000),
    /** After more deletions, any pattern is assumed to have matched a deleted topic. */
    DELETED_TOPIC_NAMES(0, 256),
    /** The selector work of one step, a few milliseconds. An evaluation above an eighth of it runs in slices. */
    SELECTOR_WORK_PER_STEP(16, 1 << 21),
    /** If selectors name more identifiers, their values are found in one pass over a message. */
    FEW_IDENTIFIERS(0, 8),
    /** Unfiltered messages looked at for one lane of a subscription before the next has its turn; they fit one record. */
    SWEPT_PER_STEP(1, 256),
    /** The same for all subscriptions in one turn. */
    SWEPT_PER_RUN(1, 1_024),

    // Dispatch

    /** Messages looked at for one subscription before the next one has its turn. */
    DISPATCH_BUDGET(1, 64),
    /** Such turns before the event loop gets control. */
    DISPATCH_TURNS(1, 64),
    /** How often one step asks the waiting lists again for a message. */
    DISPATCH_RETRIES(1, 64),
    /** The share of the partition's heap for waiting lists, and again for selector indexes; without room, dispatch scans. */
    LIST_BYTES_PER_MIB(0, 32 << 10),
    /** A waiting list may have so many entries, and a consumer so many lists of groups, even if that share is used up. */
    GUARANTEED_LIST_ENTRIES(1, 16),
    /** A message is listed for so many selectors that accept it. Further ones read it themselves if it is still there. */
    LISTS_PER_MESSAGE(0, 2),
    /** Waiting lists that are kept for a consumer that may return. */
    MAX_UNUSED_LISTS(0, 256),
    /** A new selector that requires one of more values reads the whole backlog instead of using the index. */
    MAX_INDEXED_VALUES(0, 16),
    /** Considering recalls passes over all consumers, so with more it is not done after every round. */
    FEW_CONSUMERS(0, 16),
    /** For each MiB of heap, the message groups in one of the two generations that stick to their consumers. */
    GROUP_OWNERS_PER_MIB(0, 512),
    /** The least number of messages by which a subscription's dispatch mark runs ahead. */
    MIN_MARK_LEAD(1, 256),
    /** The sequences that one search for reserved messages examines. */
    RESERVED_PER_STEP(1, 8_192),
    /** Readers of backlogs and of streams wait for their turn at this many pending reads. */
    MAX_PENDING_READS(1, 64),
    /** The most reads that one step of read-ahead starts. */
    READS_AHEAD_PER_STEP(1, 16),
    /** The most entries that it looks at. */
    ENTRIES_AHEAD_PER_STEP(1, 4_096),
    /** The chunks of a large message that are sent before the next request has its turn. */
    BODY_CHUNKS_PER_TURN(1, 4),

    // Slices of work

    /** How many visits of subscriptions and entries take a few milliseconds. */
    VISITS_PER_TURN(4, 32_768),
    /** A deeper subscription ends in slices of this many messages. */
    RELEASED_AT_ONCE(1, 8_192),
    /** The entries that a record of retention or of a trim removes; this keeps the turn that applies it short. */
    ENTRIES_PER_RECORD(1, 4_096),
    /** The destinations, subscriptions or messages that one step of a sweep or of an administrative task examines. */
    ITEMS_PER_STEP(1, 256),
    /** The delayed messages that one record changes, and those of other destinations that one call skips. */
    DELAYED_PER_RECORD(1, 1_024),
    /** The messages that become due or expire in one record or turn. */
    TIMED_PER_TURN(1, 512),
    /** The batches that one round of due messages reads in order to copy them. */
    DUE_READS(1, 32),
    /** The destinations that one step of expiry examines. */
    EXPIRY_DESTINATIONS_PER_STEP(1, 128),
    /** The entries that one step of expiry, of dropping the oldest messages or of a reverse search examines. */
    ENTRIES_PER_STEP(1, 4_096),
    /** For dropping the oldest, a lane with more unfiltered or undecided messages counts no bytes until they are settled. */
    MAX_UNSETTLED(0, 16_384),
    /** The message lengths in one record of a measurement. */
    MEASURED_PER_RECORD(1, 256),
    /** The entries and subscriptions that one step of counting a destination's bytes visits, in whole chunks. */
    COUNTED_PER_STEP(1, 16_384),
    /** The messages that one record moves from a topic to a bound queue. */
    MESSAGES_PER_MOVE(1, 256),
    /** One turn moves as many messages as so many full records hold. */
    MOVES_PER_TURN(1, 64),
    /** The outboxes that forward at the same time. */
    MAX_RUNNING_OUTBOXES(1, 8),
    /** Dead letters that are being copied. Further ones wait in their subscription, which does not end before they are pinned. */
    MAX_PINNED(1, 4_096),
    /** The wildcard subscriptions that are sent to another partition at once. */
    WILDCARD_COPIES_PER_ROUND(1, 64),
    /** What a client may send in its turn, or during one wait for background work. */
    DEFERRED_BYTES_PER_TURN(1, 256 << 10),
    /** The size from which a transaction is large, and how far a session can get ahead of the rate. */
    BULK_BYTES(1, 256 << 10),
    /** The blocked sends of one destination that are admitted in a turn. */
    BLOCKED_CALLS_PER_TURN(1, 64),
    /** After a batch of more slices, the client waits until it is applied; otherwise one turn would apply several. */
    PIPELINED_SLICES(0, 8),
    /** The destinations whose blocked sends are considered in a turn. */
    BLOCKED_LINES_PER_TURN(1, 32),
    /** The outcomes of transactions that a partition tells, or asks for, at once. */
    OUTCOMES_AT_ONCE(1, 256),
    /** Confirmed commits are forgotten in one record at this count, or after a delay. */
    FORGOTTEN_AT_ONCE(1, 64),
    /** The XA branches in one response. */
    BRANCHES_PER_PAGE(1, 1_000),
    /** The encoded bytes of the consumer groups that one step of their sweep unpacks. */
    GROUP_SWEEP_BYTES(1, 256 << 10),
    /** The deleted topics in one notice to another partition. */
    TOPICS_PER_NOTICE(1, 256),

    // Logs

    /** The batches that a follower applies in a turn. */
    APPLIED_BATCHES_PER_TURN(1, 256),
    /** What a follower reads, a scan examines and dead letters copy in one step. */
    LOG_BYTES_PER_STEP(1, 1 << 20),
    /** The chunks that a search of a lane skips before it pauses. */
    PASSED_CHUNKS(1, 512),
    /** More bytes than this, neither written nor applied, end the linger. */
    MAX_LINGER_BYTES(0, 256 << 10),
    /** The chunks that one step of the survey of compacted segments reads. */
    SURVEYED_CHUNKS(1, 4),
    /** The chunks that are considered for eviction at once. */
    EVICTIONS_AT_ONCE(1, 1_024),
    /** The lanes that one portion of relocation searches. */
    RELOCATION_LANES(1, 1_000),
    /** The chunks that it searches. */
    RELOCATION_CHUNKS(1, 8),
    /** The holders of records that one round of relocation collects. */
    RELOCATION_HOLDERS(1, 4_096),
    /** What relocation appends before it waits for the log. */
    RELOCATION_BYTES(1, 1 << 20),
    /** The chunks that one portion of a rewind or fork covers. */
    REPLAY_CHUNKS(1, 4),
    /** The messages that one step of its selection reads. */
    REPLAY_READS(1, 512),
    /** The lanes that one step of the search for a message examines. */
    SEARCHED_LANES(1, 64),
    /** The messages that one step of the search for its start reads. */
    START_SEARCH_READS(1, 2_048),
    /** The records that one selective read, or one step of a search by time, examines. */
    STREAM_RECORDS_PER_STEP(1, 8_192),
    /** Further reads of Kafka batches go through the cache while so many are read from the files. */
    MAX_TRANSFERS(0, 64),
    /** The steps of all stream reads in one turn. */
    STREAM_STEPS_PER_TURN(1, 8),
    /** A response takes the whole rest of a larger log batch. A smaller one is cheap to load again. */
    LARGE_BATCH_BYTES(1, 128 << 10),
    /** Smaller Kafka batches are read through the cache, which costs less than a system call for each. */
    MIN_TRANSFER_BYTES(1, 4 << 10),
    /** The log positions at which stream reads are known to continue. */
    REMEMBERED_STARTS(0, 256),
    /** The scattered batches of a stream that one reader thread loads in a row. */
    STREAM_BATCHES_PER_READ(1, 32),

    // Sliced requests, consumers and lists

    /** A request that retains less than this continues in slices whatever the others retain. */
    FREE_WORK_BYTES(0, 64 << 10),
    /** A larger one runs whole while the others retain more than this for each MiB of the partition's memory. */
    WORK_BYTES_PER_MIB(0, 64 << 10),
    /** The sessions beyond the open consumers that wait for a blocking delay. With more failures than that, every worker waits. */
    MAX_CLOSED_WAITS(0, 256),
    /** A word of a subscription's sets of consumers holds two to this power of them. */
    PLACE_WORD_BITS(0, 6),
    /** The work of one step of an administrative list, in characters examined. */
    LIST_WORK_PER_STEP(1, 1 << 16),
    /** The messages of a lane that are flagged as redelivered one by one. Beyond that, all earlier ones are flagged too. */
    FLAGGED_APART(0, 16_384),
    /** A resuming client is checked against this many epochs. One that has missed more of them is accepted. */
    REMEMBERED_EPOCHS(16, 256),
    /** A zone of the trace index begins as a window of the log whose size is this power of two. */
    ZONE_WINDOW_BITS(10, 22);

    private final int minimum;
    private final int standard;

    Threshold(int minimum, int standard) {
        this.minimum = minimum;
        this.standard = standard;
    }

    /** The smallest value that has a meaning. */
    public int minimum() {
        return minimum;
    }

    /** The value in production. */
    public int standard() {
        return standard;
    }
}
