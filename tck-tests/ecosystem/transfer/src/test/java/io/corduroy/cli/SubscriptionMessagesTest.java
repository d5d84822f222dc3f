package io.corduroy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.cli.command.DestinationArgument;
import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.Await;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.destination.SubscriptionAddress;
import io.corduroy.protocol.routing.TopicPattern;
import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import jakarta.jms.Connection;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import jakarta.jms.Topic;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands for a queue's messages, on durable subscriptions of a server with three log partitions. */
@NullMarked
@Tag("slow")
class SubscriptionMessagesTest extends TransferFixture {
    private static String subscribe(String topic, String name, String... options) {
        run(
                0,
                Stream.concat(Stream.of("subscription", "create", topic, name, "--shared"), Stream.of(options))
                        .toArray());
        return new SubscriptionAddress(topic, "", name).toString();
    }

    private static void send(Session in, Destination destination, String... texts) throws JMSException {
        try (MessageProducer producer = in.createProducer(destination)) {
            for (String text : texts) {
                Message message = in.createTextMessage(text);
                message.setStringProperty("text", text);
                producer.send(message);
            }
        }
    }

    private static Map<String, String> stat(String address) throws JMSException {
        return DestinationArgument.parse(address).stat((AdminConnection) connection);
    }

    /** Receives as many messages as the subscription counts. */
    private static List<Message> drain(String address) throws JMSException {
        SubscriptionAddress parts = SubscriptionAddress.parse(address).orElseThrow();
        Map<String, String> row = stat(address);
        List<Message> received = new ArrayList<>();
        try (Session own = connection.createSession(Session.SESSION_TRANSACTED)) {
            Topic topic = own.createTopic(parts.topic().replace(TopicPattern.PREFIX, ""));
            MessageConsumer consumer =
                    own.createSharedDurableConsumer(topic, parts.name(), AdminColumn.SELECTOR.textIn(row));
            for (long left = AdminColumn.MESSAGES.numberIn(row); left > 0; left--) {
                received.add(Objects.requireNonNull(consumer.receive(60_000), "a counted message"));
            }
            own.commit();
        }
        return received;
    }

    private static List<String> texts(String address) throws JMSException {
        List<String> texts = new ArrayList<>();
        for (Message each : drain(address)) {
            texts.add(each.getBody(String.class));
        }
        return texts;
    }

    private static void fail(String topic, String name) throws JMSException {
        try (Session own = connection.createSession(Session.SESSION_TRANSACTED)) {
            assertThat(own.createSharedDurableConsumer(own.createTopic(topic), name)
                            .receive(60_000))
                    .isNotNull();
            own.rollback();
        }
    }

    /** The topics are on different log partitions, so the dead letters take both ways. */
    @ParameterizedTest
    @ValueSource(strings = {"a", "b", "c", "with/slash"})
    void aDeadLetterNamesItsSubscriptionAndARetryReachesNoOther(String suffix) throws JMSException {
        String topic = "failing." + suffix;
        String deadLetters = "dead." + suffix.length() % 2;
        run(0, "topic", "create", topic, "--max-deliveries", 1, "--dead-letter-queue", deadLetters);
        String failing = subscribe(topic, "fails/100%" + suffix);
        String other = subscribe(topic, "other" + suffix);
        send(session, session.createTopic(topic), "poison");

        for (int round = 0; round < 2; round++) {
            fail(topic, "fails/100%" + suffix);
            Await.until(
                    "the dead letter",
                    () -> run(0, "queue", "list", "--output", "json").matches("(?s).*\"" + deadLetters + "\".*")
                            && depth(deadLetters) == 1);
            assertThat(run(0, "message", "peek", deadLetters))
                    .contains(SubscriptionAddress.PROPERTY + "=" + failing, "topic://" + topic);
            assertThat(run(0, "message", "retry", deadLetters, "--dry-run")).contains(failing);
            run(0, "message", "retry", deadLetters);
            assertThat(depth(deadLetters)).isZero();
        }

        assertThat(texts(failing)).containsExactly("poison");
        assertThat(texts(other)).containsExactly("poison");
    }

    @Test
    void aMoveBypassesTheSelectorWhichStillRejectsWhatWasPublished() throws JMSException {
        run(0, "topic", "create", "picky");
        String picky = subscribe("picky", "picky", "--selector", "text LIKE 'yes%'");
        String other = subscribe("picky", "easy");
        try (Session transacted = connection.createSession(Session.SESSION_TRANSACTED)) {
            send(transacted, transacted.createTopic("picky"), "no 1", "yes 2");
            transacted.commit();
        }
        send(session, session.createQueue("picky.source"), "moved 3", "moved 4");

        run(0, "message", "move", "picky.source", picky);

        assertThat(run(0, "message", "peek", picky))
                .contains("yes 2", "moved 3")
                .doesNotContain("no 1");
        assertThat(texts(picky)).containsExactly("yes 2", "moved 3", "moved 4");
        assertThat(texts(other)).containsExactly("no 1", "yes 2");
    }

    @Test
    void purgeAndMoveLeaveTheOtherSubscriptionsAlone() throws JMSException {
        run(0, "topic", "create", "shared");
        run(0, "queue", "create", "shared.out");
        String first = subscribe("shared", "first");
        String second = subscribe("shared", "second");
        send(session, session.createTopic("shared"), "1", "2", "3", "4");

        run(0, "message", "purge", first, "--selector", "text = '2'");
        run(0, "message", "move", first, "shared.out", "--limit", 1);
        run(0, "message", "move", first, second, "--limit", 1);

        assertThat(run(2, "message", "move", first, first)).contains("both source and target");
        assertThat(run(3, "message", "purge", "subscription:shared//third")).contains("does not exist");
        assertThat(run(2, "message", "send", first, "--text", "x")).contains("takes a queue or topic");
        assertThat(depth("shared.out")).isOne();
        assertThat(texts(first)).containsExactly("4");
        assertThat(texts(second)).containsExactly("1", "2", "3", "4", "3");
    }

    @Test
    void anExportCanBeImportedWithItsDelays() throws Exception {
        try (Connection plain = new CorduroyConnectionFactory(url).createConnection()) {
            Samples.send(plain, "samples", 12);
        }
        try (MessageProducer producer = session.createProducer(session.createQueue("samples"))) {
            producer.setDeliveryDelay(3_600_000);
            producer.send(session.createTextMessage("later"));
        }
        run(0, "topic", "create", "imported");
        run(0, "queue", "create", "samples.again");
        String target = subscribe("imported", "target");
        String other = subscribe("imported", "untouched");

        run(0, "message", "export", "samples", directory.resolve("first"));
        run(0, "message", "import", target, directory.resolve("first"));
        Await.until(
                "the inbox is emptied",
                () -> run(0, "queue", "diagnose", target).matches("(?s).*no-consumer +12.*"));
        run(0, "message", "export", target, directory.resolve("second"));
        run(0, "message", "import", "samples.again", directory.resolve("second"));

        assertThat(stat(target)).containsEntry("messages", "13").containsEntry("delayed", "1");
        assertThat(stat(other)).containsEntry("messages", "0");
        assertThat(run(0, "message", "purge", "samples.again", "--delayed")).contains("1");
        assertHasSamples("samples.again", 12);
        assertThat(run(0, "message", "peek", target, "--delayed")).contains("later");
        run(0, "message", "deliver", target);
        List<Message> received = drain(target);
        assertThat(received).hasSize(13);
        for (int n = 0; n < 12; n++) {
            Samples.verify(received.get(n), n);
            assertThat(received.get(n).getJMSDestination()).isEqualTo(session.createTopic("imported"));
            assertThat(received.get(n).propertyExists(Origin.DESTINATION_PROPERTY))
                    .isFalse();
        }
    }

    @Test
    void aPurgeTakesTheMessagesInARedeliveryDelay() throws JMSException {
        run(0, "topic", "create", "slow", "--redelivery-delay", "1h");
        String slow = subscribe("slow", "slow");
        String other = subscribe("slow", "quick");
        send(session, session.createTopic("slow"), "fails");
        fail("slow", "slow");
        assertThat(run(0, "message", "peek", slow, "--delayed")).contains("fails");

        run(0, "message", "purge", slow);

        assertThat(stat(slow)).containsEntry("messages", "0");
        assertThat(texts(other)).containsExactly("fails");
    }

    @ParameterizedTest
    @ValueSource(strings = {"topic", "stream"})
    void aPauseStopsOneSubscription(String kind) throws JMSException {
        String topic = "paused." + kind;
        run(0, kind, "create", topic, "--partitions", kind.equals("stream") ? 3 : 1);
        String paused = subscribe(topic, "paused" + kind);
        String other = subscribe(topic, "running" + kind);
        run(0, "queue", "pause", paused);
        send(session, session.createTopic(topic), "waits");

        try (MessageConsumer consumer =
                session.createSharedDurableConsumer(session.createTopic(topic), "paused" + kind)) {
            assertThat(texts(other)).containsExactly("waits");
            assertThat(consumer.receiveNoWait()).isNull();
            assertThat(run(0, "queue", "diagnose", paused)).contains("The subscription is paused");
            assertThat(run(0, "message", "peek", paused)).contains("waits");
            run(0, "queue", "resume", paused);
            assertThat(consumer.receive(60_000).getBody(String.class)).isEqualTo("waits");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"--stream=true", "--retention-time=1h", "--overflow=drop-oldest"})
    void aDeliveryIsRefusedWhereOthersCouldReadOrLoseMessages(String setting) throws JMSException {
        String topic = "refusing" + setting.length();
        run(0, "topic", "create", topic, setting);
        String address = subscribe(topic, topic);
        send(session, session.createQueue(topic), "stays");
        run(0, "message", "export", topic, directory.resolve("file"));

        assertThat(run(2, "message", "move", topic, address)).contains("takes no messages");
        assertThat(run(2, "message", "import", address, directory.resolve("file")))
                .contains("takes no messages");
        assertThat(depth(topic)).isOne();
    }

    @Test
    void aWildcardSubscriberSeesTheTopicOfARetriedOrImportedMessage() throws JMSException {
        subscribe("wild.>", "wild");
        String topic = TopicPattern.PREFIX + "wild.>";
        String address = new SubscriptionAddress(topic, "", "wild").toString();
        run(0, "topic", "alter", topic, "--max-deliveries", 1, "--dead-letter-queue", "wild-dead");
        run(0, "queue", "create", "wild-dead");
        send(session, session.createTopic("wild.eu"), "poison");
        fail("wild.>", "wild");
        Await.until("the dead letter", () -> depth("wild-dead") == 1);

        run(0, "message", "retry", "wild-dead");
        run(0, "message", "export", address, directory.resolve("file"));
        run(0, "message", "import", address, directory.resolve("file"));

        List<Message> received = drain(address);
        assertThat(received).hasSize(2);
        for (Message each : received) {
            assertThat(each.getJMSDestination()).isEqualTo(session.createTopic("wild.eu"));
        }
    }

    @Test
    void theDeadLetterOfADeletedSubscriptionStays() throws JMSException {
        run(0, "topic", "create", "gone", "--max-deliveries", 1, "--dead-letter-queue", "gone-dead");
        run(0, "queue", "create", "gone-dead");
        subscribe("gone", "gone");
        send(session, session.createTopic("gone"), "poison");
        fail("gone", "gone");
        Await.until("the dead letter", () -> depth("gone-dead") == 1);
        run(0, "subscription", "delete", "gone", "gone", "--shared");

        assertThat(run(0, "message", "retry", "gone-dead")).contains("has no durable subscription");
        assertThat(depth("gone-dead")).isOne();
    }

    @Test
    void messagesDelaysAndAPauseSurviveARestart() throws Exception {
        NodeConfig config = NodeConfig.parse(
                "test", "node.partitions: 2\nlisten.address: 127.0.0.1:0\nnode.data: " + directory.resolve("data"));
        String address = "subscription:kept//s";
        try (Node first = Node.start(config);
                AdminConnection admin =
                        (AdminConnection) new CorduroyConnectionFactory(first.listen()).createConnection()) {
            admin.administer(AdminVerb.TOPIC_CREATE, Map.of("name", "kept"));
            admin.administer(
                    AdminVerb.SUBSCRIPTION_CREATE,
                    Map.of("topic", "kept", "subscription", "s", "shared", "true", "selector", "absent = 1"));
            Session own = admin.createSession(Session.SESSION_TRANSACTED);
            send(own, own.createTopic("kept"), "rejected");
            send(own, own.createQueue("kept"), "now");
            MessageProducer producer = own.createProducer(own.createQueue("kept"));
            producer.setDeliveryDelay(3_600_000);
            producer.send(own.createTextMessage("later"));
            own.commit();
            admin.administer(AdminVerb.MESSAGE_MOVE, Map.of("from", "kept", "to", address));
            admin.administer(AdminVerb.MESSAGE_MOVE, Map.of("from", "kept", "to", address, "delayed", "true"));
            admin.administer(AdminVerb.QUEUE_PAUSE, Map.of("name", address));
        }

        try (Node second = Node.start(config);
                AdminConnection admin =
                        (AdminConnection) new CorduroyConnectionFactory(second.listen()).createConnection()) {
            assertThat(DestinationArgument.parse(address).stat(admin))
                    .containsEntry("paused", "true")
                    .containsEntry("delayed", "1");
            admin.administer(AdminVerb.QUEUE_RESUME, Map.of("name", address));
            admin.administer(AdminVerb.MESSAGE_DELIVER, Map.of("name", address));
            admin.start();
            Session own = admin.createSession();
            MessageConsumer consumer = own.createSharedDurableConsumer(own.createTopic("kept"), "s", "absent = 1");
            assertThat(consumer.receive(60_000).getBody(String.class)).isEqualTo("now");
            assertThat(consumer.receive(60_000).getBody(String.class)).isEqualTo("later");
        }
    }
}
