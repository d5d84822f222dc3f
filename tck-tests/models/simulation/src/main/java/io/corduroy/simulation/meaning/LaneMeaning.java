package io.corduroy.simulation.meaning;

import io.corduroy.broker.lane.Lane;
import io.corduroy.broker.lane.LaneProgress;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.Subscription;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Objects;

/** Reads one lane of the durable log for a {@link StateMeaning}, as it would be without its non-durable subscriptions. */
final class LaneMeaning {
    private final StateMeaning meaning;
    private final Destination destination;
    private final int number;
    private final Lane lane;
    private final String name;
    private final List<LaneProgress> nonDurable = new ArrayList<>();
    private final LongSummaryStatistics positions = new LongSummaryStatistics();
    private final LongSummaryStatistics expirations = new LongSummaryStatistics();

    LaneMeaning(StateMeaning meaning, Destination destination, int number, Lane lane) {
        this.meaning = meaning;
        this.destination = destination;
        this.number = number;
        this.lane = lane;
        name = "lane " + number + " of " + destination.name();
        for (Subscription each : destination.subscriptions()) {
            if (!each.isDurable()) {
                nonDurable.add(progressOf(each));
            }
        }
    }

    private LaneProgress progressOf(Subscription subscription) {
        return Objects.requireNonNull(subscription.lane(number));
    }

    /** The searches come after an eviction, so that they must rely on the summaries of pages. */
    void read() {
        for (Subscription each : destination.subscriptions()) {
            if (each.isDurable()) {
                pending(each, progressOf(each));
            }
        }
        entries();
        if (positions.getCount() > 0) {
            at(positions.getMin());
            at(positions.getMax());
        }
        if (expirations.getCount() > 0) {
            expiredBy(expirations.getMin());
            expiredBy(expirations.getMax());
        }
        evict();
    }

    private void pending(Subscription subscription, LaneProgress progress) {
        String subject = "the pending messages (sequence, deliveries, releaser, delay) of subscription "
                + subscription.id() + " in " + name;
        for (long s = progress.nextPending(0); s >= 0; s = progress.nextPending(s + 1)) {
            meaning.rows.add(
                    subject,
                    s,
                    subscription.releasedCount(number, s) + (s < progress.redeliveredBelow() ? 1 : 0),
                    subscription.releaser(number, s),
                    subscription.redeliveryDueMs(number, s));
        }
        meaning.rows.add(
                "the progress (subscription, depth, start, marks, replay) in " + name,
                subscription.id(),
                progress.pendingCount(),
                progress.startSequence(),
                progress.dispatchMark(),
                progress.redeliveredBelow(),
                progress.replayCursor());
    }

    private void entries() {
        String subject = "the entries (sequence, address, expiration, move, needers, length, arrival) of " + name;
        long waiting = lane.waitingCount();
        long retained = lane.retainedCount();
        long retainedBytes = lane.retainedBytes();
        for (long s = lane.nextLive(0); s >= 0; s = lane.nextLive(s + 1)) {
            int needers = durableNeedersOf(s);
            if (needers == 0 && lane.needersOf(s) > 0) {
                waiting--;
                retained += lane.isRetained(s) ? 1 : 0;
                retainedBytes += lane.lengthOf(s);
            }
            if (needers > 0 || lane.isRetained(s)) {
                entry(subject, s, needers);
            }
        }
        meaning.rows.add(
                "the totals (end, stable, waiting, retained from, count, bytes, unmeasured) of " + name,
                lane.nextSequence(),
                lane.stableSequence(),
                waiting,
                lane.retainedFrom(),
                retained,
                retainedBytes,
                lane.unmeasuredCount());
    }

    private void entry(String subject, long sequence, int needers) {
        long position = lane.positionOf(sequence);
        int index = lane.recordIndexOf(sequence);
        long expirationMs = lane.expirationOf(sequence);
        meaning.rows.add(
                subject,
                sequence,
                position,
                index,
                expirationMs,
                lane.moveReasonOf(sequence),
                needers,
                lane.lengthOf(sequence),
                lane.cameMs(sequence));
        meaning.holds(
                position, meaning.state.largeMessages(false).of(position, index, destination.id(), number, sequence));
        positions.accept(position);
        if (expirationMs != 0 && needers > 0) {
            expirations.accept(expirationMs);
        }
    }

    private int durableNeedersOf(long sequence) {
        int needers = lane.needersOf(sequence);
        for (LaneProgress each : nonDurable) {
            needers -= each.isPending(sequence) ? 1 : 0;
        }
        return needers;
    }

    /** The search by which relocation finds the entries of a segment. */
    private void at(long position) {
        evict();
        String subject = "the entries at position " + position + " of " + name;
        for (long from = 0; from >= 0; ) {
            from = lane.visitBetween(from, position, position + 1, (sequence, at, index) -> {
                if (durableNeedersOf(sequence) > 0 || lane.isRetained(sequence)) {
                    meaning.rows.add(subject, sequence);
                }
            });
        }
    }

    private void expiredBy(long timeMs) {
        evict();
        String subject = "the entries that expire by " + timeMs + " in " + name;
        for (long s = lane.nextExpired(0, timeMs); s >= 0; s = lane.nextExpired(s + 1, timeMs)) {
            if (durableNeedersOf(s) > 0) {
                meaning.rows.add(subject, s);
            }
        }
    }

    private void evict() {
        meaning.state.laneMemory().trim();
    }
}
