package io.corduroy.server.partition;

import io.corduroy.broker.PartitionEngine;
import io.corduroy.broker.admin.RuleStanding;
import io.corduroy.log.PartitionLog;
import io.corduroy.server.access.NodeAccess;
import io.corduroy.server.metrics.StallStage;
import io.corduroy.server.metrics.Stalls;
import io.corduroy.transport.loop.Cancellable;
import io.corduroy.transport.loop.Loop;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs steps on a partition's current engine, in turns of the event loop. Owned by the loop unless noted.
 *
 * <p>In each turn the engine receives the inputs one by one. At the end of the turn it seals the batch, starts a flush
 * if none is running, applies and dispatches. Inputs that arrive together are thus written together, without a timer.
 */
final class EngineTurns {
    private static final long NEVER = Long.MAX_VALUE;

    /** An action on the engine. */
    interface Step {
        void run(PartitionEngine running);
    }

    /** The roles that no election changes. */
    enum FixedRole implements ReplicaRole {
        /** The partition has not started, or this cluster node has no replica of it. */
        NO_REPLICA,
        STANDALONE;

        @Override
        public void onTurnEnding(PartitionEngine running) {}

        @Override
        public void onTurnEnd(PartitionEngine running) {}

        @Override
        public void onFlushed(PartitionEngine running) {}

        @Override
        public boolean isServing() {
            return this == STANDALONE;
        }

        @Override
        public boolean mayDispatch() {
            return this == STANDALONE;
        }
    }

    final Loop loop;
    final NodeClock clock;
    final Stalls stalls;

    // Set by the runner. The engine and its log are null while the partition is not open.
    @Nullable
    PartitionEngine engine;

    @Nullable
    PartitionLog log;

    ReplicaRole role = FixedRole.NO_REPLICA;

    private final NodeAccess access;
    private final QuorumWait quorumWait;
    private final Consumer<Throwable> whenFailed;
    private final Queue<Step> atNextTurnEnd = new ArrayDeque<>();
    private @Nullable Cancellable timer;
    private long timerAtMs = NEVER;
    private boolean endOfTurnAsked;
    private boolean inTurn;
    private long turnStartNs;
    private long turnMark;
    private volatile @Nullable Throwable failure;
    private volatile boolean hasRepairedState;

    /** As of the last turn. Any thread reads it. */
    volatile RuleStanding rules = RuleStanding.UNKNOWN;

    EngineTurns(Loop loop, LongSupplier clockMs, NodeAccess access, Stalls stalls, Consumer<Throwable> whenFailed) {
        this.stalls = stalls;
        this.quorumWait = new QuorumWait(stalls);
        this.loop = loop;
        this.clock = NodeClock.of(clockMs);
        this.access = access;
        this.whenFailed = whenFailed;
    }

    /** Runs a step on the engine and schedules the end of the turn. An exception stops the partition. */
    void guarded(Step step) {
        PartitionEngine running = engine;
        if (failure != null || running == null) {
            return;
        }
        beginTurn();
        try {
            step.run(running);
            askForEndOfTurn();
        } catch (RuntimeException | Error e) {
            whenFailed.accept(e);
        }
    }

    private void beginTurn() {
        if (!inTurn) {
            inTurn = true;
            turnStartNs = loop.nowNs();
            turnMark = stalls.mark(turnStartNs);
        }
    }

    /** The durable log has fsynced up to a position. */
    void onFsynced(PartitionEngine running, long position) {
        if (role != FixedRole.STANDALONE && running.isLeading()) {
            quorumWait.begin(position, loop.nowNs());
        }
    }

    void askForEndOfTurn() {
        beginTurn();
        if (!endOfTurnAsked) {
            endOfTurnAsked = true;
            loop.atEndOfTurn(this::endTurn);
        }
    }

    private void endTurn() {
        endOfTurnAsked = false;
        inTurn = false;
        long startNs = turnStartNs;
        long mark = turnMark;
        PartitionEngine running = engine;
        if (failure != null || running == null) {
            return;
        }
        try {
            role.onTurnEnding(running);
            running.onTurnEnd(clock.wallClockMs());
            access.offer(running.state().access().policy());
            if (running.state().audit().findingCount() > 0) {
                hasRepairedState = true;
            }
            RuleStanding standing = running.ruleStanding();
            if (standing != rules) {
                rules = standing;
            }
            role.onTurnEnd(running);
            while (!atNextTurnEnd.isEmpty()) {
                atNextTurnEnd.remove().run(running);
            }
            long nowNs = loop.nowNs();
            stalls.record(StallStage.EVENT_LOOP, startNs, nowNs, mark);
            if (log != null) {
                quorumWait.onApplied(running.isLeading(), log.appliedPosition(), nowNs);
            }
        } catch (RuntimeException | Error e) {
            whenFailed.accept(e);
        }
    }

    /** Runs a task once all earlier commands are applied and the end of that turn has sent their confirmations. */
    void whenConfirmed(BiConsumer<PartitionEngine, Runnable> whenDone, Runnable task) {
        atNextTurnEnd.add(running -> whenDone.accept(running, () -> atNextTurnEnd.add(later -> task.run())));
        askForEndOfTurn();
    }

    /** Queues a step for a later turn. Any thread. */
    void queue(Step step) {
        LoopTasks.queue(loop, () -> guarded(step));
    }

    /** Runs a step in this turn, unless the engine that asked for it has been replaced. */
    void runFor(@Nullable PartitionEngine asking, Step step) {
        if (asking == null || asking == engine) {
            guarded(step);
        }
    }

    /** Like {@link #runFor}, in a later turn. Any thread. */
    void queueFor(@Nullable PartitionEngine asking, Step step) {
        LoopTasks.queue(loop, () -> runFor(asking, step));
    }

    void wakeAt(long timeMs) {
        if (timeMs < timerAtMs) {
            cancelTimer();
            timerAtMs = timeMs;
            timer = loop.schedule(Math.max(0, timeMs - clock.monotonicMs()), this::onTimer);
        }
    }

    private void onTimer() {
        timer = null;
        timerAtMs = NEVER;
        guarded(running -> running.onTimer(clock.wallClockMs()));
    }

    private void cancelTimer() {
        if (timer != null) {
            timer.cancel();
        }
    }

    /** Whether the engine leads, and no other node can have become leader. */
    boolean isConfirmedLeader() {
        return engine != null && failure == null && engine.isLeading() && role.mayDispatch();
    }

    /** Whether the engine leads a partition that is fenced for a switch to a mirror. */
    boolean isFenced() {
        return engine != null && engine.state().mirrors().isFenced() && engine.isLeading() && failure == null;
    }

    /** Runs no more steps. */
    void stop(Throwable why) {
        failure = why;
        cancelTimer();
    }

    /** Any thread. */
    @Nullable
    Throwable failure() {
        return failure;
    }

    /** Whether this or an earlier engine has had to repair its state. Any thread. */
    boolean hasRepairedState() {
        return hasRepairedState;
    }
}
