package io.corduroy.broker.record;

import io.corduroy.protocol.DestinationName;
import java.nio.ByteBuffer;

/**
 * Encodes a destination name in records and checkpoints: kind, name and, from cluster level 2, a queue or stream
 * partition other than 0.
 */
public final class NameFields {

    private static final DestinationName.Kind[] KINDS = DestinationName.Kind.values();

    private NameFields() {}

    @SuppressWarnings("EnumOrdinal") // the ordinal is the stored value
    public static void put(ByteBuffer out, DestinationName name) {
        Varints.put(
                out, name.kind().ordinal() | (name.queuePartition() == 0 ? 0 : DestinationName.QUEUE_PARTITION_FLAG));
        Varints.putString(out, name.name());
        if (name.queuePartition() != 0) {
            Varints.put(out, name.queuePartition());
        }
    }

    public static DestinationName get(ByteBuffer in) {
        int encoded = Varints.getInt(in);
        int kind = encoded & ~DestinationName.QUEUE_PARTITION_FLAG;
        if (kind >= KINDS.length) {
            throw new MalformedRecordException("unknown destination kind " + encoded);
        }
        String name = Varints.getString(in);
        return new DestinationName(KINDS[kind], name, kind == encoded ? 0 : Varints.getInt(in));
    }
}
