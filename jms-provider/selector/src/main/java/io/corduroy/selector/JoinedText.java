package io.corduroy.selector;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;

/** The result of {@code +} on a string. It refers to its parts, because copies of a long property could fill the heap. */
final class JoinedText implements CharSequence {
    private static final int DOUBLE_DIGITS = 17;

    private final List<String> parts = new ArrayList<>();
    private int length;

    // The part that was read last, and where it starts
    private int current;
    private int currentStart;

    JoinedText(CharSequence left, Object right) {
        append(left);
        append(right);
    }

    private void append(Object value) {
        if (value instanceof JoinedText joined) {
            joined.parts.forEach(this::append);
        } else {
            String part = value instanceof Number number ? textOf(number) : value.toString();
            parts.add(part);
            length += part.length();
        }
    }

    /** Java's notation. Replicas cannot use {@code Double.toString}, whose digits depend on the Java version. */
    private static String textOf(Number number) {
        NumericPromotion type = NumericPromotion.of(number);
        if (type == NumericPromotion.INT || type == NumericPromotion.LONG) {
            return Long.toString(number.longValue());
        }
        double value = number.doubleValue();
        if (value == 0 || !Double.isFinite(value)) {
            return Double.toString(value);
        }
        BigDecimal decimal = shortest(value, type == NumericPromotion.FLOAT);
        int exponent = decimal.precision() - decimal.scale() - 1;
        boolean isPlain = exponent >= -3 && exponent < 7;
        BigDecimal shown = (isPlain ? decimal : decimal.scaleByPowerOfTen(-exponent)).stripTrailingZeros();
        return shown.setScale(Math.max(1, shown.scale())).toPlainString() + (isPlain ? "" : "E" + exponent);
    }

    private static BigDecimal shortest(double value, boolean isFloat) {
        BigDecimal precise = new BigDecimal(value, MathContext.DECIMAL128);
        for (int digits = 2; ; digits++) {
            BigDecimal rounded = precise.round(new MathContext(digits, RoundingMode.HALF_EVEN));
            String text = rounded.toString();
            if (digits == DOUBLE_DIGITS || (isFloat ? Float.parseFloat(text) : Double.parseDouble(text)) == value) {
                return rounded;
            }
        }
    }

    boolean contentEquals(CharSequence text) {
        if (text.length() != length) {
            return false;
        }
        JoinedText other = new JoinedText(text, "");
        int at = 0;
        while (at < length) {
            String ours = partAt(at);
            String theirs = other.partAt(at);
            int end = Math.min(currentStart + ours.length(), other.currentStart + theirs.length());
            if (!ours.regionMatches(at - currentStart, theirs, at - other.currentStart, end - at)) {
                return false;
            }
            at = end;
        }
        return true;
    }

    private String partAt(int index) {
        while (index < currentStart) {
            currentStart -= parts.get(--current).length();
        }
        while (index >= currentStart + parts.get(current).length()) {
            currentStart += parts.get(current++).length();
        }
        return parts.get(current);
    }

    @Override
    public int length() {
        return length;
    }

    @Override
    public char charAt(int index) {
        String part = partAt(index);
        return part.charAt(index - currentStart);
    }

    @Override
    public CharSequence subSequence(int start, int end) {
        return new StringBuilder().append(this, start, end);
    }

    @Override
    public String toString() {
        return String.join("", parts);
    }
}
