package io.corduroy.harness;

import io.corduroy.transport.LocalPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Three server processes with three log partitions and listeners for another broker's clients. */
public final class ListenerCluster implements AutoCloseable {
    private static final int NODES = 3;

    private final List<BrokerProcess> nodes = new ArrayList<>();
    private final List<String> urls = new ArrayList<>();

    /** Starts the nodes with a listener, {@code openwire} or {@code artemis}, and waits until all listen. */
    public ListenerCluster(Path directory, String listener) throws IOException, InterruptedException {
        String peers = IntStream.rangeClosed(1, NODES)
                .mapToObj(id -> id + "=127.0.0.1:" + LocalPorts.reserve(2))
                .collect(Collectors.joining(","));
        for (int id = 1; id <= NODES; id++) {
            String address = "127.0.0.1:" + LocalPorts.reserve();
            urls.add("tcp://" + address);
            nodes.add(new BrokerProcess(
                    directory.resolve("node-" + id),
                    List.of("-Xmx256m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"),
                    List.of(
                            "--set=node.id=" + id,
                            "--set=cluster.nodes=" + peers,
                            "--set=node.partitions=" + NODES,
                            "--set=" + listener + ".address=" + address)));
        }
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            for (Future<Long> start : threads.invokeAll(
                    nodes.stream().<Callable<Long>>map(node -> node::start).toList())) {
                start.get();
            }
        } catch (ExecutionException e) {
            close();
            throw new IOException("the cluster did not start", e);
        } finally {
            threads.shutdown();
        }
    }

    /** Each node's URL for Classic's or Artemis' client. */
    public List<String> urls() {
        return List.copyOf(urls);
    }

    /** The node with this ID, from 1. */
    public BrokerProcess node(int id) {
        return nodes.get(id - 1);
    }

    @Override
    public void close() {
        nodes.forEach(BrokerProcess::close);
    }
}
