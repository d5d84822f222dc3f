package io.corduroy.harness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The nodes of a {@link ClusterBuilder} that run as processes. Closing it kills them. */
public final class Servers implements AutoCloseable {
    private static final Pattern VIEW = Pattern.compile("nodes: cluster=\\S+ nodes=\\[([\\d, ]*)]");
    private static final long STOP_MS = 60_000;
    private static final int EXCERPT_LINES = 25;

    private final ClusterBuilder layout;
    private final List<BrokerProcess> nodes;
    /** The length of each node's output file at its last start. */
    private final long[] startedAt;

    Servers(ClusterBuilder layout, List<BrokerProcess> nodes) {
        this.layout = layout;
        this.nodes = List.copyOf(nodes);
        startedAt = new long[nodes.size()];
    }

    /** The nodes' addresses and directories. */
    public ClusterBuilder layout() {
        return layout;
    }

    /** A node's process. */
    public BrokerProcess node(int node) {
        return nodes.get(node - 1);
    }

    /** Runs another {@code corduroy.jar} on all nodes from their next start on. */
    public Servers useJar(Path jar) {
        nodes.forEach(node -> node.useJar(jar));
        return this;
    }

    /** A client URL that lists all nodes. */
    public String url() {
        return layout.url();
    }

    /** The client URL of each node, in order. */
    public List<String> urls() {
        return nodes.stream().map(BrokerProcess::url).toList();
    }

    /** Starts the nodes in order. */
    public void start() throws IOException {
        for (int node = 1; node <= nodes.size(); node++) {
            start(node);
        }
    }

    /** Starts all nodes that do not run at the same time. If one fails, it kills the others. */
    public Servers startTogether() throws IOException, InterruptedException {
        List<Callable<Long>> starts = IntStream.rangeClosed(1, nodes.size())
                .filter(node -> !node(node).isRunning())
                .<Callable<Long>>mapToObj(node -> () -> start(node))
                .toList();
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            for (Future<Long> start : threads.invokeAll(starts)) {
                start.get();
            }
            return this;
        } catch (ExecutionException e) {
            close();
            throw new IOException("the cluster did not start", e.getCause());
        } finally {
            threads.shutdown();
        }
    }

    /** Starts a node and returns its startup time in milliseconds. */
    public long start(int node) throws IOException {
        Path log = node(node).log();
        startedAt[node - 1] = Files.exists(log) ? Files.size(log) : 0;
        return node(node).start();
    }

    /** Both ends of each started node's output, for a failure on a machine that does not keep the files. */
    public String firstAndLastLogLines() throws IOException {
        List<String> excerpt = new ArrayList<>();
        for (BrokerProcess node : nodes) {
            if (Files.exists(node.log())) {
                List<String> lines = Files.readAllLines(node.log());
                excerpt.add(node.log() + " has " + lines.size() + " lines:");
                IntStream.range(0, lines.size())
                        .filter(i -> i < EXCERPT_LINES || i >= lines.size() - EXCERPT_LINES)
                        .forEach(i -> excerpt.add(lines.get(i)));
            }
        }
        return String.join("\n", excerpt);
    }

    /** As {@code kill -9}. */
    public void kill(int node) {
        node(node).close();
    }

    /** Shuts a node down cleanly, with SIGTERM. */
    public void stop(int node) throws IOException, InterruptedException {
        node(node).terminate(STOP_MS);
    }

    /**
     * Memory of a node's process, in MiB.
     *
     * @param what as Linux calls it in {@code /proc/PID/status}: VmRSS is what it uses now, VmHWM the most since its start
     */
    public int memoryMib(int node, String what) {
        Path status = Path.of("/proc", "" + node(node).pid(), "status");
        try (Stream<String> lines = Files.lines(status)) {
            return lines.filter(line -> line.startsWith(what))
                    .map(line -> Integer.parseInt(line.replaceAll("\\D", "")) >> 10)
                    .findFirst()
                    .orElseThrow();
        } catch (IOException e) {
            throw new UncheckedIOException("no " + status + ": this is for Linux", e);
        }
    }

    /**
     * Whether each node has all others in view. Read from their logs, since they accept no client yet.
     *
     * @throws IOException if one has ended
     */
    public boolean areTogether() throws IOException {
        for (int node = 1; node <= nodes.size(); node++) {
            Path log = node(node).log();
            if (!node(node).isRunning()) {
                throw new IOException("node " + node + " has ended by itself; " + log + " says why");
            }
            String said = Files.readString(log);
            Matcher view = VIEW.matcher(said.substring((int) Math.min(said.length(), startedAt[node - 1])));
            int inView = 0;
            while (view.find()) {
                inView = view.group(1).split(",", -1).length;
            }
            if (inView < nodes.size()) {
                return false;
            }
        }
        return true;
    }

    /** Waits until a text occurs the given number of times in the logs of all nodes together. */
    public void awaitLogged(String text, int times, long timeoutMs) throws IOException {
        String description =
                "the logs in " + nodes.get(0).log().getParent() + " have \"" + text + "\" " + times + " times";
        Await.until(description, timeoutMs, () -> {
            int found = 0;
            for (BrokerProcess node : nodes) {
                found += Files.readString(node.log()).split(Pattern.quote(text), -1).length - 1;
            }
            return found >= times;
        });
    }

    @Override
    public void close() {
        nodes.forEach(BrokerProcess::close);
    }
}
