package io.corduroy.selector;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** A part of a selector that has a value: a literal, an identifier, arithmetic over both, or a condition in brackets. */
sealed interface Operand extends Expression {
    /** The result of arithmetic on a non-numeric value. Every comparison with it is false. */
    Object NO_NUMBER = new Object();

    /**
     * Returns the value for one message.
     *
     * @param state holds one reusable result per arithmetic node, so that nothing is allocated
     * @return null for unknown, a Number, a CharSequence, a Boolean, or something of another type that compares with nothing
     */
    @Nullable
    Object value(MessageView view, Evaluation state);

    /** Returns whether the value can be a number, judging by the syntax. */
    boolean canBeNumber();

    /** A literal. */
    record Constant(Object constant) implements Operand {
        @Override
        public Object value(MessageView view, Evaluation state) {
            return constant;
        }

        @Override
        public boolean canBeNumber() {
            return constant instanceof Number;
        }
    }

    /** The literal NULL. */
    record Null() implements Operand {
        @Override
        public @Nullable Object value(MessageView view, Evaluation state) {
            return null;
        }

        @Override
        public boolean canBeNumber() {
            return true;
        }
    }

    /** A header field or a property. */
    record Identifier(String name) implements Operand {
        @Override
        public @Nullable Object value(MessageView view, Evaluation state) {
            return view.value(name);
        }

        @Override
        public boolean canBeNumber() {
            return true;
        }
    }

    /** A condition in brackets that is compared with a boolean value; unknown is the unknown value. */
    record Outcome(Condition condition) implements Operand {
        @Override
        public @Nullable Object value(MessageView view, Evaluation state) {
            Truth truth = condition.test(view, state);
            if (truth == Truth.UNKNOWN) {
                return null;
            }
            return truth == Truth.TRUE ? Boolean.TRUE : Boolean.FALSE;
        }

        @Override
        public boolean canBeNumber() {
            return false;
        }
    }

    /** A run of unary plus and minus signs, reduced to the resulting sign. */
    record Signed(boolean negative, Operand operand, int accumulator) implements Operand {
        @Override
        public @Nullable Object value(MessageView view, Evaluation state) {
            Object value = operand.value(view, state);
            if (value == null) {
                return null;
            }
            if (NumericPromotion.of(value) == NumericPromotion.NONE) {
                return NO_NUMBER;
            }
            return state.accumulator(accumulator).setSigned(negative, (Number) value);
        }

        @Override
        public boolean canBeNumber() {
            return true;
        }
    }

    /** Operators of one precedence level, applied from left to right: a sum or a product. */
    record Chain(List<Operand> operands, List<Arithmetic> operators, int accumulator) implements Operand {
        @Override
        public @Nullable Object value(MessageView view, Evaluation state) {
            Accumulator result = state.accumulator(accumulator);
            Object left = operands.get(0).value(view, state);
            for (int i = 0; i < operators.size() && left != null; i++) {
                Object right = operands.get(i + 1).value(view, state);
                if (right == null) {
                    return null;
                }
                Arithmetic operator = operators.get(i);
                left = state.joins()
                                && operator == Arithmetic.PLUS
                                && right != NO_NUMBER
                                && left instanceof CharSequence text
                        ? new JoinedText(text, right)
                        : result.set(operator, left, right);
            }
            return left;
        }

        @Override
        public boolean canBeNumber() {
            return true;
        }
    }
}
