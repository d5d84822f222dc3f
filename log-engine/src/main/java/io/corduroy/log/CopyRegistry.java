package io.corduroy.log;

import io.corduroy.log.storage.Storage;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The {@link LogCopy} instances in use, whose files must not be deleted. */
final class CopyRegistry {
    private final int maxCopies;
    private final Storage storage;
    private final List<LogCopy> held = new ArrayList<>();

    CopyRegistry(Storage storage, int maxCopies) {
        this.maxCopies = maxCopies;
        this.storage = storage;
    }

    /** Takes a copy up to a position. Returns null if too many are held. */
    @Nullable
    LogCopy take(
            SegmentTable segments, CheckpointTracker checkpoints, long appliedPosition, UnwrittenBatches unwritten) {
        if (held.size() == maxCopies) {
            return null;
        }
        CheckpointHeader newest = checkpoints.newest();
        long from = checkpoints.appliedPosition();
        long end = newest == null ? appliedPosition : Math.max(appliedPosition, newest.fsyncedPosition());
        Set<Long> listed = newest == null
                ? Set.of()
                : newest.segments().stream().map(SegmentInfo::basePosition).collect(Collectors.toSet());
        List<CopiedFile> parts = new ArrayList<>();
        for (Segment segment : segments.all()) {
            boolean readFromThere = segment.base >= from && segment.base < end;
            if (readFromThere || listed.contains(segment.base)) { // the others are dead and await deletion
                parts.add(new CopiedFile(segment.file.name(), Math.min(segment.end, end) - segment.base));
            }
        }
        List<String> states =
                checkpoints.inUse().stream().map(FileNames::checkpoint).toList();
        LogCopy copy = new LogCopy(storage, states, parts, unwritten, end);
        held.add(copy);
        return copy;
    }

    void release(LogCopy copy) {
        held.remove(copy);
    }

    boolean need(String name) {
        return held.stream().anyMatch(copy -> copy.needs(name));
    }
}
