package io.corduroy.server.partition;

import io.corduroy.log.CopiedFile;
import io.corduroy.log.ReceivedCopy;
import io.corduroy.log.storage.Storage;
import io.corduroy.metadata.PartitionCounts;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes online backups of all partitions, wherever they are led, each into a new directory that a server can start on.
 * A backup has everything confirmed before it began, and nothing after one consistent cut. It omits non-persistent
 * messages and the configuration.
 *
 * <p>Thread-safe; backups run one at a time.
 *
 * @param node this node's name, for the reported location
 * @param bytesPerSecond copy rate limit, which protects other disk and network traffic
 */
public record BackupWriter(String node, Place place, Identity identity, long bytesPerSecond) {
    private static final Logger LOG = LoggerFactory.getLogger(BackupWriter.class);

    /** Where backups go. */
    public interface Place {
        /** Opens a backup's directory, creating it if missing. */
        Storage open(String label) throws IOException;
    }

    /** Writes the identity file that makes a directory a data directory. */
    public interface Identity {
        /** Writes the file into an otherwise complete backup. */
        void write(Storage directory) throws IOException;

        /** Writes the file for a backup with the given partitions. */
        default void write(Storage directory, PartitionCounts counts) throws IOException {
            write(directory);
        }
    }

    /**
     * A completed backup.
     *
     * @param location its node and directory
     * @param endPositions the end of each partition's copy, by partition number
     */
    record Written(String location, List<Long> endPositions) {}

    /**
     * Writes a backup. Blocks.
     *
     * @param leaders supplies the current leaders and their partitions
     * @throws IOException if a write fails or a partition is unavailable; the directory is then unusable and can be
     *     deleted
     */
    synchronized Written write(
            String label, Supplier<Map<LogHolder, List<Integer>>> leaders, Supplier<PartitionCounts> counts)
            throws IOException {
        long startNs = System.nanoTime();
        try (Storage target = place.open(label)) {
            if (!target.list().isEmpty()) {
                throw new IOException("backup directory " + target.location() + " is not empty; choose another name");
            }
            List<Long> ends;
            PartitionCounts known;
            try (ConsistentCut moment = ConsistentCut.hold(leaders)) {
                known = counts.get();
                for (int partition : moment.endPositions().keySet()) {
                    write(moment, partition, target.directory("partition-" + partition));
                }
                ends = List.copyOf(moment.endPositions().values());
            }
            // Last: without it no server starts on an incomplete backup.
            identity.write(
                    target,
                    new PartitionCounts(known.hashModulus(), Math.min(known.active(), ends.size()), ends.size()));
            LOG.info(
                    "backup complete: directory={} endPositions={} ms={}",
                    target.location(),
                    ends,
                    (System.nanoTime() - startNs) / 1_000_000);
            return new Written(node + ": " + target.location(), ends);
        }
    }

    private void write(ConsistentCut moment, int partition, Storage target) throws IOException {
        List<CopiedFile> files = moment.files(partition);
        ReceivedCopy received = ReceivedCopy.begin(target, files);
        for (int file = 0; file < files.size(); file++) {
            long length = files.get(file).lengthBytes();
            for (long offset = 0; offset < length; ) {
                long startNs = System.nanoTime();
                moment.renew(startNs);
                int wanted = (int) Math.min(LogHolder.PART_BYTES, length - offset);
                ByteBuffer bytes = moment.read(partition, file, offset, wanted);
                int lengthBytes = bytes.remaining();
                if (lengthBytes == 0) {
                    throw new IOException(files.get(file).name() + " of partition " + partition + " is truncated");
                }
                received.write(file, offset, bytes);
                offset += lengthBytes;
                long dueNs = (long) (1e9 * lengthBytes / bytesPerSecond);
                LockSupport.parkNanos(dueNs - (System.nanoTime() - startNs));
            }
            received.complete(file);
        }
        received.install();
    }
}
