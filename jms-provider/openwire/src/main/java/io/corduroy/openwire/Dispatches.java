package io.corduroy.openwire;

import io.corduroy.gateway.Unsettled;
import io.corduroy.openwire.wire.Command;
import io.corduroy.openwire.wire.Id;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/** Numbers one consumer's dispatches, finds those that an acknowledgment means, and counts what the client has buffered. */
final class Dispatches {
    /** How far an ID from an earlier socket is looked for. Redeliveries come first. */
    private static final int SEARCHED = 2_000;

    /** An unsettled message. The hash stands for its producer, whose ID may be long. */
    private record Entry(int producerHash, long producerSequence, Unsettled handle) {
        boolean has(Id.MessageId id) {
            return producerSequence == id.producerSequenceId()
                    && producerHash == id.producerId().hashCode();
        }
    }

    /** False for browsers and non-durable subscribers, whose acknowledgments only return credit. */
    final boolean settles;

    private final NavigableMap<Long, Entry> unsettled = new TreeMap<>();

    /** Messages that expired in the client's buffer, behind others that are still there. */
    private final NavigableSet<Long> skipped = new TreeSet<>();

    private final long first;
    private long next;
    private long lastSeen;

    Dispatches(long first, boolean settles) {
        this.first = first;
        this.settles = settles;
        next = first;
        lastSeen = first - 1;
    }

    long nextSequence() {
        return next;
    }

    void add(Id.MessageId id, Unsettled handle) {
        long sequence = next++;
        if (settles) {
            unsettled.put(sequence, new Entry(id.producerId().hashCode(), id.producerSequenceId(), handle));
            handle.whenSettled(() -> unsettled.remove(sequence));
        }
    }

    long buffered() {
        return next - 1 - lastSeen - skipped.size();
    }

    /** Returns the credit, once, and the unsettled messages that are meant; empty if the acknowledgment does not match. */
    Optional<List<Unsettled>> acknowledge(Command.MessageAck ack) {
        Id.MessageId lastId = ack.lastMessageId();
        long last = lastId == null ? -1 : sequenceOf(lastId);
        if (lastId == null || last < 0) {
            return settles ? Optional.empty() : Optional.of(List.of());
        }
        boolean single = ack.kind() == Command.MessageAck.Kind.INDIVIDUAL || ack.messageCount() == 1;
        Id.MessageId firstId = single ? lastId : ack.firstMessageId();
        long from = firstId == null ? first : sequenceOf(firstId);
        returnCredit(Math.max(from, last), ack.kind() == Command.MessageAck.Kind.EXPIRED);
        if (!settles
                || ack.kind() == Command.MessageAck.Kind.DELIVERED
                || ack.kind() == Command.MessageAck.Kind.REDELIVERED) {
            return Optional.of(List.of());
        }
        List<Unsettled> range = handlesOf(unsettled.subMap(Math.min(from, last), true, Math.max(from, last), true));
        boolean reordered = from > last
                || last != lastId.brokerSequenceId()
                || (firstId != null && from != firstId.brokerSequenceId());
        return from < 0 || range.isEmpty() || (reordered && range.size() != ack.messageCount())
                ? Optional.empty()
                : Optional.of(range);
    }

    private void returnCredit(long sequence, boolean skips) {
        if (skips && sequence > lastSeen + 1 && skipped.size() < Short.MAX_VALUE) {
            skipped.add(sequence);
        } else if (sequence > lastSeen) {
            lastSeen = sequence;
            while (!skipped.isEmpty() && skipped.first() <= lastSeen) {
                skipped.pollFirst();
            }
        }
    }

    private long sequenceOf(Id.MessageId id) {
        long claimed = id.brokerSequenceId();
        Entry entry = unsettled.get(claimed);
        if (entry == null ? claimed >= first && claimed < next : entry.has(id)) {
            return claimed;
        }
        return unsettled.entrySet().stream()
                .limit(SEARCHED)
                .filter(each -> each.getValue().has(id))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(-1L);
    }

    /** The unsettled messages that the application may have seen, given the sequence in {@link Command.RemoveInfo}. */
    List<Unsettled> seen(long lastDelivered) {
        return handlesOf(lastDelivered < -1 ? unsettled : unsettled.headMap(Math.max(lastSeen, lastDelivered), true));
    }

    private static List<Unsettled> handlesOf(Map<Long, Entry> entries) {
        List<Unsettled> handles = new ArrayList<>(1);
        entries.values().forEach(entry -> handles.add(entry.handle()));
        return handles;
    }
}
