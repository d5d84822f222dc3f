package io.corduroy.broker.state.selector;

import io.corduroy.broker.collection.MessageKey;
import io.corduroy.protocol.message.PropertySearch;
import io.corduroy.selector.Evaluation;
import io.corduroy.selector.Selector;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Evaluates selectors for one scan. A costly evaluation takes several steps, and starts over if the scan moves to another message. */
public final class SelectorProgress {

    private static final int SEARCH_COST_PER_BYTE = 16;

    /** The properties that a selector names are found first, and then it is evaluated. */
    private record Started(PropertySearch search, Evaluation evaluation) {}

    /** The state of a selector on a message. */
    public enum Verdict {
        MATCH,
        NO_MATCH,
        /** The budget is spent; ask again in a later step. */
        UNDECIDED
    }

    private @Nullable Map<Selector, Started> evaluations; // for look-ups only
    private long messageKey;

    public SelectorProgress() {}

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
        if (budget.isCheap(cost)) {
            budget.charge(cost);
            return selector.matches(view) ? Verdict.MATCH : Verdict.NO_MATCH;
        }
        if (evaluations == null || messageKey != MessageKey.of(lane, sequence)) {
            evaluations = new HashMap<>();
            messageKey = MessageKey.of(lane, sequence);
        }
        Started started = evaluations.computeIfAbsent(
                selector, same -> new Started(new PropertySearch(selector.identifiers()), selector.begin()));
        if (!view.search(started.search, budget.perStep() / SEARCH_COST_PER_BYTE)) {
            budget.charge(budget.perStep());
            return Verdict.UNDECIDED;
        }
        Evaluation evaluation = started.evaluation;
        if (!evaluation.isDone()) {
            // Each slice decodes the values anew, so it may also do as much other work.
            long work = Math.max(budget.perStep(), 2L * headerBytes);
            budget.charge(8L * headerBytes
                    + selector.cost(0)
                    + evaluation.advance(view.decodedFor(selector, started.search), work));
        }
        if (!evaluation.isDone()) {
            return Verdict.UNDECIDED;
        }
        return evaluation.isMatch() ? Verdict.MATCH : Verdict.NO_MATCH;
    }
}
