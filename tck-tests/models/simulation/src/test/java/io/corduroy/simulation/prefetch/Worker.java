package io.corduroy.simulation.prefetch;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.ConsumerSpec;
import io.corduroy.client.engine.Delivery;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame.OpenConsumer.Mode;
import io.corduroy.protocol.message.EncodedMessage;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.simulation.script.ScriptedConnection;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/** A listener that does one job at a time, and reports to its engine as a session does. */
final class Worker implements ScriptedConnection.Listener {
    static final String JOB = "job";

    private static final int ID = 1;
    private static final long REPORT_MS = 10;

    enum Acknowledging {
        AUTOMATIC,
        BY_CLIENT,
        TRANSACTED
    }

    /**
     * @param batch the messages per acknowledgment or commit, unless it runs out of messages first
     * @param slowness a factor on the time of each job
     */
    record Plan(Acknowledging mode, int batch, int slowness, int prefetch, int prefetchBytes) {}

    /** When it last was busy, or had too little to take. */
    long excusedUs;

    int begun;

    /** How often it has found its buffer empty. */
    int waits;

    private final JobQueue queue;
    private final ScriptedConnection connection;
    private final Plan plan;
    private final int[] latestJob;
    private final List<LaneRange> unacknowledged = new ArrayList<>();
    private boolean busy;
    private int largestBytes;
    private int unreported;
    private long reportedMs;

    Worker(JobQueue queue, ScriptedConnection connection, Plan plan) {
        this.queue = queue;
        this.connection = connection;
        this.plan = plan;
        latestJob = new int[queue.queuePartitions];
        Arrays.fill(latestJob, -1);
        excusedUs = queue.world.nowUs();
        connection.listen(this);
        connection.consumerId = ID;
        connection.engine.openConsumer(
                new ConsumerSpec(
                                ID,
                                ScriptedConnection.SESSION,
                                JobQueue.NAME,
                                SubscriptionSpec.OF_QUEUE,
                                "",
                                Mode.SHARED,
                                plan.prefetch,
                                plan.prefetchBytes)
                        .withFirstBytes(plan.prefetchBytes / 32 + 1),
                orViolated(() -> {}));
    }

    boolean isIdle() {
        return !busy;
    }

    int buffered() {
        return connection.unseen.size();
    }

    boolean wouldSeeInOrder(JobQueue.Job job) {
        return job.number > latestJob[job.queuePartition];
    }

    @Override
    public void onArrival() {
        largestBytes =
                Math.max(largestBytes, connection.unseen.get(buffered() - 1).sizeBytes());
        long bytes = connection.bufferedBytes(ID);
        if (bytes > 2L * plan.prefetchBytes + largestBytes) {
            queue.world.violated(this + " buffers " + bytes + " bytes");
        }
        if (!busy) {
            busy = true;
            connection.after(0, this::next);
        }
    }

    private void next() {
        if (connection.unseen.isEmpty()) {
            waits++;
            report();
            if (unacknowledged.isEmpty()) {
                busy = false;
            } else {
                acknowledge();
            }
            return;
        }
        Delivery delivery = connection.unseen.remove(0);
        JobQueue.Job job = queue.jobs.get((Integer)
                Objects.requireNonNull(EncodedMessage.of(delivery.message()).property(JOB)));
        if (job.begun || !wouldSeeInOrder(job)) {
            queue.world.violated(this + " gets job " + job.number + " twice or out of order");
        }
        job.begun = true;
        queue.begunQueuePartitions.add(job.queuePartition);
        begun++;
        excusedUs = queue.world.nowUs();
        latestJob[job.queuePartition] = job.number;
        unreported++;
        if (plan.mode != Acknowledging.AUTOMATIC
                && (unreported >= plan.prefetch / 4
                        || (buffered() > 0 && connection.nowMs() - reportedMs >= REPORT_MS))) {
            report();
        }
        connection.after(job.workUs * plan.slowness, () -> onDone(delivery));
    }

    private void onDone(Delivery delivery) {
        unacknowledged.add(delivery.range());
        if (plan.mode == Acknowledging.AUTOMATIC) {
            report();
            acknowledge();
        } else if (unacknowledged.size() >= plan.batch) {
            acknowledge();
        } else {
            next();
        }
    }

    private void report() {
        if (unreported > 0) {
            reportedMs = connection.nowMs();
            connection.engine.taken(ID, unreported, reportedMs);
            unreported = 0;
        }
    }

    private void acknowledge() {
        List<LaneRange> ranges = List.copyOf(unacknowledged);
        unacknowledged.clear();
        Runnable then = () -> connection.after(0, this::next);
        boolean transacted = plan.mode == Acknowledging.TRANSACTED;
        connection.engine.acknowledge(
                ID, transacted, ranges, plan.mode == Acknowledging.BY_CLIENT ? orViolated(then) : Completion.ignored());
        if (transacted) {
            connection.engine.commit(ScriptedConnection.SESSION, orViolated(then));
        } else if (plan.mode == Acknowledging.AUTOMATIC) {
            then.run();
        }
    }

    private <T> Completion<T> orViolated(Runnable then) {
        return Completion.of(done -> then.run(), failure -> queue.world.violated(this + ": " + failure));
    }

    @Override
    public String toString() {
        return plan + " with " + buffered() + " buffered after jobs " + Arrays.toString(latestJob);
    }
}
