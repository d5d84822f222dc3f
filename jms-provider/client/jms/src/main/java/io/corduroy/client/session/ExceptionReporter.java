package io.corduroy.client.session;

import io.corduroy.transport.loop.Log;
import jakarta.jms.ExceptionListener;
import jakarta.jms.JMSException;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Calls a connection's ExceptionListener serially (Jakarta Messaging 3.1, 6.1.7) and in order. It uses a thread of its
 * own, because the listener may close the connection, which waits for the event loop. Thread-safe.
 */
final class ExceptionReporter {
    private static final Log LOG = Log.of(ExceptionReporter.class);
    private static final String CAMEL_SJMS = "org.apache.camel.component.sjms.";

    /** Has one thread while exceptions wait, and none otherwise, so it needs no shutdown. */
    private final Executor calls;

    private final BooleanSupplier closed;
    volatile @Nullable ExceptionListener listener;

    ExceptionReporter(String connectionName, boolean keepJvmAlive, BooleanSupplier closed) {
        this.closed = closed;
        this.calls = new ThreadPoolExecutor(0, 1, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), task -> {
            Thread thread = new Thread(task, "corduroy-exception-listener-" + connectionName);
            thread.setDaemon(!keepJvmAlive); // the listener may open a new connection
            return thread;
        });
    }

    void report(JMSException failure) {
        ExceptionListener current = listener;
        if (current != null && !closed.getAsBoolean()) {
            calls.execute(() -> current.onException(failure));
        }
    }

    /**
     * Like {@link #report}, but dropped if the connection is closed first. Spring responds to every call by replacing its
     * current connection, so a second notice of one outage would close the replacement. Camel's sjms components get no notice,
     * because they end their route for good when the connection that they are told about still works.
     */
    void reportWhileOpen(JMSException notice) {
        execute(() -> {
            ExceptionListener current = listener;
            if (current != null
                    && !closed.getAsBoolean()
                    && !current.getClass().getName().startsWith(CAMEL_SJMS)) {
                current.onException(notice);
            }
        });
    }

    /** Calls the application in turn with the ExceptionListener. */
    void execute(Runnable call) {
        calls.execute(() -> {
            try {
                call.run();
            } catch (RuntimeException e) {
                LOG.warn("a listener of the connection has thrown", e);
            }
        });
    }
}
