package io.corduroy.selector;

import org.jspecify.annotations.Nullable;

/**
 * An equality that every match of a selector satisfies, for looking up candidates in an index.
 *
 * @param identifier a header field or property
 * @param hash what {@link #hashOf} returns for its value in every matching message
 * @deprecated use {@link RequiredValues}
 */
@Deprecated
public record RequiredValue(String identifier, int hash) {
    /** Integers below this magnitude survive every numeric promotion unchanged. */
    private static final long EXACT = 1 << 24;

    /** Hashes a value so that equal numbers of different types agree. */
    public static int hashOf(@Nullable Object value) {
        if (value instanceof Number number) {
            return number.intValue();
        }
        return value == null ? 0 : value.hashCode();
    }

    static @Nullable RequiredValue of(Condition condition) {
        RequiredValue found = null;
        if (condition instanceof Condition.And and) {
            for (int i = 0; i < and.conditions().size() && found == null; i++) {
                found = of(and.conditions().get(i));
            }
        } else if (condition instanceof Condition.Comparison comparison && comparison.relation() == Relation.EQUAL) {
            found = of(comparison.left(), comparison.right());
            found = found != null ? found : of(comparison.right(), comparison.left());
        }
        return found;
    }

    private static @Nullable RequiredValue of(Operand name, Operand value) {
        if (name instanceof Operand.Identifier identifier && value instanceof Operand.Constant literal) {
            Object constant = literal.constant();
            boolean exact = constant instanceof Number number
                    && Math.abs(number.doubleValue()) < EXACT
                    && number.doubleValue() == number.intValue();
            if (exact || constant instanceof String) {
                return new RequiredValue(identifier.name(), hashOf(constant));
            }
        }
        return null;
    }
}
