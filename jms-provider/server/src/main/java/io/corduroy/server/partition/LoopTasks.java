package io.corduroy.server.partition;

import io.corduroy.transport.loop.Loop;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Submits tasks to an event loop, and drops them once it has stopped: the node is then closing. Any thread. */
public final class LoopTasks {
    private static final Logger LOG = LoggerFactory.getLogger(LoopTasks.class);

    private LoopTasks() {}

    /** Runs a task at once if called on the loop, and otherwise queues it. */
    public static void run(Loop loop, Runnable task) {
        if (loop.inLoop()) {
            task.run();
        } else {
            queue(loop, task);
        }
    }

    /** Queues a task, even if called on the loop. */
    public static void queue(Loop loop, Runnable task) {
        try {
            loop.execute(task);
        } catch (RejectedExecutionException e) {
            LOG.debug("task dropped: the event loop has stopped", e);
        }
    }

    /** Runs a task after a delay. */
    public static void schedule(Loop loop, long delayMs, Runnable task) {
        try {
            loop.schedule(delayMs, task);
        } catch (RejectedExecutionException e) {
            LOG.debug("timer dropped: the event loop has stopped", e);
        }
    }
}
