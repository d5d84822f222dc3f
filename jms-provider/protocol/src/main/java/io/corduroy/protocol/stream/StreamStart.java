package io.corduroy.protocol.stream;

import io.corduroy.protocol.value.InvalidArgumentException;
import io.corduroy.protocol.value.IsoTime;

/**
 * Where a consumer of a stream begins.
 *
 * @param isOffset whether the value is an offset
 * @param value an offset, or milliseconds since 1970, {@link Streams#EARLIEST} or {@link Streams#LATEST}
 */
public record StreamStart(boolean isOffset, long value) {
    /** The option that holds a start, in a topic name and in the settings of a consumer. */
    public static final String OPTION = "stream.start";

    /** The option that restricts a consumer to one stream partition. */
    public static final String PARTITION_OPTION = "stream.partition";

    /** The accepted texts, in words. */
    public static final String ALLOWED = "earliest, latest, an offset, a date, or a time such as 2026-03-01T08:00:00Z";

    /**
     * Parses a start.
     *
     * @throws InvalidArgumentException unless it is as {@link #ALLOWED} says
     */
    public static StreamStart parse(String text) throws InvalidArgumentException {
        if (text.equals("earliest") || text.equals("latest")) {
            return new StreamStart(false, text.equals("latest") ? Streams.LATEST : Streams.EARLIEST);
        }
        if (text.matches("[0-9]{1,18}")) {
            return new StreamStart(true, Long.parseLong(text));
        }
        long timeMs = IsoTime.parse(text)
                .orElseThrow(() -> new InvalidArgumentException(
                        "stream position \"" + text + "\" is invalid; allowed: " + ALLOWED));
        return new StreamStart(false, Math.max(0, timeMs));
    }

    /** Whether the value is a time. */
    public boolean isTime() {
        return !isOffset && value >= 0;
    }

    /** The error text for an offset outside a partition's range. */
    public static String outOfRange(String stream, int partition, long offset, long startOffset, long endOffset) {
        return "offset " + offset + " is out of range: partition " + partition + " of stream \"" + stream
                + "\" has start offset " + startOffset + " and end offset " + endOffset;
    }
}
