package io.corduroy.replication;

import io.corduroy.log.CutMarker;
import io.corduroy.replication.PeerMessage.TailReport;
import io.corduroy.replication.PeerMessage.TakeOver;
import io.corduroy.replication.PeerMessage.VoteAnswer;
import io.corduroy.replication.PeerMessage.VoteRequest;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A replica's part in leader elections, as a voter and as a candidate. It owns the vote record and asks its
 * {@link Replica} for every change of role. Used on the partition's thread.
 */
final class Elections {
    private final Replica replica;
    private final int self;
    private final ReplicaConfig config;
    private final SafetyRules rules;
    private final ReplicaLog copy;
    private final ReplicaOutbox outbox;

    private StoredVote vote;
    private StoredVote saved;
    private @Nullable Election candidacy;
    private @Nullable LostTail lostTail;

    /** The candidate that gets this replica's vote once it is durable. */
    private @Nullable Integer voteDue;

    /** The latest epoch for which this node was nominated. */
    private long nominatedEpoch;

    /** The last epoch that this replica has led since it was opened; -1 if none. */
    private long ledEpoch = -1;

    /** Epoch of a leader that stepped down in favor of this replica. */
    private long releasedEpoch;

    /** Time and epoch of the last request from a leader. After a restart, assume any epoch and just now. */
    private long heardNs;

    private long heardEpoch = Long.MAX_VALUE;

    Elections(
            Replica replica,
            int self,
            ReplicaConfig config,
            SafetyRules rules,
            ReplicaLog copy,
            ReplicaOutbox outbox,
            StoredVote saved,
            Optional<CutMarker> cutMarker,
            long nowNs) {
        this.replica = replica;
        this.self = self;
        this.config = config;
        this.rules = rules;
        this.copy = copy;
        this.outbox = outbox;
        LogHistory history = copy.history();
        // A copied log may have a later epoch than the vote record.
        this.saved = saved.epoch() < history.lastEpoch() ? saved.next(history.lastEpoch(), 0) : saved;
        vote = this.saved;
        lostTail = cutMarker
                .map(marker -> new LostTail(self, marker, this.saved.epoch(), copy, outbox, nowNs))
                .orElse(null);
        heardNs = vote.epoch() == 0 ? nowNs - config.boundNs() : nowNs; // epoch 0: never responded to a leader
    }

    // The vote record

    long epoch() {
        return vote.epoch();
    }

    /** This replica's disk ID. */
    long disk() {
        return vote.disk();
    }

    /** Whether the current epoch and vote are durable. No vote or acknowledgment is sent before. */
    boolean isSaved() {
        return rules.isSaved(vote, saved);
    }

    private void vote(StoredVote next) {
        vote = next;
        voteDue = null;
        outbox.save(next);
    }

    void onSaved(StoredVote done, long nowNs) {
        saved = done;
        if (!isSaved()) {
            return;
        }
        if (candidacy != null && !candidacy.isPreVote() && vote.to() == vote.disk()) {
            candidacy.onGranted(self, vote.disk());
            lead(candidacy, nowNs);
        }
        if (voteDue != null) {
            respondToVote(voteDue, vote.to(), vote.epoch(), false, true);
            voteDue = null;
        }
    }

    // As a follower

    /** Ends a candidacy and adopts the epoch of the leader that this replica is about to follow. */
    void onLeader(long epoch) {
        if (epoch > releasedEpoch) { // otherwise a late request from the leader that stepped down for this replica
            withdraw("there is a leader");
        }
        if (epoch > vote.epoch()) {
            vote(vote.next(epoch, 0));
        }
    }

    /** Records a leader's request, which may renew its lease and so binds this voter. */
    void onLeaderHeard(long epoch, long nowNs) {
        heardNs = nowNs;
        heardEpoch = epoch;
    }

    long sinceLeaderHeardNs(long nowNs) {
        return nowNs - heardNs;
    }

    // As a candidate

    void onNominated(long epoch, int node, long nowNs) {
        if (node != self) {
            if (candidacy != null && epoch > candidacy.epoch()) {
                withdraw("another node is nominated");
            }
            return;
        }
        nominatedEpoch = Math.max(nominatedEpoch, epoch);
        if (!replica.isLeading() && (candidacy == null || candidacy.epoch() < nominatedEpoch)) {
            beginCandidacy(nowNs);
        }
    }

    void onTakeOver(TakeOver released, long nowNs) {
        releasedEpoch = Math.max(releasedEpoch, released.epoch());
        if (!replica.isLeading() && released.epoch() >= vote.epoch()) {
            nominatedEpoch = Math.max(nominatedEpoch, released.epoch() + 1);
            beginCandidacy(nowNs);
        }
    }

    private void beginCandidacy(long nowNs) {
        if (nominatedEpoch <= vote.epoch()) {
            outbox.onOutdated(vote.epoch());
            return;
        }
        Membership now = copy.history().membership();
        if (now.isVoter(self) && !now.isVoter(self, vote.disk())) {
            // With a new disk it would have to step down at once. Another leader must restore its vote.
            now.voters().stream().filter(node -> node != self).findFirst().ifPresent(outbox::onBetter);
            return;
        }
        replica.become(Role.PRE_CANDIDATE, "nominated");
        candidacy = new Election(self, vote.disk(), nominatedEpoch, copy, rules, outbox);
        ask(candidacy, nowNs);
    }

    void askIfDue(long nowNs) {
        if (candidacy != null && candidacy.isAskDue(config.heartbeatNs(), nowNs)) {
            ask(candidacy, nowNs);
        }
    }

    private void ask(Election candidate, long nowNs) {
        if (candidate.isPreVote() && wouldVoteFor(vote.disk(), candidate.epoch(), releasedEpoch, nowNs)) {
            candidate.onGranted(self, vote.disk());
            lead(candidate, nowNs); // a single voter is a quorum
        }
        if (candidacy == candidate) {
            candidate.ask(releasedEpoch, nowNs);
        }
    }

    void onVoteResponse(int from, VoteAnswer response, long nowNs) {
        Election candidate = candidacy;
        boolean isResponse = candidate != null
                && response.asked() == candidate.epoch()
                && response.preVote() == candidate.isPreVote()
                && rules.isForCandidate(vote.disk(), response.candidate());
        if (candidate == null || !isResponse) {
            return;
        }
        if (response.granted()) {
            candidate.onGranted(from, response.disk());
            lead(candidate, nowNs);
        } else if (response.epoch() > candidate.epoch()) {
            withdraw("a voter has a higher epoch");
            outbox.onOutdated(response.epoch());
        } else if (!rules.isUpToDate(
                copy.history().lastEpoch(), copy.endPosition(), response.lastEpoch(), response.endPosition())) {
            outbox.onBetter(from); // keep going: that log may be ahead only by uncommitted batches
        } else if (response.epoch() == candidate.epoch()) {
            outbox.onOutdated(response.epoch()); // it voted for another node; keep going
        }
    }

    /** Advances a candidacy once it has a quorum. */
    private void lead(Election candidate, long nowNs) {
        if (!candidate.isElected() || (!candidate.isPreVote() && !isSaved())) {
            return; // its own vote must be durable, or it could lead this epoch again after a crash
        }
        if (candidate.isPreVote()) {
            if (!coversLostTail(copy.history().lastEpoch(), copy.endPosition())) {
                return;
            }
            if (!rules.mayVote(vote, candidate.epoch(), vote.disk())) {
                withdraw("it has already voted in this epoch");
                outbox.onOutdated(vote.epoch());
                return;
            }
            replica.become(Role.CANDIDATE, "a quorum granted the pre-vote");
            candidate.beginVote();
            vote(vote.next(candidate.epoch(), vote.disk()));
            candidate.ask(releasedEpoch, nowNs);
            return;
        }
        releasedEpoch = 0;
        ledEpoch = candidate.epoch();
        replica.lead(candidate, nowNs);
    }

    private void withdraw(String why) {
        if (replica.role() == Role.PRE_CANDIDATE || replica.role() == Role.CANDIDATE) {
            replica.become(Role.FOLLOWER, why);
        }
    }

    /** Called by {@link Replica#become} only. */
    void endCandidacy() {
        candidacy = null;
    }

    // As a voter

    private boolean wouldVoteFor(long candidate, long epoch, long released, long nowNs) {
        boolean leading = replica.hasLease(nowNs);
        boolean bound = released < heardEpoch && rules.isBound(nowNs - heardNs, config.boundNs());
        return !leading && !bound && rules.mayVote(vote, epoch, candidate);
    }

    private boolean coversLostTail(long lastEpoch, long endPosition) {
        return lostTail == null || lostTail.isCoveredBy(lastEpoch, endPosition);
    }

    void onVoteRequest(int from, VoteRequest request, long nowNs) {
        if (LostTail.isProbe(request)) {
            outbox.send(from, LostTail.report(self, request, vote.epoch(), ledEpoch, copy));
            return;
        }
        if (!rules.mayFound(copy.history().membership(), from)) {
            respondToVote(from, request.disk(), request.epoch(), request.preVote(), false);
            return;
        }
        Election rival = candidacy;
        if (rival != null && isFirstContest(request)) { // the first leader needs every vote, so all but one rival yield
            if (self < from || !rival.isPreVote()) {
                respondToVote(from, request.disk(), request.epoch(), true, false);
                return;
            }
            withdraw("a rival with a lower id contests the first election");
        }
        boolean agrees = wouldVoteFor(request.disk(), request.epoch(), request.released(), nowNs)
                && coversLostTail(request.lastEpoch(), request.endPosition())
                && rules.isUpToDate(
                        request.lastEpoch(),
                        request.endPosition(),
                        copy.history().lastEpoch(),
                        copy.endPosition());
        if (!agrees || request.preVote()) {
            respondToVote(from, request.disk(), request.epoch(), request.preVote(), agrees);
            return;
        }
        if (replica.isLeading()) {
            replica.become(Role.FOLLOWER, "node " + from + " is elected for epoch " + request.epoch());
        }
        if (candidacy != null && candidacy.epoch() <= request.epoch()) {
            withdraw("it votes for another node");
        }
        replica.stopFollowing();
        if (request.epoch() > vote.epoch()) {
            vote(vote.next(request.epoch(), request.disk()));
        }
        if (isSaved()) {
            respondToVote(from, request.disk(), request.epoch(), false, true);
        } else {
            voteDue = from;
        }
    }

    /** Whether the request is a pre-vote for the partition's first election, from a candidate with an equal log. */
    private boolean isFirstContest(VoteRequest request) {
        LogHistory history = copy.history();
        return request.preVote()
                && !history.membership().isFounded()
                && request.lastEpoch() == history.lastEpoch()
                && request.endPosition() == copy.endPosition();
    }

    private void respondToVote(int candidate, long itsDisk, long requestedEpoch, boolean preVote, boolean granted) {
        outbox.send(
                candidate,
                new VoteAnswer(
                        vote.epoch(),
                        requestedEpoch,
                        preVote,
                        granted,
                        copy.history().lastEpoch(),
                        copy.endPosition(),
                        vote.disk(),
                        itsDisk));
    }

    // After recovery truncated the log

    void resolveLostTail(long nowNs) {
        if (lostTail != null && lostTail.tryResolve(config.heartbeatNs(), nowNs)) {
            lostTail = null;
        }
    }

    void onTailReport(int from, TailReport report) {
        if (lostTail != null) {
            lostTail.onReport(from, report);
            if (candidacy != null) {
                lostTail.promoted().ifPresent(outbox::onBetter);
            }
        }
    }
}
