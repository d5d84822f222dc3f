package io.corduroy.server.link;

import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.server.access.UserQuota;

/** Slows a connection down to its user's rate limit by not reading from it. On the link's loop only. */
record LinkQuota(UserQuota quota, ServerLink owner) {

    void onCommand(ClientFrame.Command command) {
        if (command instanceof ClientFrame.Send) {
            onSend(1);
        } else if (command instanceof ClientFrame.SendRun run) {
            onSend(run.sends().size());
        } else if (command instanceof ClientFrame.Append append && quota.isRateLimited()) {
            charge(append.messageCount());
        }
    }

    /** A gateway waits before it sends, because only it knows how much memory its waiting messages hold. */
    private void onSend(int count) {

        if (!quota.isRateLimited() || owner.gateway().isPresent()) {
            return;
        }
        long pauseMs = charge(count);
        if (pauseMs > 0) {
            owner.send(new ServerFrame.Throttled(pauseMs));
        }
    }

    private long charge(int count) {
        long pauseMs = quota.charge(owner.link().loop().nowNs(), count);
        if (pauseMs > 0) {
            owner.pauses().add(ReadingPauses.RATE);
            owner.link().loop().schedule(pauseMs, () -> owner.pauses().remove(ReadingPauses.RATE));
        }
        return pauseMs;
    }

    void release() {
        quota.release();
    }
}
