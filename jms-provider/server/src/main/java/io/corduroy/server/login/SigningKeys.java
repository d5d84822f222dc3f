package io.corduroy.server.login;

import com.nimbusds.jose.jwk.JWKSet;
import io.corduroy.server.text.Printable;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Caches the provider's keys, and keeps them through an outage. Downloads run on demand, one at a time and a minimum
 * interval apart. Thread-safe; never blocks.
 */
final class SigningKeys {
    private static final Logger LOG = LoggerFactory.getLogger(SigningKeys.class);

    /**
     * The state after a download.
     *
     * @param keys from the last download that succeeded
     * @param failed whether the last download failed
     * @param timeMs when the last download ended
     */
    record Snapshot(JWKSet keys, boolean failed, long timeMs) {}

    /** Runs tasks one at a time, on a thread that may block. */
    interface Scheduler {
        void schedule(long delayMs, Runnable task);
    }

    private final Callable<JWKSet> download;
    private final long minIntervalMs;
    private final long maxAgeMs;
    private final LongSupplier monotonicMs;
    private final Scheduler scheduler;
    private volatile Snapshot snapshot;

    // Guarded by this
    private @Nullable CompletableFuture<Snapshot> next;
    private long nextStartMs;

    SigningKeys(
            Callable<JWKSet> download,
            long minIntervalMs,
            long maxAgeMs,
            LongSupplier monotonicMs,
            Scheduler scheduler) {
        this.download = download;
        this.minIntervalMs = minIntervalMs;
        this.maxAgeMs = maxAgeMs;
        this.monotonicMs = monotonicMs;
        this.scheduler = scheduler;
        nextStartMs = monotonicMs.getAsLong();
        snapshot = new Snapshot(new JWKSet(), false, nextStartMs);
    }

    Snapshot current() {
        return snapshot;
    }

    /** Whether the provider may have withdrawn one of these keys for too long. */
    boolean isStale(Snapshot keys) {
        return keys.failed() || isOld(keys);
    }

    /** Whether the provider is known to be down. A failure long ago says nothing about that. */
    boolean isOutage(Snapshot keys) {
        return keys.failed() && !isOld(keys);
    }

    private boolean isOld(Snapshot keys) {
        return monotonicMs.getAsLong() - keys.timeMs() >= maxAgeMs;
    }

    /** The result of a download that starts after this call: a running one may have missed the newest key. */
    synchronized CompletionStage<Snapshot> refresh() {
        if (next != null) {
            return next;
        }
        CompletableFuture<Snapshot> result = new CompletableFuture<>();
        next = result;
        scheduler.schedule(Math.max(0, nextStartMs - monotonicMs.getAsLong()), () -> {
            onStarted();
            snapshot = fetch(snapshot);
            result.complete(snapshot);
        });
        return result;
    }

    private synchronized void onStarted() {
        next = null;
        nextStartMs = monotonicMs.getAsLong() + minIntervalMs;
    }

    private Snapshot fetch(Snapshot before) {
        try {
            JWKSet keys = download.call();
            if (before.failed() || !keys.equals(before.keys())) {
                LOG.info("OAuth signing keys loaded: keys={}", keys.size());
            }
            return new Snapshot(keys, false, monotonicMs.getAsLong());
        } catch (Exception | LinkageError e) {
            if (!before.failed()) {
                LOG.warn(
                        "cannot load the OAuth signing keys; keeping the previous ones: keys={} reason={}",
                        before.keys().size(),
                        Printable.line(e.toString()));
            }
            return new Snapshot(before.keys(), true, monotonicMs.getAsLong());
        }
    }
}
