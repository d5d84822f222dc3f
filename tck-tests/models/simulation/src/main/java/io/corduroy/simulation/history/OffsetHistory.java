package io.corduroy.simulation.history;

import io.corduroy.client.engine.Delivery;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.DestinationSettings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Judges streams by what applications see: an offset always names the same message, and offset readers miss nothing. */
public final class OffsetHistory {
    private final Ledger ledger;
    private final TreeMap<DestinationName, TreeMap<Long, SentMessage>> byOffset = new TreeMap<>();
    private final Map<Long, Place> places = new HashMap<>();
    private final Set<Long> read = new HashSet<>();
    private final Set<DestinationName> readToTheEnd = new HashSet<>();
    private final List<Seek> seeks = new ArrayList<>();

    /** An offset in the stream partition that the name includes. */
    public record Place(DestinationName partition, long offset) {}

    private record Seek(Place first, long timeMs) {}

    OffsetHistory(Ledger ledger) {
        this.ledger = ledger;
    }

    /** A message of a stream has reached a client, by a read or a subscription. */
    public void delivered(SubscriptionRecord to, Delivery delivery) {
        Place place = new Place(to.destination.withQueuePartition(delivery.streamPartition()), delivery.offset());
        long number = TestMessage.numberOf(delivery.message());
        SentMessage message = ledger.messages.get(number);
        if (message == null) {
            ledger.world.violated("a message that was never sent is at " + describe(place));
            return;
        }
        SentMessage before = byOffset.computeIfAbsent(place.partition, any -> new TreeMap<>())
                .put(place.offset, message);
        Place elsewhere = places.put(number, place);
        ledger.totals().count(before == null ? "offsets" : "offsets seen again");
        if (before != null && before.number != number) {
            ledger.world.violated(describe(place) + " named " + before + " and now names " + message);
        }
        if (elsewhere != null && !elsewhere.equals(place)) {
            ledger.world.violated(message + " is at " + describe(elsewhere) + " and at " + describe(place));
        }
        if (delivery.sentPriority() != message.attributes.priority()
                || delivery.sentPersistent() != message.attributes.persistent()) {
            ledger.world.violated("the stream changed the priority or delivery mode of " + message);
        }
    }

    /**
     * What a reader may see: any message of the stream, however old. It has no delivery guarantee as a subscription.
     */
    public SubscriptionRecord reading(DestinationName stream) {
        return new SubscriptionRecord(stream, "reader", true, SubscriptionRecord.ALL_COLOURS, 0);
    }

    /** A reader has received a message. */
    public void read(SubscriptionRecord reader, Ledger.Observation sight) {
        SentMessage message = ledger.messages.get(sight.number());
        if (message != null) {
            ledger.totals().count("deliveries");
            ledger.totals().count("messages read by offset");
            read.add(message.number);
            ledger.judgeContent(new Consumption(message, reader), sight);
        }
    }

    /** A reader has moved on to an offset. Only retention may make it skip any. */
    public void advanced(Place place, long expected) {
        if (place.offset < expected || (place.offset > expected && keepsAll(place.partition))) {
            ledger.world.violated("a reader expected offset " + expected + " and got " + describe(place));
        }
    }

    /** The first message in a partition for a reader that started at a time. */
    public void started(Place first, long timeMs) {
        seeks.add(new Seek(first, timeMs));
    }

    /** A reader has started at the earliest offsets and stays until the run ends. */
    public void readingToTheEnd(DestinationName stream) {
        readToTheEnd.add(stream);
    }

    void judge() {
        for (SentMessage message : ledger.messages.values()) {
            DestinationName stream = message.attributes.destination();
            if (message.outcome() == Outcome.VOID && places.containsKey(message.number)) {
                ledger.world.violated("refused or rolled back, and given an offset: " + message);
            }
            if (message.outcome() == Outcome.CONFIRMED && readToTheEnd.contains(stream) && keepsAll(stream)) {
                ledger.totals().count("messages owed to readers");
                if (!read.contains(message.number)) {
                    ledger.world.violated("lost: " + message + " was never read from its stream");
                }
            }
        }
        byOffset.values().forEach(this::judgeOrder);
        seeks.stream().filter(seek -> keepsAll(seek.first.partition)).forEach(this::judgeSeek);
    }

    /** A session's messages keep their order whatever their priority and delivery mode. */
    private void judgeOrder(Map<Long, SentMessage> partition) {
        Map<String, SentMessage> last = new HashMap<>();
        for (SentMessage message : partition.values()) {
            SentMessage before =
                    message.attributes.deliveryDelayMs() > 0 ? null : last.put(message.attributes.session(), message);
            if (before != null && before.number > message.number) {
                ledger.world.violated("out of order: " + message + " has a higher offset than " + before);
            }
        }
    }

    private void judgeSeek(Seek seek) {
        ledger.totals().count("seeks judged");
        for (SentMessage skipped : byOffset.getOrDefault(seek.first.partition, new TreeMap<>())
                .headMap(seek.first.offset)
                .values()) {
            if (skipped.sentAtMs >= seek.timeMs) {
                ledger.world.violated("a reader that started at " + seek.timeMs + " skipped " + skipped);
            }
        }
    }

    private boolean keepsAll(DestinationName stream) {
        DestinationSettings settings = ledger.settingsOf(stream.withQueuePartition(0));
        return settings.retentionBytes() == 0 && (settings.retentionMs() == 0 || settings.retentionMs() >= 3_600_000);
    }

    private static String describe(Place place) {
        return "offset " + place.offset + " of " + place.partition.name() + "/" + place.partition.queuePartition();
    }
}
