package io.corduroy.server.directory;

import io.corduroy.broker.BrokerConfig;
import io.corduroy.broker.storage.IncompleteBranches;
import io.corduroy.broker.storage.RestoredLog;
import io.corduroy.log.OpenedLog;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.storage.FileStorage;
import io.corduroy.log.storage.Storage;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.heap.PartitionHeap;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Turns an earlier copy of a data directory into one that may serve clients. A marker file says that this is due, and
 * is deleted once every log has recorded the restore. Blocks on the disk.
 */
public final class DirectoryRestorer {
    static final String MARKER = "restore-pending";

    private static final Logger LOG = LoggerFactory.getLogger(DirectoryRestorer.class);
    private static final String MARKER_TEXT =
            "This directory is an earlier copy. The first start records that in its logs and deletes this file.\n";

    private DirectoryRestorer() {}

    public static void mark(Storage directory) throws IOException {
        directory.replace(MARKER, ByteBuffer.wrap(MARKER_TEXT.getBytes(StandardCharsets.US_ASCII)));
    }

    /**
     * Releases before cluster level 3 do not mark their backups. But a backup has no directories for transient logs,
     * which every start creates; so call this before anything opens one.
     */
    public static void markIfOlderBackup(NodeConfig config, NodeIdentity identity, Storage storage) throws IOException {
        if (identity.kind() == NodeIdentity.Kind.STANDALONE
                && config.dataDirectory()
                        .filter(DirectoryRestorer::wasNeverStarted)
                        .isPresent()) {
            mark(storage);
        }
    }

    private static boolean wasNeverStarted(Path directory) {
        return Files.isDirectory(directory.resolve("partition-1")) && Files.notExists(directory.resolve("transient-1"));
    }

    /** For a standalone server's directory. A power loss before the fsync of confirmed writes leaves an earlier copy too. */
    public static void completeIfDue(NodeConfig config, NodeIdentity identity, Storage storage) throws IOException {
        if (storage.list().contains(MARKER)) {
            complete(config, identity, storage);
        } else if (new PowerLossMarker(storage, NodeLogs.offlineReplicas(storage, identity, config)).wasLost()) {
            complete(config, identity, storage, true);
        }
    }

    /** Also creates the logs that are missing, so that they refuse their former clients too. */
    public static void complete(NodeConfig config, NodeIdentity identity, Storage storage) throws IOException {
        complete(config, identity, storage, false);
    }

    private static void complete(NodeConfig config, NodeIdentity identity, Storage storage, boolean afterPowerLoss)
            throws IOException {
        // After a power loss or the loss of a quorum the logs end at different moments, so a missing part may have
        // committed.
        IncompleteBranches incomplete =
                storage.list().contains(MARKER) ? incompleteBranches(config, identity, storage) : null;
        for (int partition = 1; partition <= identity.counts().created(); partition++) {
            OpenedLog opened = PartitionLog.open(NodeLogs.durable(storage, partition), NodeLogs.durableLog(config));
            try {
                if (afterPowerLoss) {
                    RestoredLog.appendAfterPowerLoss(opened, System.currentTimeMillis());
                } else {
                    RestoredLog.append(
                            opened,
                            incomplete == null ? List.of() : incomplete.of(partition),
                            System.currentTimeMillis());
                }
            } finally {
                opened.log().close();
            }
            NodeLogs.transients(storage, partition); // no longer looks like a backup
        }
        if (storage.list().contains(MARKER)) {
            config.dataDirectory().ifPresent(DirectoryRestorer::restrictToOwner);
        }
        storage.delete(MARKER);
        storage.fsyncDirectory();
        LOG.info("restore recorded; earlier connections will be refused: directory={}", storage.location());
    }

    private static IncompleteBranches incompleteBranches(NodeConfig config, NodeIdentity identity, Storage storage)
            throws IOException {
        BrokerConfig broker = NodeLogs.broker(PartitionHeap.fit(config, 1));
        IncompleteBranches branches = new IncompleteBranches();
        for (int partition = 1; partition <= identity.counts().created(); partition++) {
            OpenedLog opened = PartitionLog.open(NodeLogs.durable(storage, partition), NodeLogs.durableLog(config));
            try {
                branches.add(RestoredLog.read(partition, opened, broker.laneMemoryBytes(), broker.entriesPerChunk()));
            } finally {
                opened.log().close();
            }
        }
        branches.warnOfSuspects();
        return branches;
    }

    /** A copy has whatever mode the tool that made it chose. */
    private static void restrictToOwner(Path directory) {
        try {
            FileStorage.restrictToOwner(directory);
        } catch (IOException e) {
            LOG.warn("other accounts may be able to read the restored directory {}: {}", directory, e.toString());
        }
    }
}
