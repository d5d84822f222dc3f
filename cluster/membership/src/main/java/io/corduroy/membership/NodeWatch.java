package io.corduroy.membership;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node's eye on the others: a member of a JGroups cluster that sends nothing and hears of views.
 *
 * <p>A view is an opinion: it may be late, wrong, or another one elsewhere. It says whose turn it is to lead, and nothing that is safe only if it is right. A channel that has closed
 * itself, or hangs while it changes a view, is replaced by another one after some seconds.
 */
public final class NodeWatch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NodeWatch.class);
    private static final long LOOK_MS = 1_000;
    /** Longer than JGroups takes to merge, which is the longest that it does to a view. */
    private static final int PATIENT_LOOKS = 10;

    private static final long RETRY_MS = 2_000;
    private static final long CLOSE_TIMEOUT_MS = 5_000;

    private final WatchConfig config;
    private final Consumer<List<Integer>> onView;
    private final long lookMs;
    private final CountDownLatch closing = new CountDownLatch(1);
    private final Thread watchdog = new Thread(this::watch, "corduroy-node-watch");
    private volatile Member member;

    private NodeWatch(WatchConfig config, Consumer<List<Integer>> onView, long lookMs) throws IOException {
        this.config = config;
        this.onView = onView;
        this.lookMs = lookMs;
        member = Member.join(config, onView);
    }

    /**
     * Joins the cluster, or begins it if nobody is there. Blocks for some seconds at most, and half a minute where the others refuse this node.
     *
     * @param onView is told the numbers of the nodes, the oldest member first, at once and with every change; on a thread of JGroups, so it must not block
     * @throws IOException if the address cannot be had, the stack makes no sense, or the others refuse this node; the message says which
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
        int looksAtWork = 0;
        while (!isClosedWithin(lookMs)) {
            looksAtWork = member.isChangingView() ? looksAtWork + 1 : 0;
            if (!member.isConnected()) {
                replace("has closed unexpectedly");
            } else if (looksAtWork == PATIENT_LOOKS) {
                replace("is stuck in a view change");
                looksAtWork = 0;
            }
        }
    }

    private void replace(String why) {
        LOG.warn("the JGroups channel {}: opening another one", why);
        member.giveUp();
        do {
            try {
                member = Member.join(config, onView);
                if (isClosedWithin(0)) {
                    member.leave(); // who closed this watch may have waited no longer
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
            return true; // nobody interrupts this thread but the end of the process
        }
    }

    /** The present membership, for tests that harm it. */
    Member member() {
        return member;
    }

    /** Leaves, so that the others need not find out. */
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
