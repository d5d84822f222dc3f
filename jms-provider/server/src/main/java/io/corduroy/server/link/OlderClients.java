package io.corduroy.server.link;

import io.corduroy.broker.record.Feature;
import io.corduroy.broker.state.Producer;
import io.corduroy.protocol.AdminArgument;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.WireFeature;
import io.corduroy.protocol.frame.Frame;
import io.corduroy.protocol.frame.Heartbeat;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.transport.Link;
import java.util.Map;

/** What a link does differently for clients of older protocol versions, and at cluster level 1. */
final class OlderClients {
    /** The longest interval that a client's URL can set. */
    private static final int MAX_HEARTBEAT_MS = 3_600_000;

    private OlderClients() {}

    /** Before version 3 a client keeps its own heartbeat interval and ignores the one in Welcome. */
    static void allowOwnHeartbeat(Link<Frame> link, int version, int heartbeatMs) {
        if (!WireFeature.SERVER_HEARTBEAT.isIn(version)) {
            link.raiseReadIdle(Heartbeat.MISSED_AT_MOST * Math.min(heartbeatMs, MAX_HEARTBEAT_MS));
        }
    }

    /** Makes a purge leave the delayed messages, if the client was written when every purge did. */
    static void keepDelayedMessages(int version, String verb, Map<String, String> arguments) {
        if (!WireFeature.DELAYED_PURGES.isIn(version)
                && verb.equals(AdminVerb.MESSAGE_PURGE.key())
                && !arguments.containsKey(AdminArgument.DELAYED_ONLY.key())) {
            arguments.putIfAbsent(AdminArgument.AVAILABLE_ONLY.key(), "true");
        }
    }

    /** Version 1 has no frame for the server's time. */
    static boolean readsClock(int version) {
        return WireFeature.CLOCK.isIn(version);
    }

    /** A producer's limit of unconfirmed sends, which is lower in version 1 and at level 1. */
    static int maxUnconfirmed(int version, int level) {
        return WireFeature.SEND_WINDOW.isIn(version) && Feature.LARGE_BACKLOGS.isAt(level)
                ? Producer.MAX_UNCONFIRMED
                : ServerFrame.Welcome.BASE_MAX_UNCONFIRMED;
    }
}
