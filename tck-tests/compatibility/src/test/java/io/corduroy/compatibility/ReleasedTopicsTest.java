package io.corduroy.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.BrokerProcess;
import io.corduroy.transport.LocalPorts;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Released clients and released data, where this build gathers topics on one partition. */
@Timeout(1800)
@Tag("slow")
final class ReleasedTopicsTest {

    private static final int TOPICS = 6;
    private static final long TIMEOUT_MS = 60_000;
    private static final String WARNING = "message groups can be reordered";

    private final Build current = Build.current();

    @TempDir
    Path directory;

    @Test
    @Tag("full")
    void clientsOfBothReleasesShareTheTopicsThatTheyCreate() throws Exception {
        Build first = Release.FIRST.build();
        Build second = Release.SECOND.build();
        try (BrokerProcess server = current.server(directory)) {
            server.start();
            try (JMSContext older = first.client(server.url()).createContext();
                    JMSContext newer =
                            second.client(server.url() + "?routing=true").createContext()) {
                JMSConsumer subscriber = newer.createConsumer(newer.createTopic(">"));
                for (String prefix : List.of("VirtualTopic.", "matched.")) {
                    List<Integer> sent = new ArrayList<>(sendGroup(newer, prefix));
                    sent.addAll(sendGroup(older, prefix));

                    assertThat(receive(subscriber, sent.size())).containsExactlyInAnyOrderElementsOf(sent);
                }
            }
        }
    }

    @Test
    @Tag("full")
    void aGroupKeepsItsOrderForClientsOfTheSecondReleaseOnGatheredTopics() throws Exception {
        Build released = Release.SECOND.build();
        try (BrokerProcess server = current.server(directory)) {
            server.start();
            try (JMSContext creator = current.client(server.url()).createContext()) {
                sendGroup(creator, "VirtualTopic.");
            }
            try (JMSContext context =
                    released.client(server.url() + "?routing=true").createContext()) {
                JMSConsumer queue = context.createConsumer(context.createQueue("Consumer.A.VirtualTopic.*"));
                JMSConsumer subscriber = context.createConsumer(context.createTopic("VirtualTopic.*"));

                List<Integer> sent = sendGroup(context, "VirtualTopic.");

                assertThat(receive(queue, sent.size())).isEqualTo(sent);
                assertThat(receive(subscriber, sent.size())).isEqualTo(sent);
            }
            assertThat(Files.readString(server.log())).doesNotContain(WARNING);
        }
    }

    @Test
    void aNewPatternMovesNoTopicThatAReleasedClientHasUsed() throws Exception {
        try (BrokerProcess server = current.server(directory)) {
            server.start();
            try (JMSContext routing =
                    current.client(server.url() + "?routing=true").createContext()) {
                for (Release release : Release.tested().toList()) {
                    String prefix = release + ".";
                    sendGroup(routing, prefix);
                    try (JMSContext old = release.build().client(server.url()).createContext()) {
                        sendGroup(old, prefix);
                    }
                    JMSConsumer subscriber = routing.createConsumer(routing.createTopic(prefix + "*"));

                    try (JMSContext old = release.build().client(server.url()).createContext()) {
                        List<Integer> sent = sendGroup(old, prefix);

                        assertThat(receive(subscriber, sent.size())).containsExactlyInAnyOrderElementsOf(sent);
                    }
                }
            }
        }
    }

    @Test
    @Tag("full")
    void clientsOfTheSecondReleaseFollowTopicsThatANewPatternHasGathered() throws Exception {
        try (BrokerProcess server = current.server(directory)) {
            server.start();
            try (JMSContext routing =
                            current.client(server.url() + "?routing=true").createContext();
                    JMSContext old = Release.SECOND.build().client(server.url()).createContext()) {
                sendGroup(routing, "orders.");
                JMSConsumer subscriber = routing.createConsumer(routing.createTopic("orders.*"));

                List<Integer> sent = sendGroup(old, "orders.");

                assertThat(receive(subscriber, sent.size())).isEqualTo(sent);
            }
        }
    }

    @Test
    void topicsThatAReleaseHasStoredApartStayUsableAndDrawAWarning() throws Exception {
        Build first = Release.FIRST.build();
        try (BrokerProcess server = first.server(directory)) {
            server.start();
            try (JMSContext context = first.client(server.url()).createContext()) {
                sendGroup(context, "stored.");
            }
            server.terminate(TIMEOUT_MS);
            server.useJar(current.jar());
            server.start();

            try (JMSContext old = first.client(server.url()).createContext();
                    JMSContext routing =
                            current.client(server.url() + "?routing=true").createContext()) {
                JMSConsumer subscriber = routing.createConsumer(routing.createTopic(">"));
                for (String prefix : List.of("stored.", "new.")) {
                    List<Integer> sent = sendGroup(old, prefix);

                    assertThat(receive(subscriber, sent.size())).containsExactlyInAnyOrderElementsOf(sent);
                    assertThat(Files.readAllLines(server.log()))
                            .anyMatch(line -> line.contains(WARNING) && line.contains("topic alter " + prefix));
                }

                List<Integer> sent = new ArrayList<>(sendGroup(routing, "gathered."));
                sent.addAll(sendGroup(old, "gathered."));
                assertThat(receive(subscriber, sent.size())).containsExactlyInAnyOrderElementsOf(sent);
            }
        }
    }

    @Test
    @Tag("full")
    void clientsOfAllReleasesShareTheTopicsThatTheThirdHasGathered() throws Exception {
        try (BrokerProcess server = Release.THIRD.build().server(directory, "node.partitions=4")) {
            server.start();
            GatheredTopics topics = new GatheredTopics(server.url());
            topics.gather();
            server.terminate(TIMEOUT_MS);
            server.useJar(current.jar());
            server.start();

            topics.checkSubscribers();
            topics.checkDurableSubscriptions(List.of());
        }
    }

    @Test
    @Tag("full")
    void theRemediesForWhatTheRelayRefusesWork() throws Exception {
        try (BrokerProcess server = current.server(directory, "node.partitions=4")) {
            server.start();
            new GatheredTopics(server.url()).checkRemedies();
        }
    }

    @Test
    @Tag("full")
    void theRelayLosesAndDoublesNothingInFailovers() throws Exception {
        int port = LocalPorts.reserve(6);
        String peers = "cluster.nodes=1=127.0.0.1:%d,2=127.0.0.1:%d,3=127.0.0.1:%d".formatted(port, port + 2, port + 4);
        List<BrokerProcess> nodes = new ArrayList<>();
        try {
            for (int id = 1; id <= 3; id++) {
                nodes.add(Release.THIRD
                        .build()
                        .server(directory.resolve("node-" + id), "node.partitions=4", "node.id=" + id, peers));
                nodes.get(id - 1).start();
            }
            String url = nodes.stream()
                    .map(node -> node.url().replace("corduroy://", ""))
                    .collect(Collectors.joining(",", "corduroy://", ""));
            GatheredTopics topics = new GatheredTopics(url);
            topics.gather();
            for (BrokerProcess node : nodes) {
                node.terminate(TIMEOUT_MS);
                node.useJar(current.jar());
                node.start();
            }
            topics.untilAccepted("cluster", "upgrade");

            topics.checkSubscribers();
            topics.checkDurableSubscriptions(nodes);

        } finally {
            nodes.forEach(BrokerProcess::close);
        }
    }

    private static List<Integer> sendGroup(JMSContext context, String prefix) {
        List<Integer> numbers = IntStream.range(0, 3 * TOPICS).boxed().toList();
        for (Integer number : numbers) {
            context.createProducer()
                    .setProperty("JMSXGroupID", "group")
                    .send(context.createTopic(prefix + number % TOPICS), number);
        }
        return numbers;
    }

    private static List<Integer> receive(JMSConsumer consumer, int count) {
        List<Integer> numbers = new ArrayList<>();
        while (numbers.size() < count) {
            Integer number = consumer.receiveBody(Integer.class, TIMEOUT_MS);
            assertThat(number).as("the message after %s", numbers).isNotNull();
            numbers.add(number);
        }
        return numbers;
    }
}
