package io.corduroy.cli.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.cli.Main;
import io.corduroy.cli.Samples;
import io.corduroy.cli.command.DestinationArgument;
import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.Await;
import io.corduroy.harness.Delay;
import io.corduroy.harness.Program;
import io.corduroy.harness.Sizes;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.Destination;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Moves generated brokers to Corduroy and back. An untouched twin of the source says what the applications must get. */
@Tag("full")
@Timeout(1_800)
@NullMarked
class MigrateAllTest extends MoveFixture {
    private Estate estate(String kind, int subscribers) {
        return new Estate("shop", Sizes.of(3, 50), Sizes.of(3, 20), subscribers, kind.equals("artemis"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"artemis", "classic"})
    @Tag("ci")
    void theApplicationsGetWhatAnUntouchedCopyGivesThem(String kind) throws Exception {
        Estate estate = estate(kind, 3);
        Map<Estate.Reader, List<String>> expected;
        try (OtherBroker twin = OtherBroker.of(kind, directory.resolve("twin"))) {
            estate.fill(twin);
            expected = estate.read(twin.factory(twin.url));
        }
        startCorduroy();
        try (OtherBroker source = OtherBroker.of(kind, directory.resolve("source"))) {
            estate.fill(source);
            source.stop();
            source.start();

            assertThat(run(0, command(kind, source, false, "--dry-run")))
                    .contains("queue:shop.q0", "n > 3 AND JMSPriority = 4", "noLocal", "create");
            assertThat(run(0, List.of("queue", "list"))).doesNotContain("shop");
            assertThat(run(
                            0,
                            command(
                                    kind,
                                    source,
                                    false,
                                    "--include",
                                    "shop.*",
                                    "--exclude",
                                    "topic:*",
                                    "--wait",
                                    "1s")))
                    .contains("queue:shop.q0")
                    .doesNotContain("shop.t0");
            assertThat(run(0, command(kind, source, false, "--wait", "1s"))).contains("0 are left");

            assertThat(expected.values()).allMatch(messages -> messages.size() >= 8);
            assertThat(estate.read(source.factory("tcp://127.0.0.1:" + port))).isEqualTo(expected);
            assertThat(estate.read(source.factory(source.url)).values()).allMatch(List::isEmpty);
            assertThat(run(0, List.of("queue", "list"))).doesNotContain("corduroy.transfer");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"artemis", "classic"})
    void corduroysOwnClientFindsItsSubscriptionsAndTheSendersIds(String kind) throws Exception {
        Estate estate = new Estate("own", 1, 1, 5, kind.equals("artemis"));
        startCorduroy();
        try (OtherBroker source = OtherBroker.of(kind, directory.resolve("source"))) {
            estate.fill(source);
            List<String> ids = new ArrayList<>();
            for (ConnectionFactory factory : List.of(
                    source.factory(source.url),
                    new JmsConnectionFactory("amqp://127.0.0.1:" + source.amqpPort()),
                    new org.apache.activemq.ActiveMQConnectionFactory(
                            source.url + "?jms.watchTopicAdvisories=false"))) {
                try (Connection connection = factory.createConnection()) {
                    Session session = connection.createSession(false, Session.AUTO_ACKNOWLEDGE);
                    Message message = session.createTextMessage("identified");
                    session.createProducer(session.createQueue("ids")).send(message);
                    ids.add(message.getJMSMessageID());
                }
            }

            run(0, command(kind, source, false, "--wait", "1s"));

            assertThat(estate.read(new CorduroyConnectionFactory(url)).values())
                    .allMatch(messages -> messages.size() >= 8);
            try (JMSContext context = new CorduroyConnectionFactory(url).createContext()) {
                JMSConsumer consumer = context.createConsumer(context.createQueue("ids"));
                for (String id : ids) {
                    assertThat(consumer.receive(60_000).getStringProperty("JMS_OriginalMessageID"))
                            .isEqualTo(id);
                }
            }
        }
    }

    /** Returns the time before the sends. */
    private static long schedule(String kind, OtherBroker broker, Estate estate) throws JMSException {
        long beforeMs = System.currentTimeMillis();
        List<ConnectionFactory> factories = new ArrayList<>(List.of(broker.factory(broker.url)));
        if (kind.equals("artemis")) {
            factories.add(new JmsConnectionFactory("amqp://127.0.0.1:" + broker.amqpPort()));
        }
        for (ConnectionFactory factory : factories) {
            try (Connection connection = factory.createConnection()) {
                Session session = connection.createSession(false, Session.AUTO_ACKNOWLEDGE);
                for (Destination each : estate.destinations(session)) {
                    MessageProducer producer = session.createProducer(each);
                    Message message = session.createTextMessage("scheduled");
                    message.setIntProperty("n", 5);
                    if (kind.equals("artemis")) {
                        producer.setDeliveryDelay(Estate.DELAY_MS);
                    } else {
                        message.setLongProperty("AMQ_SCHEDULED_DELAY", Estate.DELAY_MS);
                    }
                    producer.send(message);
                }
            }
        }
        return beforeMs;
    }

    private void assertDue(String name, int count, long beforeMs) throws JMSException {
        try (AdminConnection admin = (AdminConnection) new CorduroyConnectionFactory(url).createConnection()) {
            admin.start();
            List<Message> delayed =
                    Collections.list(DestinationArgument.parse(name).browse(admin, admin.createSession(), "", true));
            assertThat(delayed).as(name).hasSize(count);
            for (Message each : delayed) {
                assertThat(each.getJMSDeliveryTime() - Estate.DELAY_MS)
                        .isBetween(beforeMs - 1_000, System.currentTimeMillis());
            }
        }
    }

    @Test
    @Tag("ci")
    void scheduledMessagesOfArtemisKeepTheirDueTimesThereAndBack() throws Exception {
        Estate estate = new Estate("later", 1, 1, 2, false);
        startCorduroy();
        try (OtherBroker artemis = OtherBroker.of("artemis", directory.resolve("source"))) {
            estate.subscribe(artemis.factory(artemis.url));
            long beforeMs = schedule("artemis", artemis, estate);

            // The first run erases the due time in a message that the other subscription shares.
            run(0, command("artemis", artemis, false, "--exclude", "subscription:*/selective"));
            run(0, command("artemis", artemis, false));
            run(0, command("artemis", artemis, true));
            assertDue("later.q0", 0, beforeMs);
            assertThat(estate.read(artemis.factory(artemis.url)).values()).allMatch(List::isEmpty);
            run(0, command("artemis", artemis, false));

            assertDue("later.q0", 2, beforeMs);
            assertDue("subscription:later.t0/app.later.0.0/plain", 2, beforeMs);
            assertDue("subscription:later.t0/app.later.0.1/selective", 2, beforeMs);
            assertThat(run(0, List.of("queue", "list"))).doesNotContain("corduroy.transfer");
        }
    }

    @Test
    void scheduledMessagesOfClassicAreReadFromTheStoppedBroker() throws Exception {
        Estate estate = new Estate("later", 1, 1, 1, false);
        startCorduroy();
        try (OtherBroker.Classic classic =
                (OtherBroker.Classic) OtherBroker.of("classic", directory.resolve("source"))) {
            classic.noLocal = "none";
            estate.subscribe(classic.factory(classic.url));
            long beforeMs = schedule("classic", classic, estate);
            List<String> offline = withJars(List.of(
                    "migrate",
                    "--all",
                    "--from",
                    "classic",
                    "--scheduler-directory",
                    classic.scheduler().toString()));

            assertThat(run(4, command("classic", classic, false, "--wait", "500ms")))
                    .contains("--scheduler-directory");
            assertThat(run(4, offline)).contains("is Classic stopped");
            classic.stop();
            assertThat(run(0, offline)).contains("migrated 2 messages");
            assertThat(run(0, offline)).contains("migrated 0 messages");

            assertDue("later.q0", 1, beforeMs);
            assertThat(run(0, List.of("topic", "stat", "later.t0", "--output", "json")))
                    .contains("\"delayed\": 1");
            classic.start();
            assertThat(run(4, command("classic", classic, true))).contains("published with a delay");
            assertDue("later.q0", 0, beforeMs);
            assertThat(run(0, command("classic", classic, false, "--dry-run")))
                    .containsPattern("scheduler\\) +queue +1 +1");
        }
    }

    @Test
    void theDeadLetterOfASubscriptionOnArtemisIsRetriedToItAlone() throws Exception {
        Estate estate = new Estate("failing", 0, 1, 2, false);
        startCorduroy();
        try (OtherBroker artemis = OtherBroker.of("artemis", directory.resolve("source"))) {
            ConnectionFactory factory = artemis.factory(artemis.url);
            estate.subscribe(factory);
            estate.send(factory, 4, 5);
            try (Connection connection = estate.readers.get(0).connect(factory)) {
                Session session = connection.createSession(true, Session.SESSION_TRANSACTED);
                MessageConsumer consumer = estate.readers.get(0).open(session);
                for (int attempt = 0; attempt < 2; attempt++) {
                    assertThat(consumer.receive(60_000)).isNotNull();
                    session.rollback();
                }
            }

            run(0, command("artemis", artemis, false));
            run(0, List.of("message", "retry", "DLQ"));

            assertThat(estate.read(new CorduroyConnectionFactory(url)).values())
                    .allMatch(messages -> messages.size() == 1);
        }
    }

    @Test
    void classicNeedsToBeToldOfNoLocal() throws Exception {
        startCorduroy();
        try (OtherBroker classic = OtherBroker.of("classic", directory.resolve("source"))) {
            new Estate("local", 0, 1, 3, false).subscribe(classic.factory(classic.url));
            List<String> command =
                    new ArrayList<>(List.of("migrate", "--all", "--from", "classic", "--from-url", classic.url));

            assertThat(run(2, withJars(command))).contains("--management-url");
            command.addAll(classic.options(false));
            assertThat(run(2, withJars(command))).contains("--no-local none");
            command.addAll(List.of("--no-local", "local.t0/app.local.0.2/noLocal"));
            assertThat(run(2, withJars(command))).contains("matches nothing");
        }
    }

    /** Classic can take the backlog of a topic's only subscription. */
    @ParameterizedTest
    @ValueSource(strings = {"artemis", "classic"})
    @Tag("ci")
    void theWayBack(String kind) throws Exception {
        Estate estate = estate(kind, kind.equals("artemis") ? 3 : 1);
        startCorduroy();
        ConnectionFactory corduroy = new CorduroyConnectionFactory(url);
        estate.subscribe(corduroy);
        estate.send(corduroy, 0, 12);
        Map<Estate.Reader, List<String>> expected = estate.read(corduroy);
        estate.send(corduroy, 0, 12);
        try (OtherBroker target = OtherBroker.of(kind, directory.resolve("target"))) {
            try (Connection connection = corduroy.createConnection()) {
                Samples.send(connection, "samples", 12);
            }

            assertThat(run(0, command(kind, target, true))).contains("0 are left");

            assertThat(estate.read(target.factory(target.url))).isEqualTo(expected);
            assertThat(estate.read(corduroy).values()).allMatch(List::isEmpty);
            run(0, command(kind, target, false, "--include", "samples"));
            try (Connection connection =
                    new CorduroyConnectionFactory(url + "?deserialization=io.corduroy.cli.*").createConnection()) {
                connection.start();
                Session session = connection.createSession();
                MessageConsumer consumer = session.createConsumer(session.createQueue("samples"));
                for (int n = 0; n < 12; n++) {
                    Samples.verify(consumer.receive(60_000), n);
                }
            }
        }
    }

    @Test
    void classicTakesNoBacklogThatOtherSubscribersWouldGetToo() throws Exception {
        Estate estate = new Estate("several", 0, 1, 2, false);
        startCorduroy();
        ConnectionFactory corduroy = new CorduroyConnectionFactory(url);
        estate.subscribe(corduroy);
        estate.send(corduroy, 4, 5);
        try (OtherBroker classic = OtherBroker.of("classic", directory.resolve("target"))) {
            assertThat(run(4, command("classic", classic, true))).contains("would reach other subscriptions");

            assertThat(estate.read(corduroy).values()).allMatch(messages -> messages.size() == 1);
        }
    }

    /** Between its kills the command follows live producers, and now and then a broker stops under it. */
    @ParameterizedTest
    @CsvSource({"artemis, false", "classic, false", "artemis, true", "classic, true"})
    void killsLoseAndRepeatNothing(String kind, boolean back) throws Exception {
        int perRound = 600;
        int kills = Sizes.of(4, 10);
        Estate estate = new Estate("killed", 2, 2, back && kind.equals("classic") ? 1 : 2, false);
        startCorduroy();
        try (OtherBroker other = OtherBroker.of(kind, directory.resolve("other"))) {
            ConnectionFactory source = back ? new CorduroyConnectionFactory(url) : other.factory(other.url);
            ConnectionFactory target = back ? other.factory(other.url) : new CorduroyConnectionFactory(url);
            estate.subscribe(source);
            Random random = new Random(kind.length());
            for (int round = 0; round < kills; round++) {
                int from = 12 + round * perRound;
                estate.send(source, from, from + perRound / 2);
                try (Program command = new Program(
                        directory,
                        "migrate-" + round,
                        Program.java("-cp", CLASS_PATH, Main.class.getName()),
                        command(kind, other, back, "--follow", "--url", url).toArray())) {
                    Await.until(
                            "the command runs",
                            () -> String.join("", command.diagnostics()).contains("following the source"));
                    estate.send(source, from + perRound / 2, from + perRound);
                    Delay.forNs(TimeUnit.MILLISECONDS.toNanos(random.nextInt(1_500)));
                    if (round % 4 == 1) {
                        other.stop();
                        other.start();
                    } else if (round % 4 == 2) {
                        stopCorduroy();
                        startCorduroy();
                    }
                    Delay.forNs(TimeUnit.MILLISECONDS.toNanos(random.nextInt(1_500)));
                    command.killWithDescendants();
                }
            }
            Await.until(
                    "the brokers have noticed the last kill",
                    () -> !run(0, command(kind, other, back, "--dry-run")).contains("consumers"));

            run(0, command(kind, other, back, "--wait", "1s"));

            List<String> numbers = IntStream.range(12, 12 + kills * perRound)
                    .mapToObj(String::valueOf)
                    .toList();
            estate.read(target)
                    .forEach((reader, messages) -> assertThat(messages.stream()
                                    .map(each -> each.substring(1, each.indexOf(',')))
                                    .toList())
                            .as(reader.toString())
                            .isEqualTo(numbers));
        }
    }
}
