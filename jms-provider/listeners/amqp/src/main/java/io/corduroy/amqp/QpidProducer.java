package io.corduroy.amqp;

import java.util.Optional;
import org.apache.qpid.protonj2.types.transport.Attach;

/**
 * A producer of Qpid JMS, which repeats its unconfirmed sends after a failover. Its link's source is the producer's ID,
 * {@code CONNECTION:SESSION:PRODUCER} with a UUID in the first part. Its default message IDs add a dash and a rising number.
 */
final class QpidProducer {

    private static final int MAX_ID_CHARS = 200;
    private static final int MAX_DIGITS = 18;

    private final String id;
    private final String messagePrefix;
    private long lastNumber;

    private QpidProducer(String id) {
        this.id = id;
        messagePrefix = (id.startsWith("ID:") ? "" : "ID:") + id + "-";
    }

    /** Empty for another client's link. */
    static Optional<QpidProducer> of(Attach link) {
        String id = link.getSource() == null ? null : link.getSource().getAddress();
        return id != null && id.length() <= MAX_ID_CHARS && link.getName().startsWith("qpid-jms:sender:" + id + ":")
                ? Optional.of(new QpidProducer(id))
                : Optional.empty();
    }

    /** The same for all producers of a session and after a failover, so that a resend meets the first copy. */
    int senderKey() {
        return id.substring(0, id.lastIndexOf(':') + 1).hashCode();
    }

    /** Whether the library made this ID. A resend comes on a new link, so an ID that repeats on this one is an application's. */
    boolean isNextGenerated(String messageId) {
        String digits = messageId.startsWith(messagePrefix) ? messageId.substring(messagePrefix.length()) : "";
        if (digits.isEmpty() || digits.length() > MAX_DIGITS || !digits.chars().allMatch(c -> c >= '0' && c <= '9')) {
            return false;
        }
        long before = lastNumber;
        lastNumber = Math.max(before, Long.parseLong(digits));
        return lastNumber > before;
    }
}
