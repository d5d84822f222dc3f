package io.corduroy.protocol.mirror;

/**
 * One log in a {@link Cut}.
 *
 * @param logId the random identity of the log
 * @param restoreNumber changes with every restore, after which positions are used again
 * @param level the log's cluster level
 * @param position everything below it is committed and belongs to the cut
 * @param fence see {@link Fence}
 * @param pinned whether the mirror has to copy the log's files, which the source keeps for it meanwhile
 */
public record LogEnd(
        int partition, long logId, long restoreNumber, int level, long position, long fence, boolean pinned) {}
