package io.corduroy.protocol.codec;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.MetadataImage;
import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.destination.QueueLayout;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.Row;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.message.MalformedMessageException;
import io.corduroy.protocol.message.TextEncoding;
import io.corduroy.protocol.value.BranchId;
import io.corduroy.protocol.value.BranchState;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.protocol.value.LogPoint;
import io.corduroy.protocol.value.MessageIdentity;
import io.corduroy.transport.codec.FrameInput;
import io.corduroy.transport.codec.MalformedFrameException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Reads and validates the fields of one frame. A {@link MalformedFrameException} names the invalid field. */
final class FieldReader {
    // Flags of an origin
    static final int MOVED = 1;
    static final int FORWARDED = 2;

    private static final int SHORTEST_RANGE_BYTES = 3;
    private static final int MAX_UNPACKED_RANGES = 256;
    private static final int SHORTEST_PARTITION_BYTES = 12;
    private static final int SHORTEST_ARGUMENT_BYTES = 2;
    private static final int SHORTEST_BRANCH_BYTES = 5;

    private static final DestinationName.Kind[] DESTINATION_KINDS = DestinationName.Kind.values();
    private static final BranchState[] BRANCH_STATES = BranchState.values();
    private static final SubscriptionSpec.Kind[] SUBSCRIPTION_KINDS = SubscriptionSpec.Kind.values();

    private final ByteBuffer in;
    private final int maxRanges;

    /** Advances the buffer's position and sets its byte order to big endian. */
    FieldReader(ByteBuffer frame, int maxRanges) {
        this.maxRanges = maxRanges;
        in = frame.order(ByteOrder.BIG_ENDIAN);
    }

    int remaining() {
        return in.remaining();
    }

    int fixedInt(String field) throws MalformedFrameException {
        require(field, Integer.BYTES);
        return in.getInt();
    }

    long bits(String field) throws MalformedFrameException {
        require(field, Long.BYTES);
        return in.getLong();
    }

    int octet(String field) throws MalformedFrameException {
        require(field, 1);
        return in.get() & 0xff;
    }

    /** 0 to 2^63 − 1. */
    long longNumber(String field) throws MalformedFrameException {
        long value = varint(field);
        if (value < 0) {
            throw new MalformedFrameException(
                    field + " is " + Long.toUnsignedString(value) + ", too large for any number here");
        }
        return value;
    }

    /** 0 to 2^31 − 1. */
    int number(String field) throws MalformedFrameException {
        return number(field, Integer.MAX_VALUE);
    }

    int number(String field, int max) throws MalformedFrameException {
        long value = varint(field);
        if (value < 0 || value > max) {
            throw new MalformedFrameException(
                    field + " is " + Long.toUnsignedString(value) + ", at most " + max + " is allowed");
        }
        return (int) value;
    }

    long signed(String field) throws MalformedFrameException {
        long raw = varint(field);
        return (raw >>> 1) ^ -(raw & 1);
    }

    int signedInt(String field) throws MalformedFrameException {
        long value = signed(field);
        if (value != (int) value) {
            throw new MalformedFrameException(field + " is " + value + ", not a number of 32 bits");
        }
        return (int) value;
    }

    boolean bool(String field) throws MalformedFrameException {
        int value = octet(field);
        if (value > 1) {
            throw new MalformedFrameException(field + " is " + value + ", neither 0 nor 1");
        }
        return value == 1;
    }

    <E> E ordinal(String field, E[] values) throws MalformedFrameException {
        int ordinal = octet(field);
        if (ordinal >= values.length) {
            throw new MalformedFrameException(field + " " + ordinal + " is not known");
        }
        return values[ordinal];
    }

    String string(String field, int maxBytes) throws MalformedFrameException {
        return text(field, number(field, maxBytes));
    }

    Origin origin() throws MalformedFrameException {
        int flags = number("moved", MOVED | FORWARDED);
        if (flags == 0) {
            return Origin.HERE;
        }
        Optional<MessageIdentity> identity = (flags & FORWARDED) == 0
                ? Optional.empty()
                : Optional.of(new MessageIdentity(bits("logId"), longNumber("producer"), longNumber("sequence")));
        if ((flags & MOVED) == 0) {
            return new Origin("", "", identity);
        }
        String destination = string("origin", Limits.TEXT_BYTES);
        String reason = string("reason of the move", Limits.NAME_BYTES);
        if (reason.isEmpty()) {
            throw new MalformedFrameException("a message was moved without a reason");
        }
        return new Origin(destination, reason, identity);
    }

    DestinationName destination() throws MalformedFrameException {
        int encoded = octet("kind of destination");
        int kind = encoded & ~DestinationName.QUEUE_PARTITION_FLAG;
        if (kind >= DESTINATION_KINDS.length) {
            throw new MalformedFrameException("kind of destination " + encoded + " is not known");
        }
        String name = string("destination", Limits.NAME_BYTES);
        if (name.isEmpty() || name.length() > DestinationName.MAX_NAME_LENGTH) {
            throw new MalformedFrameException("the name of the destination has " + name.length()
                    + " characters, allowed are 1 to " + DestinationName.MAX_NAME_LENGTH);
        }
        return new DestinationName(
                DESTINATION_KINDS[kind],
                name,
                kind == encoded ? 0 : number("destination partition", QueueLayout.MAX_QUEUE_PARTITIONS - 1));
    }

    SubscriptionSpec subscription() throws MalformedFrameException {
        return new SubscriptionSpec(
                ordinal("kind of subscription", SUBSCRIPTION_KINDS),
                string("client identifier", Limits.TEXT_BYTES),
                string("subscription name", Limits.TEXT_BYTES),
                bool("noLocal"));
    }

    BranchId branch() throws MalformedFrameException {
        int formatId = signedInt("format of the branch");
        byte[] globalTransaction = bytes("global transaction", BranchId.MAX_HALF_BYTES);
        byte[] qualifier = bytes("branch", BranchId.MAX_HALF_BYTES);
        try {
            return new BranchId(formatId, globalTransaction, qualifier);
        } catch (IllegalArgumentException e) {
            throw new MalformedFrameException("branch: " + e.getMessage(), e);
        }
    }

    List<ServerFrame.BranchEntry> branches() throws MalformedFrameException {
        int count = count("branches", SHORTEST_BRANCH_BYTES);
        List<ServerFrame.BranchEntry> branches = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            branches.add(new ServerFrame.BranchEntry(branch(), ordinal("state of the branch", BRANCH_STATES)));
        }
        return branches;
    }

    private byte[] bytes(String field, int maxBytes) throws MalformedFrameException {
        byte[] bytes = new byte[number(field, maxBytes)];
        require(field, bytes.length);
        in.get(bytes);
        return bytes;
    }

    List<LaneRange> ranges() throws MalformedFrameException {
        int count = count("ranges", SHORTEST_RANGE_BYTES, maxRanges);
        if (count > MAX_UNPACKED_RANGES) {
            PackedRanges packed = new PackedRanges(count);
            for (int i = 0; i < count; i++) {
                packed.put(i, range());
            }
            return packed;
        }
        List<LaneRange> ranges = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            ranges.add(range());
        }
        return Collections.unmodifiableList(ranges);
    }

    List<Integer> numbers(String field, int maxCount) throws MalformedFrameException {
        int count = count(field, 1, maxCount);
        List<Integer> numbers = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            numbers.add(number(field));
        }
        return numbers;
    }

    MetadataImage image() throws MalformedFrameException {
        long version = longNumber("image version");
        int count = count("partitions", SHORTEST_PARTITION_BYTES);
        List<MetadataImage.PartitionInfo> partitions = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            partitions.add(new MetadataImage.PartitionInfo(
                    number("partition"),
                    signedInt("leader node"),
                    string("leader address", Limits.NAME_BYTES),
                    longNumber("epoch"),
                    bits("log id")));
        }
        return new MetadataImage(version, partitions);
    }

    /** Adds the hash modulus to an image. It ends the frame, and is written only if partitions were added. */
    MetadataImage withHashModulus(MetadataImage image) throws MalformedFrameException {
        if (in.remaining() == 0) {
            return image;
        }
        int modulus = number("hashModulus");
        if (modulus < 1 || modulus >= image.partitions().size()) {
            throw new MalformedFrameException(
                    "hash modulus " + modulus + " with " + image.partitions().size() + " partitions");
        }
        return new MetadataImage(image.version(), image.partitions(), modulus);
    }

    Map<String, String> arguments() throws MalformedFrameException {
        int count = count("arguments", SHORTEST_ARGUMENT_BYTES, Limits.ARGUMENTS);
        Map<String, String> arguments = new LinkedHashMap<>();
        for (int i = 0; i < count; i++) {
            String name = string("name of an argument", Limits.NAME_BYTES);
            if (arguments.put(name, string(name, Limits.TEXT_BYTES)) != null) {
                throw new MalformedFrameException("argument " + name + " occurs twice");
            }
        }
        return Collections.unmodifiableMap(arguments);
    }

    LogPoint logPoint() throws MalformedFrameException {
        return new LogPoint(longNumber("epoch"), signed("epochStartedMs"), longNumber("position"));
    }

    /** Whether a field follows that is not 0, false or empty. A writer omits a trailing field with such a value. */
    boolean hasNonZeroField() {
        return in.remaining() > 0 && in.get(in.position()) != 0;
    }

    List<Map<String, String>> rows() throws MalformedFrameException {
        Set<String> columns = new LinkedHashSet<>();
        int columnCount = count("columns", 1);
        for (int i = 0; i < columnCount; i++) {
            String column = string("column", Limits.NAME_BYTES);
            if (!columns.add(column)) {
                throw new MalformedFrameException("column " + column + " occurs twice");
            }
        }
        int rowCount = columnCount == 0 ? number("rows", 0) : count("rows", columnCount);
        List<Map<String, String>> rows = new ArrayList<>(rowCount);
        Row.Columns shared = new Row.Columns(columns);
        for (int i = 0; i < rowCount; i++) {
            rows.add(row(columns, shared, i == 0 ? Map.of() : rows.get(i - 1)));
        }
        return Collections.unmodifiableList(rows);
    }

    /** The rest of the frame, without copying it. */
    ByteBuffer payload() {
        ByteBuffer payload = in.slice();
        in.position(in.limit());
        return payload;
    }

    /** A length and that many bytes, without copying them. */
    ByteBuffer sizedPayload(String field) throws MalformedFrameException {
        int length = number(field);
        require(field, length);
        return FrameInput.readSlice(in, length);
    }

    int lane() throws MalformedFrameException {
        int lane = octet("lane");
        if (lane >= LaneRange.LANES) {
            throw new MalformedFrameException("lane " + lane + " does not exist");
        }
        return lane;
    }

    private LaneRange range() throws MalformedFrameException {
        int lane = lane();
        long first = longNumber("first sequence");
        long last = first + longNumber("length of a range");
        if (last < 0) {
            throw new MalformedFrameException("a range from sequence " + first + " overflows");
        }
        return new LaneRange(lane, first, last);
    }

    /** Reads one row. To save memory, a cell that equals the one above it reuses that string. */
    private Map<String, String> row(Set<String> columns, Row.Columns shared, Map<String, String> above)
            throws MalformedFrameException {
        Row row = new Row(shared);
        Set<String> absent = new HashSet<>();
        for (String column : columns) {
            int lengthPlusOne = number(column, in.limit());
            if (lengthPlusOne == 0) {
                absent.add(column);
            } else {
                String text = text(column, lengthPlusOne - 1);
                String previous = above.getOrDefault(column, "");
                row.set(column, text.equals(previous) ? previous : text);
            }
        }
        if (absent.isEmpty()) {
            return row;
        }
        Map<String, String> partial = new LinkedHashMap<>(row);
        partial.keySet().removeAll(absent);
        return Collections.unmodifiableMap(partial);
    }

    private String text(String field, int lengthBytes) throws MalformedFrameException {
        if (lengthBytes == 0) {
            return "";
        }
        require(field, lengthBytes);
        try {
            String text = TextEncoding.decode(in.slice(in.position(), lengthBytes));
            in.position(in.position() + lengthBytes);
            return text;
        } catch (MalformedMessageException e) {
            throw new MalformedFrameException(field + ": " + e.getMessage(), e);
        }
    }

    private int count(String field, int shortestBytes, int max) throws MalformedFrameException {
        int count = count(field, shortestBytes);
        if (count > max) {
            throw new MalformedFrameException(count + " " + field + ", at most " + max + " are allowed");
        }
        return count;
    }

    /** Reads an item count, bounded by how many items of the minimum length fit in the rest of the frame. */
    private int count(String field, int shortestBytes) throws MalformedFrameException {
        long count = varint(field);
        if (count < 0 || count > in.remaining() / shortestBytes) {
            throw new MalformedFrameException(Long.toUnsignedString(count) + " " + field + " do not fit into the "
                    + in.remaining() + " bytes left");
        }
        return (int) count;
    }

    private long varint(String field) throws MalformedFrameException {
        require(field, 1);
        return FrameInput.readVarint(in);
    }

    private void require(String field, int bytes) throws MalformedFrameException {
        if (in.remaining() < bytes) {
            throw new MalformedFrameException(
                    field + " needs " + bytes + " bytes, the frame has " + in.remaining() + " left");
        }
    }
}
