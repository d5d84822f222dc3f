package io.corduroy.cli.protocols;

import static io.corduroy.cli.protocols.Endpoint.put;
import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.jms.BytesMessage;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.MapMessage;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.ObjectMessage;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import jakarta.jms.StreamMessage;
import jakarta.jms.TextMessage;
import jakarta.jms.Topic;
import java.util.Collections;
import java.util.Enumeration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

final class JmsEndpoint implements Endpoint.WithQueues {
    final Connection connection;
    final Session session;

    private final MessageConsumer subscriber;
    private final Queue replies;

    JmsEndpoint(ConnectionFactory factory) throws JMSException {
        connection = factory.createConnection();
        connection.start();
        session = connection.createSession();
        subscriber = session.createConsumer(session.createTopic(STREAM));
        replies = session.createTemporaryQueue();
    }

    @Override
    public String column() {
        return "JMS";
    }

    @Override
    public void publish(Map<String, String> fields) throws JMSException {
        Message message = session.createMessage();
        for (Map.Entry<String, String> field : fields.entrySet()) {
            String value = field.getValue();
            switch (field.getKey()) {
                case "Message" -> {}
                case "TextMessage" -> message = session.createTextMessage(value);
                case "ObjectMessage" -> message = session.createObjectMessage(value);
                case "BytesMessage" -> {
                    message = session.createBytesMessage();
                    ((BytesMessage) message).writeBytes(value.getBytes(UTF_8));
                }
                case "MapMessage" -> {
                    message = session.createMapMessage();
                    ((MapMessage) message).setString("a", "b");
                }
                case "StreamMessage" -> {
                    message = session.createStreamMessage();
                    ((StreamMessage) message).writeString("a");
                }
                case "JMSCorrelationID" -> message.setJMSCorrelationID(value);
                case "JMSType" -> message.setJMSType(value);
                case "JMSReplyTo" -> {
                    String name = value.replaceFirst(".*/", "");
                    message.setJMSReplyTo(
                            value.startsWith("topic:") ? session.createTopic(name) : session.createQueue(name));
                }
                default -> message.setObjectProperty(field.getKey(), Endpoint.parse(value));
            }
        }
        session.createProducer(session.createTopic(STREAM)).send(message);
    }

    @Override
    public Map<String, String> next() throws JMSException {
        Message message = subscriber.receive(WAIT_MS);
        Map<String, String> fields = new HashMap<>();
        if (message instanceof TextMessage text) {
            put(fields, "TextMessage", text.getText());
        } else if (message instanceof BytesMessage) {
            put(
                    fields,
                    "BytesMessage",
                    new String(Objects.requireNonNullElse(message.getBody(byte[].class), new byte[0]), UTF_8));
        } else if (message instanceof MapMessage) {
            put(fields, "MapMessage", message.getBody(Map.class));
        } else if (message instanceof StreamMessage stream) {
            put(fields, "StreamMessage", List.of(stream.readObject()));
        } else if (message instanceof ObjectMessage object) {
            put(fields, "ObjectMessage", object.getObject());
        } else {
            put(fields, "Message", "");
        }
        for (Object name : Collections.list((Enumeration<?>) message.getPropertyNames())) {
            put(fields, (String) name, message.getObjectProperty((String) name));
        }
        put(fields, "JMSCorrelationID", message.getJMSCorrelationID());
        put(fields, "JMSType", message.getJMSType());
        if (message.getJMSReplyTo() instanceof Queue queue) {
            put(fields, "JMSReplyTo", "queue://" + queue.getQueueName());
        } else if (message.getJMSReplyTo() instanceof Topic topic) {
            put(fields, "JMSReplyTo", "topic://" + topic.getTopicName());
        }
        return fields;
    }

    @Override
    public Object request(String queue) throws JMSException {
        Message request = session.createTextMessage("ping");
        request.setJMSReplyTo(replies);
        send(queue, request);
        return request.getJMSMessageID();
    }

    @Override
    public void serve(String queue) throws JMSException {
        Message request = take(queue);
        Message reply = session.createTextMessage("pong");
        reply.setJMSCorrelationID(Objects.requireNonNullElse(request.getJMSCorrelationID(), request.getJMSMessageID()));
        session.createProducer(null).send(request.getJMSReplyTo(), reply);
    }

    @Override
    public List<Object> reply() throws JMSException {
        Message reply = take(replies);
        return List.of(reply.getBody(String.class), reply.getJMSCorrelationID());
    }

    void send(String queue, Message message) throws JMSException {
        session.createProducer(session.createQueue(queue)).send(message);
    }

    Message take(String queue) throws JMSException {
        return take(session.createQueue(queue));
    }

    private Message take(Queue queue) throws JMSException {
        try (MessageConsumer consumer = session.createConsumer(queue)) {
            return consumer.receive(WAIT_MS);
        }
    }

    @Override
    public void close() throws JMSException {
        connection.close();
    }
}
