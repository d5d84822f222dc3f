package io.corduroy.gateway;

import io.corduroy.transport.loop.Cancellable;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a connection to its user's rate limit. A send waits for its turn, with the connection's later calls behind it. If memory is
 * short, it goes ahead and its confirmation waits instead.
 */
final class RateThrottle {
    private final GatewayEngine host;
    private final GatewayNode.Account account;
    private final Set<Runnable> withheld = new LinkedHashSet<>(0);
    private @Nullable Runnable waiting;
    private @Nullable Cancellable timer;
    private long waitedUntilMs = Long.MIN_VALUE;
    private boolean lifted;

    RateThrottle(GatewayEngine host, GatewayNode.Account account) {
        this.host = host;
        this.account = account;
    }

    /** Runs the step of a send, now or in its turn. */
    void admit(SendConfirmation confirmation, Runnable step) {
        long delayMs = lifted ? 0 : account.throttleMs();
        if (delayMs == 0) {
            step.run();
            return;
        }
        waitedUntilMs = host.nowMs() + delayMs;
        if (host.backlog.mustFreeMemory()) {
            Runnable release = confirmation.withhold();
            withheld.add(release);
            host.schedule(delayMs, () -> release(release));
            step.run();
        } else {
            waiting = () -> admit(confirmation, step);
            timer = host.schedule(delayMs, this::retry);
        }
    }

    void onSent() {
        account.chargeSend();
    }

    /** Looks at the waiting send again. */
    void retry() {
        Runnable step = waiting;
        waiting = null;
        if (step != null && timer != null) {
            timer.cancel();
            step.run();
        }
    }

    private void release(Runnable release) {
        if (withheld.remove(release)) {
            release.run();
        }
    }

    /** Whether the limit has held up the connection within so long, or still does. */
    boolean wasActiveWithin(long timeMs) {
        return !lifted && waitedUntilMs > host.nowMs() - timeMs;
    }

    /** Nothing waits any more, because the server or the connection is ending. */
    void lift() {
        lifted = true;
        List.copyOf(withheld).forEach(this::release);
        retry();
    }
}
