package io.corduroy.client.engine;

import io.corduroy.protocol.MetadataImage.PartitionInfo;
import io.corduroy.protocol.frame.ClientFrame.Attach;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.frame.ServerFrame.Attached;
import io.corduroy.protocol.frame.ServerFrame.Failed;
import org.jspecify.annotations.Nullable;

/**
 * The way to a partition: over which link it is spoken to, and what became of asking there.
 *
 * <pre>
 *   UNUSED --seek--> SOUGHT --its leader is named and linked--> ASKED --Attached--> OPEN
 *      ^                                                          |                  |
 *      '----- the link is lost, refused, or another node leads ---+------------------'
 * </pre>
 */
final class Way {

    /** The first pause before a leader is asked again that has refused; later ones are an eighth of the time that has passed. */
    static final int RETRY_MS = 50;

    private static final int LONGEST_RETRY_MS = 1_000;
    private static final int SHARE = 8;
    private static final long UNKNOWN = Long.MAX_VALUE;
    private static final int NO_LINK = -1;

    private enum State {
        UNUSED,
        SOUGHT,
        ASKED,
        OPEN
    }

    final int partition;
    private State state = State.UNUSED;
    private @Nullable Attach attach;
    private int link = NO_LINK;
    /** The reign of whoever was asked. */
    private long epoch;

    private long refusedEpoch = -1;
    private long retryAtMs;
    /** What was said then, for people. */
    private String refusal = "";

    private boolean everServed;
    private long missedSinceMs = UNKNOWN;

    Way(int partition) {
        this.partition = partition;
    }

    // Seeking

    /** Something is to be said to the partition. */
    void seek(Attach beginning) {
        attach = beginning;
        link = NO_LINK;
        state = State.SOUGHT;
    }

    /** Whether a leader is to be asked: a newer one than has refused at once, the same after a pause. */
    boolean mayAsk(PartitionInfo leader, long nowMs) {
        return state == State.SOUGHT && (leader.epoch() > refusedEpoch || nowMs >= retryAtMs);
    }

    /** Asks a leader over a link; returns what is to be said. */
    Attach ask(int newLink, long leadersEpoch) {
        Attach question = attach;
        if (question == null) {
            throw new IllegalStateException("cannot send to partition " + partition);
        }
        link = newLink;
        epoch = leadersEpoch;
        state = State.ASKED;
        return question;
    }

    /** Whether nobody serves the partition yet, though that was asked for. */
    boolean isSought() {
        return state == State.SOUGHT || state == State.ASKED;
    }

    // Speaking

    boolean isOver(int number) {
        return link == number;
    }

    /** The link to speak on. */
    int link() {
        if (link == NO_LINK) {
            throw new IllegalStateException("nothing was attached to partition " + partition);
        }
        return link;
    }

    /** Whether a frame of the partition is no news about the way itself. */
    boolean isOrdinary(int number, ServerFrame frame) {
        return state == State.OPEN && link == number && !endsAttachment(frame);
    }

    private boolean endsAttachment(ServerFrame frame) {
        return frame instanceof Failed failed && attach != null && failed.requestId() == attach.requestId();
    }

    /** Whether the partition says that it does not serve us, or not any more. */
    boolean isRefusedBy(int number, Failed answer) {
        return link == number && answer.code().passes() && endsAttachment(answer);
    }

    /**
     * Something else has come from the partition.
     *
     * @return whether it is for us: before the answer to Attach comes what was meant for an earlier attachment
     */
    boolean hears(int number, ServerFrame frame) {
        if (state == State.ASKED && link == number && attach != null) {
            if (frame instanceof Attached attached && attached.requestId() == attach.requestId()) {
                state = State.OPEN;
                epoch = Math.max(epoch, attached.epoch());
            } else if (endsAttachment(frame)) {
                lose(); // for a reason that time does not heal
                return true;
            }
        }
        return state == State.OPEN && link == number;
    }

    /** Whether another node has begun to lead since, whatever the one that was asked believes. */
    boolean isOutdated(PartitionInfo leader, int linkToLeader) {
        return link != NO_LINK && leader.leaderNode() >= 0 && leader.epoch() > epoch && linkToLeader != link;
    }

    // Losing

    /** Nobody can be spoken to over it any more. */
    void lose() {
        link = NO_LINK;
        state = State.UNUSED;
    }

    /** Whoever was asked does not serve us now, and says why. */
    void refuse(String why, long nowMs) {
        refusal = why;
        long passedMs = missedSinceMs == UNKNOWN ? 0 : nowMs - missedSinceMs;
        refusedEpoch = epoch;
        retryAtMs = nowMs + Math.max(RETRY_MS, Math.min(LONGEST_RETRY_MS, passedMs / SHARE));
        lose();
    }

    // Time

    /** Everything that was open there is open again. */
    void onServed() {
        everServed = true;
        refusal = "";
        missedSinceMs = UNKNOWN;
    }

    /** Time has passed: it is counted from the first call on after something was lost. */
    void onTick(long nowMs) {
        if (isSought() && missedSinceMs == UNKNOWN) {
            missedSinceMs = nowMs;
        }
    }

    /** For people: what is known of nobody serving it. */
    String plight() {
        return "no node serves partition " + partition + (refusal.isEmpty() ? "" : ": " + refusal);
    }

    /** For how long nobody has served it. */
    long missedMs(long nowMs) {
        return isSought() && missedSinceMs != UNKNOWN ? nowMs - missedSinceMs : 0;
    }

    /**
     * Whether nobody was found in time.
     *
     * @param lostMs how long one may be sought that was there before
     * @param firstMs how long at least when there was none yet
     */
    boolean isOverdue(long nowMs, long lostMs, long firstMs) {
        long limitMs = everServed ? lostMs : Math.max(lostMs, firstMs);
        return state == State.SOUGHT && missedSinceMs != UNKNOWN && nowMs - missedSinceMs >= limitMs;
    }
}
