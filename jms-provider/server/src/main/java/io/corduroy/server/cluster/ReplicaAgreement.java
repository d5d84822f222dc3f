package io.corduroy.server.cluster;

import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.StateAudit;
import io.corduroy.log.storage.Storage;
import io.corduroy.replication.Replica;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings the replicas of a partition to one state after one of them has {@linkplain StateAudit repaired} its own. That replica asks
 * all for digests until they agree, also across restarts. Once every replica responds, one
 * with the {@linkplain StateRanking best state} leads and the others are rebuilt from it. Owned by the partition's loop unless noted.
 */
final class ReplicaAgreement {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaAgreement.class);
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long MAX_AGE_NS = TimeUnit.SECONDS.toNanos(3);
    /** A replica sends no digests while it is closed for its rebuild. */
    private static final long RANKING_NS = TimeUnit.SECONDS.toNanos(15);

    private final int partition;
    private final ReplicaMonitor monitor;
    private final ReplicaRepair repair;
    private final ReplicaDisk disk;
    private final Storage directory;
    private final Map<Integer, Received> received = new TreeMap<>();

    private boolean asks;
    private boolean hasLostMessages;
    /** The findings of the open replica's audit that have been acted on. */
    private long knownFindings;

    private long dueNs;

    /** The nodes that the latest comparison has found to need a rebuild, and its time. */
    private List<Integer> worse = List.of();

    private long rankedNs;

    private record Received(DigestNote note, long atNs) {}

    /** What the directory of a replica says about earlier repairs. */
    record Marks(boolean repaired, boolean lostMessages, long findings) {}

    ReplicaAgreement(int partition, ReplicaMonitor monitor, ReplicaRepair repair, ReplicaDisk disk, Storage directory) {
        this.partition = partition;
        this.monitor = monitor;
        this.repair = repair;
        this.disk = disk;
        this.directory = directory;
        dueNs = disk.nowNs();
    }

    /** Records a repair at the start before a checkpoint can hide it. Blocks on the disk. */
    Marks beforeFollowing(StateAudit audit) throws IOException {
        boolean lost = audit.lostMessageCount() > 0;
        if (audit.findingCount() > 0) {
            mark(lost);
        }
        return new Marks(
                audit.findingCount() > 0 || DirectoryMark.STATE_REPAIRED.isIn(directory),
                lost || DirectoryMark.MESSAGES_LOST.isIn(directory),
                audit.findingCount());
    }

    /** A full disk must not keep the replica from opening, and the marks matter only after a restart. */
    private boolean mark(boolean lostMessages) {
        try {
            DirectoryMark.STATE_REPAIRED.set(directory);
            if (lostMessages) {
                DirectoryMark.MESSAGES_LOST.set(directory);
            }
            return true;
        } catch (IOException e) {
            LOG.warn("cannot record that the replicas have to be compared: partition={}", partition, e);
            return false;
        }
    }

    void onOpened(Marks marks) {
        asks |= marks.repaired;
        hasLostMessages = marks.lostMessages;
        knownFindings = marks.findings;
        received.clear();
    }

    /** Any thread. */
    void onNote(int from, DigestNote note) {
        disk.onLoop(() -> received.put(from, new Received(note, disk.nowNs())));
    }

    private boolean isActive() {
        return asks || received.values().stream().anyMatch(each -> each.note.asks());
    }

    void onTick(Replica replica, PartitionState state, long appliedPosition) {
        long nowNs = disk.nowNs();
        if (nowNs - dueNs < 0) {
            return;
        }
        dueNs = nowNs + INTERVAL_NS;
        if (state.audit().findingCount() > knownFindings) {
            knownFindings = state.audit().findingCount();
            ask();
        }
        received.values().removeIf(each -> nowNs - each.atNs > MAX_AGE_NS);
        if (!isActive()) {
            state.digests().stop();
            return;
        }
        DigestNote own = new DigestNote(asks, hasLostMessages, state.digests().recent(appliedPosition));
        monitor.peers.noteAll(DigestNote.SUBJECT, own.encode(partition));
        if (replica.isMember() && !repair.isRebuilding()) {
            notesOfAll(replica, own).ifPresent(notes -> compare(replica, notes, nowNs));
        }
    }

    private Optional<Map<Integer, DigestNote>> notesOfAll(Replica replica, DigestNote own) {
        Map<Integer, DigestNote> notes = new TreeMap<>();
        received.forEach((node, last) -> notes.put(node, last.note));
        notes.put(monitor.node, own);
        List<Integer> members = Stream.concat(
                        replica.membership().voters().stream(), replica.membership().learners().stream())
                .toList();
        notes.keySet().retainAll(members);
        return notes.size() == members.size() ? Optional.of(notes) : Optional.empty();
    }

    private void compare(Replica replica, Map<Integer, DigestNote> notes, long nowNs) {
        List<Integer> best = StateRanking.best(notes).orElse(List.of());
        if (best.isEmpty()) {
            return;
        }
        boolean canRebuild = replica.membership().voters().size() > 2;
        worse = notes.keySet().stream()
                .filter(node -> canRebuild && !best.contains(node))
                .toList();
        rankedNs = nowNs;
        if (best.size() == notes.size()) {
            onAgreed();
            return;
        }
        ask(); // the replica that asked first loses its mark when it is rebuilt
        if (replica.isLeading() && worse.contains(monitor.node)) {
            replica.onNominated(replica.epoch() + 1, best.get(0), nowNs);
        } else if (!best.contains(monitor.node) && (!canRebuild || best.contains(replica.leader(nowNs)))) {
            repair.onDiverged("its subscriptions have other messages than those on nodes " + best);
        }
    }

    /** Whether a leader with the best state should keep its leadership from a node, whose replica is about to be rebuilt from it. */
    boolean outranks(int node) {
        return worse.contains(node) && !worse.contains(monitor.node) && disk.nowNs() - rankedNs < RANKING_NS;
    }

    private void ask() {
        if (!asks) {
            asks = true;
            disk.inBackground(() -> mark(false), done -> {}, failure -> {});
        }
    }

    private void onAgreed() {
        if (asks) {
            LOG.info("the replicas agree after a repair of the state: partition={}", partition);
            asks = false;
            hasLostMessages = false;
            disk.inBackground(
                    () -> {
                        DirectoryMark.MESSAGES_LOST.clear(directory);
                        DirectoryMark.STATE_REPAIRED.clear(directory);
                        return true;
                    },
                    done -> {},
                    failure -> LOG.warn("cannot record that the replicas agree: partition={}", partition, failure));
        }
    }
}
