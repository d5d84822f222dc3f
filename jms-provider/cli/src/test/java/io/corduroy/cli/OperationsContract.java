package io.corduroy.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.Await;
import io.corduroy.harness.Delay;
import io.corduroy.protocol.AdminVerb;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The operator's commands as applications experience them, on a server or cluster with three partitions. */
abstract class OperationsContract {
    private final List<Connection> connections = new ArrayList<>();

    /** One URL per node. */
    abstract List<String> urls();

    @AfterEach
    void closeConnections() throws JMSException {
        for (Connection each : connections) {
            each.close();
        }
    }

    @Test
    void aPausedQueueAcceptsMessagesAndDispatchesThemAfterResume() throws Exception {
        run("queue", "create", "paused", "--partitions", "3");
        Session session = session(Session.AUTO_ACKNOWLEDGE);
        MessageConsumer consumer = session.createConsumer(session.createQueue("paused"));

        run("queue", "pause", "paused");
        for (int group = 0; group < 9; group++) {
            Message message = session.createMessage();
            message.setStringProperty("JMSXGroupID", "group-" + group);
            session.createProducer(session.createQueue("paused")).send(message);
        }

        assertThat(consumer.receiveNoWait()).isNull();
        assertThat(diagnose("paused")).hasSize(3).allMatch(row -> row.startsWith("paused "));
        assertThat(table(AdminVerb.QUEUE_LIST, Map.of("pattern", "paused"), "paused", "messages", "in-flight"))
                .containsExactly("true 9 0");
        run("queue", "resume", "paused");
        for (int i = 0; i < 9; i++) {
            assertThat(consumer.receive(30_000)).isNotNull();
        }
    }

    @Test
    void idleConnectionsOfEveryNodeAreListedAndClosed() throws Exception {
        for (String url : urls()) {
            List<String> before = table(AdminVerb.CONNECTION_LIST, Map.of(), "connection");
            Connection idle = connect(url);
            CompletableFuture<JMSException> failure = new CompletableFuture<>();
            idle.setExceptionListener(failure::complete);
            idle.start();
            List<String> added = new ArrayList<>(table(AdminVerb.CONNECTION_LIST, Map.of(), "connection"));
            added.removeAll(before);
            assertThat(added).hasSize(1);

            run("connection", "close", added.get(0));

            assertThat(failure.get(30, TimeUnit.SECONDS)).hasMessageContaining("closed by an administrator");
        }
        assertThatThrownBy(() -> table(AdminVerb.CONNECTION_CLOSE, Map.of("connection", "none")))
                .hasMessageContaining("unknown connection");
    }

    @Test
    void closingTheConnectionOfAStuckConsumerReleasesItsMessage() throws Exception {
        run("queue", "create", "stuck", "--partitions", "3");
        run("message", "send", "stuck", "--text", "a");
        Connection stuck = connect(urls().get(0));
        stuck.setClientID("worker");
        stuck.start();
        Session holding = stuck.createSession(Session.CLIENT_ACKNOWLEDGE);
        assertThat(holding.createConsumer(holding.createQueue("stuck")).receive(30_000))
                .isNotNull();
        String id = table(AdminVerb.CONNECTION_LIST, Map.of("client", "worker"), "connection")
                .get(0);
        assertThat(table(AdminVerb.CONNECTION_LIST, Map.of("client", id), "consumers", "in-flight", "peer"))
                .singleElement()
                .asString()
                .startsWith("1 1 ")
                .contains("127.0.0.1");
        assertThat(table(AdminVerb.CONSUMER_LIST, Map.of("connection", id), "name", "status", "in-flight", "held-ms"))
                .hasSize(3)
                .anyMatch(row -> row.matches("stuck active 1 [0-9]+"));
        assertThat(run("queue", "diagnose", "stuck")).contains("held", id);

        run("connection", "close", id);

        assertThat(diagnose("stuck")).contains("no-consumer 1");
        Session next = session(Session.AUTO_ACKNOWLEDGE);
        assertThat(next.createConsumer(next.createQueue("stuck"))
                        .receive(30_000)
                        .getJMSRedelivered())
                .isTrue();
    }

    @Test
    void theDiagnosisFollowsTheQueue() throws Exception {
        run("queue", "create", "slow", "--redelivery-delay", "1h");
        assertThat(diagnose("slow")).containsExactly("empty 0");

        run("message", "send", "slow", "--text", "a");
        assertThat(diagnose("slow")).containsExactly("no-consumer 1");

        Session session = session(Session.SESSION_TRANSACTED);
        assertThat(session.createConsumer(session.createQueue("slow"), "color = 'red'")
                        .receiveNoWait())
                .isNull();
        assertThat(diagnose("slow")).containsExactly("no-selector-matches 1");

        assertThat(session.createConsumer(session.createQueue("slow")).receive(30_000))
                .isNotNull();
        assertThat(diagnose("slow")).containsExactly("held 1");

        session.rollback();
        MessageProducer producer = session.createProducer(session.createQueue("slow"));
        producer.setDeliveryDelay(3_600_000);
        producer.send(session.createMessage());
        session.commit();
        assertThat(diagnose("slow")).containsExactly("delayed 1", "delayed 1");
    }

    @Test
    void deadLettersReturnToTheirOwnQueuesAndTheRestStays() throws Exception {
        Session session = session(Session.SESSION_TRANSACTED);
        Map<String, List<String>> ids = new TreeMap<>();
        for (String name : List.of("a", "b", "c", "deleted")) {
            run("queue", "create", name, "--max-deliveries", "1");
            ids.put(
                    name,
                    failTwice(session, session.createConsumer(session.createQueue(name)), session.createQueue(name)));
        }
        run("topic", "create", "news", "--max-deliveries", "1");
        failTwice(
                session,
                session.createSharedDurableConsumer(session.createTopic("news"), "archive"),
                session.createTopic("news"));
        run("message", "send", "DLQ", "--text", "direct");
        Await.until("DLQ has 11 messages", () -> diagnose("DLQ").equals(List.of("no-consumer 11")));
        run("queue", "delete", "deleted");
        ids.remove("deleted");

        assertThat(retry("dry-run", "true")).contains("a 2 0", "b 2 0", "c 2 0", "subscription:news//archive 2 0");
        assertThat(diagnose("DLQ")).containsExactly("no-consumer 11");
        assertThat(retry("selector", "n = 0")).contains("a 1 0", "b 1 0", "c 1 0");
        assertThat(retry("only-to", "b")).containsExactly("b 1 0");
        assertThat(retry("only-to", "b")).isEmpty();
        assertThatThrownBy(() -> retry("only-to", "typo")).hasMessageContaining("\"typo\" does not exist");
        assertThat(retry("limit", "1")).filteredOn(row -> row.endsWith(" 1 0")).hasSize(1);
        run("message", "retry", "DLQ");

        assertThat(diagnose("DLQ")).containsExactly("no-consumer 3");
        assertThat(table(AdminVerb.QUEUE_LIST, Map.of("pattern", "deleted"))).isEmpty();
        for (Map.Entry<String, List<String>> queue : ids.entrySet()) {
            MessageConsumer consumer = session.createConsumer(session.createQueue(queue.getKey()));
            for (String id : queue.getValue()) {
                assertThat(consumer.receive(30_000).getJMSMessageID()).isEqualTo(id);
            }
            assertThat(consumer.receiveNoWait()).isNull();
        }
        session.commit();
    }

    @Test
    void theDryRunOfARetryPredictsWhatFitsOnAnyLogPartition() throws Exception {
        Session session = session(Session.SESSION_TRANSACTED);
        run("queue", "create", "failed", "--layout", "1");
        for (String log : List.of("1", "2", "3")) {
            String name = "limited" + log;
            run("queue", "create", name, "--layout", log, "--max-deliveries", "1", "--dead-letter-queue", "failed");
            failTwice(session, session.createConsumer(session.createQueue(name)), session.createQueue(name));
        }
        Await.until("all have failed", () -> diagnose("failed").equals(List.of("no-consumer 6")));
        run("queue", "alter", "limited1", "--max-bytes", "1");
        run("queue", "alter", "limited2", "--max-bytes", "1");
        run("queue", "alter", "limited3", "--max-messages", "1");

        for (String dryRun : List.of("true", "false")) {
            Map<String, String> arguments = Map.of("name", "failed", "dry-run", dryRun);
            assertThat(table(AdminVerb.MESSAGE_RETRY, arguments, "target", "affected", "skipped"))
                    .containsExactlyInAnyOrder("limited1 1 1", "limited2 1 1", "limited3 1 1");
        }
    }

    @Test
    void theDryRunOfAPurgeCountsAllPartitionsAndRemovesNothing() throws Exception {
        run("queue", "create", "counted", "--partitions", "3");
        Session session = session(Session.AUTO_ACKNOWLEDGE);
        sendGroups(session, session.createQueue("counted"));
        MessageProducer producer = session.createProducer(session.createQueue("counted"));
        producer.setDeliveryDelay(3_600_000);
        producer.send(session.createMessage());

        for (List<String> expected : List.of(
                List.of("delayed", "true", "1"),
                List.of("available-only", "true", "12"),
                List.of("limit", "7", "7"),
                List.of("selector", "JMSPriority > 0", "13"))) {
            Map<String, String> arguments =
                    Map.of("name", "counted", "dry-run", "true", expected.get(0), expected.get(1));
            assertThat(table(AdminVerb.MESSAGE_PURGE, arguments, "affected")).containsExactly(expected.get(2));
        }

        assertThat(table(AdminVerb.MESSAGE_PURGE, Map.of("name", "counted"), "affected"))
                .containsExactly("13");
    }

    @Test
    void queuesOfAnyLayoutAreRewoundForkedAndTraced() throws Exception {
        for (String partitions : List.of("1", "3", "5")) {
            String name = "kept" + partitions;
            run("queue", "create", name, "--partitions", partitions, "--retention-time", "1h");
            Session session = session(Session.AUTO_ACKNOWLEDGE);
            List<String> ids = sendGroups(session, session.createQueue(name));
            MessageConsumer consumer = session.createConsumer(session.createQueue(name));
            assertThatThrownBy(() -> table(AdminVerb.QUEUE_REWIND, Map.of("name", name, "to", "earliest")))
                    .hasMessageContaining("has consumers");
            assertReceives(consumer, ids);

            CommandRun unconfirmed = CommandRun.of("queue", "rewind", name, "--to", "1m", "--url", urls().get(0));
            assertThat(unconfirmed.err()).contains("12 messages", "--yes");
            run("queue", "rewind", name, "--to", ids.get(7), "--yes");
            run("queue", "fork", name, name + ".rest", "--check");
            run("queue", "fork", name, name + ".rest");
            run("queue", "fork", name, name + ".all", "--from", "earliest");

            assertReceives(session.createConsumer(session.createQueue(name)), ids.subList(7, 12));
            assertReceives(session.createConsumer(session.createQueue(name + ".rest")), ids.subList(7, 12));
            assertReceives(session.createConsumer(session.createQueue(name + ".all")), ids);
            assertThat(run("message", "trace", ids.get(7)))
                    .containsSubsequence("sent", "acknowledged", "rewound", "forked", "retained");
            assertThatThrownBy(() -> table(AdminVerb.QUEUE_FORK, Map.of("name", name, "new", name + ".all")))
                    .hasMessageContaining("exists already");
        }
    }

    @Test
    void aSubscriptionOfAStreamIsRewoundBeyondItsCreation() throws Exception {
        run("topic", "create", "events", "--stream", "true", "--partitions", "4");
        Session session = session(Session.AUTO_ACKNOWLEDGE);
        List<String> ids = sendGroups(session, session.createTopic("events"));
        run("subscription", "create", "events", "late", "--shared");

        run("subscription", "rewind", "events", "late", "--shared", "--to", ids.get(2), "--yes");
        assertReceives(session.createSharedDurableConsumer(session.createTopic("events"), "late"), ids.subList(2, 12));

        run("subscription", "rewind", "events", "late", "--shared", "--to", "1", "--stream-partition", "1", "--yes");
        List<String> later = new ArrayList<>();
        for (String id : ids) {
            if (table(AdminVerb.MESSAGE_TRACE, Map.of("id", id), "detail").stream()
                    .anyMatch(detail -> detail.matches("stream partition 1, offset [1-9]"))) {
                later.add(id);
            }
        }
        assertThat(later).isNotEmpty();
        assertReceives(session.createSharedDurableConsumer(session.createTopic("events"), "late"), later);
    }

    @Test
    void aTraceFollowsAMessageToAnotherPartition() throws Exception {
        run("queue", "create", "here", "--layout", "1");
        run("queue", "create", "there", "--layout", "2");
        Session session = session(Session.AUTO_ACKNOWLEDGE);
        String id = sendGroups(session, session.createQueue("here")).get(0);

        run("message", "move", "here", "there");

        assertThat(table(AdminVerb.MESSAGE_TRACE, Map.of("id", id), "partition", "event", "name"))
                .containsSubsequence("1 sent here", "1 moved here", "2 forwarded there", "2 waiting there");
        assertThat(run("message", "trace", "ID:0000000000000001-1-1")).contains("unknown", "issued this ID");
    }

    /** Sends twelve messages with different groups and timestamps, and returns their IDs. */
    private static List<String> sendGroups(Session session, jakarta.jms.Destination to) throws Exception {
        List<String> ids = new ArrayList<>();
        for (int group = 0; group < 12; group++) {
            Message message = session.createMessage();
            message.setStringProperty("JMSXGroupID", "group-" + group);
            session.createProducer(to).send(message);
            ids.add(message.getJMSMessageID());
            Delay.forMs(2); // gives each message a different timestamp
        }
        return ids;
    }

    private static void assertReceives(MessageConsumer consumer, List<String> ids) throws JMSException {
        List<String> received = new ArrayList<>();
        while (received.size() < ids.size()) {
            received.add(consumer.receive(30_000).getJMSMessageID());
        }
        assertThat(received).containsExactlyInAnyOrderElementsOf(ids);
        assertThat(consumer.receiveNoWait()).isNull();
        consumer.close();
    }

    /** Sends two messages, rolls back their delivery and returns their IDs. */
    private static List<String> failTwice(Session session, MessageConsumer consumer, jakarta.jms.Destination to)
            throws JMSException {
        List<String> ids = new ArrayList<>();
        for (int n = 0; n < 2; n++) {
            Message message = session.createMessage();
            message.setIntProperty("n", n);
            session.createProducer(to).send(message);
            session.commit();
            ids.add(consumer.receive(30_000).getJMSMessageID());
            session.rollback();
        }
        consumer.close();
        return ids;
    }

    private List<String> retry(String argument, String value) throws JMSException {
        return table(AdminVerb.MESSAGE_RETRY, Map.of("name", "DLQ", argument, value), "target", "affected", "skipped");
    }

    private List<String> diagnose(String queue) throws JMSException {
        return table(AdminVerb.QUEUE_DIAGNOSE, Map.of("name", queue), "reason", "messages");
    }

    @BeforeEach
    void connectAdministrator() throws JMSException {
        connect(urls().get(0));
    }

    private List<String> table(AdminVerb verb, Map<String, String> arguments, String... columns) throws JMSException {
        return ((AdminConnection) connections.get(0))
                .administer(verb, arguments).stream()
                        .map(row -> Stream.of(columns).map(row::get).collect(Collectors.joining(" ")))
                        .toList();
    }

    String run(String... words) {
        CommandRun run = CommandRun.of(Stream.concat(Stream.of(words), Stream.of("--url", urls().get(0)))
                .toArray(String[]::new));
        assertThat(run.status()).as(run.err()).isZero();
        return run.out();
    }

    private Session session(int mode) throws JMSException {
        Connection connection = connect(urls().get(0));
        connection.start();
        return connection.createSession(mode);
    }

    private Connection connect(String url) throws JMSException {
        Connection connection = new CorduroyConnectionFactory(url).createConnection();
        connections.add(connection);
        return connection;
    }
}
