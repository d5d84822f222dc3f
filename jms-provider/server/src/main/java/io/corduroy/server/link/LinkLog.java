package io.corduroy.server.link;

import io.corduroy.protocol.frame.Frame;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.server.text.Printable;
import io.corduroy.server.trace.FrameText;
import io.corduroy.server.trace.FrameTrace;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs why one client link ended, and traces its frames. */
record LinkLog(ServerLink server, LinkCounters counters) {
    private static final Logger LOG = LoggerFactory.getLogger(ServerLink.class);

    private static final FrameTrace<Frame> TRACE = new FrameTrace<>(
            "corduroy",
            new FrameText("io.corduroy.protocol.", Set.of("name", "clientId", "product", "verb"), value -> value)::of);

    void onEnded(String format, Object... arguments) {
        if (server.isInternal()) {
            LOG.debug(format, arguments);
        } else {
            LOG.info(format, arguments);
        }
    }

    /** A shutdown or a missing leader is the node's state, which has log lines of its own. */
    void onRefused(ErrorCode code, String reason) {
        if (server.isInternal()
                || code == ErrorCode.SHUTTING_DOWN
                || code == ErrorCode.NOT_LEADER
                || code == ErrorCode.LOGIN_PENDING) {
            LOG.debug("connection ended: peer={} code={} reason={}", server.peer(), code, Printable.line(reason));
        } else if (code == ErrorCode.TOKEN_OUTDATED
                || (code == ErrorCode.CLIENT_ID_IN_USE && server.gateway().isPresent())) {
            // Routine for an idle Kafka connection, and for a client that moves from another node and is tried again.
            LOG.info("connection ended: client={} peer={} reason={}", server.describe(), server.peer(), reason);
        } else {
            String client = server.login().isEmpty() ? "" : " (client " + server.describe() + ")";
            counters.refusals.refused(server.peer(), code, Printable.line(reason) + client);
        }
    }

    void onSending(Frame frame) {
        if (isTraced()) {
            TRACE.onSending(server.link(), frame);
        }
    }

    void onReceived(Frame frame) {
        if (isTraced()) {
            TRACE.onReceived(server.link(), frame);
        }
    }

    private boolean isTraced() {
        return TRACE.isOn(server.link()) && !server.isOpenedByNode();
    }
}
