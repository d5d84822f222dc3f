package io.corduroy.simulation.gateway;

import io.corduroy.simulation.script.Stage;
import io.corduroy.simulation.world.Chance;
import io.corduroy.simulation.world.World;
import io.corduroy.transport.budget.BufferBudget;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** A backlog meets slow workers of three protocols on a gateway with tiny budgets. Checks invariant 17 by what the sockets carry. */
public final class OverloadWorkload {
    static final String QUEUE = GatewayWorkload.QUEUE.name();
    static final int SENDERS = 3;
    static final long SECOND_US = 1_000_000;

    private static final String OTHER_QUEUE = "other";
    static final int LARGE_BYTES = 24_000;
    private static final long WORK_US = 20 * SECOND_US;
    private static final long LOOK_US = 50_000;

    /** What a socket may hold whatever the budget: a small queue and one message, and a small prefetch that counts double. */
    private static final int SOCKET_BYTES = 3 * BufferBudget.FREE_BYTES + LARGE_BYTES;

    private static final Pattern NUMBER = Pattern.compile("job (\\d+) ");

    final Stage stage;
    final World world;
    final GatewayProcess process;

    private final Chance chance;
    private final List<SlowWorker> workers = new ArrayList<>();
    private final int jobCount;

    /** The worker to whose socket each job was last written. */
    private final Map<Integer, SlowWorker> holders = new TreeMap<>();

    private final BitSet done = new BitSet();
    private boolean hasCrashes;
    private boolean ending;

    public OverloadWorkload(Stage stage, GatewayMutant mutant) {
        this.stage = stage;
        world = stage.world;
        chance = world.chance("overload");
        process = new GatewayProcess(stage, chance, mutant, 1, Map.of(), chance.pick(List.of(512L << 10, 1L << 20)));
        jobCount = chance.between(200, 700);
        process.sendCostUs = world.chance("rate limit").oneIn(4) ? 5_000 : 0;
    }

    /** Runs the world to the end, or to the first violation. */
    public void run() {
        List<StompWire> senders = IntStream.range(0, SENDERS)
                .mapToObj(number -> StompWire.sender(this, number))
                .toList();
        int largeOneIn = chance.pick(List.of(8, 30, 1_000));
        int smallBytes = chance.pick(List.of(10, 1_000));
        long backlogUs = chance.pick(List.of(0L, 4 * SECOND_US)); // before the workers, or into their credit
        world.after(
                backlogUs,
                () -> IntStream.range(0, jobCount)
                        .forEach(job -> senders.get(job % SENDERS)
                                .send(
                                        QUEUE,
                                        job,
                                        chance.oneIn(largeOneIn) ? LARGE_BYTES : smallBytes,
                                        !chance.oneIn(4))));
        boolean mayCrash = chance.oneIn(2);
        for (int count = chance.between(2, 8); count > 0; count--) {
            SlowWorker worker = new SlowWorker(this, "worker-" + count, true);
            workers.add(worker);
            world.after(chance.between(2 * SECOND_US, 3 * SECOND_US), () -> worker.start(QUEUE));
            if (mayCrash && count > 1 && chance.oneIn(3)) {
                world.after(chance.between(4 * SECOND_US, chance.pick(List.of(4_100_000L, WORK_US))), () -> {
                    hasCrashes = true;
                    worker.crash();
                });
            }
        }
        world.after(WORK_US / 2, () -> askBystander(senders.get(0)));
        look();
        world.run(world.nowUs() + WORK_US + SECOND_US);
        ending = true;
        world.run(world.nowUs() + 60 * SECOND_US);
        // A worker that was slow, and acknowledges in batches, waits for up to a minute for each loan.
        for (int before = -1; firstMissingJob() < jobCount && done.cardinality() > before; ) {
            before = done.cardinality();
            world.run(world.nowUs() + 65 * SECOND_US);
        }
        require(firstMissingJob() >= jobCount, "job " + firstMissingJob() + " is lost or stuck");
        hasCrashes = true;
        workers.forEach(SlowWorker::leave);
        senders.forEach(Wire::reset);
        new FullMemoryCheck(this).check();
        world.run(world.nowUs() + 5 * SECOND_US);
        require(process.gateway.chargedBytes() == 0, "ended connections have left memory charged");
    }

    static int jobIn(CharSequence message) {
        return Integer.parseInt(
                NUMBER.matcher(message).results().findFirst().orElseThrow().group(1));
    }

    /** From now on the workers are fast. */
    boolean isEnding() {
        return ending;
    }

    /** After a crash, returned jobs may arrive behind later ones. */
    boolean hasCrashes() {
        return hasCrashes;
    }

    void require(boolean condition, String violation) {
        if (!condition && world.violations().isEmpty()) {
            world.violated("invariant 17: " + violation);
        }
    }

    private void askBystander(StompWire sender) {
        SlowWorker bystander = new SlowWorker(this, "bystander", false);
        workers.add(bystander);
        bystander.start(OTHER_QUEUE);
        sender.send(OTHER_QUEUE, jobCount, 100, false);
        world.after(Jobs.STALL_US, () -> require(done.get(jobCount), "another queue is not served"));
    }

    private void look() {
        BufferBudget buffers = process.buffers();
        stage.totals.add("moments with scarce memory for output", buffers.isOutputScarce() ? 1 : 0);
        stage.totals.add("moments with scarce memory for tracking", process.gateway.deliveryAllowance() < 64 ? 1 : 0);
        long half = process.heapBytes() / 2;
        require(
                buffers.usedBytes() <= half + (long) workers.size() * SOCKET_BYTES
                        && process.gateway.chargedBytes() - buffers.usedBytes() <= half,
                "the gateway holds more than its budgets");
        if (!ending) {
            world.after(LOOK_US, this::look);
        }
    }

    /** A socket has taken all of a job's message. */
    void onWritten(int job, boolean redelivered, SlowWorker to) {
        SlowWorker before = holders.put(job, to);
        require(before != null || !redelivered, "job " + job + " was never written, but was charged a delivery");
        require(before == null || before.hasCrashed(), "job " + job + " is repeated");
        require(before == null || redelivered, "job " + job + " is repeated without a flag");
    }

    void onDone(int job) {
        done.set(job);
    }

    private int firstMissingJob() {
        for (int job = done.nextClearBit(0); ; job = done.nextClearBit(job + 1)) {
            SlowWorker holder = holders.get(job);
            if (holder == null || !holder.hasCrashed() || holder.acknowledges) {
                return job;
            }
        }
    }
}
