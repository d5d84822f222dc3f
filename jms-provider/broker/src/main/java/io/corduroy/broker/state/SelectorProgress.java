package io.corduroy.broker.state;

import io.corduroy.selector.Evaluation;
import io.corduroy.selector.Selector;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Evaluates selectors for one scan. A costly evaluation takes several steps, and starts over if the scan moves to another message. */
public final class SelectorProgress {
    private static final long UNINTERRUPTED_COST = SelectorBudget.PER_STEP / 8;

    /** The state of a selector on a message. */
    public enum Verdict {
        MATCH,
        NO_MATCH,
        /** The budget is spent; ask again in a later step. */
        UNDECIDED
    }

    private @Nullable Map<Selector, Evaluation> evaluations; // for look-ups only
    private long messageKey;

    /** For a scan that has not started. */
    public SelectorProgress() {}

    /** Whether a selector is cheap enough on the message to be evaluated without interruption. */
    public static boolean isCheap(Selector selector, SelectorView view) {
        return selector.cost(view.headerBytes()) <= UNINTERRUPTED_COST;
    }

    /**
     * Evaluates a selector, or a slice of it. It makes progress even if the budget is spent.
     *
     * @param selector null matches everything
     * @param view shows the message at that lane and sequence
     */
    public Verdict test(
            @Nullable Selector selector, int lane, long sequence, SelectorView view, SelectorBudget budget) {
        if (selector == null) {
            return Verdict.MATCH;
        }
        int headerBytes = view.headerBytes();
        long cost = selector.cost(headerBytes);
        if (cost <= UNINTERRUPTED_COST) {
            budget.charge(cost);
            return selector.matches(view) ? Verdict.MATCH : Verdict.NO_MATCH;
        }
        if (evaluations == null || messageKey != Subscription.key(lane, sequence)) {
            evaluations = new HashMap<>();
            messageKey = Subscription.key(lane, sequence);
        }
        Evaluation evaluation = evaluations.computeIfAbsent(selector, Selector::begin);
        if (!evaluation.isDone()) {
            // Each slice decodes the header anew, so it may also do as much other work.
            long work = Math.max(SelectorBudget.PER_STEP, 2L * headerBytes);
            budget.charge(8L * headerBytes + selector.cost(0) + evaluation.advance(view.decodedFor(selector), work));
        }
        if (!evaluation.isDone()) {
            return Verdict.UNDECIDED;
        }
        return evaluation.isMatch() ? Verdict.MATCH : Verdict.NO_MATCH;
    }
}
