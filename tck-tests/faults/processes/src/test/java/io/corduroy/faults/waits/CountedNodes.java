package io.corduroy.faults.waits;

import io.corduroy.harness.ClusterBuilder;
import io.corduroy.harness.InProcessNodes;
import io.corduroy.log.storage.FileStorage;
import io.corduroy.log.storage.LogFile;
import io.corduroy.log.storage.Storage;
import io.corduroy.server.ClockedNode;
import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.config.Settings;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Nodes that count the fsyncs of their logs. While their clock stands still no linger ends, so each fsync was demanded, and a call
 * that waits for a lingering record hangs.
 */
final class CountedNodes implements AutoCloseable {
    private final InProcessNodes<Node> nodes;

    /** By partition, then by node. */
    private final Map<String, Map<Integer, Integer>> fsyncs = new ConcurrentHashMap<>();

    private volatile long stoppedAtMs;

    CountedNodes(int count, int partitions, Path directory) throws IOException {
        nodes = new ClusterBuilder(directory, count)
                .set("node.partitions=" + partitions, "log.segment-size=8MiB")
                .inProcess(this::launch);
        nodes.startAll();
    }

    private Node launch(String... settings) throws IOException {
        NodeConfig config = NodeConfig.defaults();
        for (String setting : settings) {
            config = config.withAssignment(setting);
        }
        Storage storage = FileStorage.open(config.dataDirectory().orElseThrow());
        Node node = ClockedNode.start(
                config, counting(Storage.class, storage, config.get(Settings.NODE_ID), ""), this::nowMs);
        node.listen();
        return node;
    }

    private long nowMs() {
        long stopped = stoppedAtMs;
        return stopped == 0 ? System.currentTimeMillis() : stopped;
    }

    private <T> T counting(Class<T> type, T inner, int node, String log) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    if (method.getName().equals("fsync")) {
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

    String url() {
        return nodes.url();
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
        nodes.close();
    }
}
