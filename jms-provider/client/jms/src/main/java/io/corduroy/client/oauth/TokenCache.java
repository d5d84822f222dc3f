package io.corduroy.client.oauth;

import io.corduroy.client.error.JmsExceptions;
import io.corduroy.transport.loop.Log;
import jakarta.jms.JMSException;
import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.Objects;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The current token of one source, shared by all its connections. It fetches on demand, one token at a time, on a thread
 * of its own. Stages fail with a {@link TokenException}. Thread-safe.
 */
public final class TokenCache {
    /** For this long after a failure, callers get that failure instead of a new attempt. */
    public static final long RETRY_MS = 1_000;

    private static final Log LOG = Log.of(TokenCache.class).deferred();
    private static final long FETCH_TIMEOUT_MS = 30_000;

    /** The resource adapter and health checks make a factory for each connection. Guarded by itself. */
    private static final Map<TokenSource, WeakReference<TokenCache>> SHARED = new WeakHashMap<>();

    private final TokenSource source;
    private final LongSupplier monotonicMs;

    // Guarded by this
    private @Nullable AccessToken token;

    /** The running fetch, or the last one if it failed. */
    private @Nullable CompletableFuture<AccessToken> attempt;

    private long retryAtMs;
    private boolean failing;

    TokenCache(TokenSource source, LongSupplier monotonicMs) {
        this.source = source;
        this.monotonicMs = monotonicMs;
    }

    static TokenCache of(TokenSource source) {
        synchronized (SHARED) {
            WeakReference<TokenCache> known = SHARED.remove(source);
            TokenCache cache = known == null ? null : known.get();
            if (cache == null) {
                cache = new TokenCache(source, () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
            }
            SHARED.put(cache.source, new WeakReference<>(cache));
            return cache;
        }
    }

    /** A token to log in with. A failover does not wait for the provider while the cached one is usable. */
    public synchronized CompletionStage<AccessToken> forLogin() {
        return token != null && monotonicMs.getAsLong() < token.usableUntilMs()
                ? CompletableFuture.completedFuture(token)
                : fetch();
    }

    /** A token that is not due for renewal. */
    public synchronized CompletionStage<AccessToken> forRenewal() {
        return token == null || renewalDelayMs(token) == 0 ? fetch() : CompletableFuture.completedFuture(token);
    }

    /** The time until a token is due for renewal; 0 if it is. */
    public long renewalDelayMs(AccessToken held) {
        return Math.max(0, held.renewAtMs() - monotonicMs.getAsLong());
    }

    /** Forgets a token that a server has refused. */
    public synchronized void discard(AccessToken refused) {
        if (refused.equals(token)) {
            token = null;
        }
    }

    /**
     * Waits for {@link #forLogin}.
     *
     * @param attempts how often to try during an outage
     */
    public String await(int attempts) throws JMSException {
        try {
            for (int left = attempts; ; left--) {
                try {
                    return forLogin().toCompletableFuture().get().text();
                } catch (ExecutionException e) {
                    TokenException failure = (TokenException) Objects.requireNonNull(e.getCause());
                    if (failure.isRefusal() || left <= 1) {
                        throw failure.toJms();
                    }
                }
                Thread.sleep(RETRY_MS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw JmsExceptions.withCause(
                    new JMSException("interrupted while waiting for an access token", "INTERRUPTED"), e);
        }
    }

    private CompletionStage<AccessToken> fetch() {
        if (attempt != null && (!attempt.isDone() || monotonicMs.getAsLong() < retryAtMs)) {
            return attempt;
        }
        CompletableFuture<AccessToken> fetched = new CompletableFuture<>();
        CompletableFuture<AccessToken> result = new CompletableFuture<>();
        Thread thread = new Thread(
                () -> {
                    try {
                        fetched.complete(source.fetch(monotonicMs.getAsLong()));
                    } catch (TokenException | RuntimeException | Error e) {
                        fetched.completeExceptionally(e);
                    }
                },
                "corduroy-token");
        thread.setDaemon(true);
        attempt = result;
        CompletionStage<AccessToken> limited = fetched.orTimeout(FETCH_TIMEOUT_MS, TimeUnit.MILLISECONDS);
        limited.whenComplete((fresh, failure) -> {
            if (failure == null) {
                onFetched(fresh);
                result.complete(fresh);
            } else {
                result.completeExceptionally(onFailed(failure));
                thread.interrupt(); // a callback may hang
            }
        });
        thread.start();
        return result;
    }

    private synchronized void onFetched(AccessToken fresh) {
        if (failing) {
            LOG.info("access tokens are available again");
        }
        token = fresh;
        attempt = null;
        failing = false;
    }

    private synchronized TokenException onFailed(Throwable cause) {
        TokenException failure = cause instanceof TokenException known
                ? known
                : TokenException.outage(
                        "the token provider failed with " + cause.getClass().getName());
        if (!failing) {
            LOG.warn("{}", failure.getMessage());
        }
        failing = true;
        retryAtMs = monotonicMs.getAsLong() + RETRY_MS;
        return failure;
    }
}
