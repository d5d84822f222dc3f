package io.corduroy.server.link;

import io.corduroy.server.access.UserQuota;
import io.corduroy.transport.Loop;

/** Slows a connection down to its user's rate limit by not reading from it. On the link's loop only. */
final class LinkQuota {
    private final UserQuota quota;
    private final ReadingPauses pauses;
    private final Loop loop;

    LinkQuota(UserQuota quota, ReadingPauses pauses, Loop loop) {
        this.quota = quota;
        this.pauses = pauses;
        this.loop = loop;
    }

    void onSend() {
        long delayMs = quota.isRateLimited() ? quota.charge(loop.nowNs()) : 0;
        if (delayMs > 0) {
            pauses.add(ReadingPauses.RATE);
            loop.schedule(delayMs, () -> pauses.remove(ReadingPauses.RATE));
        }
    }

    void release() {
        quota.release();
    }
}
