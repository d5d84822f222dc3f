package io.corduroy.server.partition;

import io.corduroy.log.CopiedFile;
import io.corduroy.protocol.mirror.Cut;
import io.corduroy.protocol.mirror.MirrorRequest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * The source of backups and mirrors: one node, which pins and reads the logs of the partitions it leads. It may be local or remote, so
 * a future may never complete. Each backup has a unique ID. Any thread.
 */
public interface LogHolder {
    /** The maximum size of one read. */
    int PART_BYTES = 256 << 10;

    /**
     * Pins the partitions' logs at their current ends and holds back their output.
     *
     * @return each log's end position; fails if this node does not lead one of them, in which case others may be pinned
     */
    CompletableFuture<Map<Integer, Long>> hold(long backup, List<Integer> partitions);

    /**
     * Resumes the partitions' output.
     *
     * @return whether all of them remained leader and sent nothing since {@link #hold}; false if the hold timed out
     */
    CompletableFuture<Boolean> goOn(long backup);

    /** The files of a pinned log. */
    CompletableFuture<List<CopiedFile>> files(long backup, int partition);

    /**
     * Reads a chunk of a file.
     *
     * @param file index in the list of files
     */
    CompletableFuture<ByteBuffer> read(long backup, int partition, int file, long offset, int lengthBytes);

    /** Unpins the logs of a completed or abandoned backup. */
    void release(long backup);

    /**
     * Like {@link #hold}, but pins only the logs in which the mirror cannot continue, and records its position in the others.
     *
     * @return this node's part of the cut
     */
    default CompletableFuture<Cut> holdForMirror(long cut, List<Integer> partitions, MirrorRequest.TakeCut request) {
        return servesNoMirror();
    }

    /** Reads committed bytes of a log, at most {@link #PART_BYTES}. */
    default CompletableFuture<ByteBuffer> fetch(int partition, long position, int lengthBytes) {
        return servesNoMirror();
    }

    /**
     * Changes a partition's {@link io.corduroy.protocol.mirror.Fence} if it has the expected value.
     *
     * @return the fence afterwards
     */
    default CompletableFuture<Long> changeFence(int partition, long expected, long next) {
        return servesNoMirror();
    }

    private static <T> CompletableFuture<T> servesNoMirror() {
        return CompletableFuture.failedFuture(new IOException("this node cannot serve a mirror"));
    }
}
