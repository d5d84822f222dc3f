package io.corduroy.broker.state;

/** A number of messages and their length. */
public record Load(long count, long bytes) {
    public static final Load NONE = new Load(0, 0);

    public Load plus(Load other) {
        return plus(other.count, other.bytes);
    }

    public Load plus(long moreCount, long moreBytes) {
        return new Load(count + moreCount, bytes + moreBytes);
    }

    public Load minus(Load other) {
        return plus(-other.count, -other.bytes);
    }
}
