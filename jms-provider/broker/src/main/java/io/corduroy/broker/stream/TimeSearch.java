package io.corduroy.broker.stream;

import io.corduroy.broker.lane.Lane;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.StreamIndex;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.protocol.stream.Streams;
import java.util.Optional;

/**
 * Finds the first retained message whose timestamp is at least a given one, a block of the time index at a time.
 *
 * <p>A search for the highest timestamp first looks for the highest bound of the index. If no message has that, a second pass
 * starts from the highest timestamp that the first has seen, and raises it with each message that it finds.
 */
final class TimeSearch {
    private static final int PREFETCH_BYTES = 2 << 20;

    private final Destination stream;
    private final boolean seeksHighest;
    private final long maxEndOffset;
    private final boolean uncommitted;
    private final BatchLoader loader;
    private final StreamReads.SearchResult result;
    private long timestampMs;
    private boolean secondPass;
    private long highestOffset = Streams.NOT_FOUND;
    private long highestMs = Streams.NOT_FOUND;
    private long next;
    private long prefetchedAt = -1;

    TimeSearch(
            Destination stream,
            long timestampMs,
            boolean uncommitted,
            BatchLoader loader,
            StreamReads.SearchResult result) {
        this.stream = stream;
        this.uncommitted = uncommitted;
        this.loader = loader;
        this.result = result;
        this.seeksHighest = timestampMs == Streams.HIGHEST_TIMESTAMP;
        this.maxEndOffset = seeksHighest ? stream.endOffset() : Long.MAX_VALUE; // producers must not prolong the search
        this.timestampMs = seeksHighest
                ? Math.max(0, stream.streamIndex().highestMs(stream.startOffset(), maxEndOffset))
                : timestampMs;
    }

    /** Reports the result, or calls {@code again} when the next step can run. */
    void step(Runnable again) {
        Lane lane = stream.laneIfPresent(Streams.LANE);
        long endOffset = Math.min(maxEndOffset, uncommitted ? stream.endOffset() : stream.stableOffset());
        if (timestampMs < 0) {
            result.accept(timestampMs == Streams.EARLIEST ? stream.startOffset() : endOffset, Streams.NOT_FOUND);
            return;
        }
        Optional<StreamIndex.Range> range =
                stream.streamIndex().candidates(timestampMs, Math.max(next, stream.startOffset()), endOffset);
        if (range.isEmpty() && seeksHighest && !secondPass) {
            secondPass = true;
            timestampMs = Math.max(0, highestMs);
            next = 0;
            again.run();
            return;
        }
        if (lane == null || range.isEmpty()) {
            result.accept(highestOffset, highestMs);
            return;
        }
        RecordScanner scanner = new RecordScanner(loader, lane);
        long end = range.get().end();
        moveTo(lane, range.get().first());
        for (int left = stream.tuning().get(Threshold.STREAM_RECORDS_PER_STEP);
                left > 0 && next < end;
                left--, moveTo(lane, next + 1)) {
            if (!scanner.read(next)) {
                if (prefetchedAt != next) { // once only: in a small cache, reading ahead can evict the awaited batch
                    prefetchedAt = next;
                    loader.prefetch(lane, next, end, PREFETCH_BYTES);
                }
                loader.await(lane.positionOf(next), again::run);
                return;
            }
            long foundMs = scanner.message.timestampMs();
            if (foundMs >= timestampMs && !secondPass) {
                result.accept(next, foundMs);
                return;
            }
            if (seeksHighest && (secondPass ? foundMs >= timestampMs : foundMs > highestMs)) {
                highestOffset = next;
                highestMs = foundMs;
                timestampMs = secondPass ? foundMs + 1 : timestampMs;
            }
        }
        again.run();
    }

    /** Continues with the first message at or after an offset. */
    private void moveTo(Lane lane, long offset) {
        long found = lane.nextRetained(offset);
        next = found < 0 ? lane.nextSequence() : found;
    }
}
