package io.corduroy.server.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

class LoopWatchdogTest {
    private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
    private final List<Throwable> stacks = new ArrayList<>();

    /** With a timeout that has passed between any two checks, as it has after a suspension. */
    private final LoopWatchdog watchdog =
            new LoopWatchdog(List.<Executor>of(Runnable::run, tasks::add), 0, (text, stack) -> stacks.add(stack));

    @Test
    void reportsEachStallOnceWithTheStackAndRecovers() {
        watchdog.check();
        for (int stalls = 1; stalls <= 2; stalls++) {
            tasks.remove().run();
            watchdog.check();
            assertThat(watchdog.stall()).isEmpty();

            check(3 * LoopWatchdog.CHECKS_PER_TIMEOUT);

            assertThat(watchdog.stall().orElseThrow())
                    .contains(Thread.currentThread().getName(), "stalled");
            assertThat(tasks).hasSize(1);
            assertThat(stacks).hasSize(stalls);
            assertThat(stacks.get(0)).hasStackTraceContaining("reportsEachStallOnce");
        }
    }

    @Test
    void timeWithoutChecksIsNoStall() {
        for (int suspension = 0; suspension < 3; suspension++) {
            check(LoopWatchdog.CHECKS_PER_TIMEOUT);
            assertThat(watchdog.stall()).isEmpty();
            tasks.remove().run();
        }

        assertThat(stacks).isEmpty();
    }

    @Test
    void goesOnWhenItsReportFails() {
        LoopWatchdog mute = new LoopWatchdog(List.<Executor>of(tasks::add), 0, (text, stack) -> {
            throw new NoClassDefFoundError("of a test's logger");
        });
        for (int i = 0; i <= LoopWatchdog.CHECKS_PER_TIMEOUT; i++) {
            mute.check();
        }
        assertThat(mute.stall()).isPresent();

        tasks.remove().run();
        mute.check();

        assertThat(mute.stall()).isEmpty();
    }

    @Test
    void aLoopThatHasEndedIsStalled() {
        Executor ended = task -> {
            throw new RejectedExecutionException();
        };
        LoopWatchdog watching = new LoopWatchdog(List.of(ended), 0, (text, stack) -> stacks.add(stack));

        for (int i = 0; i <= LoopWatchdog.CHECKS_PER_TIMEOUT; i++) {
            watching.check();
        }

        assertThat(watching.stall()).isPresent();
    }

    private void check(int times) {
        for (int i = 0; i < times; i++) {
            watchdog.check();
        }
    }
}
