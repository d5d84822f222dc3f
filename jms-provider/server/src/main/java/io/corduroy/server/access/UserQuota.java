package io.corduroy.server.access;

import io.corduroy.broker.access.AccessPolicy;
import io.corduroy.broker.access.Permissions;
import io.corduroy.broker.access.Subject;
import java.util.concurrent.TimeUnit;

/** One connection's part in its user's limits. Use it on the connection's event loop. */
public final class UserQuota {
    private static final long SECOND_NS = 1_000_000_000;

    private static final int MIN_WINDOW = 8;

    private final NodeAccess node;
    private final Subject subject;
    private final NodeAccess.Usage usage;
    private long version;
    private long costNs;
    private long pausedUntilNs = Long.MIN_VALUE;
    private boolean released;

    UserQuota(NodeAccess node, Subject subject, NodeAccess.Usage usage) {
        this.node = node;
        this.subject = subject;
        this.usage = usage;
    }

    /** What the node's current policy permits the user. */
    public Permissions permissions() {
        return node.policy().permissionsOf(subject);
    }

    /** Whether the current policy limits the user's rate; if so, {@link #charge} each message. */
    public boolean isRateLimited() {
        AccessPolicy policy = node.policy();
        if (version != policy.version()) {
            version = policy.version();
            long rate = policy.permissionsOf(subject).maxRate();
            costNs = rate == 0 ? 0 : SECOND_NS / rate;
        }
        return costNs > 0;
    }

    /**
     * How many sends of a session may be unconfirmed: those of a quarter of a second. The client's acknowledgments and its close
     * wait behind them.
     */
    public int limitWindow(int maxUnconfirmed) {
        return isRateLimited()
                ? (int) Math.min(maxUnconfirmed, Math.max(MIN_WINDOW, SECOND_NS / 4 / costNs))
                : maxUnconfirmed;
    }

    /** Counts messages and returns for how many milliseconds to stop reading. An idle user has a burst of one second. */
    public long charge(long nowNs, int count) {
        pausedUntilNs = usage.paidUntilNs.updateAndGet(before -> Math.max(before, nowNs - SECOND_NS) + count * costNs);
        return pauseMs(nowNs);
    }

    /** What is left of the pause after the last {@link #charge}. */
    public long pauseMs(long nowNs) {
        return TimeUnit.NANOSECONDS.toMillis(Math.max(pausedUntilNs, nowNs) - nowNs);
    }

    /** The connection has ended. Idempotent. */
    public void release() {
        if (!released) {
            released = true;
            node.disconnect(subject.user(), usage);
        }
    }
}
