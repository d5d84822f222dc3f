package io.corduroy.cli.protocols;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.Await;
import io.corduroy.harness.StompClient;
import io.corduroy.server.EmbeddedBroker;
import io.corduroy.transport.LocalPorts;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.activemq.artemis.jms.client.ActiveMQJMSConnectionFactory;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A send, a receive and a transaction through each listener. The listeners' own tests are too slow for {@code mvn verify}. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class EveryListenerTest {
    private static final String ANY_PORT = "127.0.0.1:0";

    private final int httpPort = LocalPorts.reserve();
    private final EmbeddedBroker broker;

    EveryListenerTest() throws IOException {
        broker = EmbeddedBroker.inMemory(Map.of(
                "artemis.address", ANY_PORT,
                "openwire.address", ANY_PORT,
                "amqp.address", ANY_PORT,
                "websocket.address", ANY_PORT,
                "stomp.address", ANY_PORT,
                "http.address", "127.0.0.1:" + httpPort,
                "kafka.address", ANY_PORT));
    }

    @AfterAll
    void stop() {
        broker.close();
    }

    private ConnectionFactory factoryFor(String listener) {
        return switch (listener) {
            case "artemis" ->
                new ActiveMQJMSConnectionFactory(
                        "tcp://" + broker.artemisAddress().orElseThrow());
            case "openwire" ->
                new org.apache.activemq.ActiveMQConnectionFactory(
                        "tcp://" + broker.openWireAddress().orElseThrow());
            case "amqp" ->
                new JmsConnectionFactory("amqp://" + broker.amqpAddress().orElseThrow());
            case "websocket" ->
                new JmsConnectionFactory("amqpws://" + broker.webSocketAddress().orElseThrow());
            default -> new CorduroyConnectionFactory(broker.url());
        };
    }

    @ParameterizedTest
    @ValueSource(strings = {"corduroy", "artemis", "openwire", "amqp", "websocket"})
    void aJmsClientCommitsAndRollsBack(String listener) throws Exception {
        try (Connection connection = factoryFor(listener).createConnection()) {
            connection.start();
            Session session = connection.createSession(true, Session.SESSION_TRANSACTED);
            MessageProducer producer = session.createProducer(session.createQueue(listener));
            producer.send(session.createTextMessage("rolled back"));
            session.rollback();
            producer.send(session.createTextMessage("committed"));
            session.commit();

            MessageConsumer consumer = session.createConsumer(session.createQueue(listener));
            Message received = consumer.receive(Await.LIMIT_MS);

            assertThat(received.getBody(String.class)).isEqualTo("committed");
            session.commit();
        }
    }

    @Test
    void aStompClientCommitsAndAborts() throws IOException {
        int port = URI.create("tcp://" + broker.stompAddress().orElseThrow()).getPort();
        try (StompClient client = new StompClient(port).connect("1.2")) {
            for (String end : List.of("ABORT", "COMMIT")) {
                client.request("BEGIN", "transaction:" + end);
                client.send("/queue/stomp", end, "transaction:" + end);
                client.request(end, "transaction:" + end);
            }

            client.subscribe("/queue/stomp");

            assertThat(client.receive().text()).isEqualTo("COMMIT");
        }
    }

    @Test
    void anHttpClientSendsAndBrowses() throws Exception {
        post("queue/create", "{\"name\": \"http\"}");

        post("message/send", "{\"name\": \"http\", \"text\": \"hello\"}");

        assertThat(post("message/browse", "{\"name\": \"http\"}")).contains("hello");
    }

    private String post(String operation, String json) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + httpPort + "/api/v1/" + operation))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(json))
                .build();
        HttpResponse<String> response = HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return response.body();
    }

    @Test
    void aKafkaClientCommitsAndAborts() throws Exception {
        String address = broker.kafkaAddress().orElseThrow();
        try (var producer = new KafkaProducer<>(
                        Map.of("bootstrap.servers", address, "transactional.id", "quick"),
                        new StringSerializer(),
                        new StringSerializer());
                var consumer = new KafkaConsumer<>(
                        Map.of("bootstrap.servers", address, "isolation.level", "read_committed"),
                        new StringDeserializer(),
                        new StringDeserializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("kafka", "aborted")).get();
            producer.abortTransaction();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("kafka", "committed")).get();
            producer.commitTransaction();

            TopicPartition partition = new TopicPartition("kafka", 0);
            consumer.assign(List.of(partition));
            consumer.seek(partition, 0);
            List<String> values = new ArrayList<>();
            Await.until("a record has arrived", () -> {
                consumer.poll(Duration.ofMillis(100)).forEach(each -> values.add(each.value()));
                return !values.isEmpty();
            });

            assertThat(values).containsExactly("committed");
        }
    }
}
