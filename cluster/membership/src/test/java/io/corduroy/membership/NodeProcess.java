package io.corduroy.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.ProcessWatch;
import io.corduroy.transport.LinkOptions;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A node that watches the others from a process of its own, which can be killed; it prints the time and the nodes of each view. */
final class NodeProcess implements AutoCloseable {
    private final Process process;
    private final ProcessWatch watch;
    private final BlockingQueue<String> views = new LinkedBlockingQueue<>();

    NodeProcess(int node, LoopbackNodes nodes) throws IOException {
        this(node, nodes, nodes.addresses(), List.of());
    }

    NodeProcess(int node, LoopbackNodes nodes, List<String> others, List<String> javaOptions) throws IOException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.add("-XX:TieredStopAtLevel=1");
        command.addAll(javaOptions);
        command.addAll(
                List.of("-cp", System.getProperty("java.class.path"), NodeProcess.class.getName(), nodes.name()));
        command.addAll(List.of(
                Integer.toString(node), "127.0.0.1", Integer.toString(nodes.port(node)), String.join(",", others)));
        Path log = Files.createTempFile("node-" + node + "-", ".log");
        process = new ProcessBuilder(command).redirectError(log.toFile()).start();
        watch = ProcessWatch.ofServer(process, "node " + node, () -> ProcessWatch.tail(log));
        Thread reader = new Thread(this::read, "views-of-node-" + node);
        reader.setDaemon(true);
        reader.start();
    }

    /** Arguments: cluster, node, host, port, {@code HOST[PORT],…} of all; optionally a key store that all have. */
    public static void main(String[] args) throws Exception {
        WatchConfig config = new WatchConfig(
                args[0],
                Integer.parseInt(args[1]),
                args[2],
                Integer.parseInt(args[3]),
                List.of(args[4].split(",", -1)),
                Discovery.NODES,
                Optional.empty(),
                args.length > 5 ? PeerHandshakeTest.tls(Path.of(args[5])) : LinkOptions.defaults(),
                Optional.empty());
        NodeWatch.join(config, view -> System.out.println(System.currentTimeMillis() + " " + view));
        new CountDownLatch(1).await(); // until it is killed
    }

    private void read() {
        try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
            lines.lines().forEach(views::add);
        } catch (IOException | UncheckedIOException e) {
            views.add("the process has ended");
        }
    }

    /** Waits until this process sees these nodes, in whatever order. */
    void awaitNodes(Integer... expected) throws InterruptedException {
        Set<String> nodes;
        do {
            String line = views.poll(60, TimeUnit.SECONDS);
            assertThat(line).as("a view of %s", Set.of(expected)).isNotNull();
            nodes = Set.of(line.replaceAll(".*\\[|]", "").split(", ", -1));
        } while (!nodes.equals(Stream.of(expected).map(String::valueOf).collect(Collectors.toSet())));
    }

    @Override
    public void close() {
        watch.expectExit();
        process.destroyForcibly().onExit().join();
    }
}
