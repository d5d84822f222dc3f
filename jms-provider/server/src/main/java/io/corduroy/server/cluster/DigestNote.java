package io.corduroy.server.cluster;

import io.corduroy.broker.state.StateDigests.Digest;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What a replica tells the others while they compare their states. Releases that do not know the subject ignore it.
 *
 * <pre>
 * partition (4), flags (1: 1 asks, 2 has lost messages), digest count (1),
 * for each digest: position (8), enqueued (8), pending (8), hash (8)
 * </pre>
 *
 * @param asks whether it has repaired its state, and has not seen all replicas agree since
 * @param hasLostMessages whether that repair had to remove messages
 * @param digests oldest first
 */
record DigestNote(boolean asks, boolean hasLostMessages, List<Digest> digests) {
    static final int SUBJECT = 40;

    ByteBuffer encode(int partition) {
        ByteBuffer out = ByteBuffer.allocate(6 + 4 * Long.BYTES * digests.size());
        out.putInt(partition)
                .put((byte) ((asks ? 1 : 0) | (hasLostMessages ? 2 : 0)))
                .put((byte) digests.size());
        digests.forEach(each -> out.putLong(each.position())
                .putLong(each.enqueued())
                .putLong(each.pending())
                .putLong(each.hash()));
        return out.flip();
    }

    /** Reads what follows the partition. Later releases may append fields. */
    static DigestNote decode(ByteBuffer in) {
        int flags = in.get();
        List<Digest> digests = new ArrayList<>();
        for (int left = Byte.toUnsignedInt(in.get()); left > 0; left--) {
            digests.add(new Digest(in.getLong(), in.getLong(), in.getLong(), in.getLong()));
        }
        return new DigestNote((flags & 1) != 0, (flags & 2) != 0, digests);
    }

    Optional<Digest> at(long position) {
        return digests.stream().filter(each -> each.position() == position).findFirst();
    }
}
