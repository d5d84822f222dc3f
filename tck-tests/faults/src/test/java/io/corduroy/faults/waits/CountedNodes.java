package io.corduroy.faults.waits;

import io.corduroy.log.storage.FileStorage;
import io.corduroy.log.storage.LogFile;
import io.corduroy.log.storage.Storage;
import io.corduroy.server.ClockedNode;
import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.transport.LocalPorts;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Nodes that count the fsyncs of their logs. While their clock stands still no linger ends, so each fsync was demanded, and a call
 * that waits for a lingering record hangs.
 */
final class CountedNodes implements AutoCloseable {
    private final List<Node> nodes = new ArrayList<>();
    private final List<String> addresses = new ArrayList<>();

    /** By partition, then by node. */
    private final Map<String, Map<Integer, Integer>> fsyncs = new ConcurrentHashMap<>();

    private volatile long stoppedAtMs;

    CountedNodes(int count, int partitions, Path directory) throws IOException {
        List<String> peers = new ArrayList<>();
        for (int id = 1; id <= count; id++) {
            peers.add(id + "=127.0.0.1:" + LocalPorts.reserve(2));
        }
        for (int id = 1; id <= count; id++) {
            Path place = directory.resolve("node-" + id);
            NodeConfig config = NodeConfig.defaults()
                    .with("node.id", Integer.toString(id), "test")
                    .with("node.data", place.toString(), "test")
                    .with("node.partitions", Integer.toString(partitions), "test")
                    .with("log.segment-size", "8MiB", "test")
                    .with("listen.address", "127.0.0.1:" + LocalPorts.reserve(), "test");
            Node node = ClockedNode.start(
                    count == 1 ? config : config.with("cluster.nodes", String.join(",", peers), "test"),
                    counting(Storage.class, FileStorage.open(place), id, ""),
                    this::nowMs);
            nodes.add(node);
            addresses.add(node.listen().replace("corduroy://", ""));
        }
    }

    private long nowMs() {
        long stopped = stoppedAtMs;
        return stopped == 0 ? System.currentTimeMillis() : stopped;
    }

    private <T> T counting(Class<T> type, T inner, int node, String log) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    if (method.getName().equals("force")) {
                        if (log.matches("partition-[1-9]")
                                && !Thread.currentThread().getName().contains("background")) {
                            fsyncs.computeIfAbsent(log, name -> new ConcurrentHashMap<>())
                                    .merge(node, 1, Integer::sum);
                        }
                        return null;
                    }
                    try {
                        Object result = method.invoke(inner, arguments);
                        if (result instanceof Storage child) {
                            return counting(Storage.class, child, node, (String) arguments[0]);
                        }
                        return result instanceof LogFile file ? counting(LogFile.class, file, node, log) : result;
                    } catch (InvocationTargetException e) {
                        throw e.getTargetException();
                    }
                }));
    }

    String addresses() {
        return String.join(",", addresses);
    }

    /** Sets it back a little, so that an fsync in flight does not look slow and start a delay that never ends. */
    void stopClock() {
        stoppedAtMs = System.currentTimeMillis() - 500;
    }

    void startClock() {
        stoppedAtMs = 0;
    }

    /** Since the last call. The replicas of a partition fsync side by side, so only the busiest counts. */
    int takeFsyncs() {
        int count = fsyncs.values().stream()
                .mapToInt(byNode -> byNode.values().stream().reduce(0, Math::max))
                .sum();
        fsyncs.clear();
        return count;
    }

    @Override
    public void close() {
        startClock();
        nodes.forEach(Node::close);
    }
}
