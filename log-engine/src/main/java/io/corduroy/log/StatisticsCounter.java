package io.corduroy.log;

import io.corduroy.log.storage.LogFile;
import io.corduroy.log.storage.Storage;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Accumulates statistics over the batches that a {@link LogInspector} visits. */
final class StatisticsCounter implements LogInspector.BatchVisitor {
    private long batches;
    private long records;
    private long recordBytes;
    private long batchBytes;
    private long firstPosition = -1;
    private long endPosition;
    private long lastEpoch;

    @Override
    public boolean visit(String file, RecordBatch batch) {
        if (firstPosition < 0) {
            firstPosition = batch.position();
        }
        batches++;
        records += batch.recordCount();
        batchBytes += batch.lengthBytes();
        for (int i = 0; i < batch.recordCount(); i++) {
            recordBytes += batch.recordLength(i);
        }
        endPosition = batch.endPosition();
        lastEpoch = batch.epoch();
        return true;
    }

    LogInspector.Statistics statistics(
            Storage storage, Optional<CheckpointHeader> checkpoint, List<LogInspector.Problem> problems)
            throws IOException {
        List<String> names = storage.list();
        List<String> segments = names.stream().filter(FileNames::isSegment).toList();
        long segmentBytes = 0;
        for (String name : segments) {
            try (LogFile file = storage.open(name)) {
                segmentBytes += file.size();
            }
        }
        long spares = names.stream()
                .filter(name -> FileNames.spareNumber(name).isPresent())
                .count();
        long checkpoints = names.stream()
                .filter(name -> FileNames.checkpointGeneration(name).isPresent())
                .count();
        long live = checkpoint.stream()
                .flatMap(header -> header.segments().stream())
                .mapToLong(SegmentInfo::liveRecords)
                .sum();
        return new LogInspector.Statistics(
                segments.size(),
                segmentBytes,
                (int) spares,
                (int) checkpoints,
                batches,
                records,
                recordBytes,
                batchBytes,
                Math.max(0, firstPosition),
                endPosition,
                lastEpoch,
                checkpoint.map(CheckpointHeader::appliedPosition).orElse(0L),
                live,
                List.copyOf(problems));
    }
}
