package io.corduroy.selector;

import org.jspecify.annotations.Nullable;

/** A mutable number that holds one arithmetic result during an evaluation. */
final class Accumulator extends Number {
    private static final long serialVersionUID = 1L;

    private NumericPromotion type = NumericPromotion.INT;
    private long exact;
    private double approximate;

    NumericPromotion type() {
        return type;
    }

    /** Stores {@code left operator right}. Returns this, null for unknown, or {@link Operand#NO_NUMBER}. */
    @Nullable
    Object set(Arithmetic operator, Object left, Object right) {
        NumericPromotion common = NumericPromotion.of(left, right);
        if (common == NumericPromotion.NONE) {
            return Operand.NO_NUMBER;
        }
        Number a = (Number) left;
        Number b = (Number) right;
        boolean isExact = common == NumericPromotion.INT || common == NumericPromotion.LONG;
        if (isExact && operator.divides() && b.longValue() == 0) {
            return null; // division by zero is unknown, like SQL's NULL
        }
        return switch (common) {
            case INT -> setExact(common, operator.apply(a.intValue(), b.intValue()));
            case LONG -> setExact(common, operator.apply(a.longValue(), b.longValue()));
            case FLOAT -> setApproximate(common, operator.apply(a.floatValue(), b.floatValue()));
            case DOUBLE -> setApproximate(common, operator.apply(a.doubleValue(), b.doubleValue()));
            case NONE -> throw new IllegalStateException("arithmetic on a non-numeric value");
        };
    }

    /** Stores a number or its negation, after unary promotion, and returns this. */
    Accumulator setSigned(boolean negative, Number number) {
        NumericPromotion promoted = NumericPromotion.of(number);
        return switch (promoted) {
            case INT -> setExact(promoted, negative ? -number.intValue() : number.intValue());
            case LONG -> setExact(promoted, negative ? -number.longValue() : number.longValue());
            case FLOAT -> setApproximate(promoted, negative ? -number.floatValue() : number.floatValue());
            case DOUBLE -> setApproximate(promoted, negative ? -number.doubleValue() : number.doubleValue());
            case NONE -> throw new IllegalStateException("a sign before a non-numeric value");
        };
    }

    private Accumulator setExact(NumericPromotion newType, long value) {
        type = newType;
        exact = value;
        return this;
    }

    private Accumulator setApproximate(NumericPromotion newType, double value) {
        type = newType;
        approximate = value;
        return this;
    }

    private boolean isExact() {
        return type == NumericPromotion.INT || type == NumericPromotion.LONG;
    }

    @Override
    public int intValue() {
        return isExact() ? (int) exact : (int) approximate;
    }

    @Override
    public long longValue() {
        return isExact() ? exact : (long) approximate;
    }

    @Override
    public float floatValue() {
        return isExact() ? (float) exact : (float) approximate;
    }

    @Override
    public double doubleValue() {
        return isExact() ? (double) exact : approximate;
    }
}
