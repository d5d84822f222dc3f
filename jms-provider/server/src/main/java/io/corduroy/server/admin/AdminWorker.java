package io.corduroy.server.admin;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.transport.loop.TaskGuard;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread that merges, filters and pages lists and checks changes of the access policy, which need no partition's state
 * and would delay an event loop. {@link AdminAdmission} bounds its queue. It ends when idle, so nothing has to close it.
 */
final class AdminWorker {
    private static final Logger LOG = LoggerFactory.getLogger(AdminWorker.class);
    private static final int IDLE_MS = 50;

    private final ThreadPoolExecutor executor =
            new ThreadPoolExecutor(1, 1, IDLE_MS, TimeUnit.MILLISECONDS, new LinkedBlockingQueue<>(), task -> {
                Thread thread = new Thread(task, "corduroy-admin");
                thread.setDaemon(true);
                return thread;
            });

    AdminWorker() {
        executor.allowCoreThreadTimeOut(true);
    }

    Executor executor() {
        return executor;
    }

    /** A completion that handles its result on this thread. An exception there is reported as a failure. */
    <T> Completion<T> completion(Consumer<T> onDone, Consumer<Failure> onFailed) {
        return Completion.of(
                result -> executor.execute(() -> {
                    try {
                        onDone.accept(result);
                    } catch (RuntimeException | Error e) {
                        TaskGuard.report(LOG, "an administrative request", e);
                        onFailed.accept(Failure.refused(ErrorCode.INTERNAL, "internal error; see the server log"));
                    }
                }),
                onFailed);
    }
}
