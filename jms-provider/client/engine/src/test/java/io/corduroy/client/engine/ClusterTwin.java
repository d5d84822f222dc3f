package io.corduroy.client.engine;

import io.corduroy.protocol.destination.MetadataImage;
import io.corduroy.protocol.destination.MetadataImage.PartitionInfo;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ClientFrame.Attach;
import io.corduroy.protocol.frame.ClientFrame.Command;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.frame.ServerFrame.Failed;
import io.corduroy.protocol.frame.ServerFrame.Image;
import io.corduroy.protocol.frame.ServerFrame.Welcome;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.protocol.value.ProtocolVersion;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Three nodes before an engine, with an application behind it. Each partition is a {@linkplain BrokerTwin broker's twin} of its own, which one node leads at a time. What was said is heard in the
 * order of the saying, whatever the link.
 */
final class ClusterTwin implements EngineOutbox {
    static final int NODES = 3;
    private static final int NONE = -1;

    final ClientEngine engine;
    long nowMs = 1_000;

    /** Called for each frame before it is heard. */
    Runnable beforeFrame = () -> {};

    /** What nodes have heard: "2: Attach 1" is node 2 and partition 1. */
    final List<String> heard = new ArrayList<>();

    private final List<BrokerTwin> partitions;
    private final int[] leaders;
    private final long[] epochs;
    private long version;

    private final TreeMap<Integer, Integer> nodeOfLink = new TreeMap<>();
    private final Set<Integer> dead = new HashSet<>();
    private final Set<Integer> hung = new HashSet<>();
    private final Map<Integer, Port> ports = new HashMap<>();
    private final Deque<Runnable> underWay = new ArrayDeque<>();
    private long wakeAtMs = Long.MAX_VALUE;

    // The application
    final List<Delivery> unseen = new ArrayList<>();
    final List<String> events = new ArrayList<>();
    final List<String> interruptions = new ArrayList<>();

    private record Port(int link, long requestId) {}

    /** Node 1 leads everything. */
    ClusterTwin(int partitionCount) {
        partitions = IntStream.rangeClosed(1, partitionCount)
                .mapToObj(number -> {
                    BrokerTwin twin = new BrokerTwin();
                    twin.number = number;
                    return twin;
                })
                .toList();
        leaders = IntStream.rangeClosed(0, partitionCount).map(any -> 1).toArray();
        epochs = IntStream.rangeClosed(0, partitionCount).mapToLong(any -> 1).toArray();
        EngineConfig config = new EngineConfig(
                new ClientInstanceId(1, 2),
                List.of(address(1), address(2), address(3)),
                "",
                "",
                "",
                0,
                true,
                "test",
                1,
                60_000,
                10,
                1_000);
        engine = new ClientEngine(config, this, new SplittableRandom(1));
    }

    private static String address(int node) {
        return "node-" + node + ":1";
    }

    BrokerTwin partition(int number) {
        return partitions.get(number - 1);
    }

    // What happens to the cluster

    /** A partition's leader steps down and reports it; there is no new leader yet. */
    void resign(int partition) {
        Port before = ports.remove(partition);
        leaders[partition] = NONE;
        partition(partition).responseTo(frame -> {});
        if (before != null) {
            say(before.link, new Failed(partition, before.requestId, ErrorCode.NOT_LEADER, "another node will lead"));
        }
        tellAllNodes();
    }

    /** A node leads a partition in a new epoch. */
    void elect(int partition, int node) {
        partition(partition).restart();
        leaders[partition] = node;
        epochs[partition]++;
        tellAllNodes();
    }

    /** A node fails with its links; its partitions have no leader. */
    void kill(int node) {
        dead.add(node);
        List<Integer> gone = nodeOfLink.entrySet().stream()
                .filter(link -> link.getValue() == node)
                .map(Map.Entry::getKey)
                .toList();
        for (int partition = 1; partition <= partitions.size(); partition++) {
            if (leaders[partition] == node) {
                leaders[partition] = NONE;
                ports.remove(partition);
                partition(partition).responseTo(frame -> {});
            }
        }
        nodeOfLink.keySet().removeAll(gone);
        gone.forEach(link -> engine.onLinkClosed(link, "killed", nowMs));
        tellAllNodes();
    }

    /** A dead node accepts sockets again, but says nothing. */
    void hang(int node) {
        dead.remove(node);
        hung.add(node);
    }

    void revive(int node) {
        dead.remove(node);
    }

    private void tellAllNodes() {
        version++;
        nodeOfLink.keySet().forEach(link -> say(link, new Image(image())));
    }

    private MetadataImage image() {
        return new MetadataImage(
                version,
                IntStream.rangeClosed(1, partitions.size())
                        .mapToObj(number -> new PartitionInfo(
                                number,
                                leaders[number],
                                leaders[number] == NONE ? "" : address(leaders[number]),
                                epochs[number],
                                BrokerTwin.LOG_ID))
                        .toList());
    }

    // Time

    /** Lets everything happen that happens at once. */
    void settle() {
        for (int step = 0; step < 10_000; step++) {
            engine.onTurnEnd();
            Runnable next = underWay.poll();
            if (next == null) {
                return;
            }
            next.run();
        }
        throw new AssertionError("the engine and the nodes never come to rest");
    }

    /** Lets time pass, as far as the engine waits for it. */
    void pass(long durationMs) {
        long endMs = nowMs + durationMs;
        settle();
        while (wakeAtMs <= endMs) {
            nowMs = Math.max(nowMs, wakeAtMs);
            wakeAtMs = Long.MAX_VALUE;
            engine.onTimer(nowMs);
            settle();
        }
        nowMs = endMs;
    }

    // The network

    @Override
    public void connect(int link, String address) {
        int node = IntStream.rangeClosed(1, NODES)
                .filter(each -> address(each).equals(address))
                .findFirst()
                .orElseThrow();
        underWay.add(() -> {
            if (dead.contains(node)) {
                engine.onLinkClosed(link, "refused", nowMs);
            } else {
                nodeOfLink.put(link, node);
                engine.onLinkOpened(link);
            }
        });
    }

    @Override
    public void send(int link, ClientFrame frame) {
        Integer node = nodeOfLink.get(link);
        if (node == null) {
            throw new AssertionError("sent on a link that is not open: " + frame);
        }
        underWay.add(() -> {
            beforeFrame.run();
            if (nodeOfLink.containsKey(link) && !hung.contains(node)) {
                hear(link, node, frame);
            }
        });
    }

    private void say(int link, ServerFrame frame) {
        underWay.add(() -> {
            if (nodeOfLink.containsKey(link) && !hung.contains(nodeOfLink.get(link))) {
                engine.onFrame(link, frame, nowMs);
            }
        });
    }

    private void hear(int link, int node, ClientFrame frame) {
        if (!(frame instanceof Command command)) {
            say(
                    link,
                    new Welcome(
                            ProtocolVersion.NEWEST,
                            node,
                            image(),
                            4 << 20,
                            1 << 30,
                            1_000,
                            1_000,
                            0,
                            "",
                            false,
                            0,
                            1_024,
                            false));
            return;
        }
        int partition = command.partition();
        heard.add(node + ": " + command.getClass().getSimpleName() + " " + partition);
        if (command instanceof Attach attach) {
            if (leaders[partition] != node) {
                say(link, new Failed(partition, attach.requestId(), ErrorCode.NOT_LEADER, "another node leads"));
                return;
            }
            ports.put(partition, new Port(link, attach.requestId()));
            partition(partition).responseTo(response -> say(link, response));
        }
        Port present = ports.get(partition);
        if (present != null && present.link == link) { // otherwise it was said before it was known who leads
            partition(partition).handle(command);
        }
    }

    @Override
    public void onWelcome(int link, Welcome welcome) {}

    @Override
    public void close(int link, String reason) {
        nodeOfLink.remove(link);
    }

    @Override
    public void closeAfter(int link, ClientFrame lastFrame) {
        nodeOfLink.remove(link);
    }

    @Override
    public void wakeAt(long timeMs) {
        wakeAtMs = timeMs;
    }

    // The application

    @Override
    public boolean deliver(Delivery delivery) {
        unseen.add(delivery);
        return true;
    }

    @Override
    public List<LaneRange> revoke(int consumerId, Predicate<Delivery> which) {
        events.add("revoked " + consumerId);
        return drop(consumerId, which);
    }

    @Override
    public List<LaneRange> drop(int consumerId, Predicate<Delivery> which) {
        List<LaneRange> dropped = new ArrayList<>();
        unseen.removeIf(delivery ->
                delivery.consumerId() == consumerId && which.test(delivery) && dropped.add(delivery.range()));
        return dropped;
    }

    @Override
    public List<LaneRange> recall(int consumerId, Predicate<Delivery> which) {
        return drop(consumerId, which);
    }

    @Override
    public void onBrowsed(int consumerId) {}

    @Override
    public void onConsumerClosed(int consumerId, Failure failure) {
        events.add("consumer closed: " + failure);
    }

    @Override
    public void onProducerOpened(int sessionId, int partition, ProducerIdentity identity) {}

    @Override
    public void onInterrupted(String why) {
        events.add("interrupted: " + why);
    }

    @Override
    public void onReconnected() {
        events.add("reconnected");
    }

    @Override
    public void onServiceInterrupted(String why) {
        interruptions.add("interrupted");
    }

    @Override
    public void onServiceResumed() {
        interruptions.add("resumed");
    }

    @Override
    public void onConnectionFailed(Failure failure) {
        events.add("failed: " + failure);
    }
}
