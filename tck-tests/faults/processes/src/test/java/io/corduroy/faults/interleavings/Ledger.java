package io.corduroy.faults.interleavings;

import io.corduroy.harness.DeliveryHistory;
import io.corduroy.harness.DeliveryHistory.Outcome;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BiConsumer;

/**
 * Collects what the applications report about each message, and replays it into a {@link DeliveryHistory}. Two
 * applications may report in another order than that in which they were given a message, so its deliveries are sorted by
 * JMSXDeliveryCount, which must be unique and agree with JMSRedelivered. Thread-safe.
 */
final class Ledger {

    private record Delivery(String by, boolean marked) {}

    private static final class Entry {
        Outcome sent = Outcome.UNKNOWN;
        /** By delivery count. */
        final SortedMap<Integer, Delivery> deliveries = new TreeMap<>();

        final Set<Integer> acknowledgingCounts = new HashSet<>();
        final Set<Integer> acknowledgedCounts = new HashSet<>();
        final List<String> history = new ArrayList<>();
    }

    /** A message in an application's hands. */
    record Received(String id, int deliveryCount) {}

    private final Map<String, Entry> entries = new ConcurrentHashMap<>();
    private final ConcurrentLinkedQueue<String> violations = new ConcurrentLinkedQueue<>();

    private Entry entry(String id) {
        return entries.computeIfAbsent(id, key -> new Entry());
    }

    private void note(Entry entry, String what) {
        entry.history.add(System.nanoTime() / 1_000_000 % 1_000_000 + " " + what);
    }

    void violation(String what) {
        violations.add(what);
    }

    void violation(String what, Throwable cause) {
        StackTraceElement[] trace = cause.getStackTrace();
        StringBuilder text = new StringBuilder(what).append(": ").append(cause);
        for (int i = 0; i < Math.min(12, trace.length); i++) {
            text.append("\n        at ").append(trace[i]);
        }
        violations.add(text.toString());
    }

    // Sending

    void sending(String id) {
        Entry entry = entry(id);
        synchronized (entry) {
            note(entry, "sending");
        }
    }

    void sent(Collection<String> ids, Outcome outcome, String by) {
        for (String id : ids) {
            Entry entry = entry(id);
            synchronized (entry) {
                entry.sent = outcome;
                note(entry, outcome + " by " + by);
            }
        }
    }

    // Receiving

    void received(Received message, boolean marked, String by) {
        Entry entry = entry(message.id());
        synchronized (entry) {
            int count = message.deliveryCount();
            note(entry, "received, count " + count + (marked ? " marked, " : ", ") + "by " + by);
            if (marked != count > 1) {
                violations.add(message.id() + " has a mark that its count contradicts: " + entry.history);
            }
            if (entry.deliveries.putIfAbsent(count, new Delivery(by, marked)) != null) {
                violations.add(message.id() + " was seen twice with the same count: " + entry.history);
            }
        }
    }

    /** Their acknowledgment is under way, and may or may not count. */
    void acknowledging(Collection<Received> messages) {
        forEach(messages, (message, entry) -> {
            note(entry, "acknowledging");
            entry.acknowledgingCounts.add(message.deliveryCount());
        });
    }

    void acknowledged(Collection<Received> messages, String by) {
        forEach(messages, (message, entry) -> {
            note(entry, "acknowledged, count " + message.deliveryCount() + ", by " + by);
            entry.acknowledgedCounts.add(message.deliveryCount());
        });
    }

    /** Records that the messages were released. */
    void returned(Collection<Received> messages, String why) {
        forEach(messages, (message, entry) -> note(entry, "returned, " + why));
    }

    private void forEach(Collection<Received> messages, BiConsumer<Received, Entry> action) {
        for (Received each : messages) {
            Entry entry = entry(each.id());
            synchronized (entry) {
                action.accept(each, entry);
            }
        }
    }

    // The end

    /** Whether every confirmed or delivered message is known or presumed to be acknowledged. */
    boolean isComplete() {
        return replay().outstanding() == 0;
    }

    /** Everything that is left has been received and acknowledged. */
    List<String> judge() {
        List<String> all = new ArrayList<>(violations);
        all.addAll(replay().violations());
        return all;
    }

    private DeliveryHistory replay() {
        DeliveryHistory history = new DeliveryHistory(this::details);
        entries.forEach((id, entry) -> {
            String producer = id.substring(0, id.lastIndexOf('/'));
            long number = Long.parseLong(id.substring(producer.length() + 1));
            synchronized (entry) {
                history.sent(producer, number, entry.sent);
                entry.deliveries.forEach((count, delivery) -> {
                    history.receivedInAnyOrder(delivery.by, producer, number, delivery.marked);
                    if (entry.acknowledgedCounts.contains(count)) {
                        history.acknowledged(producer, number);
                    } else if (entry.acknowledgingCounts.contains(count)) {
                        history.acknowledging(producer, number);
                    }
                });
            }
        });
        return history;
    }

    private String details(String id) {
        Entry entry = entry(id);
        synchronized (entry) {
            return ": " + entry.history;
        }
    }
}
