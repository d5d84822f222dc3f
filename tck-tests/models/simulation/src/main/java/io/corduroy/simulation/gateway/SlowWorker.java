package io.corduroy.simulation.gateway;

import io.corduroy.simulation.world.Chance;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/** An application that takes jobs one at a time. It may leave its socket unread meanwhile, as single-threaded clients do. */
final class SlowWorker {
    private static final int BATCH_SIZE = 30;

    private record Job(int number, Runnable acknowledgment) {}

    final Chance chance;
    final int prefetch;
    final boolean acknowledges;

    private final OverloadWorkload run;
    private final String name;
    private final Wire<?> wire;
    private final boolean readsWhileWorking;
    private final long mostWorkUs;
    private final ArrayDeque<Job> buffer = new ArrayDeque<>();
    private final int[] lastBySender = new int[OverloadWorkload.SENDERS];
    private final List<Runnable> batch = new ArrayList<>();

    /** How many jobs it acknowledges together. It can exceed the worker's share of the memory. */
    final int batchSize;

    private boolean crashed;

    @SuppressWarnings("this-escape") // the wire only keeps it
    SlowWorker(OverloadWorkload run, String name, boolean mayBeSlow) {
        this.run = run;
        this.name = name;
        chance = run.world.chance(name);
        prefetch = chance.pick(List.of(1, 3, 100, 1_000, 1_000, 1_000));
        readsWhileWorking = chance.oneIn(3);
        mostWorkUs = mayBeSlow ? chance.pick(List.of(1_000L, 300_000L, 3_000_000L, 30_000_000L)) : 0;
        int protocol = chance.between(0, 2);
        acknowledges = protocol == 0 || !chance.oneIn(3);
        batchSize = acknowledges && prefetch >= 100 && chance.oneIn(3) ? BATCH_SIZE : 1;
        wire = protocol == 0
                ? new ClassicWire(run, name)
                : protocol == 1 ? new StompWire(run, name) : new AmqpWire(run, name);
    }

    void start(String queue) {
        wire.subscribe(queue, this);
    }

    /** Returns what happens when the client reads the message. */
    Runnable onWritten(int job, boolean redelivered, Runnable acknowledgment) {
        run.onWritten(job, redelivered, this);
        int sender = job % lastBySender.length;
        run.require(job >= lastBySender[sender] || run.hasCrashes(), name + " gets job " + job + " out of order");
        lastBySender[sender] = job;
        return () -> {
            buffer.add(new Job(job, acknowledgment));
            if (buffer.size() == 1) {
                work();
            }
        };
    }

    private void work() {
        if (!readsWhileWorking) {
            wire.setReading(false);
        }
        run.world.after(chance.between(0, run.isEnding() ? 1_000 : mostWorkUs), () -> {
            if (crashed) {
                return;
            }
            Job job = buffer.remove();
            run.onDone(job.number);
            run.stage.totals.count("jobs over " + wire.getClass().getSimpleName());
            batch.add(job.acknowledgment);
            if (batch.size() == batchSize) {
                batch.forEach(Runnable::run);
                batch.clear();
            }
            if (buffer.isEmpty()) {
                wire.setReading(true);
            } else {
                work();
            }
        });
    }

    void crash() {
        run.stage.totals.count("workers crashed");
        crashed = true;
        wire.reset();
    }

    boolean hasCrashed() {
        return crashed;
    }

    void leave() {
        run.require(crashed || !wire.isOverdue(), name + " still waits for the end of a drain");
        crashed = true; // an unfinished batch returns
        wire.reset();
    }
}
