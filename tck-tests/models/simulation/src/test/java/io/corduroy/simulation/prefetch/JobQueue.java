package io.corduroy.simulation.prefetch;

import io.corduroy.broker.BrokerConfig;
import io.corduroy.log.LogConfig;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.message.MessageFields;
import io.corduroy.simulation.history.Ledger;
import io.corduroy.simulation.history.Totals;
import io.corduroy.simulation.network.SimulatedNetwork;
import io.corduroy.simulation.node.Mutant;
import io.corduroy.simulation.node.NodeSettings;
import io.corduroy.simulation.node.SimulatedNode;
import io.corduroy.simulation.script.Destinations;
import io.corduroy.simulation.script.Publisher;
import io.corduroy.simulation.script.Stage;
import io.corduroy.simulation.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** A queue of jobs and its workers, on a node without faults. Checks what the workers hold. */
final class JobQueue {
    static final DestinationName NAME = new DestinationName(DestinationName.Kind.QUEUE, "jobs");

    private static final long CHECK_US = 50_000;
    private static final long SECOND_US = 1_000_000;

    /** By then every seed allows the newest cluster level. */
    private static final long UPGRADED_US = 5 * SECOND_US;

    /** The work that may wait for another worker, and how long a worker may be idle beside more. */
    private static final long TOLERATED_US = 3 * SECOND_US;

    final World world;
    final int queuePartitions;
    final List<Job> jobs = new ArrayList<>();

    /** The share of each job, in the order in which they were begun. */
    final List<Integer> begunQueuePartitions = new ArrayList<>();

    private final Stage stage;
    private final List<Worker> workers = new ArrayList<>();
    private @Nullable Publisher publisher;

    /** A message, and how long its work takes. */
    static final class Job {
        final int number;
        final int queuePartition;
        final long workUs;
        boolean stored;
        boolean begun;

        Job(int number, int queuePartition, long workUs) {
            this.number = number;
            this.queuePartition = queuePartition;
            this.workUs = workUs;
        }
    }

    JobQueue(World world, int queuePartitions, long roundTripUs) {
        this.world = world;
        this.queuePartitions = queuePartitions;
        Totals totals = new Totals();
        SimulatedNetwork network = SimulatedNetwork.steady(world, roundTripUs / 2);
        NodeSettings settings = new NodeSettings(
                        queuePartitions,
                        BrokerConfig.builder().maxMessageBytes(31 << 10).build(),
                        LogConfig.durable()
                                .withMaxBatchBytes(16 << 10, 32 << 10)
                                .withSegmentBytes(1 << 20, 1 << 20),
                        LogConfig.transientLog()
                                .withMaxBatchBytes(16 << 10, 32 << 10)
                                .withSegmentBytes(64 << 10, 64 << 10),
                        5,
                        200)
                .withDestinations(NAME::equals, Map.of("partitions", String.valueOf(queuePartitions)));
        Ledger ledger = new Ledger(world, totals);
        ledger.useSettings(settings.broker().newDestinations());
        SimulatedNode node = new SimulatedNode(world, network, settings, ledger, Mutant.NONE);
        stage = new Stage(world, totals, network, node.addresses(), any -> world.nowMs(), node::onAttached);
        world.run(UPGRADED_US);
        node.calmDown();
        node.start();
        stage.connect("", connection -> {
            Publisher resolving = new Publisher(connection);
            Destinations.create(
                    connection, List.of(NAME), () -> resolving.resolve(List.of(NAME), () -> publisher = resolving));
        });
        runUntil("the publisher is ready", () -> publisher != null);
    }

    /** Returns when the jobs are stored. */
    void send(int count, int bytes, long workUs) {
        Publisher sender = Objects.requireNonNull(publisher);
        List<Job> sent = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Job job = new Job(jobs.size(), jobs.size() % queuePartitions, workUs);
            jobs.add(job);
            sent.add(job);
        }
        sender.connection.after(0, () -> {
            for (Job job : sent) {
                MessageFields fields =
                        new MessageFields().property(Worker.JOB, job.number).text("x".repeat(bytes));
                sender.sendToQueuePartition(
                        NAME, job.queuePartition, "", false, fields, failure -> job.stored = failure.isEmpty());
            }
        });
        runUntil("the jobs are stored", () -> sent.stream().allMatch(job -> job.stored));
    }

    /** Returns when its connection is open. */
    Worker add(Worker.Plan plan) {
        int before = workers.size();
        stage.connect("", connection -> workers.add(new Worker(this, connection, plan)));
        runUntil("the worker is connected", () -> workers.size() > before);
        return workers.get(before);
    }

    void runFor(long durationUs) {
        long endUs = world.nowUs() + durationUs;
        runUntil("time passes", () -> world.nowUs() >= endUs);
    }

    void finish() {
        runUntil("all jobs are begun", () -> jobs.stream().allMatch(job -> job.begun));
    }

    private void runUntil(String what, BooleanSupplier done) {
        long endUs = world.nowUs() + 600 * SECOND_US;
        while (!done.getAsBoolean()) {
            world.after(CHECK_US, () -> workers.forEach(this::checkIdle));
            world.run(world.nowUs() + CHECK_US);
            if (!world.violations().isEmpty() || world.nowUs() > endUs) {
                throw new AssertionError(
                        "seed " + world.seed() + ", waiting until " + what + ": " + world.violations());
            }
        }
    }

    private void checkIdle(Worker worker) {
        long backlogUs = worker.isIdle()
                ? jobs.stream()
                        .filter(job -> job.stored && !job.begun && worker.wouldSeeInOrder(job))
                        .mapToLong(job -> job.workUs)
                        .sum()
                : 0;
        if (backlogUs <= TOLERATED_US) {
            worker.excusedUs = world.nowUs();
        } else if (world.nowUs() - worker.excusedUs > TOLERATED_US) {
            world.violated(
                    worker + " is idle beside " + backlogUs / 1_000 + " ms of work that it could take: " + workers);
        }
    }
}
