package io.corduroy.broker.state.offline;

import io.corduroy.broker.collection.NumberMap;
import io.corduroy.broker.record.SplitRecord;
import io.corduroy.broker.schedule.DelayedMessage;
import io.corduroy.broker.schedule.Schedule;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.broker.state.kafka.StoredGroup;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.DestinationSettings;
import io.corduroy.protocol.group.GroupRequest;
import io.corduroy.protocol.transaction.TransactionRequest;
import io.corduroy.protocol.transaction.TransactionView;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Digests of everything that a split has to carry, each with the partitions that must have it afterwards. */
public final class SplitInventory {
    /** What one partition holds. Each queue or stream partition counts as a destination. */
    public record Totals(long destinations, long messages) {}

    private static final class Item {
        final Predicate<SplitRecord> belongsTo;
        long digest;
        long messages;
        int destinations;

        Item(Predicate<SplitRecord> belongsTo) {
            this.belongsTo = belongsTo;
        }

        void add(long... values) {
            for (long value : values) {
                digest = (digest + value + 1) * 0x9e3779b97f4a7c15L;
                digest ^= digest >>> 29;
            }
        }

        void add(String text) {
            text.chars().forEach(this::add);
        }
    }

    private final Map<String, Item> items = new TreeMap<>();

    /** Takes the inventory of a state, which is unusable afterwards. Reads pages, and no messages. */
    public SplitInventory(PartitionState state) {
        NumberMap<Item> contents = new NumberMap<>();
        state.destinations().forEach(each -> contents.put(each.id(), addDestination(state, each)));
        Schedule schedule = state.schedules.of(false);
        while (!schedule.isEmpty()) {
            DelayedMessage next = schedule.removeFirst();
            Item item = Objects.requireNonNull(contents.get(next.destination()));
            item.add(next.dueMs(), next.lane(), next.expirationMs(), next.subscriptionsBelow());
            addMessage(state, item, next.position(), next.recordIndex());
        }
        state.duplicates.durable.forEach((destination, ids) -> ids.forEach(
                id -> Objects.requireNonNull(contents.get(destination)).add(id.high(), id.low())));
        for (StoredGroup group : state.groups().all()) {
            String name = group.generation().name();
            item("Kafka group \"" + name + '"', log -> log.isHomeOf(GroupRequest.placementName(name)))
                    .add(group.owner() + " " + group.offsets().all());
        }
        for (TransactionView view : state.transactionalIds().finished()) {
            String id = view.transactionalId();
            item("transactional ID \"" + id + '"', log -> log.isHomeOf(TransactionRequest.placementName(id)))
                    .add(view.toString());
        }
        item("the users and access rules", log -> true)
                .add(state.access().policy().text());
    }

    private Item item(String description, Predicate<SplitRecord> belongsTo) {
        return items.computeIfAbsent(description, any -> new Item(belongsTo));
    }

    /** Returns the item of its messages. */
    private Item addDestination(PartitionState state, Destination destination) {
        DestinationName name = destination.name();
        DestinationSettings settings = destination.settings();
        String text = name + (name.queuePartition() == 0 ? "" : ", partition " + name.queuePartition());
        item(text, log -> log.keepsEntry(name, settings))
                .add(destination.id() + " " + new TreeMap<>(destination.storedSettings()));
        for (Subscription each : destination.subscriptions()) {
            item("the subscriptions of " + text, log -> log.keepsSubscriptions(name, settings))
                    .add(each.id() + " " + each.spec() + each.selectorText() + " " + each.user());
        }
        Item contents = item("the messages of " + text, log -> log.keepsMessages(name, settings));
        contents.destinations = 1;
        destination.forEachLaneInLog((number, lane) -> {
            if (lane.nextSequence() > 0) {
                contents.add(number, lane.nextSequence(), lane.retainedFrom());
            }
            for (long s = lane.nextLive(0); s >= 0; s = lane.nextLive(s + 1)) {
                contents.add(s, lane.expirationOf(s), lane.moveReasonOf(s), lane.isRetained(s) ? 1 : 0);
                addMessage(state, contents, lane.positionOf(s), lane.recordIndexOf(s));
                for (Subscription each : destination.subscriptions()) {
                    if (state.lanes.progress(each, number).isPending(s)) {
                        contents.add(each.id(), each.nextDeliveryCount(number, s), each.redeliveryDueMs(number, s));
                    }
                }
                state.laneMemory.trim();
            }
        });
        return contents;
    }

    private static void addMessage(PartitionState state, Item item, long position, int index) {
        item.add(position, index, state.largeMessages(false).bodyBytesAt(position, index));
        item.messages++;
    }

    /** What a partition gets of this. */
    public Totals totalsOf(SplitRecord log) {
        List<Item> own =
                items.values().stream().filter(item -> item.belongsTo.test(log)).toList();
        return new Totals(
                own.stream().mapToLong(item -> item.destinations).sum(),
                own.stream().mapToLong(item -> item.messages).sum());
    }

    /** Names something that a partition lacks, has in another form, or should not have. */
    public Optional<String> firstDifference(SplitRecord log, SplitInventory found) {
        return Stream.concat(items.keySet().stream(), found.items.keySet().stream())
                .filter(key -> {
                    Item planned = items.get(key);
                    Item actual = found.items.get(key);
                    return (planned != null && planned.belongsTo.test(log) ? planned.digest : 0)
                            != (actual != null ? actual.digest : 0);
                })
                .findFirst();
    }
}
