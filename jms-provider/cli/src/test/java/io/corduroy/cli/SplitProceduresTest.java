package io.corduroy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.Await;
import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.transport.LocalPorts;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of the manual's page on splitting. Its servers are nodes of this process, on free ports. */
@Tag("full")
class SplitProceduresTest {
    private static final int QUEUES = 12;
    private static final long WAIT_MS = 120_000;

    @TempDir
    private Path directory;

    private final Map<String, Node> running = new LinkedHashMap<>();
    private final String nodes = IntStream.rangeClosed(1, 3)
            .mapToObj(node -> node + "=127.0.0.1:" + LocalPorts.reserve(2))
            .collect(Collectors.joining(","));

    @AfterEach
    void stopAll() {
        running.values().forEach(Node::close);
        running.clear();
    }

    @Test
    void aServer() throws IOException {
        run("corduroy server start --data data");
        send("before");
        stopAll();

        follow("A server");

        send("after");
        expectAll();
    }

    @Test
    void aCluster() throws IOException {
        for (int node = 1; node <= 3; node++) {
            run("corduroy server start --data node" + node + " --set node.id=" + node + " --set cluster.nodes=$NODES");
        }
        send("before");
        stopAll();

        follow("A cluster");

        send("after");
        Node first = running.values().iterator().next();
        running.values().remove(first);
        first.close(); // the others must have everything
        expectAll();
    }

    private void follow(String heading) throws IOException {
        String section = Files.readString(Path.of("../../docs/split.md"))
                .split("## " + heading, -1)[1]
                .split("## ", -1)[0];
        for (String line :
                section.lines().filter(each -> each.startsWith("corduroy ")).toList()) {
            run(line);
        }
    }

    private void run(String line) throws IOException {
        List<String> words = Stream.of(line.replace("$NODES", nodes).split(" ", -1))
                .skip(1)
                .map(word -> word.matches("(data|node\\d)(-6)?")
                        ? directory.resolve(word).toString()
                        : word)
                .toList();
        if (line.contains("server start")) {
            start(words);
        } else if (line.contains("cluster join")) {
            Await.until(
                    "the node is up and has joined",
                    WAIT_MS,
                    () -> CommandRun.of("cluster", "join", words.get(2), "--url", url())
                                    .status()
                            == 0);
        } else {
            CommandRun done = CommandRun.of(words.toArray(String[]::new));
            assertThat(done.status()).as("%s: %s", line, done.err()).isZero();
        }
    }

    private void start(List<String> words) throws IOException {
        String address = "127.0.0.1:" + LocalPorts.reserve();
        NodeConfig config = NodeConfig.defaults()
                .withAssignment("log.segment-size=8MiB")
                .withAssignment("listen.address=" + address);
        for (int i = 2; i < words.size(); i += 2) {
            config = config.withAssignment((words.get(i).equals("--data") ? "node.data=" : "") + words.get(i + 1));
        }
        Node node = Node.start(config);
        running.put(address, node);
        node.listen();
    }

    private String url() {
        return "corduroy://" + String.join(",", running.keySet());
    }

    private JMSContext connect() {
        Await.until(
                "the site serves",
                WAIT_MS,
                () -> CommandRun.of("queue", "list", "--url", url()).status() == 0);
        return new CorduroyConnectionFactory(url()).createContext();
    }

    private void send(String text) {
        try (JMSContext context = connect()) {
            IntStream.range(0, QUEUES)
                    .forEach(queue -> context.createProducer().send(context.createQueue("q" + queue), text));
        }
    }

    private void expectAll() {
        try (JMSContext context = connect()) {
            for (int queue = 0; queue < QUEUES; queue++) {
                JMSConsumer consumer = context.createConsumer(context.createQueue("q" + queue));
                assertThat(consumer.receiveBody(String.class, WAIT_MS)).isEqualTo("before");
                assertThat(consumer.receiveBody(String.class, WAIT_MS)).isEqualTo("after");
                assertThat(consumer.receiveNoWait()).isNull();
            }
        }
    }
}
