package io.corduroy.server.offline;

import io.corduroy.log.storage.FileStorage;
import io.corduroy.log.storage.Storage;
import io.corduroy.metadata.ClusterImage;
import io.corduroy.server.cluster.DirectoryMark;
import io.corduroy.server.cluster.OfflineReplicas;
import io.corduroy.server.config.ConfigException;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.directory.DirectoryRestorer;
import io.corduroy.server.directory.FormerCluster;
import io.corduroy.server.directory.NodeIdentity;
import io.corduroy.server.directory.NodeIdentity.Kind;
import io.corduroy.server.directory.NodeLogs;
import io.corduroy.server.directory.PowerLossMarker;
import io.corduroy.server.lifecycle.FenceMarker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;

/**
 * Offline operator actions on a data directory: founding a cluster from it, recovering a cluster from it, or making it
 * standalone. Blocks on the disk; not thread-safe.
 *
 * <p>After an interrupted action, no server starts on the directory until the action is repeated.
 */
public final class OfflineNode implements AutoCloseable {
    final Storage storage;
    final NodeConfig config;
    private NodeIdentity identity;
    private final OfflineReplicas replicas;

    private OfflineNode(Storage storage, NodeIdentity identity, NodeConfig config) {
        this.storage = storage;
        this.config = config;
        this.identity = identity;
        replicas = new OfflineReplicas(
                storage, identity.node(), () -> this.identity.counts(), NodeLogs.durableLog(config));
    }

    /**
     * Opens and locks a data directory.
     *
     * @param config names the directory
     * @throws ConfigException if it is not a data directory
     * @throws io.corduroy.log.storage.DirectoryLockedException if a server uses it
     * @throws IOException if it cannot be read and written
     */
    public static OfflineNode open(NodeConfig config) throws IOException {
        Path directory = config.dataDirectory().orElseThrow(() -> new ConfigException("--data DIR is missing"));
        if (!Files.isRegularFile(directory.resolve(NodeIdentity.FILE))) {
            throw new ConfigException(directory + ": not a Corduroy data directory");
        }
        Storage storage = FileStorage.open(directory);
        try {
            NodeIdentity identity = NodeIdentity.read(storage);
            identity.requireNoMirror(storage);
            DirectoryRestorer.markIfOlderBackup(config, identity, storage);
            return new OfflineNode(storage, identity, config);
        } catch (IOException | RuntimeException e) {
            storage.close();
            throw e;
        }
    }

    /** The node ID. */
    public int node() {
        return identity.node();
    }

    /** The directory's location. */
    public String location() {
        return storage.location();
    }

    /** Describes the local replica of each partition. */
    public List<OfflineReplicas.Copy> look() throws IOException {
        return replicas.look();
    }

    /**
     * Makes a standalone node, a backup or the result of a split the first member of a cluster, keeping its data.
     *
     * @param replace whether the nodes of the cluster that wrote the backup have to stop when they reach the new one. After
     *     {@link #leaveCluster} they always do
     * @return whether the data comes from a cluster that is not replaced
     * @throws ConfigException if it already belongs to a cluster
     */
    public boolean foundCluster(boolean replace) throws IOException {
        if (identity.kind() == Kind.MEMBER || replicas.areOfCluster()) {
            throw new ConfigException(storage.location() + " already belongs to a cluster node. If its other nodes"
                    + " are permanently lost, see \"corduroy cluster recover --help\"");
        }
        Optional<FormerCluster> former = FormerCluster.read(storage);
        if (replace && former.isEmpty()) {
            throw new ConfigException(storage.location()
                    + " does not name a cluster to replace: a standalone server wrote it, or a release before 0.7.0."
                    + " Omit --replace, and make sure that no former node starts on its old directory");
        }
        Optional<FormerCluster> replaced = former.filter(each -> replace || each.ended());
        DirectoryRestorer.completeIfDue(config, identity, storage);
        claim(replaced.map(FormerCluster::id).orElse(0L));
        return former.isPresent() && replaced.isEmpty();
    }

    /**
     * Declares a standalone server's directory to be an earlier copy, so that its next start refuses the clients from
     * before. A backup needs no such step.
     *
     * @throws ConfigException if it belongs to a cluster
     */
    public void markRestored() throws IOException {
        if (identity.kind() != Kind.STANDALONE || replicas.areOfCluster()) {
            throw new ConfigException(
                    storage.location() + " belongs to a cluster node. To restore from earlier copies of"
                            + " its directories, see \"corduroy cluster recover --help\"");
        }
        DirectoryRestorer.mark(storage);
    }

    /** Makes the next start refuse clients and fence the whole site. */
    public void fence() throws IOException {
        FenceMarker.mark(storage);
    }

    /**
     * Makes this node the cluster's only member. Confirmed data that is in none of the directories is lost.
     *
     * @param others the other surviving directories; this node takes the best replica of each partition
     * @throws ConfigException as {@link #requireOfCluster(List)}
     */
    public void recoverCluster(List<OfflineNode> others) throws IOException {
        takeBest(others);
        claim(0);
    }

    /**
     * Makes a cluster's last surviving node standalone, keeping the surviving data.
     *
     * @param others as for {@link #recoverCluster}
     * @throws ConfigException as {@link #requireOfCluster(List)}
     */
    public void leaveCluster(List<OfflineNode> others) throws IOException {
        takeBest(others);
        new FormerCluster(replicas.clusterId(), true).write(storage);
        replicas.forgetCluster();
        DirectoryMark.SUPERSEDED.clear(storage);
        identity.as(Kind.STANDALONE).write(storage);
    }

    private void takeBest(List<OfflineNode> others) throws IOException {
        requireOfCluster(others);
        identity = identity.with(replicas.newestCounts());
        for (OfflineNode other : others) { // this node may have been offline when partitions were added
            identity = identity.with(identity.counts().merge(other.replicas.newestCounts()));
        }
        identity.as(Kind.UNDECIDED).write(storage);
        replicas.takeBest(others.stream().map(other -> other.replicas).toList());
        DirectoryRestorer.complete(config, identity, storage);
    }

    /**
     * Refuses a directory that was never a member's, and others that do not belong to the same cluster.
     *
     * @throws ConfigException with the directory in question
     */
    public void requireOfCluster(List<OfflineNode> others) throws IOException {
        requireOfCluster();
        long id = replicas.clusterId();
        for (OfflineNode other : others) {
            other.requireOfCluster();
            if (other.identity.kind() == Kind.UNDECIDED) {
                throw new ConfigException("\"corduroy cluster recover\" was interrupted while it changed "
                        + other.location() + ": run it again for that one, or leave it out");
            }
            if (other.identity.counts().hashModulus() != identity.counts().hashModulus()
                    || !ClusterImage.areRelated(id, other.replicas.clusterId())) {
                throw new ConfigException(
                        other.location() + " belongs to another cluster than " + location() + ": leave it out");
            }
        }
    }

    private void requireOfCluster() throws IOException {
        if (identity.kind() == Kind.STANDALONE && !replicas.areOfCluster()) {
            throw new ConfigException(
                    storage.location() + " was written by a standalone node and needs no recovery: start it"
                            + " as it is, or see \"corduroy cluster found --help\"");
        }
    }

    private void claim(long replaced) throws IOException {
        SecureRandom random = new SecureRandom();
        identity.as(Kind.UNDECIDED).write(storage);
        replicas.claim(() -> random.nextLong(1, Long.MAX_VALUE), replaced);
        new PowerLossMarker(storage, replicas).begin(false); // the surviving data is fsynced and authoritative
        DirectoryMark.SUPERSEDED.clear(storage);
        identity.as(Kind.MEMBER).write(storage);
        FormerCluster.forget(storage);
    }

    /**
     * Refuses a standalone start on a cluster member's directory, and vice versa: the same positions would hold
     * different messages on different replicas, undetected.
     *
     * @throws ConfigException if the configuration does not match the directory's kind
     */
    public static void requireKind(NodeConfig config, NodeIdentity identity, Storage storage) throws IOException {
        String data = storage.location();
        if (identity.kind() == Kind.UNDECIDED) {
            throw new ConfigException("\"corduroy cluster found\" or \"recover\" was interrupted while it changed "
                    + data + ": run it again");
        }
        if (config.isStandalone() && identity.kind() == Kind.MEMBER) {
            throw new ConfigException(data + " belongs to a cluster node: set cluster.nodes."
                    + " If the others are permanently lost, see \"corduroy cluster recover --help\"");
        }
        if (DirectoryMark.SUPERSEDED.isIn(storage)) {
            throw new ConfigException(data
                    + " is obsolete: its cluster was recovered without this node, or replaced after a split or a restore."
                    + " Start with an empty directory to rejoin. Only if the newer cluster was given up, delete the file \""
                    + DirectoryMark.SUPERSEDED.file() + "\" there");
        }
        if (!config.isStandalone() && identity.kind() == Kind.STANDALONE) {
            OfflineReplicas replicas = NodeLogs.offlineReplicas(storage, identity, config);
            if (replicas.areAny() && !replicas.areOfCluster()) {
                throw new ConfigException(data
                        + " was written by a standalone node. To create a cluster from its data, run"
                        + " \"corduroy cluster found --data " + data + "\", for this node only. To join others, start"
                        + " with an empty directory");
            }
            identity.as(Kind.MEMBER).write(storage); // written by an earlier version, or empty
        }
    }

    /** Unlocks the directory. */
    @Override
    public void close() throws IOException {
        storage.close();
    }
}
