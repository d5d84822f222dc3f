package io.corduroy.broker.admin;

import io.corduroy.broker.attachment.RequestRefused;
import io.corduroy.broker.connection.AttachedClients;
import io.corduroy.broker.destination.DestinationPlacement;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.port.PartitionEffects;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.destination.DestinationSetting;
import io.corduroy.protocol.destination.PartitionSet;
import io.corduroy.protocol.destination.QueueLayout;
import io.corduroy.protocol.frame.Row;
import io.corduroy.protocol.routing.TopicPattern;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.protocol.value.InvalidArgumentException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Consumer;

/** Checks the partition counts and layouts that administrators ask a home for, and records the steps that widen a stream. */
final class LayoutChanges {

    private static final String PARTITIONS = DestinationSetting.PARTITIONS.key();
    private static final String LAYOUT = DestinationSetting.LAYOUT.key();

    private final PartitionState state;
    private final Journal journal;
    private final AttachedClients clients;
    private final DestinationPlacement placement;
    private final PartitionEffects shell;

    /** Streams whose latest step is not applied yet. */
    private final Set<Integer> widening = new HashSet<>();

    LayoutChanges(
            PartitionState state,
            Journal journal,
            AttachedClients clients,
            DestinationPlacement placement,
            PartitionEffects shell) {
        this.state = state;
        this.journal = journal;
        this.clients = clients;
        this.placement = placement;
        this.shell = shell;
    }

    /** The settings of a new destination, with a layout if the count needs one. */
    Map<String, String> forCreation(DestinationName name, Map<String, String> given) throws InvalidArgumentException {
        if (!placement.isHere(name)) {
            throw new InvalidArgumentException(name + " must be created on partition " + placement.partitionOf(name));
        }
        if (name.kind().isQueue() && QueueLayout.textIn(given).equals(QueueLayout.GATHERED)) {
            throw new InvalidArgumentException(name + " cannot be gathered: that layout is for topics");
        }
        Map<String, String> settings = new LinkedHashMap<>(given);
        List<Integer> listed = listedIn(given);
        int count = Integer.parseInt(
                given.getOrDefault(PARTITIONS, String.valueOf(listed.size())).strip());
        requireCount(name, count);
        if (!listed.isEmpty()) {
            if (count != listed.size()) {
                throw new InvalidArgumentException("the layout lists " + listed.size() + " log partitions, but " + name
                        + " is to have " + count + " partitions");
            }
            settings.put(PARTITIONS, String.valueOf(count));
        }
        if (count > shell.hashModulus() && QueueLayout.textIn(given).isEmpty()) {
            String configured = journal.settings.configured(name).layout();
            settings.put(LAYOUT, configured.isEmpty() ? QueueLayout.EVEN : configured);
        }
        return settings;
    }

    /** All settings of the queue or topic that replaces one. */
    Map<String, String> forReplacement(Destination queue, Map<String, String> changes) throws InvalidArgumentException {
        Map<String, String> settings = queue.settings().toMap();
        settings.remove(LAYOUT);
        settings.putAll(changes);
        settings = journal.creator.withLayout(queue.name(), forCreation(queue.name(), settings));
        String layout = QueueLayout.textIn(settings);
        if (!layout.isEmpty()
                && !QueueLayout.startsOn(layout, placement.partitionOf(queue.name()))
                && state.hasDuplicateIds(queue, false)) {
            throw new InvalidArgumentException(
                    queue.name()
                            + " has duplicate IDs that this layout would lose; to give them up, set duplicate-ids to none first");
        }
        return settings;
    }

    private static void requireCount(DestinationName name, int count) throws InvalidArgumentException {
        if (count > PartitionSet.MOST && name.kind().isQueue()) {
            throw new InvalidArgumentException(
                    name + " cannot have " + count + " partitions: a queue has at most " + PartitionSet.MOST);
        }
    }

    private List<Integer> listedIn(Map<String, String> settings) throws InvalidArgumentException {
        List<Integer> listed = QueueLayout.partitionsIn(QueueLayout.textIn(settings));
        for (int each : listed) {
            if (each > shell.partitionCount()) {
                throw new InvalidArgumentException(
                        "the layout names log partition " + each + ", but there are only " + shell.partitionCount());
            }
        }
        return listed;
    }

    /** Appends partitions to a stream's layout, or makes more of them writable. */
    void widen(Destination stream, Map<String, String> changes) throws RequestRefused, InvalidArgumentException {
        QueueLayout before = placement.layoutOf(stream.name(), stream.settings());
        List<Integer> partitions = changes.containsKey(LAYOUT) ? listedIn(changes) : before.partitions();
        int writable = Math.max(before.writable(), Integer.parseInt(changes.getOrDefault(PARTITIONS, "1")));
        if (Collections.indexOfSubList(partitions, before.partitions()) != 0 || writable > before.size()) {
            throw new InvalidArgumentException(stream.name() + " is on log partitions " + before.partitions()
                    + "; its layout can only be extended");
        }
        requireCount(stream.name(), partitions.size());
        if (!widening.add(stream.id())) {
            throw new RequestRefused(
                    ErrorCode.IN_USE, stream.name() + " is being altered by another request; try again");
        }
        String id = before.isExplicit() ? before.id() : QueueLayout.idWithHome(journal.wallClockMs(), stream.id());
        QueueLayout after = new QueueLayout(partitions, writable, id);
        journal.append(journal.write.destinationAltered(
                stream.id(), Map.of(LAYOUT, after.text(), PARTITIONS, String.valueOf(writable))));
        journal.whenApplied(() -> {
            widening.remove(stream.id());
            clients.announceLayout(stream);
        });
    }

    /**
     * The layout of one topic, if this is its home.
     *
     * @param held also as the topic's stream partitions on this partition know it
     */
    List<Map<String, String>> of(String name, boolean held) {
        DestinationName topic = new DestinationName(DestinationName.Kind.TOPIC, name);
        List<Map<String, String>> rows = new ArrayList<>();
        for (int queuePartition = 0; queuePartition < (held ? QueueLayout.MAX_QUEUE_PARTITIONS : 1); queuePartition++) {
            Destination found = state.destination(topic.withQueuePartition(queuePartition));
            if (found != null && isListed(found, held)) {
                rows.add(row(found));
            }
        }
        return rows;
    }

    /** The same for all topics. */
    ListSource<Destination> all(boolean held) {
        Consumer<Consumer<Destination>> topics = action -> state.destinations().forEach(each -> {
            if (!each.isQueue()) {
                action.accept(each);
            }
        });
        return new ListSource<>(
                topics,
                topic -> topic.name().name(),
                topic -> !topic.isDeleted() && isListed(topic, held) ? Optional.of(row(topic)) : Optional.empty());
    }

    /** Of the stream partitions that were created with the same layout, the last one stands for all. */
    private boolean isListed(Destination destination, boolean held) {
        DestinationName name = destination.name();
        if (name.kind() != DestinationName.Kind.TOPIC || TopicPattern.isWildcardTopic(name)) {
            return false;
        }
        return placement.isHere(name)
                ? name.queuePartition() == 0
                : held
                        && destination.settings().stream()
                        && QueueLayout.partitionsIn(destination.settings().layout())
                                        .lastIndexOf(placement.partition())
                                == name.queuePartition();
    }

    private Map<String, String> row(Destination topic) {
        OptionalInt id = placement.isHome(topic.name())
                ? OptionalInt.of(topic.id())
                : QueueLayout.homeIdIn(QueueLayout.idIn(topic.settings().layout()));
        Row row = new Row(AdminVerb.TOPIC_LAYOUT)
                .set(AdminColumn.NAME, topic.name().name());
        id.ifPresent(number -> row.set(AdminColumn.TOPIC_ID, number));
        row.set(DestinationSetting.STREAM.key(), String.valueOf(topic.settings().stream()));
        row.set(PARTITIONS, String.valueOf(topic.settings().partitions()));
        row.set(LAYOUT, placement.layoutOf(topic.name(), topic.settings()).text());
        return row;
    }
}
