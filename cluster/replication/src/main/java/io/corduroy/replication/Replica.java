package io.corduroy.replication;

import io.corduroy.log.PartitionLog;
import io.corduroy.log.ReadTask;
import io.corduroy.log.ReceivedCopy;
import io.corduroy.replication.PeerMessage.AppendAnswer;
import io.corduroy.replication.PeerMessage.AppendRequest;
import io.corduroy.replication.PeerMessage.CopyOffer;
import io.corduroy.replication.PeerMessage.CopyPart;
import io.corduroy.replication.PeerMessage.CopyRequest;
import io.corduroy.replication.PeerMessage.TailReport;
import io.corduroy.replication.PeerMessage.TakeOver;
import io.corduroy.replication.PeerMessage.VoteAnswer;
import io.corduroy.replication.PeerMessage.VoteRequest;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One partition's replica on this node: a follower, candidate or leader. {@code Role} lists the transitions,
 * and {@code Elections} does the voting.
 *
 * <p>It controls the epoch and, as a follower, what is appended to the log. The owner appends only while
 * {@link #isServing} holds. In every role the owner flushes the log, applies it up to {@link #commitPosition()} and
 * reports events through the {@code on…} methods. Only the thread that owns the partition may call this class. Times
 * are monotonic nanoseconds.
 */
public final class Replica {
    private static final Logger LOG = LoggerFactory.getLogger(Replica.class);

    private final int self;
    private final ReplicaConfig config;
    private final SafetyRules rules;
    private final ReplicaLog copy;
    private final ReplicaOutbox outbox;
    private final Elections elections;
    private final LeadershipTransfer transfer;

    private long commitPosition;

    private Role role = Role.FOLLOWER;
    private @Nullable FollowerState following;
    private @Nullable LeaderState leadership;
    private @Nullable CopyReceiver fetching;
    private boolean responseDue;
    private long tickedNs;

    /** How long this leader has run without a response from a quorum. Its own pauses do not count. */
    private long unheardNs;

    /**
     * Creates a follower with no known leader.
     *
     * @param log recovered and inspected but not replayed, because only a leader knows what is committed
     * @param history the history of the whole log
     * @param saved the durable vote record; on an empty disk, a saved {@link StoredVote#first}
     */
    public Replica(
            int self,
            ReplicaConfig config,
            PartitionLog log,
            LogHistory history,
            StoredVote saved,
            ReplicaOutbox outbox,
            long nowNs) {
        this(self, config, new SafetyRules(), log, history, saved, outbox, nowNs);
    }

    Replica(
            int self,
            ReplicaConfig config,
            SafetyRules rules,
            PartitionLog log,
            LogHistory history,
            StoredVote saved,
            ReplicaOutbox outbox,
            long nowNs) {
        this.self = self;
        this.config = config;
        this.rules = rules;
        this.copy = new ReplicaLog(log, history, rules, config);
        this.outbox = outbox;
        transfer = new LeadershipTransfer(copy, config);
        elections = new Elections(this, self, config, rules, copy, outbox, saved, log.cutMarker(), nowNs);
        commitPosition = log.appliedPosition();
        tickedNs = nowNs;
    }

    // Queries

    /** Position below which a quorum has stored everything. That quorum need not include this replica. */
    public long commitPosition() {
        // Any send can advance the leader's commit position, which followers then learn.
        return leadership == null ? commitPosition : Math.max(commitPosition, leadership.commitPosition());
    }

    /**
     * Whether this replica leads and holds its lease. The owner must check this each time it appends, dispatches or
     * reads.
     */
    public boolean isServing(long nowNs) {
        return leadership != null && leadership.isEstablished() && !transfer.blocksAppends() && hasLease(nowNs);
    }

    /**
     * On a leader whose every quorum has a follower with a full disk: how far the log can grow and still be committed.
     * Otherwise {@link Long#MAX_VALUE}.
     */
    public long roomEndPosition() {
        return leadership == null ? Long.MAX_VALUE : leadership.roomEndPosition();
    }

    boolean hasLease(long nowNs) {
        return leadership != null && rules.hasLease(leadership.sinceHeardNs(nowNs), config.leaseNs());
    }

    /** Whether this replica has the leader role, with or without a lease. */
    public boolean isLeading() {
        return role == Role.LEADER;
    }

    /** Whether its latest vote is durable. Until then it can neither be elected nor acknowledge. */
    public boolean isVoteSaved() {
        return elections.isSaved();
    }

    /** The highest epoch in which this replica has voted or followed a leader. */
    public long epoch() {
        return elections.epoch();
    }

    /**
     * The leader's node, or -1 if it is unknown or has been silent for two leases, as when its process is alive but its
     * disk hangs.
     */
    public int leader(long nowNs) {
        if (leadership != null) {
            return self;
        }
        return following != null && elections.sinceLeaderHeardNs(nowNs) < 2 * config.leaseNs()
                ? following.leader()
                : -1;
    }

    /** The latest membership in the log. */
    public Membership membership() {
        return copy.history().nodes();
    }

    /** Position after the latest membership record. The change is final once {@link #commitPosition()} reaches it. */
    public long membershipPosition() {
        return copy.history().membershipPosition();
    }

    /**
     * Whether this log's latest membership is known to be superseded.
     *
     * @param position end of a membership record that a leader has reported as committed
     */
    public boolean isMembershipOutdatedBy(long position) {
        return membershipPosition() <= position || copy.history().lacksMembershipAt(position);
    }

    /** Percentage of the committed log that the slowest learner has; 100 unless this replica leads. */
    public int learntPercent() {
        return leadership == null ? 100 : leadership.learntPercent();
    }

    /** Reachable voters that lag far behind; empty unless this replica leads. */
    public List<Integer> behind(long nowNs) {
        return leadership == null ? List.of() : leadership.behind(nowNs);
    }

    /** The progress of all other replicas; empty unless this one leads. */
    public List<FollowerProgress> followers(long nowNs) {
        return leadership == null ? List.of() : leadership.followers(nowNs);
    }

    /** Whether the log contains anything from a leader. An empty one knows only the partition's initial voters. */
    public boolean isInitialized() {
        return copy.history().membership().isFounded();
    }

    /** Whether a committed membership names this replica: as a voter with its current disk identity, or as a learner. */
    public boolean isMember() {
        Membership now = copy.history().membership();
        return now.isFounded()
                && membershipPosition() <= commitPosition()
                && (now.isVoter(self, elections.disk()) || now.learners().contains(self));
    }

    /** Whether this replica is receiving a full copy of the log. */
    public boolean isCopying() {
        return fetching != null;
    }

    // Events

    /**
     * Handles a nomination. The nominee requests votes until it wins or another node is nominated. A leader transfers
     * leadership to the nominee.
     *
     * @param epoch the proposed epoch; it has no effect unless it is higher than {@link #epoch()}
     */
    public void onNominated(long epoch, int node, long nowNs) {
        if (node != self && leadership != null && epoch > leadership.epoch()) {
            transfer.begin(node, nowNs);
        }
        elections.onNominated(epoch, node, nowNs);
    }

    /**
     * If this replica leads, transfers leadership to the most up-to-date voter. Call it again if it still leads later.
     */
    public void resign(long nowNs) {
        if (leadership != null && transfer.successor() < 0) {
            transfer.begin(leadership.mostUpToDateVoter(nowNs), nowNs);
        }
    }

    /**
     * Replicates the batches sealed since the last call, in parallel with the local flush. A follower asks for the
     * batches that it had no room for, so call this after the log's flushes and maintenance too.
     */
    public void onAppended(long nowNs) {
        if (leadership != null) {
            leadership.onAppended(nowNs);
            learnCommitted(leadership);
        } else if (following != null && elections.isSaved()) {
            AppendAnswer notice = following.takeRoomNotice();
            if (notice != null) {
                outbox.send(following.leader(), notice);
            }
        }
    }

    /** If this replica leads, sends newly sealed batches. Unlike {@link #onAppended}, this never changes its role. */
    public void sendSealed(long nowNs) {
        if (leadership != null) {
            leadership.sendSealed(nowNs);
        }
    }

    /** If this replica leads, sends the commit position now instead of with the next append or heartbeat. */
    public void announce(long nowNs) {
        if (leadership != null) {
            leadership.sendHeartbeats(nowNs);
        }
    }

    /** Handles a completed flush. */
    public void onFlushed(long nowNs) {
        if (leadership != null) {
            leadership.commit();
            learnCommitted(leadership);
        } else if (following != null && elections.isSaved()) {
            AppendAnswer news = following.onFlushed();
            if (news != null) {
                outbox.send(following.leader(), news);
            }
        }
    }

    /** Handles the success or failure of a read that this replica requested. */
    public void onRead(ReadTask task, long nowNs) {
        if (leadership != null) {
            leadership.onRead(task, nowNs);
        }
    }

    /** Handles a vote record that has become durable. */
    public void onSaved(StoredVote done, long nowNs) {
        elections.onSaved(done, nowNs);
        if (!elections.isSaved()) {
            return;
        }
        if (responseDue && following != null) {
            outbox.send(following.leader(), following.response());
        }
        responseDue = false;
    }

    /** Advances timers. Call it several times per {@link ReplicaConfig#heartbeatNs()}. */
    public void onTick(long nowNs) {
        elections.resolveLostTail(nowNs);
        if (fetching != null) {
            fetch(fetching, nowNs);
        }
        if (leadership != null) {
            leadership.tick(nowNs);
            advanceTransfer(leadership, nowNs);
        } else {
            elections.askIfDue(nowNs);
        }
        // After a pause the lease has expired, which is all that safety needs. The next responses show whether it still
        // leads.
        long ranNs = Math.min(nowNs - tickedNs, config.longestGapNs());
        tickedNs = nowNs;
        unheardNs = leadership == null ? 0 : Math.min(unheardNs + ranNs, leadership.sinceHeardNs(nowNs));
        if (unheardNs > 2 * config.leaseNs()) {
            become(Role.FOLLOWER, "no response from a quorum for two leases");
        }
    }

    /**
     * Sets how many replicas on this node are {@linkplain #isCopying copying}, including this one. They share
     * {@link ReplicaConfig#copyBytesPerSecond()}.
     */
    public void onCopying(int replicas) {
        if (fetching != null) {
            fetching.share(replicas);
        }
    }

    /**
     * Changes the membership by at most one voter. A new voter must have caught up as a learner.
     *
     * @return whether the change began; if not, retry later
     */
    public boolean changeMembership(Membership to, long nowNs) {
        return isServing(nowNs) && leadership != null && leadership.change(to, nowNs);
    }

    /**
     * If this replica leads, takes the next possible step of a reassignment. Call it repeatedly. A leader that is not
     * in the target finally transfers leadership, and its successor completes the change.
     *
     * @param successor the preferred next leader, or -1
     */
    public void moveTowards(Membership wished, int successor, long nowNs) {
        LeaderState leading = leadership;
        if (leading == null || !isServing(nowNs)) {
            return;
        }
        Membership now = membership();
        Optional<Membership> next = leading.stepTowards(wished, nowNs);
        if (next.isPresent()) {
            if (leading.change(next.get(), nowNs)) {
                LOG.info(
                        "changing replica membership: node={} from={} to={} target={}",
                        self,
                        now,
                        next.get(),
                        wished.voters());
            }
        } else if (transfer.successor() < 0 && now.differsOnlyBy(self, wished)) {
            transfer.begin(leading.isReachable(successor, nowNs) ? successor : leading.mostUpToDateVoter(nowNs), nowNs);
        }
    }

    // Peer messages

    public void onMessage(int from, PeerMessage message, long nowNs) {
        if (message instanceof AppendRequest request) {
            onAppendRequest(from, request, nowNs);
        } else if (message instanceof AppendAnswer response) {
            onAppendResponse(from, response, nowNs);
        } else if (message instanceof VoteRequest request) {
            elections.onVoteRequest(from, request, nowNs);
        } else if (message instanceof VoteAnswer response) {
            elections.onVoteResponse(from, response, nowNs);
        } else if (message instanceof TailReport report) {
            elections.onTailReport(from, report);
        } else if (message instanceof TakeOver released) {
            elections.onTakeOver(released, nowNs);
        } else if (message instanceof CopyOffer offer) {
            onCopyOffer(from, offer, nowNs);
        } else if (message instanceof CopyRequest request && leadership != null) {
            leadership.onCopyRequest(from, request, nowNs);
        } else if (message instanceof CopyPart chunk && fetching != null) {
            fetching.onChunk(chunk, nowNs);
        }
    }

    private void onAppendRequest(int from, AppendRequest request, long nowNs) {
        if (!rules.mayFollow(request.epoch(), elections.epoch())) {
            outbox.send(
                    from, new AppendAnswer(elections.epoch(), false, 0, 0, 0, 0, request.sentNs(), elections.disk()));
            return;
        }
        FollowerState leader = follow(from, request.epoch());
        elections.onLeaderHeard(request.epoch(), nowNs);
        AppendAnswer response = leader.onAppend(request, commitPosition);
        commitPosition = Math.max(commitPosition, leader.commitPosition(request.commitPosition()));
        if (!elections.isSaved()) {
            responseDue = true;
        } else if (response != null) {
            outbox.send(from, response);
        }
    }

    private FollowerState follow(int leader, long epoch) {
        if (leadership != null) {
            if (leadership.epoch() == epoch) {
                throw new IllegalStateException(
                        "node " + leader + " leads in epoch " + epoch + ", and so does this one");
            }
            become(Role.FOLLOWER, "node " + leader + " leads in epoch " + epoch);
        }
        elections.onLeader(epoch);
        if (following == null || following.epoch() != epoch) {
            following = new FollowerState(copy, rules, epoch, leader, elections.disk());
            LOG.info(
                    "following: partition={} node={} epoch={} leader={}",
                    outbox.partitionNumber(),
                    self,
                    epoch,
                    leader);
        }
        return following;
    }

    private void onAppendResponse(int from, AppendAnswer response, long nowNs) {
        if (leadership == null) {
            return;
        }
        if (response.epoch() > leadership.epoch()) {
            become(Role.FOLLOWER, "node " + from + " is at epoch " + response.epoch());
        } else if (response.epoch() == leadership.epoch()) {
            leadership.onResponse(from, response, nowNs);
            learnCommitted(leadership);
        }
    }

    private void learnCommitted(LeaderState leading) {
        commitPosition = Math.max(commitPosition, leading.commitPosition());
        if (leading.isEstablished()
                && !copy.history().membership().isVoter(self, elections.disk())
                && copy.history().membershipPosition() <= commitPosition) {
            become(Role.FOLLOWER, "this node is no longer a voter");
        }
    }

    // Transitions

    Role role() {
        return role;
    }

    /** The only place where the role changes. It drops the old role's state; the caller creates the new one's. */
    void become(Role next, String why) {
        if (!role.mayBecome(next)) {
            throw new IllegalStateException("illegal transition from " + role + " to " + next + ": " + why);
        }
        LOG.debug("role changed: node={} from={} to={} reason={}", self, role, next, why);
        if (leadership != null) {
            LOG.info(
                    "stepped down as leader: partition={} node={} {} reason={}",
                    outbox.partitionNumber(),
                    self,
                    leadership,
                    why);
            copy.dropUnsealed();
            commitPosition = commitPosition();
            leadership.end();
            leadership = null;
            following = null;
        }
        if (next == Role.CANDIDATE) {
            following = null;
        } else {
            elections.endCandidacy();
        }
        transfer.cancel();
        role = next;
    }

    /** Takes the leader role once the candidacy has won. */
    void lead(Election elected, long nowNs) {
        become(Role.LEADER, "elected");
        leadership = new LeaderState(elected, copy, rules, config, outbox, commitPosition, nowNs);
        LOG.info("leading: partition={} node={} {}", outbox.partitionNumber(), self, leadership);
    }

    /** Stops acknowledging the current leader's batches, because this replica votes for another. */
    void stopFollowing() {
        following = null;
    }

    // Full copies

    private void onCopyOffer(int from, CopyOffer offer, long nowNs) {
        boolean isOfLeader = following != null && following.epoch() == offer.epoch();
        if (isOfLeader && fetching == null) {
            fetching = new CopyReceiver(from, offer, copy, config, outbox, nowNs);
        } else if (isOfLeader && fetching != null && !fetching.isOf(offer)) {
            fetching.stop(); // the leader cancelled that copy and will resend this offer
        }
    }

    private void fetch(CopyReceiver copying, long nowNs) {
        Optional<ReceivedCopy> whole = copying.completed();
        FollowerState now = following;
        if (now == null || now.epoch() != copying.epoch() || now.match() > copying.endPosition()) {
            copying.stop(); // the copy may lack batches that were acknowledged since
        } else if (whole.isPresent()) {
            LOG.info("full copy received: node={} endPosition={} leader={}", self, copying.endPosition(), now.leader());
            outbox.replace(whole.get());
            return;
        }
        copying.tick(nowNs);
        if (copying.isOver(nowNs)) {
            fetching = null;
        }
    }

    // Leadership transfer

    private void advanceTransfer(LeaderState leading, long nowNs) {
        if (transfer.advance(leading, outbox.owesResponses(), nowNs)) {
            int next = transfer.successor();
            become(Role.FOLLOWER, "node " + next + " takes over");
            outbox.send(next, new TakeOver(leading.epoch()));
        }
    }
}
