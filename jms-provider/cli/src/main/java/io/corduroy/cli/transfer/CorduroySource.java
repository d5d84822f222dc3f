package io.corduroy.cli.transfer;

import io.corduroy.cli.command.DestinationArgument;
import io.corduroy.client.AdminConnection;
import io.corduroy.client.message.BrowsedMessages;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.protocol.value.MessageAddress;
import jakarta.jms.JMSException;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.Message;
import jakarta.jms.Session;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A queue or subscription of Corduroy as the source of a move. It browses, and purges the messages by their addresses. A consumer
 * would use up delivery attempts, and could not reach the delayed messages.
 */
final class CorduroySource implements SourceQueue {
    /** A message gets another address when it becomes due, so one that is about to is left for a later round. */
    private static final long DUE_SOON_MS = 60_000;

    private final AdminConnection connection;
    private final DestinationArgument source;
    private final Session session;
    private final List<String> received = new ArrayList<>();
    private @Nullable BrowsedMessages browser;
    private boolean delayed;

    CorduroySource(AdminConnection connection, DestinationArgument source) throws JMSException {
        this.connection = connection;
        this.source = source;
        session = connection.createSession();
        connection.start();
    }

    @Override
    public void requireSurveyed() throws JMSException {
        if (AdminColumn.IN_FLIGHT.numberIn(source.stat(connection)) > 0) {
            throw new JMSException("it has messages in flight; stop its consumers", ErrorCode.IN_USE.name());
        }
    }

    @Override
    public void requireReturned() throws JMSException {
        requireSurveyed();
    }

    @Override
    public Optional<Received> receive(long timeoutMs) throws JMSException, IOException {
        try {
            while (true) {
                if (browser == null) {
                    browser = source.browse(connection, session, "", delayed);
                }
                if (!browser.hasMoreElements()) {
                    if (delayed || !received.isEmpty()) { // one purge takes either kind
                        return Optional.empty();
                    }
                    delayed = true;
                    browser = null;
                    continue;
                }
                String address = browser.nextAddress().toString();
                Message message = browser.nextElement();
                if (!delayed || message.getJMSDeliveryTime() > System.currentTimeMillis() + DUE_SOON_MS) {
                    received.add(address);
                    return Optional.of(new Received(
                            address, delayed ? MessageCapture.ofDelayed(message) : MessageCapture.ofCorduroy(message)));
                }
            }
        } catch (JMSRuntimeException e) {
            throw new JMSException(e.getMessage(), e.getErrorCode(), e);
        }
    }

    @Override
    public void acknowledge() throws JMSException {
        long missed = received.size();
        for (int from = 0; from < received.size(); from += MessageAddress.MAX_PER_REQUEST) {
            List<String> some =
                    received.subList(from, Math.min(received.size(), from + MessageAddress.MAX_PER_REQUEST));
            missed -= AdminColumn.AFFECTED.sumOf(connection.administer(
                    AdminVerb.MESSAGE_PURGE,
                    Map.of(
                            AdminArgument.NAME.key(), source.inVerbs(),
                            AdminArgument.MESSAGES.key(), String.join(",", some),
                            (delayed ? AdminArgument.DELAYED_ONLY : AdminArgument.AVAILABLE_ONLY).key(), "true")));
        }
        received.clear();
        if (missed > 0) {
            throw new JMSException(missed
                    + " messages have expired or reached a consumer while they were being moved; stop its consumers");
        }
    }

    @Override
    public boolean hasMessages() throws JMSException {
        return AdminColumn.MESSAGES.numberIn(source.stat(connection)) > 0;
    }

    @Override
    public void close() throws JMSException {
        connection.close();
    }
}
