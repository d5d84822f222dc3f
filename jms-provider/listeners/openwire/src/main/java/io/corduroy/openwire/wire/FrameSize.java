package io.corduroy.openwire.wire;

import io.corduroy.protocol.codec.ByteCounter;

/** Measures a dispatch as the client does, without its length prefix. */
public final class FrameSize {

    /** More than the few texts of a dispatch can have, at 64 KiB each. */
    private static final int MAX_HEADER_BYTES = 1 << 20;

    private FrameSize() {}

    /** The size, or 0 if it is far below the limit. */
    public static long of(Command.MessageDispatch dispatch, long limit) {
        if (dispatch.message() != null && dispatch.message().payloadBytes() < limit - MAX_HEADER_BYTES) {
            return 0;
        }
        ByteCounter size = new ByteCounter();
        new CommandWriter(size).write(dispatch);
        return size.bytes();
    }
}
