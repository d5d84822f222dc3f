package io.corduroy.faults.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.Await;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSSecurityRuntimeException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.UUID;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;

/**
 * Corduroy's, Artemis' and Kafka's clients, set up only by the files in the working directory that {@code cluster init} wrote.
 * For each line of input they show that they still work, and then print that line.
 */
public final class InitializedApplications {
    static final String USER = "shop";
    static final String LAST = "last";

    private InitializedApplications() {}

    /** Takes the user's password. */
    public static void main(String[] arguments) throws Exception {
        Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {
            thread.getThreadGroup().uncaughtException(thread, failure);
            System.exit(1);
        });
        String password = arguments[0];
        String url = read("corduroy").get("corduroy.url") + "&user=" + USER + "&password=" + password;
        try (JMSContext context = new CorduroyConnectionFactory(url).createContext()) {
            assertThatThrownBy(() -> context.createProducer().send(context.createQueue("salaries"), ""))
                    .isInstanceOf(JMSSecurityRuntimeException.class);
        }
        SteadyLoad ours = new SteadyLoad(url, "orders", 10);

        Map<String, Object> settings = read("kafka");
        settings.put(
                "sasl.jaas.config",
                "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"%s\" password=\"%s\";"
                        .formatted(USER, password));
        KafkaLoad kafka = new KafkaLoad(settings, 1);

        ConnectionFactory artemis = new ActiveMQConnectionFactory(
                (String) read("artemis").get("spring.artemis.broker-url"), USER, password);
        Connection lasting = artemis.createConnection();
        lasting.start();
        Session session = lasting.createSession();

        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            long sent = ours.sent() + 1;
            long sentToKafka = kafka.sent() + 1;
            Await.until(
                    "Corduroy's client receives",
                    () -> ours.received() > sent || !ours.faults().isEmpty());
            Await.until(
                    "Kafka's client receives",
                    () -> kafka.received() > sentToKafka || !kafka.faults().isEmpty());
            Await.until("Artemis' first connection receives", () -> passes(session));
            try (Connection later = artemis.createConnection()) {
                later.start();
                assertThat(passes(later.createSession()))
                        .as("a new connection of Artemis' client")
                        .isTrue();
            }
            if (line.equals(LAST)) {
                ours.close();
                assertThat(ours.received()).isEqualTo(ours.sent());
            }
            assertThat(ours.faults()).isEmpty();
            assertThat(kafka.faults()).isEmpty();
            System.out.println("passed " + line);
        }
    }

    private static Map<String, Object> read(String client) throws IOException {
        Properties properties = new Properties();
        try (Reader text = Files.newBufferedReader(Path.of(client + ".properties"))) {
            properties.load(text);
        }
        Map<String, Object> settings = new HashMap<>();
        properties.forEach((key, value) -> settings.put((String) key, value));
        return settings;
    }

    /** A call of Artemis' client throws if it meets a failover. */
    private static boolean passes(Session session) {
        String name = "orders." + UUID.randomUUID();
        try (MessageProducer producer = session.createProducer(session.createQueue(name));
                MessageConsumer consumer = session.createConsumer(session.createQueue(name))) {
            producer.send(session.createTextMessage(name));
            Message message = consumer.receive(10_000);
            return message != null && name.equals(message.getBody(String.class));
        } catch (JMSException e) {
            System.out.println("Artemis' client: " + e);
            return false;
        }
    }
}
