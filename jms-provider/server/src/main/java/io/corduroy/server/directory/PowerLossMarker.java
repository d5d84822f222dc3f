package io.corduroy.server.directory;

import io.corduroy.log.LogRepair;
import io.corduroy.log.storage.DiskFullException;
import io.corduroy.log.storage.LogFile;
import io.corduroy.log.storage.Storage;
import io.corduroy.server.cluster.OfflineReplicas;
import io.corduroy.server.config.ConfigException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects a power loss on a node that acknowledges writes before their fsync ({@code log.durability=replicated}). Such
 * a node may lack records that it acknowledged, so it rejoins as if its disks were replaced and does not vote until it
 * has caught up ({@code cluster/replication/decisions/0002}). A standalone server treats the loss as a {@link
 * DirectoryRestorer}.
 *
 * <p>A marker file holds the kernel's boot ID. A clean shutdown fsyncs all logs and deletes it.
 */
public record PowerLossMarker(Storage storage, OfflineReplicas replicas) {
    private static final Logger LOG = LoggerFactory.getLogger(PowerLossMarker.class);
    private static final String FILE = "counts-on-power";
    private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");
    /** Replaces the boot ID after a disk failure, which may have lost any unsynced write. */
    private static final String BROKEN = "broken";

    private static final int MAX_BYTES = 64;

    /** Whether this system has a boot ID. */
    public static boolean isSupported() {
        return Files.isReadable(BOOT_ID);
    }

    /** Whether confirmed writes may have been lost since the last start. */
    boolean wasLost() throws IOException {
        return storage.list().contains(FILE) && !(isSupported() && read().equals(bootId()));
    }

    /** Revokes this node's voting rights if acknowledged writes may be lost. Call before opening any log. */
    public void revokeVotesIfLost() throws IOException {
        if (!wasLost()) {
            return;
        }
        LOG.warn("power loss or disk failure may have discarded acknowledged writes before their fsync"
                + " (log.durability=replicated); this node does not vote until it has caught up");
        SecureRandom random = new SecureRandom();
        replicas.renewDisks(() -> random.nextLong(1, Long.MAX_VALUE));
    }

    /**
     * Writes the marker if writes will be acknowledged before fsync, else deletes it. Existing data must be fsynced.
     */
    public void begin(boolean countsOnPower) throws IOException {
        if (countsOnPower) {
            write(bootId());
        } else {
            clear();
        }
    }

    /** Records a disk failure, which may have lost acknowledged writes. */
    public void markDiskFailure() {
        try {
            write(BROKEN);
        } catch (IOException e) {
            LOG.error(
                    "cannot record the disk failure in {}; restart this node with an empty directory",
                    storage.location(),
                    e);
        }
    }

    /** Records a shutdown, which is not clean if a partition has failed. Call after the last write. */
    public void end(boolean failed) {
        try {
            if (failed) {
                markDiskFailure();
            } else {
                end();
            }
        } catch (IOException e) {
            LOG.warn(
                    "fsync of {} failed; after a power loss this node assumes that confirmed writes are lost",
                    storage.location(),
                    e);
        }
    }

    /** Records a clean shutdown. Call after the last write. */
    void end() throws IOException {
        if (storage.list().contains(FILE) && !read().equals(BROKEN)) {
            replicas.fsyncAll();
            clear();
        }
    }

    private static String bootId() throws IOException {
        if (!isSupported()) {
            throw new ConfigException(
                    "log.durability=replicated needs " + BOOT_ID + " to detect power loss; use fsync on this system");
        }
        return Files.readString(BOOT_ID).strip();
    }

    private String read() throws IOException {
        try (LogFile file = storage.open(FILE)) {
            ByteBuffer bytes = ByteBuffer.allocate((int) Math.min(file.size(), MAX_BYTES));
            file.read(0, bytes);
            return StandardCharsets.US_ASCII.decode(bytes.flip()).toString();
        }
    }

    private void write(String text) throws IOException {
        ByteBuffer bytes = StandardCharsets.US_ASCII.encode(text);
        try {
            storage.replace(FILE, bytes);
        } catch (DiskFullException full) { // a node that does not start cannot free any space
            LogRepair.releaseReserve(NodeLogs.durable(storage, 1));
            storage.replace(FILE, bytes);
        }
    }

    private void clear() throws IOException {
        storage.delete(FILE);
        storage.fsyncDirectory();
    }
}
