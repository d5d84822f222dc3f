package io.corduroy.protocol.value;

import java.util.OptionalInt;

/** The protocol versions that this build supports; {@code decisions/0001-frames.md} says when to add one. */
public final class ProtocolVersion {

    /** Version 8. */
    public static final int V8 = 8;

    /** Version 9, not yet released: new frames, fields and settings go here. */
    public static final int V9 = 9;

    /** The oldest supported version, that of the previous release. */
    public static final int OLDEST = V8;

    /** The newest supported version. */
    public static final int NEWEST = V9;

    private ProtocolVersion() {}

    /**
     * Negotiates the newest version that both sides support.
     *
     * @param peerOldest the peer's oldest version
     * @param peerNewest the peer's newest version
     * @return empty if there is none in common
     */
    public static OptionalInt choose(int peerOldest, int peerNewest) {
        return choose(OLDEST, NEWEST, peerOldest, peerNewest);
    }

    /** Negotiates between any two version ranges. */
    static OptionalInt choose(int ownOldest, int ownNewest, int peerOldest, int peerNewest) {
        int newest = Math.min(ownNewest, peerNewest);
        return newest >= Math.max(ownOldest, peerOldest) ? OptionalInt.of(newest) : OptionalInt.empty();
    }
}
