package io.corduroy.simulation;

import io.corduroy.broker.BrokerConfig;
import io.corduroy.log.LogConfig;
import io.corduroy.simulation.gateway.GatewayMutant;
import io.corduroy.simulation.gateway.GatewayWorkload;
import io.corduroy.simulation.gateway.OverloadWorkload;
import io.corduroy.simulation.history.Ledger;
import io.corduroy.simulation.history.Totals;
import io.corduroy.simulation.network.SimulatedNetwork;
import io.corduroy.simulation.node.Mutant;
import io.corduroy.simulation.node.NodeSettings;
import io.corduroy.simulation.node.SimulatedNode;
import io.corduroy.simulation.script.Mix;
import io.corduroy.simulation.script.Stage;
import io.corduroy.simulation.world.Chance;
import io.corduroy.simulation.world.World;
import java.util.List;
import java.util.Map;

/** One run of gateways, their clients and a broker. */
public final class GatewaySimulation implements Run {
    private final World world;
    private final Totals totals = new Totals();
    private final SimulatedNode node;
    private final Runnable workload;

    public GatewaySimulation(long seed, int partitions, boolean keepsTrace, GatewayMutant mutant) {
        this(seed, partitions, keepsTrace, mutant, Mix.GATEWAY);
    }

    /** The mix is {@link Mix#GATEWAY} or {@link Mix#OVERLOAD}. */
    public GatewaySimulation(long seed, int partitions, boolean keepsTrace, GatewayMutant mutant, Mix mix) {
        world = new World(seed, keepsTrace);
        Chance chance = world.chance("scenario");
        SimulatedNetwork network = new SimulatedNetwork(world, chance.pick(List.of(20L, 200L)), chance.oneIn(2));
        boolean overloads = mix == Mix.OVERLOAD;
        int wholeBytes = overloads ? 32 << 10 : 4 << 10;
        NodeSettings settings = new NodeSettings(
                        partitions,
                        BrokerConfig.builder().maxMessageBytes(wholeBytes).build(),
                        LogConfig.durable()
                                .withMaxBatchBytes(4 * wholeBytes, 4 * wholeBytes)
                                .withSegmentBytes(64L * wholeBytes, 64L * wholeBytes),
                        LogConfig.transientLog()
                                .withMaxBatchBytes(wholeBytes, 4 * wholeBytes)
                                .withSegmentBytes(16L * wholeBytes, 16L * wholeBytes),
                        50,
                        chance.pick(List.of(50L, 500L)))
                .with(world.thresholds())
                .withDestinations(
                        name -> name.name().equals(GatewayWorkload.QUEUE.name()),
                        Map.of(
                                "partitions",
                                String.valueOf(chance.oneIn(4) ? 1 : partitions),
                                "max-deliveries",
                                overloads ? "10" : chance.pick(List.of("2", "10"))))
                .withCachedDestinations();
        Ledger ledger = new Ledger(world, totals);
        ledger.useSettings(settings.broker().newDestinations());
        node = new SimulatedNode(world, network, settings, ledger, Mutant.NONE);
        Stage stage = new Stage(world, totals, network, node.addresses(), any -> world.nowMs(), node::onAttached);
        if (overloads) {
            OverloadWorkload overload = new OverloadWorkload(stage, mutant);
            workload = () -> {
                node.awaitListening(); // its clients do not retry, and a real node opens its listeners last
                overload.run();
            };
        } else {
            workload = new GatewayWorkload(stage, node, mutant)::run;
        }
    }

    @Override
    public GatewaySimulation run() {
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
