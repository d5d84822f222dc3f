package io.corduroy.protocol;

import java.util.Locale;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** ISO 8601 times of the years 0 to 9999 with a zone offset, for pure code, which may not depend on {@code java.time}. */
public final class IsoTime {
    private static final long DAY_MS = 86_400_000;
    private static final int LAST_YEAR = 9_999;
    private static final int[] DAYS_BEFORE_MONTH = {0, 31, 59, 90, 120, 151, 181, 212, 243, 273, 304, 334, 365};
    private static final int DAYS_BEFORE_1970 = 719_528;
    private static final Pattern FORMAT = Pattern.compile(
            "([0-9]{4})-(0[1-9]|1[0-2])-([0-3][0-9])"
                    + "T([01][0-9]|2[0-3]):([0-5][0-9])(?::([0-5][0-9])(?:[.]([0-9]{1,9}))?)?"
                    + "(?:Z|([+-])([01][0-9])(?::([0-5][0-9]))?)",
            Pattern.CASE_INSENSITIVE);

    private IsoTime() {}

    /** Reads a time such as {@code 2026-03-01T09:30:00+01:00} as milliseconds since 1970; empty if it is none. */
    public static OptionalLong parse(String text) {
        Matcher time = FORMAT.matcher(text);
        if (!time.matches()) {
            return OptionalLong.empty();
        }
        long day = firstDay(field(time, 1), field(time, 2)) + field(time, 3) - 1;
        if (field(time, 3) == 0 || day >= firstDay(field(time, 1), field(time, 2) + 1)) {
            return OptionalLong.empty();
        }
        int offsetMinutes = (60 * field(time, 9) + field(time, 10)) * ("-".equals(time.group(8)) ? -1 : 1);
        long seconds = 60 * (60L * field(time, 4) + field(time, 5) - offsetMinutes) + field(time, 6);
        int ms = time.group(7) == null ? 0 : Integer.parseInt((time.group(7) + "00").substring(0, 3));
        return OptionalLong.of(day * DAY_MS + seconds * 1_000 + ms);
    }

    /** Writes a time in UTC with milliseconds, limited to the supported years. Such texts sort by time. */
    public static String format(long timeMs) {
        long limited = Math.max(firstDay(0, 1) * DAY_MS, Math.min(firstDay(LAST_YEAR + 1, 1) * DAY_MS - 1, timeMs));
        long day = Math.floorDiv(limited, DAY_MS);
        long ms = Math.floorMod(limited, DAY_MS);
        int year = (int) ((day + DAYS_BEFORE_1970) / 366);
        while (firstDay(year + 1, 1) <= day) {
            year++;
        }
        int month = 1;
        while (firstDay(year, month + 1) <= day) {
            month++;
        }
        return String.format(
                Locale.ROOT,
                "%04d-%02d-%02dT%02d:%02d:%02d.%03dZ",
                year,
                month,
                day - firstDay(year, month) + 1,
                ms / 3_600_000,
                ms / 60_000 % 60,
                ms / 1_000 % 60,
                ms % 1_000);
    }

    private static int field(Matcher time, int group) {
        return time.group(group) == null ? 0 : Integer.parseInt(time.group(group));
    }

    /** Days from 1970 to the start of a month; month 13 is the end of the year. */
    private static long firstDay(int year, int month) {
        int februaries = month > 2 ? year + 1 : year;
        int leapDays = (februaries + 3) / 4 - (februaries + 99) / 100 + (februaries + 399) / 400;
        return 365L * year + leapDays + DAYS_BEFORE_MONTH[month - 1] - DAYS_BEFORE_1970;
    }
}
