package io.corduroy.simulation.cluster;

import io.corduroy.client.engine.Completion;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.simulation.world.Chance;
import io.corduroy.simulation.world.World;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/** Adds partitions to streams at random times, through any node. Faults leave some of these commands half done. */
public final class PartitionAdditions {

    private static final int ATTEMPTS = 6;
    private static final long PERIOD_US = 6_000_000;

    private PartitionAdditions() {}

    /** Schedules the commands. */
    public static void start(
            World world, SimulatedCluster cluster, List<DestinationName> streams, BooleanSupplier isCalm) {
        Chance chance = world.chance("widenings");
        if (streams.isEmpty()) {
            return;
        }
        for (int i = 0; i < ATTEMPTS; i++) {
            AdminRequest request = new AdminRequest(
                    AdminVerb.TOPIC_ALTER,
                    new TreeMap<>(Map.of(
                            "name", chance.pick(streams).name(), "partitions", String.valueOf(chance.between(2, 8)))));
            world.after(chance.between(0L, PERIOD_US), () -> {
                Machine machine = chance.pick(cluster.machines());
                MachineProcess process = machine.process();
                if (process != null && machine.isAwake() && !isCalm.getAsBoolean()) {
                    world.note("command", request + " at node " + machine.number, machine.number);
                    process.execute(
                            request,
                            Completion.of(
                                    rows -> cluster.totals().count("widenings"),
                                    failure -> cluster.totals().count("widenings failed with " + failure.code())));
                }
            });
        }
    }
}
