package io.corduroy.protocol.value;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The unique identity of a message. Its text form is the JMSMessageID (Jakarta Messaging 3.1, 3.4.3).
 *
 * @param logId random number of the partition's log, all 64 bits
 * @param producer number that the partition assigned to the sending session, 0 or more
 * @param sequence increases by one per send of the producer, 0 or more
 */
public record MessageIdentity(long logId, long producer, long sequence) {
    // No leading zeros: each identity has exactly one text, so that texts can be compared.
    private static final Pattern FORMAT =
            Pattern.compile("ID:([0-9a-f]{16})-(0|[1-9][0-9]{0,18})-(0|[1-9][0-9]{0,18})");

    // ActiveMQ Classic lets applications replace the prefix, and ends with session, producer and sequence.
    private static final Pattern ANY_PROVIDER = Pattern.compile("^ID:[^:-]*+[:-]|(:[0-9]{1,19}){3}$");

    /**
     * Reads a JMSMessageID of this provider.
     *
     * @param jmsMessageId any text
     * @return empty if the text is not such an ID
     */
    public static Optional<MessageIdentity> parse(String jmsMessageId) {
        Matcher matcher = FORMAT.matcher(jmsMessageId);
        if (!matcher.matches()) {
            return Optional.empty();
        }
        try {
            return Optional.of(new MessageIdentity(
                    Long.parseUnsignedLong(matcher.group(1), 16),
                    Long.parseLong(matcher.group(2)),
                    Long.parseLong(matcher.group(3))));
        } catch (NumberFormatException e) {
            return Optional.empty(); // 19 digits can overflow a long
        }
    }

    /** Whether a text can be a JMSMessageID of any provider. */
    public static boolean isMessageId(String text) {
        return ANY_PROVIDER.matcher(text).find();
    }

    /** The JMSMessageID: {@code ID:<log id, 16 hexadecimal digits>-<producer>-<sequence>}. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder(48).append("ID:");
        for (int shift = 60; shift >= 0; shift -= 4) {
            text.append(Character.forDigit((int) (logId >>> shift) & 0xf, 16));
        }
        return text.append('-').append(producer).append('-').append(sequence).toString();
    }
}
