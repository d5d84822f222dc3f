package io.corduroy.simulation.records;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The epochs of one transactional ID: who must be fenced, and who must not. */
public final class FencingModel {

    /** The result of InitProducerId. */
    public record Identity(long producerId, int epoch) {}

    private record Begun(Identity identity, Unit unit) {}

    private final Judge judge;
    private final String id;
    private final List<Begun> open = new ArrayList<>();
    private final Set<Identity> issued = new HashSet<>();
    private final Set<Identity> rolledBack = new HashSet<>();
    private Identity newest = new Identity(-1, -1);
    /** Requests that could raise the epoch and have had no response, so that they can still arrive. */
    private int unanswered;

    private long lastRaiseUs = -1;

    public FencingModel(Judge judge, String id) {
        this.judge = judge;
        this.id = id;
    }

    /** An InitProducerId, or an operator's rollback, is being sent. */
    public void onRaiseRequested() {
        unanswered++;
    }

    /** It has had a definite response. */
    public void onRaiseAnswered() {
        unanswered--;
        lastRaiseUs = judge.nowUs();
    }

    /** The newest identity that a producer has received. */
    public Identity newest() {
        return newest;
    }

    /**
     * InitProducerId has succeeded. Transactions of earlier epochs whose commit was not requested are now aborted.
     *
     * @param before {@link #newest} when the first attempt was sent
     */
    public void onInitialized(Identity before, Identity identity) {
        if (!issued.add(identity) || (identity.producerId == before.producerId && identity.epoch <= before.epoch)) {
            judge.violated("epoch not raised: " + id + " gets " + identity + " after " + before);
        }
        if (identity.producerId != newest.producerId || identity.epoch > newest.epoch) {
            newest = identity;
        }
        abortFenced();
    }

    /**
     * An operator's rollback has succeeded.
     *
     * @param before {@link #newest} when it was requested
     */
    public void onRolledBack(Identity before) {
        rolledBack.add(before);
        abortFenced();
    }

    private void abortFenced() {
        open.removeIf(each -> !each.unit.isOpen());
        open.stream().filter(each -> isFenced(each.identity)).forEach(each -> each.unit.onAborted("fenced"));
    }

    public void onBegun(Identity identity, Unit unit) {
        open.add(new Begun(identity, unit));
        if (isFenced(identity)) {
            unit.onAborted("fenced");
        }
    }

    /** Whether a successor or an operator has fenced it. The coordinator must reject its requests from now on. */
    public boolean isFenced(Identity identity) {
        return isReplaced(identity) || rolledBack.contains(identity);
    }

    /**
     * Whether a successor has been initialized, so that participants must reject its requests too. A rollback returns
     * before they know, and until then they add to the aborted transaction.
     */
    public boolean isReplaced(Identity identity) {
        return !identity.equals(newest);
    }

    public boolean mayHaveTimedOut(long openSinceUs, long timeoutUs) {
        return judge.nowUs() - openSinceUs + judge.clockErrorUs() + 1_000 >= timeoutUs;
    }

    /**
     * The broker has told a producer that it is fenced.
     *
     * @param initializedUs when the producer received its identity
     * @param openSinceUs when it began its oldest transaction that may have timed out
     */
    public void onFenced(Identity identity, long initializedUs, long openSinceUs, long timeoutUs) {
        if (isFenced(identity) || unanswered > 0 || lastRaiseUs > initializedUs) {
            judge.count("producers fenced");
        } else if (mayHaveTimedOut(openSinceUs, timeoutUs)) {
            judge.count("producers fenced by a timeout");
        } else {
            judge.violated("fenced without cause: " + id + " with " + identity + ", " + (judge.nowUs() - openSinceUs)
                    + " us into a transaction that may take " + timeoutUs);
        }
    }
}
