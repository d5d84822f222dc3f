package io.corduroy.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.AdminVerb;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import jakarta.jms.StreamMessage;
import java.nio.file.Path;
import java.util.Map;
import java.util.Random;

/** A release's export of a queue with every type of message, which this build imports. Does nothing for the first release. */
record ExportWorkload(Release release, Path file) {
    private static final long TIMEOUT_MS = 60_000;
    private static final long DAY_MS = 24 * 3_600_000;

    private boolean applies() {
        return release.level() >= 2;
    }

    private boolean exportsDelayed() {
        return release.level() >= 6;
    }

    void write(String url) throws Exception {
        if (!applies()) {
            return;
        }
        try (JMSContext context = release.build().client(url).createContext()) {
            Queue queue = context.createQueue("exported");
            context.createProducer()
                    .setPriority(7)
                    .setTimeToLive(DAY_MS)
                    .setJMSCorrelationID("order")
                    .setJMSReplyTo(context.createQueue("replies"))
                    .setJMSType("rush")
                    .setProperty("JMSXGroupID", "group")
                    .setProperty("count", (short) 3)
                    .setProperty("price", 1.5f)
                    .send(queue, "caf\u00e9");
            context.createProducer().send(queue, largeBody()).send(queue, Map.of("amount", 7L));
            context.createProducer().send(queue, 42L);
            StreamMessage stream = context.createStreamMessage();
            stream.writeChar('x');
            context.createProducer().send(queue, stream);
            if (exportsDelayed()) {
                context.createProducer().setDeliveryDelay(DAY_MS).send(queue, "tomorrow");
            }
        }
        release.build()
                .corduroy("message", "export", "exported", file.toString(), "--url", url)
                .succeeded();
    }

    void check(String url) throws Exception {
        if (!applies()) {
            return;
        }
        Build current = Build.current();
        current.corduroy("message", "import", "imported", file.toString(), "--url", url)
                .succeeded();
        try (Admin admin = new Admin(current, url);
                JMSContext context = current.client(url).createContext()) {
            JMSConsumer consumer = context.createConsumer(context.createQueue("imported"));
            Message text = consumer.receive(TIMEOUT_MS);
            assertThat(text.getBody(String.class)).isEqualTo("caf\u00e9");
            assertThat(text.getJMSPriority()).isEqualTo(7);
            assertThat(text.getJMSExpiration()).isPositive();
            assertThat(text.getJMSCorrelationID()).isEqualTo("order");
            assertThat(text.getJMSReplyTo()).isEqualTo(context.createQueue("replies"));
            assertThat(text.getJMSType()).isEqualTo("rush");
            assertThat(text.getObjectProperty("JMSXGroupID")).isEqualTo("group");
            assertThat(text.getObjectProperty("count")).isEqualTo((short) 3);
            assertThat(text.getObjectProperty("price")).isEqualTo(1.5f);
            assertThat(consumer.receiveBody(byte[].class, TIMEOUT_MS)).isEqualTo(largeBody());
            assertThat(consumer.receive(TIMEOUT_MS).getBody(Object.class)).isEqualTo(Map.of("amount", 7L));
            assertThat(consumer.receiveBody(Long.class, TIMEOUT_MS)).isEqualTo(42L);
            assertThat(((StreamMessage) consumer.receive(TIMEOUT_MS)).readObject())
                    .isEqualTo('x');
            assertThat(consumer.receiveNoWait()).isNull();
            if (exportsDelayed()) {
                admin.ask(AdminVerb.MESSAGE_DELIVER, Map.of("name", "imported"));
                assertThat(consumer.receiveBody(String.class, TIMEOUT_MS)).isEqualTo("tomorrow");
            }
        }
    }

    private static byte[] largeBody() {
        byte[] body = new byte[3_000_000];
        new Random(1).nextBytes(body);
        return body;
    }
}
