package io.corduroy.transport;

import java.util.concurrent.TimeUnit;

/**
 * Divides one turn of a loop among the links that have input. They share an allowance of time and bytes. Once that is
 * used, each still gets a small one of its own, so a light client is served in every turn. On the loop only.
 */
final class InputTurn {
    private static final long SHARED_NS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final long SHARED_BYTES = 4 << 20;
    private static final long OWN_NS = TimeUnit.MICROSECONDS.toNanos(200);
    private static final long OWN_BYTES = 16 << 10;

    private final Loop loop;
    private boolean running;
    private final Runnable end = this::end;
    private long number;
    private long startNs;
    private long bytes;

    InputTurn(Loop loop) {
        this.loop = loop;
    }

    private void end() {
        running = false;
    }

    /** One link's part of each turn. */
    final class Share {
        private long turn;
        private long ownStartNs;
        private long ownBytes;

        boolean isUsedUp() {
            long nowNs = loop.nowNs();
            if (!running) {
                running = true;
                number++;
                startNs = nowNs;
                bytes = 0;
                loop.atEndOfTurn(end);
            }
            if (turn != number) {
                turn = number;
                ownStartNs = nowNs;
                ownBytes = 0;
            }
            return (nowNs - startNs >= SHARED_NS || bytes >= SHARED_BYTES)
                    && (nowNs - ownStartNs >= OWN_NS || ownBytes >= OWN_BYTES);
        }

        void onRead(int count) {
            bytes += count;
            ownBytes += count;
        }
    }
}
