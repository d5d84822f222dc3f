package io.corduroy.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.AdminVerb;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Leaves what cluster level 6 added: delayed messages that an operator has purged, moved or delivered early. */
record DelayedWorkload(String name) {
    private static final long TIMEOUT_MS = 60_000;
    private static final long DELAY_MS = 24 * 3_600_000;
    private static final List<String> FATES = List.of("purged", "moved", "delivered", "kept");

    void write(Build client, String url) throws Exception {
        try (JMSContext context = client.client(url).createContext(JMSContext.SESSION_TRANSACTED)) {
            for (int number = 1; number <= 2; number++) {
                for (String fate : FATES) {
                    context.createProducer()
                            .setDeliveryDelay(DELAY_MS + number * 60_000L)
                            .setProperty("fate", fate)
                            .send(context.createQueue(source()), fate + " " + number);
                }
            }
            context.commit();
        }
        try (Admin admin = new Admin(client, url)) {
            admin.ask(AdminVerb.QUEUE_CREATE, Map.of("name", target()));
            admin.ask(
                    AdminVerb.MESSAGE_PURGE, Map.of("name", source(), "delayed", "true", "selector", "fate='purged'"));
            admin.ask(
                    AdminVerb.MESSAGE_MOVE,
                    Map.of("from", source(), "to", target(), "delayed", "true", "selector", "fate='moved'"));
            admin.ask(AdminVerb.MESSAGE_DELIVER, Map.of("name", source(), "selector", "fate='delivered'"));
        }
    }

    void check(Build client, String url) throws Exception {
        try (Admin admin = new Admin(client, url);
                JMSContext context = client.client(url).createContext()) {
            JMSConsumer source = context.createConsumer(context.createQueue(source()));
            JMSConsumer target = context.createConsumer(context.createQueue(target()));
            assertThat(twoAndNoMore(source)).containsExactly("delivered 1", "delivered 2");
            assertThat(target.receiveNoWait()).isNull();

            admin.ask(AdminVerb.MESSAGE_DELIVER, Map.of("name", source()));
            admin.ask(AdminVerb.MESSAGE_DELIVER, Map.of("name", target()));

            assertThat(twoAndNoMore(source)).containsExactly("kept 1", "kept 2");
            assertThat(twoAndNoMore(target)).containsExactly("moved 1", "moved 2");
        }
    }

    private static List<String> twoAndNoMore(JMSConsumer consumer) {
        List<String> texts = new ArrayList<>();
        while (texts.size() < 2) {
            texts.add(consumer.receiveBody(String.class, TIMEOUT_MS));
        }
        assertThat(consumer.receiveNoWait()).isNull();
        return texts;
    }

    private String source() {
        return name + "-reminders";
    }

    private String target() {
        return name + "-held";
    }
}
