package io.corduroy.http.transport;

import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;

/** The rest of a response that is too large to hold. The connection asks for a part when it has written the one before. */
public interface BodyStream {
    /** The next part, empty at the end. Must not block. A failure closes the connection, which shows the client that it is incomplete. */
    CompletableFuture<ByteBuffer> next();

    /** Called once, when no part is pending, however the response ends. */
    void close();
}
