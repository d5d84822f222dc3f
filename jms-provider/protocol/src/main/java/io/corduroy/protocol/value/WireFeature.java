package io.corduroy.protocol.value;

/** What a peer of the oldest {@link ProtocolVersion} lacks. Code asks for a feature instead of comparing versions. */
public enum WireFeature {
    /** A resuming client names how far it has seen the log. */
    LOG_POINTS(9),
    /** The server says whether it keeps its data in memory. */
    IN_MEMORY_FLAG(9),
    /** A gateway can ask whether a destination has room, before it grants credit. */
    ROOM_CHECKS(9);

    private final int since;

    WireFeature(int since) {
        this.since = since;
    }

    public boolean isIn(int version) {
        return version >= since;
    }
}
