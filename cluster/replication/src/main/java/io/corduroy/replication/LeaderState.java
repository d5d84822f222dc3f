package io.corduroy.replication;

import io.corduroy.log.ReadTask;
import io.corduroy.log.RecordBatch;
import io.corduroy.replication.PeerMessage.AppendAnswer;
import io.corduroy.replication.PeerMessage.AppendRequest;
import io.corduroy.replication.PeerMessage.CopyRequest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntToLongFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A leader's state for one epoch: it replicates batches, advances the commit position and tracks its lease. */
final class LeaderState {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderState.class);
    private static final long NEVER_HEARD_NS = Long.MAX_VALUE / 2;

    private final int self;
    private final long disk;
    private final long epoch;
    private final ReplicaLog copy;
    private final SafetyRules rules;
    private final ReplicaConfig config;
    private final ReplicaOutbox outbox;
    private final CopySender offers;
    private final Map<Integer, FollowerTracker> peers = new TreeMap<>();
    private final long epochStart;
    private long commitPosition;
    private long roomEndPosition = Long.MAX_VALUE;
    private long heartbeatNs;

    /** The target of the latest reassignment, and since when this leader has known it. */
    private @Nullable Membership wished;

    private long wishedSinceNs;

    /** Logged only when its membership is committed: an operator may stop another node on reading it. */
    private @Nullable String diskChange;

    LeaderState(
            Election elected,
            ReplicaLog copy,
            SafetyRules rules,
            ReplicaConfig config,
            ReplicaOutbox outbox,
            long commitPosition,
            long nowNs) {
        self = elected.self();
        disk = elected.disk();
        epoch = elected.epoch();
        this.copy = copy;
        this.rules = rules;
        this.config = config;
        this.outbox = outbox;
        this.commitPosition = commitPosition;
        offers = new CopySender(epoch, copy, config, outbox);
        copy.onFsyncedEverywhere(0, Long.MAX_VALUE);
        epochStart = copy.beginEpoch(epoch, elected.membership());
        updatePeers(epochStart, nowNs);
        sendHeartbeats(nowNs);
    }

    long epoch() {
        return epoch;
    }

    long commitPosition() {
        return commitPosition;
    }

    /** Whether a batch of this epoch is committed, and with it everything that earlier leaders confirmed. */
    boolean isEstablished() {
        return commitPosition > epochStart;
    }

    // Membership

    private void updatePeers(long nextPosition, long nowNs) {
        List<Integer> others = membership().others(self);
        peers.keySet().retainAll(others);
        offers.retain(others);
        for (int node : others) {
            peers.computeIfAbsent(
                    node, key -> new FollowerTracker(key, membership().diskOf(key), nextPosition, nowNs, config));
        }
    }

    private Membership membership() {
        return copy.history().membership();
    }

    /**
     * Begins a membership change if one is allowed. It is complete when the commit position passes its record.
     *
     * @param nodes the new membership; this leader adds the disk IDs
     */
    boolean change(Membership nodes, long nowNs) {
        boolean ready = nodes.voters().stream().allMatch(node -> membership().isVoter(node) || hasCaughtUp(node));
        return ready
                && begin(
                        nodes.with(node ->
                                membership().isVoter(node) ? membership().diskOf(node) : diskOf(node)),
                        nowNs);
    }

    /**
     * Restores the vote of a voter with a new disk ID once it has caught up. Only one voter may change at a time, so
     * this takes two steps: the old disk's vote is removed first.
     */
    private void replaceDisk(FollowerTracker peer, long nowNs) {
        Membership now = membership();
        long voting = now.diskOf(peer.node);
        if (voting != peer.disk && now.isVoter(peer.node) && hasCaughtUp(peer.node)) {
            long next = voting == 0 ? peer.disk : 0;
            if (begin(now.with(node -> node == peer.node ? next : now.diskOf(node)), nowNs)) {
                diskChange = "node " + peer.node + " has a new disk identity and has "
                        + (next == 0 ? "all data" : "a vote") + " now";
            }
        }
    }

    private boolean begin(Membership to, long nowNs) {
        boolean formerCommitted = copy.history().membershipPosition() <= commitPosition;
        if (!rules.mayChange(membership(), to, isEstablished(), formerCommitted)) {
            return false;
        }
        copy.append(to);
        updatePeers(copy.endPosition(), nowNs);
        onAppended(nowNs);
        return true;
    }

    /** The last known disk ID of a node; 0 if there is none. */
    private long diskOf(int node) {
        FollowerTracker peer = peers.get(node);
        return peer == null ? disk : peer.disk;
    }

    private boolean hasCaughtUp(int node) {
        FollowerTracker peer = peers.get(node);
        return node == self || (peer != null && peer.hasCaughtUp(commitPosition));
    }

    /** Whether a follower has responded within the last lease. */
    boolean isReachable(int node, long nowNs) {
        FollowerTracker peer = peers.get(node);
        return peer != null && nowNs - peer.respondedSentNs < config.leaseNs();
    }

    /** Whether a node is reachable, has caught up and, if it is a voter, can vote with its current disk. */
    boolean isInSync(int node, long nowNs) {
        return node == self
                || (isReachable(node, nowNs)
                        && hasCaughtUp(node)
                        && (!membership().isVoter(node) || membership().isVoter(node, diskOf(node))));
    }

    /**
     * The next step of a reassignment. It relies only on nodes that have responded since the reassignment began, because one that
     * stopped just before still holds its lease.
     */
    Optional<Membership> stepTowards(Membership target, long nowNs) {
        if (!target.equals(wished)) {
            wished = target;
            wishedSinceNs = nowNs;
        }
        return membership()
                .towards(target, node -> isInSync(node, nowNs) && hasRespondedSince(node, wishedSinceNs), self);
    }

    private boolean hasRespondedSince(int node, long timeNs) {
        FollowerTracker peer = peers.get(node);
        return node == self || (peer != null && peer.respondedSentNs - timeNs >= 0);
    }

    /** Reachable voters that lag by more than the replication window or cannot yet vote with their current disk. */
    List<Integer> behind(long nowNs) {
        return membership().voters().stream()
                .filter(node -> isReachable(node, nowNs)
                        && (!membership().isVoter(node, diskOf(node)) || lagBytes(node) > config.windowBytes()))
                .toList();
    }

    List<FollowerProgress> followers(long nowNs) {
        List<FollowerProgress> followers = new ArrayList<>();
        for (FollowerTracker peer : peers.values()) {
            long lagBytes = Math.max(0, lagBytes(peer.node));
            boolean counts = !membership().isVoter(peer.node) || membership().isVoter(peer.node, peer.disk);
            followers.add(new FollowerProgress(
                    peer.node,
                    peer.matchPosition,
                    lagBytes,
                    isReachable(peer.node, nowNs),
                    counts && lagBytes <= config.windowBytes()));
        }
        return followers;
    }

    private long lagBytes(int node) {
        FollowerTracker peer = peers.get(node);
        return peer == null ? 0 : commitPosition - peer.matchPosition;
    }

    int learntPercent() {
        return membership().learners().stream()
                .mapToInt(node -> {
                    FollowerTracker peer = peers.get(node);
                    return peer == null || commitPosition == 0
                            ? 0
                            : Math.max(offers.sentPercent(node), (int)
                                    Math.min(100, 100.0 * peer.matchPosition / commitPosition));
                })
                .min()
                .orElse(100);
    }

    /** The reachable voter with the highest match position; -1 if there is none. */
    int mostUpToDateVoter(long nowNs) {
        return peers.values().stream()
                .filter(peer ->
                        membership().isVoter(peer.node, peer.disk) && nowNs - peer.respondedSentNs < config.leaseNs())
                .max(Comparator.comparingLong(peer -> peer.matchPosition))
                .map(peer -> peer.node)
                .orElse(-1);
    }

    /** Whether a follower has acknowledged the whole log. */
    boolean hasEverything(int node) {
        FollowerTracker peer = peers.get(node);
        return peer != null && peer.matchPosition == copy.endPosition();
    }

    /** Whether the whole log has been sent to a follower. */
    boolean isClose(int node) {
        FollowerTracker peer = peers.get(node);
        return peer != null && !peer.probing && peer.nextPosition == copy.endPosition();
    }

    // Sending

    /** Replicates newly sealed batches. */
    void onAppended(long nowNs) {
        sendSealed(nowNs);
        commit();
    }

    void sendSealed(long nowNs) {
        copy.indexSealedBatches();
        peers.values().forEach(peer -> push(peer, nowNs));
    }

    /** Resumes only the follower that waited for this read. Resuming all would duplicate the reads in flight. */
    void onRead(ReadTask task, long nowNs) {
        for (FollowerTracker peer : peers.values()) {
            if (peer.reading == task) {
                peer.reading = null;
                push(peer, nowNs);
            }
        }
    }

    void tick(long nowNs) {
        offers.tick(nowNs);
        if (nowNs - heartbeatNs >= config.heartbeatNs()) {
            sendHeartbeats(nowNs);
        }
    }

    /** Sends a heartbeat: an empty request at each follower's next position, which a follower with a gap rejects. */
    void sendHeartbeats(long nowNs) {
        heartbeatNs = nowNs;
        for (FollowerTracker peer : peers.values()) {
            peer.onHeartbeat(copy.endPosition());
            send(peer, List.of(), nowNs);
        }
    }

    private void push(FollowerTracker peer, long nowNs) {
        while (!peer.probing
                && peer.reading == null
                && peer.nextPosition < copy.endPosition()
                && peer.nextPosition - peer.matchPosition < peer.windowBytes) {
            int maxBytes = peer.backingOff ? 1 : (int) Math.min(config.maxAppendBytes(), peer.windowBytes);
            boolean needsCheckpoint =
                    peer.nextPosition == 0 && outbox.repairsState() && copy.hasCheckpoint() && !copy.isFull();
            List<RecordBatch> batches = needsCheckpoint ? null : copy.inMemory(peer.nextPosition, maxBytes);
            if (batches == null) {
                Optional<ReadTask> task = needsCheckpoint || isBetterCopied(peer)
                        ? Optional.empty()
                        : copy.read(peer.nextPosition, maxBytes);
                if (task.isEmpty()) {
                    offerCopy(peer, nowNs);
                } else {
                    peer.reading = task.get();
                    outbox.read(task.get());
                }
                return;
            }
            send(peer, batches, nowNs);
            peer.probing = peer.backingOff; // one batch at a time
        }
    }

    /**
     * Whether an empty follower should copy files, which is rate-limited and avoids reading the log batch by batch. The
     * threshold is low because many small partitions add up.
     */
    private boolean isBetterCopied(FollowerTracker peer) {
        return peer.nextPosition == 0 && commitPosition > config.windowBytes();
    }

    /**
     * Offers a full copy; replication resumes at its end. The offer is deferred while the follower is unreachable or
     * too many copies are held.
     */
    private void offerCopy(FollowerTracker peer, long nowNs) {
        peer.probing = true;
        long end = nowNs - peer.respondedSentNs < config.leaseNs() ? offers.begin(peer.node, nowNs) : -1;
        if (end >= 0) {
            peer.nextPosition = end;
        }
    }

    void onCopyRequest(int from, CopyRequest request, long nowNs) {
        offers.onRequest(from, request, nowNs);
    }

    /** Releases resources when the leader steps down. */
    void end() {
        offers.close();
    }

    private void send(FollowerTracker peer, List<RecordBatch> batches, long nowNs) {
        AppendRequest request = new AppendRequest(
                epoch,
                peer.nextPosition,
                copy.history().epochAt(peer.nextPosition),
                batches,
                commitPosition,
                fsyncedEverywhere(),
                nowNs);
        peer.nextPosition = request.endPosition();
        outbox.send(peer.node, request);
    }

    // Responses

    void onResponse(int from, AppendAnswer response, long nowNs) {
        FollowerTracker peer = peers.get(from);
        if (peer == null) {
            return; // no longer a member
        }
        if (peer.disk != response.disk() || hasLostItsTail(peer, response)) {
            peer = new FollowerTracker(from, response.disk(), peer.nextPosition, nowNs, config);
            peers.put(from, peer);
        }
        peer.respondedSentNs = Math.max(peer.respondedSentNs, response.sentNs());
        peer.onAcknowledged(response.matchPosition());
        peer.fsyncedPosition = Math.max(peer.fsyncedPosition, response.fsyncedPosition());
        if (offers.isCopying(peer)) {
            commit();
            return;
        }
        if (response.matches()) {
            peer.roomEndPosition = response.tryPosition() == 0 ? Long.MAX_VALUE : response.tryPosition();
            peer.probing = false;
            peer.nextPosition = Math.max(peer.nextPosition, peer.matchPosition);
            peer.backingOff &= peer.matchPosition <= peer.resumedPosition;
        } else if (response.sentNs() >= peer.probedNs) {
            resume(peer, Math.min(response.tryPosition(), copy.history().endOf(response.tryEpoch())), nowNs);
        }
        if (peer.roomEndPosition != Long.MAX_VALUE || roomEndPosition != Long.MAX_VALUE) {
            long ofMajority = majority(node -> roomEndOf(node, nowNs), 0);
            roomEndPosition = ofMajority == 0 ? Long.MAX_VALUE : ofMajority; // a lost quorum is no full disk
        }
        push(peer, nowNs);
        commit();
        replaceDisk(peer, nowNs);
    }

    private long roomEndOf(int node, long nowNs) {
        FollowerTracker peer = peers.get(node);
        if (peer == null) {
            return Long.MAX_VALUE; // the owner knows its own log's room
        }
        return isReachable(node, nowNs) ? peer.roomEndPosition : 0;
    }

    /** See {@link Replica#roomEndPosition}. */
    long roomEndPosition() {
        return roomEndPosition;
    }

    /** Whether a follower's log ends before what it once acknowledged: its recovery mistook damage for a torn write. */
    private static boolean hasLostItsTail(FollowerTracker peer, AppendAnswer response) {
        // An intact follower also suggests an earlier position if this leader has forgotten the epoch at its end.
        return !response.matches()
                && response.sentNs() > peer.respondedSentNs
                && Math.max(response.tryPosition(), response.matchPosition()) < peer.matchPosition;
    }

    /**
     * Moves a follower back to where both logs match and probes there. If it rejected that position before, the probe
     * waits for the next heartbeat.
     */
    private void resume(FollowerTracker peer, long equalPosition, long nowNs) {
        peer.nextPosition = Math.max(equalPosition, peer.matchPosition);
        peer.backingOff = peer.nextPosition == peer.resumedPosition;
        if (!peer.backingOff) {
            peer.halveWindow();
        }
        peer.resumedPosition = peer.nextPosition;
        peer.probing = true;
        peer.probedNs = nowNs;
        if (!copy.history().isComparableAt(peer.nextPosition)) {
            offerCopy(peer, nowNs); // the history needed to compare the logs is deleted
        } else if (!peer.backingOff) {
            send(peer, List.of(), nowNs);
        }
    }

    // Committing

    /** Advances the commit position after a local flush or an acknowledgment. */
    void commit() {
        copy.onFsyncedEverywhere(fsyncedEverywhere(), offers.firstEndPosition());
        long position = majority(this::matchPosition, 0);
        // A new voter counts only once its own log says that it votes: until then it reports nothing to a LostTail.
        long mustPass = Math.max(epochStart, copy.history().membershipPosition() - 1);
        if (position > commitPosition && rules.mayCommit(position, mustPass)) {
            commitPosition = position;
        }
        if (diskChange != null && copy.history().membershipPosition() <= commitPosition) {
            LOG.info("{}", diskChange);
            diskChange = null;
        }
    }

    private long matchPosition(int node) {
        FollowerTracker peer = peers.get(node);
        return peer == null ? ownMatchPosition() : peer.matchPosition;
    }

    private long ownMatchPosition() {
        return rules.leadersMatchPosition(copy.durablePosition(), copy.endPosition());
    }

    private long fsyncedEverywhere() {
        long position = copy.fsyncedPosition();
        for (FollowerTracker peer : peers.values()) {
            position = Math.min(position, peer.fsyncedPosition);
        }
        return position;
    }

    /**
     * The highest value that a quorum of voters has reached.
     *
     * @param none the value for a voter whose node now has another disk ID
     */
    private long majority(IntToLongFunction value, long none) {
        Membership now = membership();
        List<Integer> voters = now.voters();
        long[] values = new long[voters.size()]; // hot path: called for every dispatched message
        for (int i = 0; i < values.length; i++) {
            int node = voters.get(i);
            values[i] = rules.isVoter(now, node, diskOf(node)) ? value.applyAsLong(node) : none;
        }
        Arrays.sort(values);
        return values[values.length - now.majority()];
    }

    /** Time since the newest request that a quorum has responded to was sent. */
    long sinceHeardNs(long nowNs) {
        return -majority(
                node -> {
                    FollowerTracker peer = peers.get(node);
                    return peer == null ? 0 : peer.respondedSentNs - nowNs;
                },
                -NEVER_HEARD_NS);
    }

    /** For log messages. */
    @Override
    public String toString() {
        return "epoch " + epoch + ", committed " + commitPosition + ", matches "
                + Arrays.toString(peers.values().stream()
                        .mapToLong(peer -> peer.matchPosition)
                        .toArray());
    }
}
