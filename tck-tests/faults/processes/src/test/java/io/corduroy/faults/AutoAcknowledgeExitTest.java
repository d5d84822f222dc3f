package io.corduroy.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.Await;
import io.corduroy.harness.CommandProcess;
import io.corduroy.harness.Delay;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In AUTO_ACKNOWLEDGE a process that dies repeats at most its last message (Jakarta Messaging 3.1, 6.2.11). */
@Tag("slow")
class AutoAcknowledgeExitTest {
    /** Beyond the prefetch. The process halts with a backlog in it, or with the last message. */
    private static final int COUNT = 1_000;

    private static final int CONSUMED_ALL = 42;

    /** Consumes a number of messages and halts. */
    static final class Application {
        private Application() {}

        public static void main(String[] arguments) throws Exception {
            Connection connection = new CorduroyConnectionFactory(arguments[0]).createConnection();
            Session session = connection.createSession();
            MessageConsumer consumer = session.createConsumer(session.createQueue("orders"));
            AtomicInteger count = new AtomicInteger();
            Runnable consumed = () -> {
                if (count.incrementAndGet() == Integer.parseInt(arguments[2])) {
                    Runtime.getRuntime().halt(CONSUMED_ALL);
                }
            };
            connection.start();
            session.createProducer(session.createQueue("other")); // a round trip, during which the prefetch fills
            if (arguments[1].equals("listener")) {
                consumer.setMessageListener(message -> consumed.run());
                Delay.forMs(60_000); // the process's lifetime, unless the listener halts it first
            } else {
                while (consumer.receive(60_000) != null) {
                    consumed.run();
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"receive, 25", "listener, 25", "receive, 777", "listener, 777", "listener, 1000"})
    void atMostTheLastMessageIsLeft(String style, int consumed) throws Exception {
        check(NodeConfig.defaults(), "", style, consumed);
    }

    @ParameterizedTest
    @CsvSource({"receive, 777", "listener, 777"})
    void alsoWithTls(String style, int consumed, @TempDir Path directory) throws Exception {
        String store = directory.resolve("server.p12").toString();
        String generate =
                "-genkeypair -keyalg EC -dname CN=server -ext SAN=dns:localhost,ip:127.0.0.1 -storepass changeit -keystore";
        CommandProcess.runJdkTool(
                        "keytool",
                        Stream.concat(Stream.of(generate.split(" ", -1)), Stream.of(store))
                                .toList())
                .succeeded();
        NodeConfig encrypted = NodeConfig.parse(
                "test", "tls: {enabled: true, key-store: '%s', key-store-password: changeit}".formatted(store));

        check(encrypted, "?tls.trustStorePassword=changeit&tls.trustStore=" + store, style, consumed);
    }

    private static void check(NodeConfig config, String options, String style, int consumed) throws Exception {
        try (Node node =
                Node.start(config.with("node.id", "7104", "test").with("listen.address", "127.0.0.1:0", "test"))) {
            String url = node.listen() + options;
            try (AdminConnection admin = (AdminConnection) new CorduroyConnectionFactory(url).createConnection()) {
                Session session = admin.createSession();
                MessageProducer producer = session.createProducer(session.createQueue("orders"));
                for (int i = 0; i < COUNT; i++) {
                    producer.send(session.createMessage());
                }

                CommandProcess run =
                        CommandProcess.runMain(List.of(), Application.class, url, style, Integer.toString(consumed));
                assertThat(run.status()).as(run.output() + run.errors()).isEqualTo(CONSUMED_ALL);

                Await.atMost(5_000, () -> acknowledged(admin) >= consumed - 1);
                assertThat(acknowledged(admin)).isBetween(consumed - 1, consumed);
            }
        }
    }

    private static int acknowledged(AdminConnection admin) throws JMSException {
        return Integer.parseInt(admin.administer(AdminVerb.QUEUE_STAT, Map.of("name", "orders"))
                .get(0)
                .get("acknowledged"));
    }
}
