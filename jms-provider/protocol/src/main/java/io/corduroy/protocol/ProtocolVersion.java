package io.corduroy.protocol;

import java.util.OptionalInt;

/** Versions of the protocol that this build speaks; see {@code decisions/0001-frames.md} for when one is added. */
public final class ProtocolVersion {

    /** The oldest that is still spoken. */
    public static final int OLDEST = 1;

    /** Version 2. */
    public static final int V2 = 2;

    /** The newest that is spoken. */
    public static final int NEWEST = V2;

    private static final int LAST_V1_CLIENT_TYPE = 32;
    private static final int FIRST_SERVER_TYPE = 64;
    private static final int LAST_V1_SERVER_TYPE = 82;

    private ProtocolVersion() {}

    /**
     * The version to speak with a peer: the newest that both know.
     *
     * @param peerOldest the oldest that the peer speaks
     * @param peerNewest the newest that the peer speaks
     * @return empty if there is none in common
     */
    public static OptionalInt choose(int peerOldest, int peerNewest) {
        return choose(OLDEST, NEWEST, peerOldest, peerNewest);
    }

    /** The same between any two programs. */
    static OptionalInt choose(int ownOldest, int ownNewest, int peerOldest, int peerNewest) {
        int newest = Math.min(ownNewest, peerNewest);
        return newest >= Math.max(ownOldest, peerOldest) ? OptionalInt.of(newest) : OptionalInt.empty();
    }

    /** The version that introduced a frame type. */
    public static int ofFrameType(int type) {
        return type <= (type < FIRST_SERVER_TYPE ? LAST_V1_CLIENT_TYPE : LAST_V1_SERVER_TYPE) ? OLDEST : V2;
    }
}
