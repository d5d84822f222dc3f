package io.corduroy.broker.state.duplicate;

/**
 * A sender's own JMSMessageID, read as a producer's name and a sequence: ActiveMQ Classic and Qpid JMS end theirs with
 * one. An ID of another form is a producer of its own.
 *
 * @param producer a hash of the text before the sequence
 * @param sequence 0 if there is none
 */
public record SenderId(int producer, long sequence) {
    private static final int MAX_DIGITS = 18;

    public static SenderId of(String text) {
        int end = text.length();
        int start = end;
        while (start > 0
                && end - start < MAX_DIGITS
                && text.charAt(start - 1) >= '0'
                && text.charAt(start - 1) <= '9') {
            start--;
        }
        boolean numbered = start > 0 && start < end && ":-".indexOf(text.charAt(start - 1)) >= 0;
        return numbered
                ? new SenderId(text.substring(0, start).hashCode(), Long.parseLong(text, start, end, 10))
                : new SenderId(text.hashCode(), 0);
    }
}
