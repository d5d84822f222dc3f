package io.corduroy.broker.replay;

import io.corduroy.broker.delivery.RangeBuilder;
import io.corduroy.broker.lane.Lane;
import io.corduroy.broker.lane.LaneProgress;
import io.corduroy.broker.record.MessageRecord;
import io.corduroy.broker.record.ReplayKind;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.broker.state.selector.SelectorBudget;
import io.corduroy.broker.state.selector.SelectorProgress;
import io.corduroy.broker.state.selector.SelectorProgress.Verdict;
import io.corduroy.broker.state.selector.SelectorView;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.log.RecordBatch;
import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.selector.Selector;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Chooses the messages that a replay takes from a lane, one record's worth at a time. A dry run uses it too. */
final class ReplayedMessages {
    private static final int BYTES_PER_RANGE = 64;

    private final LogWork work;
    private final Subscription subscription;
    private final ReplayKind kind;
    private final List<Selector> selectors = new ArrayList<>();
    private final SelectorProgress evaluation = new SelectorProgress();
    private final SelectorBudget budget;
    private long expiredCount;

    /** The messages chosen below a sequence. */
    record Portion(long next, List<LaneRange> ranges) {}

    ReplayedMessages(LogWork work, Subscription subscription, ReplayKind kind, @Nullable Selector selector) {
        this.work = work;
        budget = new SelectorBudget(work.state.tuning());
        this.subscription = subscription;
        this.kind = kind;
        Optional.ofNullable(selector).ifPresent(selectors::add);
        Optional.ofNullable(subscription.selector()).ifPresent(selectors::add);
    }

    /** How many messages were left out only because they have expired. */
    long expiredCount() {
        return expiredCount;
    }

    void choose(int lane, long from, long end, Consumer<Portion> then) {
        work.later(new Pass(lane, from, end, then));
    }

    private final class Pass implements Runnable {
        private final int number;
        private final LaneProgress progress;
        private final long end;
        private final Consumer<Portion> then;
        private final RangeBuilder chosen = new RangeBuilder();
        private long next;
        private long afterChosen = -1;
        private int entriesLeft = work.state.tuning().get(Threshold.REPLAY_CHUNKS)
                * work.state.laneMemory().entriesPerChunk();
        private int rangesLeft = work.journal.maxRecordBytes() / BYTES_PER_RANGE;

        Pass(int number, long from, long end, Consumer<Portion> then) {
            this.number = number;
            this.progress = Objects.requireNonNull(subscription.lane(number));
            this.next = from;
            this.end = end;
            this.then = then;
        }

        @Override
        public void run() {
            Lane lane = progress.lane();
            int reads = 0;
            budget.renew();
            for (; entriesLeft > 0 && rangesLeft > 0 && seek(); next++, entriesLeft--) {
                if (!kind.isFork() && progress.isPending(next)) {
                    continue;
                }
                if (!selectors.isEmpty()) {
                    if (reads++ == work.state.tuning().get(Threshold.REPLAY_READS) || budget.isSpent()) {
                        work.later(this);
                        return;
                    }
                    RecordBatch batch = work.batchAt(lane.positionOf(next), this);
                    if (batch == null) {
                        return;
                    }
                    Verdict verdict = test(lane, batch);
                    if (verdict == Verdict.UNDECIDED) {
                        work.later(this);
                        return;
                    }
                    if (verdict == Verdict.NO_MATCH) {
                        continue;
                    }
                }
                take(lane.expirationOf(next));
            }
            then.accept(new Portion(next, chosen.build()));
        }

        /** Skips what the replay cannot take; returns whether an entry is left. */
        private boolean seek() {
            if (subscription.isDeleted()) {
                next = end;
            } else {
                Lane lane = progress.lane();
                long found = kind == ReplayKind.FORK_PENDING
                        ? progress.nextPending(next)
                        : kind.isFork() ? lane.nextLive(next) : lane.nextRetained(next);
                next = found < 0 ? end : Math.min(found, end);
            }
            return next < end;
        }

        private Verdict test(Lane lane, RecordBatch batch) {
            MessageRecord message = new MessageRecord();
            message.read(batch.record(lane.recordIndexOf(next)), batch.baseTimestampMs());
            Origin origin = work.port.origin(subscription.destination(), lane, next, message);
            SelectorView view =
                    new SelectorView().of(message, work.state.logId()).movedFrom(origin);
            Verdict verdict = Verdict.MATCH;
            for (int i = 0; i < selectors.size() && verdict == Verdict.MATCH; i++) {
                verdict = evaluation.test(selectors.get(i), number, next, view, budget);
            }
            return verdict;
        }

        /** An expired message would only go to the expiry queue a second time. */
        private void take(long expirationMs) {
            if (expirationMs != 0 && expirationMs <= work.journal.wallClockMs()) {
                expiredCount++;
                return;
            }
            rangesLeft -= next == afterChosen ? 0 : 1;
            afterChosen = next + 1;
            chosen.add(number, next);
        }
    }
}
