package io.corduroy.simulation.gateway;

import io.corduroy.broker.record.Feature;
import io.corduroy.openwire.message.OpenWireMessageConverter;
import io.corduroy.openwire.wire.Command;
import io.corduroy.openwire.wire.Primitives;
import io.corduroy.openwire.wire.WireMessage;
import io.corduroy.simulation.world.World;
import io.corduroy.transport.codec.MalformedFrameException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** What the applications have done with each message. Checks invariants 14 to 16 by that alone. */
final class Jobs {
    /** No wait of a healthy node comes close. */
    static final long STALL_US = 3_000_000;

    /** After a fault, messages may wait for a silent socket and then for the grace period. */
    private static final long RECOVERY_US = 25_000_000;

    static final class Job {
        final int number;
        final int producer;
        final int priority;
        boolean confirmed;
        boolean seen;
        /** An application has acknowledged it, or has tried to commit it. */
        boolean named;

        boolean consumed;
        /** It was on a socket that failed, or was passed over, so the broker must assume that it was seen. */
        boolean mayBeCounted;

        /** A crash lets the broker flag it, without counting that. */
        boolean mayBeFlagged;

        int dispatches;

        @Nullable
        Object holder;

        long freeSinceUs = Long.MAX_VALUE;

        Job(int number, int producer, int priority) {
            this.number = number;
            this.producer = producer;
            this.priority = priority;
        }

        @Override
        public String toString() {
            return "job " + number;
        }
    }

    private final World world;
    private final List<Job> all = new ArrayList<>();
    private long steadyFromUs;
    private long crashForgottenUs;
    private boolean hasStopped;
    private boolean restartFlagsAll;

    Jobs(World world) {
        this.world = world;
    }

    Job create(int producer, int priority) {
        all.add(new Job(all.size(), producer, priority));
        return all.get(all.size() - 1);
    }

    Job of(WireMessage message) {
        return all.get(Integer.parseInt(Objects.requireNonNull(message.correlationId())));
    }

    void onConfirmed(Job job) {
        job.confirmed = true;
        job.freeSinceUs = Math.min(job.freeSinceUs, world.nowUs());
    }

    static boolean isPresumed(WireMessage message) {
        ByteBuffer properties = message.properties();
        try {
            return properties != null
                    && Primitives.readMap(properties.duplicate(), OpenWireMessageConverter.MAX_PROPERTIES)
                            .containsKey(OpenWireMessageConverter.REDELIVERY_DELAY);
        } catch (MalformedFrameException e) {
            throw new IllegalStateException(e);
        }
    }

    void onDispatched(Command.MessageDispatch dispatch, Object connection) {
        WireMessage message = Objects.requireNonNull(dispatch.message());
        Job job = of(message);
        int counted = message.redeliveryCounter() - (isPresumed(message) ? 1 : 0);
        if (job.consumed) {
            world.violated(job + " is delivered after its confirmed acknowledgment");
        } else if (!job.seen
                && !job.mayBeCounted
                && (counted > 0 || (isPresumed(message) && !job.mayBeFlagged && !restartFlagsAll))) {
            world.violated("invariant 15: no application has seen " + job + ", but it was charged a delivery");
        }
        job.dispatches++;
        job.holder = connection;
    }

    /** A connection or its consumer has ended, in order or not. */
    void onReleased(Object connection, boolean orderly) {
        for (Job job : all) {
            if (job.holder == connection) {
                job.holder = null;
                job.freeSinceUs = world.nowUs();
                job.mayBeCounted |= !orderly;
            }
        }
    }

    /** A node stops or crashes, or a socket is cut. */
    void onDisturbance() {
        steadyFromUs = world.nowUs() + RECOVERY_US;
    }

    /** A gateway that stops flags what it has written. */
    void onStopping() {
        hasStopped = true;
        all.forEach(job -> job.mayBeFlagged = true);
    }

    /** A log that cannot record those flags keeps them by ending its epoch as in a crash. */
    void onRestarting() {
        restartFlagsAll = hasStopped && !Feature.RECORDED_FLAGS.isAt(world.clusterLevel());
    }

    void onCrash() {
        onDisturbance();
        crashForgottenUs = steadyFromUs;
        all.forEach(job -> job.mayBeFlagged = true);
    }

    /** Until a crashed node's connections are given up, the next leader cannot tell which messages they had. */
    void onRestarted() {
        if (restartFlagsAll || world.nowUs() < crashForgottenUs) {
            all.forEach(job -> job.mayBeFlagged = true);
        }
        restartFlagsAll = false;
    }

    boolean isSteadySince(long timeUs) {
        return steadyFromUs <= timeUs;
    }

    /** A worker has had nothing to do since then. */
    void judgeIdle(String worker, long sinceUs) {
        long limitUs = world.nowUs() - STALL_US;
        if (sinceUs < limitUs && isSteadySince(limitUs)) {
            all.stream()
                    .filter(job -> job.holder == null && !job.named && job.freeSinceUs < limitUs)
                    .findFirst()
                    .ifPresent(job -> world.violated(
                            "invariant 16: " + job + " has reached no client, although " + worker + " is idle"));
        }
    }

    void onDeadLetter(WireMessage message) {
        Job job = of(message);
        job.named = true;
        if (!job.seen && !job.mayBeCounted) {
            world.violated("invariant 15: no application has seen " + job + ", but it is a dead letter");
        }
    }

    /** Call when the queue and the dead-letter queue are empty. */
    void judgeEnd() {
        all.stream()
                .filter(job -> job.confirmed && !job.named)
                .findFirst()
                .ifPresent(job -> world.violated("invariant 14: " + job + " is gone, but no client has named it"));
    }
}
