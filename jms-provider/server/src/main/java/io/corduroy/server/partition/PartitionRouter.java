package io.corduroy.server.partition;

import io.corduroy.broker.PartitionMessage;
import io.corduroy.broker.port.Forwarder;
import io.corduroy.metadata.PartitionCounts;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.destination.MetadataImage;
import io.corduroy.server.access.NodeAccess;
import io.corduroy.server.disk.DiskWatch;
import io.corduroy.server.metrics.Stalls;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The partition router: delivers messages between partitions, on this node or to the target's leader. A message to a
 * partition that is not running is dropped; the sender retries. It also holds what a node's partitions share: the
 * partition counts, the access limits and the backup writer. Any thread.
 */
public final class PartitionRouter {
    private final AtomicReferenceArray<PartitionRunner> byNumber;
    private final Optional<BackupWriter> backups;
    private final LogHolder ownLogs;
    private final DiskWatch disk = new DiskWatch();
    private final Stalls stalls = new Stalls();
    private final NodeAccess access = new NodeAccess();
    private final NodeFence fence = new NodeFence();
    private final MirrorBudget mirrorBudget = new MirrorBudget();

    /** Partitions start before the node can forward; their requests wait for this. */
    final CompletableFuture<Forwarder> forwarder = new CompletableFuture<>();

    private volatile PartitionCounts counts;
    private volatile Supplier<Map<AdminColumn, String>> nodeCells = Map::of;
    private volatile Elsewhere elsewhere = (partition, message) -> false;

    /** The remote route: reaches partitions that other nodes lead. */
    public interface Elsewhere {
        /** Forwards a message; returns false if this node leads the partition. */
        boolean tell(int partition, PartitionMessage message);

        /** The remote leader of a partition, for a backup; empty if this node leads or no leader is known. */
        default Optional<LogHolder> leaderOf(int partition) {
            return Optional.empty();
        }
    }

    /**
     * Creates a router without partitions.
     *
     * @param partitions the original partition count
     * @param backups the backup writer; empty without a disk
     */
    public PartitionRouter(int partitions, Optional<BackupWriter> backups) {
        this.backups = backups;
        counts = PartitionCounts.of(partitions);
        byNumber = new AtomicReferenceArray<>(Math.max(partitions, PartitionCounts.MAX) + 1);
        ownLogs = new LocalPinnedLogs(this::local, this::counts);
    }

    /** The watch of the node's disk. */
    public DiskWatch disk() {
        return disk;
    }

    /** The delays of all partitions. */
    public Stalls stalls() {
        return stalls;
    }

    /** Sets the source of the cells of {@code node.stat} that describe the whole node. It is called on a partition's loop. */
    public void describeNodeBy(Supplier<Map<AdminColumn, String>> cells) {
        nodeCells = cells;
    }

    Map<AdminColumn, String> nodeCells() {
        return nodeCells.get();
    }

    /** Sets the route to other cluster nodes. */
    public void speakTo(Elsewhere others) {
        elsewhere = others;
    }

    /** The home partition of a destination. */
    int partitionOf(DestinationName destination) {
        return MetadataImage.partitionOf(destination, counts.hashModulus());
    }

    /** The partition counts as this node knows them. */
    public PartitionCounts counts() {
        return counts;
    }

    /** Raises the partition counts. */
    public synchronized void grow(PartitionCounts newer) {
        counts = counts.merge(newer);
    }

    /** The superusers and limits that the partitions of this node share. */
    public NodeAccess access() {
        return access;
    }

    /** Whether the node refuses clients for a switch to a mirror. */
    public NodeFence fence() {
        return fence;
    }

    /** How much log the partitions keep for mirrors. */
    public MirrorBudget mirrorBudget() {
        return mirrorBudget;
    }

    private @Nullable PartitionRunner local(int partition) {
        return partition > 0 && partition < byNumber.length() ? byNumber.get(partition) : null;
    }

    void enter(PartitionRunner partition) {
        byNumber.set(partition.number(), partition);
    }

    void tell(int partition, PartitionMessage message) {
        if (!elsewhere.tell(partition, message)) {
            hear(partition, message);
        }
    }

    /** Delivers a message to a local partition. */
    public void hear(int partition, PartitionMessage message) {
        PartitionRunner addressee = local(partition);
        if (addressee != null) {
            addressee.onPartitionMessage(message);
        }
    }

    /** Backs up all partitions into a new directory. Blocks. */
    BackupWriter.Written backUp(String label) throws IOException {
        if (backups.isEmpty()) {
            throw new IOException("cannot back up an in-memory node: it has no data directory");
        }
        return backups.get().write(label, this::leaders, this::counts);
    }

    LogHolder leaderOf(int partition) {
        return elsewhere.leaderOf(partition).orElse(ownLogs);
    }

    Map<LogHolder, List<Integer>> leaders() {
        Map<LogHolder, List<Integer>> leaders = new LinkedHashMap<>();
        for (int number = 1; number <= counts.created(); number++) {
            leaders.computeIfAbsent(leaderOf(number), leader -> new ArrayList<>())
                    .add(number);
        }
        return leaders;
    }

    /** The logs that this node leads, for backups that other nodes write. */
    public LogHolder ownLogs() {
        return ownLogs;
    }

    /** Sets what carries messages between partitions. */
    public void forwardWith(Forwarder started) {
        forwarder.complete(started);
    }
}
