package io.corduroy.protocol.admin;

import io.corduroy.protocol.value.IsoTime;
import io.corduroy.protocol.value.MessageIdentity;
import io.corduroy.protocol.value.SettingText;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Where a rewind or fork starts.
 *
 * @param kind how it is given
 * @param value milliseconds since 1970 for a time, milliseconds for an age, or the offset; otherwise 0
 * @param message the message, if it is given by an ID that this provider has assigned
 */
public record ReplayPoint(Kind kind, long value, Optional<MessageIdentity> message) {
    /** The accepted forms, for help and errors. */
    public static final String FORMS =
            "earliest, a date, a time such as 2026-03-01T09:30:00Z, an age such as 15m, a JMSMessageID, or an offset of a stream";

    /** The ways to give a point. */
    public enum Kind {
        /** The oldest retained message. */
        EARLIEST,
        /** An instant. */
        TIME,
        /** A duration before now. */
        AGE,
        /** An offset of a stream. */
        OFFSET,
        /** A JMSMessageID. */
        MESSAGE
    }

    /** Reads one of the {@link #FORMS}; empty if the text is none of them. */
    public static Optional<ReplayPoint> parse(String text) {
        if (text.equals("earliest")) {
            return of(Kind.EARLIEST, 0);
        }
        if (MessageIdentity.isMessageId(text)) {
            return Optional.of(new ReplayPoint(Kind.MESSAGE, 0, MessageIdentity.parse(text)));
        }
        if (text.matches("[0-9]{1,18}")) {
            return of(Kind.OFFSET, Long.parseLong(text));
        }
        OptionalLong ageMs = SettingText.parseStoredDurationMs(text);
        if (ageMs.isPresent()) {
            return of(Kind.AGE, ageMs.getAsLong());
        }
        OptionalLong timeMs = IsoTime.parse(text);
        return timeMs.isPresent() ? of(Kind.TIME, timeMs.getAsLong()) : Optional.empty();
    }

    private static Optional<ReplayPoint> of(Kind kind, long value) {
        return Optional.of(new ReplayPoint(kind, value, Optional.empty()));
    }

    /** A time in UTC, as {@link #parse} reads it. Such texts sort by time. */
    public static String textOf(long timeMs) {
        return IsoTime.format(timeMs);
    }
}
