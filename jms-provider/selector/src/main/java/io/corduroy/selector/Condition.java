package io.corduroy.selector;

import java.util.List;
import java.util.Set;

/** A part of a selector that is true, false or unknown for a message. */
sealed interface Condition extends Expression {
    Truth test(MessageView view, Evaluation state);

    /** TRUE or FALSE. */
    record Always(Truth truth) implements Condition {
        @Override
        public Truth test(MessageView view, Evaluation state) {
            return truth;
        }
    }

    /** A bare identifier, equivalent to comparing it with TRUE. */
    record Flag(Operand operand) implements Condition {
        @Override
        public Truth test(MessageView view, Evaluation state) {
            return Relation.EQUAL.test(operand.value(view, state), true);
        }
    }

    record Not(Condition condition) implements Condition {
        @Override
        public Truth test(MessageView view, Evaluation state) {
            return condition.test(view, state).not();
        }
    }

    record And(List<Condition> conditions) implements Condition {
        @Override
        public Truth test(MessageView view, Evaluation state) {
            Truth truth = Truth.TRUE;
            for (int i = 0; i < conditions.size() && truth != Truth.FALSE; i++) {
                truth = truth.and(conditions.get(i).test(view, state));
            }
            return truth;
        }
    }

    record Or(List<Condition> conditions) implements Condition {
        @Override
        public Truth test(MessageView view, Evaluation state) {
            Truth truth = Truth.FALSE;
            for (int i = 0; i < conditions.size() && truth != Truth.TRUE; i++) {
                truth = truth.or(conditions.get(i).test(view, state));
            }
            return truth;
        }
    }

    record Comparison(Operand left, Relation relation, Operand right, boolean converts) implements Condition {
        @Override
        public Truth test(MessageView view, Evaluation state) {
            Object leftValue = left.value(view, state);
            Object rightValue = leftValue == null ? null : right.value(view, state);
            return converts
                    ? relation.test(
                            StringConversion.toTypeOf(rightValue, leftValue),
                            StringConversion.toTypeOf(leftValue, rightValue))
                    : relation.test(leftValue, rightValue);
        }
    }

    /** A comparison that can be costly, because it converts or both sides can be long strings. */
    record Pair(Comparison comparison, int slot) implements Condition {
        @Override
        public Truth test(MessageView view, Evaluation state) {
            return state.compare(slot, comparison, view);
        }
    }

    record Between(Operand operand, Operand low, Operand high) implements Condition {
        @Override
        public Truth test(MessageView view, Evaluation state) {
            Object value = operand.value(view, state);
            Truth above = Relation.GREATER_OR_EQUAL.test(value, low.value(view, state));
            return above.and(Relation.LESS_OR_EQUAL.test(value, high.value(view, state)));
        }
    }

    /** Not the negation of BETWEEN: both are false for a non-numeric value (3.8.1.1 gives the equivalents). */
    record NotBetween(Operand operand, Operand low, Operand high) implements Condition {
        @Override
        public Truth test(MessageView view, Evaluation state) {
            Object value = operand.value(view, state);
            Truth below = Relation.LESS.test(value, low.value(view, state));
            return below.or(Relation.GREATER.test(value, high.value(view, state)));
        }
    }

    /** Unknown for a non-string value, so that NOT IN is not true for it either, as the official TCK requires. */
    record In(Operand identifier, Set<String> strings) implements Condition {
        @Override
        public Truth test(MessageView view, Evaluation state) {
            Object value = identifier.value(view, state);
            return value instanceof String string ? Truth.of(strings.contains(string)) : Truth.UNKNOWN;
        }
    }

    record Like(Operand operand, LikePattern pattern, int slot) implements Condition {
        @Override
        public Truth test(MessageView view, Evaluation state) {
            Object value = operand.value(view, state);
            if (value == null) {
                return Truth.UNKNOWN;
            }
            return value instanceof CharSequence text ? state.like(slot, pattern, text) : Truth.FALSE;
        }
    }

    record IsNull(Operand operand) implements Condition {
        @Override
        public Truth test(MessageView view, Evaluation state) {
            return Truth.of(operand.value(view, state) == null);
        }
    }
}
