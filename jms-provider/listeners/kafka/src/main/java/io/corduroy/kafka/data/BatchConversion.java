package io.corduroy.kafka.data;

import io.corduroy.kafka.api.RequestMemory;
import io.corduroy.kafka.record.BatchReader;
import io.corduroy.kafka.record.ProducedBatch;
import io.corduroy.transport.loop.Loop;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.jspecify.annotations.Nullable;

/**
 * Converts the batches of one Produce request in their order. Usually that is done at once, from the socket's buffer. A
 * request that takes longer than a slice, or has to wait for memory, is copied and continues in later turns of the loop.
 */
final class BatchConversion {
    private static final long SLICE_NS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final int MEMORY_RETRY_MS = 5;

    private static final class Part {
        final CompletableFuture<ProducedBatch> batch = new CompletableFuture<>();
        MemoryRecords records;
        long copiedBytes;
        long weightBytes;
        boolean begun;

        /** The limit at which it was found too large. */
        int triedBytes;

        Part(MemoryRecords records) {
            this.records = records;
        }
    }

    private final Loop loop;
    private final RequestMemory memory;
    private final BatchReader reader;
    private final ArrayDeque<Part> parts = new ArrayDeque<>();
    private final CompletableFuture<Boolean> done = new CompletableFuture<>();
    private boolean copied;
    private long sliceEndNs;

    BatchConversion(Loop loop, RequestMemory memory, BatchReader reader) {
        this.loop = loop;
        this.memory = memory;
        this.reader = reader;
    }

    /** Adds a partition's records, before {@link #start}. */
    CompletableFuture<ProducedBatch> add(@Nullable BaseRecords records) {
        Part part = new Part(records instanceof MemoryRecords given ? given : MemoryRecords.EMPTY);
        parts.add(part);
        return part.batch;
    }

    /** The result completes after the last batch. The request's bytes are not needed after this call. */
    CompletableFuture<?> start() {
        runSlice();
        return done;
    }

    private void runSlice() {
        sliceEndNs = loop.nowNs() + SLICE_NS;
        while (!parts.isEmpty() && !memory.isClosed()) {
            Part part = parts.element();
            try {
                if (!part.begun && !begin(part)) {
                    continueAfter(MEMORY_RETRY_MS);
                    return;
                }
                Optional<ProducedBatch> batch = reader.summarize().or(() -> reader.convert(this::isSliceOver));
                batch.ifPresent(converted -> finish(part).complete(converted));
            } catch (RuntimeException e) {
                finish(part).completeExceptionally(e);
            }
            if (!parts.isEmpty() && isSliceOver()) {
                continueAfter(0);
                return;
            }
        }
        done.complete(true);
    }

    private boolean isSliceOver() {
        return loop.nowNs() - sliceEndNs >= 0;
    }

    private boolean begin(Part part) {
        int allowedBytes = memory.convertibleBytes();
        if (allowedBytes <= part.triedBytes || !reader.begin(part.records, allowedBytes)) {
            part.triedBytes = Math.max(part.triedBytes, allowedBytes);
            return false;
        }
        part.begun = true;
        part.weightBytes = RequestMemory.weightOf(reader.bufferBytes(), reader.recordCount());
        memory.holdConverted(part.weightBytes);
        return true;
    }

    private CompletableFuture<ProducedBatch> finish(Part part) {
        parts.remove();
        memory.holdCopy(-part.copiedBytes);
        memory.holdConverted(-part.weightBytes);
        return part.batch;
    }

    private void continueAfter(int delayMs) {
        if (!copied) {
            copied = true;
            parts.forEach(this::copy);
        }
        loop.schedule(delayMs, this::runSlice);
    }

    private void copy(Part part) {
        if (part.begun) {
            reader.copyInput();
            part.records = MemoryRecords.EMPTY;
        } else {
            part.copiedBytes = part.records.sizeInBytes();
            memory.holdCopy(part.copiedBytes);
            part.records = MemoryRecords.readableRecords(ByteBuffer.allocate(part.records.sizeInBytes())
                    .put(part.records.buffer())
                    .flip());
        }
    }
}
