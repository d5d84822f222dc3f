package io.corduroy.transport.loop;

import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Divides one turn of a loop among the links that have input. They share an allowance of time and bytes. Once that is
 * used, a link with little input still gets a small one of its own, so a light client is served in every turn. The others
 * queue, and get the small allowance one after another as far as the shared one of each turn goes. On the loop only.
 */
public final class InputTurn {
    static final long SHARED_BYTES = 4 << 20;
    static final long OWN_BYTES = 64 << 10;
    public static final int LITTLE_BYTES = 4 << 10;
    private static final long SHARED_NS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final long OWN_NS = TimeUnit.MICROSECONDS.toNanos(200);

    /** What producers get of a turn beside active consumers. Their windows take several turns to return, and must not be outrun. */
    private static final long YIELDING_NS = TimeUnit.MICROSECONDS.toNanos(500);

    /** Consumers count as active in proportion to what they take, so that a slow one costs the producers little. */
    private static final long ACTIVE_NS_PER_BYTE = 500;

    private static final long MAX_ACTIVE_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** A lone link yields for this long after it has filled a turn. Cutting shorter bursts into several turns only costs CPU time. */
    private static final long BUSY_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Loop loop;
    private final @Nullable InputTurn consumers;
    private final ArrayDeque<Share> waiting = new ArrayDeque<>();
    private boolean running;
    private boolean wakeAsked;
    private final Runnable end = this::end;
    private long number;
    private long startNs;
    private long activeUntilNs;
    private long busyUntilNs;
    private long bytes;

    /** @param consumers the allowance that this one yields to */
    InputTurn(Loop loop, @Nullable InputTurn consumers) {
        this.loop = loop;
        this.consumers = consumers;
        activeUntilNs = loop.nowNs();
        busyUntilNs = activeUntilNs;
    }

    private void end() {
        running = false;
    }

    private boolean isUsedUp(long nowNs) {
        if (!running) {
            running = true;
            number++;
            startNs = nowNs;
            bytes = 0;
            loop.atEndOfTurn(end);
        }
        return nowNs - startNs >= SHARED_NS || bytes >= SHARED_BYTES;
    }

    private boolean mustYield(long nowNs) {
        return nowNs - startNs >= YIELDING_NS && consumers != null && consumers.activeUntilNs - nowNs > 0;
    }

    /** A link of this allowance has responded to so much output. */
    void onConsumed(long outputBytes) {
        long nowNs = loop.nowNs();
        activeUntilNs =
                nowNs + Math.min(MAX_ACTIVE_NS, Math.max(0, activeUntilNs - nowNs) + outputBytes * ACTIVE_NS_PER_BYTE);
    }

    /** A timer, because a queued task could run again and again within this turn. */
    private void askForWake() {
        if (!wakeAsked) {
            wakeAsked = true;
            loop.schedule(0, this::serveWaiting);
        }
    }

    private void serveWaiting() {
        try {
            do {
                waiting.remove().serve();
            } while (!waiting.isEmpty() && !isUsedUp(loop.nowNs()) && !mustYield(loop.nowNs()));
        } finally {
            wakeAsked = false;
            if (!waiting.isEmpty()) {
                askForWake();
            }
        }
    }

    /** One link's part of each turn. */
    final class Share {
        private final Runnable resume;
        private boolean queued;
        private boolean served;
        private long turn;
        private long ownStartNs;
        private long ownBytes;

        /** @param resume offers the link's held input again */
        Share(Runnable resume) {
            this.resume = resume;
        }

        /**
         * Whether the link may take its next frame, or part of one. If not, it is resumed in a later turn.
         *
         * @param inputBytes what it holds, with the whole of a large frame that it is gathering
         */
        boolean mayRead(long inputBytes) {
            long nowNs = loop.nowNs();
            boolean usedUp = isUsedUp(nowNs);
            if (usedUp) {
                busyUntilNs = nowNs + BUSY_NS;
            }
            boolean shared = !usedUp && waiting.isEmpty() && !(busyUntilNs - nowNs > 0 && mustYield(nowNs));
            if (turn != number) {
                turn = number;
                ownStartNs = nowNs;
                ownBytes = 0;
            }
            boolean own = nowNs - ownStartNs < OWN_NS && ownBytes < OWN_BYTES;
            if (shared || (own && (served || inputBytes <= LITTLE_BYTES))) {
                return true;
            }
            if (!queued) {
                queued = true;
                waiting.add(this);
                askForWake();
            }
            return false;
        }

        boolean isQueued() {
            return queued;
        }

        private void serve() {
            queued = false;
            served = true;
            turn = -1;
            try {
                resume.run();
            } finally {
                served = false;
            }
        }

        void onRead(int count) {
            bytes += count;
            ownBytes += count;
        }
    }
}
