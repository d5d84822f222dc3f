package io.corduroy.server.mirror;

import io.corduroy.log.BadBatch;
import io.corduroy.log.BatchAssembler;
import io.corduroy.log.RecordBatch;
import io.corduroy.protocol.mirror.MirrorRequest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;

/** Appends the batches between the end of a log and a cut. On a new link it first compares the log's last batch. */
final class BatchFeed implements LogFeed {

    private final MirrorLog log;
    private final long endPosition;
    private BatchAssembler assembler;
    private long requestedPosition;
    private boolean comparing;

    BatchFeed(MirrorLog log, long endPosition) {
        this.log = log;
        this.endPosition = endPosition;
        requestedPosition = log.endPosition();
        assembler = new BatchAssembler(requestedPosition);
    }

    @Override
    public Optional<MirrorRequest> next() {
        if (mustCompare() && !comparing) {
            comparing = true;
            return log.lastBatch()
                    .map(last -> new MirrorRequest.Fetch(log.partition, last.position(), BatchAssembler.HEADER_BYTES));
        }
        int lengthBytes = (int) Math.min(MirrorRequest.MAX_READ_BYTES, endPosition - requestedPosition);
        if (lengthBytes == 0) {
            return Optional.empty();
        }
        requestedPosition += lengthBytes;
        return Optional.of(new MirrorRequest.Fetch(log.partition, requestedPosition - lengthBytes, lengthBytes));
    }

    private boolean mustCompare() {
        return !log.isCompared && log.lastBatch().isPresent();
    }

    @Override
    public void accept(MirrorRequest request, ByteBuffer response, long nowMs) throws IOException, TransferException {
        if (comparing && !log.endsWith(response)) {
            throw new HistoriesDifferException("partition " + log.partition + " has another batch at position "
                    + ((MirrorRequest.Fetch) request).position());
        }
        log.isCompared = true;
        if (comparing) {
            comparing = false;
            return;
        }
        try {
            for (RecordBatch batch : assembler.add(response)) {
                log.append(batch, nowMs);
            }
        } catch (BadBatch e) {
            throw new TransferException(
                    "partition " + log.partition + " of the source is damaged after position " + log.endPosition(), e);
        }
        MirrorRequest.Fetch fetched = (MirrorRequest.Fetch) request;
        if (fetched.position() + fetched.lengthBytes() == endPosition && log.endPosition() != endPosition) {
            throw new TransferException(
                    "the recovery point of partition " + log.partition + " does not end with a batch");
        }
    }

    @Override
    public void rewind() {
        comparing = false;
        requestedPosition = log.endPosition();
        assembler = new BatchAssembler(requestedPosition);
    }

    @Override
    public boolean isDone() {
        return log.endPosition() == endPosition && !mustCompare();
    }

    @Override
    public long remainingBytes() {
        return endPosition - log.endPosition();
    }
}
