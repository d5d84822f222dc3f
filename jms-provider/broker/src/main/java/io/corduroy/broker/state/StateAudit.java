package io.corduroy.broker.state;

import io.corduroy.broker.collection.CountMap;
import io.corduroy.broker.index.LaneEntry;
import io.corduroy.broker.lane.Lane;
import io.corduroy.broker.lane.LaneAudit;
import io.corduroy.broker.lane.LaneProgress;
import io.corduroy.broker.lane.MisreadChunks;
import io.corduroy.broker.record.Feature;
import io.corduroy.broker.schedule.DelayedMessage;
import io.corduroy.broker.schedule.ScheduleCursor;
import io.corduroy.broker.state.StateMismatch.Kind;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.broker.state.message.LostBodies;
import io.corduroy.log.PartitionLog;
import io.corduroy.protocol.value.LaneRange;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks a state that was read from a checkpoint against itself, and repairs it in memory (decisions/0136). A repair
 * delivers a message again rather than skip it. It reads all pages of its lane in one turn, and happens only after a fault.
 */
public final class StateAudit {
    private static final Logger LOG = LoggerFactory.getLogger(StateAudit.class);
    private static final int MAX_LOGGED = 100;

    private final PartitionState state;
    private Consumer<StateMismatch> listener = this::log;
    private String location = "";
    private long findings;
    private long lostMessages;
    private @Nullable StateMismatch firstMismatch;

    StateAudit(PartitionState state) {
        this.state = state;
    }

    /** How many mismatches of any kind it has found. Any of them may have made this replica differ from the others. */
    public long findingCount() {
        return findings;
    }

    /** How many large messages it has removed because their bodies are gone. */
    public long lostMessageCount() {
        return lostMessages;
    }

    /** Passes the findings to a listener instead of logging them. */
    public void reportTo(Consumer<StateMismatch> newListener) {
        listener = newListener;
    }

    /**
     * Checks the state after its checkpoint is read, and before any record is applied. From then on, each page is checked when it is read.
     *
     * @param readsAll whether to read all pages, instead of only those of lanes that give a reason
     */
    public void onRestored(PartitionLog log, boolean readsAll) {
        location = log.location();
        LostBodies bodies = new LostBodies(log, state.largeMessages(false));
        state.destinations.all.forEach(destination -> destination.forEachLaneInLog((number, lane) -> {
            Check check = new Check(destination, number, lane, bodies);
            boolean mayBeMisread = !Feature.AUDITED_CHECKPOINTS.isAt(state.level)
                    && MisreadChunks.mayAffect(destination.slotCount())
                    && lane.waitingCount() > 0;
            if (mayBeMisread) {
                check.flagMisread();
            }
            if (readsAll || mayBeMisread || !LaneAudit.isPlausible(lane, check.progress)) {
                check.repair();
            }
            lane.clearSuspicion(); // reading the transactions of the checkpoint may have read pages too early
        }));
        state.laneMemory.clearSuspicion();
        bodies.restore().forEach(this::removeLost);
        if (readsAll) {
            checkDelayedCounts();
        }
    }

    private void checkDelayedCounts() {
        CountMap scheduled = new CountMap();
        ScheduleCursor cursor = ScheduleCursor.ofAny(state.schedules.of(false), -1L);
        for (DelayedMessage next = cursor.peek(); next != null; next = cursor.peek()) {
            scheduled.put(next.destination(), scheduled.get(next.destination()) + 1);
            cursor.pass();
        }
        state.destinations.all.forEach(each -> {
            if (scheduled.get(each.id()) != each.durableDelayedCount()) {
                report(
                        Kind.MISMATCH,
                        scheduled.get(each.id()) + " delayed messages in the schedule, for " + each.name(),
                        each.durableDelayedCount() + ", as counted");
            }
        });
    }

    /** Repairs the lanes of which a page has failed its check. */
    void repairSuspects() {
        state.destinations.all.forEach(destination -> destination.forEachLaneInLog((number, lane) -> {
            if (lane.isSuspect()) {
                report(
                        Kind.MISMATCH,
                        "a page of " + destination.name() + ", lane " + number + ", that contradicts itself",
                        "reference counts that agree with the marks");
                new Check(destination, number, lane, null).repair();
                lane.clearSuspicion();
            }
        }));
        state.laneMemory.clearSuspicion();
    }

    /** The check of one lane. */
    private final class Check implements LaneAudit.Changes {
        private final Destination destination;
        private final int number;
        private final Lane lane;
        private final List<LaneProgress> progress;
        private final @Nullable LostBodies bodies;

        Check(Destination destination, int number, Lane lane, @Nullable LostBodies bodies) {
            this.destination = destination;
            this.number = number;
            this.lane = lane;
            this.bodies = bodies;
            progress = destination.progressIn(number);
        }

        void flagMisread() {
            long[] hidden = MisreadChunks.flag(lane, progress, this::onRestored);
            for (int i = 0; i < hidden.length; i++) {
                if (hidden[i] > 0) {
                    report(
                            Kind.MISREAD,
                            hidden[i] + " pending messages that release 0.7.0 does not see, for " + describe(i),
                            "none; this release delivers them, marked as redelivered");
                }
            }
        }

        void repair() {
            LaneAudit audit = new LaneAudit(lane, progress);
            long before = findings;
            String name = destination.name() + ", lane " + number;
            if (audit.wrongEntryCount() > 0) {
                report(
                        Kind.MISMATCH,
                        audit.wrongEntryCount() + " messages with another reference count, in " + name,
                        "one reference for each subscription that has the message pending");
            }
            if (audit.wrongPageCount() > 0) {
                report(
                        Kind.MISMATCH,
                        audit.wrongPageCount() + " pages with other entries, in " + name,
                        "those of their summaries");
            }
            if (!audit.hasRightTotals()) {
                report(Kind.MISMATCH, "other totals of retained messages, in " + name, "the sums of its entries");
            }
            if (!audit.hasRightBytes()) {
                report(Kind.MISMATCH, "other totals of waiting bytes, in " + name, "the sums of its entries");
            }
            for (int i = 0; i < progress.size(); i++) {
                long counted = progress.get(i).pendingCount();
                if (audit.markedCount(i) != counted) {
                    report(
                            Kind.MISMATCH,
                            audit.markedCount(i) + " messages marked as pending, for " + describe(i),
                            counted + ", as counted");
                }
            }
            if (findings > before) {
                audit.repair(this);
                onRepaired(audit);
            }
        }

        private void onRepaired(LaneAudit audit) {
            for (int i = 0; i < progress.size(); i++) {
                Subscription each = destination.subscriptions().get(i);
                if (each.selector() != null && progress.get(i).pendingCount() > audit.markedCount(i)) {
                    each.markUnfiltered(number);
                }
                state.lanes.enqueuer.onAvailable(each, number);
            }
            state.transactions.open.forEach(open -> open.forEachAcknowledged(this::takeAgain));
            if (destination.hasUncountedBytes()) {
                state.lanes.uncounted.add(destination);
            }
        }

        private void takeAgain(int subscriptionId, LaneRange range) {
            Subscription subscription = state.subscription(subscriptionId);
            if (subscription != null && subscription.destination() == destination && range.lane() == number) {
                state.lanes.take(subscription, range);
            }
        }

        private String describe(int subscription) {
            return (destination.isQueue()
                            ? ""
                            : destination.subscriptions().get(subscription).describe() + " on ") + destination.name()
                    + ", lane " + number;
        }

        @Override
        public void onRestored(long sequence, long position, int recordIndex) {
            if (bodies != null && sequence < lane.retainedFrom()) {
                bodies.examine(new LaneEntry(destination.id(), number, sequence), position, recordIndex);
            }
        }

        @Override
        public void onReleased(long sequence, long position, int recordIndex) {
            state.lanes.records(number).removeEntry(position, recordIndex, destination.id(), number, sequence);
        }
    }

    private void removeLost(LaneEntry entry) {
        Destination destination = Objects.requireNonNull(state.destination(entry.destination()));
        Lane lane = Objects.requireNonNull(destination.laneIfPresent(entry.lane()));
        if (lane.referencesOf(entry.sequence()) > 0) {
            lostMessages++;
            report(
                    Kind.LOSS,
                    "a large message whose body was deleted, at sequence " + entry.sequence() + " of "
                            + destination.name() + ", lane " + entry.lane(),
                    "all its chunks; the message cannot be delivered");
            state.lanes.discard(destination, new LaneRange(entry.lane(), entry.sequence(), entry.sequence()));
        }
    }

    private void report(Kind kind, String found, String expected) {
        StateMismatch mismatch = new StateMismatch(kind, found, expected);
        findings++;
        if (firstMismatch == null && kind != Kind.MISREAD) {
            firstMismatch = mismatch;
        }
        listener.accept(mismatch);
    }

    private void log(StateMismatch mismatch) {
        if (mismatch.kind() == Kind.LOSS) {
            LOG.error("message lost, unless another replica has it: directory={} found {}", location, mismatch.found());
        } else if (findings <= MAX_LOGGED) {
            LOG.warn(
                    "repairing the state: directory={} found {}; expected {}",
                    location,
                    mismatch.found(),
                    mismatch.expected());
        } else if (findings == MAX_LOGGED + 1) {
            LOG.warn("further repairs of the state are not logged: directory={}", location);
        }
    }

    /** A repair must not hide a fault from the tests. */
    void assertNothingRepaired() {
        if (firstMismatch != null) {
            throw new IllegalStateException(
                    "found " + firstMismatch.found() + "; expected " + firstMismatch.expected());
        }
    }
}
