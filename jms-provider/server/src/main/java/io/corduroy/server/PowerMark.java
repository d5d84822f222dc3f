package io.corduroy.server;

import io.corduroy.log.storage.LogFile;
import io.corduroy.log.storage.Storage;
import io.corduroy.server.cluster.ReplicasAtRest;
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
 * Knows whether a machine has lost its power while others counted on what this node had written and not forced ({@code log.durability=replicated}). Then the node has vouched for what it lacks, and comes back as one
 * with other disks: without votes until it has everything ({@code cluster/replication/decisions/0002}).
 *
 * <p>A standalone server that confirms before the fsync treats such a loss as a {@link Restoration}.
 *
 * <p>For that the directory has a file with the number that the system has given to its present start. An orderly end forces everything and deletes it.
 */
final class PowerMark {
    private static final Logger LOG = LoggerFactory.getLogger(PowerMark.class);
    private static final String FILE = "counts-on-power";
    private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");
    /** Instead of a start: a disk has failed, and nobody knows what it has kept. */
    private static final String BROKEN = "broken";

    private static final int MAX_BYTES = 64;

    private final Storage storage;
    private final ReplicasAtRest replicas;

    PowerMark(Storage storage, ReplicasAtRest replicas) {
        this.storage = storage;
        this.replicas = replicas;
    }

    /** Whether this system tells its starts apart. */
    static boolean isSupported() {
        return Files.isReadable(BOOT_ID);
    }

    /** Whether confirmed writes may have been lost since the last start. */
    boolean wasLost() throws IOException {
        return storage.list().contains(FILE) && !(isSupported() && read().equals(bootId()));
    }

    /** Before any log is opened: gives up the votes if they may rest on what is lost. */
    void look() throws IOException {
        if (!wasLost()) {
            return;
        }
        LOG.warn("power loss or disk failure may have discarded acknowledged writes before their fsync"
                + " (log.durability=replicated); this node does not vote until it has caught up");
        SecureRandom random = new SecureRandom();
        replicas.renewDisks(() -> random.nextLong(1, Long.MAX_VALUE));
    }

    /** Others count on what is written from now on, or only on what is forced; what was found is forced by now. */
    void begin(boolean countsOnPower) throws IOException {
        if (countsOnPower) {
            write(bootId());
        } else {
            clear();
        }
    }

    /** A disk has failed: what it was told to keep may be gone. */
    void breakOff() {
        try {
            write(BROKEN);
        } catch (IOException e) {
            LOG.error(
                    "cannot record the disk failure in {}; restart this node with an empty directory",
                    storage.location(),
                    e);
        }
    }

    /** An orderly end, when nothing is written any more. */
    void end() throws IOException {
        if (storage.list().contains(FILE) && !read().equals(BROKEN)) {
            replicas.forceAll();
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
        storage.replace(FILE, ByteBuffer.wrap(text.getBytes(StandardCharsets.US_ASCII)));
    }

    private void clear() throws IOException {
        storage.delete(FILE);
        storage.forceDirectory();
    }
}
