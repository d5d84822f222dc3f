package io.corduroy.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.Await;
import io.corduroy.protocol.AdminVerb;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.Message;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Leaves what cluster level 7 added to bindings: a replaced selector, and a stream's messages that keep their order in a queue
 * whatever their priority. The stream has a partition on every log, so most messages reach the queue from another one.
 */
record BindingWorkload(String name) {
    private static final long TIMEOUT_MS = 60_000;
    private static final int GROUPS = 8;
    private static final int ROUNDS = 4;

    void write(Build client, String url) throws Exception {
        try (Admin admin = new Admin(client, url);
                JMSContext context = client.client(url).createContext()) {
            admin.ask(AdminVerb.TOPIC_CREATE, Map.of("name", stream(), "stream", "true", "partitions", "3"));
            admin.ask(AdminVerb.QUEUE_CREATE, Map.of("name", queue()));
            admin.ask(AdminVerb.TOPIC_BIND, Map.of("topic", stream(), "queue", queue(), "selector", "region = 'EU'"));
            publish(context, 0, "EU", "US");
            admin.ask(
                    AdminVerb.TOPIC_BIND,
                    Map.of("topic", stream(), "queue", queue(), "selector", "region = 'US'", "replace", "true"));
            for (int round = 1; round < ROUNDS - 1; round++) {
                publish(context, round, "US", "EU");
            }
            awaitRounds(admin, ROUNDS - 1);
        }
    }

    void check(Build client, String url) throws Exception {
        try (Admin admin = new Admin(client, url);
                JMSContext context = client.client(url).createContext()) {
            assertThat(admin.ask(AdminVerb.TOPIC_BINDINGS, Map.of("queue", queue())))
                    .extracting(row -> row.get("selector"))
                    .containsExactly("region = 'US'");
            publish(context, ROUNDS - 1, "US", "EU");
            awaitRounds(admin, ROUNDS);

            JMSConsumer consumer = context.createConsumer(context.createQueue(queue()));
            int[] next = IntStream.range(0, GROUPS).toArray();
            for (int count = 0; count < ROUNDS * GROUPS; count++) {
                Message message = consumer.receive(TIMEOUT_MS);
                assertThat(message).as("message %d", count).isNotNull();
                int number = message.getBody(Integer.class);
                assertThat(number).isEqualTo(next[number % GROUPS]);
                assertThat(message.getJMSPriority()).isEqualTo(priorityOf(number / GROUPS));
                assertThat(message.getStringProperty("region")).isEqualTo(number < GROUPS ? "EU" : "US");
                next[number % GROUPS] += GROUPS;
            }
            assertThat(consumer.receiveNoWait()).isNull();
        }
    }

    private void publish(JMSContext context, int round, String selected, String other) {
        for (int group = 0; group < GROUPS; group++) {
            for (String region : new String[] {other, selected}) {
                context.createProducer()
                        .setPriority(priorityOf(round))
                        .setProperty("JMSXGroupID", "g" + group)
                        .setProperty("region", region)
                        .send(context.createTopic(stream()), round * GROUPS + group);
            }
        }
    }

    /** Priorities rise, so a queue that went by them would reverse the rounds. */
    private static int priorityOf(int round) {
        return 3 * round;
    }

    private void awaitRounds(Admin admin, int rounds) throws Exception {
        Await.until(
                rounds + " rounds are in " + queue(),
                () -> admin.metric(AdminVerb.QUEUE_STAT, queue(), "messages") >= (long) rounds * GROUPS);
    }

    private String stream() {
        return name + "-shipments";
    }

    private String queue() {
        return name + "-customs";
    }
}
