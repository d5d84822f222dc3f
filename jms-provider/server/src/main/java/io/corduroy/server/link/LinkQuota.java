package io.corduroy.server.link;

import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.server.access.UserQuota;
import io.corduroy.transport.Loop;

/** Slows a connection down to its user's rate limit by not reading from it. On the link's loop only. */
record LinkQuota(UserQuota quota, ReadingPauses pauses, Loop loop) {

    void onCommand(ClientFrame.Command command) {
        if (command instanceof ClientFrame.Send) {
            onSend(1);
        } else if (command instanceof ClientFrame.SendRun run) {
            onSend(run.sends().size());
        } else if (command instanceof ClientFrame.Append append && quota.isRateLimited()) {
            onSend(append.messageCount());
        }
    }

    private void onSend(int count) {
        long delayMs = quota.isRateLimited() ? quota.charge(loop.nowNs(), count) : 0;
        if (delayMs > 0) {
            pauses.add(ReadingPauses.RATE);
            loop.schedule(delayMs, () -> pauses.remove(ReadingPauses.RATE));
        }
    }

    void release() {
        quota.release();
    }
}
