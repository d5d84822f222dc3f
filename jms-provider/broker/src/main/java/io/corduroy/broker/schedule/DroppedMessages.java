package io.corduroy.broker.schedule;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;

/** The messages of deleted destinations that are still in a schedule. They are removed run by run, and are never due. */
public final class DroppedMessages {
    private final Schedule schedule;
    private final Map<Integer, Rest> byDestination = new HashMap<>(); // for look-ups only
    private final Set<ScheduleRun> unvisited = new LinkedHashSet<>();

    private static final class Rest {
        final Consumer<DelayedMessage> whenRemoved;
        long count;

        Rest(long count, Consumer<DelayedMessage> whenRemoved) {
            this.count = count;
            this.whenRemoved = whenRemoved;
        }
    }

    DroppedMessages(Schedule schedule) {
        this.schedule = schedule;
    }

    /** Drops all messages of a destination, of which there are so many. Those in the buffer are removed at once. */
    public void add(int destination, long count, Consumer<DelayedMessage> whenRemoved) {
        if (count == 0) {
            return;
        }
        byDestination.put(destination, new Rest(count, whenRemoved));
        schedule.runs.stream()
                .filter(run -> (run.summary().destinations() & 1L << destination) != 0)
                .sorted(Comparator.comparingLong(run -> -run.serial)) // a short-lived destination is in the newest
                .forEach(unvisited::add);
        schedule.removeFromBuffer(id -> id == destination, this::onRemoved);
    }

    public boolean isEmpty() {
        return byDestination.isEmpty();
    }

    public boolean contains(DelayedMessage message) {
        return !isEmpty() && byDestination.containsKey(message.destination());
    }

    /** Removes those of one run. */
    public void removeSome() {
        if (!isEmpty()) {
            ScheduleRun run = unvisited.iterator().next();
            unvisited.remove(run);
            schedule.removeFrom(run, byDestination::containsKey, this::onRemoved);
        }
    }

    /** One of them has left the schedule. */
    public void onRemoved(DelayedMessage message) {
        Rest rest = Objects.requireNonNull(byDestination.get(message.destination()));
        rest.whenRemoved.accept(message);
        if (--rest.count == 0) {
            byDestination.remove(message.destination());
        }
        if (isEmpty()) {
            unvisited.clear();
        }
    }
}
