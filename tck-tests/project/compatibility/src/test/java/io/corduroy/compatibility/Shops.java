package io.corduroy.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.AdminVerb;
import jakarta.jms.BytesMessage;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Topic;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** A topic with many durable subscriptions. It knows what each of them has yet to receive. */
final class Shops {
    static final int OFFLINE = 10;

    private static final int LARGE_BYTES = 1_500_000;
    private static final long WAIT_MS = 300_000;

    private final List<List<Integer>> owed = new ArrayList<>();
    private final int size;
    private Build client;
    private int published;

    Shops(int size, Build client) {
        this.size = size;
        this.client = client;
    }

    void use(Build newer) {
        client = newer;
    }

    private JMSContext connect(String url) throws Exception {
        return client.client(url).createContext(JMSContext.SESSION_TRANSACTED);
    }

    private static JMSConsumer open(JMSContext context, int shop) {
        return context.createSharedDurableConsumer(context.createTopic("prices"), "shop" + shop);
    }

    /** Every twentieth message is a large one. */
    private static byte[] body(int number) {
        byte[] bytes = new byte[number % 20 == 7 ? LARGE_BYTES : 10];
        new Random(number).nextBytes(bytes);
        return bytes;
    }

    /** Creates the subscriptions and publishes. All but the ten newest consume. */
    void begin(String url) throws Exception {
        try (JMSContext context = connect(url)) {
            for (int shop = 0; shop < size; shop++) {
                open(context, shop).close();
                owed.add(new ArrayList<>());
            }
        }
        publish(url, 20);
        receiveAll(url, 0, size - OFFLINE);
    }

    void publish(String url, int count) throws Exception {
        try (JMSContext context = connect(url)) {
            Topic topic = context.createTopic("prices");
            List<Integer> numbers =
                    IntStream.range(published, published + count).boxed().toList();
            numbers.forEach(number ->
                    context.createProducer().setProperty("number", number).send(topic, body(number)));
            context.commit();
            owed.forEach(each -> each.addAll(numbers));
            published += count;
        }
    }

    /** Deletes the newest subscription. */
    void unsubscribeNewest(String url) throws Exception {
        try (JMSContext context = connect(url)) {
            context.unsubscribe("shop" + (owed.size() - 1));
            owed.remove(owed.size() - 1);
        }
    }

    /** Requires that the next messages of a shop are the newest ones, although it is owed older ones. */
    void receiveOnlyNewest(String url, int shop, int count) throws Exception {
        List<Integer> all = owed.get(shop);
        try (JMSContext context = connect(url)) {
            receive(context, shop, all.subList(all.size() - count, all.size()));
        }
    }

    /** Requires that the shops of a range get what they are owed, in order; returns whether each message was marked as redelivered. */
    List<Boolean> receiveAll(String url, int from, int end) throws Exception {
        List<Boolean> marks = new ArrayList<>();
        try (JMSContext context = connect(url)) {
            for (int shop = from; shop < Math.min(end, owed.size()); shop++) {
                marks.addAll(receive(context, shop, owed.get(shop)));
            }
        }
        return marks;
    }

    private List<Boolean> receive(JMSContext context, int shop, List<Integer> expected) throws JMSException {
        List<Boolean> marks = new ArrayList<>();
        try (JMSConsumer consumer = open(context, shop)) {
            for (int number : expected) {
                Message message = consumer.receive(WAIT_MS);
                assertThat(message).as("message %d of shop %d", number, shop).isInstanceOf(BytesMessage.class);
                assertThat(message.getIntProperty("number"))
                        .as("next message of shop %d", shop)
                        .isEqualTo(number);
                if (shop >= size - OFFLINE) {
                    assertThat(message.getBody(byte[].class)).isEqualTo(body(number));
                }
                marks.add(message.getJMSRedelivered());
            }
            context.commit();
        }
        expected.clear();
        return marks;
    }

    /** Requires that each subscription's depth is what it is owed. */
    void checkDepths(String url) throws Exception {
        Map<String, String> expected = new TreeMap<>();
        for (int shop = 0; shop < owed.size(); shop++) {
            expected.put("shop" + shop, String.valueOf(owed.get(shop).size()));
        }
        Map<String, String> found = new TreeMap<>();
        try (Admin admin = new Admin(client, url)) {
            admin.ask(AdminVerb.SUBSCRIPTION_LIST, Map.of())
                    .forEach(row -> found.put(row.get("subscription"), row.get("messages")));
        }
        assertThat(found).isEqualTo(expected);
    }
}
