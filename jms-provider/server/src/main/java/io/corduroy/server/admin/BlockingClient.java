package io.corduroy.server.admin;

import io.corduroy.client.engine.ClientEngine;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Delivery;
import io.corduroy.client.engine.Failure;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.server.partition.LoopTasks;
import io.corduroy.transport.loop.Loop;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;

/**
 * An internal client for threads that may block, and for their browsers. It is not subject to authorization: the caller
 * checks the user's rights first.
 */
public final class BlockingClient implements AutoCloseable {
    private final Loop loop;
    private final InternalClient client;
    private final boolean available;
    private final BlockingQueue<Event> events = new LinkedBlockingQueue<>(); // bounded by the browser's credit
    private final AtomicLong bufferedBytes = new AtomicLong();
    private volatile long maxBufferedBytes = Long.MAX_VALUE;
    private volatile Runnable onBuffered = () -> {};
    private Optional<Failure> overflow = Optional.empty(); // on the loop only

    /** A browsed message, a failure, or with neither the end of a browser. A failure has no consumer ID. */
    public record Event(Optional<Delivery> delivery, Optional<Failure> failure, int consumer) {
        /** With the consumer of the delivery, if there is one. */
        public Event(Optional<Delivery> delivery, Optional<Failure> failure) {
            this(delivery, failure, delivery.map(Delivery::consumerId).orElse(0));
        }
    }

    BlockingClient(Loop loop, InternalClient client, boolean available) {
        this.loop = loop;
        this.client = client;
        this.available = available;
        client.consume(this::buffer, failure -> events.add(new Event(Optional.empty(), Optional.of(failure))));
        client.whenBrowsed(consumer -> events.add(new Event(Optional.empty(), Optional.empty(), consumer)));
    }

    /**
     * Makes the browse fail when the messages that wait for {@link #poll} exceed a size.
     *
     * @param listener runs on the engine's loop after each message
     */
    public void limitBuffer(long maxBytes, Runnable listener) {
        maxBufferedBytes = maxBytes;
        onBuffered = listener;
    }

    /** The size of the messages that wait for {@link #poll}. */
    public long bufferedBytes() {
        return bufferedBytes.get();
    }

    private void buffer(Delivery delivery) {
        if (overflow.isPresent()) {
            return;
        }
        if (bufferedBytes.get() + delivery.sizeBytes() > maxBufferedBytes) {
            String text = "one message from each partition of this destination exceeds the " + maxBufferedBytes
                    + " bytes that browsing may use; use \"corduroy message peek\", or raise the heap";
            overflow = Optional.of(Failure.refused(ErrorCode.RESOURCE_EXHAUSTED, text));
            events.add(new Event(Optional.empty(), overflow));
            client.end(); // the other partitions would still read their messages
        } else {
            bufferedBytes.addAndGet(delivery.sizeBytes());
            events.add(new Event(Optional.of(delivery), Optional.empty()));
            onBuffered.run();
        }
    }

    /** Runs a request on the engine's loop, connecting first if necessary. */
    public <T> void submit(BiConsumer<ClientEngine, Completion<T>> request, Completion<T> completion) {
        if (!available) {
            completion.onFailed(
                    Failure.refused(ErrorCode.NOT_LEADER, "this node is still reading the cluster's metadata"));
            return;
        }
        try {
            Completion<T> explained =
                    Completion.of(completion::onDone, failure -> completion.onFailed(overflow.orElse(failure)));
            loop.execute(() -> overflow.ifPresentOrElse(
                    completion::onFailed,
                    () -> client.whenOpen(completion.after(open -> request.accept(client.engine, explained)))));
        } catch (RejectedExecutionException e) {
            completion.onFailed(Failure.closed());
        }
    }

    /** Waits for the browser's next event; empty on timeout. */
    public Optional<Event> poll(long timeoutMs) throws InterruptedException {
        Optional<Event> event = Optional.ofNullable(events.poll(timeoutMs, TimeUnit.MILLISECONDS));
        event.flatMap(Event::delivery).ifPresent(delivery -> bufferedBytes.addAndGet(-delivery.sizeBytes()));
        return event;
    }

    @Override
    public void close() {
        events.clear(); // timers of the engine refer to this client for a while
        LoopTasks.queue(loop, client::end);
    }
}
