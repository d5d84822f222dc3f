package io.corduroy.selector;

import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state of a selector's evaluation on one message, which can proceed in slices. Each slice walks the selector from its
 * start. The predicates whose cost depends on the message remember their results, and those for which no work is left
 * suspend the slice. No value of the message is kept between slices. One thread at a time.
 */
public final class Evaluation {
    /** For selectors that neither calculate nor search, and so never change it. */
    static final Evaluation STATELESS = new Evaluation(new Condition.Always(Truth.UNKNOWN), 0, 0, false);

    private final Condition condition;
    private final Accumulator[] accumulators;
    private final boolean joins;

    /** By slot; empty if the evaluation is not interrupted. */
    private final @Nullable Truth[] results;

    private final LikePattern.Search search = new LikePattern.Search();
    private int searchingSlot = -1;
    private long workLeft;
    private boolean suspended;
    private @Nullable Truth outcome;

    Evaluation(Condition condition, int accumulatorCount, int slotCount, boolean joins) {
        this.joins = joins;
        this.condition = condition;
        this.accumulators =
                Stream.generate(Accumulator::new).limit(accumulatorCount).toArray(Accumulator[]::new);
        this.results = new Truth[slotCount];
    }

    /**
     * Does one slice. It exceeds the given work by at most one comparison of two values.
     *
     * @param view the same message each time; its look-ups must be cheap, because they are not counted
     * @param work above 0, in the units of {@link Selector#cost}
     * @return the work done
     */
    public long advance(MessageView view, long work) {
        workLeft = work;
        suspended = false;
        Truth truth = condition.test(view, this);
        outcome = suspended ? null : truth;
        return work - workLeft;
    }

    /** Whether the result is known. */
    public boolean isDone() {
        return outcome != null;
    }

    /** Whether the evaluation is done and the selector is true for the message. */
    public boolean isMatch() {
        return outcome == Truth.TRUE;
    }

    boolean joins() {
        return joins;
    }

    Accumulator accumulator(int index) {
        return accumulators[index];
    }

    Truth like(int slot, LikePattern pattern, CharSequence text) {
        if (!pattern.searches()) {
            return Truth.of(pattern.matchesEnds(text));
        }
        if (results.length == 0) {
            search.reset();
            return pattern.search(text, search, Long.MAX_VALUE);
        }
        Truth known = knownOrSuspended(slot);
        if (known != null) {
            return known;
        }
        if (searchingSlot != slot) {
            searchingSlot = slot;
            search.reset();
        }
        int before = search.position();
        Truth truth = pattern.search(text, search, 1 + workLeft / pattern.costPerCharacter());
        workLeft -= (long) pattern.costPerCharacter() * (search.position() - before);
        suspended |= truth == Truth.UNKNOWN;
        results[slot] = truth == Truth.UNKNOWN ? null : truth;
        return truth;
    }

    Truth compare(int slot, Condition.Comparison comparison, MessageView view) {
        if (results.length == 0) {
            return comparison.test(view, this);
        }
        Truth known = knownOrSuspended(slot);
        if (known != null) {
            return known;
        }
        workLeft -= comparison.left().value(view, this) instanceof CharSequence text ? text.length() : 0;
        workLeft -= comparison.converts() ? StringConversion.COST : 0;
        Truth truth = comparison.test(view, this);
        results[slot] = truth;
        return truth;
    }

    /** Null if the predicate is to be evaluated now. The result of a suspended slice is discarded. */
    private @Nullable Truth knownOrSuspended(int slot) {
        if (results[slot] == null && (suspended || workLeft <= 0)) {
            suspended = true;
            return Truth.UNKNOWN;
        }
        return results[slot];
    }
}
