package io.corduroy.protocol.codec;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.MetadataImage;
import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.message.TextEncoding;
import io.corduroy.protocol.value.BranchId;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.protocol.value.LogPoint;
import io.corduroy.protocol.value.MessageIdentity;
import io.corduroy.transport.codec.FrameOutput;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Writes the fields of one frame; the inverse of {@link FieldReader}. A value that the reader would reject throws
 * {@link IllegalArgumentException} here, so that the sender's bug is reported at its source.
 */
@SuppressWarnings("EnumOrdinal") // ordinals are part of the protocol; golden files hold them in place
final class FieldWriter {

    private final FrameOutput out;

    FieldWriter(FrameOutput out) {
        this.out = out;
    }

    FieldWriter fixedInt(int value) {
        out.writeInt(value);
        return this;
    }

    FieldWriter bits(long value) {
        out.writeLong(value);
        return this;
    }

    FieldWriter octet(int value) {
        out.writeByte(value);
        return this;
    }

    FieldWriter number(String field, long value) {
        if (value < 0) {
            throw new IllegalArgumentException(field + " is " + value + ", must be 0 or more");
        }
        out.writeVarint(value);
        return this;
    }

    FieldWriter signed(long value) {
        out.writeZigzag(value);
        return this;
    }

    FieldWriter bool(boolean value) {
        out.writeByte(value ? 1 : 0);
        return this;
    }

    FieldWriter ordinal(Enum<?> value) {
        out.writeByte(value.ordinal());
        return this;
    }

    FieldWriter string(String field, String text, int maxBytes) {
        if (text.isEmpty()) {
            return octet(0);
        }
        byte[] bytes = TextEncoding.encode(text);
        if (bytes.length > maxBytes) {
            throw new IllegalArgumentException(
                    field + " has " + bytes.length + " bytes, at most " + maxBytes + " are allowed");
        }
        out.writeVarint(bytes.length);
        out.writeBytes(bytes);
        return this;
    }

    FieldWriter errorText(String field, String text) {
        String cut = text.length() > Limits.ERROR_TEXT_CHARS ? text.substring(0, Limits.ERROR_TEXT_CHARS) : text;
        return string(field, cut, Limits.TEXT_BYTES);
    }

    FieldWriter instance(ClientInstanceId id) {
        return bits(id.high()).bits(id.low());
    }

    FieldWriter destination(DestinationName destination) {
        if (destination.name().isEmpty() || destination.name().length() > DestinationName.MAX_NAME_LENGTH) {
            throw new IllegalArgumentException("the name of " + destination + " has "
                    + destination.name().length() + " characters, allowed are 1 to "
                    + DestinationName.MAX_NAME_LENGTH);
        }
        boolean hasQueuePartition = destination.queuePartition() != 0;
        octet(destination.kind().ordinal() | (hasQueuePartition ? DestinationName.QUEUE_PARTITION_FLAG : 0));
        string("destination", destination.name(), Limits.NAME_BYTES);
        return hasQueuePartition ? number("destination partition", destination.queuePartition()) : this;
    }

    /** A message that was not moved has one octet, 0. */
    FieldWriter origin(Origin origin) {
        octet((origin.isElsewhere() ? FieldReader.MOVED : 0)
                | (origin.identity().isPresent() ? FieldReader.FORWARDED : 0));
        if (origin.identity().isPresent()) {
            MessageIdentity id = origin.identity().get();
            bits(id.logId()).number("producer", id.producer()).number("sequence", id.sequence());
        }
        return origin.isElsewhere()
                ? string("origin", origin.destination(), Limits.TEXT_BYTES)
                        .string("reason of the move", origin.reason(), Limits.NAME_BYTES)
                : this;
    }

    FieldWriter subscription(SubscriptionSpec spec) {
        return ordinal(spec.kind())
                .string("client identifier", spec.clientId(), Limits.TEXT_BYTES)
                .string("subscription name", spec.name(), Limits.TEXT_BYTES)
                .bool(spec.noLocal());
    }

    FieldWriter branch(BranchId branch) {
        signed(branch.formatId());
        bytes(branch.globalTransaction());
        bytes(branch.qualifier());
        return this;
    }

    private void bytes(byte[] bytes) {
        out.writeVarint(bytes.length);
        out.writeBytes(bytes);
    }

    FieldWriter branches(List<ServerFrame.BranchEntry> branches) {
        out.writeVarint(branches.size());
        branches.forEach(each -> branch(each.branch()).ordinal(each.state()));
        return this;
    }

    FieldWriter ranges(List<LaneRange> ranges) {
        out.writeVarint(ranges.size());
        for (LaneRange range : ranges) {
            out.writeByte(range.lane());
            out.writeVarint(range.firstSequence());
            out.writeVarint(range.lastSequence() - range.firstSequence());
        }
        return this;
    }

    FieldWriter numbers(String field, List<Integer> numbers) {
        out.writeVarint(numbers.size());
        for (int number : numbers) {
            number(field, number);
        }
        return this;
    }

    FieldWriter image(MetadataImage image) {
        number("image version", image.version());
        out.writeVarint(image.partitions().size());
        for (MetadataImage.PartitionInfo info : image.partitions()) {
            number("partition", info.partition())
                    .signed(info.leaderNode())
                    .string("leader address", info.leaderAddress(), Limits.NAME_BYTES)
                    .number("epoch", info.epoch())
                    .bits(info.logId());
        }
        return this;
    }

    /** Ends a frame that has an image. Writes nothing unless partitions were added. */
    FieldWriter hashModulus(MetadataImage image) {
        return image.hasAddedPartitions() ? number("hashModulus", image.hashModulus()) : this;
    }

    FieldWriter arguments(Map<String, String> arguments) {
        if (arguments.size() > Limits.ARGUMENTS) {
            throw new IllegalArgumentException(
                    arguments.size() + " arguments, at most " + Limits.ARGUMENTS + " are allowed");
        }
        out.writeVarint(arguments.size());
        arguments.forEach((name, value) ->
                string("name of an argument", name, Limits.NAME_BYTES).string(name, value, Limits.TEXT_BYTES));
        return this;
    }

    FieldWriter rows(List<Map<String, String>> rows) {
        Set<String> columns = new LinkedHashSet<>();
        Set<String> previous = columns;
        for (Map<String, String> row : rows) {
            Set<String> keys = row.keySet();
            if (keys != previous) { // the rows of a list share their key set
                columns.addAll(keys);
                previous = keys;
            }
        }
        if (columns.isEmpty() && !rows.isEmpty()) {
            throw new IllegalArgumentException(rows.size() + " rows without a column");
        }
        out.writeVarint(columns.size());
        columns.forEach(column -> string("column", column, Limits.NAME_BYTES));
        out.writeVarint(rows.size());
        List<String> order = new ArrayList<>(columns);
        for (Map<String, String> row : rows) {
            for (String column : order) {
                cell(row, column);
            }
        }
        return this;
    }

    FieldWriter payload(ByteBuffer bytes) {
        out.writePayload(bytes);
        return this;
    }

    void sizedPayload(ByteBuffer bytes) {
        out.writeVarint(bytes.remaining());
        out.writePayload(bytes);
    }

    private void cell(Map<String, String> row, String column) {
        String text = row.get(column);
        if (text == null) {
            out.writeVarint(0);
        } else if (text.isEmpty()) {
            out.writeVarint(1);
        } else {
            byte[] bytes = TextEncoding.encode(text);
            out.writeVarint(1L + bytes.length);
            out.writeBytes(bytes);
        }
    }

    FieldWriter logPoint(LogPoint point) {
        return number("epoch", point.epoch()).signed(point.epochStartedMs()).number("position", point.position());
    }
}
