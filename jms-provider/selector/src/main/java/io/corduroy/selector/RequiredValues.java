package io.corduroy.selector;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An equality or {@code IN} term that every match of a selector satisfies, for looking up candidates by a hash of the value. */
public final class RequiredValues {
    /** The hash of a value that rules nothing out. */
    public static final int ANY = 0;

    private static final int MAX_TERMS = 4;

    /** From here on, a float equals several integers. */
    private static final float INEXACT = 1 << 24;

    private final String identifier;
    /** Sorted and distinct. */
    private final int[] hashes;

    private RequiredValues(String identifier, int[] hashes) {
        this.identifier = identifier;
        this.hashes = Arrays.stream(hashes).sorted().distinct().toArray();
    }

    /** The header field or property. */
    public String identifier() {
        return identifier;
    }

    /** How many different hashes a matching message can have, apart from {@link #ANY}. */
    public int count() {
        return hashes.length;
    }

    /** One of those hashes. */
    public int hash(int index) {
        return hashes[index];
    }

    /** False if no value with this hash satisfies the term. */
    public boolean admits(int hash) {
        return hash == ANY || Arrays.binarySearch(hashes, hash) >= 0;
    }

    /** Hashes a value so that equal numbers of different types agree. Replicated decisions depend on this function. */
    public static int hashOf(@Nullable Object value) {
        if (value instanceof Float number && Math.abs(number) >= INEXACT) {
            return ANY;
        }
        int hash = value instanceof Number number
                ? Double.hashCode(number.doubleValue() + 0.0) // the sum turns -0.0 into 0.0
                : value instanceof String || value instanceof Boolean ? value.hashCode() : -1;
        return hash == ANY ? 1 : hash;
    }

    /** The first few terms of a conjunction. */
    static List<RequiredValues> of(Condition condition) {
        List<RequiredValues> terms = new ArrayList<>(0);
        collect(condition, terms);
        return List.copyOf(terms);
    }

    private static void collect(Condition condition, List<RequiredValues> terms) {
        if (terms.size() == MAX_TERMS) {
            return;
        }
        if (condition instanceof Condition.And and) {
            and.conditions().forEach(each -> collect(each, terms));
        } else if (condition instanceof Condition.In in && in.identifier() instanceof Operand.Identifier name) {
            terms.add(new RequiredValues(
                    name.name(),
                    in.strings().stream().mapToInt(RequiredValues::hashOf).toArray()));
        } else if (condition instanceof Condition.Comparison comparison
                && comparison.relation() == Relation.EQUAL
                && !comparison.converts()) {
            collect(comparison.left(), comparison.right(), terms);
            collect(comparison.right(), comparison.left(), terms);
        }
    }

    private static void collect(Operand name, Operand value, List<RequiredValues> terms) {
        if (name instanceof Operand.Identifier identifier
                && value instanceof Operand.Constant literal
                && hashOf(literal.constant()) != ANY) {
            terms.add(new RequiredValues(identifier.name(), new int[] {hashOf(literal.constant())}));
        }
    }
}
