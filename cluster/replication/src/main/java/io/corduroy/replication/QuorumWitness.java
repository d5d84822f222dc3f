package io.corduroy.replication;

import io.corduroy.replication.PeerMessage.AppendRequest;

/**
 * Lets a replica that has stopped responding find out whether the others have a quorum without it. A leader steps down
 * after two leases without a quorum, so one that keeps sending for three has one.
 */
public final class QuorumWitness {
    private static final int LEASES = 3;

    private final ReplicaConfig config;
    private long epoch;
    private long lastSentNs;
    private long observedNs;

    /** Create it after the replica has sent its last response. */
    public QuorumWitness(ReplicaConfig config) {
        this.config = config;
    }

    /** Records a message that gets no response. */
    public void onMessage(PeerMessage message) {
        if (!(message instanceof AppendRequest request) || request.epoch() < epoch) {
            return;
        }
        if (request.epoch() > epoch) {
            epoch = request.epoch();
            lastSentNs = request.sentNs();
            observedNs = 0;
        } else if (request.sentNs() - lastSentNs > 0) {
            // A gap proves nothing: a leader does not count its own pauses.
            observedNs += Math.min(request.sentNs() - lastSentNs, config.longestGapNs());
            lastSentNs = request.sentNs();
        }
    }

    /** Whether a leader has kept its quorum without this replica. */
    public boolean hasSeenQuorum() {
        return observedNs >= LEASES * config.leaseNs();
    }
}
