package io.corduroy.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.Await;
import io.corduroy.protocol.AdminVerb;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Leaves committed and delayed messages on a topic with 40 selective subscriptions. From cluster level 7 and 32 subscriptions, each
 * replica decides by itself who gets such a message, so replicas of different releases have to agree. Some selectors are looked up by
 * value, some are evaluated, and some cost more than a batch may spend.
 */
record SelectorsWorkload(String name) {
    private static final long TIMEOUT_MS = 60_000;
    private static final int SUBSCRIPTIONS = 40;
    private static final int SHOPS = 24;
    private static final long DELAY_MS = 200;

    /** Makes searches costly, and keeps a record below the 128 bytes per subscription up to which it is copied to its commit. */
    private static final String FILLER = "-".repeat(4_000);

    private static final int SEARCHES = 30;

    private record Interest(String selector, IntPredicate wants) {}

    void write(Build client, String url) throws Exception {
        try (JMSContext context = client.client(url).createContext(JMSContext.SESSION_TRANSACTED)) {
            IntStream.range(0, SUBSCRIPTIONS)
                    .forEach(subscription -> subscribe(context, subscription).close());
        }
        publish(client, url, 0);
    }

    /** Publishes as much again, and consumes everything. */
    void check(Build client, String url) throws Exception {
        publish(client, url, 2 * SHOPS);
        try (Admin admin = new Admin(client, url);
                JMSContext context = client.client(url).createContext(JMSContext.SESSION_TRANSACTED)) {
            for (int subscription = 0; subscription < SUBSCRIPTIONS; subscription++) {
                Interest interest = interestOf(subscription);
                List<Integer> wanted = IntStream.range(0, 4 * SHOPS)
                        .filter(interest.wants())
                        .boxed()
                        .toList();
                JMSConsumer consumer = subscribe(context, subscription);
                List<Integer> received = new ArrayList<>();
                for (int count = 0; count < wanted.size(); count++) {
                    Integer number = consumer.receiveBody(Integer.class, TIMEOUT_MS);
                    assertThat(number).as("after %s of %s", received, wanted).isNotNull();
                    received.add(number);
                }
                assertThat(received).as("subscription %d", subscription).isEqualTo(wanted);
                assertThat(consumer.receiveNoWait()).isNull();
            }
            context.commit();

            Await.until(
                    "no subscription holds a message that its selector rejects",
                    () -> admin.ask(AdminVerb.SUBSCRIPTION_LIST, Map.of("topic", topic())).stream()
                                    .filter(row -> "0".equals(row.get("messages")))
                                    .count()
                            == SUBSCRIPTIONS);
        }
    }

    /** Commits a message for each shop, then sends each a delayed one and waits until those are due. */
    private void publish(Build client, String url, int first) throws Exception {
        try (Admin admin = new Admin(client, url);
                JMSContext transacted = client.client(url).createContext(JMSContext.SESSION_TRANSACTED);
                JMSContext plain = transacted.createContext(JMSContext.AUTO_ACKNOWLEDGE)) {
            IntStream.range(first, first + SHOPS).forEach(number -> send(transacted, number, 0));
            transacted.commit();
            IntStream.range(first + SHOPS, first + 2 * SHOPS).forEach(number -> send(plain, number, DELAY_MS));
            Await.until("the delays end", () -> admin.metric(AdminVerb.TOPIC_STAT, topic(), "delayed") == 0);
        }
    }

    private void send(JMSContext context, int number, long delayMs) {
        context.createProducer()
                .setDeliveryDelay(delayMs)
                .setProperty("shop", "s" + number % SHOPS)
                .setProperty("number", number)
                .setProperty("note", FILLER + "<" + number % SHOPS + ">")
                .send(context.createTopic(topic()), number);
    }

    private static Interest interestOf(int subscription) {
        int shop = subscription % SHOPS;
        return switch (subscription % 5) {
            case 0, 1 -> new Interest("shop = 's" + shop + "'", number -> number % SHOPS == shop);
            case 2 ->
                new Interest(
                        "shop IN ('s0', 's" + shop + "') AND number > 0",
                        number -> (number % SHOPS == 0 || number % SHOPS == shop) && number > 0);
            case 3 -> new Interest("number < " + subscription, number -> number < subscription);
            default ->
                new Interest(
                        IntStream.range(0, SEARCHES)
                                .mapToObj(search -> "note LIKE '%<" + (shop + search * SHOPS) + ">%'")
                                .collect(Collectors.joining(" OR ")),
                        number -> number % SHOPS == shop);
        };
    }

    private JMSConsumer subscribe(JMSContext context, int subscription) {
        return context.createSharedDurableConsumer(
                context.createTopic(topic()),
                topic() + "-" + subscription,
                interestOf(subscription).selector());
    }

    private String topic() {
        return name + "-shops";
    }
}
