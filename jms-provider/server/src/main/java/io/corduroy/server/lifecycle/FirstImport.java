package io.corduroy.server.lifecycle;

import io.corduroy.log.storage.Storage;
import io.corduroy.server.admin.AdminService;
import io.corduroy.server.admin.StartupImport;
import io.corduroy.server.cluster.DirectoryMark;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.config.Settings;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.Collections;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The import of {@code node.definitions} into a new cluster. The node with the lowest ID makes it, and any other that has started
 * empty waits for it, because a second import could undo what an administrator changes once a port is open. Later starts do not wait for a quorum,
 * because a node with closed ports could not be used to repair its cluster.
 */
public final class FirstImport {
    private static final Logger LOG = LoggerFactory.getLogger(FirstImport.class);
    private static final int POLL_MS = 100;

    /** The log partitions of a new cluster may still change their leaders. */
    private static final int ATTEMPTS = 5;

    private static final int RETRY_MS = 500;

    private FirstImport() {}

    /**
     * Blocks until the cluster has the definitions. A node with a new disk must not repeat the import, which would undo later changes.
     * Another node's open port shows that the import was complete, and so do enforced access rules, which it turns on last.
     */
    public static void runIfDue(
            StartupImport.Changes changes,
            AdminService administration,
            NodeMode mode,
            NodeConfig config,
            Storage directory)
            throws IOException {
        if (!DirectoryMark.DEFINITIONS_DUE.isIn(directory)) {
            return;
        }
        int importer = Collections.min(config.get(Settings.CLUSTER_NODES).keySet());
        LOG.info(
                "the ports open when all nodes of a new cluster run and node {} has imported node.definitions",
                importer);
        if (importer == mode.topology().node()) {
            importUnlessDone(changes, administration, mode);
        } else {
            while (mode.notReady().isPresent() || !mode.topology().haveOthersOpened()) {
                pause(POLL_MS);
            }
        }
        DirectoryMark.DEFINITIONS_DUE.clear(directory);
    }

    private static void importUnlessDone(StartupImport.Changes changes, AdminService administration, NodeMode mode)
            throws IOException {
        for (int attempt = 1; ; attempt++) {
            while (mode.notReady().isPresent()) {
                pause(POLL_MS);
            }
            if (mode.topology().haveOthersOpened()) {
                LOG.warn("this node does not import node.definitions, because another node has served clients already");
                return;
            }
            try {
                changes.apply(administration, true);
                return;
            } catch (IOException e) {
                if (attempt == ATTEMPTS) {
                    throw e;
                }
                LOG.info("repeating the import: {}", e.getMessage());
                pause(RETRY_MS);
            }
        }
    }

    private static void pause(int timeMs) throws InterruptedIOException {
        try {
            Thread.sleep(timeMs);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for the cluster to import node.definitions");
        }
    }
}
