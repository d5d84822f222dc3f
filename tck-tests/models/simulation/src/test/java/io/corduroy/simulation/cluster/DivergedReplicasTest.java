package io.corduroy.simulation.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.BrokerConfig;
import io.corduroy.broker.record.RecordWriter;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.log.LogConfig;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.server.cluster.DirectoryMark;
import io.corduroy.simulation.cluster.WatchedReplica.Opening;
import io.corduroy.simulation.history.Ledger;
import io.corduroy.simulation.history.Totals;
import io.corduroy.simulation.network.SimulatedNetwork;
import io.corduroy.simulation.node.NodeSettings;
import io.corduroy.simulation.script.Destinations;
import io.corduroy.simulation.script.MessageModel;
import io.corduroy.simulation.script.Publisher;
import io.corduroy.simulation.script.Receiver;
import io.corduroy.simulation.script.Stage;
import io.corduroy.simulation.world.Chance;
import io.corduroy.simulation.world.World;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Some replicas have ignored an acknowledgment, and one node has repaired its state. Under load and through crashes, all must come
 * to the state of those that applied it, and no message may be lost.
 */
@Tag("slow")
class DivergedReplicasTest {
    private static final long SECOND_US = 1_000_000;
    private static final DestinationName PARKED = new DestinationName(DestinationName.Kind.QUEUE, "parked");
    private static final DestinationName ORDERS = new DestinationName(DestinationName.Kind.QUEUE, "orders");

    /** In the last two, the controller prefers a stale replica as the leader, and the node that asked crashes after its rebuild. */
    static LongStream seeds() {
        long first = Long.getLong("first", 0);
        return LongStream.concat(LongStream.range(first, first + Long.getLong("seeds", 4)), LongStream.of(19, 37));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void allGetTheBestState(long seed) throws IOException {
        new Scenario(seed).run();
    }

    private static final class Scenario {
        private final World world;
        private final Chance chance;
        private final SimulatedCluster cluster;
        private final Stage stage;
        private final MessageModel orders;
        private final MessageModel parked;
        private boolean sending = true;
        private boolean hasParked;

        Scenario(long seed) {
            world = new World(seed, false);
            chance = world.chance("scenario");
            Totals totals = new Totals();
            SimulatedNetwork network = new SimulatedNetwork(world, 20, false);
            BrokerConfig broker = BrokerConfig.builder()
                    .maxMessageBytes(4 << 10)
                    .graceMs(1_000)
                    .build();
            NodeSettings settings =
                    new NodeSettings(1, broker, small(LogConfig.durable()), small(LogConfig.transientLog()), 5, 50);
            cluster = new SimulatedCluster(
                    world, network, settings, new Ledger(world, totals), 3, 50, ClusterMutant.NONE);
            stage = new Stage(world, totals, network, cluster.addresses(), cluster::clockOf, cluster::onAttached);
            orders = new MessageModel(world::violated, 1L << 40);
            parked = new MessageModel(world::violated, 1L << 41);
        }

        private static LogConfig small(LogConfig log) {
            return log.withMaxBatchBytes(4 << 10, 8 << 10).withSegmentBytes(64 << 10, 64 << 10);
        }

        void run() throws IOException {
            cluster.calmDown();
            cluster.start();
            world.run(3 * SECOND_US);
            startClients();
            await("the message is parked", () -> hasEverywhere(1));
            diverge();

            for (int left = chance.between(0, 4); left > 0; left--) {
                world.run(world.nowUs() + chance.between(0, 12 * SECOND_US));
                chance.pick(cluster.machines()).crash(chance.oneIn(2));
            }

            await(
                    "the replicas agree",
                    () -> hasEverywhere(0) && cluster.machines().stream().allMatch(this::isSettled));
            sending = false;
            await("all messages arrive", () -> orders.missing(false).isEmpty() && cluster.isInAgreement());
            cluster.compareStates();
            assertThat(world.violations()).isEmpty();
        }

        private void startClients() {
            List<DestinationName> queues = List.of(PARKED, ORDERS);
            stage.connect("", connection -> {
                Publisher publisher = new Publisher(connection);
                Destinations.create(connection, queues, () -> publisher.resolve(queues, () -> send(publisher)));
            });
            stage.connect(
                    "",
                    connection ->
                            new Receiver(connection, ORDERS, orders, 0, sight -> orders.onSeen(sight, true)).start());
        }

        private void send(Publisher publisher) {
            MessageModel model = hasParked ? orders : parked;
            MessageModel.Unit unit = new MessageModel.Unit();
            model.requested(unit);
            MessageModel.Message message =
                    model.sending(publisher.connection.name, hasParked ? ORDERS : PARKED, true, unit);
            message.routeTo(message.destination, true);
            hasParked = true;
            publisher.sendPadded(message, "", failure -> {
                model.ended(unit, Publisher.outcomeOf(failure));
                if (sending) {
                    publisher.connection.after(SECOND_US / 20, () -> send(publisher));
                }
            });
        }

        private void diverge() throws IOException {
            cluster.judge.comparesStates = false;
            int stale = chance.between(0, 2);
            int alsoStale = chance.between(0, 2);
            for (int i = 0; i < 3; i++) {
                Opening opening =
                        Objects.requireNonNull(openingOn(cluster.machines().get(i)));
                if (i != stale && i != alsoStale) {
                    PartitionState state = opening.engine.state();
                    List<LaneRange> all = List.of(new LaneRange(4, 0, 0));
                    state.preview(new RecordWriter()
                            .acknowledged(subscriptionIn(state).id(), 0, all));
                    opening.engine.checkpoint();
                }
            }
            world.run(world.nowUs() + SECOND_US);
            Machine repaired = chance.pick(cluster.machines());
            DirectoryMark.STATE_REPAIRED.set(repaired.disk().storage().directory("partition-1"));
            repaired.crash(false);
        }

        private static Subscription subscriptionIn(PartitionState state) {
            return Objects.requireNonNull(state.destination(PARKED))
                    .subscriptions()
                    .get(0);
        }

        private static @Nullable Opening openingOn(Machine machine) {
            WatchedReplica partition = machine.partition(1);
            return partition == null ? null : partition.opening();
        }

        private boolean hasEverywhere(long depth) {
            return cluster.machines().stream()
                    .map(Scenario::openingOn)
                    .allMatch(opening -> opening != null
                            && opening.engine.state().destination(PARKED) != null
                            && subscriptionIn(opening.engine.state()).depth() == depth);
        }

        private boolean isSettled(Machine machine) {
            return machine.disk().files().stream()
                    .noneMatch(file -> file.contains(DirectoryMark.STATE_REPAIRED.file()) || file.endsWith(".damaged"));
        }

        private void await(String what, BooleanSupplier condition) {
            long endUs = world.nowUs() + 180 * SECOND_US;
            while (!condition.getAsBoolean() && world.violations().isEmpty() && world.nowUs() < endUs) {
                world.run(world.nowUs() + SECOND_US / 20);
            }
            assertThat(world.violations()).isEmpty();
            assertThat(condition.getAsBoolean())
                    .as(() -> what + ": " + cluster.describe())
                    .isTrue();
        }
    }
}
