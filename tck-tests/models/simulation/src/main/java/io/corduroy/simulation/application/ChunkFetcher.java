package io.corduroy.simulation.application;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Delivery;
import java.nio.ByteBuffer;
import java.util.function.Consumer;

/** Fetches the chunks of a large body, with read-ahead, and assembles them. */
final class ChunkFetcher {

    private static final int AHEAD = 2;

    private final SimulatedClient client;
    private final Delivery delivery;
    private final Consumer<ByteBuffer> whole;
    private final Runnable lost;
    private final ByteBuffer bytes;
    private int asked;
    private int got;
    private boolean ended;

    /**
     * @param whole receives the complete message
     * @param lost called if the broker has revoked the delivery or is unreachable
     */
    ChunkFetcher(SimulatedClient client, Delivery delivery, Consumer<ByteBuffer> whole, Runnable lost) {
        this.client = client;
        this.delivery = delivery;
        this.whole = whole;
        this.lost = lost;
        bytes = ByteBuffer.allocate(delivery.message().remaining() + (int) delivery.bodyBytes());
        bytes.put(delivery.message().duplicate());
    }

    void begin() {
        while (asked < delivery.chunks() && asked < got + AHEAD) {
            client.engine.fetchChunk(
                    delivery.consumerId(),
                    delivery.lane(),
                    delivery.sequence(),
                    asked++,
                    Completion.of(this::onChunk, failure -> onLost()));
        }
    }

    private void onChunk(ByteBuffer chunk) {
        if (ended) {
            return;
        }
        if (chunk.remaining() > bytes.remaining()) {
            client.world.violated("more than its body: " + client.name + " got " + delivery);
            ended = true;
            return;
        }
        bytes.put(chunk);
        got++;
        if (got == delivery.chunks()) {
            ended = true;
            whole.accept(bytes.flip());
        } else {
            begin();
        }
    }

    private void onLost() {
        if (!ended) {
            ended = true;
            client.ledger.totals().count("bodies lost half way");
            lost.run();
        }
    }
}
