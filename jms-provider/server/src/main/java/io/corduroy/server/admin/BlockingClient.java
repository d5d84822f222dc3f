package io.corduroy.server.admin;

import io.corduroy.broker.record.ClusterLevel;
import io.corduroy.client.engine.ClientEngine;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Delivery;
import io.corduroy.client.engine.Failure;
import io.corduroy.protocol.ErrorCode;
import io.corduroy.transport.Loop;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/**
 * An internal client for threads that may block, with at most one browser. It is not subject to authorization: the caller
 * checks the user's rights first.
 */
public final class BlockingClient implements AutoCloseable {
    private final Loop loop;
    private final InternalClient client;
    private final boolean available;
    private final BlockingQueue<Event> events = new LinkedBlockingQueue<>(); // bounded by the browser's credit

    /** A browsed message, a failure, or with neither the end of the browse. */
    public record Event(Optional<Delivery> delivery, Optional<Failure> failure) {}

    BlockingClient(Loop loop, InternalClient client, boolean available) {
        this.loop = loop;
        this.client = client;
        this.available = available;
        client.consume(
                delivery -> events.add(new Event(Optional.of(delivery), Optional.empty())),
                failure -> events.add(new Event(Optional.empty(), Optional.of(failure))));
        client.whenBrowsed(() -> events.add(new Event(Optional.empty(), Optional.empty())));
    }

    /** Runs a request on the engine's loop, connecting first if necessary. */
    public <T> void submit(BiConsumer<ClientEngine, Completion<T>> request, Completion<T> completion) {
        if (!available) {
            completion.onFailed(new Failure(
                    Failure.Kind.REFUSED,
                    ErrorCode.UNSUPPORTED_VERSION,
                    ClusterLevel.required("the administration service", ClusterLevel.L2)));
            return;
        }
        try {
            loop.execute(() -> client.whenOpen(
                    Completion.of(open -> request.accept(client.engine, completion), completion::onFailed)));
        } catch (RejectedExecutionException e) {
            completion.onFailed(Failure.closed());
        }
    }

    /** Waits for the browser's next event; empty on timeout. */
    public Optional<Event> poll(long timeoutMs) throws InterruptedException {
        return Optional.ofNullable(events.poll(timeoutMs, TimeUnit.MILLISECONDS));
    }

    @Override
    public void close() {
        try {
            loop.execute(client::end);
        } catch (RejectedExecutionException e) {
            // The node has stopped, and its clients with it.
        }
    }
}
