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
 * Copies of all partitions, whoever leads them, written while they work, each into a new directory that a server can be started on. It has everything that was confirmed before the backup
 * began, and nothing of what came after a certain moment.
 *
 * <p>One at a time. Messages that are lost at a restart are not in it, nor is the configuration.
 */
public final class Backups {
    private static final Logger LOG = LoggerFactory.getLogger(Backups.class);

    private final String node;
    private final Place place;
    private final Identity identity;
    private final long bytesPerSecond;

    /** Where backups go. */
    public interface Place {
        /** Opens the directory of one, and makes it if it is not there. */
        Storage open(String label) throws IOException;
    }

    /** What makes a directory a server's. */
    public interface Identity {
        /** Writes it into a directory that has everything else. */
        void write(Storage directory) throws IOException;

        /** The same for a backup with the given partitions. */
        default void write(Storage directory, PartitionCounts counts) throws IOException {
            write(directory);
        }
    }

    /**
     * One that is complete.
     *
     * @param location on which node, and in which directory
     * @param endPositions where the copy of each partition ends, in the order of their numbers
     */
    record Written(String location, List<Long> endPositions) {}

    /**
     * Prepares for them.
     *
     * @param node who writes them
     * @param bytesPerSecond so much is copied at most, to leave something of disks and networks to others
     */
    public Backups(String node, Place place, Identity identity, long bytesPerSecond) {
        this.node = node;
        this.place = place;
        this.identity = identity;
        this.bytesPerSecond = bytesPerSecond;
    }

    /**
     * Writes one. Blocks for as long as it takes.
     *
     * @param leaders who leads which partitions at the moment when it is asked
     * @throws IOException if it cannot be written, or a partition is not to be had; what was written is no backup then, and can be deleted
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
            try (Moment moment = Moment.hold(leaders)) {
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

    private void write(Moment moment, int partition, Storage target) throws IOException {
        List<CopiedFile> files = moment.files(partition);
        ReceivedCopy received = ReceivedCopy.begin(target, files);
        for (int file = 0; file < files.size(); file++) {
            long length = files.get(file).lengthBytes();
            for (long offset = 0; offset < length; ) {
                long startNs = System.nanoTime();
                int wanted = (int) Math.min(LogHolder.PIECE_BYTES, length - offset);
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
