package io.corduroy.transport.channel;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.function.LongConsumer;

/** The packets received for a paused channel, copied, in order. On the loop only. */
final class HeldPackets<F> {
    /** The objects around a packet's bytes. */
    private static final int OVERHEAD_BYTES = 128;

    private final ArrayDeque<Packet<F>> packets = new ArrayDeque<>(0);
    private final LongConsumer onSizeChange;

    /** @param onSizeChange receives each change in the held bytes */
    HeldPackets(LongConsumer onSizeChange) {
        this.onSizeChange = onSizeChange;
    }

    void add(Packet<F> packet) {
        packets.add(copyOf(packet));
        onSizeChange.accept(sizeOf(packets.getLast()));
    }

    /** A packet that stays valid after its handler has returned. */
    static <F> Packet<F> copyOf(Packet<F> packet) {
        if (packet instanceof Packet.Incoming<F> incoming) {
            ByteBuffer copy = ByteBuffer.allocate(incoming.bytes().remaining());
            return new Packet.Incoming<>(
                    packet.channel(), copy.put(incoming.bytes()).flip());
        }
        return packet instanceof Packet.Twin<F> twin
                ? new Packet.Twin<>(twin.channel(), twin.number(), copyOf(twin.frame()))
                : packet;
    }

    Packet<F> remove() {
        Packet<F> first = packets.remove();
        onSizeChange.accept(-sizeOf(first));
        return first;
    }

    boolean isEmpty() {
        return packets.isEmpty();
    }

    void clear() {
        while (!isEmpty()) {
            remove();
        }
    }

    private long sizeOf(Packet<F> packet) {
        if (packet instanceof Packet.Twin<F> twin) {
            return sizeOf(twin.frame());
        }
        return OVERHEAD_BYTES
                + (packet instanceof Packet.Incoming<F> incoming
                        ? incoming.bytes().remaining()
                        : 0L);
    }
}
