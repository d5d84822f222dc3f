package io.corduroy.broker.state.checkpoint;

import io.corduroy.broker.lane.LaneImage;

/**
 * The items of a checkpoint. Every item begins with its type; numbers and strings are encoded as in records:
 *
 * <pre>
 * 1 HEADER        version logId:8 epoch nextClient nextProducer nextDestination nextSubscription nextTransaction
 *                 [cluster level, from version 2]
 * 2 CLIENT        number instance:8 8 resumable clientId:s outcomes { session number committed + 2 * closed }
 * 3 PRODUCER      number client session lastSequence gaps { first last }
 * 4 DESTINATION   id kind name:s owner hasHadGroups
 * 5 SUBSCRIPTION  id destination kind clientId:s name:s noLocal selector:s unfiltered counts { key count }
 * 6 LANE          destination lane
 * 7 ENTRIES       count { 4 * sequence delta + 2 * was moved + has expiration, position delta:z, record index, [expiration],
 *                 [move reason] }
 * 8 LANE_END      nextSequence
 * 9 PROGRESS      subscription lane startSequence mark redeliveredBelow
 *                 runs { entries that it needs, entries that it does not }
 * 10 TRANSACTION  id client session number
 *                 sends { position recordIndex destination lane expiration recordBytes }
 *                 acknowledgments { subscription ranges { lane first length } }
 * 11 END          -
 * 12 SETTINGS     destination settings (if they are not the defaults; from version 7 also their origins, as in SettingOrigins)
 * 13 DELAYED_SEND transaction, send index, due:z
 * 14 SCHEDULED    due:z position recordIndex recordBytes destination lane expiration:z subscriptionsBelow
 *                 sender (0, or 1 instance:8 8 clientId:s); in the order in which they will be delivered
 * 15 DELAYED      subscription key until:z
 * 16 DEPARTED     number instance:8 8 clientId:s (a detached client that owns one of the following transactions)
 * 17 PREPARED     transaction coordinator others { partition }
 * 18 DECISION     transaction instance:8 8 session number others { partition }
 * 19 DENIED       instance:8 8 session number; oldest first
 * 20 LARGE        producer sequence bodyBytes
 *                 records { position recordIndex, how many sends and scheduled messages refer to it,
 *                 entries { destination lane sequence } }; none before the closing send
 * 21 CHUNKS       { position delta:z recordIndex } the chunks of the preceding LARGE, in order; may repeat
 * 22 RETAINED_FROM sequence: the start of retention in the preceding LANE
 * 23 RETAINED     first sequence, count { position delta:z, 4 * record index + 2 * was moved + has expiration,
 *                 [expiration:z], [move reason], length, seconds since 1970 delta:z }; follows the ENTRIES of the lane.
 *                 From version 3, there may be gaps before, between and after these items
 * 24 DUPLICATES   destination count { 8 8 } oldest first; may repeat; least recently updated destination first
 * 25 SEND_DUPLICATE_ID   transaction, send index, duplicate id:8 8
 * 26 BRANCH       as BRANCH_PREPARED
 * 27 BRANCH_OUTCOME state, transaction, branch (as in BRANCH_DECIDED); oldest first
 * 36 REGISTRATIONS client count { subscription }; at least one for each client that attached at cluster level 2
 * 37 EPOCH_ENDING -
 * 60 ACCESS_POLICY, 61 CLIENT_OWNER, 62 SUBSCRIPTION_OWNER as their records
 * 63 BRANCH_OWNER branch user:s
 * 66 STREAM_INDEX destination highestDeferred blockBytes lastBlockBytes blocks { offset delta, timestamp delta:z }
 * 70 PRODUCER_STATE shareHash producerId epoch usedMs batches { baseSequence count baseOffset }; oldest first
 * 71 GROUP          as GROUP_GENERATION, with the offsets
 * 80 REPLAY       subscription kind target selector:s count, for each of the ten lanes { next end joinedAt }
 * 81 REWOUND      subscription
 * 82 FORKED       source target
 * 83 HORIZON      destination time
 * 86 FORK_TARGET  destination
 * </pre>
 *
 * <p>Checkpoints are never compared, and have these instead of ENTRIES, RETAINED and PROGRESS for lanes that are
 * {@linkplain LaneImage paged}:
 *
 * <pre>
 * 28 SLOT          subscription slot, before all lanes: chunks store marks by slot
 * 29 PAGE          a full chunk, and its location in a checkpoint
 * 30 CHUNK         an inline chunk; PAGE and CHUNK items are in lane order. From version 3 both may be sparse
 * 31 RETAINED_COUNTS entries bytes unmeasured
 * 32 PAGED_PROGRESS subscription lane startSequence mark redeliveredBelow, how many entries are pending
 * </pre>
 *
 * <p>From version 2 a checkpoint pages a large schedule, and long lists continue in further items, since an entry has
 * a maximum length:
 *
 * <pre>
 * 50 SCHEDULE_RUN   a run of delayed messages, and the locations of its pages; with the next two instead of SCHEDULED
 * 51 SCHEDULE_PAGE  length, a page of delayed messages that are in no run
 * 52 DELAYED_COUNT  destination, how many delayed messages it has, and from version 7 their bytes
 * 53 MORE_SENDS     transaction sends { as in TRANSACTION }
 * 54 MORE_ACKNOWLEDGMENTS transaction acknowledgments { as in TRANSACTION }
 * 55 MORE_COUNTS    subscription counts { key count }
 * 56 RELEASERS      subscription count { key releaser:8 }; follows the counts, and only from version 3
 * 57 BRANCH_PART    as BRANCH, if another transaction of the branch follows; only from version 3
 * 84 ZONES          indexedFrom count { key:4, first position delta, low, high - low, last - first }
 * 85 REMOVED_ENTRIES count { deltas:z of address, 30 * destination + lane, sequence }
 * </pre>
 *
 * <p>From version 3:
 *
 * <pre>
 * 90 RESTORED       the number below those of all clients and producers since the latest restore
 * 96 MIRROR_POSITION as its record, least recently updated first
 * 97 FENCE          value (only if it is not 0)
 * 100 MOVABLE       destination
 * 102 GATHERED      destination, the lowest number of a client that attached after it was gathered
 * 106 OPERATION_DECIDED, 108 STEP_PREPARED as their records
 * 113 COMPACTED     as its record
 * 117 TRANSACTIONAL_ID, 120 PRODUCER_JOINED, 121 PRODUCER_OFFSETS, 122 PRODUCER_ENDED as their records
 * 123 UNSETTLED     destination kind (0 undecided, 1 aborted, 2 committed) producerId (0 unless undecided)
 * 124 OFFSET_RANGES count { first offset delta, length } of the preceding UNSETTLED; may repeat
 * 125 KAFKA_BATCHES - (the log has had KAFKA_BATCH records)
 * </pre>
 *
 * <p>From version 4:
 *
 * <pre>
 * 72 PACKED_GROUP   as GROUP_GENERATION, owner:8 blocks { topic:s length, an OffsetBlock }; instead of GROUP
 * 73 PRODUCER_ROW   producerId:8 streamHash:8 owner:8 usedMs firstMs length, the entries of a ProducerRow; oldest first
 * 75 RESEND_IDS   as DUPLICATES, with the hash of a sender's producer in place of the destination
 * 76 DUPLICATE_ID_LIMIT as its record; follows all DUPLICATES and RESEND_IDS
 * 77 SKIPPED_CLIENTS    first end
 * 78 SKIPPED_PRODUCERS  first end
 * </pre>
 *
 * <p>From version 6:
 *
 * <pre>
 * 91 SPLIT      as its record
 * 92 ELSEWHERE  id kind name:s [queuePartition] (a destination that the split gave to another partition)
 * </pre>
 *
 * <p>From version 8, for a paged lane of a destination with {@code max-bytes}:
 *
 * <pre>
 * 33 LANE_BYTES     the sequence below which entries are counted, and the bytes of those that wait; follows LANE_END
 * 34 PENDING_BYTES  subscription, its part of those bytes (only if it is not 0)
 * </pre>
 *
 * <p>From version 9, only in checkpoints:
 *
 * <pre>
 * 93 EPOCH          epoch, when it started:z, the position at which it started; oldest first
 * 94 DELETED_SOURCE id, the last position that may have one of its messages, kind name:s [queuePartition]
 * </pre>
 */
public final class ItemType {
    public static final int VERSION = 9;
    public static final int HAS_EXPIRATION = 1;
    public static final int WAS_MOVED = 2;

    public static final int HEADER = 1;
    public static final int CLIENT = 2;
    public static final int PRODUCER = 3;
    public static final int DESTINATION = 4;
    public static final int SUBSCRIPTION = 5;
    public static final int LANE = 6;
    public static final int ENTRIES = 7;
    public static final int LANE_END = 8;
    public static final int PROGRESS = 9;
    public static final int TRANSACTION = 10;
    public static final int END = 11;
    public static final int SETTINGS = 12;
    public static final int DELAYED_SEND = 13;
    public static final int SCHEDULED = 14;
    public static final int REDELIVERY_DELAY = 15;
    public static final int DEPARTED = 16;
    public static final int PREPARED = 17;
    public static final int DECISION = 18;
    public static final int DENIED = 19;
    public static final int LARGE = 20;
    public static final int CHUNKS = 21;
    public static final int RETAINED_FROM = 22;
    public static final int RETAINED = 23;
    public static final int DUPLICATES = 24;
    public static final int SEND_DUPLICATE_ID = 25;
    public static final int BRANCH = 26;
    public static final int BRANCH_OUTCOME = 27;
    public static final int SLOT = 28;
    public static final int PAGE = 29;
    public static final int CHUNK = 30;
    public static final int RETAINED_COUNTS = 31;
    public static final int PAGED_PROGRESS = 32;
    public static final int LANE_BYTES = 33;
    public static final int PENDING_BYTES = 34;
    public static final int REGISTRATIONS = 36;
    public static final int EPOCH_ENDING = 37;

    public static final int SCHEDULE_RUN = 50;
    public static final int SCHEDULE_PAGE = 51;
    public static final int DELAYED_COUNT = 52;
    public static final int MORE_SENDS = 53;
    public static final int MORE_ACKNOWLEDGMENTS = 54;
    public static final int MORE_COUNTS = 55;
    public static final int RELEASERS = 56;
    public static final int BRANCH_PART = 57;
    public static final int ACCESS_POLICY = 60;
    public static final int CLIENT_OWNER = 61;
    public static final int SUBSCRIPTION_OWNER = 62;
    public static final int BRANCH_OWNER = 63;
    public static final int STREAM_INDEX = 66;
    public static final int PRODUCER_STATE = 70;
    public static final int GROUP = 71;
    public static final int PACKED_GROUP = 72;
    public static final int PRODUCER_ROW = 73;
    public static final int RESEND_IDS = 75;
    public static final int DUPLICATE_ID_LIMIT = 76;
    public static final int SKIPPED_CLIENTS = 77;
    public static final int SKIPPED_PRODUCERS = 78;
    public static final int REPLAY = 80;
    public static final int REWOUND = 81;
    public static final int FORKED = 82;
    public static final int HORIZON = 83;
    public static final int ZONES = 84;
    public static final int REMOVED_ENTRIES = 85;
    public static final int FORK_TARGET = 86;
    public static final int RESTORED = 90;
    public static final int SPLIT = 91;
    public static final int ELSEWHERE = 92;
    public static final int EPOCH = 93;
    public static final int DELETED_SOURCE = 94;
    public static final int MIRROR_POSITION = 96;
    public static final int FENCE = 97;
    public static final int MOVABLE = 100;
    public static final int GATHERED = 102;
    public static final int OPERATION_DECIDED = 106;
    public static final int STEP_PREPARED = 108;
    public static final int COMPACTED = 113;
    public static final int TRANSACTIONAL_ID = 117;
    public static final int PRODUCER_JOINED = 120;
    public static final int PRODUCER_OFFSETS = 121;
    public static final int PRODUCER_ENDED = 122;
    public static final int UNSETTLED = 123;
    public static final int OFFSET_RANGES = 124;

    public static final int KAFKA_BATCHES = 125;

    private ItemType() {}
}
