package io.corduroy.broker;

import io.corduroy.broker.send.LargeSends;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.message.BodyType;
import io.corduroy.protocol.message.MessageEncoder;
import io.corduroy.protocol.message.MessageFields;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** A body that is sent and fetched in chunks. */
final class LargeBody {
    static final int CHUNK_BYTES = LargeSends.MIN_CHUNK_BYTES;

    final byte[] bytes;

    /** The last chunk is half as long as the others. */
    LargeBody(long seed, int chunks) {
        bytes = new byte[chunks * CHUNK_BYTES - CHUNK_BYTES / 2];
        new Random(seed).nextBytes(bytes);
    }

    int chunks() {
        return (bytes.length + CHUNK_BYTES - 1) / CHUNK_BYTES;
    }

    static ByteBuffer head() {
        return MessageEncoder.encode(new MessageFields().body(BodyType.BYTES));
    }

    ClientFrame.SendChunk chunk(long producer, long sequence, int chunk, boolean persistent) {
        int from = chunk * CHUNK_BYTES;
        ByteBuffer part = ByteBuffer.wrap(bytes, from, Math.min(CHUNK_BYTES, bytes.length - from));
        return new ClientFrame.SendChunk(1, producer, sequence, chunk, persistent, part.slice());
    }

    List<ClientFrame.SendChunk> chunks(long producer, long sequence, boolean persistent) {
        List<ClientFrame.SendChunk> all = new ArrayList<>();
        for (int i = 0; i < chunks(); i++) {
            all.add(chunk(producer, sequence, i, persistent));
        }
        return all;
    }

    ClientFrame.Send send(long producer, long sequence, int destination, long transaction, boolean persistent) {
        return send(producer, sequence, destination, transaction, persistent, chunks());
    }

    static ClientFrame.Send send(
            long producer, long sequence, int destination, long transaction, boolean persistent, int chunks) {
        return TestFrames.send(
                1,
                producer,
                sequence,
                destination,
                transaction,
                persistent,
                false,
                4,
                1_000_000,
                0,
                0,
                "",
                chunks,
                head());
    }

    /** Fetches all chunks of a delivery and joins them. */
    static byte[] fetch(TestClient client, ServerFrame.Deliver delivery) {
        ByteArrayOutputStream whole = new ByteArrayOutputStream();
        for (int i = 0; i < delivery.chunks(); i++) {
            ByteBuffer bytes = client.ask(fetch(client, delivery, i), ServerFrame.Chunk.class)
                    .bytes();
            byte[] copy = new byte[bytes.remaining()];
            bytes.duplicate().get(copy);
            whole.writeBytes(copy);
        }
        return whole.toByteArray();
    }

    static ClientFrame.FetchChunk fetch(TestClient client, ServerFrame.Deliver delivery, int chunk) {
        return new ClientFrame.FetchChunk(
                1, client.nextRequest(), delivery.consumerId(), delivery.lane(), delivery.sequence(), chunk);
    }
}
