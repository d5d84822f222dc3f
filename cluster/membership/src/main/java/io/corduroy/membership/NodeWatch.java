package io.corduroy.membership;

import io.corduroy.transport.TaskGuard;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The node's failure detector: a JGroups member that sends no messages and only receives views.
 *
 * <p>A view may be late, wrong or different on other nodes. It only decides which node is nominated, and safety never
 * depends on it. A watchdog thread replaces a channel that has closed itself or is stuck in a view change.
 */
public final class NodeWatch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NodeWatch.class);
    private static final long LOOK_MS = 1_000;
    /** Checks before a view change counts as stuck. Together they outlast a merge, the slowest view change. */
    private static final int MAX_STUCK_CHECKS = 10;

    private static final long RETRY_MS = 2_000;
    private static final long CLOSE_TIMEOUT_MS = 5_000;

    private final WatchConfig config;
    private final Consumer<List<Integer>> onView;
    private final long lookMs;
    private final CountDownLatch closing = new CountDownLatch(1);
    private final Thread watchdog = new Thread(this::watch, "corduroy-node-watch");
    private volatile GroupChannel member;
    private int looksAtWork; // owned by the watchdog thread

    private NodeWatch(WatchConfig config, Consumer<List<Integer>> onView, long lookMs) throws IOException {
        this.config = config;
        this.onView = onView;
        this.lookMs = lookMs;
        member = GroupChannel.join(config, onView);
    }

    /**
     * Joins the cluster, or starts it if no other member is found. Blocks for a few seconds, or up to 30 s while the
     * others reject this node.
     *
     * @param onView receives the node IDs, oldest member first, on joining and after every change; it runs on a JGroups
     *     thread and must not block
     * @throws IOException if the address cannot be bound, the stack is invalid or the others reject this node
     */
    public static NodeWatch join(WatchConfig config, Consumer<List<Integer>> onView) throws IOException {
        return join(config, onView, LOOK_MS);
    }

    static NodeWatch join(WatchConfig config, Consumer<List<Integer>> onView, long lookMs) throws IOException {
        NodeWatch watch = new NodeWatch(config, onView, lookMs);
        watch.watchdog.setDaemon(true);
        watch.watchdog.start();
        return watch;
    }

    private void watch() {
        Runnable look = this::look;
        while (!isClosedWithin(lookMs)) {
            TaskGuard.run(LOG, "the check of the JGroups channel", look);
        }
    }

    /** After a failure of {@link #replace}, the channel is closed, so the next check tries again. */
    private void look() {
        looksAtWork = member.isChangingView() ? looksAtWork + 1 : 0;
        if (!member.isConnected()) {
            replace("has closed unexpectedly");
        } else if (looksAtWork >= MAX_STUCK_CHECKS) {
            replace("is stuck in a view change");
            looksAtWork = 0;
        }
    }

    private void replace(String why) {
        LOG.warn("the JGroups channel {}: opening another one", why);
        member.giveUp();
        do {
            try {
                member = GroupChannel.join(config, onView);
                if (isClosedWithin(0)) {
                    member.leave(); // close() may have stopped waiting for this thread
                }
                return;
            } catch (IOException e) {
                LOG.warn("{}; retrying in {} s", e.getMessage(), TimeUnit.MILLISECONDS.toSeconds(RETRY_MS));
            }
        } while (!isClosedWithin(RETRY_MS));
    }

    private boolean isClosedWithin(long timeMs) {
        try {
            return closing.await(timeMs, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            return true; // only process shutdown interrupts this thread
        }
    }

    /** The current member, for tests that inject faults. */
    GroupChannel member() {
        return member;
    }

    /** Leaves gracefully, so that the others need not detect a failure. */
    @Override
    public void close() {
        closing.countDown();
        try {
            watchdog.join(CLOSE_TIMEOUT_MS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        member.leave();
    }
}
