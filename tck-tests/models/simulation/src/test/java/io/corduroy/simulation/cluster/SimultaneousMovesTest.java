package io.corduroy.simulation.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.BrokerConfig;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.log.LogConfig;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.simulation.history.Ledger;
import io.corduroy.simulation.history.Totals;
import io.corduroy.simulation.network.SimulatedNetwork;
import io.corduroy.simulation.node.NodeSettings;
import io.corduroy.simulation.script.Publisher;
import io.corduroy.simulation.script.Stage;
import io.corduroy.simulation.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Operators move three backlogs into one limited queue at the same time, through different nodes. */
class SimultaneousMovesTest {
    private static final long SECOND_US = 1_000_000;
    private static final int SOURCES = 3;
    private static final int MESSAGES = 8;
    private static final int LIMIT = 10;

    @ParameterizedTest
    @CsvSource({"1,3,drop-oldest", "2,3,drop-oldest", "3,2,drop-oldest", "4,3,reject"})
    void theyFillItExactlyAndLoseNothing(long seed, int partitions, String overflow) {
        Scenario scenario = new Scenario(seed, partitions);
        scenario.operate(
                AdminVerb.QUEUE_CREATE, Map.of("name", "target", "max-messages", "" + LIMIT, "overflow", overflow));
        IntStream.range(0, SOURCES).forEach(source -> scenario.fill("source" + source));
        List<Map<String, String>> responses = new ArrayList<>();

        for (int source = 0; source < SOURCES; source++) {
            scenario.start(
                    source, AdminVerb.MESSAGE_MOVE, Map.of("from", "source" + source, "to", "target"), responses);
        }
        scenario.await(() -> responses.size() == SOURCES);
        scenario.world.run(scenario.world.nowUs() + SECOND_US);

        assertThat(scenario.stat("target"))
                .containsEntry("messages", "" + LIMIT)
                .containsEntry("dropped", "0");
        assertThat(IntStream.range(0, SOURCES)
                        .map(source -> Integer.parseInt(
                                scenario.stat("source" + source).getOrDefault("messages", "")))
                        .sum())
                .isEqualTo(SOURCES * MESSAGES - LIMIT);
    }

    private static final class Scenario {
        final World world;
        private final SimulatedCluster cluster;
        private final Stage stage;

        Scenario(long seed, int partitions) {
            world = new World(seed, false);
            Totals totals = new Totals();
            SimulatedNetwork network = new SimulatedNetwork(world, 20, false);
            BrokerConfig broker =
                    BrokerConfig.builder().maxMessageBytes(4 << 10).build();
            NodeSettings settings = new NodeSettings(
                    partitions, broker, small(LogConfig.durable()), small(LogConfig.transientLog()), 5, 50);
            cluster = new SimulatedCluster(
                    world, network, settings, new Ledger(world, totals), 3, 50, ClusterMutant.NONE);
            stage = new Stage(world, totals, network, cluster.addresses(), cluster::clockOf, cluster::onAttached);
            cluster.calmDown();
            cluster.start();
            world.run(15 * SECOND_US);
        }

        private static LogConfig small(LogConfig log) {
            return log.withMaxBatchBytes(4 << 10, 8 << 10).withSegmentBytes(64 << 10, 64 << 10);
        }

        void fill(String name) {
            DestinationName queue = new DestinationName(DestinationName.Kind.QUEUE, name);
            operate(AdminVerb.QUEUE_CREATE, Map.of("name", name));
            List<Optional<Failure>> outcomes = new ArrayList<>();
            stage.connect("", connection -> {
                Publisher publisher = new Publisher(connection);
                publisher.resolve(List.of(queue), () -> {
                    for (int i = 0; i < MESSAGES; i++) {
                        publisher.sendEmpty(queue, outcomes::add);
                    }
                });
            });
            await(() -> outcomes.size() == MESSAGES);
            assertThat(outcomes).allMatch(Optional::isEmpty);
        }

        /** Adds the first row of the response to a list. */
        void start(int node, AdminVerb verb, Map<String, String> arguments, List<Map<String, String>> responses) {
            Objects.requireNonNull(cluster.machines().get(node).process())
                    .execute(
                            new AdminRequest(verb, new TreeMap<>(arguments)),
                            Completion.of(
                                    rows -> responses.add(rows.isEmpty() ? Map.of() : rows.get(0)),
                                    failure -> world.violated(verb + ": " + failure)));
        }

        Map<String, String> operate(AdminVerb verb, Map<String, String> arguments) {
            List<Map<String, String>> responses = new ArrayList<>();
            start(0, verb, arguments, responses);
            await(() -> !responses.isEmpty());
            return responses.get(0);
        }

        Map<String, String> stat(String queue) {
            return operate(AdminVerb.QUEUE_STAT, Map.of("name", queue));
        }

        void await(BooleanSupplier condition) {
            for (int i = 0; i < 600 && !condition.getAsBoolean(); i++) {
                world.run(world.nowUs() + SECOND_US / 10);
            }
            assertThat(world.violations()).isEmpty();
            assertThat(condition.getAsBoolean()).isTrue();
        }
    }
}
