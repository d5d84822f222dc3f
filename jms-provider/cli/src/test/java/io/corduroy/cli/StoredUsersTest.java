package io.corduroy.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.Await;
import io.corduroy.harness.StompClient;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.server.login.Users;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.JMSSecurityException;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.apache.activemq.artemis.jms.client.ActiveMQJMSConnectionFactory;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** An operator's routine work with users, as the applications see it. */
@Tag("slow")
class StoredUsersTest {
    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path directory;

    /** Sends one message and waits for its confirmation. */
    private interface Sender {
        void send() throws Exception;
    }

    private static Sender senderOf(Connection connection) throws JMSException {
        Session session = connection.createSession();
        MessageProducer producer = session.createProducer(session.createQueue("orders"));
        return () -> producer.send(session.createTextMessage("order"));
    }

    /** One connection for each protocol, which has sent. */
    private static List<Sender> everyProtocol(UserNodes nodes, int id, String user, String password) throws Exception {
        List<Sender> senders = new ArrayList<>();
        for (ConnectionFactory factory : List.of(
                new CorduroyConnectionFactory(nodes.url()),
                new ActiveMQConnectionFactory("tcp://" + nodes.layout.address("openwire", id)),
                new ActiveMQJMSConnectionFactory(
                        "tcp://" + nodes.layout.address("artemis", id) + "?useTopologyForLoadBalancing=false"),
                new JmsConnectionFactory("amqp://" + nodes.layout.address("amqp", id)))) {
            senders.add(senderOf(nodes.own(factory.createConnection(user, password))));
        }
        StompClient stomp = nodes.own(new StompClient(nodes.layout.port("stomp", id)))
                .connect("1.2", "login:" + user, "passcode:" + password);
        senders.add(() -> stomp.send("/queue/orders", "order"));
        KafkaProducer<String, String> kafka = new KafkaProducer<>(
                Map.of(
                        "bootstrap.servers",
                        nodes.layout.address("kafka", id),
                        "security.protocol",
                        "SASL_PLAINTEXT",
                        "sasl.mechanism",
                        "SCRAM-SHA-256",
                        "sasl.jaas.config",
                        "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"%s\" password=\"%s\";"
                                .formatted(user, password)),
                new StringSerializer(),
                new StringSerializer());
        nodes.own(() -> kafka.close(Duration.ZERO));
        senders.add(() -> kafka.send(new ProducerRecord<>("events", "order")).get());
        sendAll(senders);
        return senders;
    }

    private static void sendAll(List<Sender> senders) throws Exception {
        for (Sender sender : senders) {
            sender.send();
        }
    }

    private static List<String> connectionsOf(UserNodes nodes, String user) {
        return nodes.must("connection list")
                .lines()
                .filter(line -> line.contains(" " + user + " "))
                .toList();
    }

    private static void assertRefused(UserNodes nodes, String user, String password) {
        assertThatThrownBy(() -> senderOf(nodes.connect(user, password))).isInstanceOf(JMSSecurityException.class);
    }

    @Test
    void aRotationFailsNoCallAndARemovalEndsEveryConnection() throws Exception {
        rotateAndRemove(1);
    }

    @Test
    @Tag("full")
    void theSameInACluster() throws Exception {
        rotateAndRemove(3);
    }

    private void rotateAndRemove(int count) throws Exception {
        try (UserNodes nodes = new UserNodes(directory, count)) {
            String first = nodes.must("user add shop --generate --scram");
            List<Sender> before = everyProtocol(nodes, count, "shop", first);
            CompletableFuture<String> rotation =
                    CompletableFuture.supplyAsync(() -> nodes.must("user password shop --generate --keep-old"));
            while (!rotation.isDone()) {
                sendAll(before);
            }
            String second = rotation.get();

            List<Sender> late = everyProtocol(nodes, 1, "shop", first);
            assertThat(connectionsOf(nodes, "shop"))
                    .hasSizeGreaterThanOrEqualTo(10)
                    .allMatch(line -> line.endsWith(" old"));
            List<Sender> after = everyProtocol(nodes, 1, "shop", second);
            assertThat(connectionsOf(nodes, "shop"))
                    .filteredOn(line -> line.endsWith(" current"))
                    .hasSizeGreaterThanOrEqualTo(5);
            assertThat(nodes.run("user password shop --generate --keep-old").err())
                    .contains("two passwords already");

            nodes.must("user drop-old shop");
            assertRefused(nodes, "shop", first);
            sendAll(after);
            sendAll(late.subList(0, 5)); // a Kafka client opens further connections, each with a login

            nodes.must("user remove shop");
            Await.until(
                    "the connections have ended",
                    () -> connectionsOf(nodes, "shop").stream().allMatch(line -> line.contains(" reconnecting ")));
            for (Sender sender : after.subList(0, 5)) { // Kafka's producer retries for two minutes
                assertThatThrownBy(sender::send).isNotNull();
            }
            assertRefused(nodes, "shop", second);
        }
    }

    @Test
    void aConnectionResumesWithoutAHashAfterARestartAndAChangeOfItsPassword() throws Exception {
        try (UserNodes nodes = new UserNodes(directory, 1)) {
            nodes.must("user add other --generate"); // the cluster has its key then
            Users.read(nodes.file).with("shop", UserNodes.cheapHash("first")).write(nodes.file);
            Sender sender = senderOf(nodes.connect("shop", "first"));
            sender.send();

            Users.read(nodes.file).with("shop", UserNodes.cheapHash("second")).write(nodes.file);
            nodes.stop(1);
            nodes.start(1);

            sender.send();
            assertThat(nodes.hashCount()).isZero();
            assertThat(connectionsOf(nodes, "shop")).singleElement().asString().endsWith(" replaced");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"user disable shop", "connection close-all --of-user shop", "the file"})
    void theConnectionsOfAUserEnd(String how) throws Exception {
        try (UserNodes nodes = new UserNodes(directory, 1)) {
            Users.read(nodes.file)
                    .with("shop", UserNodes.cheapHash("secret"))
                    .with("stays", UserNodes.cheapHash("secret"))
                    .write(nodes.file);
            Sender stays = senderOf(nodes.connect("stays", "secret"));
            Connection leaves = nodes.connect("shop", "secret");
            CompletableFuture<JMSException> end = new CompletableFuture<>();
            leaves.setExceptionListener(end::complete);
            senderOf(leaves).send();

            if (how.equals("the file")) {
                Users.read(nodes.file).without("shop").write(nodes.file);
            } else {
                assertThat(nodes.must("user import " + nodes.file)).contains("added \"shop\"");
                Users.read(nodes.file).without("shop").without("stays").write(nodes.file);
                nodes.must(how);
            }

            assertThat(end.get()).hasMessageMatching("(?s).*(removed or disabled|administrator).*");
            stays.send();
            if (how.contains("disable")) {
                assertRefused(nodes, "shop", "secret");
                nodes.must("user enable shop");
                senderOf(nodes.connect("shop", "secret")).send();
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"of-user,admin", "address,127.0.0.1"})
    void closingAllConnectionsSparesTheCaller(String argument, String value) throws Exception {
        try (UserNodes nodes = new UserNodes(directory, 1)) {
            nodes.must("user add shop --generate"); // the cluster now has a key for proofs
            AdminConnection caller = (AdminConnection) nodes.connect("admin", "admin");
            CompletableFuture<JMSException> callersEnd = new CompletableFuture<>();
            caller.setExceptionListener(callersEnd::complete);
            Sender stays = senderOf(caller);
            Connection other = nodes.connect("admin", "admin");
            CompletableFuture<JMSException> end = new CompletableFuture<>();
            other.setExceptionListener(end::complete);
            senderOf(other).send();

            assertThat(caller.administer(AdminVerb.CONNECTION_CLOSE_ALL, Map.of(argument, value)))
                    .isNotEmpty();

            assertThat(end.get()).hasMessageContaining("administrator");
            assertThat(Await.atMost(2_500, callersEnd::isDone))
                    .as("the node reviews the logins once a second")
                    .isFalse();
            stays.send();
        }
    }

    @Test
    void usersAreInABackupAndNoSecretIsInALog() throws Exception {
        Logger root = (Logger) LoggerFactory.getLogger("io.corduroy");
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.list = new CopyOnWriteArrayList<>();
        log.start();
        root.addAppender(log);
        ch.qos.logback.classic.Level level = root.getLevel();
        root.setLevel(ch.qos.logback.classic.Level.DEBUG);
        try (UserNodes nodes = new UserNodes(directory, 1)) {
            nodes.must("user add shop --password hush-hush");
            nodes.must("backup monday");
            nodes.stop(1);
            nodes.start(1, "node.data=" + nodes.layout.data(1).resolve("backups/monday"));

            senderOf(nodes.connect("shop", "hush-hush")).send();
            assertThat(log.list)
                    .map(ILoggingEvent::getFormattedMessage)
                    .anyMatch(line -> line.contains("user.add") && line.contains("name=shop"))
                    .noneMatch(line -> line.contains("hush") || line.contains("pbkdf2-sha512$210000$"));
        } finally {
            root.setLevel(level);
            root.detachAppender(log);
        }
    }

    @Test
    void mistakesAreRefused() throws IOException {
        try (UserNodes nodes = new UserNodes(directory, 1)) {
            nodes.must("user add shop --generate");

            Map.of(
                            "user add shop --generate", "already exists",
                            "user add a:b --generate", "not a valid user name",
                            "user add bob --generate --password secret", "either a password or --generate",
                            "user password nobody --generate", "there is no user",
                            "user password admin --generate", "login.users, which takes precedence",
                            "user drop-old shop", "only one password",
                            "connection close-all", "specify --of-user")
                    .forEach((command, error) ->
                            assertThat(nodes.run(command).err()).as(command).contains(error));
            assertThat(nodes.must("user list").lines().map(line -> line.replaceAll(" +", " ")))
                    .containsExactly(
                            "NAME LOCAL SUPERUSER IN-CLUSTER DISABLED OLD-PASSWORD SCRAM",
                            "admin true false false false false false",
                            "shop false false true false false false");
        }
    }
}
