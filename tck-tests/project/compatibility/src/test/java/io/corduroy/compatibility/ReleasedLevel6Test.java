package io.corduroy.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.BrokerProcess;
import io.corduroy.harness.OpenWireClient;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.Message;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.activemq.command.ActiveMQMessage;
import org.apache.activemq.command.ActiveMQQueue;
import org.apache.activemq.command.ConnectionInfo;
import org.apache.activemq.command.MessageId;
import org.apache.activemq.command.SessionInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The data that releases write from 0.6.0 on, as far as a {@link Workload} cannot leave it on any server. */
@Timeout(1800)
@Tag("full")
final class ReleasedLevel6Test {
    private static final long TIMEOUT_MS = 60_000;
    private static final String QUEUE = "orders";

    /** Three and a half segments. */
    private static final int BULK_MESSAGES = 112;

    private static final int BULK_MESSAGE_BYTES = 256 << 10;

    private final Build current = Build.current();

    @TempDir
    Path directory;

    private record User(String name, String password) {}

    static Stream<Release> releases() {
        return Release.testedFromLevel(6);
    }

    @ParameterizedTest
    @MethodSource("releases")
    void aResendAfterTheUpgradeIsRecognizedOnlyAmongItsUsersMessages(Release release) throws Exception {
        Build released = release.build();
        Path users = directory.resolve("users");
        User ann = addUser(released, "ann", users);
        User bob = addUser(released, "bob", users);
        Listeners listeners = Listeners.reserve();
        try (BrokerProcess server =
                released.server(directory.resolve("data"), listeners.settings(release, "login.users=" + users))) {
            server.start();
            send(listeners, ann, 1, 2);
            send(listeners, bob, 1);
            server.terminate(TIMEOUT_MS); // these are in a checkpoint, and the next ones in the log
            server.start();
            send(listeners, ann, 3);
            send(listeners, bob, 3, 4);
            server.kill();

            server.useJar(current.jar());
            server.start();
            send(listeners, ann, 1, 2, 3, 4);
            send(listeners, bob, 1, 2, 3, 4);

            try (JMSContext context = current.client(server.url()).createContext(ann.name(), ann.password())) {
                JMSConsumer consumer = context.createConsumer(context.createQueue(QUEUE));
                List<String> stored = new ArrayList<>();
                for (Message each = consumer.receive(TIMEOUT_MS); each != null; each = consumer.receiveNoWait()) {
                    stored.add(each.getJMSCorrelationID());
                }
                assertThat(stored)
                        .containsExactly("ann 1", "ann 2", "bob 1", "ann 3", "bob 3", "bob 4", "ann 4", "bob 2");
            }
        }
    }

    /** On ext4 and XFS the release does not zero such segments, so the last one ends in a hole. */
    @ParameterizedTest
    @MethodSource("releases")
    void segmentsThatBulkAppendsHaveFilledAreReadAndContinued(Release release) throws Exception {
        Build released = release.build();
        try (BrokerProcess server = released.server(directory.resolve("data"), "node.partitions=1")) {
            server.start();
            sendBulk(released, server, 0, BULK_MESSAGES);
            server.kill();

            server.useJar(current.jar());
            server.start();
            int end = BULK_MESSAGES + 32;
            sendBulk(current, server, BULK_MESSAGES, end);

            try (JMSContext context = current.client(server.url()).createContext()) {
                JMSConsumer consumer = context.createConsumer(context.createQueue(QUEUE));
                for (int number = 0; number < end; number++) {
                    assertThat(consumer.receiveBody(byte[].class, TIMEOUT_MS)).isEqualTo(bulkBody(number));
                }
                assertThat(consumer.receiveNoWait()).isNull();
            }
        }
    }

    private static User addUser(Build command, String name, Path users) throws Exception {
        return new User(
                name,
                command.corduroy("user", "add", name, "--generate", "--users=" + users)
                        .succeeded()
                        .strip());
    }

    /** Sends as a failover client does. A number stands for the same message ID, whoever sends it. */
    private static void send(Listeners server, User user, int... numbers) throws IOException {
        InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), server.openWire());
        try (OpenWireClient client = new OpenWireClient(address, 0)) {
            ConnectionInfo login = client.login();
            login.setUserName(user.name());
            login.setPassword(user.password());
            login.setFaultTolerant(true);
            client.must(login);
            client.must(new SessionInfo(login, 1));
            client.must(client.producer(0));
            for (int number : numbers) {
                ActiveMQMessage message = client.message(new ActiveMQQueue(QUEUE), 1);
                message.setMessageId(new MessageId("ID:shared-1:1:1", number));
                message.setCorrelationId(user.name() + " " + number);
                client.must(message);
            }
        }
    }

    private static void sendBulk(Build client, BrokerProcess server, int first, int end) throws Exception {
        try (JMSContext context = client.client(server.url()).createContext()) {
            for (int number = first; number < end; number++) {
                context.createProducer().send(context.createQueue(QUEUE), bulkBody(number));
            }
        }
    }

    private static byte[] bulkBody(int number) {
        byte[] body = new byte[BULK_MESSAGE_BYTES];
        new Random(number).nextBytes(body);
        return body;
    }
}
