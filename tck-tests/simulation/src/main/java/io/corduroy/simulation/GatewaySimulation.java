package io.corduroy.simulation;

import io.corduroy.broker.BrokerConfig;
import io.corduroy.broker.record.ClusterLevel;
import io.corduroy.log.LogConfig;
import io.corduroy.simulation.gateway.GatewayMutant;
import io.corduroy.simulation.gateway.GatewayWorkload;
import io.corduroy.simulation.history.Ledger;
import io.corduroy.simulation.history.Totals;
import io.corduroy.simulation.network.SimulatedNetwork;
import io.corduroy.simulation.node.Mutant;
import io.corduroy.simulation.node.NodeSettings;
import io.corduroy.simulation.node.SimulatedNode;
import io.corduroy.simulation.script.Stage;
import io.corduroy.simulation.world.Chance;
import io.corduroy.simulation.world.World;
import java.util.List;
import java.util.Map;

/** One run of OpenWire clients, two gateways and a broker. */
public final class GatewaySimulation implements Run {
    private static final long SECOND_US = 1_000_000;

    private final World world;
    private final Totals totals = new Totals();
    private final SimulatedNode node;
    private final GatewayWorkload workload;

    public GatewaySimulation(long seed, int partitions, boolean keepsTrace, GatewayMutant mutant) {
        world = new World(seed, keepsTrace);
        Chance chance = world.chance("scenario");
        SimulatedNetwork network = new SimulatedNetwork(world, chance.pick(List.of(20L, 200L)), chance.oneIn(2));
        NodeSettings settings = new NodeSettings(
                        partitions,
                        BrokerConfig.builder().maxMessageBytes(4 << 10).build(),
                        LogConfig.durable()
                                .withMaxBatchBytes(16 << 10, 16 << 10)
                                .withSegmentBytes(256 << 10, 256 << 10),
                        LogConfig.transientLog()
                                .withMaxBatchBytes(4 << 10, 16 << 10)
                                .withSegmentBytes(64 << 10, 64 << 10),
                        50,
                        chance.pick(List.of(50L, 500L)))
                .withDestinations(
                        name -> name.name().equals(GatewayWorkload.QUEUE.name()),
                        Map.of(
                                "partitions", String.valueOf(chance.oneIn(4) ? 1 : partitions),
                                "max-deliveries", chance.pick(List.of("2", "10"))))
                .withCachedDestinations();
        Ledger ledger = new Ledger(world, totals);
        ledger.useSettings(settings.broker().newDestinations());
        node = new SimulatedNode(world, network, settings, ledger, Mutant.NONE);
        node.forwards = true;
        Stage stage = new Stage(world, totals, network, node.addresses(), any -> world.nowMs(), node::onAttached);
        workload = new GatewayWorkload(stage, node, mutant);
    }

    @Override
    public GatewaySimulation run() {
        while (world.clusterLevel() < ClusterLevel.L4) { // the gateway needs it
            world.run(world.nowUs() + SECOND_US);
        }
        node.calmDown();
        world.after(0, node::start);
        workload.run();

        return this;
    }

    @Override
    public World world() {
        return world;
    }

    @Override
    public Totals totals() {
        return totals;
    }
}
