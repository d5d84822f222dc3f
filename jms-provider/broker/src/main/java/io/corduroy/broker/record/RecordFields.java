package io.corduroy.broker.record;

import io.corduroy.protocol.destination.DestinationSettings;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.value.InvalidArgumentException;
import io.corduroy.protocol.value.LaneRange;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Reads and validates the fields that records and checkpoint items have in common. */
public final class RecordFields {

    private static final SubscriptionSpec.Kind[] SUBSCRIPTION_KINDS = SubscriptionSpec.Kind.values();

    private RecordFields() {}

    public static SubscriptionSpec subscriptionSpec(ByteBuffer record) {
        SubscriptionSpec.Kind kind = kind(SUBSCRIPTION_KINDS, record);
        String clientId = Varints.getString(record);
        String name = Varints.getString(record);
        return new SubscriptionSpec(kind, clientId, name, Varints.get(record) != 0);
    }

    private static <K> K kind(K[] kinds, ByteBuffer record) {
        int ordinal = Varints.getInt(record);
        if (ordinal >= kinds.length) {
            throw new MalformedRecordException("kind " + ordinal);
        }
        return kinds[ordinal];
    }

    public static DestinationSettings settings(DestinationSettings base, Map<String, String> recorded) {
        try {
            return base.with(recorded);
        } catch (InvalidArgumentException e) {
            throw new MalformedRecordException(String.valueOf(e.getMessage()));
        }
    }

    public static int lane(ByteBuffer record) {
        int lane = Varints.getInt(record);
        if (lane >= LaneRange.LANES) {
            throw new MalformedRecordException("lane " + lane);
        }
        return lane;
    }

    public static List<LaneRange> ranges(ByteBuffer record) {
        int count = Varints.getInt(record);
        if (count > record.remaining()) {
            throw new MalformedRecordException(count + " ranges in " + record.remaining() + " bytes");
        }
        List<LaneRange> ranges = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            int lane = lane(record);
            long first = Varints.get(record);
            long length = Varints.get(record);
            if (first < 0 || length <= 0 || first + length < 0) {
                throw new MalformedRecordException("range of " + length + " sequences from " + first);
            }
            ranges.add(new LaneRange(lane, first, first + length - 1));
        }
        return ranges;
    }
}
