package io.corduroy.simulation.cluster;

import io.corduroy.client.engine.Completion;
import io.corduroy.metadata.ClusterImage;
import io.corduroy.metadata.ClusterImage.Node;
import io.corduroy.metadata.PartitionCounts;
import io.corduroy.metadata.ReplicaPlacement;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.simulation.world.Chance;
import io.corduroy.simulation.world.World;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Sends random administrative commands to random nodes, during faults and whether or not they make sense: it drains,
 * adds, decommissions and switches off nodes, and moves partitions. In the calm phase it cancels drains, completes
 * decommissioning and restores the replication factor.
 */
public final class Administrator {

    private static final int MOST_ADDED_PARTITIONS = 2;
    private static final long LOOK_US = 500_000;
    private static final long LONGEST_PAUSE_US = 2_000_000;
    private static final List<Long> EVERY_MS = List.of(200L, 1_000L, 3_000L);

    private final World world;
    private final SimulatedCluster cluster;
    private final Chance chance;
    /** Whether partitions start with the full number of replicas. It then stays within the requested factors. */
    private final boolean hasEnoughFounders;

    private final Chance growth;
    private int lowestFactor = ReplicaPlacement.COPIES;
    private int highestFactor = ReplicaPlacement.COPIES;
    private Consumer<DestinationName> whenPlaced = queue -> {};
    private int placements;
    private boolean hasPlaced;
    private boolean calm;

    public Administrator(World world, SimulatedCluster cluster) {
        this.world = world;
        this.cluster = cluster;
        chance = world.chance("administrator");
        growth = world.chance("growth");
        hasEnoughFounders = cluster.machines().size() >= ReplicaPlacement.COPIES;
    }

    /** Sets the user of the queue that is created on added partitions. */
    public void whenQueueIsPlaced(Consumer<DestinationName> user) {
        whenPlaced = user;
    }

    /** Starts issuing commands, in most runs. */
    public void start() {
        if (chance.oneIn(3)) {
            repeat(chance.pick(EVERY_MS), this::drain);
        }
        if (chance.oneIn(2)) {
            cluster.totals().count("runs with changes");
            repeat(chance.pick(EVERY_MS), this::change);
            world.after(chance.between(0L, LONGEST_PAUSE_US), this::bringNode);
            look();
        }
        if (growth.oneIn(4)) {
            repeat(growth.pick(EVERY_MS) / 2, this::addPartitions);
            repeat(200, this::placeQueue);
        }
        if (growth.oneIn(6)) {
            repeat(growth.pick(EVERY_MS), this::changeFactor);
        }
    }

    private void repeat(long usualMs, Runnable wish) {
        world.after(chance.between(0, usualMs * 2_000), () -> {
            if (!calm) {
                wish.run();
                repeat(usualMs, wish);
            }
        });
    }

    // Commands

    private void addPartitions() {
        int total = cluster.settings.partitions() + growth.between(1, MOST_ADDED_PARTITIONS);
        ask(AdminVerb.CLUSTER_GROW, Map.of(AdminArgument.PARTITION_COUNT, total));
    }

    /** Each attempt takes a new name, since an earlier one may still succeed. */
    private void placeQueue() {
        int active = cluster.metadata().counts().map(PartitionCounts::active).orElse(0);
        MachineProcess asked = growth.pick(cluster.machines()).process();
        if (hasPlaced || asked == null || active <= cluster.settings.partitions()) {
            return;
        }
        String name = "placed " + ++placements;
        asked.execute(
                new AdminRequest(AdminVerb.QUEUE_CREATE, new TreeMap<>(Map.of("name", name, "layout", "" + active))),
                Completion.of(
                        rows -> world.after(0, () -> onPlaced(name)),
                        failure -> cluster.totals().count("commands refused")));
    }

    private void onPlaced(String name) {
        if (!calm && !hasPlaced) {
            hasPlaced = true;
            cluster.totals().count("queues on added partitions");
            whenPlaced.accept(new DestinationName(DestinationName.Kind.QUEUE, name));
        }
    }

    private void changeFactor() {
        int factor = growth.between(
                cluster.mayLoseAReplica ? ReplicaPlacement.COPIES : 1,
                Math.max(ReplicaPlacement.COPIES, cluster.machines().size()));
        lowestFactor = Math.min(lowestFactor, factor);
        highestFactor = Math.max(highestFactor, factor);
        askForFactor(factor);
    }

    private void askForFactor(int factor) {
        ask(AdminVerb.CLUSTER_REPLICATION_FACTOR, Map.of(AdminArgument.FACTOR, factor, AdminArgument.FEWER, true));
    }

    private void drain() {
        cluster.totals().count("drained nodes");
        ask(AdminVerb.CLUSTER_DRAIN, Map.of(AdminArgument.NODE, anyNode(), AdminArgument.UNDO, chance.oneIn(2)));
    }

    /** Adds a machine, and runs {@code cluster join} for it once the cluster knows it. */
    private void bringNode() {
        if (!calm) {
            cluster.totals().count("nodes that came");
            List<Integer> others = shuffled(
                    cluster.machines().stream().map(machine -> machine.number).toList());
            Machine machine = cluster.install(others.subList(0, chance.between(1, others.size())));
            welcome(machine.number);
        }
    }

    private void welcome(int node) {
        world.after(chance.between(0L, LOOK_US), () -> {
            if (cluster.metadata().nodes().containsKey(node)) {
                ask(AdminVerb.CLUSTER_JOIN, Map.of(AdminArgument.NODE, node));
            } else if (!calm) {
                welcome(node);
            }
        });
    }

    private void change() {
        switch (chance.between(0, 6)) {
            case 0, 1, 2 -> move();
            case 3 -> ask(AdminVerb.CLUSTER_REBALANCE, Map.of());
            case 4 -> ask(AdminVerb.CLUSTER_LEAVE, Map.of(AdminArgument.NODE, anyNode(), AdminArgument.UNDO, true));
            default -> ask(AdminVerb.CLUSTER_LEAVE, Map.of(AdminArgument.NODE, anyNode()));
        }
    }

    private void move() {
        List<Integer> nodes = shuffled(List.copyOf(cluster.metadata().nodes().keySet()));
        if (nodes.size() >= ReplicaPlacement.COPIES) {
            String to = nodes.subList(0, ReplicaPlacement.COPIES).stream()
                    .map(String::valueOf)
                    .collect(Collectors.joining(","));
            int partition = chance.between(1, cluster.partitionCount());
            ask(AdminVerb.CLUSTER_MOVE, Map.of(AdminArgument.PARTITION, partition, AdminArgument.NODES, to));
        }
    }

    private int anyNode() {
        return chance.pick(cluster.machines()).number;
    }

    private List<Integer> shuffled(List<Integer> nodes) {
        List<Integer> shuffled = new ArrayList<>(nodes);
        Collections.shuffle(shuffled, new Random(chance.between(0, Integer.MAX_VALUE - 1)));
        return shuffled;
    }

    /** Sends a command to a running node, which may have no leader or crash before it forwards the command. */
    private void ask(AdminVerb verb, Map<AdminArgument, Object> arguments) {
        List<Machine> awake =
                cluster.machines().stream().filter(Machine::isAwake).toList();
        if (!awake.isEmpty()) {
            Map<String, String> texts = new TreeMap<>();
            arguments.forEach((argument, value) -> texts.put(argument.key(), value.toString()));
            Machine asked = chance.pick(awake);
            world.note("command", verb.key() + " " + texts + " at node " + asked.number, texts.hashCode());
            Objects.requireNonNull(asked.process()).administer(verb, texts);
        }
    }

    // Nodes that have left

    private void look() {
        world.after(LOOK_US, () -> {
            if (hasEnoughFounders && !hasReplicas(cluster.metadata(), lowestFactor, highestFactor)) {
                world.violated("a partition has lost a copy, and nobody wanted that: "
                        + cluster.metadata().partitions().values());
            }
            cluster.machines().stream()
                    .filter(this::hasLeft)
                    .forEach(machine -> world.after(chance.between(0L, LONGEST_PAUSE_US), () -> switchOff(machine)));
            look();
        });
    }

    private boolean hasLeft(Machine machine) {
        MachineProcess running = machine.process();
        return running != null && Objects.equals(cluster.metadata().left().get(machine.number), running.incarnation());
    }

    /** Switches off a decommissioned node. Some later rejoin as new nodes. */
    private void switchOff(Machine machine) {
        if (hasLeft(machine)) { // it may have restarted and rejoined
            cluster.totals().count("nodes that left");
            world.note("switched off", "node " + machine.number, machine.number);
            machine.switchOff();
            if (!calm && chance.oneIn(2)) {
                if (chance.oneIn(2)) {
                    machine.replaceDisk();
                }
                world.after(chance.between(0L, LONGEST_PAUSE_US), machine::switchOn);
            }
        }
    }

    // Calm phase

    /** From now on only completes the changes in progress. */
    public void calmDown() {
        calm = true;
        if (cluster.partitionCount() > cluster.settings.partitions()) {
            cluster.totals().count("runs with added partitions");
        }
        if (cluster.metadata().replicationFactor() != ReplicaPlacement.COPIES) {
            cluster.totals().count("runs with another replication factor");
        }
        tidy();
    }

    private void tidy() {
        ClusterImage records = cluster.metadata();
        long staying = records.nodes().values().stream()
                .filter(node -> !node.leaving())
                .count();
        if (staying < ReplicaPlacement.COPIES) {
            cluster.machines().stream().filter(this::isMissed).forEach(Machine::switchOn);
        }
        for (Node node : records.nodes().values()) {
            Map<AdminArgument, Object> undone = Map.of(AdminArgument.NODE, node.number(), AdminArgument.UNDO, true);
            if (node.draining()) {
                ask(AdminVerb.CLUSTER_DRAIN, undone);
            }
            if (node.leaving() && staying < ReplicaPlacement.COPIES) {
                ask(AdminVerb.CLUSTER_LEAVE, undone);
            }
        }
        if (records.replicationFactor() != ReplicaPlacement.COPIES) {
            askForFactor(ReplicaPlacement.COPIES);
        } else if (!records.rebalancing() && !hasAllReplicas(records)) {
            ask(AdminVerb.CLUSTER_REBALANCE, Map.of());
        }
        world.after(LOOK_US, this::tidy);
    }

    /** Whether a machine has left the cluster. */
    private boolean isMissed(Machine machine) {
        return machine.isSwitchedOff() || hasLeft(machine);
    }

    private static boolean hasAllReplicas(ClusterImage records) {
        return hasReplicas(records, ReplicaPlacement.COPIES, ReplicaPlacement.COPIES);
    }

    private static boolean hasReplicas(ClusterImage records, int least, int most) {
        return records.partitions().values().stream()
                .allMatch(each ->
                        each.replicas().size() >= least && each.replicas().size() <= most);
    }

    /** Whether all requested changes are complete. */
    public boolean isContent() {
        ClusterImage records = cluster.metadata();
        return !records.rebalancing()
                && records.replicationFactor() == ReplicaPlacement.COPIES
                && records.counts().map(PartitionCounts::active).orElse(0) == cluster.partitionCount()
                && records.nodes().values().stream().noneMatch(node -> node.draining() || node.leaving())
                && hasAllReplicas(records);
    }
}
