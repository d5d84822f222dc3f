package io.corduroy.broker.delivery;

import io.corduroy.broker.tuning.Tuning;
import io.corduroy.protocol.frame.ClientFrame.OpenConsumer.Mode;
import io.corduroy.protocol.value.LaneRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The consumers of one subscription in opening order. Closed consumers stay while they hold
 * messages.
 */
public final class ConsumerList {
    private static final long[] NOT_SCANNED = {};

    private final List<Consumer> all = new ArrayList<>(1);
    final RoundRobin turns;

    /** Per lane, no consumer's scan is beyond this sequence; empty before the first scan. */
    private long[] furthestScan = NOT_SCANNED;

    /** Null while there is no consumer. */
    @Nullable
    ReservationIndex reservations;

    private boolean anyKept;
    private boolean anySkipped;

    ConsumerList(Tuning tuning) {
        turns = new RoundRobin(all, tuning);
    }

    List<Consumer> all() {
        return all;
    }

    /** Inserts a consumer at its predecessor's position, or at the end. */
    void add(Consumer consumer, @Nullable Consumer before) {
        reservations = reservations == null ? new ReservationIndex() : reservations;
        consumer.order = new ConsumerOrder(reservations);
        if (before != null) {
            consumer.follow(before);
        }
        consumer.predecessors = predecessorsOf(consumer, before);
        int place = before == null ? -1 : all.indexOf(before);
        all.add(place < 0 ? all.size() : place, consumer);
        if (before == null) {
            turns.onAppended();
        } else {
            turns.wakeAll();
        }
    }

    /** A consumer without a connected competitor is usually a restarted application, which expects to continue in order. */
    private List<Consumer> predecessorsOf(Consumer consumer, @Nullable Consumer before) {
        List<Consumer> found = new ArrayList<>(0);
        if (before != null) {
            found.addAll(before.predecessors);
            found.add(before);
            found.removeIf(each -> !each.isDisconnectedHolder());
            return found;
        }
        for (Consumer each : all) {
            boolean competes = consumer.competesWith(each.selector());
            if (competes && each.isDisconnectedHolder()) {
                found.add(each);
            } else if (competes && !each.isClosed() && each.link().isOpen()) {
                return List.of();
            }
        }
        return found;
    }

    /** The first open consumer that meets a condition, null if there is none. */
    @Nullable
    Consumer firstCurrent(Predicate<Consumer> condition) {
        for (Consumer each : all) {
            if (each.isCurrent() && condition.test(each)) {
                return each;
            }
        }
        return null;
    }

    /** Messages are released: their reservations end, except those of the holder and of its successor after a reconnect. */
    void endReservations(List<LaneRange> ranges, @Nullable Consumer holder) {
        if (reservations == null) {
            return;
        }
        List<Runnable> restorers = Stream.of(holder, holder == null ? null : holder.owner.consumer)
                .filter(Objects::nonNull)
                .distinct()
                .map(each -> each.order.saveReservations(ranges))
                .toList();
        ranges.forEach(reservations::release);
        restorers.forEach(Runnable::run);
    }

    /** Lets only one consumer get these messages next, while it is open. Returns whether it is. */
    public boolean keep(Predicate<Consumer> which, List<LaneRange> ranges) {
        Consumer keeper = firstCurrent(which);
        if (keeper != null) {
            anyKept = true;
            keeper.order.kept.addAll(ranges);
        }
        return keeper != null;
    }

    /** Whether {@link #keep} has ever succeeded. */
    boolean mayKeep() {
        return anyKept;
    }

    /** Nothing from this sequence on is reserved for an open consumer. */
    long reservedEnd(int lane) {
        long end = 0;
        for (Consumer each : all) {
            end = Math.max(end, each.isClosed() ? 0 : each.order.reservedEnd(lane));
        }
        return end;
    }

    void onScanned(int lane, long endSequence) {
        if (furthestScan.length == 0) {
            furthestScan = new long[LaneRange.LANES];
        }
        furthestScan[lane] = Math.max(furthestScan[lane], endSequence);
    }

    boolean isScannedPast(int lane, long sequence) {
        return furthestScan.length > 0 && sequence < furthestScan[lane];
    }

    /** Rewinds the scans to a returned message. Of many that return in order, only the first visits the consumers. */
    void onReturned(int lane, long sequence) {
        if (isScannedPast(lane, sequence)) {
            furthestScan[lane] = sequence;
            all.forEach(each -> each.onReturned(lane, sequence));
            turns.wakeAll();
        }
    }

    void onSkipped() {
        anySkipped = true;
    }

    /** Rewinds the scans to the skipped messages. Of many groups that are freed at once, only the first visits the consumers. */
    void rescanSkipped() {
        if (anySkipped) {
            anySkipped = false;
            all.forEach(Consumer::rescanSkipped);
        }
    }

    void addIfForgotten(Consumer consumer) {
        if (!all.contains(consumer)) {
            all.add(consumer);
            turns.onAppended();
        }
    }

    void forgetIfIdle(Consumer consumer) {
        if (consumer.isClosed() && consumer.heldCount() == 0) {
            int place = all.lastIndexOf(consumer);
            if (place >= 0) {
                all.remove(place);
                turns.onRemoved(place);
            }
            consumer.order.clearReservations();
            reservations = all.isEmpty() ? null : reservations;
        }
    }

    // Exclusive consumers

    /** The active exclusive consumer: the first that has asked to be, or on an exclusive destination the first of all. */
    @Nullable
    Consumer exclusive() {
        Consumer first = null;
        for (int i = 0; i < all.size(); i++) {
            Consumer each = all.get(i);
            if (each.isClosed()) {
                continue;
            }
            if (each.asksToBeExclusive()) {
                return each;
            }
            first = first == null ? each : first;
        }
        return first != null && first.mode() == Mode.EXCLUSIVE ? first : null;
    }

    void moveToFront(Consumer consumer) {
        all.remove(consumer);
        all.add(0, consumer);
        turns.wakeAll();
    }

    /** Ends a round, and completes the drain requests of consumers without messages or credit. */
    void endRound(int partition) {
        for (Consumer each : turns.end()) {
            if (each.exhausted || each.credit() <= 0) {
                each.completeDrains(partition);
            }
        }
    }

    // Queries

    /** Whether any consumer is open. */
    public boolean hasOpen() {
        return hasOpenBut(each -> false);
    }

    /** Whether any consumer is open, ignoring the excepted ones. */
    public boolean hasOpenBut(Predicate<Consumer> excepted) {
        for (Consumer each : all) {
            if (!each.isClosed() && !excepted.test(each)) {
                return true;
            }
        }
        return false;
    }

    boolean isOnlyOpen(Consumer consumer) {
        return !hasOpenBut(each -> each == consumer);
    }

    /** The open consumer, if there is exactly one. */
    @Nullable
    Consumer onlyOpen() {
        Consumer first =
                all.stream().filter(each -> !each.isClosed()).findFirst().orElse(null);
        return first != null && isOnlyOpen(first) ? first : null;
    }

    /** How many are open. */
    public int openCount() {
        int open = 0;
        for (Consumer each : all) {
            open += each.isClosed() ? 0 : 1;
        }
        return open;
    }

    /** How many deliveries they hold, open or closed. */
    public long heldCount() {
        long held = 0;
        for (Consumer each : all) {
            held += each.heldCount();
        }
        return held;
    }

    /** Whether any consumer, open or closed, holds a message. */
    public boolean hasHolder() {
        for (Consumer each : all) {
            if (each.heldCount() > 0) {
                return true;
            }
        }
        return false;
    }
}
