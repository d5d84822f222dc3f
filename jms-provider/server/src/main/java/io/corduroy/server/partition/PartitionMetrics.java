package io.corduroy.server.partition;

import io.corduroy.broker.PartitionEngine;
import io.corduroy.log.PartitionLog;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.server.metrics.DestinationSnapshot;
import io.corduroy.server.metrics.FlushMeter;
import io.corduroy.server.metrics.PartitionSnapshot;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** The meters of a partition, and the snapshots taken of them. Owned by the partition's loop unless noted. */
final class PartitionMetrics {
    private static final long PAUSE_BETWEEN_STEPS_MS = 1;

    final SendTimer sends = new SendTimer();
    final FlushMeter durableFlushes = new FlushMeter();
    volatile long recoveryMs;

    private final int number;
    private final EngineTurns turns;
    private final TrafficCounters counters = new TrafficCounters();
    private final KafkaTransactionCounters kafka = new KafkaTransactionCounters();
    private CompletableFuture<?> lastSample = CompletableFuture.completedFuture(null); // guarded by this

    PartitionMetrics(int number, EngineTurns turns) {
        this.number = number;
        this.turns = turns;
    }

    Map<AdminColumn, String> busyTimes(Map<AdminColumn, String> ofNode) {
        Map<AdminColumn, String> cells = new HashMap<>(ofNode);
        cells.put(AdminColumn.DISK_BUSY_MS, Long.toString(durableFlushes.totalNs() / 1_000_000));
        cells.put(AdminColumn.SEND_WAIT_MS, Long.toString(sends.latency.totalNs() / 1_000_000));
        return cells;
    }

    /** Any thread. Samples run one after another, because each compares its counters with the last. */
    synchronized CompletableFuture<PartitionSnapshot> snapshot(int maxDestinations) {
        CompletableFuture<PartitionSnapshot> next =
                lastSample.handle((taken, failure) -> maxDestinations).thenComposeAsync(this::sample, turns.loop);
        lastSample = next;
        return next.copy();
    }

    private CompletableFuture<PartitionSnapshot> sample(int maxDestinations) {
        PartitionEngine running = turns.engine;
        if (running == null) {
            throw beingOpened();
        }
        return finish(running, new DestinationRanking(running, counters, maxDestinations, turns.clock.monotonicMs()));
    }

    private CompletableFuture<PartitionSnapshot> finish(PartitionEngine running, DestinationRanking ranking) {
        PartitionLog of = turns.log;
        if (running != turns.engine || of == null) {
            throw beingOpened();
        }
        if (!ranking.step()) {
            return CompletableFuture.completedFuture(look(running, of, ranking));
        }
        CompletableFuture<DestinationRanking> nextTurn = new CompletableFuture<>();
        turns.loop.schedule(PAUSE_BETWEEN_STEPS_MS, () -> nextTurn.complete(ranking));
        return nextTurn.thenCompose(unfinished -> finish(running, unfinished));
    }

    private IllegalStateException beingOpened() {
        return new IllegalStateException("partition " + number + " is being opened");
    }

    private PartitionSnapshot look(PartitionEngine running, PartitionLog of, DestinationRanking ranking) {
        List<DestinationSnapshot> deepest = ranking.deepest(turns.clock.wallClockMs());
        return new PartitionSnapshot(
                number,
                turns.failure() != null,
                running.state().epoch(),
                of.endPosition(),
                of.appliedPosition(),
                of.endPosition() - of.writtenPosition(),
                of.segments().size(),
                running.state().destinations().size(),
                running.state().clients().size(),
                ranking.messages(),
                ranking.rates(),
                recoveryMs,
                durableFlushes,
                deepest,
                running.isLeading() && turns.failure() == null,
                counters.total(),
                sends.latency,
                ranking.deepestSubscriptions(),
                kafka.sample(running.state(), running.isLeading(), turns.clock.wallClockMs()));
    }
}
