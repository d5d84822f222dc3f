package io.corduroy.protocol.value;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.OptionalLong;

/** ISO 8601 times of the years 0 to 9999 with a zone offset, and dates. */
public final class IsoTime {
    private static final long FIRST_MS = Instant.parse("0000-01-01T00:00:00Z").toEpochMilli();
    private static final long LAST_MS =
            Instant.parse("9999-12-31T23:59:59.999Z").toEpochMilli();
    private static final DateTimeFormatter FORMAT = DateTimeFormatter.ofPattern(
                    "uuuu-MM-dd'T'HH:mm:ss.SSSX", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    private IsoTime() {}

    /** Reads a time such as {@code 2026-03-01T09:30:00+01:00} as milliseconds since 1970; empty if it is none. A date means its start in UTC. */
    public static OptionalLong parse(String text) {
        try {
            OffsetDateTime time =
                    OffsetDateTime.parse(text.length() == "2026-03-01".length() ? text + "T00:00Z" : text);
            return time.getYear() >= 0 && time.getYear() <= 9_999
                    ? OptionalLong.of(time.toInstant().toEpochMilli())
                    : OptionalLong.empty();
        } catch (DateTimeParseException e) {
            return OptionalLong.empty();
        }
    }

    /** Writes a time in UTC with milliseconds, limited to the supported years. Such texts sort by time. */
    public static String format(long timeMs) {
        return FORMAT.format(Instant.ofEpochMilli(Math.max(FIRST_MS, Math.min(LAST_MS, timeMs))));
    }
}
