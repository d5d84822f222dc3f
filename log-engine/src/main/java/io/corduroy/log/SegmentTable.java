package io.corduroy.log;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The segments of a log in order of position, with gaps where some were deleted. */
final class SegmentTable {
    private final List<Segment> segments = new ArrayList<>();

    void add(Segment segment) {
        if (!segments.isEmpty() && last().end > segment.base) {
            throw new IllegalStateException("segment " + segment.base + " begins inside the one before it");
        }
        segments.add(segment);
    }

    void remove(Segment segment) {
        segments.remove(segment);
    }

    /** Removes and returns, in order, the segments that begin after a position. */
    List<Segment> removeAfter(long position) {
        int first = segments.size();
        while (first > 0 && segments.get(first - 1).base > position) {
            first--;
        }
        List<Segment> behind = segments.subList(first, segments.size());
        List<Segment> removed = List.copyOf(behind);
        behind.clear();
        return removed;
    }

    boolean isEmpty() {
        return segments.isEmpty();
    }

    Segment last() {
        return segments.get(segments.size() - 1);
    }

    List<Segment> all() {
        return segments;
    }

    /** The segment that holds this position, or null if it was deleted or lies past the end. */
    @Nullable
    Segment find(long position) {
        int low = 0;
        int high = segments.size() - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            Segment segment = segments.get(middle);
            if (position < segment.base) {
                high = middle - 1;
            } else if (position >= segment.end) {
                low = middle + 1;
            } else {
                return segment;
            }
        }
        return null;
    }

    /** Like {@link #find}, but throws {@link DeletedPositionException} instead of returning null. */
    Segment get(long batchPosition) {
        Segment segment = find(batchPosition);
        if (segment == null) {
            throw new DeletedPositionException(batchPosition);
        }
        return segment;
    }

    /** Whether no part of a range was deleted. */
    boolean hasAll(long position, long endPosition) {
        for (long next = position; next < endPosition; ) {
            Segment segment = find(next);
            if (segment == null) {
                return false;
            }
            next = segment.end;
        }
        return true;
    }

    List<SegmentInfo> infos() {
        return segments.stream().map(Segment::info).toList();
    }
}
