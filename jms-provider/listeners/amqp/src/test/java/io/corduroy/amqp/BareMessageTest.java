package io.corduroy.amqp;

import static io.corduroy.harness.AmqpClient.encode;
import static io.corduroy.harness.AmqpClient.receiver;
import static io.corduroy.harness.AmqpClient.sender;
import static io.corduroy.harness.AmqpClient.settled;
import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.AdminConnection;
import io.corduroy.harness.AmqpClient;
import io.corduroy.harness.AmqpClient.Delivery;
import io.corduroy.protocol.AdminVerb;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.qpid.protonj2.types.Symbol;
import org.apache.qpid.protonj2.types.UnsignedInteger;
import org.apache.qpid.protonj2.types.messaging.Accepted;
import org.apache.qpid.protonj2.types.messaging.AmqpValue;
import org.apache.qpid.protonj2.types.messaging.ApplicationProperties;
import org.apache.qpid.protonj2.types.messaging.Data;
import org.apache.qpid.protonj2.types.messaging.Footer;
import org.apache.qpid.protonj2.types.messaging.Header;
import org.apache.qpid.protonj2.types.messaging.MessageAnnotations;
import org.apache.qpid.protonj2.types.messaging.Properties;
import org.apache.qpid.protonj2.types.messaging.Rejected;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The bare message keeps its bytes on every way through the broker. */
@Tag("slow")
class BareMessageTest extends ListenerFixture {
    private static final MessageAnnotations OWN =
            new MessageAnnotations(Map.of(Symbol.valueOf("x-opt-own"), List.of(1)));

    private final byte[] bare = encode(
            new Properties().setMessageId(new UUID(1, 2)).setTo("elsewhere"),
            new ApplicationProperties(Map.of("_AMQ_DUPL_ID", "d", "JMSXUserID", "unchecked")),
            new AmqpValue<>(Map.of(Symbol.valueOf("n"), UnsignedInteger.ONE)),
            new Footer(Map.of(Symbol.valueOf("x-opt-sum"), 1)));

    @Test
    void aDeadLetterCanBeSentBackDespiteItsDuplicateId() throws Exception {
        createQueue(Map.of("dead-letter-queue", queue + ".dead"));
        publish(queue, OWN, bare);
        AmqpClient consumer = consumer(queue);
        consumer.send(settled(consumer.receive(), new Rejected()));

        Delivery dead = consumer(queue + ".dead").receive();
        AmqpClient producer = attached(sender(0, queue));
        producer.ask(producer.transfer(0), dead.bytes().asByteArray());
        send(queue, "later");

        assertBare(dead, bare);
        assertThat(annotations(dead))
                .containsEntry("x-opt-own", List.of(1))
                .containsEntry("x-opt-original-destination", "queue://" + queue);
        assertBare(consumer.receive(), bare);
    }

    @Test
    void anExpiredMessageLosesOnlyItsExpiry() throws Exception {
        createQueue(Map.of("expiry-queue", queue + ".old"));
        Properties properties = new Properties().setSubject("s").setCreationTime(5);

        publish(queue, properties.copy().setAbsoluteExpiryTime(1_000), new AmqpValue<>(1));
        consumer(queue);

        Delivery expired = consumer(queue + ".old").receive();
        assertBare(expired, encode(properties, new AmqpValue<>(1)));
        assertThat(expired.section(Header.class).orElseThrow().hasTimeToLive()).isFalse();
        assertThat(annotations(expired)).containsEntry("x-opt-move-reason", "EXPIRED");
    }

    @Test
    void aLiveMessageKeepsItsExpiry() throws Exception {
        for (long expiryMs : List.of(System.currentTimeMillis() + 3_600_000, Long.MAX_VALUE)) {
            byte[] sent = encode(new Properties().setAbsoluteExpiryTime(expiryMs), new AmqpValue<>(1));

            publish(queue + expiryMs, sent);

            assertBare(consumer(queue + expiryMs).receive(), sent);
        }
    }

    @Test
    void aMovedMessage() throws Exception {
        createQueue(Map.of());
        publish(queue + ".from", bare);

        administer(AdminVerb.MESSAGE_MOVE, Map.of("from", queue + ".from", "to", queue));

        assertBare(consumer(queue).receive(), bare);
    }

    @Test
    void copiesForAVirtualTopicAndAWildcard() throws Exception {
        AmqpClient virtual = consumer("Consumer.A.VirtualTopic." + queue);
        AmqpClient wildcard = consumer("topic://VirtualTopic.>");

        publish("topic://VirtualTopic." + queue, bare);

        assertBare(virtual.receive(), bare);
        assertBare(wildcard.receive(), bare);
    }

    @Test
    void aStreamAddsThePosition() throws Exception {
        administer(AdminVerb.TOPIC_CREATE, Map.of("name", queue, "stream", "true"));
        AmqpClient subscriber = consumer("topic://" + queue);

        publish("topic://" + queue, new MessageAnnotations(Map.of(Symbol.valueOf("x-opt-offset"), 9L)), bare);

        Delivery read = subscriber.receive();
        assertBare(read, bare);
        assertThat(annotations(read)).isEqualTo(Map.of("x-opt-partition", 0, "x-opt-offset", 0L));
    }

    @Test
    void chunkedBodiesAlsoAsDeadLetters() throws Exception {
        createQueue(Map.of("dead-letter-queue", queue + ".dead"));
        AmqpClient consumer = consumer(queue);
        AmqpClient dead = consumer(queue + ".dead");
        byte[] bytes = new byte[1 << 20];
        new Random(1).nextBytes(bytes);
        String text = "é😀x".repeat(300_000);
        for (byte[] body : List.of(
                encode(new Data(bytes), new Data(bytes)),
                encode(new AmqpValue<>(text)),
                encode(new AmqpValue<>(List.of(List.of(text)))),
                encode(new AmqpValue<>(
                        IntStream.range(0, 100_000).boxed().collect(Collectors.toMap(i -> "number " + i, i -> i)))))) {
            publish(queue, body);

            Delivery delivery = consumer.receive();
            consumer.send(settled(delivery, new Rejected()));

            assertBare(delivery, body);
            assertBare(dead.receive(), body);
        }
    }

    private void administer(AdminVerb verb, Map<String, String> arguments) throws JMSException {
        ((AdminConnection) ours()).administer(verb, arguments);
    }

    private void publish(String address, Object... sections) throws IOException {
        AmqpClient client = attached(sender(0, address));
        assertThat(client.ask(client.transfer(0), encode(new Header().setDurable(true), encode(sections))))
                .isInstanceOf(Accepted.class);
    }

    private AmqpClient consumer(String address) throws IOException {
        AmqpClient client = attached(receiver(0, address));
        client.send(client.flow(0, 10));
        return client;
    }

    private static void assertBare(Delivery delivery, byte[] expected) {
        byte[] all = delivery.bytes().asByteArray();
        assertThat(Arrays.copyOfRange(all, Math.max(0, all.length - expected.length), all.length))
                .isEqualTo(expected);
    }

    private static Map<String, Object> annotations(Delivery delivery) {
        Map<String, Object> all = new HashMap<>();
        delivery.section(MessageAnnotations.class)
                .orElseThrow()
                .getValue()
                .forEach((key, value) -> all.put(key.toString(), value));
        return all;
    }
}
