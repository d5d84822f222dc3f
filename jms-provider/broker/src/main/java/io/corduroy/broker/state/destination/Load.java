package io.corduroy.broker.state.destination;

/** A number of messages and their length. */
public record Load(long count, long bytes) {
    public static final Load NONE = new Load(0, 0);

    public Load plus(Load other) {
        return plus(other.count, other.bytes);
    }

    public Load plus(long moreCount, long moreBytes) {
        return new Load(count + moreCount, bytes + moreBytes);
    }

    /** At most so many of the messages, each taken to have the average length. */
    public Load part(long atMost) {
        return atMost >= count ? this : new Load(atMost, bytes * atMost / count);
    }

    public Load minus(Load other) {
        return plus(-other.count, -other.bytes);
    }
}
