package io.corduroy.faults.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.AdminConnection;
import io.corduroy.protocol.AdminVerb;
import jakarta.jms.BytesMessage;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import jakarta.jms.Topic;
import java.io.ByteArrayInputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** Prepares and inspects the destinations of one history over an undisturbed connection. */
final class Operator implements AutoCloseable {
    static final int INPUT_COUNT = 6;
    static final long WAIT_MS = 20_000;

    final Destination input;
    final List<Queue> outputs;

    /** Deleted and re-created while the application uses it. */
    final Queue recreated;

    /** Rejects every message. */
    final Queue full;

    private final AdminConnection admin;
    private final Session session;
    private final String name;
    private final List<String> queues = new ArrayList<>();

    Operator(AdminConnection admin, long seed, SplittableRandom random) throws JMSException {
        this.admin = admin;
        session = admin.createSession(Session.SESSION_TRANSACTED);
        name = "in-" + seed;
        if (random.nextInt(4) == 0) {
            admin.administer(AdminVerb.TOPIC_CREATE, Map.of("name", name, "max-deliveries", "100"));
            input = session.createTopic(name);
            consume(session, null).close();
        } else {
            input = create(name, 1);
        }
        outputs = List.of(create("out-" + seed, 1), create(seed + "-out", 1 + random.nextInt(2)));
        recreated = session.createQueue("recreated-" + seed);
        full = session.createQueue("full");
        MessageProducer producer = session.createProducer(input);
        for (int number = 0; number < INPUT_COUNT; number++) {
            producer.send(message(session, number, random.nextInt(12) == 0));
        }
        session.commit();
    }

    /** A large message is sent and fetched in chunks. */
    static Message message(Session session, int number, boolean large) throws JMSException {
        BytesMessage message = session.createBytesMessage();
        message.setIntProperty("number", number);
        if (large) {
            message.setObjectProperty("JMS_CORDUROY_InputStream", new ByteArrayInputStream(new byte[2_000]));
        }
        return message;
    }

    private Queue create(String queue, int partitions) throws JMSException {
        admin.administer(
                AdminVerb.QUEUE_CREATE,
                Map.of("name", queue, "max-deliveries", "100", "partitions", String.valueOf(partitions)));
        queues.add(queue);
        return session.createQueue(queue);
    }

    MessageConsumer consume(Session on, @Nullable String selector) throws JMSException {
        return input instanceof Topic topic
                ? on.createSharedDurableConsumer(topic, name, selector)
                : on.createConsumer(input, selector);
    }

    void recreate(int partitions) throws JMSException {
        if (queues.remove(recreated.getQueueName())) {
            delete(AdminVerb.QUEUE_DELETE, recreated.getQueueName());
        }
        create(recreated.getQueueName(), partitions);
    }

    void checkNoConsumers() throws JMSException {
        AdminVerb verb = input instanceof Topic ? AdminVerb.TOPIC_STAT : AdminVerb.QUEUE_STAT;
        assertThat(admin.administer(verb, Map.of("name", name)).get(0).get("consumers"))
                .as("leaked consumers")
                .isEqualTo("0");
    }

    void check(Model model) throws JMSException {
        for (Queue queue : outputs) {
            drain(session.createConsumer(queue), 0, model, Model.OUTPUT);
        }
        drain(consume(session, null), model.availableCount(), model, Model.INPUT);
        model.check();
        session.commit();
    }

    private static void drain(MessageConsumer consumer, int expectedCount, Model model, String producer)
            throws JMSException {
        for (int count = 0; ; count++) {
            Message next = count < expectedCount ? consumer.receive(WAIT_MS) : consumer.receiveNoWait();
            if (next == null) {
                return;
            }
            model.onDrained(producer, next);
        }
    }

    private void delete(AdminVerb verb, String destination) throws JMSException {
        admin.administer(verb, Map.of("name", destination, "force", "true"));
    }

    @Override
    public void close() throws JMSException {
        session.close();
        for (String queue : queues) {
            delete(AdminVerb.QUEUE_DELETE, queue);
        }
        if (input instanceof Topic) {
            delete(AdminVerb.TOPIC_DELETE, name);
        }
    }
}
