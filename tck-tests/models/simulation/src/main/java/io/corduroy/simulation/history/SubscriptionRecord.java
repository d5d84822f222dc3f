package io.corduroy.simulation.history;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.routing.TopicPattern;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntToLongFunction;

/** A subscription as its applications know it; a queue has exactly one. */
public final class SubscriptionRecord {

    /** No selector. */
    public static final int ALL_COLOURS = -1;

    final DestinationName destination;
    final int colour;
    final boolean durable;
    final TreeMap<Long, Consumption> consumptions = new TreeMap<>();

    /** When it was requested; it must not get messages confirmed before. */
    final long askedTick;

    /** When it was confirmed; it must get messages sent later. */
    long existsTick = Long.MAX_VALUE;

    /** It was deleted or lost in a crash, and need not get any more messages. */
    boolean ended;

    /** All its consumers so far; one that is closed and reopened counts once. */
    final Set<Object> consumers = new HashSet<>();

    /** For a non-durable subscription: its uninterrupted consumers, each with the tick at which it was confirmed. */
    final Map<String, Long> liveConsumers = new HashMap<>();

    /** By crashed partition: the consumers that the crash interrupted there. */
    private final Map<Integer, Set<String>> interrupted = new HashMap<>();

    private final String name;
    private final Optional<TopicPattern> pattern;

    SubscriptionRecord(DestinationName destination, String name, boolean durable, int colour, long askedTick) {
        this.destination = destination;
        this.name = name;
        this.pattern = TopicPattern.of(destination);
        this.durable = durable;
        this.colour = colour;
        this.askedTick = askedTick;
    }

    public String name() {
        return name.isEmpty() ? destination.toString() : "subscription " + name + " of " + destination;
    }

    public int colour() {
        return colour;
    }

    public DestinationName destination() {
        return destination;
    }

    public boolean isDurable() {
        return durable;
    }

    /** Whether the broker keeps it when its client is gone. */
    public boolean outlivesItsClient() {
        return durable && !destination.kind().isTemporary();
    }

    void onCrash(int partition) {
        interrupted.put(partition, Set.copyOf(liveConsumers.keySet()));
    }

    private boolean existsSince(long tick, int partition) {
        Set<String> lost = interrupted.getOrDefault(partition, Set.of());
        return (!ended && !interrupted.containsKey(partition) && existsTick <= tick)
                || liveConsumers.entrySet().stream()
                        .anyMatch(owner -> owner.getValue() <= tick && !lost.contains(owner.getKey()));
    }

    boolean isWildcard() {
        return pattern.isPresent();
    }

    /** Whether a message was sent to its destination, or to a topic that matches its pattern. */
    boolean covers(SentMessage message) {
        DestinationName sentTo = message.attributes.destination();
        return pattern.isEmpty()
                ? sentTo.equals(destination)
                : sentTo.kind() == DestinationName.Kind.TOPIC && pattern.get().matches(sentTo.name());
    }

    boolean selects(SentMessage message) {
        return covers(message) && (colour == ALL_COLOURS || colour == message.attributes.colour());
    }

    /**
     * Whether it must get a message, provided that the send took effect.
     *
     * @param life each partition's current incarnation; only durable state survives a crash
     * @param byMs a message that has expired by then need not arrive
     */
    boolean isOwedIfItExists(SentMessage message, IntToLongFunction life, long byMs) {
        return selects(message)
                && existsSince(message.sentTick, message.partition)
                && (message.attributes.timeToLiveMs() == 0
                        || message.sentAtMs + message.attributes.timeToLiveMs() > byMs)
                && ((message.attributes.persistent() && durable) || message.sawNoCrash(life));
    }
}
