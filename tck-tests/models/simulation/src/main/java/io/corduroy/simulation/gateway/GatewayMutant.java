package io.corduroy.simulation.gateway;

import io.corduroy.openwire.wire.Command;
import io.corduroy.protocol.frame.Frame;

/** A deliberate fault at the gateway's boundaries, which the checks must detect. The default methods change nothing. */
public interface GatewayMutant {
    /** Breaks nothing. */
    GatewayMutant NONE = new GatewayMutant() {};

    /**
     * Intercepts an acknowledgment of several messages.
     *
     * @param between the number of unacknowledged messages that were dispatched from its first to its last
     */
    default Command.MessageAck toGateway(Command.MessageAck ack, int between) {
        return ack;
    }

    /** Intercepts an engine's frame. */
    default Frame toBroker(Frame frame) {
        return frame;
    }

    /** Whether a stopping node ends its connections first. */
    default boolean stopsInOrder() {
        return true;
    }

    /** Whether messages wait for memory. */
    default boolean limitsDispatch() {
        return true;
    }

    /** Whether a message counts as written only when the socket has taken it. */
    default boolean awaitsWrites() {
        return true;
    }
}
