package io.corduroy.selector;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * A compiled message selector (Jakarta Messaging 3.1, 3.8.1). Immutable and thread-safe.
 *
 * <p>What the specification leaves open is decided in {@code decisions/0001-selector-semantics.md} of this module.
 */
public final class Selector {
    /** The longest selector that is accepted, in Java chars. */
    public static final int MAX_LENGTH = 65_536;

    /** The maximum nesting depth of parentheses. */
    public static final int MAX_DEPTH = 200;

    /** Classic's prefix, after which a string that is compared with a number or boolean is converted. */
    public static final String CONVERT_STRINGS = "convert_string_expressions:";

    /** The most {@code %} operators. They can be slow, and arithmetic is not interrupted. */
    static final int MAX_REMAINDERS = 200;

    /** The most {@code +} operators in a selector that joins strings. A comparison of joined strings is not interrupted. */
    static final int MAX_JOINS = 16;

    static final int COST_PER_STEP = 8;

    private final String text;
    private final Set<String> identifiers;
    private final Condition condition;
    private final int accumulatorCount;
    private final int slotCount;
    private final int steps;
    private final int passes;
    private final boolean needsState;
    private final boolean joins;
    private final List<RequiredValues> requiredValues;

    /** The state of the last finished evaluation, reused so that nothing is allocated per message. */
    private final AtomicReference<@Nullable Evaluation> idle = new AtomicReference<>();

    private Selector(String text, Parser parser) throws SelectorException {
        this.text = text;
        this.condition = parser.selector();
        this.identifiers = Collections.unmodifiableSet(parser.identifiers());
        this.accumulatorCount = parser.accumulators();
        this.slotCount = parser.slots();
        this.steps = parser.steps();
        this.passes = parser.passes();
        this.joins = parser.joins();
        this.needsState = accumulatorCount > 0 || parser.searches();
        this.requiredValues = RequiredValues.of(condition);
    }

    /**
     * Compiles a selector.
     *
     * <p>The empty string means "no selector" (3.8.1.1). Callers must handle that case; it is rejected here.
     *
     * @param text a conditional expression of 1 to {@link #MAX_LENGTH} chars
     * @return the compiled selector
     * @throws SelectorException if the text is not a valid selector
     */
    public static Selector parse(String text) throws SelectorException {
        if (text.length() > MAX_LENGTH) {
            throw new SelectorException(
                    MAX_LENGTH + 1, "found " + text.length() + " characters, expected at most " + MAX_LENGTH);
        }
        return new Selector(text, new Parser(text));
    }

    /**
     * Returns whether the selector is true for a message; false and unknown are no match (3.8.1.1).
     *
     * <p>Allocates only to join or convert strings. Values are read in the order of the text, with short-circuiting.
     *
     * @param view the message
     * @return true for a match
     */
    public boolean matches(MessageView view) {
        return evaluate(view) == Truth.TRUE;
    }

    Truth evaluate(MessageView view) {
        if (!needsState) {
            return condition.test(view, Evaluation.STATELESS);
        }
        Evaluation state = idle.getAndSet(null);
        if (state == null) {
            state = new Evaluation(condition, accumulatorCount, 0, joins);
        }
        Truth truth = condition.test(view, state);
        idle.setRelease(state);
        return truth;
    }

    /**
     * Returns an upper bound of the work that {@link #matches} does, in units of about one byte examined.
     *
     * @param headerBytes the size of the message's header fields and properties
     */
    public long cost(int headerBytes) {
        return (long) COST_PER_STEP * steps + (long) passes * headerBytes;
    }

    /** Starts an evaluation on one message that can be interrupted, for when the {@link #cost} is high. */
    public Evaluation begin() {
        return new Evaluation(condition, accumulatorCount, slotCount, joins);
    }

    /**
     * Returns the text that was compiled.
     *
     * @return what was given to {@link #parse(String)}
     */
    public String text() {
        return text;
    }

    /**
     * Returns the header fields and properties that the selector names.
     *
     * @return an unmodifiable set, in order of appearance
     */
    public Set<String> identifiers() {
        return identifiers;
    }

    /** Returns up to four equality or {@code IN} terms that all matches satisfy. */
    public List<RequiredValues> requiredValues() {
        return requiredValues;
    }

    /** Selectors are equal if their texts are equal. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Selector selector && text.equals(selector.text);
    }

    @Override
    public int hashCode() {
        return text.hashCode();
    }

    @Override
    public String toString() {
        return text;
    }
}
