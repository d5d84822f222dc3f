package io.corduroy.server.link;

import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;

/**
 * Recognizes responses to the latest run of acknowledgments that the client does not wait for. These need no socket write of
 * their own. A wrong guess only changes when a response is written.
 */
final class UnawaitedResponses {
    private volatile long first;
    private volatile long last = -1;

    /** Call on the link's loop. */
    void onCommand(ClientFrame.Command command) {
        if (command instanceof ClientFrame.Acknowledge acknowledge && acknowledge.patient()) {
            if (acknowledge.requestId() != last + 1) {
                first = acknowledge.requestId();
            }
            last = acknowledge.requestId();
        }
    }

    boolean contains(ServerFrame frame) {
        return frame instanceof ServerFrame.Done done && done.requestId() <= last && done.requestId() >= first;
    }
}
