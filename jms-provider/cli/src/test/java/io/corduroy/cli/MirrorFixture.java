package io.corduroy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.cli.command.CredentialOptions;
import io.corduroy.cli.server.UrlSource;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.Await;
import io.corduroy.log.storage.FileStorage;
import io.corduroy.log.storage.Storage;
import io.corduroy.server.MirrorNode;
import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.mirror.StoredCut;
import io.corduroy.transport.LocalPorts;
import jakarta.jms.JMSContext;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/** A source and its mirror in this process. */
public abstract class MirrorFixture {
    @TempDir
    public Path directory;

    public final Deque<AutoCloseable> running = new ArrayDeque<>();
    public final String address = "127.0.0.1:" + LocalPorts.reserve();
    public final String url = "corduroy://" + address;

    final int metricsPort = LocalPorts.reserve();

    /** How far the mirror's wall clock is ahead of the machine's. */
    public volatile long clockOffsetMs;

    /** A mirror of the server at {@link #url}, on a thread of its own. */
    public final class Running implements AutoCloseable {
        final MirrorNode node;
        public final FutureTask<Optional<MirrorNode.Takeover>> result;

        public Running(String... settings) throws IOException {
            node = MirrorNode.open(config("mirror", settings)
                    .withAssignment("mirror.interval=50ms")
                    .withAssignment("mirror.metrics-address=127.0.0.1:" + metricsPort));
            result = new FutureTask<>(() -> node.run(
                    new UrlSource(url, new CredentialOptions()),
                    () -> {},
                    () -> System.currentTimeMillis() + clockOffsetMs));
            new Thread(result, "mirror").start();
            running.push(this);
        }

        /** Waits for a cut that has everything confirmed so far. */
        public Running awaitCut() throws IOException {
            long nowMs = System.currentTimeMillis() + 100; // the mirror's clock is only roughly this one
            Await.until("the mirror has a newer cut", () -> result.isDone() || cut().timeMs() > nowMs);
            assertThat(result).isNotDone();
            return this;
        }

        @Override
        public void close() throws IOException {
            node.stop();
            Await.until("the mirror has stopped", result::isDone);
            node.close();
        }
    }

    @AfterEach
    void stop() throws Exception {
        while (!running.isEmpty()) {
            running.pop().close();
        }
    }

    public NodeConfig config(String name, String... settings) {
        NodeConfig config = NodeConfig.defaults()
                .withAssignment("node.data=" + directory.resolve(name))
                .withAssignment("listen.address=127.0.0.1:0")
                .withAssignment("log.segment-size=8MiB")
                .withAssignment("log.checkpoint-bytes=1MiB");
        for (String setting : settings) {
            config = config.withAssignment(setting);
        }
        return config;
    }

    public Node serve(String name, String... settings) throws IOException {
        return listen(Node.start(config(name, settings).withAssignment("listen.address=" + address)));
    }

    public Node listen(Node node) throws IOException {
        running.push(node);
        node.listen();
        return node;
    }

    public CommandRun mirror(String... words) {
        return CommandRun.of(Stream.of(List.of("mirror"), List.of(words), List.of("--data", directory + "/mirror"))
                .flatMap(List::stream)
                .toArray(String[]::new));
    }

    public StoredCut cut() throws IOException {
        try (Storage files = FileStorage.readOnly(directory.resolve("mirror"))) {
            return StoredCut.read(files).orElseThrow();
        }
    }

    public String metrics() throws IOException {
        try (var page = URI.create("http://127.0.0.1:" + metricsPort + "/metrics")
                .toURL()
                .openStream()) {
            return new String(page.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    public void send(String queue, String... texts) {
        try (JMSContext context = new CorduroyConnectionFactory(url).createContext()) {
            Stream.of(texts).forEach(text -> context.createProducer().send(context.createQueue(queue), text));
        }
    }
}
