package io.corduroy.server.partition;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class InlineFlushPolicyTest {
    private static final long FSYNC_NS = 100_000;
    private static final long GAP_NS = 100_000;
    /** Several periods of measuring. */
    private static final int MANY = (int) (3 * InlineFlushPolicy.PERIOD_NS / (FSYNC_NS + GAP_NS));

    private final InlineFlushPolicy policy = new InlineFlushPolicy();
    private long nowNs = -5;
    private long busyNs;

    /** Returns whether the loop did the last of the flushes. */
    private boolean flush(int count, int records, long tookNs, int busyPercent) {
        boolean here = false;
        for (int i = 0; i < count; i++) {
            here = policy.forcesHere(records, 1_000, nowNs, busyNs);
            nowNs += tookNs;
            busyNs += here ? tookNs : tookNs * busyPercent / 100;
            policy.onDone(here, true, tookNs, nowNs);
            nowNs += GAP_NS;
            busyNs += GAP_NS * busyPercent / 100;
        }
        return here;
    }

    @Test
    void theLoopForcesForALoneSenderButNotAtOnce() {
        assertThat(flush(InlineFlushPolicy.LONE_FLUSHES, 2, FSYNC_NS, 40)).isFalse();
        assertThat(flush(MANY, 2, FSYNC_NS, 40)).isTrue();
        assertThat(flush(MANY, 2, FSYNC_NS, 40)).isTrue();
    }

    @Test
    void concurrentSendersEndItAtOnce() {
        flush(MANY, 2, FSYNC_NS, 40);

        assertThat(flush(1, 8, FSYNC_NS, 40)).isFalse();
        assertThat(flush(InlineFlushPolicy.LONE_FLUSHES - 1, 2, FSYNC_NS, 40)).isFalse();
    }

    @Test
    void otherWorkOnTheLoopEndsIt() {
        flush(MANY, 2, FSYNC_NS, 40);

        assertThat(flush(MANY, 2, FSYNC_NS, 90)).isFalse();
    }

    @Test
    void aSlowDiskBlocksTheLoopOnlyOnce() {
        flush(MANY, 2, FSYNC_NS, 40);

        assertThat(flush(1, 2, 2 * InlineFlushPolicy.SLOW_NS, 0)).isTrue();
        for (int i = 0; i < MANY; i++) {
            assertThat(flush(1, 2, 2 * InlineFlushPolicy.SLOW_NS, 0)).isFalse();
        }
    }

    @Test
    void aSlowWriteKeepsWritesOffTheLoopForASecond() {
        assertThat(policy.writesHere(1_000, 0)).isTrue();
        assertThat(policy.writesHere(1 << 20, 0)).isFalse();

        policy.onDone(true, false, 2 * InlineFlushPolicy.SLOW_NS, 0);

        assertThat(policy.writesHere(1_000, 999_000_000)).isFalse();
        assertThat(policy.writesHere(1_000, 1_000_000_000)).isTrue();
    }
}
