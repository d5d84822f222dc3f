package io.corduroy.broker.admin;

import io.corduroy.broker.connection.AttachedClients;
import io.corduroy.broker.destination.Placement;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.port.Effects;
import io.corduroy.broker.record.ClusterLevel;
import io.corduroy.broker.state.Destination;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.protocol.AdminColumn;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.ClientInstanceId;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.DestinationSetting;
import io.corduroy.protocol.InvalidArgumentException;
import io.corduroy.protocol.ProtocolVersion;
import io.corduroy.protocol.ShareLayout;
import io.corduroy.protocol.frame.Row;
import io.corduroy.protocol.routing.TopicPattern;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Checks the partition counts and layouts that administrators ask a home for, and records the steps that widen a stream. */
final class LayoutChanges {

    private static final String PARTITIONS = DestinationSetting.PARTITIONS.key();
    private static final String LAYOUT = DestinationSetting.LAYOUT.key();

    private final PartitionState state;
    private final Journal journal;
    private final AttachedClients clients;
    private final Placement placement;
    private final Effects shell;

    /** Streams whose latest step is not applied yet. */
    private final Set<Integer> widening = new HashSet<>();

    LayoutChanges(PartitionState state, Journal journal, AttachedClients clients, Placement placement, Effects shell) {
        this.state = state;
        this.journal = journal;
        this.clients = clients;
        this.placement = placement;
        this.shell = shell;
    }

    /** The settings of a new destination, with a layout if the count needs one. */
    Map<String, String> forCreation(DestinationName name, Map<String, String> given, int protocolVersion)
            throws InvalidArgumentException {
        if (!placement.isHere(name)) {
            throw new InvalidArgumentException(name + " must be created on partition " + placement.partitionOf(name));
        }
        if (name.kind().isQueue() && ShareLayout.textIn(given).equals(ShareLayout.GATHERED)) {
            throw new InvalidArgumentException(name + " cannot be gathered: that layout is for topics");
        }
        Map<String, String> settings = new LinkedHashMap<>(given);
        List<Integer> listed = listedIn(given);
        int count = Integer.parseInt(
                given.getOrDefault(PARTITIONS, String.valueOf(listed.size())).strip());
        if (!listed.isEmpty()) {
            if (count != listed.size()) {
                throw new InvalidArgumentException("the layout lists " + listed.size() + " log partitions, but " + name
                        + " is to have " + count + " partitions");
            }
            settings.put(PARTITIONS, String.valueOf(count));
        }
        // A version 1 client could not use such a queue, so it gets one queue partition per log partition.
        boolean exceeds = count > shell.hashModulus() && protocolVersion >= ProtocolVersion.V2;
        if (journal.level() < ClusterLevel.L2
                && (exceeds || !ShareLayout.textIn(given).isEmpty())) {
            throw new InvalidArgumentException(ClusterLevel.required(
                    exceeds ? "a partition count above " + shell.hashModulus() : "a layout", ClusterLevel.L2));
        }
        if (exceeds && ShareLayout.textIn(given).isEmpty()) {
            String configured = journal.configured(name).layout();
            settings.put(LAYOUT, configured.isEmpty() ? ShareLayout.EVEN : configured);
        }
        return settings;
    }

    /** All settings of the queue or topic that replaces one. */
    Map<String, String> forReplacement(Destination queue, Map<String, String> changes) throws InvalidArgumentException {
        if (journal.level() < ClusterLevel.L3 && ShareLayout.textIn(changes).equals(ShareLayout.GATHERED)) {
            throw new InvalidArgumentException(ClusterLevel.required("gathering a topic", ClusterLevel.L3));
        }
        Map<String, String> settings = queue.settings().toMap();
        settings.remove(LAYOUT);
        settings.putAll(changes);
        settings = journal.withLayout(queue.name(), forCreation(queue.name(), settings, ProtocolVersion.V2));
        String layout = ShareLayout.textIn(settings);
        if (!layout.isEmpty()
                && !ShareLayout.startsOn(layout, placement.partitionOf(queue.name()))
                && state.hasDuplicateIds(queue, false)) {
            throw new InvalidArgumentException(
                    queue.name()
                            + " has duplicate IDs that this layout would lose; to give them up, set duplicate-ids to none first");
        }
        return settings;
    }

    /**
     * At level 1 an older release may lead a queue partition without asking its home, so a client that knew a deleted
     * queue could create a partition that no consumer reads.
     */
    boolean couldStrandSends(Destination queue, ClientInstanceId deleter) {
        return journal.level() < ClusterLevel.L2
                && placement.isHome(queue.name())
                && placement.layoutOf(queue.name(), queue.settings()).size() > 1
                && clients.external().stream()
                        .anyMatch(each -> !each.instance.equals(deleter) && each.mayKnowLayout(queue.id()));
    }

    private List<Integer> listedIn(Map<String, String> settings) throws InvalidArgumentException {
        List<Integer> listed = ShareLayout.partitionsIn(ShareLayout.textIn(settings));
        for (int each : listed) {
            if (each > shell.partitionCount()) {
                throw new InvalidArgumentException(
                        "the layout names log partition " + each + ", but there are only " + shell.partitionCount());
            }
        }
        return listed;
    }

    /** Appends partitions to a stream's layout, or makes more of them writable. */
    void widen(Destination stream, Map<String, String> changes) throws InvalidArgumentException {
        ShareLayout before = placement.layoutOf(stream.name(), stream.settings());
        List<Integer> partitions = changes.containsKey(LAYOUT) ? listedIn(changes) : before.partitions();
        int writable = Math.max(before.writable(), Integer.parseInt(changes.getOrDefault(PARTITIONS, "1")));
        if (Collections.indexOfSubList(partitions, before.partitions()) != 0 || writable > before.size()) {
            throw new InvalidArgumentException(stream.name() + " is on log partitions " + before.partitions()
                    + "; its layout can only be extended");
        }
        if (!widening.add(stream.id())) {
            throw new InvalidArgumentException(stream.name() + " is being altered by another request; try again");
        }
        ShareLayout after =
                new ShareLayout(partitions, writable, before.isExplicit() ? before.id() : journal.newLayoutId());
        journal.append(journal.write.destinationAltered(
                stream.id(), Map.of(LAYOUT, after.text(), PARTITIONS, String.valueOf(writable))));
        journal.whenApplied(() -> {
            widening.remove(stream.id());
            clients.announceLayout(stream);
        });
    }

    /** The layout of one topic, if this is its home. */
    List<Map<String, String>> of(String name) {
        Destination topic = state.destination(new DestinationName(DestinationName.Kind.TOPIC, name));
        return topic != null && isListed(topic) ? List.of(row(topic)) : List.of();
    }

    /** The layouts of the topics whose home this is. */
    Listing.Source<Destination> all() {
        return new Listing.Source<>() {
            @Override
            public void forEach(Consumer<Destination> action) {
                state.destinations().forEach(each -> {
                    if (!each.isQueue()) {
                        action.accept(each);
                    }
                });
            }

            @Override
            public String name(Destination item) {
                return item.name().name();
            }

            @Override
            public Optional<Map<String, String>> row(Destination item) {
                return !item.isDeleted() && isListed(item)
                        ? Optional.of(LayoutChanges.this.row(item))
                        : Optional.empty();
            }
        };
    }

    private boolean isListed(Destination destination) {
        DestinationName name = destination.name();
        return name.kind() == DestinationName.Kind.TOPIC
                && placement.isHome(name)
                && !TopicPattern.isWildcardTopic(name);
    }

    private Map<String, String> row(Destination topic) {
        Row row = AdminTables.row(
                AdminVerb.TOPIC_LAYOUT,
                Map.of(AdminColumn.NAME, topic.name().name(), AdminColumn.TOPIC_ID, String.valueOf(topic.id())));
        row.set(DestinationSetting.STREAM.key(), String.valueOf(topic.settings().stream()));
        row.set(PARTITIONS, String.valueOf(topic.settings().partitions()));
        row.set(LAYOUT, placement.layoutOf(topic.name(), topic.settings()).text());
        return row;
    }
}
