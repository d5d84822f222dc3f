package io.corduroy.protocol.frame;

/** Shows that an otherwise idle sender is alive. */
public record Heartbeat() implements Frame {
    /** The shared instance. */
    public static final Heartbeat INSTANCE = new Heartbeat();

    /** A peer that is silent for this many intervals is considered dead. */
    public static final int MISSED_AT_MOST = 3;
}
