package io.corduroy.simulation.node;

import io.corduroy.broker.PartitionEngine;
import io.corduroy.broker.PartitionMessage;
import io.corduroy.broker.port.LogKind;
import io.corduroy.log.Admission;
import io.corduroy.log.FlushTask;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.SegmentInfo;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.server.partition.ClientLogin;
import io.corduroy.server.partition.ClientPort;
import io.corduroy.server.partition.PartitionRunner;
import io.corduroy.simulation.world.Chance;
import io.corduroy.simulation.world.Sizes;
import java.io.IOException;

/** A partition of a standalone node: checks it after its turns, and disturbs its messages to other partitions. */
final class StandalonePartition extends WatchedPartition {

    private static final int TURNS_PER_CHECK = 32;
    private static final int TURNS_PER_COMPARISON = 500;
    private static final int LOST_MESSAGES = 10;
    private static final long LATE_FLUSH_US = 20_000;

    final PartitionEngine engine;
    final PartitionLog log;
    private final SimulatedNode node;
    private final SimulatedNode.Server server;
    private final Chance chance;
    private final DispatchChecker watch;
    private final CopyCounter copies;

    StandalonePartition(
            SimulatedNode node,
            SimulatedNode.Server server,
            PartitionRunner runner,
            PartitionLog log,
            PartitionLog transientLog) {
        super(node.world, node.totals, runner, node.mutant);
        this.node = node;
        this.server = server;
        this.log = log;
        chance = node.chance;
        watch = node.watch(number);
        copies = new CopyCounter(totals);
        engine = new PartitionEngine(number, node.settings().broker(), log, transientLog, this);
    }

    @Override
    protected DispatchChecker watch() {
        return watch;
    }

    @Override
    protected void onClientHere(ClientInstanceId client) {
        node.absences(number).onHere(client);
    }

    @Override
    protected void onClientAway(ClientInstanceId client) {
        node.absences(number).onAway(client);
    }

    @Override
    protected void onForwarded(ClientFrame.Send send) {
        totals.count("forwarded messages");
    }

    @Override
    public void connect(ClientLogin client, ClientPort port) {
        super.connect(client, port);
        watch.onIdentified(client.instance(), client.clientId());
    }

    /** Sometimes drops or duplicates the message, as can happen between nodes. */
    @Override
    protected void route(int partition, PartitionMessage message) {
        int times = chance.oneIn(LOST_MESSAGES) ? 0 : chance.oneIn(LOST_MESSAGES) ? 2 : 1;
        for (int i = 0; i < times; i++) {
            server.after(
                    server.diskTakesUs(), () -> deliver(server.partition(partition), node.mutant.between(message)));
        }
    }

    /** The target's checker learns an outcome in the task just before the one that gives it to the engine. */
    private void deliver(StandalonePartition target, PartitionMessage message) {
        if (message instanceof PartitionMessage.TellOutcome told) {
            target.loop().execute(() -> target.watch.onOutcome(told.transaction()));
        }
        runner.toPartition(target.number, message);
    }

    @Override
    public void submitFlush(LogKind name, FlushTask task) {
        if (!node.mutant.confirmsBeforeFlush()) {
            super.submitFlush(name, task);
            return;
        }
        FlushTask.Result claimed = new FlushTask.Result(task.endPosition(), task.fsyncs());
        loop().execute(() -> runner.let(running -> running.onFlushed(name, claimed, world.nowMs())));
        server.after(
                LATE_FLUSH_US,
                () -> server.run(() -> {
                    try {
                        task.run();
                    } catch (IOException e) {
                        world.note("a late flush failed", e, 0);
                    }
                }));
    }

    // Checks

    /** Runs the end of a turn, and then the checks unless the partition has stopped. */
    void endTurn(Runnable end) {
        long reads = engine.state().laneMemory().reads();
        end.run();
        if (failure().isPresent()) {
            return;
        }
        if (engine.state().laneMemory().reads() > reads) {
            totals.count("turns that read pages");
        }
        countFullness();
        passes.look(engine.state());
        copies.look(log);
        if (chance.oneIn(TURNS_PER_CHECK)) {
            engine.assertInvariants();
            countBacklogs();
        }
        node.roundTrips.onStep(this, engine.state());
        if (chance.oneIn(TURNS_PER_COMPARISON)) {
            node.compareWithReplay();
        }
    }

    private void countBacklogs() {
        engine.state().subscriptions().forEach(each -> {
            if (each.depth() > Sizes.FIRST_WINDOW) {
                totals.count("backlogs " + Sizes.band(each.depth()));
            }
        });
    }

    private void countFullness() {
        if (log.admission() == Admission.RESERVE_ONLY) {
            totals.count(
                    log.roomBytes() < log.config().reserveBytes() / 2
                            ? "turns on a low reserve"
                            : "turns on the reserve");
        }
    }

    /** Whether no segment was ever deleted: they follow each other from position 0 on. */
    boolean isWhole() {
        long end = 0;
        for (SegmentInfo segment : log.segments()) {
            if (segment.basePosition() != end) {
                return false;
            }
            end = segment.endPosition();
        }
        return true;
    }

    /** This partition, for the final checks. */
    PartitionFinalCheck atRest() {
        return new PartitionFinalCheck(world, totals, number, engine, log, attached::contains);
    }

    @Override
    public String toString() {
        return "partition " + number;
    }
}
