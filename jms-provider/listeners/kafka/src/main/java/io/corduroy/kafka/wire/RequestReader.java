package io.corduroy.kafka.wire;

import io.corduroy.kafka.api.KeyedLists;
import io.corduroy.protocol.destination.QueueLayout;
import java.nio.ByteBuffer;
import java.util.EnumSet;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.jspecify.annotations.Nullable;

/** Feeds Kafka's generated parsers, and stops them before a request expands beyond its limits. */
final class RequestReader extends ByteBufferAccessor {
    /** Names and other byte arrays are copied; records are not, and do not count. */
    private static final int MAX_COPIED_BYTES = 4 << 20;

    private static final int MAX_FIELDS = 200_000;

    /** Topics, partitions, groups and the like, in all lists together. */
    private static final int MAX_ENTRIES = 30_000;

    /** The APIs that are served and have no {@linkplain KeyedLists keyed list} in their requests. */
    private static final Set<ApiKeys> UNKEYED = EnumSet.of(
            ApiKeys.API_VERSIONS,
            ApiKeys.METADATA,
            ApiKeys.FIND_COORDINATOR,
            ApiKeys.FETCH,
            ApiKeys.LIST_OFFSETS,
            ApiKeys.DELETE_TOPICS,
            ApiKeys.DELETE_RECORDS,
            ApiKeys.DESCRIBE_CONFIGS,
            ApiKeys.CREATE_ACLS,
            ApiKeys.DELETE_ACLS,
            ApiKeys.LIST_PARTITION_REASSIGNMENTS,
            ApiKeys.SYNC_GROUP,
            ApiKeys.CONSUMER_GROUP_HEARTBEAT,
            ApiKeys.CONSUMER_GROUP_DESCRIBE,
            ApiKeys.LEAVE_GROUP,
            ApiKeys.OFFSET_COMMIT,
            ApiKeys.TXN_OFFSET_COMMIT,
            ApiKeys.DESCRIBE_TRANSACTIONS,
            ApiKeys.LIST_TRANSACTIONS,
            ApiKeys.OFFSET_FETCH,
            ApiKeys.DESCRIBE_GROUPS,
            ApiKeys.LIST_GROUPS,
            ApiKeys.DELETE_GROUPS);

    /** For the outermost list of the {@link MaskedNames#APIS}. */
    private static final int MAX_MASKED_ENTRIES = 4_096;

    /** The APIs in whose keyed list each topic has a plain list of its partitions. */
    private static final Set<ApiKeys> PARTITION_LISTS = EnumSet.of(
            ApiKeys.ADD_PARTITIONS_TO_TXN,
            ApiKeys.DESCRIBE_PRODUCERS,
            ApiKeys.PRODUCE,
            ApiKeys.CREATE_PARTITIONS,
            ApiKeys.OFFSET_DELETE,
            ApiKeys.OFFSET_FOR_LEADER_EPOCH,
            ApiKeys.DESCRIBE_LOG_DIRS);

    /** For any other list that may be keyed. */
    private static final int MAX_SHORT_ENTRIES = 64;

    private static final int FIELD_BYTES = 32;
    private static final int ENTRY_BYTES = 400;

    /** The response to each entry has all of a topic's configs. */
    private static final int CONFIGS_BYTES = 5_000;

    private final ApiKeys key;
    private final AssignmentLists assignments = new AssignmentLists(MAX_SHORT_ENTRIES);
    private int copiedBytes;
    private int fields;
    private int entries;
    private int lastLength;

    private boolean hasLongList;
    private @Nullable MaskedNames masks;

    RequestReader(ApiKeys key, ByteBuffer bytes) {
        super(bytes);
        this.key = key;
    }

    /** Estimates the heap that the request takes while it runs, with its response and without its records. */
    long footprintBytes() {
        boolean withConfigs = key == ApiKeys.DESCRIBE_CONFIGS || key == ApiKeys.CREATE_TOPICS;
        return 2 * (long) copiedBytes
                + (long) fields * FIELD_BYTES
                + (long) entries * (withConfigs ? CONFIGS_BYTES : ENTRY_BYTES);
    }

    boolean hasLongList() {
        return hasLongList;
    }

    /** The library asks what remains before it reads the body, when the last number was no length. */
    void beginBody() {
        lastLength = 0;
    }

    /** Completes what was parsed from this reader. */
    void finish(ApiMessage data) {
        if (masks != null) {
            masks.restore(data);
        }
    }

    @Override
    public String readString(int length) {
        String text = super.readString(length);
        return masks == null ? text : masks.mask(text);
    }

    @Override
    public Uuid readUuid() {
        require(masks == null, "topic IDs are not supported"); // they would be keys too
        return super.readUuid();
    }

    @Override
    public short readShort() {
        countField();
        short value = super.readShort();
        assignments.onField(AssignmentLists.Field.SHORT, value);
        return value;
    }

    @Override
    public int readInt() {
        countField();

        lastLength = super.readInt();
        assignments.onField(AssignmentLists.Field.INT, lastLength);
        return lastLength;
    }

    @Override
    public long readLong() {
        countField();
        return super.readLong();
    }

    @Override
    public int readUnsignedVarint() {
        countField();
        int value = super.readUnsignedVarint();

        lastLength = value - 1;
        assignments.onField(AssignmentLists.Field.VARINT, value);
        return value;
    }

    @Override
    public byte[] readArray(int length) {
        require(
                length <= MAX_COPIED_BYTES - copiedBytes,
                "it has more than " + MAX_COPIED_BYTES + " bytes besides its records");
        copiedBytes += length;
        return super.readArray(length);
    }

    /** The parsers call this after they have read the length of a list and before they allocate it. */
    @Override
    public int remaining() {
        int length = lastLength;
        lastLength = 0;
        require(length <= MAX_ENTRIES - entries, "its lists have more than " + MAX_ENTRIES + " entries");
        boolean isOfAssignments = key == ApiKeys.CREATE_TOPICS && entries > 0 && assignments.onList(length);
        if (entries > 0 && PARTITION_LISTS.contains(key)) {
            require(
                    length <= QueueLayout.MAX_QUEUE_PARTITIONS,
                    "it has more than " + QueueLayout.MAX_QUEUE_PARTITIONS + " partitions of a topic");
        } else if (length > MAX_SHORT_ENTRIES && !UNKEYED.contains(key) && !isOfAssignments) {
            int max = entries == 0 && MaskedNames.APIS.contains(key) ? MAX_MASKED_ENTRIES : MAX_SHORT_ENTRIES;
            require(length <= max, "it has a list of more than " + max + " entries");
            masks = new MaskedNames();
        }
        hasLongList |= length > MAX_SHORT_ENTRIES;
        entries += Math.max(0, length);
        return super.remaining();
    }

    private void countField() {
        if (++fields > MAX_FIELDS) {
            throw new IllegalArgumentException("it has more than " + MAX_FIELDS + " fields");
        }
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new IllegalArgumentException(problem);
        }
    }
}
