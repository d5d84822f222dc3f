package io.corduroy.server.cluster;

import io.corduroy.log.LogRepair;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.ReceivedCopy;
import io.corduroy.log.storage.Storage;
import io.corduroy.replication.PeerMessage;
import io.corduroy.replication.QuorumWitness;
import io.corduroy.replication.Replica;
import io.corduroy.replication.ReplicaConfig;
import io.corduroy.server.cluster.ClusterHealth.ReplicaHealth;
import io.corduroy.server.cluster.ClusterHealth.ReplicaState;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds and repairs damage in one replica, reopens it, and reports its status. Owned by the partition's loop; the
 * reasons are in {@code cluster/replication/decisions/0006-repair.md}.
 *
 * <pre>
 * from        to          when
 * OPENING     RUNNING     the log is open
 * OPENING     UNREADABLE  the log or the vote file is too damaged to open
 * RUNNING     OPENING     the owner reopens the log, or a leader cannot read a batch that it has not applied
 * RUNNING     WITHDRAWN   damage cannot be repaired in place, and the other replicas look healthy
 * UNREADABLE  OPENING     the damaged batch is restored
 * WITHDRAWN   OPENING     the others show no quorum in time: the replica resumes with its log and its vote
 * UNREADABLE,
 * WITHDRAWN   OPENING     the others show a quorum: the files are quarantined and an empty replica starts
 * </pre>
 */
final class ReplicaRepair {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaRepair.class);
    private static final long PUBLISH_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long REQUEST_NS = TimeUnit.MILLISECONDS.toNanos(500);
    /** How long a repair in place is tried before the whole replica is replaced. */
    private static final long IN_PLACE_NS = TimeUnit.SECONDS.toNanos(4);

    private static final long WITHDRAWN_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(30);

    /** The partition that owns the replica. */
    interface Owner {
        void requestCheckpoint();

        /** Drops the replica, so that it neither votes nor acknowledges. */
        void withdraw();

        /** Opens the replica from its files. Called on a disk thread. */
        void open() throws IOException;

        /** Called repeatedly while the replica cannot be opened and has timed out waiting for the others. */
        default void onIsolated() {}

        default void onReopenFailed(Exception cause) {
            fail(cause);
        }

        void fail(Throwable cause);
    }

    private enum State {
        OPENING,
        RUNNING,
        UNREADABLE,
        WITHDRAWN
    }

    private record Running(Replica replica, PartitionLog log) {}

    private final int partition;
    private final Owner owner;
    private final ReplicaConfig config;
    private final ReplicaMonitor monitor;
    private final ReplicaDisk disk;
    private final LogRepair files;
    private final Quarantine quarantine;
    private final ScrubSchedule scrub;
    private final BatchExchange exchange = new BatchExchange();

    private State state = State.OPENING;
    private @Nullable Running running;
    /** The log that was opened last, also while the replica is closed. */
    private @Nullable PartitionLog lastLog;

    private @Nullable DamageLocation damage;
    /** A file to verify when the log is open. */
    private @Nullable String suspect;

    /** Whether this replica leads and has failed to read a batch that the scrub does not reach. */
    private boolean hasUnreadableTail;

    private QuorumWitness witness;
    /** Whether a verification is in progress. */
    private boolean busy;

    private long publishNs;
    private long requestNs;
    private long escalateNs;
    private long withdrawnNs;
    private volatile boolean rebuilding;

    ReplicaRepair(
            int partition,
            Owner owner,
            ReplicaConfig config,
            ReplicaMonitor monitor,
            ReplicaDisk disk,
            Storage directory) {
        this.partition = partition;
        this.owner = owner;
        this.config = config;
        this.monitor = monitor;
        this.disk = disk;
        files = new LogRepair(directory);
        quarantine = new Quarantine(directory);
        witness = new QuorumWitness(config);
        publishNs = disk.nowNs();
        escalateNs = publishNs;
        scrub = new ScrubSchedule(monitor.budget, publishNs);
    }

    // Events from the owner

    /** Prepares the directory for opening. Blocks on the disk. */
    void beforeOpen() throws IOException {
        quarantine.resume();
        rebuilding = quarantine.holdsFiles();
    }

    /** Whether this replica replaces a damaged one and is not complete yet. Any thread. */
    boolean isRebuilding() {
        return rebuilding;
    }

    void onOpened(Replica replica, PartitionLog log) {
        enter(State.RUNNING);
        running = new Running(replica, log);
        lastLog = log;
    }

    void onClosed() {
        enter(State.OPENING);
    }

    void onUnreadable(DamageLocation found) {
        enter(State.UNREADABLE);
        onDamage(found);
    }

    /** A read has failed. That is only a hint, since it may have raced with a truncation. */
    void onReadFailed(DamageLocation hint) {
        suspect = hint.file();
        hasUnreadableTail |= running != null
                && running.replica().isLeading()
                && LogRepair.isSegment(hint.file())
                && hint.position() >= running.log().appliedPosition();
    }

    /** The leader has a better state than this replica, which only a rebuild can give it. */
    void onDiverged(String description) {
        if (damage == null && state == State.RUNNING) {
            onDamage(new DamageLocation(DamageLocation.STATE, 0, description));
        }
    }

    /** A message from another replica, while this one is closed. */
    void onNoResponse(PeerMessage message) {
        witness.onMessage(message);
    }

    private void enter(State next) {
        state = next;
        running = null;
        hasUnreadableTail = false;
        witness = new QuorumWitness(config);
        if (next == State.RUNNING && damage != null) {
            suspect = damage.file();
            damage = null;
        }
    }

    /** Advances the timers; {@code stopped} is set if the partition has failed permanently. */
    void onTick(boolean stopped) {
        long nowNs = disk.nowNs();
        if (stopped) {
            enter(State.OPENING);
        }
        if (nowNs - publishNs >= 0) {
            publishNs = nowNs + PUBLISH_NS;
            monitor.publish(status(stopped, nowNs));
        }
        if (busy || state == State.OPENING) {
            return;
        }
        if (hasUnreadableTail) {
            // It cannot commit that batch, and its heartbeats keep the others from electing. Opening finds the damage.
            LOG.warn("read failed, reopening as a follower: partition={} file={}", partition, suspect);
            owner.withdraw();
            reopen(false);
            return;
        }
        if (damage != null && nowNs - requestNs >= 0) {
            requestNs = nowNs + REQUEST_NS;
            repair(damage, nowNs);
        } else if (damage == null && running != null) {
            verifyNext(running, nowNs);
        }
        if (rebuilding && running != null && running.replica().isMember()) {
            finishRebuild();
        }
    }

    private ReplicaStatus status(boolean stopped, long nowNs) {
        ReplicaState own = stopped
                ? ReplicaState.STOPPED
                : damage == null
                        ? ReplicaState.IN_SYNC
                        : running == null ? ReplicaState.REPAIRING : ReplicaState.DAMAGED;
        return running != null && running.replica().isServing(nowNs)
                ? new ReplicaStatus(
                        partition,
                        own,
                        running.replica().epoch(),
                        running.replica().followers(nowNs))
                : new ReplicaStatus(partition, own, 0, List.of());
    }

    // Finding damage

    private void verifyNext(Running open, long nowNs) {
        if (suspect != null) {
            scrub.suspect(open.log(), suspect, 0);
            suspect = null;
        }
        scrub.next(open.log(), nowNs).ifPresent(step -> {
            busy = true;
            disk.inBackground(
                    () -> files.verify(step.extent(), step.maxBytes()),
                    verified -> onVerified(step, verified),
                    failure -> onVerifyFailed(open, step, failure));
        });
    }

    private void onVerified(ScrubSchedule.Step step, LogRepair.Verified verified) {
        busy = false;
        scrub.onDone(step, verified, disk.nowNs());
    }

    private void onVerifyFailed(Running open, ScrubSchedule.Step step, IOException failure) {
        onVerified(step, new LogRepair.Verified(step.extent().endPosition(), 0));
        Optional<DamageLocation> found = DamageLocation.of(failure);
        if (found.isEmpty()) {
            LOG.warn(
                    "scrub skipped a file: partition={} file={}",
                    partition,
                    step.extent().file(),
                    failure);
        } else if (!open.equals(running)) {
            onReadFailed(found.get());
        } else if (found.get().isIn(open.log())) {
            onDamage(found.get());
            if (!LogRepair.isSegment(found.get().file())) {
                owner.requestCheckpoint(); // supersedes the damaged one, unless it refers to that
            }
        }
    }

    private void onDamage(DamageLocation found) {
        LOG.error(
                "replica is damaged and will be repaired from the other replicas: partition={} damage={}",
                partition,
                found.description());
        damage = found;
        requestNs = disk.nowNs();
        escalateNs = requestNs + Math.max(IN_PLACE_NS, escalateNs - requestNs);
    }

    // Repair in place

    private void repair(DamageLocation known, long nowNs) {
        Running open = running;
        if (open != null && !known.isIn(open.log())) {
            LOG.info("damaged file is no longer needed: partition={} file={}", partition, known.file());
            damage = null;
            return;
        }
        if (LogRepair.isSegment(known.file())) {
            monitor.peers.noteAll(BatchExchange.REQUEST, BatchExchange.request(partition, known.position()));
        }
        if (open != null) {
            escalate(open.replica(), nowNs);
        } else if (witness.hasSeenQuorum() || monitor.hasMovedAway(partition)) {
            LOG.warn(
                    "rebuilding the replica from the leader; its files are kept as *.damaged until then: partition={}",
                    partition);
            reopen(true);
        } else if (state == State.WITHDRAWN && nowNs - withdrawnNs > WITHDRAWN_NS) {
            LOG.warn("rebuild postponed, the other replicas have no quorum: partition={}", partition);
            reopen(false);
        } else if (state == State.UNREADABLE && nowNs - escalateNs > RETRY_NS) {
            escalateNs = nowNs;
            LOG.error(
                    "damaged replica is waiting for a leader among the other replicas: partition={}; start their nodes,"
                            + " or if they are running see \"Self-repair\" in docs/clustering.md",
                    partition);
            owner.onIsolated();
        }
    }

    /** Another replica asks for a batch. Any thread. */
    void onBatchRequest(int from, long position) {
        disk.onLoop(() -> {
            boolean committed = running != null
                    && position
                            < Math.min(
                                    running.log().appliedPosition(),
                                    running.log().writtenPosition());
            disk.inBackground(
                    () -> files.read(position)
                            .map(batch -> BatchExchange.response(partition, batch, committed))
                            .orElse(List.of()),
                    notes -> notes.forEach(note -> monitor.peers.note(from, BatchExchange.RESPONSE, note)),
                    failure -> LOG.warn(
                            "cannot read a batch for node {}: partition={} position={}",
                            from,
                            partition,
                            position,
                            failure));
        });
    }

    /** Another replica sends a part of a batch. Any thread. */
    void onChunk(int from, BatchExchange.Chunk chunk) {
        disk.onLoop(() -> {
            DamageLocation known = damage;
            if (known != null && state != State.OPENING && chunk.position() == known.position()) {
                // Damage in an open log is always below the applied position.
                boolean committed = chunk.committed() && state != State.UNREADABLE;
                exchange.onChunk(from, chunk)
                        .ifPresent(batch -> disk.inBackground(
                                () -> files.restore(known.file(), batch, committed),
                                restored -> {
                                    if (restored) {
                                        onRestored(known, from);
                                    }
                                },
                                owner::fail));
            }
        });
    }

    private void onRestored(DamageLocation known, int from) {
        LOG.warn(
                "damaged batch restored from node {}: partition={} file={} position={}",
                from,
                partition,
                known.file(),
                known.position());
        exchange.clear();
        if (!known.equals(damage) || state == State.OPENING) {
            return;
        }
        if (running == null) {
            reopen(false);
        } else {
            damage = null;
            scrub.suspect(running.log(), known.file(), known.position());
        }
    }

    // Rebuilding

    private void escalate(Replica replica, long nowNs) {
        if (nowNs - escalateNs < 0) {
            return;
        }
        List<ReplicaHealth> others = monitor.health(partition).replicas().stream()
                .filter(other ->
                        other.node() != monitor.node && replica.membership().isVoter(other.node()))
                .toList();
        Optional<ReplicaHealth> intact =
                others.stream().filter(ReplicaHealth::isInSync).findFirst();
        // Of several damaged replicas the one with the lowest node id goes first.
        long available = others.stream()
                .filter(other ->
                        other.isInSync() || (other.state() == ReplicaState.DAMAGED && other.node() > monitor.node))
                .count();
        if (intact.isPresent() && available >= replica.membership().majority()) {
            escalateNs = nowNs + RETRY_NS;
            withdrawnNs = nowNs;
            owner.withdraw();
            enter(State.WITHDRAWN);
        } else if (intact.isPresent() && !replica.behind(nowNs).isEmpty()) {
            // A follower cannot catch up from a damaged leader.
            escalateNs = nowNs + IN_PLACE_NS;
            replica.onNominated(replica.epoch() + 1, intact.get().node(), nowNs);
        }
    }

    private void reopen(boolean rebuild) {
        exchange.clear();
        enter(State.OPENING);
        disk.dropUnsaved();
        openAgain(Optional.empty(), rebuild);
    }

    /** Reopens the local log, or installs a received copy, once pending disk work is done. */
    void openAgain(Optional<ReceivedCopy> instead, boolean rebuild) {
        PartitionLog old = lastLog;
        disk.whenIdle(() -> {
            try {
                if (old != null) {
                    old.close();
                }
                if (instead.isPresent()) {
                    instead.get().install();
                }
                if (rebuild) {
                    quarantine.begin();
                }
                owner.open();
            } catch (RejectedExecutionException e) {
                LOG.debug("partition {}: the node has stopped", partition, e);
            } catch (IOException | RuntimeException e) {
                disk.onLoop(() -> owner.onReopenFailed(e));
            }
        });
    }

    private void finishRebuild() {
        if (monitor.health(partition)
                .replicaOn(monitor.node)
                .filter(ReplicaHealth::isInSync)
                .isPresent()) {
            rebuilding = false;
            disk.inBackground(
                    quarantine::clear,
                    count -> LOG.info("replica rebuilt: partition={} damagedFilesDeleted={}", partition, count),
                    failure -> LOG.warn("cannot delete the *.damaged files: partition={}", partition, failure));
        }
    }
}
