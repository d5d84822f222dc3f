package io.corduroy.protocol.embedded;

import io.corduroy.protocol.frame.Frame;
import io.corduroy.transport.Link;
import io.corduroy.transport.LinkHandler;
import io.corduroy.transport.loop.Loop;
import java.io.IOException;
import java.util.Map;

/**
 * Nodes that run inside the application's own process. The client finds an implementation with {@link java.util.ServiceLoader},
 * so that it needs the server on the class path only when a URL says {@code corduroy:embedded:}.
 *
 * <p>Thread-safe.
 */
public interface EmbeddedNodes {
    /** An option that lets {@link #open} only share a node that runs already. */
    String JOIN_ONLY = "join-only";

    /**
     * Starts a node, or shares the one that already runs in this process on the same directory. The node stops when its
     * last handle is closed.
     *
     * @param directory the data directory, created if missing; empty for an in-memory node, of which there is one per
     *     process and value of the option {@code name}
     * @param options node settings by key; ignored if the node already runs
     * @return a handle to the running node, ready for connections
     * @throws IOException if the directory is locked by another process, is not writable or has a damaged log
     * @throws IllegalArgumentException if an option is unknown or out of range; the message suggests a correction
     */
    Handle open(String directory, Map<String, String> options) throws IOException;

    /** A reference-counted handle to a running node. */
    interface Handle extends AutoCloseable {

        /**
         * Starts to open an in-VM link to the node, like {@link io.corduroy.transport.InVmTransport#connect}.
         *
         * @param loop owns the client's end
         * @param handler receives the link's events on that loop
         * @return the link, which is not open yet
         */
        Link<Frame> connect(Loop loop, LinkHandler<Frame> handler);

        /** How far a test has advanced the node's clock beyond the system's, in milliseconds. */
        default long clockOffsetMs() {
            return 0;
        }

        /**
         * Whether the node may restart while this handle is open, so that a client should reconnect when its link
         * closes.
         */
        default boolean isRestartable() {
            return false;
        }

        /** Releases the handle. Closing the last one stops the node and waits for it. Idempotent. */
        @Override
        void close();
    }
}
