package io.corduroy.broker.admin;

import io.corduroy.broker.attachment.NamedSubscriptions;
import io.corduroy.broker.attachment.RequestRefused;
import io.corduroy.broker.connection.AttachedClients;
import io.corduroy.broker.delivery.DeliveryPort;
import io.corduroy.broker.delivery.Dispatcher;
import io.corduroy.broker.destination.DestinationDeleter;
import io.corduroy.broker.destination.DestinationPlacement;
import io.corduroy.broker.destination.LayoutFence;
import io.corduroy.broker.destination.OutboxMover;
import io.corduroy.broker.destination.TopicGathering;
import io.corduroy.broker.destination.WildcardTopics;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.journal.PartitionContext;
import io.corduroy.broker.record.ClusterLevel;
import io.corduroy.broker.record.Feature;
import io.corduroy.broker.record.SettingOrigins;
import io.corduroy.broker.settings.SettingChecks;
import io.corduroy.broker.settings.SettingsResolver;
import io.corduroy.broker.state.OperationState;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.admin.VerbSpec;
import io.corduroy.protocol.destination.DestinationSetting;
import io.corduroy.protocol.destination.DestinationSettings;
import io.corduroy.protocol.destination.DestinationType;
import io.corduroy.protocol.destination.QueueLayout;
import io.corduroy.protocol.destination.SettingTable;
import io.corduroy.protocol.destination.SubscriptionAddress;
import io.corduroy.protocol.routing.TopicPattern;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.protocol.value.InvalidArgumentException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** Finds, creates, alters, deletes and lists the queues and topics of one partition. */
final class DestinationVerbs {
    private final PartitionState state;
    private final Journal journal;
    private final AttachedClients clients;
    private final Dispatcher dispatcher;
    private final DeliveryPort port;
    private final AdminTables tables;
    private final DestinationPlacement placement;
    private final DestinationDeleter deletions;
    private final LayoutFence fence;
    private final LayoutChanges layouts;
    private final RuleDifferences rules;

    DestinationVerbs(PartitionContext context, AttachedClients clients, DestinationParts parts, LayoutChanges layouts) {
        this.state = context.state();
        this.journal = context.journal();
        this.clients = clients;
        this.dispatcher = parts.dispatcher();
        this.port = parts.port();
        this.tables = parts.tables();
        this.placement = parts.placement();
        this.deletions = parts.deletions();
        this.fence = parts.fence();
        this.layouts = layouts;
        this.rules = parts.rules();
    }

    void createDestination(AdminCall call, DestinationName.Kind kind) throws RequestRefused, InvalidArgumentException {
        DestinationName name = new DestinationName(kind, call.request().required(AdminArgument.NAME));
        checkCreation(call, kind);
        if (state.operations().blocks(name)) {
            throw new RequestRefused(ErrorCode.IN_USE, name + OperationState.BLOCKED);
        }
        create(call, name);
        journal.doneWhenApplied(call.link(), call.requestId());
    }

    void create(AdminCall call, DestinationName name) throws RequestRefused, InvalidArgumentException {
        journal.creator.create(name, 0, checkCreation(call, name.kind()));
        rules.warnOfEffects(name);
    }

    /** Returns the settings to record. */
    Map<String, String> checkCreation(AdminCall call, DestinationName.Kind kind)
            throws RequestRefused, InvalidArgumentException {
        DestinationName name = new DestinationName(kind, call.request().required(AdminArgument.NAME));
        if (state.destination(name) != null) {
            throw new RequestRefused(ErrorCode.DESTINATION_CONFLICT, name + " exists already");
        }
        if (TopicPattern.isWildcardTopic(name)) {
            throw RequestRefused.invalid(WildcardTopics.RESERVED);
        }
        Map<String, String> settings =
                new LinkedHashMap<>(layouts.forCreation(name, call.request().settings()));
        // A configured value is for automatic creation, and so is one that a later rule brings.
        settings.putIfAbsent(DestinationSetting.DELETE_AFTER_IDLE.key(), "never");
        requireValid(name, journal.settings.typeOf(name, settings), settings, journal.settings.configured(name));
        return TopicGathering.settingsFor(name, forLevel(settings), state, journal);
    }

    private void requireValid(
            DestinationName name, DestinationType type, Map<String, String> settings, DestinationSettings before)
            throws RequestRefused {
        if (name.isOutbox() || namesOutbox(settings)) {
            throw RequestRefused.invalid(OutboxMover.RESERVED);
        }
        Optional<String> problem =
                SettingChecks.problemOf(name, type, settings, before, journal.settings.configured(name));
        if (problem.isPresent()) {
            throw RequestRefused.invalid(problem.get());
        }
        boolean partitioned =
                !settings.getOrDefault(DestinationSetting.PARTITIONS.key(), "1").equals("1");
        if (partitioned && name.kind().isQueue() && "true".equals(settings.get(DestinationSetting.EXCLUSIVE.key()))) {
            throw RequestRefused.invalid(
                    name + " cannot be partitioned and exclusive: an exclusive consumer requires a single partition");
        }
    }

    private static boolean namesOutbox(Map<String, String> settings) {
        return settings.values().stream().anyMatch(value -> value.startsWith(DestinationName.OUTBOX_PREFIX));
    }

    /** A copy of the settings, if the cluster level lets them be recorded. */
    private Map<String, String> forLevel(Map<String, String> settings) throws RequestRefused {
        Optional<String> problem = ClusterLevel.problemOf(settings, journal.level());
        if (problem.isPresent()) {
            throw RequestRefused.invalid(problem.get());
        }
        return new LinkedHashMap<>(settings);
    }

    /** The values that an alteration gives, and for the settings that it unsets the configured ones. */
    Map<String, String> changesOf(AdminCall call) throws RequestRefused, InvalidArgumentException {
        Map<String, String> changes = call.request().settings();
        Set<DestinationSetting> unset = unsetBy(call);
        if (!unset.isEmpty()) {
            Destination destination = destination(call, AdminArgument.NAME);
            DestinationSettings resolved = journal.settings.resolve(destination.name(), typeOf(destination));
            unset.forEach(setting -> changes.put(setting.key(), setting.textIn(resolved)));
        }
        return changes;
    }

    private static Set<DestinationSetting> unsetBy(AdminCall call) throws InvalidArgumentException {
        Optional<String> keys = call.request().text(AdminArgument.UNSET);
        return keys.isPresent() ? SettingTable.parseUnset(keys.get()) : Set.of();
    }

    private static DestinationType typeOf(Destination destination) {
        return SettingsResolver.typeOf(destination.name(), destination.settings().stream());
    }

    /** What an alteration changes in the origins of the settings; empty if nothing. */
    private static String originsOf(AdminCall call, Map<String, String> changes) throws InvalidArgumentException {
        return SettingOrigins.ofChange(changes.keySet(), unsetBy(call));
    }

    /** Returns all settings as they will be. */
    Map<String, String> checkAlteration(AdminCall call, Map<String, String> changes) throws RequestRefused {
        Destination destination = destination(call, AdminArgument.NAME);
        Map<String, String> settings = destination.settings().toMap();
        String stream = changes.get(DestinationSetting.STREAM.key());
        if (stream != null && Boolean.parseBoolean(stream) != destination.settings().stream()) {
            throw RequestRefused.invalid(
                    "setting \"stream\" of " + destination.name() + " cannot be changed; delete and recreate it");
        }
        settings.putAll(changes);
        requireValid(destination.name(), typeOf(destination), settings, destination.settings());
        return settings;
    }

    /** Messages and clients depend on a queue's partition count, so changing it replaces the queue. */
    void alter(AdminCall call, Map<String, String> changes) throws RequestRefused, InvalidArgumentException {
        Destination destination = destination(call, AdminArgument.NAME);
        Map<String, String> settings = checkAlteration(call, changes);
        String partitions = String.valueOf(destination.settings().partitions());
        boolean sameCount = partitions.equals(settings.get(DestinationSetting.PARTITIONS.key()))
                && destination.settings().layout().equals(QueueLayout.textIn(settings));
        if (call.link().isInternal()
                && !destination.settings().stream()
                && changes.containsKey(DestinationSetting.PARTITIONS.key())
                && changes.size() == 1
                && (sameCount || !placement.isHere(destination.name()))) {
            announceRepartitioning(call, destination);
        } else if (sameCount || isCountForQueuePartition(call, destination, changes)) {
            fence.cancelChanges(destination);
            Map<String, String> recorded = forLevel(changes);
            String origins = originsOf(call, changes);
            if (!origins.isEmpty()) {
                recorded.put(SettingOrigins.KEY, origins);
            }
            journal.append(journal.write.destinationAltered(destination.id(), recorded));
            rules.warnOfEffects(destination.name());
            if ("false".equals(changes.get(DestinationSetting.PAUSED.key()))
                    || changes.containsKey(DestinationSetting.EXCLUSIVE.key())) {
                journal.whenApplied(() -> destination
                        .subscriptions()
                        .forEach(each -> dispatcher.of(each).signal()));
            }
            journal.doneWhenApplied(call.link(), call.requestId());
        } else if (call.address().given() && destination.settings().stream() && placement.isHome(destination.name())) {
            layouts.widen(destination, changes);
            journal.doneWhenApplied(call.link(), call.requestId());
        } else if (call.link().isInternal() && !destination.settings().stream()) {
            Map<String, String> recorded = layouts.forReplacement(destination, forLevel(changes));
            destination.origins().with(originsOf(call, changes)).putInto(recorded);
            deletions.replace(destination, recorded, announcement(destination), call.link(), call.requestId());
        } else {
            throw new RequestRefused(
                    ErrorCode.IN_USE,
                    destination.name() + " is partitioned across " + partitions
                            + " partitions for as long as it exists; delete and recreate it");
        }
    }

    /** A widening tells the new count to all queue partitions, which report it while the home is offline. */
    private boolean isCountForQueuePartition(AdminCall call, Destination queuePartition, Map<String, String> changes) {
        return call.link().isInternal()
                && queuePartition.settings().stream()
                && !placement.isHome(queuePartition.name())
                && changes.keySet().equals(Set.of(DestinationSetting.PARTITIONS.key()));
    }

    private void announceRepartitioning(AdminCall call, Destination queue) throws RequestRefused {
        Optional<String> ids = fence.immovable(queue);
        if (ids.isPresent()) {
            throw new RequestRefused(ErrorCode.IN_USE, queue.name() + " has " + ids.get());
        }
        fence.announce(call.link().instance(), queue);
        call.link().done(call.requestId());
    }

    void checkDeletion(AdminCall call) throws RequestRefused {
        Destination destination = destination(call, AdminArgument.NAME);
        Optional<String> use = call.request().flag(AdminArgument.FORCE)
                ? deletions.obstacleToForcing(destination)
                : deletions.useOf(destination);
        if (use.isPresent()) {
            throw new RequestRefused(ErrorCode.IN_USE, destination.name() + " has " + use.get());
        }
    }

    void delete(AdminCall call) throws RequestRefused {
        if (call.address().ownTemporary()) {
            deleteNow(call);
            return;
        }
        DestinationName queuePartition = nameIn(call, AdminArgument.NAME);
        if (call.request().flag(AdminArgument.FORCE)) {
            fence.onForcedDeletion(queuePartition);
        } else if (fence.isOpening(queuePartition)) {
            throw new RequestRefused(ErrorCode.IN_USE, queuePartition + " is being opened by a client; try again");
        }
        if (!fence.isOpening(queuePartition)) {
            deleteNow(call);
            return;
        }
        journal.whenApplied(
                () -> { // the queue partition's creation may be appended already
                    try {
                        deleteNow(call);
                    } catch (RequestRefused e) {
                        call.link().failed(call.requestId(), e.code, String.valueOf(e.getMessage()));
                    }
                });
    }

    private void deleteNow(AdminCall call) throws RequestRefused {
        Destination destination = destination(call, AdminArgument.NAME);
        if (call.request().flag(AdminArgument.FORCE) && call.link().early && destination.owner() != 0) {
            destination.abandon();
            journal.appendTemporary(journal.write.destinationDeleted(destination.id()));
            journal.unapplied.anticipate(journal.appendedRecords());
            journal.doneOnceApplied(call.link(), call.requestId());
        } else if (call.request().flag(AdminArgument.FORCE)) {
            Optional<String> needed = deletions.obstacleToForcing(destination);
            if (needed.isPresent()) {
                throw new RequestRefused(ErrorCode.IN_USE, destination.name() + " has " + needed.get());
            }
            journal.append(journal.write.destinationDeleted(destination.id()));
            journal.whenApplied(announcement(destination));
            journal.doneWhenApplied(call.link(), call.requestId());
        } else if (losesUncheckedRecords(call, destination)) {
            throw new RequestRefused(
                    ErrorCode.IN_USE,
                    destination.name() + " has records that may be unread; add --force to delete it anyway");
        } else {
            deletions.delete(destination, announcement(destination), call.link(), call.requestId());
        }
    }

    /** The administration service asks the consumer groups first. A client that comes straight here has not. */
    private boolean losesUncheckedRecords(AdminCall call, Destination stream) {
        return !call.link().isInternal()
                && !call.request().flag(AdminArgument.UNREAD)
                && stream.settings().stream()
                && stream.startOffset() < stream.stableOffset()
                && deletions.useOf(stream).isEmpty();
    }

    private Runnable announcement(Destination deleted) {
        return () -> clients.announceDeleted(deleted.id(), deleted.name());
    }

    private static boolean isOfQueues(AdminVerb verb) {
        return VerbSpec.of(verb).isOfOneQueue() || verb == AdminVerb.QUEUE_LIST;
    }

    /** The queue or stream partition that a request addresses. */
    static DestinationName queuePartitionOf(AdminCall call) {
        return nameIn(call, call.request().spec().destinationArgument().orElse(AdminArgument.NAME));
    }

    private static DestinationName nameIn(AdminCall call, AdminArgument argument) {
        return new DestinationName(
                isOfQueues(call.verb()) ? DestinationName.Kind.QUEUE : DestinationName.Kind.TOPIC,
                call.request().required(argument),
                isAddressed(call, argument) ? call.address().queuePartition() : 0);
    }

    private static boolean isAddressed(AdminCall call, AdminArgument argument) {
        return call.request().spec().destinationArgument().equals(Optional.of(argument));
    }

    /** The queue or topic that an argument names: the temporary one only if there is no other. */
    Destination destination(AdminCall call, AdminArgument argument) throws RequestRefused {
        String name = call.request().required(argument);
        boolean queue = isOfQueues(call.verb());
        DestinationName lasting = nameIn(call, argument);
        DestinationName temporary = new DestinationName(
                queue ? DestinationName.Kind.TEMPORARY_QUEUE : DestinationName.Kind.TEMPORARY_TOPIC, name);
        Destination found = state.destination(lasting);
        found = found == null || call.address().ownTemporary() ? state.destination(temporary) : found;
        if (found == null || (isAddressed(call, argument) && !call.address().matches(found))) {
            throw new RequestRefused(ErrorCode.DESTINATION_UNKNOWN, lasting + " does not exist");
        }
        if (!call.verb().isReadOnly()) {
            found.setIdleCandidate(false);
        }
        return found;
    }

    /** Whose messages a verb acts on: those of the queue that it names, or of the durable subscription. */
    Subscription source(AdminCall call) throws RequestRefused {
        SubscriptionAddress address = call.request().subscription().orElse(null);
        if (address == null) {
            return destination(call, call.request().spec().destinationArgument().orElseThrow())
                    .subscriptions()
                    .get(0);
        }
        Destination topic = state.destination(
                address.topicName().withQueuePartition(call.address().queuePartition()));
        if (topic == null || !call.address().matches(topic)) {
            throw new RequestRefused(ErrorCode.DESTINATION_UNKNOWN, address.topicName() + " does not exist");
        }
        if (!call.verb().isReadOnly() && !Feature.SUBSCRIPTION_VERBS.isAt(journal.level())) {
            throw RequestRefused.invalid(ClusterLevel.required("this command on a subscription", ClusterLevel.L9));
        }
        return NamedSubscriptions.find(state, topic, address);
    }

    ListSource<Destination> list(AdminCall call) {
        boolean queues = isOfQueues(call.verb());
        Consumer<Consumer<Destination>> listed = action -> forEachCandidate(call, each -> {
            boolean hidden = each.name().isInbox() || (each.name().isOutbox() && each.waitingCount() == 0);
            if (!hidden && each.isQueue() == queues) {
                action.accept(each);
            }
        });
        return new ListSource<>(listed, each -> each.name().name(), each -> listRow(call, each))
                .countedBy(each -> each.name().withQueuePartition(0))
                .visiting(each -> each.subscriptions().size());
    }

    private Optional<Map<String, String>> listRow(AdminCall call, Destination destination) {
        if (destination.isDeleted()) {
            return Optional.empty();
        }
        SubscriptionTotals totals = SubscriptionTotals.of(destination.subscriptions(), journal.wallClockMs());
        return Optional.of(
                tables.destination(call.verb(), destination, totals, OldestMessageSearch.NONE, journal.wallClockMs()));
    }

    /** A gateway asks for a single name before sends, so that must not visit all destinations. */
    private void forEachCandidate(AdminCall call, Consumer<Destination> action) {
        String pattern = call.request().text(AdminArgument.PATTERN).orElse("*");
        if (pattern.contains("*")) {
            state.destinations().forEach(action);
            return;
        }
        List<Destination> named = new ArrayList<>();
        for (DestinationName.Kind kind : DestinationName.Kind.values()) {
            for (int queuePartition = 0;
                    queuePartition < QueueLayout.MAX_QUEUE_PARTITIONS && kind.isQueue() == isOfQueues(call.verb());
                    queuePartition++) {
                Destination found = state.destination(new DestinationName(kind, pattern, queuePartition));
                if (found != null) {
                    named.add(found);
                }
            }
        }
        named.forEach(action);
    }

    /** A topic with many subscriptions takes its turn among the lists. */
    void statDestination(String user, AdminCall call, ListQueryQueue listings) throws RequestRefused {
        Destination destination = destination(call, AdminArgument.NAME);
        fence.onRead(call.link().instance(), destination);
        if (destination.subscriptions().size() <= state.tuning().get(Threshold.ITEMS_PER_STEP)) {
            survey(call, destination).step();
        } else {
            listings.add(user, () -> survey(call, destination));
        }
    }

    private SubscriptionSurvey survey(AdminCall call, Destination destination) {
        return new SubscriptionSurvey(destination, journal::wallClockMs, (totals, slowest) -> {
            if (destination.isDeleted()) {
                call.fail(ErrorCode.DESTINATION_UNKNOWN, destination.name() + " does not exist");
                return;
            }
            LongConsumer response = oldestMs -> call.respond(
                    List.of(tables.destination(call.verb(), destination, totals, oldestMs, journal.wallClockMs())));
            new OldestMessageSearch(slowest, port, dispatcher, response).find();
        });
    }
}
