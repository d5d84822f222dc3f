package io.corduroy.broker.delivery;

import io.corduroy.broker.delivery.Dispatcher.ReadWaiter;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.log.WantedBatches;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Tracks a partition's pending disk reads and their waiters, and limits those for backlogs. */
final class BatchReads {

    private final DeliveryPort port;

    /** The ranges of positions whose batches are being read, by their start. */
    private final NavigableMap<Long, Span> ofDurableLog = new TreeMap<>();

    private final NavigableMap<Long, Span> ofTransientLog = new TreeMap<>();

    private final ArrayDeque<Deferred> deferred = new ArrayDeque<>();
    private int loads;

    /** @param readPosition the first batch of the read that loads it */
    private record Span(long readPosition, long endPosition, List<ReadWaiter> waiters) {}

    private record Deferred(int lane, ReadWaiter waiter) {}

    BatchReads(DeliveryPort port) {
        this.port = port;
    }

    private NavigableMap<Long, Span> spansOf(int lane) {
        return lane >= SubscriptionDelivery.FIRST_TRANSIENT ? ofTransientLog : ofDurableLog;
    }

    /** Reads a batch, and the following ones if {@code onwards}, then notifies the waiter. */
    void await(ReadWaiter waiter, int lane, long position, boolean onwards) {
        await(waiter, lane, position, position + 1, () -> port.requestRead(lane, position, onwards));
    }

    /** Notifies the waiter after a read that {@code start} submits, unless one from that position is pending. */
    void await(ReadWaiter waiter, int lane, long position, long endPosition, Runnable start) {
        request(lane, position, endPosition, start).add(waiter);
    }

    private List<ReadWaiter> request(int lane, long position, long endPosition, Runnable start) {
        Span span = spansOf(lane).get(position);
        if (span == null || span.readPosition != position) {
            start.run(); // first: if it throws, no later reader may wait for it
            span = new Span(position, endPosition, new ArrayList<>(1));
            spansOf(lane).put(position, span);
        }
        return span.waiters;
    }

    /** Starts one read for batches that are neither cached nor {@linkplain #isLoading loading}. */
    void load(int lane, WantedBatches batches) {
        await(() -> loads--, lane, batches);
        loads++;
    }

    /** The same for a reader that limits its reads itself, and is notified. */
    void await(ReadWaiter waiter, int lane, WantedBatches batches) {
        long first = batches.position(0);
        List<ReadWaiter> waiters = request(lane, first, first + 1, () -> port.requestRead(lane, batches));
        for (int i = 1; i < batches.count(); i++) {
            spansOf(lane).putIfAbsent(batches.position(i), new Span(first, batches.position(i) + 1, waiters));
        }
        waiters.add(() -> {
            waiter.onReadEnded();
            for (int i = 1; i < batches.count(); i++) {
                spansOf(lane)
                        .computeIfPresent(batches.position(i), (at, span) -> span.readPosition == first ? null : span);
            }
        });
    }

    boolean isLoading(int lane, long position) {
        return spanAround(lane, position) != null;
    }

    /** Notifies the waiter after the pending read of a batch; false if there is none. */
    boolean join(ReadWaiter waiter, int lane, long position) {
        Span span = spanAround(lane, position);
        return span != null && span.waiters.add(waiter);
    }

    private @Nullable Span spanAround(int lane, long position) {
        Map.Entry<Long, Span> entry = spansOf(lane).floorEntry(position);
        return entry != null && position < entry.getValue().endPosition ? entry.getValue() : null;
    }

    /** Whether a further {@link #load} would overtake no reader, and the cache can hold what it reads. */
    boolean hasRoom(int lane) {
        return deferred.isEmpty() && room(lane) > 0;
    }

    private int room(int lane) {
        return Math.min(port.tuning().get(Threshold.MAX_PENDING_READS), port.maxBatchesAhead(lane)) - loads;
    }

    /** Notifies the waiter when it is its turn to {@link #load}. */
    void defer(int lane, ReadWaiter waiter) {
        deferred.add(new Deferred(lane, waiter));
    }

    /** Notifies as many deferred waiters as there is room for, and returns whether there were any. */
    boolean admitDeferred() {
        int admitted = 0;
        while (!deferred.isEmpty() && admitted < room(deferred.element().lane())) {
            deferred.remove().waiter().onReadEnded();
            admitted++;
        }
        return admitted > 0;
    }

    void onRead(boolean transientLog, long position) {
        NavigableMap<Long, Span> spans = transientLog ? ofTransientLog : ofDurableLog;
        Span span = spans.get(position);
        if (span != null && span.readPosition == position) {
            spans.remove(position);
            span.waiters.forEach(ReadWaiter::onReadEnded);
        }
    }
}
