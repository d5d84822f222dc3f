package io.corduroy.cli.protocols;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.AmqpClient.Delivery;
import io.corduroy.harness.Await;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.server.EmbeddedBroker;
import jakarta.jms.BytesMessage;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.TextMessage;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.apache.activemq.artemis.jms.client.ActiveMQJMSConnectionFactory;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.apache.qpid.protonj2.types.Binary;
import org.apache.qpid.protonj2.types.messaging.AmqpValue;
import org.apache.qpid.protonj2.types.messaging.ApplicationProperties;
import org.apache.qpid.protonj2.types.messaging.Data;
import org.apache.qpid.protonj2.types.messaging.Properties;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Every protocol to every other, against the table in docs/protocols.md. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class MixedProtocolsTest {
    private static final Pattern FIELD = Pattern.compile("(no |send |)`([^`:]+)(?:: )?([^`]*)`");
    private static final String ANY_PORT = "127.0.0.1:0";

    private final EmbeddedBroker broker;
    private final JmsEndpoint ours;
    private final JmsEndpoint classic;
    private final AmqpEndpoint amqp;
    private final Map<String, Endpoint> clients = new LinkedHashMap<>();

    MixedProtocolsTest() throws IOException, JMSException {
        broker = EmbeddedBroker.inMemory(Map.of(
                "openwire.address",
                ANY_PORT,
                "amqp.address",
                ANY_PORT,
                "stomp.address",
                ANY_PORT,
                "artemis.address",
                ANY_PORT,
                "kafka.address",
                ANY_PORT));
        clients.put("Kafka", new KafkaEndpoint(broker.kafkaAddress().orElseThrow()));
        ours = new JmsEndpoint(new CorduroyConnectionFactory(broker.url()));
        classic = new JmsEndpoint(new ActiveMQConnectionFactory(
                "tcp://" + broker.openWireAddress().orElseThrow()));
        amqp = new AmqpEndpoint(portOf(broker.amqpAddress()));
        clients.put("Corduroy", ours);
        clients.put("Classic", classic);
        clients.put(
                "Qpid",
                new JmsEndpoint(new JmsConnectionFactory(
                        "amqp://" + broker.amqpAddress().orElseThrow())));
        clients.put(
                "Core",
                new JmsEndpoint(new ActiveMQJMSConnectionFactory(
                        "tcp://" + broker.artemisAddress().orElseThrow())));
        clients.put("AMQP", amqp);
        clients.put("STOMP", new StompEndpoint(portOf(broker.stompAddress())));
    }

    @AfterAll
    void stop() throws IOException, JMSException {
        try (broker) {
            for (Endpoint client : clients.values()) {
                client.close();
            }
        }
    }

    @Test
    void messagesArriveAsTheManualSays() throws Exception {
        List<List<String>> table = Files.readAllLines(Path.of("../../docs/protocols.md")).stream()
                .dropWhile(line -> !line.equals("## Messages"))
                .filter(line -> line.startsWith("| "))
                .map(line -> List.of(line.split(" *\\| *", -1)))
                .toList();
        List<String> columns = table.get(0);
        List<String> wrong = new ArrayList<>();

        for (List<String> row : table.subList(1, table.size())) {
            for (var from : clients.entrySet()) {
                String sent = row.get(columns.indexOf(from.getValue().column()));
                if (sent.startsWith("→")) {
                    continue;
                }
                from.getValue().publish(toSend(sent));
                for (var to : clients.entrySet()) {
                    Map<String, String> received = to.getValue().next();
                    if (List.of(from.getKey(), to.getKey()).containsAll(List.of("AMQP", "Qpid"))) {
                        continue; // the broker converts nothing between these
                    }
                    if (!fieldsOf(row.get(columns.indexOf(to.getValue().column()))).stream()
                            .allMatch(field -> holds(field, received))) {
                        wrong.add(row.get(1) + " from " + from.getKey() + " to " + to.getKey() + ": " + received);
                    }
                }
            }
        }

        assertThat(table).hasSizeGreaterThan(10);
        assertThat(wrong).isEmpty();
    }

    @Test
    void producersAndAcknowledgmentsOfEveryProtocolAreListed() throws Exception {
        for (Endpoint from : clients.values()) {
            from.publish(Map.of());
            for (Endpoint to : clients.values()) {
                to.next();
            }
        }
        Map<String, Object> settings =
                Map.of("bootstrap.servers", broker.kafkaAddress().orElseThrow(), "group.id", "g");
        try (KafkaConsumer<String, String> member =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            for (int offset : List.of(1, 4)) {
                member.commitSync(Map.of(new TopicPartition(Endpoint.STREAM, 0), new OffsetAndMetadata(offset)));
            }
            AdminConnection admin = (AdminConnection) ours.connection;
            List<String> protocols = List.of("corduroy", "openwire", "amqp", "stomp", "artemis", "kafka");

            assertThat(admin.administer(AdminVerb.PRODUCER_LIST, Map.of("pattern", Endpoint.STREAM)))
                    .hasSize(clients.size())
                    .allMatch(row -> !"0".equals(row.get("sent"))
                            && !row.getOrDefault("peer", "").isEmpty())
                    .extracting(row -> row.get("protocol"))
                    .containsAll(protocols);
            Await.until(
                    "each protocol has acknowledged",
                    () -> admin.administer(AdminVerb.CONNECTION_LIST, Map.of()).stream()
                            .filter(row -> !"0".equals(row.get("acknowledged")))
                            .map(row -> row.get("protocol"))
                            .toList()
                            .containsAll(protocols));
            assertThat(admin.administer(AdminVerb.CONNECTION_RATES, Map.of())).hasSize(1);
        }
    }

    @Test
    void repliesReachTemporaryQueuesInAllDirections() throws Exception {
        for (var from : clients.entrySet()) {
            for (var to : clients.entrySet()) {
                if (from.getValue() instanceof Endpoint.WithQueues requester
                        && to.getValue() instanceof Endpoint.WithQueues service) {
                    String queue = from.getKey() + ".to." + to.getKey();

                    Object id = requester.request(queue);
                    service.serve(queue);

                    // Core's message IDs have 16 bytes, so its client cannot quote those of other protocols.
                    boolean mayDiffer = to.getKey().equals("Core") && requester != service;
                    assertThat(requester.reply())
                            .as(queue)
                            .startsWith(mayDiffer ? new Object[] {"pong"} : new Object[] {"pong", id});
                }
            }
        }
    }

    @Test
    void artemisClientGetsTheBodyOfAnAmqpMessageWholeAndItsCorrelationIdAsBytes() throws Exception {
        byte[] id = {-1, 0, 1};
        byte[] body = new byte[3 << 20];
        new Random(1).nextBytes(body);
        try (JMSContext qpid =
                new JmsConnectionFactory("amqp://" + broker.amqpAddress().orElseThrow()).createContext()) {
            BytesMessage sent = qpid.createBytesMessage();
            sent.writeBytes(body);
            sent.setJMSCorrelationIDAsBytes(id);
            qpid.createProducer().send(qpid.createQueue("whole"), sent);
        }

        Message received;
        try (var factory = new ActiveMQJMSConnectionFactory(
                        "tcp://" + broker.artemisAddress().orElseThrow());
                JMSContext core = factory.createContext()) {
            received = core.createConsumer(core.createQueue("whole")).receive(20_000);
        }

        assertThat(received.getJMSCorrelationIDAsBytes()).isEqualTo(id);
        assertThat(received.getBody(byte[].class)).isEqualTo(body);
    }

    @Test
    void aBinaryCorrelationIdCanBeReadAsBytesAndCopiedAsText() throws Exception {
        byte[] id = {-1, 0, 1};
        Properties request = new Properties().setCorrelationId(new Binary(id)).setReplyTo("binary.replies");

        amqp.send(request.setTo("topic://" + Endpoint.STREAM), new AmqpValue<>("ping"));
        for (var client : clients.entrySet()) {
            Map<String, String> fields = client.getValue().next();
            if (client.getKey().equals("Core")) { // it has either bytes or a text
                assertThat(fields).doesNotContainKey("JMSCorrelationID");
            } else {
                assertThat(fields)
                        .as(client.getKey())
                        .containsValue(client.getValue() == amqp ? new Binary(id).toString() : "ID:AMQP_BINARY:FF0001");
            }
        }
        amqp.send(request.setTo("binary"), new AmqpValue<>("ping"));
        amqp.send(request, new AmqpValue<>("ping"));
        ours.serve("binary");

        assertThat(ours.take("binary").getJMSCorrelationIDAsBytes()).isEqualTo(id);
        assertThat(amqp.take("binary.replies")
                        .section(Properties.class)
                        .orElseThrow()
                        .getCorrelationId())
                .isEqualTo(new Binary(id));
    }

    @Test
    void aMessageThatAJmsClientSendsAgainHasNothingStale() throws Exception {
        for (JmsEndpoint client : List.of(ours, classic)) {
            for (int size : List.of(3, 1_200_000)) {
                amqp.send(
                        new Properties().setTo("in").setMessageId("ID:old").setSubject("old"),
                        new ApplicationProperties(Map.of("old", 1)),
                        new AmqpValue<>("o".repeat(size)));
                TextMessage message = (TextMessage) client.take("in");

                client.send("out", message);
                assertThat(amqp.take("out").section(Properties.class).orElseThrow())
                        .extracting(Properties::getMessageId, Properties::getTo)
                        .containsExactly(message.getJMSMessageID(), "out")
                        .doesNotContain("ID:old");
                message.clearBody();
                message.clearProperties();
                message.setText("new");
                message.setIntProperty("new", 2);
                message.setJMSType("new");
                client.send("out", message);

                Delivery changed = amqp.take("out");
                assertThat(changed.show()).isEqualTo("new");
                assertThat(changed.section(Properties.class).orElseThrow().getSubject())
                        .isEqualTo("new");
                assertThat(changed.section(ApplicationProperties.class)
                                .orElseThrow()
                                .getValue())
                        .isEqualTo(Map.of("new", 2));
            }
        }
    }

    @Test
    void aStreamedBodyIsForwardedAsANewMessage() throws Exception {
        byte[] half = new byte[1 << 20];
        amqp.send(new Properties().setTo("large").setMessageId("ID:old"), new Data(half), new Data(half));
        Message message =
                ours.session.createConsumer(ours.session.createQueue("large")).receive(Endpoint.WAIT_MS);

        ours.send("large.out", message);

        Delivery forwarded = amqp.take("large.out");
        assertThat(forwarded.section(Properties.class).orElseThrow().getMessageId())
                .isNotEqualTo("ID:old");
        assertThat(forwarded.section(Data.class).orElseThrow().getValue()).hasSize(2 * half.length);
    }

    private static List<MatchResult> fieldsOf(String cell) {
        assertThat(cell).containsPattern(FIELD);
        return FIELD.matcher(cell).results().toList();
    }

    private static Map<String, String> toSend(String cell) {
        Map<String, String> fields = new HashMap<>();
        fieldsOf(cell).stream()
                .filter(field -> !field.group(1).equals("no "))
                .forEach(field -> fields.put(field.group(2), field.group(3)));
        return fields;
    }

    private static boolean holds(MatchResult field, Map<String, String> received) {
        String value = received.get(field.group(2));
        return switch (field.group(1)) {
            case "send " -> true;
            case "no " -> value == null;
            default ->
                value != null && (field.group(3).isEmpty() || field.group(3).equals(value));
        };
    }

    private static int portOf(Optional<String> address) {
        return URI.create("tcp://" + address.orElseThrow()).getPort();
    }
}
