package io.corduroy.openwire;

import io.corduroy.openwire.wire.Command;
import io.corduroy.server.trace.FrameText;
import io.corduroy.server.trace.FrameTrace;
import io.corduroy.transport.Link;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Traces OpenWire's frames. Every command to a client goes through it. */
final class OpenWireTrace {
    private static final FrameText TEXT = new FrameText(
            "io.corduroy.openwire.wire.",
            Set.of("name", "connectionId", "value", "clientId", "subscriptionName", "className", "providerVersion"),
            UnaryOperator.identity());
    private static final FrameTrace<Command> TRACE = new FrameTrace<>("openwire", TEXT::of);

    private OpenWireTrace() {}

    static void onReceived(Link<Command> link, Command command) {
        TRACE.onReceived(link, command);
    }

    static void send(Link<Command> link, Command command) {
        TRACE.onSending(link, command);
        link.send(command);
    }

    static void closeAfter(Link<Command> link, Command last, String reason) {
        TRACE.onSending(link, last);
        link.closeAfter(last, reason);
    }
}
