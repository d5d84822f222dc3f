package io.corduroy.simulation.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.BrokerConfig;
import io.corduroy.log.LogConfig;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.MetadataImage;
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
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Backlogs fill three disks of different sizes, which never grow. Clients keep connecting, and all nodes lose power. New
 * consumers must then get every confirmed message, and sends must resume, while a few messages stay in each segment.
 */
@Tag("slow")
class AllDisksFullTest {
    private static final int SEGMENT_BYTES = 128 << 10;
    private static final long SECOND_US = 1_000_000;
    private static final String PADDING = "x".repeat(5_000);
    private static final int PARKED_EVERY = 12;

    static LongStream seeds() {
        long first = Long.getLong("diskfull.first", 0);
        return LongStream.range(first, first + Long.getLong("diskfull.seeds", 2));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void newConsumersDrainThemAndSendsResume(long seed) {
        new Scenario(seed, 1 + (int) (seed % 2)).run();
    }

    private static final class Scenario {
        private final int partitions;
        private final World world;
        private final Chance chance;
        private final SimulatedCluster cluster;
        private final Stage stage;
        private final MessageModel backlogs;
        private final MessageModel parked;
        private final List<Sender> senders = new ArrayList<>();
        private boolean sending = true;

        Scenario(long seed, int partitions) {
            this.partitions = partitions;
            world = new World(seed, false);
            chance = world.chance("scenario");
            Totals totals = new Totals();
            SimulatedNetwork network = new SimulatedNetwork(world, 20, false);
            BrokerConfig broker = BrokerConfig.builder()
                    .maxMessageBytes(7 << 10)
                    .graceMs(1_000)
                    .build();
            NodeSettings settings = new NodeSettings(
                    partitions, broker, small(LogConfig.durable()), small(LogConfig.transientLog()), 5, 50);
            cluster = new SimulatedCluster(
                    world, network, settings, new Ledger(world, totals), 3, 50, ClusterMutant.NONE);
            stage = new Stage(world, totals, network, cluster.addresses(), cluster::clockOf, cluster::onAttached);
            backlogs = new MessageModel(world::violated, 1L << 40);
            parked = new MessageModel(world::violated, 1L << 41);
        }

        private static LogConfig small(LogConfig log) {
            return log.withMaxBatchBytes(4 << 10, 8 << 10).withSegmentBytes(SEGMENT_BYTES, SEGMENT_BYTES);
        }

        void run() {
            cluster.calmDown();
            cluster.start();
            world.run(3 * SECOND_US);
            for (Machine each : cluster.machines()) {
                long freeBytes = 4L * partitions * SEGMENT_BYTES + chance.between(0, 2 * SEGMENT_BYTES);
                each.disk().setCapacityBytes(each.disk().usedBytes() + freeBytes);
            }
            IntStream.rangeClosed(1, partitions).forEach(number -> senders.add(new Sender(number)));
            senders.forEach(Sender::start);
            await("sends are rejected", () -> senders.stream().allMatch(each -> each.rejectedInARow > 20));
            cluster.machines()
                    .forEach(each -> each.disk().setCapacityBytes(each.disk().usedBytes()));
            for (int left = chance.between(0, 250); left > 0; left--) {
                connectOnce();
            }
            cluster.machines().forEach(each -> each.crash(true));

            senders.forEach(each -> receive(each.backlog, backlogs));
            await("the backlogs are drained", () -> backlogs.missing(false).isEmpty());
            senders.forEach(each -> each.confirmed = 0);
            await(
                    "sends resume",
                    () -> senders.stream().allMatch(each -> each.confirmed * PADDING.length() > 3 * SEGMENT_BYTES));
            sending = false;
            senders.forEach(each -> receive(each.side, parked));
            await(
                    "all messages arrive",
                    () -> parked.missing(false).isEmpty()
                            && backlogs.missing(false).isEmpty());
        }

        /** The long user name goes into the log. */
        private void connectOnce() {
            boolean[] done = {false};
            stage.connect(
                    "u".repeat(1_000),
                    connection -> new Publisher(connection)
                            .resolve(senders.stream().map(each -> each.backlog).toList(), () -> {
                                done[0] = true;
                                connection.kill();
                            }));
            await("a client connects", () -> done[0]);
            world.run(world.nowUs() + SECOND_US / 2);
        }

        private void receive(DestinationName queue, MessageModel model) {
            stage.connect(
                    "",
                    connection ->
                            new Receiver(connection, queue, model, 0, sight -> model.onSeen(sight, true)).start());
        }

        private void await(String what, BooleanSupplier condition) {
            long endUs = world.nowUs() + 120 * SECOND_US;
            while (!condition.getAsBoolean() && world.violations().isEmpty() && world.nowUs() < endUs) {
                world.run(world.nowUs() + SECOND_US / 20);
            }
            assertThat(world.violations()).isEmpty();
            assertThat(condition.getAsBoolean())
                    .as(() -> what + ": " + cluster.describe() + files())
                    .isTrue();
        }

        private List<String> files() {
            return cluster.machines().stream()
                    .map(each -> "\n" + each.disk().files())
                    .toList();
        }

        private final class Sender {
            final DestinationName backlog;
            final DestinationName side;
            int confirmed;
            int rejectedInARow;

            Sender(int partition) {
                backlog = queueOn(partition, "backlog-");
                side = queueOn(partition, "parked-");
            }

            private DestinationName queueOn(int partition, String prefix) {
                return IntStream.iterate(0, i -> i + 1)
                        .mapToObj(i -> new DestinationName(DestinationName.Kind.QUEUE, prefix + i))
                        .filter(name -> MetadataImage.partitionOf(name, partitions) == partition)
                        .findFirst()
                        .orElseThrow();
            }

            void start() {
                List<DestinationName> queues = List.of(backlog, side);
                stage.connect("", connection -> {
                    Publisher publisher = new Publisher(connection);
                    Destinations.create(connection, queues, () -> publisher.resolve(queues, () -> send(publisher)));
                });
            }

            private void send(Publisher publisher) {
                boolean parks = confirmed % PARKED_EVERY == 0;
                MessageModel model = parks ? parked : backlogs;
                MessageModel.Unit unit = new MessageModel.Unit();
                model.requested(unit);
                MessageModel.Message message =
                        model.sending(publisher.connection.name, parks ? side : backlog, true, unit);
                message.routeTo(message.destination, true);
                publisher.sendPadded(message, parks ? "" : PADDING, failure -> {
                    model.ended(unit, Publisher.outcomeOf(failure));
                    confirmed += failure.isEmpty() ? 1 : 0;
                    rejectedInARow = failure.isEmpty() ? 0 : rejectedInARow + 1;
                    if (sending) {
                        publisher.connection.after(
                                failure.isEmpty() ? SECOND_US / 10 : SECOND_US / 2, () -> send(publisher));
                    }
                });
            }
        }
    }
}
