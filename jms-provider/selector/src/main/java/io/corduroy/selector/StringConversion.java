package io.corduroy.selector;

import java.math.BigInteger;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** How a selector with {@link Selector#CONVERT_STRINGS} reads a string that it compares with a number or boolean. */
final class StringConversion {
    /** In the units of {@link Selector#cost}. */
    static final int COST = 2_048;

    private static final int MAX_CHARS = 40;
    private static final Pattern WHOLE = Pattern.compile("[+-]?\\d++");
    private static final Pattern DECIMAL = Pattern.compile("[+-]?(\\d++\\.?\\d*+|\\.\\d++)([eE][+-]?\\d++)?");

    private StringConversion() {}

    /** False for a condition, and for a literal that is only text, whose comparison can then use an index. */
    static boolean appliesTo(Operand operand) {
        if (operand instanceof Operand.Constant literal && literal.constant() instanceof String text) {
            return number(text) instanceof Number || text.equalsIgnoreCase("true") || text.equalsIgnoreCase("false");
        }
        return !(operand instanceof Operand.Outcome);
    }

    /** A string that is no number stays a string. */
    static @Nullable Object toTypeOf(@Nullable Object other, @Nullable Object value) {
        if (!(value instanceof String text)) {
            return value;
        }
        return other instanceof Boolean ? Boolean.valueOf(text) : other instanceof Number ? number(text) : text;
    }

    private static Object number(String text) {
        if (text.length() > MAX_CHARS || !DECIMAL.matcher(text).matches()) {
            return text;
        }
        BigInteger whole = WHOLE.matcher(text).matches() ? new BigInteger(text) : null;
        return whole != null && whole.bitLength() < Long.SIZE ? (Object) whole.longValue() : Double.valueOf(text);
    }
}
