package io.corduroy.broker.replay;

import io.corduroy.broker.index.LaneEntry;
import io.corduroy.broker.lane.Lane;
import io.corduroy.broker.record.MessageRecord;
import io.corduroy.broker.record.RelocatedRecord;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.log.RecordBatch;
import io.corduroy.protocol.admin.ReplayPoint;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.protocol.value.LaneRange;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;

/** Resolves a {@link ReplayPoint} to the first sequence of each lane of a retaining destination. */
final class StartSearch {
    private static final int LANES = LaneRange.FIRST_TRANSIENT;
    /** Lanes round arrival times up to this. */
    private static final int SECOND_MS = 1_000;
    /** A message gets the time of its batch, which may have been opened this much earlier. */
    private static final int BATCH_AGE_MS = 250;

    /** Negative for lanes that do not exist. */
    final long[] from = new long[LANES];
    /** The time that the point stands for, 0 if it has none. */
    long timeMs;

    private final LogWork work;
    private final Destination destination;
    private final BiConsumer<ErrorCode, String> failure;
    private final ArrayDeque<Integer> unresolved = new ArrayDeque<>();

    StartSearch(LogWork work, Destination destination, BiConsumer<ErrorCode, String> failure) {
        this.work = work;
        this.destination = destination;
        this.failure = failure;
    }

    void find(String text, Runnable then) {
        ReplayPoint point = ReplayPoint.parse(text).orElseThrow();
        Arrays.setAll(from, lane -> destination.laneIfPresent(lane) == null ? -1 : 0);
        switch (point.kind()) {
            case EARLIEST -> then.run();
            case TIME -> findTime(point.value(), then);
            case AGE -> findTime(work.journal.wallClockMs() - point.value(), then);
            case OFFSET -> findOffset(point.value(), then);
            case MESSAGE -> findMessage(text, then);
        }
    }

    private List<Lane> lanes() {
        return IntStream.range(0, LANES)
                .mapToObj(destination::laneIfPresent)
                .filter(Objects::nonNull)
                .toList();
    }

    private void findOffset(long offset, Runnable then) {
        long start = lanes().stream().mapToLong(Lane::retainedFrom).max().orElse(0);
        long end = lanes().stream().mapToLong(Lane::nextSequence).max().orElse(0);
        if (!destination.settings().stream()) {
            failure.accept(
                    ErrorCode.INVALID_ARGUMENT,
                    destination.name() + " is not a stream and has no offsets; give a time or a JMSMessageID");
        } else if (offset < start || offset > end) {
            failure.accept(
                    ErrorCode.INVALID_ARGUMENT,
                    "offset " + offset + " is outside the retained range of partition "
                            + destination.name().queuePartition() + " of " + destination.name() + ", " + start + " to "
                            + end);
        } else {
            Arrays.setAll(from, lane -> from[lane] < 0 ? -1 : offset);
            then.run();
        }
    }

    private void findTime(long wantedMs, Runnable then) {
        if (wantedMs < horizonMs()) {
            failure.accept(
                    ErrorCode.INVALID_ARGUMENT,
                    ReplayPoint.textOf(wantedMs) + " is before " + range(horizonMs())
                            + "; use earliest for all that is left");
        } else {
            seek(wantedMs, -1, then);
        }
    }

    /** The start of the retained range: no later message is missing, and the retention time reaches back to it. */
    private long horizonMs() {
        boolean hasDiscarded = lanes().stream().anyMatch(lane -> lane.retainedFrom() > 0);
        long discardedMs = work.state.horizons().of(destination).orElse(hasDiscarded ? oldestMs() : 0);
        long retentionMs = destination.settings().limitsRetention()
                ? destination.settings().retentionMs()
                : 0;
        // The margin lets an age equal to the retention time pass on every partition.
        return Math.max(
                discardedMs,
                retentionMs == 0 ? 0 : Math.min(oldestMs(), work.journal.wallClockMs() - retentionMs) - SECOND_MS);
    }

    private long oldestMs() {
        return lanes().stream()
                .filter(lane -> lane.nextRetained(0) >= 0)
                .mapToLong(lane -> lane.cameMs(lane.nextRetained(0)))
                .min()
                .orElse(work.journal.wallClockMs());
    }

    private String range(long startMs) {
        return "the retained range of " + destination.name() + ", " + ReplayPoint.textOf(startMs) + " to "
                + ReplayPoint.textOf(Math.max(startMs, work.journal.wallClockMs()));
    }

    private void findMessage(String id, Runnable then) {
        MessageSearch search = new MessageSearch(work, id);
        search.find(List.of(destination), true, () -> {
            LaneEntry entry = search.entries.stream()
                    .filter(each -> each.destination() == destination.id()
                            && lane(each.lane()).isRetained(each.sequence()))
                    .findFirst()
                    .orElse(null);
            if (entry == null) {
                failure.accept(
                        ErrorCode.DELIVERY_UNKNOWN,
                        "message " + id + " was not found in " + range(Math.max(horizonMs(), oldestMs() - SECOND_MS))
                                + (search.truncated
                                        ? "; a part of the log is not indexed, so give a time instead"
                                        : ""));
                return;
            }
            from[entry.lane()] = entry.sequence();
            long arrivedMs = lane(entry.lane()).cameMs(entry.sequence());
            long sentMs = search.copies.get(0).message().deliveryTimeMs();
            // Messages that were moved here, or stamped by a wrong clock, count from their arrival.
            boolean plausible = sentMs > arrivedMs - 2 * SECOND_MS && sentMs <= arrivedMs + BATCH_AGE_MS;
            seek(plausible ? sentMs : arrivedMs - SECOND_MS, entry.lane(), then);
        });
    }

    private Lane lane(int number) {
        return Objects.requireNonNull(destination.laneIfPresent(number));
    }

    private void seek(long wantedMs, int resolvedLane, Runnable then) {
        timeMs = wantedMs;
        for (int number = 0; number < LANES; number++) {
            if (from[number] >= 0 && number != resolvedLane) {
                from[number] = firstArrivedFrom(lane(number), timeMs - BATCH_AGE_MS);
                unresolved.add(number);
            }
        }
        refine(then);
    }

    private static long firstArrivedFrom(Lane lane, long timeMs) {
        long high = lane.nextSequence();
        long low = Math.min(high, lane.retainedFrom());
        while (low < high) {
            long middle = (low + high) >>> 1;
            long entry = lane.nextRetained(middle);
            if (entry >= 0 && lane.cameMs(entry) < timeMs) {
                low = entry + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** Arrival times are rounded to seconds, so the last second is resolved by reading the records. */
    private void refine(Runnable then) {
        for (int reads = 0; reads < work.state.tuning().get(Threshold.START_SEARCH_READS); reads++) {
            if (unresolved.isEmpty()) {
                then.run();
                return;
            }
            int number = unresolved.element();
            Lane lane = lane(number);
            long sequence = lane.nextRetained(from[number]);
            if (sequence < 0 || lane.cameMs(sequence) - SECOND_MS >= timeMs) {
                unresolved.remove();
                continue;
            }
            RecordBatch batch = work.batchAt(lane.positionOf(sequence), () -> refine(then));
            if (batch == null) {
                return;
            }
            ByteBuffer record = batch.record(lane.recordIndexOf(sequence));
            long storedMs = batch.baseTimestampMs() + RelocatedRecord.skipHead(record);
            MessageRecord message = new MessageRecord();
            message.read(record, storedMs);
            if (storedMs > timeMs || message.deliveryTimeMs() >= timeMs) {
                unresolved.remove();
            } else {
                from[number] = sequence + 1;
            }
        }
        work.later(() -> refine(then));
    }
}
