package io.corduroy.replication;

import io.corduroy.log.PartitionLog;
import io.corduroy.log.ReadTask;
import io.corduroy.log.ReceivedCopy;
import io.corduroy.replication.PeerMessage.AppendAnswer;
import io.corduroy.replication.PeerMessage.AppendRequest;
import io.corduroy.replication.PeerMessage.CopyOffer;
import io.corduroy.replication.PeerMessage.CopyPiece;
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
 * One partition's replica on this node: it follows, is a candidate, or leads. {@code Role} lists the transitions.
 *
 * <p>It decides what goes into the log while it follows, and which reign it is. While it {@link #isServing}, its owner appends; in any role the owner flushes the log, applies
 * what lies below {@link #commitPosition()}, and tells this what happened. All methods are for the one thread that owns the partition. Times are of a monotonic clock, in
 * nanoseconds.
 */
public final class Replica {
    private static final Logger LOG = LoggerFactory.getLogger(Replica.class);

    private final int self;
    private final ReplicaConfig config;
    private final Rules rules;
    private final LocalCopy copy;
    private final ReplicaOutbox outbox;
    private final LeadershipTransfer transfer;

    private Promise promise;
    private Promise saved;
    private long commitPosition;

    private Role role = Role.FOLLOWER;
    private @Nullable Following following;
    private @Nullable Candidacy candidacy;
    private @Nullable Leadership leadership;
    private @Nullable Fetching fetching;
    private @Nullable LostTail lostTail;
    private boolean answerDue;
    private @Nullable Integer voteDue;

    /** The epoch that this node was nominated for last. */
    private long nominatedEpoch;

    /** The last epoch that this replica has led since it was opened; -1 if none. */
    private long ledEpoch = -1;

    /** A leader of this epoch has stopped so that this replica can lead. */
    private long releasedEpoch;

    /** When a leader was heard last, and of which epoch; after a start nobody knows, so it could have been any, just now, if there ever was one. */
    private long heardNs;

    private long heardEpoch = Long.MAX_VALUE;

    /**
     * Begins as a follower of nobody.
     *
     * @param log recovered and inspected, not replayed: what of it is committed only a leader can say
     * @param history of this log, up to its end
     * @param saved what was saved last; {@link Promise#first} on an empty disk, saved as well
     */
    public Replica(
            int self,
            ReplicaConfig config,
            PartitionLog log,
            LogHistory history,
            Promise saved,
            ReplicaOutbox outbox,
            long nowNs) {
        this(self, config, new Rules(), log, history, saved, outbox, nowNs);
    }

    Replica(
            int self,
            ReplicaConfig config,
            Rules rules,
            PartitionLog log,
            LogHistory history,
            Promise saved,
            ReplicaOutbox outbox,
            long nowNs) {
        this.self = self;
        this.config = config;
        this.rules = rules;
        this.copy = new LocalCopy(log, history, rules, config);
        this.outbox = outbox;
        transfer = new LeadershipTransfer(copy, config);
        // A log that came from elsewhere may know of a later epoch than this replica: somebody led in it.
        this.saved = saved.epoch() < history.lastEpoch() ? saved.next(history.lastEpoch(), 0) : saved;
        promise = this.saved;
        lostTail = log.cutMarker()
                .map(marker -> new LostTail(self, marker, this.saved.epoch(), copy, outbox, nowNs))
                .orElse(null);
        commitPosition = log.appliedPosition();
        heardNs = promise.epoch() == 0 ? nowNs - config.boundNs() : nowNs; // this disk has never answered a leader
    }

    // What the owner may ask

    /** Everything below is on a majority of replicas for good, and may be applied as far as it is written here. */
    public long commitPosition() {
        // Whatever makes a leader send may let it find out more, and tells the others.
        return leadership == null ? commitPosition : Math.max(commitPosition, leadership.commitPosition());
    }

    /** Whether this replica leads and a majority has heard from it lately: only then may its owner append, hand out and read. Ask at the moment of doing so. */
    public boolean isServing(long nowNs) {
        return leadership != null
                && leadership.isEstablished()
                && !transfer.blocksAppends()
                && hasLease(leadership, nowNs);
    }

    private boolean hasLease(Leadership leading, long nowNs) {
        return rules.hasLease(leading.sinceHeardNs(nowNs), config.leaseNs());
    }

    /** Whether this replica leads, or believes so. */
    public boolean isLeading() {
        return role == Role.LEADER;
    }

    /** The highest epoch that this replica has promised to somebody. */
    public long epoch() {
        return promise.epoch();
    }

    /** Who leads as far as this replica knows; -1 if it knows nobody, or has heard nothing for two leases: its process may be there and its disk not. */
    public int leader(long nowNs) {
        if (leadership != null) {
            return self;
        }
        return following != null && nowNs - heardNs < 2 * config.leaseNs() ? following.leader() : -1;
    }

    /** Who has replicas, as the log says. */
    public Membership membership() {
        return copy.history().nodes();
    }

    /** Behind the record that says who has replicas; it counts for good when {@link #commitPosition()} is as far. */
    public long membershipPosition() {
        return copy.history().membershipPosition();
    }

    /**
     * Whether the membership that this log ends with is known not to be in force.
     *
     * @param position behind the record of one that is committed, as its leader has said
     */
    public boolean isMembershipOutdatedBy(long position) {
        return membershipPosition() <= position || copy.history().lacksMembershipAt(position);
    }

    /** How much of what is committed the learners have, in percent: that of whoever lacks most. 100 if this replica does not lead. */
    public int learntPercent() {
        return leadership == null ? 100 : leadership.learntPercent();
    }

    /** Voters that were away, or are slow, and have much to catch up with; nobody if this replica does not lead. */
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
                && (now.isVoter(self, promise.disk()) || now.learners().contains(self));
    }

    /** Whether this replica takes over the whole log of another one. */
    public boolean isCopying() {
        return fetching != null;
    }

    // What the owner tells

    /**
     * Somebody was nominated to lead. A nominee asks for promises until it has them or another nomination comes; a leader hands over to whoever is nominated after it.
     *
     * @param epoch number of the reign to be; nothing happens if it is not higher than what was promised
     */
    public void onNominated(long epoch, int node, long nowNs) {
        if (node != self) {
            if (leadership != null && epoch > leadership.epoch()) {
                transfer.begin(node, nowNs);
            }
            if (candidacy != null && epoch > candidacy.epoch()) {
                withdraw("another node is nominated");
            }
            return;
        }
        nominatedEpoch = Math.max(nominatedEpoch, epoch);
        if (leadership == null && (candidacy == null || candidacy.epoch() < nominatedEpoch)) {
            beginCandidacy(nowNs);
        }
    }

    private void beginCandidacy(long nowNs) {
        if (nominatedEpoch <= promise.epoch()) {
            outbox.onOutdated(promise.epoch());
            return;
        }
        Membership now = copy.history().membership();
        if (now.isVoter(self) && !now.isVoter(self, promise.disk())) {
            // It would have to stop at once; another leader gives it its vote back.
            now.voters().stream().filter(node -> node != self).findFirst().ifPresent(outbox::onBetter);
            return;
        }
        become(Role.PRE_CANDIDATE, "nominated");
        candidacy = new Candidacy(self, promise.disk(), nominatedEpoch, copy, rules, outbox);
        ask(candidacy, nowNs);
    }

    /** Lets another replica lead, if this one does: whoever lacks least. Ask again if it still leads after a while. */
    public void resign(long nowNs) {
        if (leadership != null && transfer.successor() < 0) {
            transfer.begin(leadership.closest(nowNs), nowNs);
        }
    }

    /** The owner has appended, and the log has sealed batches: they go to the others while this node's disk takes them. */
    public void onAppended(long nowNs) {
        if (leadership != null) {
            leadership.onAppended(nowNs);
            learnCommitted(leadership);
        }
    }

    /** Lets the others know at once how far the log is committed, if this replica leads; otherwise they learn it with what comes next, or the next heartbeat. */
    public void announce(long nowNs) {
        if (leadership != null) {
            leadership.beHeard(nowNs);
        }
    }

    /** The log has forced more. */
    public void onFlushed(long nowNs) {
        if (leadership != null) {
            leadership.commit();
            learnCommitted(leadership);
        } else if (following != null && isSaved()) {
            AppendAnswer news = following.onFlushed();
            if (news != null) {
                outbox.send(following.leader(), news);
            }
        }
    }

    /** A read that this replica asked for has ended, well or not. */
    public void onRead(ReadTask task, long nowNs) {
        if (leadership != null) {
            leadership.onRead(task, nowNs);
        }
    }

    /** A promise is saved, and the ones before it. */
    public void onSaved(Promise done, long nowNs) {
        saved = done;
        if (!isSaved()) {
            return;
        }
        if (candidacy != null && !candidacy.isPreVote() && promise.to() == promise.disk()) {
            candidacy.onGranted(self, promise.disk());
            lead(candidacy, nowNs);
        }
        if (voteDue != null) {
            answerVote(voteDue, promise.to(), promise.epoch(), false, true);
            voteDue = null;
        }
        if (answerDue && following != null) {
            outbox.send(following.leader(), following.answer());
        }
        answerDue = false;
    }

    private boolean isSaved() {
        return rules.isSaved(promise, saved);
    }

    /** Time passes. Call it a few times in each {@link ReplicaConfig#heartbeatNs()}. */
    public void onTick(long nowNs) {
        if (lostTail != null && lostTail.tryResolve(config.heartbeatNs(), nowNs)) {
            lostTail = null;
        }
        if (fetching != null) {
            fetch(fetching, nowNs);
        }
        if (leadership != null) {
            leadership.tick(nowNs);
            handOver(leadership, nowNs);
        } else if (candidacy != null && candidacy.isAskDue(config.heartbeatNs(), nowNs)) {
            ask(candidacy, nowNs);
        }
        if (leadership != null && leadership.sinceHeardNs(nowNs) > 2 * config.leaseNs()) {
            become(Role.FOLLOWER, "no response from a quorum for two leases");
        }
    }

    /** So many replicas on this node are {@linkplain #isCopying copying}, this one included: they share {@link ReplicaConfig#copyBytesPerSecond()}. */
    public void onCopying(int replicas) {
        if (fetching != null) {
            fetching.share(replicas);
        }
    }

    /**
     * Changes who has replicas: one voter at a time. A new one has to have learnt before.
     *
     * @return whether that was begun; if not, try again later
     */
    public boolean changeMembership(Membership to, long nowNs) {
        return isServing(nowNs) && leadership != null && leadership.change(to, nowNs);
    }

    /**
     * Brings the partition nearer to who should have replicas, if this replica leads: by one step, if one can be made now. Call it again and again. A leader that is to have none lets another one lead
     * in the end, which does the rest.
     *
     * @param successor who should rather lead then; -1 if it does not matter
     */
    public void moveTowards(Membership wished, int successor, long nowNs) {
        Leadership leading = leadership;
        if (leading == null || !isServing(nowNs)) {
            return;
        }
        Membership now = membership();
        Optional<Membership> next = now.towards(wished, node -> leading.isAtWork(node, nowNs), self);
        if (next.isPresent()) {
            if (leading.change(next.get(), nowNs)) {
                LOG.info(
                        "changing replica membership: node={} from={} to={} target={}",
                        self,
                        now,
                        next.get(),
                        wished.voters());
            }
        } else if (transfer.successor() < 0 && now.isAsWishedBut(self, wished)) {
            transfer.begin(leading.isHeard(successor, nowNs) ? successor : leading.closest(nowNs), nowNs);
        }
    }

    // What other replicas say

    public void onMessage(int from, PeerMessage message, long nowNs) {
        if (message instanceof AppendRequest request) {
            onAppendRequest(from, request, nowNs);
        } else if (message instanceof AppendAnswer answer) {
            onAppendAnswer(from, answer, nowNs);
        } else if (message instanceof VoteRequest request) {
            onVoteRequest(from, request, nowNs);
        } else if (message instanceof VoteAnswer answer) {
            onVoteAnswer(from, answer, nowNs);
        } else if (message instanceof TailReport report) {
            onTailReport(from, report);
        } else if (message instanceof TakeOver released) {
            onTakeOver(released, nowNs);
        } else if (message instanceof CopyOffer offer) {
            onCopyOffer(from, offer, nowNs);
        } else if (message instanceof CopyRequest request && leadership != null) {
            leadership.onCopyRequest(from, request, nowNs);
        } else if (message instanceof CopyPiece piece && fetching != null) {
            fetching.onPiece(piece, nowNs);
        }
    }

    private void onAppendRequest(int from, AppendRequest request, long nowNs) {
        if (!rules.mayFollow(request.epoch(), promise.epoch())) {
            outbox.send(from, new AppendAnswer(promise.epoch(), false, 0, 0, 0, 0, request.sentNs(), promise.disk()));
            return;
        }
        Following leader = follow(from, request.epoch());
        heardNs = nowNs;
        heardEpoch = request.epoch();
        AppendAnswer answer = leader.onAppend(request, commitPosition);
        commitPosition = Math.max(commitPosition, leader.commitPosition(request.commitPosition()));
        if (!isSaved()) {
            answerDue = true;
        } else if (answer != null) {
            outbox.send(from, answer);
        }
    }

    private Following follow(int leader, long epoch) {
        if (leadership != null) {
            if (leadership.epoch() == epoch) {
                throw new IllegalStateException(
                        "node " + leader + " leads in epoch " + epoch + ", and so does this one");
            }
            become(Role.FOLLOWER, "node " + leader + " leads in epoch " + epoch);
        }
        if (epoch > releasedEpoch) { // else it has stopped so that this replica can lead, and said this before
            withdraw("there is a leader");
        }
        if (epoch > promise.epoch()) {
            promise(promise.next(epoch, 0));
        }
        if (following == null || following.epoch() != epoch) {
            following = new Following(copy, rules, epoch, leader, promise.disk());
            LOG.info(
                    "following: partition={} node={} epoch={} leader={}",
                    outbox.partitionNumber(),
                    self,
                    epoch,
                    leader);
        }
        return following;
    }

    private void promise(Promise next) {
        promise = next;
        voteDue = null;
        outbox.save(next);
    }

    private void onAppendAnswer(int from, AppendAnswer answer, long nowNs) {
        if (leadership == null) {
            return;
        }
        if (answer.epoch() > leadership.epoch()) {
            become(Role.FOLLOWER, "node " + from + " is at epoch " + answer.epoch());
        } else if (answer.epoch() == leadership.epoch()) {
            leadership.onAnswer(from, answer, nowNs);
            learnCommitted(leadership);
        }
    }

    private void learnCommitted(Leadership leading) {
        commitPosition = Math.max(commitPosition, leading.commitPosition());
        if (leading.isEstablished()
                && !copy.history().membership().isVoter(self, promise.disk())
                && copy.history().membershipPosition() <= commitPosition) {
            become(Role.FOLLOWER, "this node is no longer a voter");
        }
    }

    // Transitions

    /** The only place where the role changes. It drops the old role's state; the caller creates the new one's. */
    private void become(Role next, String why) {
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
            candidacy = null;
        }
        transfer.cancel();
        role = next;
    }

    private void withdraw(String why) {
        if (role == Role.PRE_CANDIDATE || role == Role.CANDIDATE) {
            become(Role.FOLLOWER, why);
        }
    }

    // Copying everything

    private void onCopyOffer(int from, CopyOffer offer, long nowNs) {
        boolean isOfLeader = following != null && following.epoch() == offer.epoch();
        if (isOfLeader && fetching == null) {
            fetching = new Fetching(from, offer, copy, config, outbox, nowNs);
        } else if (isOfLeader && fetching != null && !fetching.isOf(offer)) {
            fetching.stop(); // the leader has given that one up; it will say this again
        }
    }

    private void fetch(Fetching copying, long nowNs) {
        Optional<ReceivedCopy> whole = copying.whole();
        Following now = following;
        if (now == null || now.epoch() != copying.epoch() || now.match() > copying.endPosition()) {
            copying.stop(); // what this replica has vouched for since may not be in it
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

    // Elections

    private void ask(Candidacy candidate, long nowNs) {
        if (candidate.isPreVote() && wouldElect(promise.disk(), candidate.epoch(), releasedEpoch, nowNs)) {
            candidate.onGranted(self, promise.disk());
            lead(candidate, nowNs); // with one voter that is a majority
        }
        if (candidacy == candidate) {
            candidate.ask(releasedEpoch, nowNs);
        }
    }

    private boolean wouldElect(long candidate, long epoch, long released, long nowNs) {
        boolean leading = leadership != null && hasLease(leadership, nowNs);
        boolean bound = released < heardEpoch && rules.isBound(nowNs - heardNs, config.boundNs());
        return !leading && !bound && rules.mayPromise(promise, epoch, candidate);
    }

    private boolean coversLostTail(long lastEpoch, long endPosition) {
        return lostTail == null || lostTail.isCoveredBy(lastEpoch, endPosition);
    }

    private void onVoteRequest(int from, VoteRequest request, long nowNs) {
        if (LostTail.isProbe(request)) {
            outbox.send(from, LostTail.report(self, request, promise.epoch(), ledEpoch, copy));
            return;
        }
        if (!rules.mayFound(copy.history().membership(), from)) {
            answerVote(from, request.disk(), request.epoch(), request.preVote(), false);
            return;
        }
        Candidacy rival = candidacy;
        if (rival != null && isFirstContest(request)) { // the first leader needs everybody, so all but one give way
            if (self < from || !rival.isPreVote()) {
                answerVote(from, request.disk(), request.epoch(), true, false);
                return;
            }
            withdraw("a rival with a lower id contests the first election");
        }
        boolean agrees = wouldElect(request.disk(), request.epoch(), request.released(), nowNs)
                && coversLostTail(request.lastEpoch(), request.endPosition())
                && rules.isAsGood(
                        request.lastEpoch(),
                        request.endPosition(),
                        copy.history().lastEpoch(),
                        copy.endPosition());
        if (!agrees || request.preVote()) {
            answerVote(from, request.disk(), request.epoch(), request.preVote(), agrees);
            return;
        }
        if (leadership != null) {
            become(Role.FOLLOWER, "node " + from + " is elected for epoch " + request.epoch());
        }
        if (candidacy != null && candidacy.epoch() <= request.epoch()) {
            withdraw("it votes for another node");
        }
        following = null;
        if (request.epoch() > promise.epoch()) {
            promise(promise.next(request.epoch(), request.disk()));
        }
        if (isSaved()) {
            answerVote(from, request.disk(), request.epoch(), false, true);
        } else {
            voteDue = from;
        }
    }

    /** Whether somebody who has as much as this replica asks who would elect it as the first leader. */
    private boolean isFirstContest(VoteRequest request) {
        LogHistory history = copy.history();
        return request.preVote()
                && !history.membership().isFounded()
                && request.lastEpoch() == history.lastEpoch()
                && request.endPosition() == copy.endPosition();
    }

    private void answerVote(int candidate, long itsDisk, long asked, boolean preVote, boolean granted) {
        outbox.send(
                candidate,
                new VoteAnswer(
                        promise.epoch(),
                        asked,
                        preVote,
                        granted,
                        copy.history().lastEpoch(),
                        copy.endPosition(),
                        promise.disk(),
                        itsDisk));
    }

    private void onTailReport(int from, TailReport report) {
        if (lostTail != null) {
            lostTail.onReport(from, report);
            if (candidacy != null) {
                lostTail.promoted().ifPresent(outbox::onBetter);
            }
        }
    }

    private void onVoteAnswer(int from, VoteAnswer answer, long nowNs) {
        LostTail.asReport(answer).ifPresent(report -> onTailReport(from, report));
        Candidacy candidate = candidacy;
        boolean isAnswer = candidate != null
                && answer.asked() == candidate.epoch()
                && answer.preVote() == candidate.isPreVote()
                && rules.isForCandidate(promise.disk(), answer.candidate());
        if (candidate == null || !isAnswer) {
            return;
        }
        if (answer.granted()) {
            candidate.onGranted(from, answer.disk());
            lead(candidate, nowNs);
        } else if (answer.epoch() > candidate.epoch()) {
            withdraw("a voter has a higher epoch");
            outbox.onOutdated(answer.epoch());
        } else if (!rules.isAsGood(
                copy.history().lastEpoch(), copy.endPosition(), answer.lastEpoch(), answer.endPosition())) {
            outbox.onBetter(from); // others may still agree: that log may hold what was never committed
        } else if (answer.epoch() == candidate.epoch()) {
            outbox.onOutdated(answer.epoch()); // somebody else was promised it; others may still agree
        }
    }

    /** Goes on with a candidacy that a majority agrees to. */
    private void lead(Candidacy candidate, long nowNs) {
        if (!candidate.isElected() || (!candidate.isPreVote() && !isSaved())) {
            return; // after a crash it must not lead in this epoch once more, and write other bytes
        }
        if (candidate.isPreVote()) {
            if (!coversLostTail(copy.history().lastEpoch(), copy.endPosition())) {
                return;
            }
            if (!rules.mayPromise(promise, candidate.epoch(), promise.disk())) {
                withdraw("it has already voted in this epoch");
                outbox.onOutdated(promise.epoch());
                return;
            }
            become(Role.CANDIDATE, "a quorum granted the pre-vote");
            candidate.beginVote();
            promise(promise.next(candidate.epoch(), promise.disk()));
            candidate.ask(releasedEpoch, nowNs);
            return;
        }
        become(Role.LEADER, "elected");
        releasedEpoch = 0;
        ledEpoch = candidate.epoch();
        leadership = new Leadership(candidate, copy, rules, config, outbox, commitPosition, nowNs);
        LOG.info("leading: partition={} node={} {}", outbox.partitionNumber(), self, leadership);
    }

    // Handing over

    private void handOver(Leadership leading, long nowNs) {
        if (transfer.advance(leading, outbox.owesResponses(), nowNs)) {
            int next = transfer.successor();
            become(Role.FOLLOWER, "node " + next + " takes over");
            outbox.send(next, new TakeOver(leading.epoch()));
        }
    }

    private void onTakeOver(TakeOver released, long nowNs) {
        releasedEpoch = Math.max(releasedEpoch, released.epoch());
        if (leadership == null && released.epoch() >= promise.epoch()) {
            nominatedEpoch = Math.max(nominatedEpoch, released.epoch() + 1);
            beginCandidacy(nowNs);
        }
    }
}
