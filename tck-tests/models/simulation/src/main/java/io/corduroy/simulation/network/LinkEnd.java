package io.corduroy.simulation.network;

import io.corduroy.protocol.frame.Frame;

/** Receives the network events of one side of a link. */
public interface LinkEnd {

    /** The link is open. Called only on the connecting side. */
    void onOpened();

    /** A frame has arrived. Its payloads are valid only until this returns, as with the real transport. */
    void onFrame(Frame frame);

    /** The link could not be opened, or is closed or lost; nothing comes after this. */
    void onClosed(String why);

    /** More may be sent, after {@link SimulatedLink.Side#isWritable()} was false. */
    void onWritable();
}
