package io.corduroy.simulation.network;

import io.corduroy.protocol.frame.ClientFrame.Send;
import io.corduroy.protocol.frame.Frame;
import io.corduroy.protocol.frame.ServerFrame.Deliver;
import io.corduroy.simulation.history.TestMessage;

/** Formats a frame for the trace, with the number of its message. */
record ShownFrame(Frame frame) {

    @Override
    public String toString() {
        if (frame instanceof Deliver deliver) {
            return "message " + TestMessage.numberOf(deliver.message()) + " in " + frame;
        }
        if (frame instanceof Send send) {
            return "message " + TestMessage.numberOf(send.message()) + " in " + frame;
        }
        return frame.toString();
    }
}
