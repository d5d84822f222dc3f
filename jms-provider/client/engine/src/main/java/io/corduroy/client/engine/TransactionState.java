package io.corduroy.client.engine;

import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.value.LaneRange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * One transaction of a session: its sends and acknowledgments by partition, whose counts the commit carries.
 *
 * <p>It is over once it is rollback-only, prepared, committed or rolled back.
 */
final class TransactionState {

    /** The transaction's work on one partition. */
    static final class Part {
        final int partition;
        long sends;
        long acknowledgments;
        /** Whether the broker owns this part: on rollback it releases the acknowledged messages itself. */
        boolean ownedByBroker;

        /** Whether it is more than sends that still wait in the client, and so ends when the broker forgets the client. */
        boolean begun;

        Part(int partition) {
            this.partition = partition;
        }

        ClientFrame.Prepare prepare(long id, int sessionId, long number, int coordinator, List<Integer> participants) {
            return new ClientFrame.Prepare(
                    partition, id, sessionId, number, sends, acknowledgments, coordinator, participants);
        }
    }

    /** Messages that the session stops holding at commit. */
    private record Acknowledged(ConsumerState consumer, List<LaneRange> ranges) {}

    final long number;
    private final NavigableMap<Integer, Part> parts = new TreeMap<>();
    private final List<Acknowledged> acknowledged = new ArrayList<>();
    private boolean over;
    private int coordinator;
    private Optional<Failure> rollbackCause = Optional.empty();

    TransactionState(long number) {
        this.number = number;
    }

    Part part(int partition) {
        return parts.computeIfAbsent(partition, Part::new);
    }

    boolean hasPart(int partition) {
        return parts.containsKey(partition);
    }

    boolean hasBegunOn(int partition) {
        Part part = parts.get(partition);
        return part != null && part.begun;
    }

    /** Makes a partition the one that commits first; by default it is the lowest. */
    void decideAt(int partition) {
        coordinator = partition;
    }

    /** The coordinator comes first. */
    List<Part> parts() {
        return coordinator == 0
                ? List.copyOf(parts.values())
                : parts.values().stream()
                        .sorted(Comparator.comparing(part -> part.partition != coordinator))
                        .toList();
    }

    void onAcknowledged(ConsumerState consumer, List<LaneRange> ranges, long count) {
        Part part = part(consumer.partition());
        part.acknowledgments += count;
        part.begun = true;
        acknowledged.add(new Acknowledged(consumer, ranges));
    }

    /**
     * Removes the acknowledgments of a partition's transient messages, which no longer exist. Its transient sends are gone too, but
     * still count: the partition then finds the transaction incomplete and rolls it back, unless it was prepared or committed before.
     */
    void onEpochChanged(int partition) {
        Part part = parts.get(partition);
        if (part == null) {
            return;
        }
        for (int i = 0; i < acknowledged.size(); i++) {
            ConsumerState consumer = acknowledged.get(i).consumer();
            if (consumer.partition() == partition) {
                List<LaneRange> durable = acknowledged.get(i).ranges().stream()
                        .filter(range -> !consumer.isTransient(range.lane()))
                        .toList();
                part.acknowledgments -= acknowledged.get(i).ranges().stream()
                                .mapToLong(LaneRange::count)
                                .sum()
                        - durable.stream().mapToLong(LaneRange::count).sum();
                acknowledged.set(i, new Acknowledged(consumer, durable));
            }
        }
    }

    /** Its sends need not be repeated any more. */
    boolean isOver() {
        return over;
    }

    Optional<Failure> rollbackCause() {
        return rollbackCause;
    }

    /** Marks it rollback-only; the first reason is kept. */
    void setRollbackOnly(Failure why) {
        if (!over) {
            rollbackCause = Optional.of(why);
            over = true;
        }
    }

    /** Work failed before it reached a partition. That still counts as a part, so an XA branch does not pass for read-only. */
    void onFailedAt(int partition, Failure why) {
        part(partition);
        setRollbackOnly(why);
    }

    void onCommitted() {
        over = true;
        acknowledged.forEach(each -> each.consumer().onAcknowledgmentDone(each.ranges()));
    }

    /**
     * Hands a prepared part over to the broker. The session stops holding its acknowledged messages, whatever the
     * outcome; if they arrive again, they are new deliveries.
     */
    void onPartPrepared(int partition) {
        acknowledged.stream()
                .filter(each -> each.consumer().partition() == partition)
                .forEach(each -> each.consumer().onAcknowledgmentDone(each.ranges()));
    }

    void onPrepared() {
        over = true;
    }

    void onRolledBack() {
        over = true;
    }
}
