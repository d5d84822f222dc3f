package io.corduroy.log;

import io.corduroy.log.storage.DiskFullException;
import io.corduroy.log.storage.LogFile;
import io.corduroy.log.storage.Storage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the newest valid checkpoint and the end of the log, and repairs a torn tail.
 *
 * <p>An unreadable batch is <b>corruption</b> if a witness proves that it was fsynced: a checkpoint or a later valid
 * batch whose fsynced position is beyond it. Otherwise it is a <b>torn tail</b>, since a batch becomes durable only
 * after all earlier ones.
 *
 * <p>A torn tail is zeroed and fsynced before any append. Otherwise a complete batch after the torn one would reappear
 * if a new batch happened to end where it begins.
 */
final class LogRecovery {
    private static final Logger LOG = LoggerFactory.getLogger(LogRecovery.class);
    private static final String RESTORE =
            "restore the file from a replica or a backup; \"log verify\" lists all damage";

    private final Storage storage;
    private final LogConfig config;
    private final boolean ofReplica;
    private final TreeMap<Long, Segment> files = new TreeMap<>();
    private final SegmentTable table = new SegmentTable();
    private final CheckpointTracker checkpoints;
    private final List<String> damagedCheckpoints = new ArrayList<>();
    private final List<Segment> chain = new ArrayList<>();
    private @Nullable CheckpointHeader checkpoint;
    private Optional<CutMarker> marker = Optional.empty();
    private long position;
    private long epoch;
    private long witnessedFsynced;

    /** The initial state of a recovered log. */
    record Recovered(
            SegmentTable segments,
            SegmentSpace space,
            CheckpointTracker checkpoints,
            long endPosition,
            long appliedPosition,
            long appliedEpoch,
            long epoch,
            Optional<CutMarker> marker) {}

    LogRecovery(Storage storage, LogConfig config, boolean ofReplica) {
        this.ofReplica = ofReplica;
        this.storage = storage;
        this.config = config;
        this.checkpoints = new CheckpointTracker(!config.isTransient());
    }

    OpenedLog run() throws IOException {
        try {
            return recover();
        } catch (IOException e) {
            for (Segment segment : files.values()) {
                segment.file.close();
            }
            throw e;
        }
    }

    private OpenedLog recover() throws IOException {
        ReceivedCopy.resume(storage);
        SparseSegment.recover(storage);
        deleteTemporaries();
        storage.fsyncDirectory(); // a killed process may have left names that are visible but not durable
        findCheckpoint();
        listSegments();
        Segment first = checkOldSegments();
        BadBatch end = first == null ? null : followChain(first);
        Optional<OpenedLog.Cut> cut = classifyAndTruncate(end);
        chain.forEach(table::add);
        return open(cut);
    }

    private void deleteTemporaries() throws IOException {
        for (String name : storage.list()) {
            if (config.isTransient() || name.endsWith(FileNames.TEMPORARY) || name.endsWith(FileNames.COPY)) {
                storage.delete(name);
            }
        }
    }

    /** Reads all checkpoints, oldest first, and selects the last valid one. */
    private void findCheckpoint() throws IOException {
        List<String> names = storage.list().stream()
                .filter(name -> FileNames.checkpointGeneration(name).isPresent())
                .sorted(Comparator.comparingLong(
                        name -> FileNames.checkpointGeneration(name).orElseThrow()))
                .toList();
        Set<Long> whole = new HashSet<>();
        List<CheckpointHeader> incomplete = new ArrayList<>();
        for (String name : names) {
            long generation = FileNames.checkpointGeneration(name).orElseThrow();
            checkpoints.found(name, generation);
            CheckpointHeader header = CheckpointReader.readHeader(storage, name, config.tuning());
            if (header == null || header.generation() != generation) {
                reportDamage(name, "itself");
                continue;
            }
            whole.add(generation);
            if (whole.containsAll(header.references())) {
                checkpoints.durable(header);
            } else {
                incomplete.add(header);
            }
        }
        checkpoint = checkpoints.newest();
        for (CheckpointHeader each : incomplete) { // an older one remains only for its kept entries
            if (checkpoint == null || each.generation() > checkpoint.generation()) {
                reportDamage(FileNames.checkpoint(each.generation()), "a checkpoint that it refers to");
            }
        }
        if (checkpoint != null) {
            position = checkpoint.appliedPosition();
            epoch = checkpoint.epoch();
            witnessedFsynced = checkpoint.fsyncedPosition();
        }
    }

    private void reportDamage(String name, String what) {
        damagedCheckpoints.add(name);
        LOG.error(
                "checkpoint is damaged, falling back to an older one: directory={} file={} damaged={}",
                storage.location(),
                name,
                what);
    }

    private void listSegments() throws IOException {
        for (String name : storage.list()) {
            if (FileNames.isSegment(name)) {
                Segment segment = new Segment(
                        FileNames.segmentBase(name),
                        FileNames.segmentSize(name),
                        new SegmentFile(storage, name, true),
                        "");
                segment.placed = true;
                requireWhole(segment);
                files.put(segment.base, segment);
            }
        }
        Truncation.resume(storage, List.copyOf(files.values())).forEach(gone -> files.remove(gone.base));
    }

    private void requireWhole(Segment segment) throws IOException {
        long size = segment.file.open().size();
        segment.file.close(); // a deep backlog has more segments than the process may have files open
        if (size != segment.sizeBytes) {
            throw new CorruptLogException(
                    segment.file.name(),
                    segment.base + Math.min(size, segment.sizeBytes),
                    "a file of " + size + " bytes",
                    segment.sizeBytes + " bytes",
                    "the file was truncated or extended externally: " + RESTORE);
        }
    }

    /**
     * Checks the segments below the applied position against the checkpoint: listed ones must exist, and the others are
     * dead.
     *
     * @return the segment where reading begins, or null if the log ends at the applied position with no open segment
     */
    private @Nullable Segment checkOldSegments() throws IOException {
        if (checkpoint == null) {
            if (!files.isEmpty() && files.firstKey() != 0) {
                throw new CorruptLogException(
                        FileNames.segment(0, files.firstEntry().getValue().sizeBytes),
                        0,
                        damagedCheckpoints.isEmpty()
                                ? "no such segment and no checkpoint"
                                : "only damaged checkpoints: " + damagedCheckpoints,
                        "a checkpoint, since the log begins at position " + files.firstKey(),
                        "restore the checkpoint from a replica or a backup");
            }
            return files.get(0L);
        }
        Segment first = files.get(position);
        for (SegmentInfo listed : checkpoint.segments()) {
            Segment segment = files.get(listed.basePosition());
            if (segment == null) {
                throw new CorruptLogException(
                        FileNames.segment(listed.basePosition(), listed.sizeBytes()),
                        listed.basePosition(),
                        "no such file",
                        "a segment with " + listed.liveRecords() + " live records up to position "
                                + listed.endPosition(),
                        RESTORE);
            }
            segment.live = listed.liveRecords();
            segment.total = listed.totalRecords();
            boolean readOn = listed.endPosition() > position || !listed.sealed();
            if (segment != first && first == null && readOn) {
                first = segment;
            } else if (segment != first) {
                // If a segment begins at the applied position, this one was truncated there earlier.
                segment.end = Math.min(listed.endPosition(), position);
                segment.sealed = true;
                table.add(segment);
            }
        }
        forgetDead(first);
        return first;
    }

    /** Deletes segments that were dead at the checkpoint but not deleted before the process ended. */
    private void forgetDead(@Nullable Segment first) throws IOException {
        List<Segment> dead = files.headMap(position, false).values().stream()
                .filter(segment -> segment != first && !segment.sealed)
                .toList();
        new TailRepair(storage).delete(dead);
        dead.forEach(segment -> files.remove(segment.base));
    }

    /** Reads batches until one is invalid, and returns the reason. */
    private BadBatch followChain(Segment first) throws IOException {
        Segment segment = first;
        SegmentScanner scanner = scanner(segment);
        segment.end = position;
        chain.add(segment);
        while (true) {
            Segment next = files.get(position);
            if (next != null && next != segment) {
                segment.sealed = true;
                segment = next;
                scanner = scanner(segment);
                chain.add(segment);
            }
            try {
                RecordBatch batch = scanner.batchAt(position, epoch);
                epoch = batch.epoch();
                witnessedFsynced = Math.max(witnessedFsynced, batch.fsyncedPosition());
                position = batch.endPosition();
                segment.end = position;
            } catch (BadBatch e) {
                e.throwIfNewerFormat(segment.file.name(), position);
                return e;
            }
        }
    }

    private SegmentScanner scanner(Segment segment) throws IOException {
        return new SegmentScanner(
                segment.file.open(),
                segment.base,
                segment.sizeBytes,
                config.tuning().scanBytes());
    }

    private Optional<OpenedLog.Cut> classifyAndTruncate(@Nullable BadBatch end) throws IOException {
        Segment last = chain.isEmpty() ? null : chain.get(chain.size() - 1);
        String file = last == null ? FileNames.segment(position, config.segmentBytes()) : last.file.name();
        BadBatch reason = end == null ? new BadBatch("no such segment", "one that begins here") : end;
        List<Segment> later = List.copyOf(files.tailMap(position, false).values());
        TailScan remains = new TailScan(position);
        if (checkpoint != null) {
            remains.addCheckpointEvidence(checkpoint);
        }
        long remainsEnd = last == null ? position : remains.search(scanner(last), last, position);
        for (Segment segment : later) {
            remains.search(scanner(segment), segment, segment.base);
        }
        if (remains.fsyncedPosition() > position) {
            throw new CorruptLogException(
                    file,
                    position,
                    reason.found,
                    reason.expected,
                    remains.witness() + " shows that everything up to position " + remains.fsyncedPosition()
                            + " was fsynced, so this is corruption and not a torn write: " + RESTORE);
        }
        if (ofReplica && last != null && !isCleanEnd(reason) && BitFlipDetector.isAt(last, position)) {
            throw new CorruptLogException(
                    file,
                    position,
                    reason.found,
                    reason.expected,
                    "a single bit differs, so this is corruption and not a torn write: " + RESTORE);
        }
        boolean expectsMark = ofReplica && EndMark.isInUse(storage);
        boolean lacksMark = expectsMark && reason.found.equals(BatchFormat.FOUND_ZEROS) && !remains.isEndMarked();
        boolean clean = !remains.found() && !lacksMark && (end == null || isCleanEnd(end));
        if (ofReplica) {
            marker = clean ? CutMarker.find(storage) : Optional.of(CutMarker.create(storage, remains.lastPosition()));
        }
        repair(last, remainsEnd, later);
        if (ofReplica && !expectsMark) {
            EndMark.recordUse(storage);
        }
        if (clean) {
            return Optional.empty();
        }
        LOG.warn(
                "truncated a torn write at the end of the log: directory={} file={} position={}"
                        + " found={} completeBatchesBehind={}",
                storage.location(),
                file,
                position,
                reason.found,
                remains.completeBatches());
        return Optional.of(new OpenedLog.Cut(file, position, reason.found, reason.expected, remains.completeBatches()));
    }

    /** Every flush ends in an {@link EndMark}, which begins with zeros, unless the segment is full. */
    private static boolean isCleanEnd(BadBatch end) {
        return end.found.equals(BatchFormat.FOUND_ZEROS) || end.found.equals(BatchFormat.FOUND_END_OF_FILE);
    }

    private void repair(@Nullable Segment last, long remainsEnd, List<Segment> later) throws IOException {
        TailRepair repair = new TailRepair(storage, config.tuning().repairBytes());
        repair.delete(later);
        later.forEach(segment -> files.remove(segment.base));
        if (last != null) {
            repair.endAt(last, position, remainsEnd);
            repair.makeDurable(chain, witnessedFsynced);
        }
    }

    private OpenedLog open(Optional<OpenedLog.Cut> cut) throws IOException {
        long applied = checkpoint == null ? 0 : checkpoint.appliedPosition();
        long appliedEpoch = checkpoint == null ? 0 : checkpoint.epoch();
        Recovered recovered =
                new Recovered(table, openSpace(), checkpoints, position, applied, appliedEpoch, epoch, marker);
        if (!config.isTransient()) {
            CheckpointReserve.of(storage, config)
                    .ensureAtStart(checkpoint == null ? 0 : sizeOf(FileNames.checkpoint(checkpoint.generation())));
        }
        PartitionLog log = new PartitionLog(recovered, storage, config);
        Optional<String> checkpointFile =
                Optional.ofNullable(checkpoint).map(c -> FileNames.checkpoint(c.generation()));
        return new OpenedLog(storage, log, List.copyOf(chain), cut, checkpointFile, List.copyOf(damagedCheckpoints));
    }

    private SegmentSpace openSpace() throws IOException {
        List<String> names = storage.list().stream()
                .filter(name -> FileNames.spareNumber(name).isPresent())
                .toList();
        long highest = names.stream()
                .mapToLong(name -> FileNames.spareNumber(name).orElseThrow())
                .max()
                .orElse(0);
        SegmentSpace space = new SegmentSpace(config, highest + 1);
        for (String name : names) {
            long size = sizeOf(name);
            boolean useful = size == config.segmentBytes() || (chain.isEmpty() && size == config.firstSegmentBytes());
            if (space.isReserveSize(size) || (useful && space.spareCount() < config.maxSpareSegments())) {
                space.add(new MaintenanceTask.Spare(name, size));
            } else {
                storage.delete(name);
            }
        }
        if (space.spareCount() == 0 && chain.isEmpty() && !config.isTransient()) {
            prepareFirst(space);
        }
        return space;
    }

    private void prepareFirst(SegmentSpace space) throws IOException {
        MaintenanceTask.Spare first = new MaintenanceTask.Spare(space.nextSpareName(), config.firstSegmentBytes());
        try {
            MaintenanceTask.prepare(storage, first, true, new AtomicLong(), () -> true);
            space.add(first);
        } catch (DiskFullException e) {
            LOG.warn("disk full, the log can be read but not appended to: directory={}", storage.location(), e);
            space.onDiskFull();
        }
    }

    private long sizeOf(String name) throws IOException {
        try (LogFile file = storage.open(name)) {
            return file.size();
        }
    }
}
