package io.corduroy.cli.transfer;

import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import jakarta.jms.TemporaryQueue;
import jakarta.jms.TextMessage;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Calls Artemis' management operations with messages. It needs the {@code manage} permission. */
final class ArtemisManagement implements AutoCloseable {
    private static final long TIMEOUT_MS = 120_000;
    private static final int LIST_ATTEMPTS = 5;

    private static final String REFUSED = "OPERATION_FAILED";

    private final Session session;
    private final MessageProducer requests;
    private final TemporaryQueue replyQueue;
    private final MessageConsumer replies;

    ArtemisManagement(Connection started) throws JMSException {
        session = started.createSession(false, Session.AUTO_ACKNOWLEDGE);
        replyQueue = session.createTemporaryQueue();
        replies = session.createConsumer(replyQueue);
        requests = session.createProducer(session.createQueue("activemq.management"));
    }

    /**
     * Returns the result as text, which is JSON for most operations.
     *
     * @param resource {@code broker} or {@code queue.NAME}
     */
    String call(String resource, String operation, Object... arguments) throws JMSException {
        return String.valueOf(result(resource, operation, arguments));
    }

    /** Returns the result as a {@link JsonTree}. */
    Object result(String resource, String operation, Object... arguments) throws JMSException {
        Message request = session.createTextMessage(JsonTree.format(List.of(arguments)));
        request.setStringProperty("_AMQ_ResourceName", resource);
        request.setStringProperty("_AMQ_OperationName", operation);
        request.setJMSReplyTo(replyQueue);
        requests.send(request);
        if (!(replies.receive(TIMEOUT_MS) instanceof TextMessage reply)) {
            throw new JMSException("Artemis has not responded to the management operation " + operation);
        }
        String text = Objects.requireNonNullElse(reply.getText(), "[]");
        if (!reply.getBooleanProperty("_AMQ_OperationSucceeded")) {
            throw new JMSException(
                    "the management operation " + operation + " has failed on Artemis: " + text, REFUSED);
        }
        return JsonTree.items(JsonTree.parse(text)).stream().findFirst().orElse("");
    }

    /** The rows of {@code listQueues} or {@code listAddresses}. These fail if a queue is deleted while they run. */
    List<Object> list(String operation) throws JMSException {
        String all = JsonTree.format(Map.of("field", "", "operation", "", "value", ""));
        for (int attempt = 1; ; attempt++) {
            try {
                return JsonTree.items(
                        JsonTree.field(JsonTree.parse(call("broker", operation, all, 1, Integer.MAX_VALUE)), "data"));
            } catch (JMSException e) {
                if (attempt == LIST_ATTEMPTS || !REFUSED.equals(e.getErrorCode())) {
                    throw e;
                }
            }
        }
    }

    @Override
    public void close() throws JMSException {
        session.close();
    }
}
