package io.corduroy.cli.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.cli.command.DestinationArgument;
import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyConnectionFactory;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.activemq.artemis.api.core.QueueConfiguration;
import org.apache.activemq.artemis.api.core.RoutingType;
import org.apache.activemq.artemis.api.core.SimpleString;
import org.apache.activemq.artemis.core.config.DivertConfiguration;
import org.apache.activemq.artemis.core.server.ActiveMQServer;
import org.apache.activemq.artemis.core.settings.impl.AddressFullMessagePolicy;
import org.apache.activemq.artemis.core.settings.impl.AddressSettings;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Moves that meet the other broker's own routing, eviction and naming. */
@Tag("full")
@Timeout(600)
@NullMarked
class MigrateSettingsTest extends MoveFixture {

    private OtherBroker.Artemis artemis() throws Exception {
        startCorduroy();
        return (OtherBroker.Artemis) OtherBroker.of("artemis", directory.resolve("artemis"));
    }

    private static QueueConfiguration queue(String name) {
        return QueueConfiguration.of(name).setRoutingType(RoutingType.ANYCAST);
    }

    /** Sends the numbers 0 to 2, each with its own last-value key. */
    private static void send(ConnectionFactory factory, String name, long delayMs) throws JMSException {
        try (Connection connection = factory.createConnection()) {
            Session session = connection.createSession(false, Session.AUTO_ACKNOWLEDGE);
            MessageProducer producer = session.createProducer(
                    name.startsWith("t.") ? session.createTopic(name) : session.createQueue(name));
            if (delayMs > 0) { // Classic's client has no delays
                producer.setDeliveryDelay(delayMs);
            }
            for (int n = 0; n < 3; n++) {
                Message message = session.createTextMessage("m");
                message.setIntProperty("n", n);
                message.setStringProperty("key", "k" + n);
                producer.send(message);
            }
        }
    }

    private static void subscribe(ConnectionFactory factory, Estate.Reader reader) throws JMSException {
        try (Connection connection = reader.connect(factory)) {
            reader.open(connection.createSession(false, Session.AUTO_ACKNOWLEDGE))
                    .close();
        }
    }

    private static void assertReceivesAll(ConnectionFactory factory, Estate.Reader reader) throws JMSException {
        try (Connection connection = reader.connect(factory)) {
            MessageConsumer consumer = reader.open(connection.createSession(false, Session.AUTO_ACKNOWLEDGE));
            for (int n = 0; n < 3; n++) {
                Message message = consumer.receive(20_000);
                assertThat(message).as("message %d of %s", n, reader).isNotNull();
                assertThat(message.getIntProperty("n")).isEqualTo(n);
            }
        }
    }

    private static ConnectionFactory amqp(OtherBroker broker) {
        return new JmsConnectionFactory("amqp://127.0.0.1:" + broker.amqpPort());
    }

    @Test
    @Tag("ci")
    void scheduledMessagesPushNothingOutOfARingOrALastValueQueue() throws Exception {
        try (OtherBroker.Artemis artemis = artemis()) {
            artemis.server().createQueue(queue("ring").setRingSize(3L));
            artemis.server().createQueue(queue("values").setLastValueKey("key"));
            for (String name : List.of("ring", "values")) {
                send(artemis.factory(artemis.url), name, 0);
                send(artemis.factory(artemis.url), name, Estate.DELAY_MS);
            }

            run(0, command("artemis", artemis, false, "--wait", "1s"));

            for (String name : List.of("ring", "values")) {
                assertThat(run(0, List.of("queue", "stat", name, "--output", "json")))
                        .contains("\"messages\": 6", "\"delayed\": 3");
            }
        }
    }

    @Test
    @Tag("ci")
    void onTheWayBackEachMessageReachesItsOwnQueueOrStays() throws Exception {
        try (OtherBroker.Artemis artemis = artemis()) {
            ActiveMQServer server = artemis.server();
            List<String> reached = List.of("copied", "first", "second", "filtered", "DLQ.x");
            List<String> refused = List.of("diverted", "ring", "purged", "disabled", "dropping");
            for (QueueConfiguration each : List.of(
                    queue("copied"),
                    queue("audit"),
                    queue("diverted"),
                    queue("dropping"),
                    queue("first").setAddress("both"),
                    queue("second").setAddress("both"),
                    queue("filtered").setFilterString("n = 1"),
                    queue("DLQ.x")
                            .setAddress("DLA")
                            .setRoutingType(RoutingType.MULTICAST)
                            .setFilterString("_AMQ_ORIG_ADDRESS = 'x'"),
                    queue("ring").setRingSize(2L),
                    queue("purged").setPurgeOnNoConsumers(true),
                    queue("disabled").setEnabled(false))) {
                server.createQueue(each);
            }
            for (String from : List.of("copied", "diverted")) {
                server.deployDivert(new DivertConfiguration()
                        .setName("from-" + from)
                        .setAddress(from)
                        .setForwardingAddress("audit")
                        .setExclusive(from.equals("diverted")));
            }
            server.getAddressSettingsRepository()
                    .addMatch(
                            "dropping",
                            new AddressSettings().setAddressFullMessagePolicy(AddressFullMessagePolicy.DROP));
            for (String name : Stream.concat(reached.stream(), refused.stream()).toList()) {
                send(new CorduroyConnectionFactory(url), name, 0);
            }

            assertThat(run(4, command("artemis", artemis, true))).contains("migrated 15 messages; 15 are left");

            assertThat(reached).allMatch(name -> server.locateQueue(name).getMessageCount() == 3);
            assertThat(refused).allMatch(name -> server.locateQueue(name).getMessageCount() == 0);
            assertThat(server.locateQueue("audit").getMessageCount()).isZero();
            assertThat(server.locateQueue("both")).isNull();
        }
    }

    @Test
    void onTheWayBackAmqpSubscribersFindTheirBacklogs() throws Exception {
        List<Estate.Reader> readers = List.of(
                new Estate.Reader("t.a", "one", "header", false, "JMSPriority >= 4", true),
                new Estate.Reader("t.a", "", "global", true, "", false),
                new Estate.Reader("t.a", "two", "com.example.Listener", false, "", false));
        try (OtherBroker.Artemis artemis = artemis()) {
            for (Estate.Reader each : readers) {
                subscribe(new CorduroyConnectionFactory(url), each);
            }
            send(new CorduroyConnectionFactory(url), "t.a", 0);
            List<String> unstated = new ArrayList<>(command("artemis", artemis, true));
            unstated.removeIf(option -> option.startsWith("--amqp"));

            assertThat(run(4, unstated)).contains("--amqp PATTERN", "9 are left");
            artemis.server()
                    .createQueue(QueueConfiguration.of("global:global")
                            .setAddress("t.a")
                            .setRoutingType(RoutingType.MULTICAST)
                            .setFilterString("old = 1"));
            assertThat(run(4, command("artemis", artemis, true, "--amqp", "t.a")))
                    .contains("has another filter", "3 are left");
            artemis.server().destroyQueue(SimpleString.of("global:global"));
            run(0, command("artemis", artemis, true, "--amqp", "t.a"));

            for (Estate.Reader each : readers) {
                assertReceivesAll(amqp(artemis), each);
            }
        }
    }

    @Test
    void aSubscriptionWhoseNameHasTwoReadingsWaitsUntilItIsCreated() throws Exception {
        Estate.Reader reader = new Estate.Reader("t.a", "app", "com.example.Shared", true, "", false);
        try (OtherBroker.Artemis artemis = artemis()) {
            subscribe(amqp(artemis), reader);
            assertThat(run(4, command("artemis", artemis, false))).contains("subscription create");
            send(amqp(artemis), "t.a", 0);
            subscribe(new CorduroyConnectionFactory(url), reader);

            run(0, command("artemis", artemis, false));

            assertReceivesAll(new CorduroyConnectionFactory(url), reader);
        }
    }

    @Test
    void twoQueuesOfArtemisDoNotBecomeOneSubscription() throws Exception {
        Estate.Reader reader = new Estate.Reader("t.a", "", "audit", true, "", false);
        try (OtherBroker.Artemis artemis = artemis()) {
            subscribe(amqp(artemis), reader);
            subscribe(artemis.factory(artemis.url), reader);
            send(amqp(artemis), "t.a", 0);

            assertThat(run(4, command("artemis", artemis, false))).contains("would become one", "6 are left");
            run(0, command("artemis", artemis, false, "--exclude", "t.a::audit:global"));

            assertReceivesAll(new CorduroyConnectionFactory(url), reader);
            assertReceivesAll(amqp(artemis), reader);
        }
    }

    /** Classic rounds due times to half a second, and stores all jobs of one time together. */
    @Test
    void scheduledMessagesOfClassicThatShareADueTimeMoveInOrder() throws Exception {
        List<String> names = List.of("one", "two", "three");
        int count = 700;
        startCorduroy();
        try (OtherBroker.Classic classic =
                (OtherBroker.Classic) OtherBroker.of("classic", directory.resolve("classic"))) {
            try (Connection connection = classic.factory(classic.url).createConnection()) {
                Session session = connection.createSession(false, Session.AUTO_ACKNOWLEDGE);
                for (String name : names) {
                    MessageProducer producer = session.createProducer(session.createQueue(name));
                    for (int n = 0; n < count; n++) {
                        Message message = session.createTextMessage("m");
                        message.setIntProperty("n", n);
                        message.setLongProperty("AMQ_SCHEDULED_DELAY", Estate.DELAY_MS);
                        producer.send(message);
                    }
                }
            }
            classic.stop();

            run(
                    0,
                    withJars(List.of(
                            "migrate",
                            "--all",
                            "--from",
                            "classic",
                            "--scheduler-directory",
                            classic.scheduler().toString())));
        }
        try (AdminConnection admin = (AdminConnection) new CorduroyConnectionFactory(url).createConnection()) {
            admin.start();
            for (String name : names) {
                Map<Integer, Long> dueMs = new TreeMap<>();
                for (Message each : Collections.list(
                        DestinationArgument.parse(name).browse(admin, admin.createSession(), "", true))) {
                    assertThat(dueMs.put(each.getIntProperty("n"), each.getJMSDeliveryTime()))
                            .isNull();
                }
                assertThat(List.copyOf(dueMs.values())).hasSize(count).isSorted();
            }
        }
    }

    @Test
    void aSubscriptionThatClassicDoesNotShowIsReported() throws Exception {
        startCorduroy();
        try (OtherBroker.Classic classic =
                (OtherBroker.Classic) OtherBroker.of("classic", directory.resolve("classic"))) {
            classic.noLocal = "none";
            for (String clientId : List.of("c:5", "c_5")) {
                subscribe(classic.factory(classic.url), new Estate.Reader("t.a", clientId, "s", false, "", false));
            }
            send(classic.factory(classic.url), "t.a", 0);

            assertThat(run(4, command("classic", classic, false, "--wait", "500ms")))
                    .contains("shows only one of two");
        }
    }

    @Test
    void deadLettersReturnToAWildcardSubscriptionAndToOneWithDots() throws Exception {
        Estate.Reader wildcard = new Estate.Reader("t.failing.#", "w", "s", false, "", false);
        Estate.Reader dotted = new Estate.Reader("t.failing.x", "d", "a.b", false, "", false);
        try (OtherBroker.Artemis artemis = artemis()) {
            artemis.server()
                    .getAddressSettingsRepository()
                    .addMatch("t.failing.#", new AddressSettings().setDeadLetterAddress(SimpleString.of("DLQ")));
            subscribe(artemis.factory(artemis.url), wildcard);
            subscribe(amqp(artemis), dotted);
            subscribe(new CorduroyConnectionFactory(url), dotted);
            send(artemis.factory(artemis.url), "t.failing.x", 0);
            for (String queue : List.of("w.s", "d.a.b")) {
                assertThat(artemis.server().locateQueue(queue).sendMessagesToDeadLetterAddress(null))
                        .isEqualTo(3);
            }

            run(0, command("artemis", artemis, false));
            run(0, List.of("message", "retry", "DLQ"));

            assertReceivesAll(new CorduroyConnectionFactory(url), wildcard);
            assertReceivesAll(new CorduroyConnectionFactory(url), dotted);
        }
    }
}
