package io.corduroy.broker.state.destination;

/** A number of messages and their length. */
public record MessageLoad(long count, long bytes) {
    public static final MessageLoad NONE = new MessageLoad(0, 0);

    public MessageLoad plus(MessageLoad other) {
        return plus(other.count, other.bytes);
    }

    public MessageLoad plus(long moreCount, long moreBytes) {
        return new MessageLoad(count + moreCount, bytes + moreBytes);
    }

    /** At most so many of the messages, each taken to have the average length. */
    public MessageLoad part(long atMost) {
        return atMost >= count ? this : new MessageLoad(atMost, bytes * atMost / count);
    }

    public MessageLoad minus(MessageLoad other) {
        return plus(-other.count, -other.bytes);
    }
}
