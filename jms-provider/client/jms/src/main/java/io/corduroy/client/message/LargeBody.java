package io.corduroy.client.message;

import java.io.IOException;
import java.io.InputStream;

/** A received body that is too large for memory and is read as a stream. */
public interface LargeBody {
    /**
     * Returns how long the body is.
     *
     * @return 0 or more
     */
    long lengthBytes();

    /**
     * Opens the body at its beginning, as often as the application wants to read it.
     *
     * @return exactly {@link #lengthBytes()} bytes; the reader closes it
     * @throws IOException if the bytes are no longer available
     */
    InputStream open() throws IOException;
}
