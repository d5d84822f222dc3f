package io.corduroy.protocol.value;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.function.ToLongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses and formats numbers with units, such as {@code 10s} and {@code 64MiB}. A destination setting is stored in the
 * log as it was written, so the {@code parseStored} methods accept only the spellings that every release reads.
 */
public final class SettingText {

    private static final Pattern NUMBER_AND_UNIT = Pattern.compile("(\\d+(?:\\.\\d+)?)\\s*([a-zA-Z]*)");
    private static final Pattern STORED_NUMBER = Pattern.compile("\\d{1,18} ?");
    private static final Pattern STORED_DURATION = Pattern.compile("0|\\d{1,18} ?(?i:ms|[smhd])");
    private static final Pattern STORED_SIZE = Pattern.compile("\\d{1,18} ?(?i:[kmgt]ib)?");

    private SettingText() {}

    /** Only 0 needs no unit: another number could mean seconds or milliseconds. */
    public static OptionalLong parseDurationMs(String text) {
        return text.equals("0") ? OptionalLong.of(0) : parse(text, SettingText::millisecondsOf);
    }

    /** A number without a unit is bytes. */
    public static OptionalLong parseSizeBytes(String text) {
        return parse(text, SettingText::bytesOf);
    }

    /** Parses a duration as a destination stores it; empty if it is invalid. */
    public static OptionalLong parseStoredDurationMs(String text) {
        return STORED_DURATION.matcher(text).matches()
                ? parseDurationMs(text.toLowerCase(Locale.ROOT))
                : OptionalLong.empty();
    }

    /** Parses a size as a destination stores it; empty if it is invalid. */
    public static OptionalLong parseStoredSizeBytes(String text) {
        String size = text.endsWith("B") && !text.endsWith("iB") ? text.substring(0, text.length() - 1) : text;
        return STORED_SIZE.matcher(size).matches() ? parseSizeBytes(size) : OptionalLong.empty();
    }

    /** Parses a whole number; empty if it is invalid. */
    public static OptionalLong parseNumber(String text) {
        return STORED_NUMBER.matcher(text).matches()
                ? OptionalLong.of(Long.parseLong(text.strip()))
                : OptionalLong.empty();
    }

    /** In the largest unit that leaves no remainder. */
    public static String formatDurationMs(long ms) {
        return format(ms, SettingText::millisecondsOf, "d", "h", "m", "s", "ms");
    }

    /** In the largest unit that leaves no remainder; bytes have no unit. */
    public static String formatSizeBytes(long bytes) {
        return format(bytes, SettingText::bytesOf, "TiB", "GiB", "MiB", "KiB", "");
    }

    private static long millisecondsOf(String unit) {
        return switch (unit) {
            case "ms" -> 1L;
            case "s" -> 1_000L;
            case "m", "min" -> 60_000L;
            case "h" -> 3_600_000L;
            case "d" -> 86_400_000L;
            default -> 0L;
        };
    }

    private static long bytesOf(String unit) {
        return switch (unit.toLowerCase(Locale.ROOT)) {
            case "", "b" -> 1L;
            case "kib", "ki", "k" -> 1L << 10;
            case "mib", "mi", "m" -> 1L << 20;
            case "gib", "gi", "g" -> 1L << 30;
            case "tib", "ti", "t" -> 1L << 40;
            case "kb" -> 1_000L;
            case "mb" -> 1_000_000L;
            case "gb" -> 1_000_000_000L;
            case "tb" -> 1_000_000_000_000L;
            default -> 0L;
        };
    }

    /** The size of an unknown unit is 0. */
    private static OptionalLong parse(String text, ToLongFunction<String> unitSize) {
        Matcher matcher = NUMBER_AND_UNIT.matcher(text);
        long unit = matcher.matches() ? unitSize.applyAsLong(matcher.group(2)) : 0;
        if (unit == 0) {
            return OptionalLong.empty();
        }
        try {
            return OptionalLong.of(new BigDecimal(matcher.group(1))
                    .multiply(BigDecimal.valueOf(unit))
                    .longValueExact());
        } catch (ArithmeticException e) {
            return OptionalLong.empty(); // half a byte, or more than 64 bits
        }
    }

    private static String format(long value, ToLongFunction<String> unitSize, String... largestFirst) {
        for (String unit : largestFirst) {
            long size = unitSize.applyAsLong(unit);
            if (value != 0 && value % size == 0) {
                return value / size + unit;
            }
        }
        return "0";
    }
}
