package io.corduroy.log;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the two newest durable checkpoints. Older ones remain while the newest refers to their kept entries.
 *
 * <p>A segment may be deleted once it is dead in the <em>older</em> of the two. Recovery then finds every segment that
 * its checkpoint lists, even if it falls back from a damaged newer checkpoint.
 */
final class CheckpointTracker {
    private final boolean needed;
    private final List<String> files = new ArrayList<>();
    private @Nullable CheckpointHeader newest;
    private @Nullable CheckpointHeader older;
    private Set<Long> listedByOlder = Set.of();
    private long lastGeneration;

    /** @param needed false for a log without checkpoints, which deletes dead segments immediately */
    CheckpointTracker(boolean needed) {
        this.needed = needed;
    }

    /** Registers a checkpoint file, valid or not, for deletion once it is obsolete. */
    void found(String name, long generation) {
        files.add(name);
        lastGeneration = Math.max(lastGeneration, generation);
    }

    void durable(CheckpointHeader header) {
        older = newest;
        newest = header;
        listedByOlder = new HashSet<>();
        if (older != null) {
            older.segments().forEach(segment -> listedByOlder.add(segment.basePosition()));
        }
    }

    /** @param deleted the files that were {@link #obsolete} when the checkpoint began */
    void onWritten(CheckpointHeader header, List<String> deleted) {
        files.removeAll(deleted);
        found(FileNames.checkpoint(header.generation()), header.generation());
        durable(header);
    }

    @Nullable
    CheckpointHeader newest() {
        return newest;
    }

    /** The position that the newest checkpoint covers; 0 if there is none. */
    long appliedPosition() {
        return newest == null ? 0 : newest.appliedPosition();
    }

    long nextGeneration() {
        return ++lastGeneration;
    }

    /** Files that are unneeded after the next checkpoint and that no {@link LogCopy} holds. */
    List<String> obsolete(CopyRegistry copies) {
        Set<String> kept = new HashSet<>();
        inUse().forEach(generation -> kept.add(FileNames.checkpoint(generation)));
        return files.stream()
                .filter(name -> !kept.contains(name) && !copies.need(name))
                .toList();
    }

    /** Generations of the newest checkpoint and of those it refers to. */
    List<Long> inUse() {
        List<Long> generations = new ArrayList<>();
        if (newest != null) {
            generations.add(newest.generation());
            generations.addAll(newest.references());
        }
        return generations;
    }

    /** Whether recovery can do without the segment. */
    boolean coverDeletionOf(Segment segment) {
        if (!needed) {
            return true;
        }
        return older != null && segment.end <= older.appliedPosition() && !listedByOlder.contains(segment.base);
    }
}
