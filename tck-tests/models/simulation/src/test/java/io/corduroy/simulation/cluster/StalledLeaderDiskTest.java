package io.corduroy.simulation.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.BrokerConfig;
import io.corduroy.log.LogConfig;
import io.corduroy.log.PartitionLog;
import io.corduroy.protocol.DestinationName;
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
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Three nodes, whose leader's flushes stall while both followers keep up. All times are virtual. */
@Tag("slow")
class StalledLeaderDiskTest {
    private static final long SECOND_US = 1_000_000;

    /** Much longer than the random delays, whose long tails would otherwise decide the percentile. */
    private static final long DISK_CALL_US = 200;

    private static final int TAIL_CACHE_BYTES = 64 << 10;
    private static final DestinationName QUEUE = new DestinationName(DestinationName.Kind.QUEUE, "orders");

    private final World world = new World(Long.getLong("stalled.seed", 1), false);
    private final Chance chance = world.chance("leader");
    private final Totals totals = new Totals();
    private final SimulatedNetwork network = new SimulatedNetwork(world, 2, false);
    private final SimulatedCluster cluster = new SimulatedCluster(
            world,
            network,
            new NodeSettings(
                    1,
                    BrokerConfig.builder()
                            .maxMessageBytes(4 << 10)
                            .checkpointBytes(16 << 10)
                            .build(),
                    small(LogConfig.durable()),
                    small(LogConfig.transientLog()),
                    1,
                    2),
            new Ledger(world, totals),
            3,
            2,
            ClusterMutant.NONE);
    private final Stage stage =
            new Stage(world, totals, network, cluster.addresses(), cluster::clockOf, cluster::onAttached);
    private final MessageModel model = new MessageModel(world::violated, 1L << 40);
    private final List<Long> latenciesUs = new ArrayList<>();

    private static LogConfig small(LogConfig log) {
        return log.withMaxBatchBytes(4 << 10, 8 << 10)
                .withSegmentBytes(1 << 20, 1 << 20)
                .withCacheBytes(TAIL_CACHE_BYTES, TAIL_CACHE_BYTES);
    }

    @BeforeEach
    void form() {
        cluster.calmDown();
        cluster.machines().forEach(each -> each.delays.slowDown(DISK_CALL_US));
        cluster.start();
        run(4 * SECOND_US);
    }

    @Test
    void aStallOfATenthOfEachSecondAtMostDoublesThe99thPercentile() {
        Publisher publisher = connect(1).get(0);
        long undisturbedUs = p99Us(publisher);
        DiskDelays disk = leader().delays;
        for (int second = 0; second < 3; second++) {
            world.after(second * SECOND_US, () -> disk.hang(true, false));
            world.after(second * SECOND_US + 100_000, () -> {
                disk.end();
                disk.slowDown(DISK_CALL_US);
            });
        }

        long stalledUs = p99Us(publisher);

        assertThat(stalledUs).isLessThanOrEqualTo(2 * undisturbedUs);
    }

    @Test
    void sendsShareBatchesAndFsyncs() {
        leader().delays.slowDown(DISK_CALL_US * 3 / 2);
        List<Publisher> publishers = connect(32);
        long batchesBefore = totals.of("committed batches");
        long fsyncsBefore = totals.of("fsyncs of logs");

        publishers.forEach(each -> sendInTurn(each, 100, ""));
        run(2 * SECOND_US);

        // The senders form two groups that take turns, which makes about 200 batches.
        assertThat(latenciesUs).hasSize(3_200);
        assertThat(totals.of("committed batches") - batchesBefore).isLessThan(250);
        assertThat(totals.of("fsyncs of logs") - fsyncsBefore).isLessThan(3 * 250);
    }

    @Test
    void aHungLeaderConfirmsWhatItsCacheHoldsAndAPowerCutLosesNoneOfIt() {
        Publisher publisher = connect(1).get(0);
        Machine leader = leader();
        PartitionLog log = logOf(leader);
        leader.delays.hang(true, false);

        sendInTurn(publisher, 200, "x".repeat(1_000));
        run(2 * SECOND_US);

        assertThat(latenciesUs).hasSizeBetween(50, TAIL_CACHE_BYTES / 1_000);
        assertThat(log.checkpointPosition()).isLessThanOrEqualTo(log.writtenPosition());

        publisher.connection.kill();
        cluster.machines().forEach(each -> each.crash(true));
        leader.delays.end();
        stage.connect("", each -> new Receiver(each, QUEUE, model, 0, sight -> model.onSeen(sight, true)).start());
        run(20 * SECOND_US);

        assertThat(model.missing(false)).isEmpty();
    }

    @Test
    void aLeaderWhoseDiskIsAlwaysBehindStillWritesCheckpoints() {
        Publisher publisher = connect(1).get(0);
        PartitionLog log = logOf(leader());
        long before = log.endPosition();
        leader().delays.slowDown(20_000);

        sendEvery(publisher, 5_000, 500);
        run(2_400_000);

        assertThat(log.appliedPosition()).isGreaterThan(log.writtenPosition());
        assertThat(log.checkpointPosition()).isGreaterThan(before);
    }

    /** Of 1,000 sends a second, for three seconds. */
    private long p99Us(Publisher publisher) {
        latenciesUs.clear();
        sendEvery(publisher, 1_000, 3_000);
        run(3_200_000);
        assertThat(latenciesUs).hasSize(3_000);
        return latenciesUs.stream().sorted().toList().get(2_970);
    }

    private List<Publisher> connect(int count) {
        List<Publisher> ready = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            stage.connect("", connection -> {
                Publisher publisher = new Publisher(connection);
                Destinations.create(
                        connection,
                        List.of(QUEUE),
                        () -> publisher.resolve(List.of(QUEUE), () -> ready.add(publisher)));
            });
        }
        run(2 * SECOND_US);
        assertThat(ready).hasSize(count);
        return ready;
    }

    private void sendEvery(Publisher publisher, long periodUs, int count) {
        for (int i = 0; i < count; i++) {
            publisher.connection.after(i * periodUs, () -> send(publisher, "", () -> {}));
        }
    }

    /** Each send waits for the confirmation of the one before. */
    private void sendInTurn(Publisher publisher, int count, String padding) {
        if (count > 0) {
            publisher.connection.after(
                    1, () -> send(publisher, padding, () -> sendInTurn(publisher, count - 1, padding)));
        }
    }

    private void send(Publisher publisher, String padding, Runnable next) {
        MessageModel.Unit unit = new MessageModel.Unit();
        model.requested(unit);
        MessageModel.Message message = model.sending(publisher.connection.name, QUEUE, true, unit);
        message.routeTo(QUEUE, true);
        long startUs = world.nowUs();
        publisher.sendPadded(message, padding, failure -> {
            failure.ifPresent(why -> world.violated("a send failed: " + why));
            model.ended(unit, Publisher.outcomeOf(failure));
            latenciesUs.add(world.nowUs() - startUs);
            next.run();
        });
    }

    private Machine leader() {
        return Objects.requireNonNull(cluster.leader(chance));
    }

    private static PartitionLog logOf(Machine machine) {
        return Objects.requireNonNull(
                        Objects.requireNonNull(machine.partition(1)).opening())
                .log;
    }

    private void run(long durationUs) {
        world.run(world.nowUs() + durationUs);
        assertThat(world.violations()).isEmpty();
    }
}
