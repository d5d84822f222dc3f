package io.corduroy.simulation.application;

import io.corduroy.client.engine.Completion;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Sends a large body in chunks before its message, like a stream with pauses that occasionally fails. The session does
 * nothing else meanwhile.
 */
final class ChunkSender {

    private static final int GIVEN_UP = 25;
    private static final long PAUSE_US = 500;

    private final SimulatedSession session;
    private final int partition;
    private final long sequence;
    private final boolean persistent;
    private final Deque<ByteBuffer> left = new ArrayDeque<>();
    private int sent;
    private boolean failed;

    ChunkSender(SimulatedSession session, int partition, long sequence, boolean persistent, ByteBuffer body) {
        this.session = session;
        this.partition = partition;
        this.sequence = sequence;
        this.persistent = persistent;
        int chunkBytes = session.client.node.chunkBytes();
        for (int at = body.position(); at < body.limit(); at += chunkBytes) {
            left.add(body.slice(at, Math.min(chunkBytes, body.limit() - at)));
        }
    }

    /** The number of chunks sent. */
    int count() {
        return sent;
    }

    /**
     * Sends all chunks.
     *
     * @param sending runs after the last chunk
     * @param givenUp runs instead if the body is abandoned
     */
    void run(Runnable sending, Runnable givenUp) {
        session.await();
        step(sending, givenUp);
    }

    private void step(Runnable sending, Runnable givenUp) {
        if (failed || (!session.isCalm() && session.chance.oneIn(GIVEN_UP))) {
            session.client.ledger.totals().count("bodies given up half way");
            givenUp.run();
            session.proceed();
        } else if (left.isEmpty()) {
            sending.run();
            session.proceed();
        } else {
            session.client.engine.sendChunk(
                    session.id(),
                    partition,
                    sequence,
                    sent++,
                    persistent,
                    left.remove(),
                    Completion.of(done -> {}, failure -> failed = true));
            session.client.world.after(
                    session.chance.delayUs(PAUSE_US), () -> session.client.call(() -> step(sending, givenUp)));
        }
    }
}
