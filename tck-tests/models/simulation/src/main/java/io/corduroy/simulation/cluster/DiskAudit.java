package io.corduroy.simulation.cluster;

import io.corduroy.log.SegmentInfo;
import io.corduroy.simulation.cluster.WatchedReplica.Opening;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads a replica's segment files past its log and caches. A cluster repairs a replica that has lost what it fsynced, so no
 * application would notice until a second one fails.
 */
final class DiskAudit {
    private static final Pattern SEGMENT = Pattern.compile("/partition-([0-9]+)/([0-9]+)-[0-9]+\\.log");

    private DiskAudit() {}

    /**
     * Finds a batch that the replica has fsynced and knows to be committed, and that its file no longer holds.
     *
     * @param committed the bytes of the committed batch at a position
     */
    static Optional<String> loss(
            WatchedReplica replica, Opening opening, LongFunction<@Nullable ByteBuffer> committed) {
        Machine machine = replica.process.machine;
        Map<Long, String> paths = new HashMap<>();
        for (String path : machine.disk().files()) {
            Matcher name = SEGMENT.matcher(path);
            if (name.matches()
                    && Integer.parseInt(name.group(1)) == replica.number
                    && !machine.flippedFiles.contains(path)) {
                paths.put(Long.parseLong(name.group(2)), path);
            }
        }
        long keptEnd = Math.min(opening.fsyncedPosition, opening.judgedPosition);
        for (SegmentInfo segment : opening.log.segments()) {
            String path = paths.get(segment.basePosition());
            long end = Math.min(segment.endPosition(), keptEnd);
            byte[] file = path == null ? new byte[0] : machine.disk().bytes(path);
            for (long position = segment.basePosition(); path != null && position < end; ) {
                ByteBuffer batch = committed.apply(position);
                if (batch == null) {
                    break; // a disk fault has kept the checker from reading it
                }
                int offset = (int) (position - segment.basePosition());
                if (offset + batch.remaining() > file.length
                        || !batch.equals(ByteBuffer.wrap(file, offset, batch.remaining()))) {
                    return Optional.of("the batch at position " + position + " in " + path);
                }
                position += batch.remaining();
            }
        }
        return Optional.empty();
    }
}
