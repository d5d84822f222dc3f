package io.corduroy.http;

import io.corduroy.client.engine.ConsumerSpec;
import io.corduroy.client.engine.Delivery;
import io.corduroy.client.engine.Nothing;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.server.admin.BlockingClient;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * A browser on each of some queue partitions of a destination, merged by timestamp with the newest first. Each has at
 * most one message here. One thread at a time.
 */
final class QueuePartitionBrowsers {

    private final BlockingClient client;
    private final BrowseCursor.Query query;
    private final PriorityQueue<Delivery> heads =
            new PriorityQueue<>(Comparator.comparingLong(Delivery::timestampMs).reversed());

    /** The browsers whose next message, or end, has not arrived. */
    private final Set<Integer> awaited = new HashSet<>();

    private final Set<Integer> ended = new HashSet<>();
    private final long maxBytes;
    private volatile long heldBytes;

    QueuePartitionBrowsers(BlockingClient client, BrowseCursor.Query query, long maxBytes) {
        this.maxBytes = maxBytes;
        this.client = client;
        this.query = query;
    }

    /** Opens the queue partition that the query's options name, or else all. */
    void open() {
        // Fails if the destination is missing; opening a browser would create it.
        PendingResult.<Integer>call(client, (engine, done) -> {
            engine.openSession(BrowseCursor.SESSION);
            engine.start();
            engine.openDestination(query.destination(), false, done);
        });
        Optional<Integer> only = query.options().browsedPartition();
        open(only.orElse(0));
        int queuePartition = 1;
        while (only.isEmpty() && openIfPresent(queuePartition)) {
            queuePartition++;
        }
    }

    private boolean openIfPresent(int queuePartition) {
        try {
            open(queuePartition);
            return true;
        } catch (ApiException e) {
            if (e.status() == 404) {
                return false;
            }
            throw e;
        }
    }

    private void open(int queuePartition) {
        ConsumerSpec spec =
                query.browser(queuePartition + 1, 1, 1, query.options().withBrowsedPartition(queuePartition));
        PendingResult.<Nothing>call(client, (engine, done) -> engine.openConsumer(spec, done));
        awaited.add(spec.consumerId());
    }

    /** As {@link BlockingClient#poll}. The caller reports a message as taken before it asks for the next. */
    Optional<BlockingClient.Event> poll(long timeoutMs) throws InterruptedException {
        long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        while (!awaited.isEmpty()) {
            Optional<BlockingClient.Event> event =
                    client.poll(TimeUnit.NANOSECONDS.toMillis(deadlineNs - System.nanoTime()));
            if (event.isEmpty() || event.get().failure().isPresent()) {
                return event;
            }
            awaited.remove(event.get().consumer());
            event.get()
                    .delivery()
                    .ifPresentOrElse(this::hold, () -> ended.add(event.get().consumer()));
        }
        Optional<Delivery> newest = Optional.ofNullable(heads.poll());
        measure();
        newest.map(Delivery::consumerId).filter(id -> !ended.contains(id)).ifPresent(awaited::add);
        return Optional.of(new BlockingClient.Event(newest, Optional.empty()));
    }

    private void hold(Delivery delivery) {

        heads.add(delivery);
        measure();
        if (heldBytes > maxBytes) {
            throw new ApiException(
                    ErrorCode.RESOURCE_EXHAUSTED,
                    "one message from each partition of this destination exceeds the memory for browsing; raise the heap");
        }
    }

    private void measure() {
        heldBytes = heads.stream().mapToLong(Delivery::sizeBytes).sum();
    }

    /** Any thread. */
    long heldBytes() {
        return heldBytes;
    }
}
