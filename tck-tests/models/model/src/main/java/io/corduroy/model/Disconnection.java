package io.corduroy.model;

import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Finds out whether the provider has ended a subscriber's connection to report missed messages, and tells the model. */
final class Disconnection {
    private final Driver driver;
    private final Model.Session session;
    private final Connection connection;
    private final CompletableFuture<String> reason = new CompletableFuture<>();
    private boolean watching;
    private boolean happened;

    Disconnection(Driver driver, Model.Session session, Connection connection) throws JMSException {
        this.driver = driver;
        this.session = session;
        this.connection = connection;
        watching = session.learnsOfGaps;
        if (watching) {
            connection.setExceptionListener(e -> reason.complete(e.toString()));
        }
    }

    /** Whether the client knows of it already. */
    boolean isReported() {
        return reason.isDone();
    }

    /** Asks with a round trip, which otherwise confirms the earlier acknowledgments. */
    synchronized boolean hasHappened() {
        if (watching && !happened) {
            long acknowledgedAt = driver.model.lastAcknowledgment(session);
            try {
                connection.createSession().close();
                driver.model.confirmBefore(session, acknowledgedAt);
            } catch (JMSException e) {
                onFailed(reason.completeOnTimeout("no ExceptionListener call", Driver.TIMEOUT_MS, TimeUnit.MILLISECONDS)
                        .join());
            }
        }
        return happened;
    }

    private synchronized void onFailed(String why) {
        if (!why.contains(driver.provider.gapNotice().orElseThrow())) {
            throw new Violation("disconnected", session.name + " has lost its connection: " + why);
        }
        driver.trace.add(session.name + " is disconnected");
        driver.model.disconnected(session);
        happened = true;
    }

    /** Closing a transacted session rolls back, which may report the disconnection like any other call. */
    void closeConnection() throws JMSException {
        try {
            connection.close();
        } catch (JMSException e) {
            if (!session.learnsOfGaps) {
                throw e;
            }
            onFailed(e.toString());
        }
    }

    /** Asks once more, because closing a failed connection need not report it. */
    synchronized void beforeClose() {
        hasHappened();
        watching = false;
    }
}
