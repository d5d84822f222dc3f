package io.corduroy.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Leaves the state that cluster level 2 added: a stream with a group, a wildcard subscription and a virtual topic. */
final class RoutingWorkload {

    private static final int TOPICS = 4;
    private static final int MESSAGES = 12;
    private static final long TIMEOUT_MS = 60_000;

    private final String name;

    RoutingWorkload(String name) {
        this.name = name;
    }

    void write(Build client, String url) throws Exception {
        client.corduroy("stream", "create", name + "-stream", "--partitions", "2", "--url", url)
                .succeeded();
        try (JMSContext context = connect(client, url)) {
            subscribers(context).forEach(JMSConsumer::close);
            for (int number = 0; number < MESSAGES; number++) {
                String topic = "VirtualTopic." + name + "." + number % TOPICS;
                context.createProducer().send(context.createTopic(topic), number);
                context.createProducer()
                        .setProperty("JMSXGroupID", "g" + number % TOPICS)
                        .send(context.createTopic(name + "-stream"), number);
            }
        }
    }

    void check(Build client, String url) throws Exception {
        try (JMSContext context = connect(client, url)) {
            List<JMSConsumer> consumers = new ArrayList<>(subscribers(context));
            consumers.add(context.createConsumer(context.createTopic(name + "-stream?stream.start=earliest")));
            for (JMSConsumer consumer : consumers) {
                int[] next = IntStream.range(0, TOPICS).toArray();
                for (int count = 0; count < MESSAGES; count++) {
                    Message message = consumer.receive(TIMEOUT_MS);
                    assertThat(message)
                            .as("message %d of consumer %d", count, consumers.indexOf(consumer))
                            .isNotNull();
                    int number = message.getBody(Integer.class);
                    assertThat(number).isEqualTo(next[number % TOPICS]);
                    next[number % TOPICS] += TOPICS;
                }
                assertThat(consumer.receiveNoWait()).isNull();
            }
        }
    }

    private List<JMSConsumer> subscribers(JMSContext context) {
        return List.of(
                context.createSharedDurableConsumer(context.createTopic(name + "-stream"), name + "-group"),
                context.createSharedDurableConsumer(context.createTopic("VirtualTopic." + name + ".*"), name + "-all"),
                context.createConsumer(context.createQueue("Consumer.A.VirtualTopic." + name + ".*")));
    }

    private static JMSContext connect(Build client, String url) throws Exception {
        return client.client(url + "?routing=true").createContext();
    }
}
