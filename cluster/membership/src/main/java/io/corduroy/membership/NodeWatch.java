package io.corduroy.membership;

import io.corduroy.transport.NameLookups;
import io.corduroy.transport.loop.TaskGuard;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The node's failure detector: a JGroups member that sends no messages and only receives views.
 *
 * <p>A view may be late, wrong or different on other nodes. It only decides which node is nominated, and safety never
 * depends on it. A watchdog thread joins the group. It replaces a channel that has closed itself, is stuck in a view change, or
 * advertises an address that this node's name no longer has.
 */
public final class NodeWatch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NodeWatch.class);
    private static final long LOOK_MS = 1_000;
    /** Checks before a view change counts as stuck. Together they outlast a merge, the slowest view change. */
    private static final int MAX_STUCK_CHECKS = 10;

    /** A join takes 20 s and more if members respond to discovery but their coordinator does not. */
    private static final long START_MS = 5_000;

    private static final long RETRY_MS = 2_000;
    private static final long CLOSE_TIMEOUT_MS = 5_000;

    private final WatchConfig config;
    private final Consumer<List<Integer>> onView;
    private final NameLookups lookups;
    private final long lookMs;
    private final CountDownLatch closing = new CountDownLatch(1);
    private final Thread watchdog = new Thread(this::watch, "corduroy-node-watch");
    private final CompletableFuture<Void> firstJoin = new CompletableFuture<>();
    private volatile GroupChannel member;
    private volatile boolean rejoinAsked;

    // Owned by the watchdog thread.
    private int looksAtWork;
    private CompletableFuture<List<InetAddress>> ownAddresses = CompletableFuture.completedFuture(List.of());

    private NodeWatch(WatchConfig config, Consumer<List<Integer>> onView, NameLookups lookups, long lookMs)
            throws IOException {
        this.config = config;
        this.onView = onView;
        this.lookups = lookups;
        this.lookMs = lookMs;
        member = new GroupChannel(config, lookups, onView);
    }

    /**
     * Joins the cluster, or starts it if no other member is found. Blocks for up to 5 s after it has bound the port. A join that
     * takes longer goes on in the background, and is repeated until it succeeds.
     *
     * @param onView receives the node IDs, oldest member first, on joining and after every change; it runs on a JGroups
     *     thread and must not block
     * @throws IOException if the address cannot be bound, the stack is invalid or the join fails within that time
     */
    public static NodeWatch join(WatchConfig config, Consumer<List<Integer>> onView) throws IOException {
        return join(config, onView, NameLookups.SYSTEM, LOOK_MS, START_MS);
    }

    static NodeWatch join(
            WatchConfig config, Consumer<List<Integer>> onView, NameLookups lookups, long lookMs, long startMs)
            throws IOException {
        NodeWatch watch = new NodeWatch(config, onView, lookups, lookMs);
        CompletableFuture<Void> bound = watch.member.bound();
        watch.watchdog.setDaemon(true);
        watch.watchdog.start();
        try {
            CompletableFuture.anyOf(bound, watch.firstJoin).join();
            watch.firstJoin
                    .completeOnTimeout(null, startMs, TimeUnit.MILLISECONDS)
                    .join();
            return watch;
        } catch (CompletionException e) {
            Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
            throw new IOException(cause.getMessage(), cause);
        }
    }

    /** Replaces the channel soon, because its view is known to be wrong. Does not block. */
    public void rejoin() {
        rejoinAsked = true;
    }

    private void watch() {
        try {
            member.join();
            firstJoin.complete(null);
        } catch (IOException | RuntimeException | Error e) {
            if (firstJoin.completeExceptionally(e) || isClosedWithin(0)) {
                return;
            }
            LOG.warn("{}; retrying", e.getMessage());
        }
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
        } else if (config.advertised().filter(this::hasMoved).isPresent()) {
            replace("advertises an address that this node's name no longer has");
        } else if (rejoinAsked) {
            replace("has a view that disagrees with the replication links");
        }
    }

    /** Judges by the lookup that an earlier check began, so that a slow one holds up nothing. */
    private boolean hasMoved(InetSocketAddress own) {
        if (!ownAddresses.isDone()) {
            return false;
        }
        List<InetAddress> found = ownAddresses.join();
        ownAddresses = lookups.addressesOf(own.getHostString());
        return !found.isEmpty() && member.advertisesNoneOf(found);
    }

    private void replace(String why) {
        LOG.warn("the JGroups channel {}: opening another one", why);
        member.giveUp();
        do {
            try {
                member = new GroupChannel(config, lookups, onView);
                if (!isClosedWithin(0)) {
                    member.join();
                }
                if (isClosedWithin(0)) {
                    member.leave(); // close() may have seen the previous one
                }
                looksAtWork = 0;
                rejoinAsked = false;
                ownAddresses = CompletableFuture.completedFuture(List.of());
                return;
            } catch (IOException e) {
                if (!isClosedWithin(0)) {
                    LOG.warn("{}; retrying in {} s", e.getMessage(), TimeUnit.MILLISECONDS.toSeconds(RETRY_MS));
                }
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
        if (!member.isConnected()) {
            member.giveUp(); // frees the port while a join is running
        }
        try {
            watchdog.join(CLOSE_TIMEOUT_MS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        member.leave();
    }
}
