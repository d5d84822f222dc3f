package io.corduroy.faults.waits;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.client.CorduroyXAConnectionFactory;
import io.corduroy.harness.Await;
import jakarta.jms.Connection;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.Message;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import jakarta.jms.TemporaryQueue;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What one step of each call pattern costs. Counts are rounded averages, which hides an occasional dispatch mark. */
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
class CallCountsTest {
    private static final int WARM_UP = 4;
    private static final int STEPS = 20;

    /** Pattern, fsyncs and requests. Each request is a round trip, except those in brackets, which no call waits for. */
    private static final List<String> COSTS = List.of(
            "producer-per-send 1 Send",
            "session-per-send 1 [CloseSession] Commit [OpenProducer] [Send]",
            "connection-per-send 1 Attach Bye Channel [CloseSession] Hello OpenDestination OpenProducer Send",
            "consumer-per-receive 1 [Acknowledge] CloseConsumer Commit OpenConsumer",
            "empty-poll 0 CloseConsumer Drain OpenConsumer",
            "transacted-forward 1 [Acknowledge] Commit [Send]",
            "xa-forward 2 [Acknowledge] DecideBranch PrepareBranch [Send]",
            "client-acknowledge-each 1 Acknowledge",
            "temporary-queue-per-request 2 [Acknowledge] [Acknowledge] [Admin] CloseConsumer Drain OpenConsumer [OpenDestination] Send Send",
            "selector-per-request 2 [Acknowledge] [Acknowledge] CloseConsumer OpenConsumer Send Send",
            "workers-with-groups 1 [Acknowledge] Commit",
            "workers-rolling-back 2 [Acknowledge] Commit Drain Release Release");

    @Test
    void onOneNode(@TempDir Path directory) throws Exception {
        List<String> found = new ArrayList<>();
        try (CountedNodes nodes = new CountedNodes(1, 1, directory);
                RequestCounter proxy = new RequestCounter(nodes.url())) {
            for (String cost : COSTS) {
                try (Calls calls = new Calls(proxy.url(), patternOf(cost))) {
                    StringBuilder line = new StringBuilder(measure(nodes, calls, patternOf(cost), proxy::take));
                    proxy.take().forEach((type, count) -> line.append((" " + type).repeat(perStep(count))));
                    found.add(line.toString());
                }
            }
        }

        assertThat(found)
                .containsExactlyElementsOf(COSTS.stream()
                        .map(cost -> cost.replace("[", "").replace("]", ""))
                        .toList());
    }

    @Test
    void onThreeNodesWithSixPartitions(@TempDir Path directory) throws Exception {
        List<String> found = new ArrayList<>();
        try (CountedNodes nodes = new CountedNodes(3, 6, directory)) {
            for (String cost : COSTS) {
                try (Calls calls = new Calls(nodes.url() + "?connectAttempts=100", patternOf(cost))) {
                    found.add(measure(nodes, calls, patternOf(cost), () -> {}));
                }
            }
        }

        assertThat(found)
                .containsExactlyElementsOf(COSTS.stream()
                        .map(cost -> cost.substring(0, cost.indexOf(' ') + 2))
                        .toList());
    }

    @Test
    void aSessionPerSendFindsItsProducerOpen(@TempDir Path directory) throws Exception {
        try (CountedNodes nodes = new CountedNodes(1, 1, directory);
                RequestCounter proxy = new RequestCounter(nodes.url());
                Connection connection = new CorduroyXAConnectionFactory(proxy.url()).createConnection()) {
            Set<String> ids = new HashSet<>();
            for (int i = 0; i < STEPS; i++) {
                try (Session session = connection.createSession()) {
                    Queue orders = session.createQueue("orders");
                    session.createProducer(session.createQueue("unused-" + i)); // a round trip, behind the last close
                    proxy.take();
                    Message message = session.createMessage();
                    session.createProducer(orders).send(message);
                    ids.add(message.getJMSMessageID());
                    assertThat(proxy.take().containsKey("OpenProducer")).isEqualTo(i < 2);
                }
            }
            assertThat(ids).hasSize(STEPS);
        }
    }

    @Test
    void acknowledgingWaitsForNoFsyncWithTheOption(@TempDir Path directory) throws Exception {
        String pattern = "client-acknowledge-each";
        try (CountedNodes nodes = new CountedNodes(1, 1, directory)) {
            String url = nodes.url() + "?clientAckSync=false";
            try (Calls calls = new Calls(url, pattern)) {
                assertThat(measure(nodes, calls, pattern, () -> {})).isEqualTo(pattern + " 0");
            }

            try (Connection connection = new CorduroyXAConnectionFactory(url).createConnection()) {
                Session session = connection.createSession();
                Enumeration<?> left =
                        session.createBrowser(session.createQueue(pattern)).getEnumeration();
                assertThat(Collections.list(left)).hasSize(Calls.BACKLOG - WARM_UP - STEPS);
            }
        }
    }

    @Test
    void aTemporaryQueueRejectsSendsWhileItsDeletionLingers(@TempDir Path directory) throws Exception {
        try (CountedNodes nodes = new CountedNodes(1, 1, directory);
                Connection owner = new CorduroyXAConnectionFactory(nodes.url()).createConnection();
                Connection other = new CorduroyXAConnectionFactory(nodes.url()).createConnection()) {
            TemporaryQueue queue = owner.createSession().createTemporaryQueue();
            Session session = other.createSession();
            MessageProducer producer = session.createProducer(queue);
            producer.send(session.createMessage());
            nodes.stopClock();

            queue.delete();

            assertThatThrownBy(() -> producer.send(session.createMessage()))
                    .isInstanceOf(InvalidDestinationException.class);
            assertThatThrownBy(() -> session.createProducer(queue)).isInstanceOf(InvalidDestinationException.class);
        }
    }

    @Test
    void aKeptSocketClosesWhileOtherFactoriesStayInUse(@TempDir Path directory) throws Exception {
        try (CountedNodes nodes = new CountedNodes(1, 1, directory);
                RequestCounter proxy = new RequestCounter(nodes.url());
                Connection other = new CorduroyXAConnectionFactory(nodes.url()).createConnection();
                Calls calls = new Calls(proxy.url(), "orders")) {
            other.start();
            measure(nodes, calls, "connection-per-send", proxy::take);

            assertThat(proxy.take().getOrDefault("Socket", 0)).isLessThan(STEPS / 2);
            Await.until("the kept sockets are closed", () -> !proxy.hasOpenSockets());
        }
    }

    private static String measure(CountedNodes nodes, Calls calls, String pattern, Runnable onStart) throws Exception {
        Calls.Step step = calls.of(pattern);
        for (int i = 0; i < WARM_UP; i++) {
            step.run();
        }
        nodes.stopClock();
        nodes.takeFsyncs();
        onStart.run();
        for (int i = 0; i < STEPS; i++) {
            step.run();
        }
        int fsyncs = nodes.takeFsyncs();
        nodes.startClock();
        return pattern + " " + perStep(fsyncs);
    }

    private static int perStep(int count) {
        return (count + STEPS / 2) / STEPS;
    }

    private static String patternOf(String cost) {
        return cost.substring(0, cost.indexOf(' '));
    }
}
