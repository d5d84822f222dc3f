package io.corduroy.broker.delivery;

import io.corduroy.broker.delivery.Dispatcher.ReadWaiter;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.log.WantedBatches;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Tracks a partition's pending disk reads and their waiters, and limits those for backlogs. */
final class BatchReads {

    private final DeliveryPort port;
    // Looked up and removed by position only, never iterated.
    private final Map<ReadKey, List<ReadWaiter>> waitingForReads = new HashMap<>();

    /** The batches that {@link #load} is reading, each with the waiters of its read. Never iterated either. */
    private final Map<ReadKey, List<ReadWaiter>> loading = new HashMap<>();

    private final ArrayDeque<Deferred> deferred = new ArrayDeque<>();
    private int loads;

    private record ReadKey(boolean transientLog, long position) {
        static ReadKey of(int lane, long position) {
            return new ReadKey(lane >= SubscriptionDelivery.FIRST_TRANSIENT, position);
        }
    }

    private record Deferred(int lane, ReadWaiter waiter) {}

    BatchReads(DeliveryPort port) {
        this.port = port;
    }

    /** Reads a batch, and the following ones if {@code onwards}, then notifies the waiter. */
    void await(ReadWaiter waiter, int lane, long position, boolean onwards) {
        request(lane, position, onwards).add(waiter);
    }

    /** Notifies the waiter after a read that {@code start} submits, unless one for that position is pending. */
    void await(ReadWaiter waiter, int lane, long position, Runnable start) {
        request(lane, position, start).add(waiter);
    }

    /** Starts one read for batches that are neither cached nor {@linkplain #isLoading loading}. */
    void load(int lane, WantedBatches batches) {
        List<ReadWaiter> waiting = request(lane, batches.position(0), () -> port.requestRead(lane, batches));
        loads++;
        for (int i = 0; i < batches.count(); i++) {
            loading.put(ReadKey.of(lane, batches.position(i)), waiting);
        }
        waiting.add(() -> {
            loads--;
            for (int i = 0; i < batches.count(); i++) {
                loading.remove(ReadKey.of(lane, batches.position(i)));
            }
        });
    }

    boolean isLoading(int lane, long position) {
        return waitersOf(lane, position) != null;
    }

    /** Notifies the waiter after the pending read of a batch; false if there is none. */
    boolean join(ReadWaiter waiter, int lane, long position) {
        List<ReadWaiter> waiting = waitersOf(lane, position);
        return waiting != null && waiting.add(waiter);
    }

    private @Nullable List<ReadWaiter> waitersOf(int lane, long position) {
        ReadKey key = ReadKey.of(lane, position);
        List<ReadWaiter> waiting = waitingForReads.get(key);
        return waiting != null ? waiting : loading.get(key);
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

    /** Returns the waiters of a read, starting the read if necessary. */
    private List<ReadWaiter> request(int lane, long position, boolean onwards) {
        return request(lane, position, () -> port.requestRead(lane, position, onwards));
    }

    private List<ReadWaiter> request(int lane, long position, Runnable start) {
        ReadKey key = ReadKey.of(lane, position);
        List<ReadWaiter> waiting = waitingForReads.get(key);
        if (waiting == null) {
            start.run(); // first: if it throws, no later reader may wait for it
            waiting = new ArrayList<>(1);
            waitingForReads.put(key, waiting);
        }
        return waiting;
    }

    void onRead(boolean transientLog, long position) {
        List<ReadWaiter> waiting = waitingForReads.remove(new ReadKey(transientLog, position));
        if (waiting != null) {
            waiting.forEach(ReadWaiter::onReadEnded);
        }
    }
}
