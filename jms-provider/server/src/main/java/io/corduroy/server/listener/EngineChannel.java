package io.corduroy.server.listener;

import io.corduroy.protocol.frame.Frame;

/** One direction of a hosted engine's connection to a node. Frames arrive in order or the channel closes. On one loop. */
public interface EngineChannel {
    void send(Frame frame);

    /** Closes both directions; frames in transit may be dropped. */
    void close(String reason);

    /** Closes after the node has handled all frames. */
    default void closeAfter(Frame lastFrame, String reason) {
        send(lastFrame);
        close(reason);
    }

    /** The engine's client takes messages again. */
    default void onWritable() {}
}
