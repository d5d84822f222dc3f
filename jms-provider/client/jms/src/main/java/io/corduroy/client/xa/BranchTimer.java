package io.corduroy.client.xa;

import io.corduroy.transport.loop.SharedThread;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** One thread for all branch timeouts of this process. It ends when idle. */
final class BranchTimer {

    private static final int IDLE_SECONDS = 1;

    private static final ScheduledThreadPoolExecutor EXECUTOR = executor();

    private BranchTimer() {}

    private static ScheduledThreadPoolExecutor executor() {
        ScheduledThreadPoolExecutor made =
                new ScheduledThreadPoolExecutor(1, task -> SharedThread.of(task, "corduroy-branch-timer"));
        made.setRemoveOnCancelPolicy(true);
        made.setKeepAliveTime(IDLE_SECONDS, TimeUnit.SECONDS);
        made.allowCoreThreadTimeOut(true);
        return made;
    }

    /** Runs a task, which may wait for the broker. */
    static void soon(Runnable task) {
        EXECUTOR.execute(task);
    }

    /** Runs a task, which may wait for the broker, after a time. */
    static Future<?> after(int seconds, Runnable task) {
        return EXECUTOR.schedule(task, seconds, TimeUnit.SECONDS);
    }
}
