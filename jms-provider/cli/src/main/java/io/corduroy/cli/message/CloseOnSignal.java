package io.corduroy.cli.message;

import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Closes a connection at Ctrl-C, so that the server need not hold its messages and client ID for the grace period. */
final class CloseOnSignal implements AutoCloseable {
    /** The process must end even if the server does not respond. */
    private static final long TIMEOUT_S = 5;

    private final Thread hook;

    CloseOnSignal(Connection connection) {
        hook = new Thread(
                () -> CompletableFuture.runAsync(() -> closeQuietly(connection))
                        .completeOnTimeout(null, TIMEOUT_S, TimeUnit.SECONDS)
                        .join(),
                "corduroy-shutdown");
        Runtime.getRuntime().addShutdownHook(hook);
    }

    private static void closeQuietly(Connection connection) {
        try {
            connection.close();
        } catch (JMSException e) {
            // The server then releases everything after the grace period.
        }
    }

    @Override
    public void close() {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            // A signal has started the hook.
        }
    }
}
