package io.corduroy.faults.cluster;

import io.corduroy.harness.Await;
import io.corduroy.harness.BrokerProcess;
import io.corduroy.transport.LocalPorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A cluster of server processes. Nodes are numbered from 1. */
public final class Servers implements AutoCloseable {
    private static final Pattern VIEW = Pattern.compile("nodes: cluster=\\S+ nodes=\\[([\\d, ]*)]");
    private static final long STOP_MS = 60_000;
    private static final int EXCERPT_LINES = 25;

    private final List<BrokerProcess> nodes = new ArrayList<>();
    /** The length of each node's output file at its last start. */
    private final long[] startedAt;

    /**
     * A node's addresses and data directory.
     *
     * @param enter a command prefix that enters its network namespace; empty for none
     * @param host its address
     * @param clientPort its port for clients
     * @param peerPort the first of its ports for other nodes
     * @param data its data directory
     */
    public record Place(List<String> enter, String host, int clientPort, int peerPort, Path data) {}

    /** Prepares the nodes without starting them. */
    public Servers(List<Place> places, List<String> jvmOptions, List<String> settings) {
        this(places, places.size(), jvmOptions, node -> settings);
    }

    /**
     * @param founders the number of founding nodes; the others know the first founder and are known to no node
     */
    Servers(List<Place> places, int founders, List<String> jvmOptions, IntFunction<List<String>> settings) {
        this(places, founders, "", jvmOptions, settings);
    }

    /** @param listenHost where the nodes listen for clients; empty for each one's address */
    Servers(
            List<Place> places,
            int founders,
            String listenHost,
            List<String> jvmOptions,
            IntFunction<List<String>> settings) {
        startedAt = new long[places.size()];
        List<String> addresses = new ArrayList<>();
        for (Place place : places) {
            addresses.add((addresses.size() + 1) + "=" + place.host + ":" + place.peerPort);
        }
        for (Place place : places) {
            boolean founds = nodes.size() < founders;
            List<String> known =
                    founds ? addresses.subList(0, founders) : List.of(addresses.get(0), addresses.get(nodes.size()));
            List<String> options = new ArrayList<>();
            options.addAll(List.of("--set", "node.id=" + (nodes.size() + 1)));
            options.addAll(List.of("--set", "cluster.nodes=" + String.join(",", known)));
            if (place.host.startsWith(Net.SUBNET)) { // the address of a network namespace is not loopback
                options.addAll(List.of("--set", "login.anonymous=true", "--set", "cluster.secret=" + "0".repeat(16)));
            }
            settings.apply(nodes.size() + 1).forEach(setting -> options.addAll(List.of("--set", setting)));
            String listen = (listenHost.isEmpty() ? place.host : listenHost) + ":" + place.clientPort;
            nodes.add(new BrokerProcess(place.enter, listen, place.data, jvmOptions, options));
        }
    }

    /**
     * Prepares a cluster on the loopback interface.
     *
     * @param settings for all nodes, such as {@code node.partitions=3}
     */
    public static Servers onLoopback(Path directory, int count, List<String> jvmOptions, String... settings)
            throws IOException {
        return onLoopback(directory, count, 0, jvmOptions, settings);
    }

    /**
     * Prepares a cluster on the loopback interface, and further nodes that join it when they are started.
     *
     * @param settings for all nodes
     */
    public static Servers onLoopback(
            Path directory, int founders, int later, List<String> jvmOptions, String... settings) throws IOException {
        return new Servers(
                loopbackPlaces(directory, founders + later), founders, jvmOptions, node -> List.of(settings));
    }

    /** Prepares a cluster on the loopback interface, with settings that depend on the node's number. */
    public static Servers onLoopback(
            Path directory, int count, List<String> jvmOptions, IntFunction<List<String>> settings) throws IOException {
        return onLoopback(directory, count, 0, jvmOptions, settings);
    }

    /** The same, with further nodes that join when they are started. */
    static Servers onLoopback(
            Path directory, int founders, int later, List<String> jvmOptions, IntFunction<List<String>> settings)
            throws IOException {
        return new Servers(loopbackPlaces(directory, founders + later), founders, jvmOptions, settings);
    }

    static List<Place> loopbackPlaces(Path directory, int count) throws IOException {
        List<Place> places = new ArrayList<>();
        for (int node = 1; node <= count; node++) {
            places.add(new Place(
                    List.of(),
                    "127.0.0.1",
                    LocalPorts.reserve(),
                    LocalPorts.reserve(2),
                    directory.resolve("node-" + node)));
        }
        return places;
    }

    /** A client URL that lists all nodes. */
    public String url() {
        return "corduroy://"
                + urls().stream()
                        .map(url -> url.substring("corduroy://".length()))
                        .collect(Collectors.joining(","));
    }

    /** The client URL of each node, in order. */
    public List<String> urls() {
        return nodes.stream().map(BrokerProcess::url).toList();
    }

    public void start() throws IOException {
        for (int node = 1; node <= nodes.size(); node++) {
            start(node);
        }
    }

    /** Starts a node and returns its startup time in milliseconds. */
    public long start(int node) throws IOException {
        Path log = nodes.get(node - 1).log();
        startedAt[node - 1] = Files.exists(log) ? Files.size(log) : 0;
        return nodes.get(node - 1).start();
    }

    /** Starts a node and kills it after a time, whether it is ready or not. */
    void startAndKill(int node, long lifeMs) throws IOException, InterruptedException {
        nodes.get(node - 1).startAndKill(lifeMs);
    }

    /** Where a node's output goes. */
    Path log(int node) {
        return nodes.get(node - 1).log();
    }

    /** Both ends of each started node's output, for a failure on a machine that does not keep the files. */
    String firstAndLastLogLines() throws IOException {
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

    /** Allows a node to exit by itself until its next start. */
    void expectExit(int node) {
        nodes.get(node - 1).expectExit();
    }

    /** As {@code kill -9}. */
    public void kill(int node) {
        nodes.get(node - 1).close();
    }

    /** Shuts a node down cleanly, with SIGTERM. */
    public void stop(int node) throws IOException, InterruptedException {
        nodes.get(node - 1).terminate(STOP_MS);
    }

    /** Sends a signal, such as STOP. */
    void signal(int node, String signal) throws IOException {
        nodes.get(node - 1).signal(signal);
    }

    /**
     * Memory of a node's process, in MiB.
     *
     * @param what as Linux calls it in {@code /proc/PID/status}: VmRSS is what it uses now, VmHWM the most since its start
     */
    int memoryMib(int node, String what) {
        Path status = Path.of("/proc", "" + nodes.get(node - 1).pid(), "status");
        try (Stream<String> lines = Files.lines(status)) {
            return lines.filter(line -> line.startsWith(what))
                    .map(line -> Integer.parseInt(line.replaceAll("\\D", "")) >> 10)
                    .findFirst()
                    .orElseThrow();
        } catch (IOException e) {
            throw new UncheckedIOException("no " + status + ": this is for Linux", e);
        }
    }

    /** A random node that leads a partition, or any node if there is no leader. */
    public int anyLeader(Random random) {
        List<Integer> leaders = Leaders.among(urls());
        return leaders.isEmpty() ? 1 + random.nextInt(nodes.size()) : leaders.get(random.nextInt(leaders.size()));
    }

    /**
     * Whether each node has all others in view. Read from their logs, since they accept no client yet.
     *
     * @throws IOException if one has ended
     */
    public boolean areTogether() throws IOException {
        for (int node = 1; node <= nodes.size(); node++) {
            Path log = nodes.get(node - 1).log();
            if (!nodes.get(node - 1).isRunning()) {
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
