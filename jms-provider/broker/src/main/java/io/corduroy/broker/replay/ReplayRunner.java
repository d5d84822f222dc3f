package io.corduroy.broker.replay;

import io.corduroy.broker.collection.NumberMap;
import io.corduroy.broker.lane.ReplayCursor;
import io.corduroy.broker.record.ReplayKind;
import io.corduroy.broker.record.ReplayRecords;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.broker.state.message.Replay;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Drives logged replays to completion, whichever leader started them. Each has one record in flight. */
final class ReplayRunner {
    private final LogWork work;
    private final Map<Replay, Run> runs = new LinkedHashMap<>();

    /** Subscriptions whose replay is decided and not yet applied; never iterated. */
    final Set<Subscription> starting = new HashSet<>();

    private static final class Run {
        final ReplayedMessages selection;
        Consumer<ReplayedMessages> whenEnded = selection -> {};
        boolean busy;

        Run(ReplayedMessages selection) {
            this.selection = selection;
        }
    }

    ReplayRunner(LogWork work) {
        this.work = work;
    }

    /** Runs an action when a replay is complete or aborted. */
    void whenEnded(Replay replay, Consumer<ReplayedMessages> action) {
        runOf(replay).whenEnded = action;
    }

    private Run runOf(Replay replay) {
        return runs.computeIfAbsent(
                replay,
                any -> new Run(new ReplayedMessages(work, replay.subscription(), replay.kind(), replay.selector())));
    }

    void run() {
        NumberMap<Replay> running = work.state.replays().running();
        if (!running.isEmpty() || !runs.isEmpty()) {
            running.forEach(this::runOf);
            new LinkedHashMap<>(runs).forEach(this::advance);
        }
    }

    private void advance(Replay replay, Run run) {
        if (run.busy) {
            return;
        }
        if (replay.isComplete() || replay.isAborted()) {
            runs.remove(replay);
            run.whenEnded.accept(run.selection);
            return;
        }
        // The end of the wait may lower the redelivery mark, which a rewind raises.
        if (replay.kind() == ReplayKind.REWIND && work.dispatcher.isWithholding(replay.subscription())) {
            return;
        }
        int lane = replay.nextLane();
        ReplayCursor cursor = replay.cursor(lane);
        run.busy = true;
        run.selection.choose(lane, cursor.next(), cursor.end(), portion -> {
            if (!replay.isAborted()) {
                work.journal.append(ReplayRecords.advanced(
                        replay.subscription().id(), replay.kind(), lane, portion.next(), portion.ranges()));
            }
            work.journal.whenApplied(() -> run.busy = false);
        });
    }
}
