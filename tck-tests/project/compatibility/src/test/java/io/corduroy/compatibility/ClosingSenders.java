package io.corduroy.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.Await;
import io.corduroy.protocol.AdminVerb;
import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSProducer;
import jakarta.jms.Queue;
import java.util.Map;

/** Clients that close while a limit holds up sends that have returned already. The server has to store them all. */
final class ClosingSenders {
    private static final int RATE = 100;

    private ClosingSenders() {}

    static void closeAtFullQueue(Build client, String url, String queue) throws Exception {
        try (Admin admin = new Admin(client, url)) {
            admin.ask(AdminVerb.QUEUE_CREATE, Map.of("name", queue, "max-messages", "10", "overflow", "block"));
            try (JMSContext context =
                    client.client(url + "?closeTimeoutMs=6000").createContext()) {
                send(context, queue, 100);
                Await.until(
                        "the sender is blocked",
                        () -> admin.metric(AdminVerb.QUEUE_STAT, queue, "blocked-producers") > 0);
            }

            assertThat(admin.metric(AdminVerb.QUEUE_STAT, queue, "messages")).isEqualTo(100);
        }
    }

    /**
     * Enables authorization. The limit comes after the login, so the client has its whole send window, and its sends take longer than
     * its {@code closeTimeoutMs}.
     */
    static void closeUnderRateLimit(Build client, String url, Admin admin, String user, String password)
            throws Exception {
        String queue = "rate-limited";
        admin.ask(AdminVerb.ACL_GRANT, Map.of("principal", "user:*", "rights", "admin"));
        admin.ask(AdminVerb.ACL_ENABLE, Map.of());
        try (JMSContext context = client.client(url + "?closeTimeoutMs=2500").createContext(user, password)) {
            send(context, queue, 1);
            admin.ask(AdminVerb.ACL_LIMIT, Map.of("principal", "user:" + user, "rate", Integer.toString(RATE)));
            send(context, queue, 5 * RATE);
            assertThat(admin.metric(AdminVerb.QUEUE_STAT, queue, "messages"))
                    .as("the messages that have passed the limit before the close")
                    .isLessThan(5 * RATE);
        }

        assertThat(admin.metric(AdminVerb.QUEUE_STAT, queue, "messages")).isEqualTo(1 + 5 * RATE);
    }

    private static void send(JMSContext context, String queue, int count) {
        JMSProducer producer = context.createProducer().setDeliveryMode(DeliveryMode.NON_PERSISTENT);
        Queue destination = context.createQueue(queue);
        for (int number = 0; number < count; number++) {
            producer.send(destination, new byte[10_000]);
        }
    }
}
