package io.corduroy.log;

import io.corduroy.log.storage.LogFile;
import io.corduroy.log.storage.Storage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Dumps, verifies and summarizes a log directory. Read-only, and independent of the process that owns the log.
 *
 * <p>If a process is writing to the log (see {@link io.corduroy.log.storage.FileStorage#isLocked}), its end and
 * recently deleted segments may be reported as false problems.
 *
 * @param storage a directory of one log, may be read-only
 */
public record LogInspector(Storage storage) {
    private static final int WINDOW_BYTES = 1 << 20;

    /** Kinds of problem, in increasing severity. */
    public enum Severity {
        /** An interrupted write at the end, which the next start truncates. */
        TORN_TAIL,
        /** An unusable checkpoint. Recovery falls back to the other one. */
        DAMAGED_CHECKPOINT,
        /** Data that was durable is damaged or missing. */
        DAMAGE
    }

    /** A problem found in a file. */
    public record Problem(Severity severity, String file, long position, String found, String expected) {
        @Override
        public String toString() {
            return severity + ": " + file + ", position " + position + ": found " + found + ", expected " + expected;
        }
    }

    /**
     * Summary of a log's contents.
     *
     * @param recordBytes total length of the records
     * @param batchBytes total length of the batches; {@code batchBytes - recordBytes} is the log's overhead
     * @param endPosition position after the last readable batch
     * @param liveRecords live records in the segments that the newest checkpoint lists, as of that checkpoint; 0
     *     without one
     */
    public record Statistics(
            int segmentFiles,
            long segmentFileBytes,
            int spareFiles,
            int checkpointFiles,
            long batches,
            long records,
            long recordBytes,
            long batchBytes,
            long firstPosition,
            long endPosition,
            long lastEpoch,
            long checkpointPosition,
            long liveRecords,
            List<Problem> problems) {

        /** Bytes of batch headers and length prefixes per record. */
        public double overheadBytesPerRecord() {
            return records == 0 ? 0 : (double) (batchBytes - recordBytes) / records;
        }

        /** Average records per batch. One fsync can cover several batches. */
        public double recordsPerBatch() {
            return batches == 0 ? 0 : (double) records / batches;
        }
    }

    /** Receives the batches of a dump. */
    @FunctionalInterface
    public interface BatchVisitor {
        /** Visits a batch and returns whether to continue. */
        boolean visit(String file, RecordBatch batch) throws IOException;
    }

    /** Receives periodic progress reports. */
    @FunctionalInterface
    public interface Progress {
        /** Ignores progress. */
        Progress NONE = (doneBytes, totalBytes) -> {};

        /** Reports how many bytes of the segment files have been scanned. */
        void at(long doneBytes, long totalBytes);
    }

    /**
     * Visits every readable batch from a position on, in order, continuing past damage.
     *
     * @return the problems found
     */
    public List<Problem> dump(long fromPosition, BatchVisitor visitor, Progress progress) throws IOException {
        return walk(fromPosition, visitor, progress).problems;
    }

    /** Reads the whole log and returns its problems; empty if it is intact. */
    public List<Problem> verify(Progress progress) throws IOException {
        return walk(0, (file, batch) -> true, progress).problems;
    }

    /** Reads the whole log and summarizes it. */
    public Statistics statistics(Progress progress) throws IOException {
        StatisticsCounter counter = new StatisticsCounter();
        Walk walk = walk(0, counter, progress);
        return counter.statistics(storage, walk.checkpoint, walk.problems);
    }

    private Walk walk(long fromPosition, BatchVisitor visitor, Progress progress) throws IOException {
        Walk walk = new Walk(fromPosition, visitor, progress);
        walk.run();
        return walk;
    }

    /** One scan of all files. */
    private final class Walk {
        private final long fromPosition;
        private final BatchVisitor visitor;
        private final Progress progress;
        private final List<Problem> problems = new ArrayList<>();
        private final List<Problem> openEnds = new ArrayList<>();
        private Optional<CheckpointHeader> checkpoint = Optional.empty();
        private long highestFsynced;
        private long doneBytes;
        private long totalBytes;
        private boolean stopped;

        Walk(long fromPosition, BatchVisitor visitor, Progress progress) {
            this.fromPosition = fromPosition;
            this.visitor = visitor;
            this.progress = progress;
        }

        void run() throws IOException {
            findCheckpoint();
            List<String> segments =
                    storage.list().stream().filter(FileNames::isSegment).toList();
            for (String name : segments) {
                totalBytes += FileNames.segmentSize(name);
            }
            for (int i = 0; i < segments.size() && !stopped; i++) {
                long nextBase = i + 1 < segments.size() ? FileNames.segmentBase(segments.get(i + 1)) : Long.MAX_VALUE;
                if (nextBase > fromPosition) {
                    inspect(segments.get(i), nextBase);
                }
                doneBytes += FileNames.segmentSize(segments.get(i));
                progress.at(doneBytes, totalBytes);
            }
            if (!stopped) {
                requireListed(segments);
                judgeOpenEnds();
            }
            problems.sort(Comparator.comparingLong(Problem::position));
        }

        private void findCheckpoint() throws IOException {
            Set<Long> whole = new HashSet<>();
            for (String name : storage.list()) {
                if (FileNames.checkpointGeneration(name).isEmpty()) {
                    continue;
                }
                CheckpointHeader header = CheckpointReader.readHeader(storage, name);
                if (header == null) {
                    problems.add(new Problem(
                            Severity.DAMAGED_CHECKPOINT, name, 0, "a wrong checksum or length", "a valid checkpoint"));
                    continue;
                }
                whole.add(header.generation());
                if (checkpoint.isEmpty() || checkpoint.get().generation() < header.generation()) {
                    checkpoint = Optional.of(header);
                }
            }
            for (long reference : checkpoint.map(CheckpointHeader::references).orElse(List.of())) {
                if (!whole.contains(reference)) {
                    problems.add(new Problem(
                            Severity.DAMAGED_CHECKPOINT,
                            FileNames.checkpoint(reference),
                            0,
                            "no usable file",
                            "a checkpoint that the newest one refers to"));
                }
            }
            checkpoint.ifPresent(header -> highestFsynced = header.fsyncedPosition());
        }

        private void requireListed(List<String> names) {
            for (SegmentInfo listed : checkpoint.map(CheckpointHeader::segments).orElse(List.of())) {
                String name = FileNames.segment(listed.basePosition(), listed.sizeBytes());
                if (!names.contains(name)) {
                    problems.add(new Problem(
                            Severity.DAMAGE,
                            name,
                            listed.basePosition(),
                            "no such file",
                            "a segment with " + listed.liveRecords() + " live records"));
                }
            }
        }

        private void inspect(String name, long nextBase) throws IOException {
            try (LogFile file = storage.open(name)) {
                long base = FileNames.segmentBase(name);
                long size = file.size();
                if (size != FileNames.segmentSize(name)) {
                    problems.add(new Problem(
                            Severity.DAMAGE,
                            name,
                            base + size,
                            "a file of " + size + " bytes",
                            FileNames.segmentSize(name) + " bytes"));
                }
                readBatches(name, new SegmentScanner(file, base, size, WINDOW_BYTES), base, nextBase);
            }
        }

        private void readBatches(String name, SegmentScanner scanner, long base, long nextBase) throws IOException {
            long position = base;
            while (!stopped && position < nextBase) {
                try {
                    RecordBatch batch = scanner.batchAt(position, 0);
                    highestFsynced = Math.max(highestFsynced, batch.fsyncedPosition());
                    position = batch.endPosition();
                    if (batch.position() >= fromPosition) {
                        stopped = !visitor.visit(name, batch);
                    }
                    progress.at(doneBytes + position - base, totalBytes);
                } catch (BadBatch e) {
                    e.throwIfNewerFormat(name, position);
                    openEnds.add(new Problem(Severity.TORN_TAIL, name, position, e.found, e.expected));
                    position = nextReadable(scanner, position + 1);
                    if (position < 0) {
                        return;
                    }
                }
            }
        }

        /** Position of the next valid batch, or -1. */
        private static long nextReadable(SegmentScanner scanner, long from) throws IOException {
            long position = scanner.nextHeader(from);
            while (position >= 0 && !isReadable(scanner, position)) {
                position = scanner.nextHeader(position + 1);
            }
            return position;
        }

        private static boolean isReadable(SegmentScanner scanner, long position) throws IOException {
            try {
                scanner.batchAt(position, 0);
                return true;
            } catch (BadBatch e) {
                return false;
            }
        }

        /** Classifies each unreadable position as a segment end, the log end or corruption. Needs a completed scan. */
        private void judgeOpenEnds() {
            for (Problem end : openEnds) {
                Optional<SegmentInfo> listed = checkpoint.stream()
                        .flatMap(header -> header.segments().stream())
                        .filter(s -> FileNames.segment(s.basePosition(), s.sizeBytes())
                                .equals(end.file()))
                        .findFirst();
                boolean known = listed.filter(s -> s.sealed() && s.endPosition() == end.position())
                        .isPresent();
                boolean belowCheckpoint = checkpoint
                        .filter(c -> end.position() <= c.appliedPosition())
                        .isPresent();
                boolean clean = end.found().equals(BatchFormat.FOUND_ZEROS)
                        || end.found().equals(BatchFormat.FOUND_END_OF_FILE);
                if (known || (clean && belowCheckpoint && listed.isEmpty())) {
                    continue; // the end of a sealed segment, or of a dead one that awaits deletion
                }
                if (highestFsynced > end.position()) {
                    problems.add(new Problem(Severity.DAMAGE, end.file(), end.position(), end.found(), end.expected()));
                } else if (!clean) {
                    problems.add(end);
                }
            }
        }
    }
}
