package io.corduroy.server.login;

import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the latest wrong credentials, so that a client that retries them costs no further check. Thread-safe.
 *
 * @param <T> tells whether a rejection still holds
 */
final class RejectionCache<T> {
    private static final int MOST = 4_096;

    /** Without a delay, a retry loop would take a processor for its connections alone. */
    private static final int DELAY_MS = 2_000;

    private final byte[] key = new byte[32];
    private final Map<String, T> latest = leastRecentlyUsed(MOST);

    RejectionCache() {
        new SecureRandom().nextBytes(key);
    }

    static <V> Map<String, V> leastRecentlyUsed(int most) {
        return new LinkedHashMap<>(16, 0.75f, true) {
            @Override
            protected boolean removeEldestEntry(Map.Entry<String, V> eldest) {
                return size() > most;
            }
        };
    }

    /** The response to credentials that are remembered. */
    static <V> CompletableFuture<V> delayed(V rejection) {
        return new CompletableFuture<V>().completeOnTimeout(rejection, DELAY_MS, TimeUnit.MILLISECONDS);
    }

    /** Stands for credentials: their HMAC under a random key that never leaves this process. */
    String digest(String subject, String password) {
        byte[] text = (subject.length() + ":" + subject + password).getBytes(StandardCharsets.UTF_8);
        return Base64.getEncoder().encodeToString(ScramAlgorithm.SHA_256.hmac(key, text));
    }

    synchronized void put(String digest, T condition) {
        latest.put(digest, condition);
    }

    synchronized @Nullable T get(String digest) {
        return latest.get(digest);
    }
}
