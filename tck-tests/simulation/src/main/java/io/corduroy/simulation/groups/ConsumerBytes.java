package io.corduroy.simulation.groups;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Writes a subscription to one topic, and an assignment of its partitions, as {@link ConsumerProtocol} reads them. */
final class ConsumerBytes {
    static final String TOPIC = "events";

    private ConsumerBytes() {}

    static ByteBuffer subscription() {
        return naming(0).flip();
    }

    static ByteBuffer assignment(List<Integer> partitions) {
        ByteBuffer bytes = naming(Integer.BYTES * (partitions.size() + 1)).putInt(partitions.size());
        partitions.forEach(bytes::putInt);
        return bytes.flip();
    }

    private static ByteBuffer naming(int room) {
        byte[] name = TOPIC.getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(2 * Short.BYTES + Integer.BYTES + name.length + room)
                .putShort((short) 0)
                .putInt(1)
                .putShort((short) name.length)
                .put(name);
    }
}
