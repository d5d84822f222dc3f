package io.corduroy.simulation.process;

import io.corduroy.simulation.world.ScheduledEvent;
import io.corduroy.transport.loop.Cancellable;
import io.corduroy.transport.loop.Loop;
import java.util.ArrayDeque;
import java.util.Queue;

/** A simulated event loop. An external event starts a turn, which ends a little later. */
public final class SimulatedLoop implements Loop {

    private final SimulatedProcess process;
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final Queue<Runnable> atTheEnd = new ArrayDeque<>();
    private boolean turnScheduled;

    SimulatedLoop(SimulatedProcess process) {
        this.process = process;
    }

    /** Runs an event on this loop now. If it queues tasks, the turn ends soon. */
    public void happen(Runnable event) {
        process.runOn(this, event);
    }

    @Override
    public boolean inLoop() {
        return process.isOn(this);
    }

    @Override
    public void execute(Runnable task) {
        process.fromDisk(() -> {
            tasks.add(task);
            endTurnSoon();
        });
    }

    @Override
    public Cancellable schedule(long delayMs, Runnable task) {
        boolean[] over = {false};
        ScheduledEvent alarm = process.after(process.worldUs(delayMs), () -> {
            if (!over[0]) {
                over[0] = true;
                happen(task);
            }
        });
        return () -> {
            boolean prevented = !over[0];
            over[0] = true;
            alarm.cancel();
            return prevented;
        };
    }

    @Override
    public void atEndOfTurn(Runnable task) {
        atTheEnd.add(task);
        endTurnSoon();
    }

    @Override
    public long nowNs() {
        return process.nowNs();
    }

    private void endTurnSoon() {
        if (!turnScheduled) {
            turnScheduled = true;
            process.after(process.turnUs(), this::endTurn);
        }
    }

    private void endTurn() {
        turnScheduled = false;
        for (int left = tasks.size(); left > 0; left--) {
            process.runOn(this, tasks.remove());
        }
        while (!atTheEnd.isEmpty()) {
            process.runOn(this, atTheEnd.remove());
        }
        if (!tasks.isEmpty()) {
            endTurnSoon();
        }
    }
}
