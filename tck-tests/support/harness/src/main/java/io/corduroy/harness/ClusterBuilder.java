package io.corduroy.harness;

import io.corduroy.transport.LocalPorts;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Lays out a cluster: each node's addresses, data directory and settings. The nodes then run as {@link #processes} or
 * {@link #inProcess}, and keep their addresses across restarts. They are numbered from 1, and a single node is standalone.
 */
public final class ClusterBuilder {
    private final List<Place> places;
    private final List<IntFunction<List<String>>> settings = new ArrayList<>();
    private final Map<String, List<Integer>> listenerPorts = new HashMap<>();
    private int founderCount;
    private String listenHost = "";

    /**
     * Where a node runs.
     *
     * @param enter a prefix of its process's command, such as one that enters a network namespace; empty for none
     * @param host its address
     * @param clientPort its port for Corduroy's clients
     * @param peerPort the first of its two ports for other nodes
     * @param data its data directory
     */
    public record Place(List<String> enter, String host, int clientPort, int peerPort, Path data) {
        /** Reserves ports on the loopback interface. */
        public static Place onLoopback(List<String> enter, Path data) {
            return new Place(enter, "127.0.0.1", LocalPorts.reserve(), LocalPorts.reserve(2), data);
        }
    }

    /** Nodes on the loopback interface, with their data in {@code node-1}, {@code node-2} and so on. */
    public ClusterBuilder(Path directory, int size) {
        this(size, node -> Place.onLoopback(List.of(), directory.resolve("node-" + node)));
    }

    /** Nodes at the given places. */
    public ClusterBuilder(int size, IntFunction<Place> placeOfNode) {
        places = IntStream.rangeClosed(1, size).mapToObj(placeOfNode).toList();
        founderCount = size;
    }

    /** Adds settings of the form {@code NAME=VALUE} to all nodes. A later setting overrides an earlier one. */
    public ClusterBuilder set(String... assignments) {
        return setEach(node -> List.of(assignments));
    }

    /** Adds settings that depend on the node. */
    public ClusterBuilder setEach(IntFunction<List<String>> ofNode) {
        settings.add(ofNode);
        return this;
    }

    /** Gives each node listeners, such as {@code kafka} or {@code http}, on reserved ports. */
    public ClusterBuilder listeners(String... names) {
        for (String name : names) {
            listenerPorts.put(
                    name, places.stream().map(any -> LocalPorts.reserve()).toList());
            setEach(node -> List.of(name + ".address=" + address(name, node)));
        }
        return this;
    }

    /** Lets only the first nodes found the cluster. The others know node 1, and no node knows them until they start. */
    public ClusterBuilder founders(int count) {
        founderCount = count;
        return this;
    }

    /** Makes the nodes listen for Corduroy's clients on another address than their own, such as the wildcard. */
    public ClusterBuilder listenOn(String host) {
        listenHost = host;
        return this;
    }

    /** Prepares a process for each node, tuned for a short run with little load. */
    public Servers processes() {
        return processes(List.of("-Xmx256m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
    }

    /** Prepares a process for each node. A setting that begins with {@code --} becomes an option of its command. */
    public Servers processes(List<String> jvmOptions) {
        List<BrokerProcess> processes = new ArrayList<>();
        for (int node = 1; node <= size(); node++) {
            List<String> options = Stream.concat(membership(node), added(node))
                    .map(setting -> setting.startsWith("--") ? setting : "--set=" + setting)
                    .toList();
            processes.add(new BrokerProcess(place(node).enter, listenAddress(node), data(node), jvmOptions, options));
        }
        return new Servers(this, processes);
    }

    /** Prepares the nodes to run in this process. */
    public <N extends AutoCloseable> InProcessNodes<N> inProcess(InProcessNodes.Launcher<N> launcher) {
        return new InProcessNodes<>(this, launcher);
    }

    /** All settings of a node, and then the given ones. */
    public String[] settings(int node, String... more) {
        Stream<String> own = Stream.of("node.data=" + data(node), "listen.address=" + listenAddress(node));
        return Stream.of(own, membership(node), added(node), Stream.of(more))
                .flatMap(each -> each)
                .toArray(String[]::new);
    }

    /** The number of nodes. */
    public int size() {
        return places.size();
    }

    /** Where a node runs. */
    public Place place(int node) {
        return places.get(node - 1);
    }

    /** A node's data directory. */
    public Path data(int node) {
        return place(node).data;
    }

    /** A URL of all nodes, for Corduroy's client. */
    public String url() {
        return url(IntStream.rangeClosed(1, size()).toArray());
    }

    /** A URL of the given nodes, for Corduroy's client. */
    public String url(int... nodes) {
        return IntStream.of(nodes)
                .mapToObj(node -> place(node).host + ":" + place(node).clientPort)
                .collect(Collectors.joining(",", "corduroy://", ""));
    }

    /** The port of one of a node's {@link #listeners}. */
    public int port(String listener, int node) {
        return Objects.requireNonNull(listenerPorts.get(listener), listener).get(node - 1);
    }

    /** The host and port of one of a node's {@link #listeners}. */
    public String address(String listener, int node) {
        return place(node).host + ":" + port(listener, node);
    }

    /** A listener's address on each node, after a prefix such as {@code tcp://}. */
    public List<String> addresses(String prefix, String listener) {
        return IntStream.rangeClosed(1, size())
                .mapToObj(node -> prefix + address(listener, node))
                .toList();
    }

    private String listenAddress(int node) {
        return (listenHost.isEmpty() ? place(node).host : listenHost) + ":" + place(node).clientPort;
    }

    private Stream<String> membership(int node) {
        IntStream known = node <= founderCount ? IntStream.rangeClosed(1, founderCount) : IntStream.of(1, node);
        String peers = known.mapToObj(peer -> peer + "=" + place(peer).host + ":" + place(peer).peerPort)
                .collect(Collectors.joining(","));
        return size() == 1 ? Stream.empty() : Stream.of("node.id=" + node, "cluster.nodes=" + peers);
    }

    private Stream<String> added(int node) {
        return settings.stream().flatMap(ofNode -> ofNode.apply(node).stream());
    }
}
