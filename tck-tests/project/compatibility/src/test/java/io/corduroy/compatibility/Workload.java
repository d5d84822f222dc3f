package io.corduroy.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSProducer;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Leaves every kind of state on a broker with one client, and checks it with another. */
final class Workload {

    private static final int QUEUES = 6;
    private static final int MESSAGES = 20;
    private static final int CONSUMED = 5;
    private static final long TIMEOUT_MS = 60_000;

    private final String name;
    private final int level;

    /** Uses what the release supports. */
    Workload(String name, Release release) {
        this.name = name;
        this.level = release.level();
    }

    void write(Build client, String url) throws Exception {
        if (level >= 2) {
            new RoutingWorkload(name).write(client, url);
        }
        if (level >= 5) {
            new AdministeredWorkload(name).write(client, url);
        }
        if (level >= 6) {
            new DelayedWorkload(name).write(client, url);
        }
        if (level >= 7) {
            new BindingWorkload(name).write(client, url);
            new SelectorsWorkload(name).write(client, url);
        }
        try (JMSContext context = client.client(url).createContext(JMSContext.SESSION_TRANSACTED)) {
            context.createSharedDurableConsumer(context.createTopic(name), name, "number >= " + CONSUMED)
                    .close();
            for (int number = 0; number < MESSAGES; number++) {
                JMSProducer producer = context.createProducer()
                        .setProperty("number", number)
                        .setProperty("JMSXGroupID", "g" + number % 3);
                producer.send(context.createTopic(name), "text " + number);
                for (int queue = 0; queue < QUEUES; queue++) {
                    producer.send(queue(context, queue), "text " + number);
                }
            }
            context.createProducer().send(queue(context, "large"), largeBody());
            context.createProducer().setDeliveryDelay(3_000).send(queue(context, "delayed"), "due");
            context.createProducer().setDeliveryDelay(3_600_000).send(queue(context, "delayed"), "not due");
            context.createProducer().setTimeToLive(3_600_000).send(queue(context, "retried"), "again");
            context.commit();
            for (int queue = 0; queue < QUEUES; queue++) {
                expectRange(context.createConsumer(queue(context, queue)), 0, CONSUMED);
            }
            context.commit();
            assertThat(context.createConsumer(queue(context, "retried")).receive(TIMEOUT_MS))
                    .isNotNull();
            context.createProducer().send(queue(context, 0), "rolled back");
            context.rollback();
        }
        new Branch(name).prepare(client, url, xa -> xa.createProducer().send(queue(xa, "prepared"), "in doubt"));
    }

    void check(Build client, String url) throws Exception {
        commitBranch(client, url);
        checkMessages(client, url);
    }

    void commitBranch(Build client, String url) throws Exception {
        new Branch(name).commit(client, url);
    }

    void checkMessages(Build client, String url) throws Exception {
        if (level >= 2) {
            new RoutingWorkload(name).check(client, url);
        }
        if (level >= 5) {
            new AdministeredWorkload(name).check(client, url);
        }
        if (level >= 6) {
            new DelayedWorkload(name).check(client, url);
        }
        if (level >= 7) {
            new BindingWorkload(name).check(client, url);
            new SelectorsWorkload(name).check(client, url);
        }
        try (JMSContext context = client.client(url).createContext()) {
            List<JMSConsumer> consumers = new ArrayList<>();
            consumers.add(
                    context.createSharedDurableConsumer(context.createTopic(name), name, "number >= " + CONSUMED));
            for (int queue = 0; queue < QUEUES; queue++) {
                consumers.add(context.createConsumer(queue(context, queue)));
            }
            for (JMSConsumer consumer : consumers) {
                expectRange(consumer, CONSUMED, MESSAGES);
                assertThat(consumer.receiveNoWait()).isNull();
            }
            assertThat(only(context, "large").getBody(byte[].class)).isEqualTo(largeBody());
            assertThat(only(context, "delayed").getBody(String.class)).isEqualTo("due");
            assertThat(only(context, "prepared").getBody(String.class)).isEqualTo("in doubt");
            // A released broker raises the count again when it restarts.
            assertThat(only(context, "retried").getIntProperty("JMSXDeliveryCount"))
                    .isGreaterThanOrEqualTo(2);
        }
    }

    private Message only(JMSContext context, String queue) {
        JMSConsumer consumer = context.createConsumer(queue(context, queue));
        Message message = consumer.receive(TIMEOUT_MS);
        assertThat(message).as(queue).isNotNull();
        assertThat(consumer.receiveNoWait()).as(queue).isNull();
        return message;
    }

    private static void expectRange(JMSConsumer consumer, int first, int end) {
        for (int number = first; number < end; number++) {
            assertThat(consumer.receiveBody(String.class, TIMEOUT_MS)).isEqualTo("text " + number);
        }
    }

    private Queue queue(JMSContext context, Object suffix) {
        return context.createQueue(name + "." + suffix);
    }

    private static byte[] largeBody() {
        byte[] body = new byte[3_000_000];
        new Random(1).nextBytes(body);
        return body;
    }
}
