package io.corduroy.server.mirror;

import io.corduroy.protocol.mirror.Cut;
import io.corduroy.protocol.mirror.Fence;
import io.corduroy.protocol.mirror.LogEnd;
import io.corduroy.protocol.mirror.MirrorRequest;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * The steps of a planned switch: catch up, fence the source, store a cut that shows the fence in every log, and have the
 * source decide it. Each stored cut determines the next step, so a lost response or a restart needs no handling: the
 * mirror lifts its own fence if it is not switching, and takes over if the fence is decided.
 */
final class Switchover {

    /** The source is fenced only after a cut that took no longer than this, since the last one takes about as long. */
    private static final long CAUGHT_UP_MS = 5_000;

    private static final long NOT_ASKED = Long.MAX_VALUE;

    private final long mirror;
    private final LongSupplier random;
    private long deadlineMs = NOT_ASKED;
    private long attempt = Fence.NONE;
    private Optional<MirrorRequest> next = Optional.empty();
    private boolean decided;

    /** Whether the source may have decided the switch since the last cut. */
    private boolean decisionSent;

    /** Whether the source is known to have been fenced during this switch. */
    private boolean fenceSeen;

    private Optional<String> failure = Optional.empty();

    Switchover(long mirror, LongSupplier random) {
        this.mirror = mirror;
        this.random = random;
    }

    /** Begins a switch, or extends the one in progress. */
    void begin(long newDeadlineMs) {
        deadlineMs = newDeadlineMs;
    }

    boolean isInProgress() {
        return deadlineMs != NOT_ASKED;
    }

    /** Whether the source will never serve a client again, and the stored cut has all that it told them. */
    boolean isDecided() {
        return decided;
    }

    /** Why a switch has ended without success, once. */
    Optional<String> takeFailure() {
        Optional<String> taken = failure;
        failure = Optional.empty();
        return taken;
    }

    /** The request to send before the next cut, once. */
    Optional<MirrorRequest> takeRequest() {
        Optional<MirrorRequest> taken = next;
        next = Optional.empty();
        decisionSent |=
                taken.filter(MirrorRequest.DecideSwitch.class::isInstance).isPresent();
        return taken;
    }

    /** Whether a cut shows a fence of this mirror that belongs to no switch any more. */
    boolean hasLeftOverFence(Cut cut) {
        return !isInProgress()
                && !Fence.isDecided(cut.logs().get(0).fence())
                && cut.logs().stream().map(LogEnd::fence).anyMatch(fence -> Fence.isOf(fence, mirror));
    }

    void onCutStored(Cut cut, long tookMs) {
        long first = cut.logs().get(0).fence();
        decisionSent = false;
        if (Fence.isDecided(first)) {
            decided = Fence.isOf(first, mirror);
            if (!decided && isInProgress()) {
                fail("another mirror has taken over from the source");
            }
        } else if (!isInProgress()) {
            if (hasLeftOverFence(cut)) {
                next = Optional.of(new MirrorRequest.Unfence(false));
            }
        } else if (fenceSeen && first == Fence.NONE) {
            fail("an operator has lifted the fence");
        } else if (attempt != Fence.NONE && cut.logs().stream().allMatch(log -> log.fence() == attempt)) {
            fenceSeen = true;
            next = Optional.of(new MirrorRequest.DecideSwitch(attempt));
        } else if (attempt != Fence.NONE || (tookMs <= CAUGHT_UP_MS && !cut.hasPinnedLogs())) {
            attempt = Fence.attempt(mirror, random.getAsLong());
            next = Optional.of(new MirrorRequest.BeginSwitch(attempt));
        }
    }

    void onDone(MirrorRequest request) {
        fenceSeen |= request instanceof MirrorRequest.BeginSwitch begin && begin.attempt() == attempt;
        decided |= request instanceof MirrorRequest.DecideSwitch;
    }

    /** Gives up at the deadline. */
    void onTick(long nowMs, String problem) {
        if (nowMs < deadlineMs || decided) {
            return;
        }
        boolean fenced = attempt != Fence.NONE;
        String outcome = decisionSent
                ? "the source may have accepted it, in which case the mirror completes it when it reaches the source again"
                : fenced ? "the mirror is lifting the fence of the source" : "the source was not fenced";
        fail("the switch did not finish in time (" + (problem.isEmpty() ? "the mirror is too far behind" : problem)
                + "); " + outcome);
        if (fenced) {
            next = Optional.of(new MirrorRequest.Unfence(false)); // there are no cuts while a partition is offline
        }
    }

    private void fail(String why) {
        deadlineMs = NOT_ASKED;
        attempt = Fence.NONE;
        fenceSeen = false;
        next = Optional.empty();
        failure = Optional.of(why);
    }
}
