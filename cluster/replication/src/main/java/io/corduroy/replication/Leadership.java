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

/** One reign: it brings every batch to the other replicas, counts who has it, and knows whether a majority still listens. */
final class Leadership {
    private static final Logger LOG = LoggerFactory.getLogger(Leadership.class);
    private static final long NEVER_HEARD_NS = Long.MAX_VALUE / 2;

    private final int self;
    private final long disk;
    private final long epoch;
    private final LocalCopy copy;
    private final Rules rules;
    private final ReplicaConfig config;
    private final ReplicaOutbox outbox;
    private final CopyOffers offers;
    private final Map<Integer, Peer> peers = new TreeMap<>();
    private final long reignStart;
    private long commitPosition;
    private long heartbeatNs;

    /** Logged only when its membership is committed: an operator may stop another node on reading it. */
    private @Nullable String diskChange;

    Leadership(
            Candidacy elected,
            LocalCopy copy,
            Rules rules,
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
        offers = new CopyOffers(epoch, copy, config, outbox);
        copy.onForcedEverywhere(0, Long.MAX_VALUE);
        reignStart = copy.beginReign(epoch, elected.membership());
        meetPeers(reignStart, nowNs);
        beHeard(nowNs);
    }

    long epoch() {
        return epoch;
    }

    long commitPosition() {
        return commitPosition;
    }

    /** Whether something of this reign is committed, and with it all that the reigns before have confirmed. */
    boolean isEstablished() {
        return commitPosition > reignStart;
    }

    // Who is there

    private void meetPeers(long nextPosition, long nowNs) {
        List<Integer> others = membership().others(self);
        peers.keySet().retainAll(others);
        offers.retain(others);
        for (int node : others) {
            peers.computeIfAbsent(
                    node, key -> new Peer(key, membership().diskOf(key), nextPosition, nowNs, config.leaseNs()));
        }
    }

    private Membership membership() {
        return copy.history().membership();
    }

    /**
     * Begins to change which nodes have replicas, if it may; it is made when the commit position has passed the log's end.
     *
     * @param nodes their disks are known here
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
     * A voter that has come back with another disk gets its vote when it has everything. That takes two steps, since one voter comes or goes at a time: the old disk's vote goes first.
     */
    private void replaceDisk(Peer peer, long nowNs) {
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
        meetPeers(copy.endPosition(), nowNs);
        onAppended(nowNs);
        return true;
    }

    /** What a node answers with; 0 if it has not. */
    private long diskOf(int node) {
        Peer peer = peers.get(node);
        return peer == null ? disk : peer.disk;
    }

    private boolean hasCaughtUp(int node) {
        Peer peer = peers.get(node);
        return node == self || (peer != null && peer.matchPosition >= commitPosition);
    }

    /** Whether another replica has answered lately. */
    boolean isHeard(int node, long nowNs) {
        Peer peer = peers.get(node);
        return peer != null && nowNs - peer.answeredSentNs < config.leaseNs();
    }

    /** Whether a node is there and has all that is committed, and its vote if it should have one. */
    boolean isAtWork(int node, long nowNs) {
        return node == self
                || (isHeard(node, nowNs)
                        && hasCaughtUp(node)
                        && (!membership().isVoter(node) || membership().isVoter(node, diskOf(node))));
    }

    /** Voters that are there and lack more of what is committed than is usually on its way to them, or have no vote yet with the disk that they have now. */
    List<Integer> behind(long nowNs) {
        return membership().voters().stream()
                .filter(node -> isHeard(node, nowNs)
                        && (!membership().isVoter(node, diskOf(node)) || lackedBytes(node) > config.windowBytes()))
                .toList();
    }

    List<FollowerProgress> followers(long nowNs) {
        List<FollowerProgress> followers = new ArrayList<>();
        for (Peer peer : peers.values()) {
            long lagBytes = Math.max(0, lackedBytes(peer.node));
            boolean counts = !membership().isVoter(peer.node) || membership().isVoter(peer.node, peer.disk);
            followers.add(new FollowerProgress(
                    peer.node,
                    peer.matchPosition,
                    lagBytes,
                    isHeard(peer.node, nowNs),
                    counts && lagBytes <= config.windowBytes()));
        }
        return followers;
    }

    private long lackedBytes(int node) {
        Peer peer = peers.get(node);
        return peer == null ? 0 : commitPosition - peer.matchPosition;
    }

    int learntPercent() {
        return membership().learners().stream()
                .mapToInt(node -> {
                    Peer peer = peers.get(node);
                    return peer == null || commitPosition == 0
                            ? 0
                            : Math.max(offers.sentPercent(node), (int) (100.0 * peer.matchPosition / commitPosition));
                })
                .min()
                .orElse(100);
    }

    /** The voter that lacks least of those that were heard lately; -1 if there is none. */
    int closest(long nowNs) {
        return peers.values().stream()
                .filter(peer ->
                        membership().isVoter(peer.node, peer.disk) && nowNs - peer.answeredSentNs < config.leaseNs())
                .max(Comparator.comparingLong(peer -> peer.matchPosition))
                .map(peer -> peer.node)
                .orElse(-1);
    }

    /** Whether a replica has all that there is. */
    boolean hasEverything(int node) {
        Peer peer = peers.get(node);
        return peer != null && peer.matchPosition == copy.endPosition();
    }

    /** Whether what one replica lacks is under way to it. */
    boolean isClose(int node) {
        Peer peer = peers.get(node);
        return peer != null && !peer.probing && peer.nextPosition == copy.endPosition();
    }

    // Sending

    /** The log has more batches. */
    void onAppended(long nowNs) {
        copy.learnAppended();
        peers.values().forEach(peer -> push(peer, nowNs));
        commit();
    }

    /** Only whom it was for goes on: the others' reads are still under way, and would be asked for again by every one that ends. */
    void onRead(ReadTask task, long nowNs) {
        for (Peer peer : peers.values()) {
            if (peer.reading == task) {
                peer.reading = null;
                push(peer, nowNs);
            }
        }
    }

    void tick(long nowNs) {
        offers.tick(nowNs);
        if (nowNs - heartbeatNs >= config.heartbeatNs()) {
            beHeard(nowNs);
        }
    }

    /** A request without batches at the place where the next ones will go: who has missed something notices, and says so. */
    void beHeard(long nowNs) {
        heartbeatNs = nowNs;
        peers.values().forEach(peer -> send(peer, List.of(), nowNs));
    }

    private void push(Peer peer, long nowNs) {
        while (!peer.probing
                && peer.reading == null
                && peer.nextPosition < copy.endPosition()
                && peer.nextPosition - peer.matchPosition < config.windowBytes()) {
            int maxBytes = peer.hesitant ? 1 : config.maxAppendBytes();
            List<RecordBatch> batches = copy.inMemory(peer.nextPosition, maxBytes);
            if (batches == null) {
                Optional<ReadTask> task =
                        isBetterCopied(peer) ? Optional.empty() : copy.read(peer.nextPosition, maxBytes);
                if (task.isEmpty()) {
                    offerCopy(peer, nowNs);
                } else {
                    peer.reading = task.get();
                    outbox.read(task.get());
                }
                return;
            }
            send(peer, batches, nowNs);
            peer.probing = peer.hesitant; // one batch after the other
        }
    }

    /**
     * Who has nothing copies files, unless that would be little: it does so no faster than it may, and nobody has to read this log batch by batch. A cluster of many partitions may have much to copy
     * though each of them is small.
     */
    private boolean isBetterCopied(Peer peer) {
        return peer.nextPosition == 0 && commitPosition > config.windowBytes();
    }

    /** It lacks what is deleted here: when it has copied everything, it goes on where that ends. If it is not there, or others copy, it is offered later. */
    private void offerCopy(Peer peer, long nowNs) {
        peer.probing = true;
        long end = nowNs - peer.answeredSentNs < config.leaseNs() ? offers.begin(peer.node, nowNs) : -1;
        if (end >= 0) {
            peer.nextPosition = end;
        }
    }

    void onCopyRequest(int from, CopyRequest request, long nowNs) {
        offers.onRequest(from, request, nowNs);
    }

    /** The reign is over. */
    void end() {
        offers.close();
    }

    private void send(Peer peer, List<RecordBatch> batches, long nowNs) {
        AppendRequest request = new AppendRequest(
                epoch,
                peer.nextPosition,
                copy.history().epochAt(peer.nextPosition),
                batches,
                commitPosition,
                forcedEverywhere(),
                nowNs);
        peer.nextPosition = request.endPosition();
        outbox.send(peer.node, request);
    }

    // Answers

    void onAnswer(int from, AppendAnswer answer, long nowNs) {
        Peer peer = peers.get(from);
        if (peer == null) {
            return; // it has left
        }
        if (peer.disk != answer.disk() || hasLostItsTail(peer, answer)) {
            peer = new Peer(from, answer.disk(), peer.nextPosition, nowNs, config.leaseNs());
            peers.put(from, peer);
        }
        peer.answeredSentNs = Math.max(peer.answeredSentNs, answer.sentNs());
        peer.matchPosition = Math.max(peer.matchPosition, answer.matchPosition());
        peer.forcedPosition = Math.max(peer.forcedPosition, answer.forcedPosition());
        if (offers.isCopying(peer)) {
            commit();
            return;
        }
        if (answer.matches()) {
            peer.probing = false;
            peer.nextPosition = Math.max(peer.nextPosition, peer.matchPosition);
            peer.hesitant &= peer.matchPosition <= peer.resumedPosition;
        } else if (answer.sentNs() >= peer.probedNs) {
            resume(peer, Math.min(answer.tryPosition(), copy.history().endOf(answer.tryEpoch())), nowNs);
        }
        push(peer, nowNs);
        commit();
        replaceDisk(peer, nowNs);
    }

    /** Whether a follower's log ends before what it once acknowledged: its recovery took damage for a torn write. */
    private static boolean hasLostItsTail(Peer peer, AppendAnswer answer) {
        // An intact follower also suggests an earlier position if this leader has forgotten the epoch at its end.
        return !answer.matches()
                && answer.sentNs() > peer.answeredSentNs
                && Math.max(answer.tryPosition(), answer.matchPosition()) < peer.matchPosition;
    }

    /** It lacks something, and should go on where both logs are equal: at once, but if it has refused what comes there before, no sooner than it hears from this leader anyway. */
    private void resume(Peer peer, long equalPosition, long nowNs) {
        peer.nextPosition = Math.max(equalPosition, peer.matchPosition);
        peer.hesitant = peer.nextPosition == peer.resumedPosition;
        peer.resumedPosition = peer.nextPosition;
        peer.probing = true;
        peer.probedNs = nowNs;
        if (!copy.history().isComparableAt(peer.nextPosition)) {
            offerCopy(peer, nowNs); // nobody can compare any more: it was away while what comes next was deleted here
        } else if (!peer.hesitant) {
            send(peer, List.of(), nowNs);
        }
    }

    // Counting

    /** Something was forced here, or elsewhere. */
    void commit() {
        copy.onForcedEverywhere(forcedEverywhere(), offers.firstEndPosition());
        long position = majority(this::matchPosition, 0);
        // A new voter counts only once its own log says that it votes: until then it reports nothing to a LostTail.
        long mustPass = Math.max(reignStart, copy.history().membershipPosition() - 1);
        if (position > commitPosition && rules.mayCommit(position, mustPass)) {
            commitPosition = position;
        }
        if (diskChange != null && copy.history().membershipPosition() <= commitPosition) {
            LOG.info("{}", diskChange);
            diskChange = null;
        }
    }

    private long matchPosition(int node) {
        Peer peer = peers.get(node);
        return peer == null ? ownMatchPosition() : peer.matchPosition;
    }

    private long ownMatchPosition() {
        return rules.leadersMatchPosition(copy.durablePosition(), copy.endPosition());
    }

    private long forcedEverywhere() {
        long position = copy.forcedPosition();
        for (Peer peer : peers.values()) {
            position = Math.min(position, peer.forcedPosition);
        }
        return position;
    }

    /**
     * The highest value that a majority of voters has reached.
     *
     * @param none value of a voter that is away, though a node of its number, with another disk, is there
     */
    private long majority(IntToLongFunction value, long none) {
        Membership now = membership();
        List<Integer> voters = now.voters();
        long[] values = new long[voters.size()]; // asked for each message that is handed out
        for (int i = 0; i < values.length; i++) {
            int node = voters.get(i);
            values[i] = rules.isVoter(now, node, diskOf(node)) ? value.applyAsLong(node) : none;
        }
        Arrays.sort(values);
        return values[values.length - now.majority()];
    }

    /** How long ago the newest thing was sent that a majority has heard. */
    long sinceHeardNs(long nowNs) {
        return -majority(
                node -> {
                    Peer peer = peers.get(node);
                    return peer == null ? 0 : peer.answeredSentNs - nowNs;
                },
                -NEVER_HEARD_NS);
    }

    /** For messages to an operator. */
    @Override
    public String toString() {
        return "epoch " + epoch + ", committed " + commitPosition + ", matches "
                + Arrays.toString(peers.values().stream()
                        .mapToLong(peer -> peer.matchPosition)
                        .toArray());
    }
}
