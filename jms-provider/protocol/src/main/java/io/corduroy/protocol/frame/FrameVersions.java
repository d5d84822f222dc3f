package io.corduroy.protocol.frame;

import io.corduroy.protocol.value.ProtocolVersion;

/** Adapts frames to the protocol version of a peer. */
public final class FrameVersions {

    private FrameVersions() {}

    /** Whether a peer that speaks the version can be sent the frame, if need be without its optional fields. */
    public static boolean canSend(Frame frame, int version) {
        return version >= ProtocolVersion.NEWEST || frame.forVersion(version).sinceVersion() <= version;
    }

    /**
     * The frame as it is sent to a peer that speaks the version.
     *
     * @throws IllegalStateException if the version cannot express it
     */
    @SuppressWarnings("unchecked") // forVersion keeps a frame's class
    public static <F extends Frame> F fit(F frame, int version) {
        if (version >= ProtocolVersion.NEWEST) {
            return frame;
        }
        Frame older = frame.forVersion(version);
        if (older.sinceVersion() > version) {
            throw new IllegalStateException(frame.getClass().getSimpleName() + " requires protocol version "
                    + older.sinceVersion() + ", but the peer speaks " + version);
        }
        return (F) older;
    }
}
