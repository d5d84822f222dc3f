package io.corduroy.client.session;

import io.corduroy.client.CorduroyConnectionListener;
import io.corduroy.client.engine.ConsumerSpec;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.Gap;
import io.corduroy.client.error.JmsExceptions;
import io.corduroy.protocol.DestinationName;
import io.corduroy.transport.loop.Log;
import jakarta.jms.JMSException;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Tells the application of one connection's interruptions, gaps and failure. Thread-safe. */
final class ConnectionEvents {
    private static final Log LOG = Log.of(ConnectionEvents.class);

    private enum State {
        WORKING,
        INTERRUPTED,
        ENDED
    }

    private final CorduroyConnection connection;
    private final @Nullable CorduroyConnectionListener listener;
    private final boolean reportsGaps;
    private State state = State.WORKING; // guarded by this

    ConnectionEvents(CorduroyConnection connection, ConnectionSetup setup) {
        this.connection = connection;
        this.listener = setup.listener();
        this.reportsGaps = setup.options().reportMissedMessages();
    }

    synchronized void onInterrupted(String why) {
        if (state == State.WORKING) {
            state = State.INTERRUPTED;
            call(observer -> observer.onInterrupted(connection, why));
        }
    }

    synchronized void onResumed() {
        if (state == State.INTERRUPTED) {
            state = State.WORKING;
            call(observer -> observer.onResumed(connection));
        }
    }

    synchronized void onFailed(Failure failure) {
        if (state != State.ENDED) {
            call(observer -> observer.onFailed(connection, JmsExceptions.of(failure)));
            connection.exceptions.report(JmsExceptions.of(failure));
            state = State.ENDED; // last, so that a report that finds no memory is repeated
        }
    }

    synchronized void onClosed() {
        if (state == State.INTERRUPTED) {
            onFailed(Failure.closed());
        }
        state = State.ENDED;
    }

    /** Reports this connection's part of a gap; others may share its client. */
    void onGap(Gap gap) {
        List<DestinationName> affected = Stream.concat(
                        gap.subscribers().stream().filter(connection::owns).map(ConsumerSpec::destination),
                        gap.temporaryQueues().stream().filter(connection.temporaries::has))
                .distinct()
                .toList();
        if (!affected.isEmpty()) {
            JMSException notice = JmsExceptions.ofGap(affected, gap.cause());
            LOG.warn("{}", notice.getMessage());
            call(observer -> observer.onMessagesMissed(connection, notice));
            if (reportsGaps) {
                connection.exceptions.reportWhileOpen(notice);
            }
        }
    }

    private void call(Consumer<CorduroyConnectionListener> event) {
        CorduroyConnectionListener observer = listener;
        if (observer != null) {
            connection.exceptions.execute(() -> event.accept(observer));
        }
    }
}
