package io.corduroy.protocol.frame;

/** Says that the sender is alive when it has nothing else to say. */
public record Heartbeat() implements Frame {
    /** The only one needed. */
    public static final Heartbeat INSTANCE = new Heartbeat();

    /** A peer that is silent for this many intervals is taken for dead. */
    public static final int MISSED_AT_MOST = 3;

    @Override
    public int typeNumber() {
        return 1;
    }
}
