package io.corduroy.openwire;

import io.corduroy.openwire.wire.Command.MessageAck;
import io.corduroy.openwire.wire.Command.MessageAck.Kind;
import io.corduroy.openwire.wire.Id;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the dispatches of one consumer that an acknowledgment means, and counts what the client has buffered.
 *
 * <p>An acknowledgment has the first and the last message that the application received, and a count. A client may let higher
 * priorities pass in its buffer, or redeliver a recovered message after later ones, and does not say so. If the count then fits
 * neither the range nor all messages that the application can have received, only the two ends are consumed. The others stay in
 * doubt until a later count adds up. They are delivered again if too many wait, or when the consumer closes.
 *
 * @param <H> the handle that settles a message
 */
final class DispatchTracker<H> {
    /** How far an ID from an earlier socket is looked for. Redeliveries come first. */
    private static final int SEARCHED = 2_000;

    static final int MOST_IN_DOUBT = 1_000;

    /**
     * What an acknowledgment does.
     *
     * @param named the messages that it settles
     * @param again messages that have left the client's buffer and must be delivered again
     */
    record Meaning<H>(List<H> named, List<H> again) {}

    private static final class Entry<H> {
        final long sequence;

        /** Stands for the producer, whose ID may be long. */
        final int producerHash;

        final long producerSequence;
        final int priority;
        final long expirationMs;
        final H handle;

        /** The client has taken it back from the application, and may redeliver it at any time. */
        boolean recovered;

        /** It is known to be back in the client's buffer, and no acknowledgment has named it since. */
        boolean returned;

        /** An ambiguous poison acknowledgment may have meant it, so later counts may not include it. */
        boolean mayBeDropped;

        Entry(long sequence, Id.MessageId id, int priority, long expirationMs, H handle) {
            this.sequence = sequence;
            this.producerHash = id.producerId().hashCode();
            this.producerSequence = id.producerSequenceId();
            this.priority = priority;
            this.expirationMs = expirationMs;
            this.handle = handle;
        }

        boolean has(Id.MessageId id) {
            return producerSequence == id.producerSequenceId()
                    && producerHash == id.producerId().hashCode();
        }

        boolean hasExpired(long nowMs) {
            return expirationMs > 0 && expirationMs <= nowMs;
        }

        /** Whether every client takes this out of its buffer before the other. */
        boolean precedes(Entry<H> other) {
            return sequence < other.sequence && priority >= other.priority;
        }
    }

    /** False for browsers and non-durable subscribers, whose acknowledgments only return credit. */
    final boolean settles;

    private final NavigableMap<Long, Entry<H>> unsettled = new TreeMap<>();

    /** The priorities of the messages that the application is not known to have received. */
    private final NavigableMap<Long, Integer> buffered = new TreeMap<>();

    /** What the latest transaction has acknowledged. A poison acknowledgment after its rollback means exactly these. */
    private final Set<Entry<H>> transacted = new LinkedHashSet<>();

    private Id.@Nullable TransactionId transaction;

    /** The latest message since the previous batch that the client has reported as expired. It is settled. */
    private @Nullable Entry<H> expired;

    /** How many unsettled messages the client has acknowledged without identifying them. Never too high. */
    private int inDoubt;

    /** The same for credit only, so it includes poison acknowledgments and may be too high. */
    private int dropped;

    /** How many of {@link #buffered} have reached the application, according to the counts. */
    private long unidentified;

    /** The client has shown that it reorders, so a range can have the right count by chance. */
    private boolean reorders;

    /** With non-blocking redelivery, a client acknowledges each message of a transaction by itself. */
    private boolean redeliversInOrder;

    /** The lowest sequence that a transaction has settled. */
    private long committedFrom = Long.MAX_VALUE;

    /** The highest sequence that was named by a copy from an earlier socket. The client may have both copies. */
    private long copiedThrough = Long.MIN_VALUE;

    /** The latest transaction's batch, if it was refused. */
    private @Nullable MessageAck refused;

    /** The highest sequence that is known to have reached the client before its present transaction. */
    private long arrived;

    /** The highest sequence that the client has reported as delivered. */
    private long reported;

    DispatchTracker(boolean settles) {
        this.settles = settles;
    }

    /** The ID's broker sequence must rise, and be unique among all sockets and consumers of the client. */
    void add(Id.MessageId id, int priority, long expirationMs, H handle) {
        long sequence = id.brokerSequenceId();
        buffered.put(sequence, priority);
        if (settles) {
            unsettled.put(sequence, new Entry<>(sequence, id, priority, expirationMs, handle));
        }
    }

    void onSettled(long sequence) {
        if (transacted.remove(unsettled.remove(sequence))) {
            committedFrom = Math.min(committedFrom, sequence);
        }
        dropped = Math.min(dropped, unsettled.size());
    }

    /** Negative if the client will leave deliveries unreported. */
    int buffered() {
        return (int) Math.max(Short.MIN_VALUE, buffered.size() - unidentified - dropped);
    }

    /** Whether the message that an ID names has expired. */
    boolean hasExpired(Id.MessageId id, long nowMs) {
        Entry<H> entry = find(id);
        return entry != null && entry.hasExpired(nowMs);
    }

    /** Returns the credit, once. Empty if the acknowledgment matches nothing, or is ambiguous in a transaction. */
    Optional<Meaning<H>> acknowledge(MessageAck ack, long nowMs) {
        if (ack.transactionId() != null && !Objects.equals(transaction, ack.transactionId())) {
            transaction = ack.transactionId();
            transacted.clear();
        }
        redeliversInOrder |= ack.transactionId() != null && ack.kind() == Kind.STANDARD;
        Id.MessageId lastId = ack.lastMessageId();
        Entry<H> last = find(lastId);
        boolean single = isSingle(ack);
        Entry<H> first = single
                ? last
                : ack.firstMessageId() == null && last != null && !unsettled.isEmpty()
                        ? unsettled.firstEntry().getValue()
                        : find(ack.firstMessageId());
        if (settles
                && last != null
                && first != null
                && !isExpired(first, nowMs)
                && last.precedes(first)
                && isCurrent(ack, first, last)) {
            // Only a redelivery explains this order. Clients before 5.16 do not report a message's first.
            unsettled.values().forEach(each -> each.recovered |= each.precedes(first));
        }
        int before = buffered.size();
        Optional<Meaning<H>> meaning;
        if (!settles || ack.kind() == Kind.DELIVERED) {
            meaning = meaning(ack, List.of(), List.of());
        } else if (last == null) {
            meaning = Optional.empty();
        } else if (ack.kind() == Kind.REDELIVERED) {
            onRecovered(ack, single, first, last);
            meaning = meaning(ack, List.of(), List.of());
        } else if (single && (inDoubt == 0 || ack.kind() != Kind.STANDARD)) {
            meaning = meaning(ack, List.of(last), List.of());
        } else {
            meaning = resolve(ack, first, last, nowMs);
        }
        if (last != null) {
            Entry<H> oldest = first == null ? last : first;
            if (!(first == null ? isCurrent(ack, last) : isCurrent(ack, first, last))) {
                copiedThrough = Math.max(copiedThrough, Math.max(oldest.sequence, last.sequence));
            }
            if (ack.kind() == Kind.STANDARD) {
                refused = meaning.isEmpty() ? ack : null;
                arrived = Math.max(arrived, Math.max(oldest.sequence, last.sequence));
            }
            boolean isNew = buffered.containsKey(last.sequence);
            buffered.remove(oldest.sequence);
            buffered.remove(last.sequence);
            // The client may name a message that has expired on arrival, behind others.
            boolean mayBeExpired = isExpired(last, nowMs)
                    || (last.expirationMs > 0 && ack.transactionId() != null && ack.kind() != Kind.STANDARD);
            if (isCurrent(ack, last) && !mayBeExpired) {
                if (ack.kind() == Kind.DELIVERED && !ack.isLoneDelivery()) {
                    reorders |= isNew && last.sequence < reported;
                    reported = Math.max(reported, last.sequence);
                }
                returnCredit(ack, single, first != null, last.sequence, last.priority);
            }
        } else if (lastId != null) {
            long sequence = lastId.brokerSequenceId();
            returnCredit(ack, single, false, sequence, buffered.getOrDefault(sequence, Integer.MAX_VALUE));
        }
        expired = ack.kind() == Kind.EXPIRED ? last : ack.kind() == Kind.STANDARD ? null : expired;
        // After a recovery or a poison acknowledgment, the client leaves as many later deliveries out of its counts.
        unidentified = switch (ack.kind()) {
            case DELIVERED, POISON, EXPIRED ->
                Math.max(0, unidentified + ack.messageCount() - (before - buffered.size()));
            case REDELIVERED -> Math.max(0, unidentified - (before - buffered.size()));
            default -> meaning.isPresent() ? 0 : Math.max(0, Math.min(buffered.size(), ack.messageCount()));
        };
        return meaning;
    }

    private void onRecovered(MessageAck ack, boolean single, @Nullable Entry<H> first, Entry<H> last) {
        boolean exact = single || isOfRollback(ack, first, last);
        List<Entry<H>> range = exact && !single ? List.copyOf(transacted) : range(first, last);
        if (exact || (range.size() == ack.messageCount() && !reorders)) {
            range.forEach(each -> buffered.remove(each.sequence));
            range.forEach(each -> each.returned = true);
        } else {
            reorders |= first != null && isCurrent(ack, first, last);
        }
        (exact ? range : receivable(last)).forEach(each -> each.recovered = true);
    }

    private boolean isOfRollback(MessageAck ack, @Nullable Entry<H> first, Entry<H> last) {
        return transacted.size() == ack.messageCount() && transacted.contains(first) && transacted.contains(last);
    }

    private boolean isRefused(MessageAck ack) {
        return refused != null
                && refused.messageCount() == ack.messageCount()
                && Objects.equals(refused.firstMessageId(), ack.firstMessageId())
                && Objects.equals(refused.lastMessageId(), ack.lastMessageId());
    }

    /**
     * A message that expires on arrival is in the client's batch for a moment, whatever waits before it. Empty if the
     * acknowledgment does not look like one of that moment.
     */
    private Optional<Meaning<H>> withExpired(MessageAck ack, Entry<H> first, Entry<H> last, long nowMs) {
        int count = ack.messageCount();
        List<Entry<H>> range = range(first, last);
        if (count == 2 && (isExpired(first, nowMs) || isExpired(last, nowMs))) {
            return meaning(ack, List.of(first, last), List.of());
        } else if (count > 2 && isExpired(last, nowMs) && range.size() > (last == expired ? count - 2 : count)) {
            if (ack.transactionId() != null && !reorders) {
                return meaning(ack, range.subList(0, count - 1), List.of());
            } else if (ack.transactionId() == null) {
                inDoubt += ack.kind() == Kind.STANDARD ? count - 2 : 0;
                dropped += count - 2;
                return meaning(ack, List.of(first, last), List.of());
            }
        } else if (count > 2 && range.size() == count - 1 && !reorders) {
            List<Entry<H>> others = receivable(last);
            others.removeIf(each ->
                    each.hasExpired(nowMs) || (each.sequence >= first.sequence && each.sequence <= last.sequence));
            boolean follows = Stream.concat(Stream.ofNullable(expired), unsettled.values().stream())
                    .anyMatch(each -> each.sequence > last.sequence && isExpired(each, nowMs));
            if (follows && others.isEmpty()) {
                return meaning(ack, range, List.of());
            }
        }
        return Optional.empty();
    }

    private boolean isExpired(Entry<H> entry, long nowMs) {
        return entry == expired || entry.hasExpired(nowMs);
    }

    private Optional<Meaning<H>> resolve(MessageAck ack, @Nullable Entry<H> first, Entry<H> last, long nowMs) {
        int count = ack.messageCount();
        boolean poison = ack.kind() == Kind.POISON;
        boolean inTransaction = ack.transactionId() != null && !poison;
        boolean current = first != null && isCurrent(ack, first, last);
        reorders |= current && hasPassed(Objects.requireNonNull(first));
        reorders |= current && inTransaction && hasPassedReturned(Objects.requireNonNull(first));
        List<Entry<H>> range = range(first, last);
        if (poison && isOfRollback(ack, first, last)) {
            return meaning(ack, List.copyOf(transacted), List.of());
        }
        Id.MessageId firstId = ack.firstMessageId();
        if (first == null && firstId != null && inTransaction && !reorders && isCurrent(ack, last)) {
            // A client can miss its own commit if a message expires on arrival meanwhile, and then lists that batch
            // again.
            long from = firstId.brokerSequenceId();
            if (from >= committedFrom && from > copiedThrough && from <= arrived && from < last.sequence) {
                List<Entry<H>> rest = List.copyOf(
                        unsettled.subMap(from, true, last.sequence, true).values());
                return rest.size() < count ? meaning(ack, rest, List.of()) : Optional.empty();
            }
        }
        Optional<Meaning<H>> explained =
                first != null && current && first != last ? withExpired(ack, first, last, nowMs) : Optional.empty();
        if (explained.isPresent()) {
            return explained;
        } else if (range.size() == count && count > 0 && !(reorders && current)) {
            return meaning(ack, range, List.of());
        }
        List<Entry<H>> ends = first == null || first == last ? List.of(last) : List.of(first, last);
        List<Entry<H>> passed = unsettled.values().stream()
                .filter(each -> (redeliversInOrder || !each.recovered) && !ends.contains(each))
                .filter(each -> each.precedes(last) || (current && each.precedes(ends.get(0))))
                .toList();
        // More have left the buffer than are counted if, for example, a lazily acknowledging listener has thrown.
        boolean covers = passed.size() + ends.size() <= (long) count + inDoubt;
        boolean counts = current && covers;
        reorders |= current;
        if (counts && (inDoubt == 0 || !(poison || inTransaction))) {
            List<Entry<H>> most = receivable(last);
            if (inTransaction && transacted.isEmpty() && last.sequence <= Math.max(arrived, ends.get(0).sequence)) {
                most.removeIf(each -> each.priority < last.priority); // the last one was buffered all the time
            }
            List<Entry<H>> least = Stream.concat(passed.stream().filter(each -> !each.mayBeDropped), ends.stream())
                    .toList();
            for (List<Entry<H>> bound : List.of(most, least)) {
                if (bound.size() == (long) count + inDoubt && bound.containsAll(ends)) {
                    dropped = Math.max(0, dropped - inDoubt);
                    inDoubt = 0;
                    return meaning(ack, bound, List.of());
                }
            }
        }
        if (inTransaction) {
            return current && count == ends.size() ? meaning(ack, ends, List.of()) : Optional.empty();
        }
        int unnamed = Math.max(0, Math.min(unsettled.size(), count) - ends.size());
        if (poison) {
            receivable(last).forEach(each -> each.mayBeDropped = true);
        } else if (counts) {
            inDoubt += unnamed;
        }
        // The client would bury a repeat of what it has acknowledged.
        boolean waits = covers && !poison && inDoubt <= MOST_IN_DOUBT;
        // If refusals have used up the redeliveries, the application has not rejected the messages.
        boolean blameless = poison && isRefused(ack);
        List<Entry<H>> again = blameless || (!waits && isCurrent(ack, last)) ? passed : List.of();
        inDoubt = Math.max(0, inDoubt - again.size());
        dropped = Math.max(0, dropped + (current ? unnamed : 0) - again.size());
        return blameless
                ? meaning(
                        ack,
                        List.of(),
                        Stream.concat(again.stream(), ends.stream()).toList())
                : meaning(ack, ends, again);
    }

    /** Whether the application has received a message while an earlier one of a lower priority was still buffered. */
    private boolean hasPassed(Entry<H> received) {
        return buffered.headMap(received.sequence).values().stream().anyMatch(priority -> priority < received.priority);
    }

    /** The same for a message that a rollback has put back. It needs no credit, so {@link #buffered} lacks it. */
    private boolean hasPassedReturned(Entry<H> received) {
        return unsettled.headMap(received.sequence).values().stream()
                .anyMatch(each -> each.returned && !each.mayBeDropped && each.priority < received.priority);
    }

    /** All messages that the application can have received up to the given one. */
    private List<Entry<H>> receivable(Entry<H> last) {
        List<Entry<H>> entries = new ArrayList<>(unsettled.values());
        if (redeliversInOrder || !last.recovered) {
            entries.removeIf(last::precedes);
        }
        return entries;
    }

    private List<Entry<H>> range(@Nullable Entry<H> first, Entry<H> last) {
        return first == null || first.sequence > last.sequence
                ? List.of()
                : List.copyOf(unsettled
                        .subMap(first.sequence, true, last.sequence, true)
                        .values());
    }

    private Optional<Meaning<H>> meaning(MessageAck ack, List<Entry<H>> meant, List<Entry<H>> again) {
        List<Entry<H>> named = expired == null
                ? meant
                : meant.stream().filter(each -> each != expired).toList();
        boolean enlists = ack.transactionId() != null && (ack.kind() == Kind.STANDARD || ack.kind() == Kind.INDIVIDUAL);
        for (Entry<H> entry : named) {
            buffered.remove(entry.sequence);
            entry.returned = false;
            if (enlists) {
                transacted.add(entry);
            } else {
                onSettled(entry.sequence);
            }
        }
        for (Entry<H> entry : again) {
            buffered.remove(entry.sequence);
            onSettled(entry.sequence);
        }
        return Optional.of(new Meaning<>(handlesOf(named), handlesOf(again)));
    }

    private void returnCredit(MessageAck ack, boolean single, boolean isKnown, long last, int priority) {
        buffered.remove(last);
        if (ack.kind() == Kind.EXPIRED || ack.isLoneDelivery() || (single && ack.kind() == Kind.POISON)) {
            return; // the client also rejects messages as they arrive, behind others
        }
        NavigableMap<Long, Integer> earlier = buffered.headMap(last, false);
        boolean eachIsNamed = switch (ack.kind()) {
            case DELIVERED, INDIVIDUAL -> single && ack.transactionId() != null;
            default -> single || isKnown;
        };
        earlier.values().removeIf(other -> other >= priority || !(reorders || eachIsNamed));
    }

    /** False if the client has a message from an earlier dispatch, whose place says nothing about the order. */
    private boolean isCurrent(MessageAck ack, Entry<H> first, Entry<H> last) {
        Id.MessageId firstId = isSingle(ack) ? null : ack.firstMessageId();
        return isCurrent(ack, last) && (firstId == null || firstId.brokerSequenceId() == first.sequence);
    }

    private boolean isCurrent(MessageAck ack, Entry<H> last) {
        return Objects.requireNonNull(ack.lastMessageId()).brokerSequenceId() == last.sequence;
    }

    private static boolean isSingle(MessageAck ack) {
        return ack.kind() == Kind.INDIVIDUAL || ack.messageCount() == 1;
    }

    private @Nullable Entry<H> find(Id.@Nullable MessageId id) {
        if (id == null) {
            return null;
        }
        Entry<H> entry = expired != null && expired.sequence == id.brokerSequenceId()
                ? expired
                : unsettled.get(id.brokerSequenceId());
        return entry != null && entry.has(id)
                ? entry
                : unsettled.values().stream()
                        .limit(SEARCHED)
                        .filter(each -> each.has(id))
                        .findFirst()
                        .orElse(null);
    }

    /**
     * The unsettled messages that the application may have seen.
     *
     * @param lastDelivered from RemoveInfo. That of a session or connection is the highest of its consumers, so it says nothing
     *     about the others
     */
    List<H> seen(long lastDelivered) {
        Entry<H> last = buffered.containsKey(lastDelivered) ? unsettled.get(lastDelivered) : null;
        return handlesOf(unsettled.values().stream()
                .filter(each -> lastDelivered < -1
                        || !buffered.containsKey(each.sequence)
                        || each == last
                        || (last != null && (reorders ? each.precedes(last) : each.sequence < lastDelivered)))
                .toList());
    }

    private List<H> handlesOf(Collection<Entry<H>> entries) {
        List<H> handles = new ArrayList<>(entries.size());
        entries.forEach(entry -> handles.add(entry.handle));
        return handles;
    }
}
