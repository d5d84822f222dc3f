package io.corduroy.http;

import io.corduroy.server.admin.BlockingClient;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lends internal clients to the requests that send, one request at a time. A client for each request would cost several
 * times the send, because the log records its producer's opening and closing. Thread-safe.
 */
final class SendingClients {

    /** Far less than a client waits for a leader, so no request inherits an outage that began before it. */
    private static final long LIFE_MS = 1_000;

    private static final Executor AFTER_LIFE =
            CompletableFuture.delayedExecutor(LIFE_MS, TimeUnit.MILLISECONDS, Runnable::run);

    private final Supplier<BlockingClient> clients;
    private final Deque<Sender> idle = new ArrayDeque<>(); // guarded by this

    /** A client, the number of requests that it has served, and its last sequence on each log partition. */
    static final class Sender {
        final BlockingClient client;
        final Map<Integer, Long> sequences = new HashMap<>();
        int requests;
        private boolean retired;

        private Sender(BlockingClient client) {
            this.client = client;
        }
    }

    SendingClients(Supplier<BlockingClient> clients) {
        this.clients = clients;
    }

    /** Runs a send. If it fails, its client is not used again, since it may still have a request under way. */
    <T> T with(Function<Sender, T> send) {
        Sender sender = takeIdle();
        if (sender == null) {
            Sender created = new Sender(clients.get());
            AFTER_LIFE.execute(() -> retire(created));
            sender = created;
        }
        boolean reusable = false;
        try {
            T result = send.apply(sender);
            reusable = true;
            return result;
        } finally {
            release(sender, reusable);
        }
    }

    private synchronized @Nullable Sender takeIdle() {
        return idle.poll();
    }

    private synchronized void release(Sender sender, boolean reusable) {
        if (reusable && !sender.retired) {
            idle.push(sender);
        } else {
            sender.client.close();
        }
    }

    private synchronized void retire(Sender sender) {
        sender.retired = true;
        if (idle.remove(sender)) {
            sender.client.close();
        }
    }
}
