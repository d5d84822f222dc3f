package io.corduroy.client.session;

import io.corduroy.client.config.BrokerUrl;
import io.corduroy.client.config.ClientOptions;
import io.corduroy.client.oauth.TokenCache;
import jakarta.jms.JMSException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * Lets identically configured connections share one client, for pools (option {@code sharedLink}). Callers that arrive
 * while the first one connects wait for it and share its failure. Thread-safe.
 */
final class SharedClients {

    private static final Map<Key, CompletableFuture<BrokerClient>> PRESENT = new HashMap<>(); // guarded by itself

    /** The settings that must be equal for connections to share a client. */
    record Key(
            BrokerUrl url,
            ClientOptions options,
            String clientId,
            String user,
            String password,
            @Nullable TokenCache tokens) {
        /** Omits the password. */
        @Override
        public String toString() {
            return url + " as " + user;
        }
    }

    /** How to connect. */
    interface Connecting {
        BrokerClient connect() throws JMSException;
    }

    private SharedClients() {}

    /** Returns a shared client, which the caller must leave. */
    static BrokerClient join(Key key, Connecting connecting) throws JMSException {
        while (true) {
            CompletableFuture<BrokerClient> made = new CompletableFuture<>();
            CompletableFuture<BrokerClient> present;
            synchronized (PRESENT) {
                present = PRESENT.putIfAbsent(key, made);
            }
            if (present == null) {
                return connect(key, made, connecting);
            }
            BrokerClient found = await(present);
            if (found != null && found.join()) {
                return found;
            }
            forget(key, present); // it has failed, or ended just now
        }
    }

    private static BrokerClient connect(Key key, CompletableFuture<BrokerClient> result, Connecting connecting)
            throws JMSException {
        try {
            BrokerClient client = connecting.connect();
            client.whenLeft(() -> forget(key, result));
            result.complete(client);
            return client;
        } catch (JMSException | RuntimeException | Error e) {
            forget(key, result);
            result.completeExceptionally(e);
            throw e;
        }
    }

    private static void forget(Key key, CompletableFuture<BrokerClient> which) {
        synchronized (PRESENT) {
            PRESENT.remove(key, which);
        }
    }

    /** Null if the connecting thread was interrupted, which must not fail other threads. */
    private static @Nullable BrokerClient await(CompletableFuture<BrokerClient> present) throws JMSException {
        try {
            return present.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new JMSException("interrupted while connecting", "INTERRUPTED");
        } catch (ExecutionException e) {
            if (e.getCause() instanceof JMSException its) {
                if ("INTERRUPTED".equals(its.getErrorCode())) {
                    return null;
                }
                throw its;
            }
            throw new IllegalStateException("cannot connect", e.getCause());
        }
    }
}
