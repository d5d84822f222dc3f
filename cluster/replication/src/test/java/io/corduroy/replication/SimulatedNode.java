package io.corduroy.replication;

import io.corduroy.log.Admission;
import io.corduroy.log.CheckpointTask;
import io.corduroy.log.Durability;
import io.corduroy.log.FlushTask;
import io.corduroy.log.LogConfig;
import io.corduroy.log.LogExtent;
import io.corduroy.log.MaintenanceTask;
import io.corduroy.log.OpenedLog;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.ReadTask;
import io.corduroy.log.ReceivedCopy;
import io.corduroy.log.RecordBatch;
import io.corduroy.log.SegmentInfo;
import io.corduroy.log.sim.SimulatedDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One node: a disk that loses unsynced writes, a slightly wrong clock, and the owner of a replica's log. */
final class SimulatedNode implements ReplicaOutbox {
    /** The replicas according to the metadata. */
    List<Integer> assigned = List.of();

    static final LogConfig LOG = LogConfig.durable()
            .withMaxBatchBytes(512, 1024)
            .withSegmentBytes(16_384, 8192)
            .withSpares(2, 2, 2048)
            .withCacheBytes(4096, 4096);

    private static final int FLUSHES_PER_FSYNC = 20;

    final int number;
    private final NodeEnvironment cluster;
    private SimulatedDisk disk;
    private final Membership first;

    private StoredVote durableVote;
    private boolean hasLostDisk;
    private int readCount;
    private long savedByNs;
    private long slowUntilNs;
    private int incarnation;
    private @Nullable PartitionLog log;
    private @Nullable LogHistory history;
    private @Nullable Replica replica;
    private long judgedPosition;
    private boolean checkpointing;
    private @Nullable ReceivedCopy received;
    private int copies;
    private int flushes;
    private boolean holdsMaintenance;

    SimulatedNode(int number, NodeEnvironment cluster, Membership first, long seed) {
        this.number = number;
        this.cluster = cluster;
        this.first = first;
        disk = new SimulatedDisk(seed);
        durableVote = StoredVote.first(seed);
    }

    // Life

    void start() {
        try {
            if (received != null) {
                received.install();
                received = null;
                copies++;
            }
            OpenedLog opened = PartitionLog.openReplica(disk.storage(), cluster.logConfig());
            LogHistory[] found = {LogHistory.begin(first)};
            opened.restore(entry -> found[0] = LogHistory.decode(entry));
            PartitionLog recovered = opened.log();
            judgedPosition = recovered.appliedPosition();
            opened.inspect(found[0]::add);
            log = recovered;
            history = found[0];
            replica = new Replica(
                    number, cluster.config(), cluster.rules(), recovered, found[0], durableVote, this, clockNs());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    boolean isUp() {
        return replica != null;
    }

    /** The process dies, or the machine loses its power. */
    void stop(boolean powerCut) {
        forget();
        if (powerCut) {
            disk.powerCut();
        } else {
            disk.kill();
        }
    }

    private void forget() {
        incarnation++;
        received = null;
        replica = null;
        log = null;
        checkpointing = false;
    }

    /** The process dies, and its last batch is damaged so that recovery takes it for a torn write. */
    void stopWithDamagedTail() {
        stopWithDamagedBatches(endPosition());
    }

    /** The process dies, and everything from a position of the last segment on reads as zeros. */
    void stopWithErasedTail(long position) {
        LogExtent last = log().extents().get(log().extents().size() - 1);
        stop(false);
        byte[] bytes = disk.bytes("/" + last.file());
        for (long bit = (position - last.startPosition()) * 8; bit < bytes.length * 8L; bit++) {
            if ((bytes[(int) (bit / 8)] & 1 << (bit % 8)) != 0) {
                disk.flipBit("/" + last.file(), bit);
            }
        }
    }

    /** The process dies, and the batches that end at these positions of the last segment are damaged. */
    void stopWithDamagedBatches(long... ends) {
        LogExtent last = log().extents().get(log().extents().size() - 1);
        stop(false);
        for (long end : ends) {
            for (int bit = 1; bit <= 8; bit++) {
                disk.flipBit("/" + last.file(), (end - last.startPosition()) * 8 - bit);
            }
        }
    }

    /** The power fails after a few bytes of the next batch have reached the device. */
    void stopWithTornWrite() {
        long end = endPosition();
        LogExtent last = log().extents().get(log().extents().size() - 1);
        stop(true);
        for (int bit = 0; bit < 64; bit += 3) {
            disk.flipBit("/" + last.file(), (end - last.startPosition()) * 8 + bit);
        }
    }

    /** The machine is repaired, and has a new disk. */
    void loseDisk() {
        stop(true);
        long seed = cluster.newDisk(number);
        disk = new SimulatedDisk(seed);
        durableVote = StoredVote.first(seed);
        hasLostDisk = true;
    }

    /** Something else takes what room there is. */
    void fillDisk() {
        disk.setCapacityBytes(disk.usedBytes());
    }

    /** Loses unsynced writes that the node has acknowledged, so it returns with a new disk ID. */
    void losePower() {
        stop(true);
        durableVote = new StoredVote(cluster.newDisk(number), durableVote.epoch(), 0);
        hasLostDisk = true;
    }

    /** The number of its disk. */
    long disk() {
        return durableVote.disk();
    }

    /** Whether this leader and enough others keep their votes when one more loses its disk. */
    boolean canSpare(SimulatedNode victim, List<SimulatedNode> nodes) {
        LogHistory known = Objects.requireNonNull(history);
        Membership now = known.membership();
        return known.membershipPosition() <= replica().commitPosition()
                && now.isVoter(victim.number)
                && 2 * (1 + votesLost(victim, nodes)) < now.voters().size();
    }

    /** How many voters, besides one, came back with another disk and have no vote yet. */
    long votesLost(SimulatedNode besides, List<SimulatedNode> nodes) {
        Membership now = Objects.requireNonNull(history).membership();
        return now.voters().stream()
                .map(nodes::get)
                .filter(voter ->
                        voter != besides && voter.hasLostDisk && !now.isVoter(voter.number, voter.durableVote.disk()))
                .count();
    }

    Replica replica() {
        return Objects.requireNonNull(replica);
    }

    PartitionLog log() {
        return Objects.requireNonNull(log);
    }

    long clockNs() {
        return cluster.clockNs(number);
    }

    /** Runs something later, unless the node has died meanwhile. */
    private void later(long delayNs, Object work, Runnable action) {
        int mine = incarnation;
        cluster.schedule(delayNs, work, () -> {
            if (mine == incarnation && isUp()) {
                action.run();
                settle();
            }
        });
    }

    void receive(int from, PeerMessage message) {
        if (isUp()) {
            replica().onMessage(from, message, clockNs());
            settle();
        }
    }

    void tick() {
        if (isUp()) {
            replica().onTick(clockNs());
            cluster.wished()
                    .filter(wished -> isUp())
                    .ifPresent(wished ->
                            replica().moveTowards(wished, wished.voters().get(0), clockNs()));
            settle();
        }
    }

    /** Whatever the disk has to do takes until then. */
    void slowDown(long durationNs) {
        slowUntilNs = cluster.nowNs() + durationNs;
    }

    private long diskDelayNs() {
        return Math.max(slowUntilNs - cluster.nowNs(), cluster.diskDelayNs());
    }

    // What an owner does

    /** Appends if it may; whatever is appended has another text. */
    void append(String text, int bytes) {
        if (isUp() && replica().isServing(clockNs()) && log().admission() == Admission.OPEN) {
            ByteBuffer head = ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
            Durability durability = cluster.config().acknowledgesWritten() ? Durability.WRITTEN : Durability.FSYNCED;
            log().append(cluster.nowNs() / 1_000_000, head, ByteBuffer.allocate(bytes), durability);
            settle();
        }
    }

    void settle() {
        if (!isUp()) {
            return; // its log is being replaced
        }
        boolean fsyncDue = cluster.config().acknowledgesWritten() && ++flushes % FLUSHES_PER_FSYNC == 0;
        FlushTask task = fsyncDue ? log().takeFsyncFlush() : log().takeFlush();
        replica().onAppended(clockNs());
        if (task != null) {
            runLater(task);
        }
        apply();
        maintain();
    }

    private void runLater(FlushTask task) {
        boolean early = cluster.isDiskAhead();
        FlushTask.Result[] result = {early ? run(task) : null};
        later(diskDelayNs(), task, () -> {
            log().onFlushed(result[0] == null ? run(task) : result[0]);
            replica().onFlushed(clockNs());
        });
    }

    private static FlushTask.Result run(FlushTask task) {
        try {
            return task.run();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void apply() {
        while (judgedPosition < replica().commitPosition()) {
            RecordBatch batch = batch(judgedPosition);
            cluster.onCommitted(number, replica().epoch(), batch);
            judgedPosition = batch.endPosition();
        }
        while (log().appliedPosition() < Math.min(judgedPosition, log().writtenPosition())) {
            RecordBatch batch = batch(log().appliedPosition());
            log().onApplied(batch);
            if (!cluster.isDeleting()) {
                log().live().add(batch.position());
            }
        }
    }

    private RecordBatch batch(long position) {
        RecordBatch cached = log().reader().cached(position);
        if (cached != null) {
            return cached;
        }
        ReadTask task = log().reader().read(position, 1);
        ReadTask.Result result = run(task);
        log().reader().onRead(result);
        return result.batches().get(0);
    }

    /** All that is in its log. */
    List<RecordBatch> batches() {
        List<RecordBatch> batches = new ArrayList<>();
        for (long next = 0; next < log().sealedPosition(); ) {
            RecordBatch batch = batch(next);
            batches.add(batch);
            next = batch.endPosition();
        }
        return batches;
    }

    private static ReadTask.Result run(ReadTask task) {
        try {
            return task.run();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** While it is held, no segment is prepared. */
    void holdMaintenance(boolean held) {
        holdsMaintenance = held;
        maintain();
        settle();
    }

    private void maintain() {
        if (holdsMaintenance) {
            return;
        }
        for (MaintenanceTask task = log().takeMaintenance(0); task != null; task = log().takeMaintenance(0)) {
            log().onMaintained(task.run());
        }
    }

    void checkpoint() {
        if (!isUp() || checkpointing) {
            return;
        }
        ByteBuffer kept = Objects.requireNonNull(history).encode(log().appliedPosition(), firstPosition());
        CheckpointTask task = log().checkpoint(sink -> sink.write(kept));
        if (task != null) {
            checkpointing = true;
            CheckpointTask.Result result = task.run();
            later(diskDelayNs(), task, () -> {
                checkpointing = false;
                log().onCheckpointed(result);
            });
        }
    }

    /** Where the oldest segment begins. */
    long firstPosition() {
        List<SegmentInfo> segments = log().segments();
        return segments.isEmpty() ? 0 : segments.get(0).basePosition();
    }

    /** How often it has taken over the whole log of another node. */
    int copies() {
        return copies;
    }

    // Outbox

    @Override
    public void send(int node, PeerMessage message) {
        cluster.send(number, node, message);
    }

    @Override
    public void save(StoredVote vote) {
        savedByNs = Math.max(savedByNs + 1, cluster.nowNs() + diskDelayNs()); // one after the other
        later(savedByNs - cluster.nowNs(), vote, () -> {
            durableVote = vote;
            replica().onSaved(vote, clockNs());
        });
    }

    int readCount() {
        return readCount;
    }

    @Override
    public void read(ReadTask task) {
        readCount++;
        later(diskDelayNs(), task, () -> {
            try {
                log().reader().onRead(task.run());
            } catch (IOException e) {
                log().reader().onReadFailed(task); // truncated meanwhile
            }
            replica().onRead(task, clockNs());
        });
    }

    @Override
    public void run(DiskWork work) {
        later(diskDelayNs(), work, () -> work.run().run());
    }

    @Override
    public void replace(ReceivedCopy copy) {
        forget();
        received = copy;
        cluster.startLater(this, diskDelayNs());
    }

    @Override
    public void onOutdated(long votedEpoch) {
        cluster.onOutdated(votedEpoch);
    }

    @Override
    public Optional<List<Integer>> assignedReplicas() {
        return Optional.of(assigned);
    }

    @Override
    public void onBetter(int node) {
        cluster.onBetter(node);
    }

    String describe() {
        return "node " + number
                + (isUp()
                        ? " epoch " + replica().epoch() + " leader " + replica().leader(clockNs()) + " commit "
                                + replica().commitPosition() + " end " + endPosition() + " "
                                + replica().membership()
                        : " down");
    }

    /** What a power cut would leave of it. */
    List<RecordBatch> durableBatches() {
        return batches().stream()
                .filter(batch -> batch.endPosition() <= log().fsyncedPosition())
                .toList();
    }

    /** Whether the log has something that no flush has taken yet. */
    boolean hasOpenBatch() {
        return log().endPosition() > log().sealedPosition();
    }

    /** Where its log ends. */
    long endPosition() {
        return log().endPosition();
    }
}
