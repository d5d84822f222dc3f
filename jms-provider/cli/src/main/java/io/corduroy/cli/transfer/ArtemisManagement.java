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
            throw new JMSException("the management operation " + operation + " has failed on Artemis: " + text);
        }
        return JsonTree.items(JsonTree.parse(text)).stream()
                .findFirst()
                .map(String::valueOf)
                .orElse("");
    }

    /** The rows of {@code listQueues} or {@code listAddresses}. */
    List<Object> list(String operation) throws JMSException {
        String all = JsonTree.format(Map.of("field", "", "operation", "", "value", ""));
        return JsonTree.items(
                JsonTree.field(JsonTree.parse(call("broker", operation, all, 1, Integer.MAX_VALUE)), "data"));
    }

    @Override
    public void close() throws JMSException {
        session.close();
    }
}
