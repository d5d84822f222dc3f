package io.corduroy.scale.isolation;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.AmqpClient;
import io.corduroy.harness.OpenWireClient;
import io.corduroy.harness.StompClient;
import io.corduroy.scale.ServerHeap;
import jakarta.jms.Connection;
import jakarta.jms.Session;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.apache.activemq.command.ActiveMQTopic;
import org.apache.activemq.command.MessageDispatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Thousands of idle clients of the gateway fit into a 512 MiB heap, and others are served. */
@Tag("full")
class IdleConnectionsTest {
    private static final int CONNECTIONS = Integer.getInteger("connections", 5_000);

    /** What the default of {@code listen.max-connections} assumes. */
    private static final int MAX_BYTES_EACH = 24 << 10;

    /** A client that has logged in and has a session and a consumer. */
    private record Idle(AutoCloseable socket, Callable<?> receive, Callable<?> heartbeat) {
        Idle(AutoCloseable socket, Callable<?> receive) {
            this(socket, receive, () -> true);
        }
    }

    enum Protocol {
        OPENWIRE {
            @Override
            Idle subscribe(Target target, String topic) throws IOException {
                OpenWireClient client = new OpenWireClient(target.openWireAddress(), 0).logIn();
                client.must(client.consumer(new ActiveMQTopic(topic), 1_000));
                return new Idle(client, () -> client.next(MessageDispatch.class).getMessage());
            }
        },
        AMQP {
            @Override
            Idle subscribe(Target target, String topic) throws IOException {
                AmqpClient client = AmqpInputs.logIn(target);
                client.attach(AmqpClient.receiver(0, "topic://" + topic));
                client.send(client.flow(0, 1_000));
                return new Idle(client, client::receive, () -> client.write(AmqpClient.frame(0)));
            }
        },
        STOMP {
            @Override
            Idle subscribe(Target target, String topic) throws IOException {
                StompClient client = StompInputs.logIn(target);
                client.subscribe("/topic/" + topic);
                return new Idle(client, client::receive);
            }
        };

        abstract Idle subscribe(Target target, String topic) throws IOException;
    }

    /** All protocols share one server. */
    @Test
    void allStayUsable(@TempDir Path directory) throws Exception {
        List<Idle> clients = new ArrayList<>();
        try (Target target = new Target(directory, 512, List.of("listen.max-connections=" + 4 * CONNECTIONS));
                Connection publisher = target.factory().createConnection()) {
            Bystander bystander = new Bystander(target.url(), target.process().pid());
            bystander.await(1);
            for (Protocol protocol : Protocol.values()) {
                long before = ServerHeap.usedBytes(target.process().pid());
                for (int i = 1; i <= CONNECTIONS; i++) {
                    clients.add(protocol.subscribe(target, "news"));
                    if (i % 1_000 == 0) {
                        for (Idle client : clients) {
                            client.heartbeat().call();
                        }
                    }
                }
                long each = (ServerHeap.usedBytes(target.process().pid()) - before) / CONNECTIONS;
                System.out.println(
                        protocol + ": " + each + " bytes of heap for each of " + CONNECTIONS + " connections");
                assertThat(each).isLessThan(MAX_BYTES_EACH);
            }

            Session session = publisher.createSession();
            session.createProducer(session.createTopic("news")).send(session.createTextMessage("hello"));
            for (Idle client : clients) {
                assertThat(client.receive().call()).isNotNull();
            }
            bystander.await(10);
            bystander.close();
            assertThat(target.log()).doesNotContain(" ERROR ");
        } finally {
            for (Idle client : clients) {
                client.socket().close();
            }
        }
    }
}
