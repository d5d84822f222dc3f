package io.corduroy.server.mirror;

import io.corduroy.protocol.mirror.MirrorRequest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;

/** Brings one log up to a cut. It may have many requests outstanding, and gets their responses in the same order. */
interface LogFeed {

    /** The next request; empty if there is none for now. */
    Optional<MirrorRequest> next();

    void accept(MirrorRequest request, ByteBuffer response, long nowMs) throws IOException, TransferException;

    /** Forgets the outstanding requests, so that {@link #next} repeats them. */
    void rewind();

    boolean isDone();

    /** What is still to come, as far as that is known. */
    long remainingBytes();

    /** Deletes what is useless without the rest. */
    default void abandon() throws IOException {}
}
