package io.corduroy.server.lifecycle;

import io.corduroy.log.storage.Storage;
import io.corduroy.server.admin.AdminService;
import io.corduroy.server.admin.StartupImport;
import io.corduroy.server.cluster.DirectoryMark;
import java.io.IOException;
import java.io.InterruptedIOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The import of {@code node.definitions} by a cluster node, once, after it has started empty. Later starts do not wait for a quorum,
 * because a node with closed ports could not be used to repair its cluster.
 */
public final class FirstImport {
    private static final Logger LOG = LoggerFactory.getLogger(FirstImport.class);
    private static final int POLL_MS = 100;

    /** The other nodes make the same changes at the same time, and the log partitions may have no leaders yet. */
    private static final int ATTEMPTS = 5;

    private static final int RETRY_MS = 500;

    private FirstImport() {}

    /**
     * Blocks until the cluster has the definitions. A node with a new disk must not repeat the import, which would undo later changes.
     * Another node's open port shows that the import was complete, and so do enforced access rules, which it turns on last.
     */
    public static void runIfDue(
            StartupImport.Changes changes, AdminService administration, NodeMode mode, Storage directory)
            throws IOException {
        if (!DirectoryMark.DEFINITIONS_DUE.isIn(directory)) {
            return;
        }
        LOG.info("waiting for the other nodes; the ports open when the cluster has imported node.definitions");
        for (int attempt = 1; ; attempt++) {
            while (mode.notReady().isPresent()) {
                pause(POLL_MS);
            }
            try {
                if (mode.topology().haveOthersOpened()) {
                    LOG.info("this node does not import node.definitions, because its cluster serves clients already");
                } else {
                    changes.apply(administration, true);
                }
                DirectoryMark.DEFINITIONS_DUE.clear(directory);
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
