package io.corduroy.metadata;

import io.corduroy.metadata.ClusterImage.Partition;
import io.corduroy.metadata.MetadataRecord.Nominated;
import io.corduroy.metadata.MetadataRecord.Nomination;
import io.corduroy.metadata.MetadataRecord.Placed;
import io.corduroy.metadata.Report.OfReplica;
import io.corduroy.replication.Release;
import io.corduroy.replication.VersionRange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;

/** Nodes that do at once what they are nominated for, as long as a majority of a partition's replicas is there. Time is virtual. */
final class ClusterTwin {
    private static final long MS = 1_000_000L;
    private static final int TICK_MS = 25;
    private static final int REPORT_MS = 200;

    ClusterImage image;
    final List<MetadataRecord> records = new ArrayList<>();
    /** The actual replicas by partition. A reassignment completes shortly after, if its target nodes are online. */
    private final Map<Integer, ActualReplicas> replicaList = new TreeMap<>();

    private final TreeSet<Integer> up = new TreeSet<>();
    private final TreeSet<Integer> silent = new TreeSet<>();
    final TreeSet<Integer> leaving = new TreeSet<>();
    final TreeSet<Integer> notReady = new TreeSet<>();
    final TreeSet<Integer> notListening = new TreeSet<>();
    /** Nodes that lack something, and cannot take over. */
    final TreeSet<Integer> behind = new TreeSet<>();

    /** Partitions whose leaders have appended who votes next, and do not know yet whether that holds. */
    final TreeSet<Integer> changing = new TreeSet<>();

    private final Map<Integer, Long> incarnations = new TreeMap<>();
    /** What nodes run that do not run the release of the lowest level that can lead. */
    final Map<Integer, Release> releases = new TreeMap<>();
    /** The disks that are not healthy. */
    final Map<Integer, DiskCondition> disks = new TreeMap<>();
    /** The zones that nodes report. */
    final Map<Integer, String> zones = new TreeMap<>();
    /** The current or last epoch and leader of each partition. */
    private final Map<Integer, Nomination> epochs = new TreeMap<>();

    private Controller controller = new Controller(0);
    private long nowMs;

    ClusterTwin(int nodes, int partitions) {
        for (int node = 1; node <= nodes; node++) {
            start(node);
        }
        List<MetadataRecord> placed = new ArrayList<>();
        ReplicaPlacement.spread(partitions, List.copyOf(up))
                .forEach((partition, replicas) -> placed.add(new Placed(partition, replicas)));
        image = ClusterImage.EMPTY.with(placed, 0);
        placed.forEach(this::follow);
    }

    /** One that can read everything up to a level. */
    static Release release(int newestLevel) {
        return new Release(newestLevel + ".0", new VersionRange(1, newestLevel), new VersionRange(1, newestLevel));
    }

    /** An administrator has said something. */
    void tell(MetadataRecord record) {
        image = image.with(List.of(record), image.position() + 1);
    }

    void start(int node) {
        up.add(node);
        incarnations.merge(node, 1L, Long::sum);
        epochs.values().removeIf(epoch -> epoch.node() == node);
    }

    void kill(int node) {
        up.remove(node);
    }

    /** It is in view, and does and says nothing. */
    void stop(int node) {
        silent.add(node);
    }

    void resume(int node) {
        silent.remove(node);
    }

    /** Replaces the controller with one that knows only the image. */
    void changeController() {
        controller = new Controller(nowMs * MS);
    }

    /** Time passes. Returns how long it took until every partition was served that a majority is there for, −1 if that did not come to be. */
    int run(int durationMs) {
        int servedAfterMs = -1;
        for (int passed = 0; passed < durationMs; passed += TICK_MS) {
            controller.onView(List.copyOf(up));
            if (nowMs % REPORT_MS == 0) {
                report();
            }
            List<MetadataRecord> decided = controller.decide(image, nowMs * MS);
            records.addAll(decided);
            image = image.with(decided, image.position() + 1);
            decided.forEach(this::follow);
            image.partitions().values().forEach(this::copy);
            nowMs += TICK_MS;
            servedAfterMs = !isServed() ? -1 : servedAfterMs < 0 ? passed + TICK_MS : servedAfterMs;
        }
        return servedAfterMs;
    }

    /** What is decided at this moment, and comes to nothing. */
    List<MetadataRecord> decide() {
        controller.onView(List.copyOf(up));
        return controller.decide(image, nowMs * MS);
    }

    /** Applies records after a delay. The nodes have not acted on them yet. */
    void applyLate(List<MetadataRecord> decided, int delayMs) {
        nowMs += delayMs;
        decided.forEach(this::tell);
        controller.onApplied(nowMs * MS);
    }

    private void follow(MetadataRecord record) {
        if (record instanceof Placed placed) {
            replicaList.putIfAbsent(placed.partition(), new ActualReplicas(1, placed.replicas(), List.of(), 100));
        }
        if (record instanceof Nominated nominated) {
            for (Nomination nomination : nominated.nominations()) {
                if (isWorking(nomination.node())
                        && !behind.contains(nomination.node())
                        && hasMajority(nomination.partition())) {
                    epochs.put(nomination.partition(), nomination);
                }
            }
            report();
        }
    }

    private void copy(Partition partition) {
        int number = partition.number();
        List<Integer> wished = partition.replicas();
        ActualReplicas held = held(number);
        if (new TreeSet<>(held.voters()).equals(new TreeSet<>(wished))
                || !hasMajority(number)
                || !wished.stream().allMatch(node -> held.include(node) || isWorking(node))) {
            return;
        }
        replicaList.put(number, new ActualReplicas(held.position() + 1, wished, List.of(), 100));
        int successor = working(wished);
        epochs.computeIfPresent(
                number,
                (key, epoch) ->
                        wished.contains(epoch.node()) ? epoch : new Nomination(number, epoch.epoch() + 1, successor));
    }

    /** Adds and removes a replica without the controller noticing. */
    void changeReplicasAndBack(int partition) {
        ActualReplicas now = held(partition);
        replicaList.put(partition, new ActualReplicas(now.position() + 2, now.voters(), now.learners(), now.percent()));
    }

    private int working(List<Integer> nodes) {
        return nodes.stream().filter(this::isWorking).findFirst().orElse(ClusterImage.NOBODY);
    }

    private ActualReplicas held(int partition) {
        return Objects.requireNonNull(replicaList.get(partition));
    }

    /** What an image knows of a partition that there is. */
    static Partition partition(ClusterImage image, int number) {
        return Objects.requireNonNull(image.partitions().get(number));
    }

    private boolean hasMajority(int partition) {
        List<Integer> voters = held(partition).voters();
        return voters.stream().filter(this::isWorking).count() > voters.size() / 2;
    }

    private boolean isWorking(int node) {
        return up.contains(node) && !silent.contains(node);
    }

    void report() {
        Map<Integer, Map<Integer, ActualReplicas>> byNode = new HashMap<>();
        replicaList.forEach((partition, held) -> {
            for (ActualReplicas known :
                    List.of(held, partition(image, partition).copies())) {
                for (List<Integer> nodes : List.of(known.voters(), known.learners())) {
                    nodes.forEach(node -> byNode.computeIfAbsent(node, absent -> new TreeMap<>())
                            .put(partition, held));
                }
            }
        });
        up.stream()
                .filter(this::isWorking)
                .forEach(node -> controller.onReport(reportOf(node, byNode.getOrDefault(node, Map.of())), nowMs * MS));
    }

    private Report reportOf(int node, Map<Integer, ActualReplicas> partitions) {
        List<OfReplica> own = new ArrayList<>();
        partitions.forEach((partition, held) -> {
            boolean isOld =
                    !held.include(node) && partition(image, partition).copies().include(node);
            if (held.include(node) || isOld) {
                Nomination epoch = epochs.get(partition);
                long votedEpoch = epoch == null ? 0 : epoch.epoch();
                boolean leads = epoch != null && epoch.node() == node;
                own.add(new OfReplica(
                        partition,
                        votedEpoch,
                        leads ? votedEpoch : 0,
                        100 + partition,
                        isOld
                                ? working(held.voters()) // who would not elect it, and say so
                                : epoch != null && behind.contains(node) ? epoch.node() : ClusterImage.NOBODY,
                        leads && !changing.contains(partition) ? held : ActualReplicas.UNKNOWN));
            }
        });
        return new Report(
                node,
                incarnations.getOrDefault(node, 0L),
                leaving.contains(node),
                notListening.contains(node) ? "" : "host" + node + ":9750",
                "host" + node + ":9760",
                own,
                releases.getOrDefault(node, release(Release.LEVEL_FLOOR)),
                Map.of(),
                zones.getOrDefault(node, ""),
                disks.getOrDefault(node, DiskCondition.HEALTHY),
                !notReady.contains(node));
    }

    /** Whether every partition with an online quorum has an online leader, and the image records it. */
    boolean isServed() {
        return image.partitions().values().stream().allMatch(this::isServed);
    }

    private boolean isServed(Partition partition) {
        Nomination epoch = epochs.get(partition.number());
        return !hasMajority(partition.number())
                || (epoch != null && isWorking(epoch.node()) && partition.leader() == epoch.node());
    }

    /** The number of replicas on each node. */
    Map<Integer, Integer> held() {
        Map<Integer, Integer> held = new TreeMap<>();
        replicaList.values().forEach(each -> each.voters().forEach(node -> held.merge(node, 1, Integer::sum)));
        return held;
    }

    /** How many partitions each node leads. */
    Map<Integer, Integer> loads() {
        Map<Integer, Integer> loads = new TreeMap<>();
        image.partitions().values().forEach(partition -> loads.merge(partition.leader(), 1, Integer::sum));
        return loads;
    }
}
