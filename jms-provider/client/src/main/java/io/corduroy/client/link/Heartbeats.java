package io.corduroy.client.link;

import io.corduroy.protocol.ErrorCode;
import io.corduroy.protocol.frame.Heartbeat;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.transport.Link;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Fits the heartbeats of a connection's links to what its servers need. On the connection's loop. */
final class Heartbeats {
    /** How servers before protocol version 3 report a timeout. They do not announce it, and refuse the link. */
    private static final Pattern TIMEOUT =
            Pattern.compile("the peer (?:sent nothing for (\\d{1,9})|did not finish the handshake within \\d+) ms");

    private int learnedMs = Integer.MAX_VALUE;

    void onWelcome(Link<?> link, ServerFrame.Welcome welcome) {
        link.setReadIdle(Heartbeat.MISSED_AT_MOST * welcome.heartbeatMs());
        link.lowerWriteIdle(welcome.heartbeatMs() == 0 ? learnedMs : Math.min(learnedMs, welcome.heartbeatMs()));
    }

    /**
     * Detects an older server's idle timeout, so that later links send heartbeats often enough.
     *
     * @return whether it is one; the caller then treats it as an ordinary link loss
     */
    boolean takeTimeout(ServerFrame.Refused refusal) {
        Matcher timeout = TIMEOUT.matcher(refusal.text());
        if (refusal.code() != ErrorCode.PROTOCOL || !timeout.lookingAt()) {
            return false;
        }
        if (timeout.group(1) != null) {
            learnedMs = Math.min(learnedMs, Integer.parseInt(timeout.group(1)) / Heartbeat.MISSED_AT_MOST);
        }
        return true;
    }
}
