package io.corduroy.client.engine;

import io.corduroy.protocol.destination.MetadataImage.PartitionInfo;
import io.corduroy.protocol.frame.ClientFrame.Attach;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.frame.ServerFrame.Attached;
import io.corduroy.protocol.frame.ServerFrame.Failed;
import org.jspecify.annotations.Nullable;

/**
 * The link that serves one log partition, and the state of the Attach request on it.
 *
 * <pre>
 *   UNUSED --beginAttach--> AWAITING_LEADER --it is named and linked--> ATTACH_SENT --Attached--> OPEN
 *      ^                                                                     |                     |
 *      '------------ the link is lost, refused, or another node leads -------+---------------------'
 * </pre>
 */
final class PartitionRoute {

    /**
     * First delay before retrying a leader that has rejected the client; later ones are an eighth of the elapsed time.
     */
    static final int RETRY_MS = 50;

    private static final int LONGEST_RETRY_MS = 1_000;
    private static final int SHARE = 8;
    private static final long UNKNOWN = Long.MAX_VALUE;
    private static final int NO_LINK = -1;

    private enum State {
        UNUSED,
        AWAITING_LEADER,
        ATTACH_SENT,
        OPEN
    }

    final int partition;
    private State state = State.UNUSED;
    private @Nullable Attach attach;
    private int link = NO_LINK;
    /** The epoch of the leader that got the Attach. */
    private long epoch;

    private long refusedEpoch = -1;
    private long retryAtMs;
    /** The text of the last rejection. */
    private String refusal = "";

    private boolean everServed;
    private long missedSinceMs = UNKNOWN;

    PartitionRoute(int partition) {
        this.partition = partition;
    }

    // Attaching

    /** Stores an Attach until the leader is known and connected. */
    void beginAttach(Attach beginning) {
        attach = beginning;
        link = NO_LINK;
        state = State.AWAITING_LEADER;
    }

    /** Whether to send the Attach now: at once to a newer leader than the rejecting one, else after a delay. */
    boolean mayAsk(PartitionInfo leader, long nowMs) {
        return state == State.AWAITING_LEADER && (leader.epoch() > refusedEpoch || nowMs >= retryAtMs);
    }

    /** Binds the partition to a link; returns the Attach to send. */
    Attach ask(int newLink, long leadersEpoch) {
        Attach question = attach;
        if (question == null) {
            throw new IllegalStateException("cannot send to partition " + partition);
        }
        link = newLink;
        epoch = leadersEpoch;
        state = State.ATTACH_SENT;
        return question;
    }

    /** Whether an attach is pending. */
    boolean isAttaching() {
        return state == State.AWAITING_LEADER || state == State.ATTACH_SENT;
    }

    // Frames

    boolean usesLink(int number) {
        return link == number;
    }

    /** The link to send on. */
    int link() {
        if (link == NO_LINK) {
            throw new IllegalStateException("nothing was attached to partition " + partition);
        }
        return link;
    }

    /** Whether a frame of the partition leaves this state unchanged. */
    boolean isOrdinary(int number, ServerFrame frame) {
        return state == State.OPEN && link == number && !endsAttachment(frame);
    }

    private boolean endsAttachment(ServerFrame frame) {
        return frame instanceof Failed failed && attach != null && failed.requestId() == attach.requestId();
    }

    /** Whether a failure is a retriable rejection of the attachment. */
    boolean isRefusedBy(int number, Failed response) {
        return link == number && response.code().passes() && endsAttachment(response);
    }

    /**
     * Handles any other frame of the partition.
     *
     * @return whether to process it; frames before the Attach response belong to an earlier attachment
     */
    boolean accepts(int number, ServerFrame frame) {
        if (state == State.ATTACH_SENT && link == number && attach != null) {
            if (frame instanceof Attached attached && attached.requestId() == attach.requestId()) {
                state = State.OPEN;
                epoch = Math.max(epoch, attached.epoch());
            } else if (endsAttachment(frame)) {
                lose(); // a permanent failure
                return true;
            }
        }
        return state == State.OPEN && link == number;
    }

    /** Whether another node leads in a newer epoch. */
    boolean isOutdated(PartitionInfo leader, int linkToLeader) {
        return link != NO_LINK && leader.leaderNode() >= 0 && leader.epoch() > epoch && linkToLeader != link;
    }

    // Loss

    /** Unbinds the partition from its link. */
    void lose() {
        link = NO_LINK;
        state = State.UNUSED;
    }

    /** Records a retriable rejection and schedules the retry. */
    void refuse(String why, long nowMs) {
        refusal = why;
        long passedMs = missedSinceMs == UNKNOWN ? 0 : nowMs - missedSinceMs;
        refusedEpoch = epoch;
        retryAtMs = nowMs + Math.max(RETRY_MS, Math.min(LONGEST_RETRY_MS, passedMs / SHARE));
        lose();
    }

    // Time

    /** Marks the partition as fully resumed. */
    void onServed() {
        everServed = true;
        refusal = "";
        missedSinceMs = UNKNOWN;
    }

    /** Starts the outage clock at the first call after a loss. */
    void onTick(long nowMs) {
        if (isAttaching() && missedSinceMs == UNKNOWN) {
            missedSinceMs = nowMs;
        }
    }

    /** The error message for an unreachable partition. */
    String describeOutage() {
        return "no node serves partition " + partition + (refusal.isEmpty() ? "" : ": " + refusal);
    }

    /** The duration of the current outage. */
    long outageMs(long nowMs) {
        return isAttaching() && missedSinceMs != UNKNOWN ? nowMs - missedSinceMs : 0;
    }

    /**
     * Whether no leader was found in time.
     *
     * @param lostMs the timeout for a partition that was reachable before
     * @param firstMs the minimum timeout for one that never was
     */
    boolean isOverdue(long nowMs, long lostMs, long firstMs) {
        long limitMs = everServed ? lostMs : Math.max(lostMs, firstMs);
        return state == State.AWAITING_LEADER && missedSinceMs != UNKNOWN && nowMs - missedSinceMs >= limitMs;
    }
}
