package io.corduroy.cli.protocols;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.StompClient;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.server.EmbeddedBroker;
import jakarta.jms.Connection;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A stream reader is told of the records that were removed before it got to them. */
@Tag("slow")
class RemovedRecordsTest {
    /** Far more than a reader fetches ahead. */
    private static final int RECORDS = 40;

    private final EmbeddedBroker broker = EmbeddedBroker.inMemory(Map.of("stomp.address", "127.0.0.1:0"));
    private final CorduroyConnectionFactory factory =
            new CorduroyConnectionFactory(broker.url() + "&prefetchBytes=500000");

    RemovedRecordsTest() throws IOException {}

    @BeforeEach
    void fill() throws JMSException {
        administer(AdminVerb.TOPIC_CREATE, Map.of("name", "events", "stream", "true", "partitions", "1"));
        try (JMSContext ours = factory.createContext()) {
            for (int i = 0; i < RECORDS; i++) {
                ours.createProducer().send(ours.createTopic("events"), new byte[500_000]);
            }
        }
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    private void administer(AdminVerb verb, Map<String, String> arguments) throws JMSException {
        try (Connection admin = factory.createConnection()) {
            ((AdminConnection) admin).administer(verb, arguments);
        }
    }

    private void keepOnlyTheLast() throws JMSException {
        administer(AdminVerb.STREAM_TRIM, Map.of("name", "events", "before", String.valueOf(RECORDS - 1)));
    }

    @Test
    void ourClientCallsTheExceptionListenerAndContinues() throws Exception {
        CompletableFuture<JMSException> told = new CompletableFuture<>();
        try (Connection connection = factory.createConnection()) {
            connection.setExceptionListener(told::complete);
            connection.start();
            Session session = connection.createSession();
            MessageConsumer reader = session.createConsumer(session.createTopic("events?stream.start=earliest"));
            long offset = reader.receive().getLongProperty("JMS_CORDUROY_Offset");

            keepOnlyTheLast();

            while (offset < RECORDS - 1) {
                offset = reader.receive().getLongProperty("JMS_CORDUROY_Offset");
            }
            assertThat(told).succeedsWithin(Duration.ofSeconds(20));
            assertThat(told.get().getErrorCode()).isEqualTo("MESSAGES_MISSED");
            assertThat(told.get()).hasMessageContaining("to " + (RECORDS - 2));
        }
    }

    @Test
    void aGatewaysClientGetsAnErrorBeforeAnyLaterRecord() throws Exception {
        int port = URI.create("tcp://" + broker.stompAddress().orElseThrow()).getPort();
        try (StompClient client = new StompClient(port).connect("1.2")) {
            client.subscribe("/topic/events?stream.start=earliest", "ack:client", "activemq.prefetchSize:1");
            StompClient.Frame frame = client.receive();

            keepOnlyTheLast();

            while (frame.command().equals("MESSAGE")) {
                assertThat(frame.header("JMS_CORDUROY_Offset")).isNotEqualTo(String.valueOf(RECORDS - 1));
                client.write("ACK", "id:" + frame.header("ack"));
                frame = client.read();
            }
            assertThat(frame.header("message")).contains("retention");
        }
    }
}
