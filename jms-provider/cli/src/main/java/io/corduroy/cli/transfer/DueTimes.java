package io.corduroy.cli.transfer;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The due times of Artemis' scheduled messages. Artemis gives such a message to a consumer only after a management operation has
 * released it, which erases the due time for all queues that have the message. So the times are stored in Corduroy first, where
 * the next run finds them after a kill.
 */
final class DueTimes {
    /** For a migration that leaves scheduled messages at the source. */
    static final DueTimes NONE = new DueTimes();

    /** By Artemis' message number. Changed only while no queue is being moved, as is the next. */
    private final Map<Long, Long> dueMs = new TreeMap<>();

    private final Map<String, List<Long>> scheduledByQueue = new HashMap<>();

    /** Adds what {@link #format} has returned. */
    void load(String stored) {
        stored.lines()
                .map(line -> line.split(" ", -1))
                .forEach(parts -> dueMs.put(Long.valueOf(parts[0]), Long.valueOf(parts[1])));
    }

    /** Leaves out the times that have passed. */
    String format(long nowMs) {
        return dueMs.entrySet().stream()
                .filter(entry -> entry.getValue() > nowMs)
                .map(entry -> entry.getKey() + " " + entry.getValue())
                .collect(Collectors.joining("\n"));
    }

    /**
     * Takes a queue's scheduled messages, and returns whether any time is new. A message in a redelivery delay has no time in the
     * future, and stays at the source until the delay ends.
     *
     * @param messages the result of {@code listScheduledMessagesAsJSON}
     */
    boolean onListed(String queue, List<Object> messages, long nowMs) {
        boolean added = false;
        List<Long> scheduled = new ArrayList<>();
        for (Object message : messages) {
            long id = JsonTree.number(message, "messageID");
            long stated = statedIn(message);
            added |= stated > nowMs && dueMs.putIfAbsent(id, stated) == null;
            if (dueMsOf(id) > nowMs) {
                scheduled.add(id);
            }
        }
        scheduled.sort(Comparator.<Long>comparingLong(this::dueMsOf).thenComparing(Comparator.naturalOrder()));
        scheduledByQueue.put(queue, scheduled);
        return added;
    }

    /** An AMQP message has annotations instead of the property. */
    private static long statedIn(Object message) {
        long timestampMs = JsonTree.number(message, "timestamp");
        long found = JsonTree.number(message, "_AMQ_SCHED_DELIVERY");
        for (Object key : ((Map<?, ?>) message).keySet()) {
            String name = key.toString();
            if (name.endsWith("x-opt-delivery-time")) {
                return JsonTree.number(message, name);
            }
            if (name.endsWith("x-opt-delivery-delay") && timestampMs > 0) {
                found = timestampMs + JsonTree.number(message, name);
            }
        }
        return found;
    }

    /** 0 for a message that is not scheduled. */
    long dueMsOf(long id) {
        return dueMs.getOrDefault(id, 0L);
    }

    /** The messages of a queue that can be released, earliest first. */
    List<Long> scheduledIn(String queue) {
        return scheduledByQueue.getOrDefault(queue, List.of());
    }
}
