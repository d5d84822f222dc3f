package io.corduroy.broker.admin;

import io.corduroy.broker.attachment.RequestRefused;
import io.corduroy.broker.delivery.DeliveryPort;
import io.corduroy.broker.delivery.Dispatcher;
import io.corduroy.broker.destination.DestinationPlacement;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.journal.PartitionContext;
import io.corduroy.broker.lane.LaneProgress;
import io.corduroy.broker.record.ClusterLevel;
import io.corduroy.broker.record.Feature;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.Inboxes;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.broker.stream.StreamSelectors;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.destination.QueueLayout;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.Row;
import io.corduroy.protocol.routing.Binding;
import io.corduroy.protocol.routing.TopicPattern;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.protocol.value.LaneRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Finds, creates, deletes and lists the subscriptions of one partition. */
final class SubscriptionVerbs {
    private final PartitionState state;
    private final Journal journal;
    private final Dispatcher dispatcher;
    private final DeliveryPort port;
    private final AdminTables tables;
    private final DestinationVerbs destinations;
    private final IncrementalTasks chores;
    private final DestinationPlacement placement;

    SubscriptionVerbs(
            PartitionContext context, DestinationParts parts, DestinationVerbs destinations, IncrementalTasks chores) {
        this.chores = chores;
        this.placement = parts.placement();
        this.state = context.state();
        this.journal = context.journal();
        this.dispatcher = parts.dispatcher();
        this.port = parts.port();
        this.tables = parts.tables();
        this.destinations = destinations;
    }

    ListSource<Subscription> list(AdminCall call) {
        String topic = call.request().text(AdminArgument.TOPIC).orElse("");
        Consumer<Consumer<Subscription>> listed = action -> forEachCandidate(call, each -> {
            if (isListed(each, topic, call.address())) {
                action.accept(each);
            }
        });
        return new ListSource<>(listed, each -> each.spec().name(), each -> listRow(call, each))
                .groupedBy(each -> each.destination().name().name())
                .countedBy(each -> each.spec().name().isEmpty() ? each : each.spec());
    }

    private Optional<Map<String, String>> listRow(AdminCall call, Subscription subscription) {
        if (subscription.isDeleted()) {
            return Optional.empty();
        }
        return Optional.of(
                call.address().given() && call.link().isInternal()
                        ? tables.subscriptionToCopy(subscription, journal.wallClockMs())
                        : tables.subscription(
                                call.verb(), subscription, OldestMessageSearch.NONE, journal.wallClockMs()));
    }

    /** A gateway asks for a single name before sends, so that must not visit all subscriptions. */
    private void forEachCandidate(AdminCall call, Consumer<Subscription> action) {
        String pattern = call.request().text(AdminArgument.PATTERN).orElse("*");
        if (pattern.isEmpty() || pattern.contains("*")) {
            state.subscriptions().forEach(action);
        } else {
            state.subscriptionsNamed(pattern).forEach(action);
        }
    }

    ListSource<Subscription> bindings(AdminRequest request) {
        Optional<String> topic = request.text(AdminArgument.TOPIC);
        Optional<String> queue = request.text(AdminArgument.QUEUE);
        Consumer<Consumer<Subscription>> listed = action -> state.subscriptions()
                .forEach(each -> each.binding()
                        .filter(binding -> topic.map(binding.topic()::equals).orElse(true))
                        .filter(binding -> queue.map(binding.queue()::equals).orElse(true))
                        .ifPresent(binding -> action.accept(each)));
        return new ListSource<>(listed, each -> each.spec().name(), SubscriptionVerbs::bindingRow)
                .countedBy(Subscription::spec);
    }

    private static Optional<Map<String, String>> bindingRow(Subscription subscription) {
        return subscription
                .binding()
                .filter(any -> !subscription.isDeleted())
                .map(binding -> new Row(AdminVerb.TOPIC_BINDINGS)
                        .set(AdminColumn.TOPIC, binding.topic())
                        .set(AdminColumn.QUEUE, binding.queue())
                        .set(AdminColumn.SELECTOR, subscription.selectorText())
                        .set(AdminColumn.MESSAGES, subscription.depth()));
    }

    private static boolean isListed(Subscription subscription, String topic, QueuePartitionAddress address) {
        Destination destination = subscription.destination();
        if (destination.isQueue()
                || subscription.isRelay()
                || !(topic.isEmpty() || topic.equals(destination.name().name()))) {
            return false;
        }
        // An unnamed subscription cannot be recognized across stream partitions, so partition 0 stands for it.
        return address.given()
                ? address.matches(destination)
                : !subscription.spec().name().isEmpty() || destination.name().queuePartition() == 0;
    }

    private static SubscriptionSpec spec(AdminCall call) {
        AdminRequest request = call.request();
        return new SubscriptionSpec(
                request.flag(AdminArgument.SHARED)
                        ? SubscriptionSpec.Kind.SHARED_DURABLE
                        : SubscriptionSpec.Kind.UNSHARED_DURABLE,
                request.text(AdminArgument.CLIENT_ID).orElse(""),
                request.required(AdminArgument.SUBSCRIPTION),
                request.flag(AdminArgument.NO_LOCAL));
    }

    /** Returns whether this stream partition has the subscription already; others may still lack it. */
    boolean checkCreation(AdminCall call) throws RequestRefused {
        Destination topic = destinations.destination(call, AdminArgument.TOPIC);
        SubscriptionSpec spec = spec(call);
        if (spec.name().isEmpty()) {
            throw RequestRefused.invalid("a durable subscription requires a name");
        }
        boolean replaces = call.request().flag(AdminArgument.REPLACE);
        if (replaces && Binding.of(call.request()).isEmpty()) {
            throw RequestRefused.invalid(
                    "only a binding can be replaced; the consumers of a subscription depend on its selector");
        }
        String text = call.request().text(AdminArgument.SELECTOR).orElse("");
        for (Subscription each : state.subscriptionsNamed(spec)) {
            boolean same = each.spec().equals(spec)
                    && (replaces || each.selectorText().equals(text))
                    && each.destination().name().name().equals(topic.name().name());
            if (!same || (!call.address().given() && !replaces)) {
                throw new RequestRefused(
                        ErrorCode.SUBSCRIPTION_CONFLICT, "subscription \"" + spec.name() + "\" exists already");
            }
            if (each.destination() == topic && !replaces) {
                return true;
            }
        }
        if (topic.hasMoved()) {
            throw new RequestRefused(
                    ErrorCode.IN_USE, topic.name() + " has just moved to another log partition; try again");
        }
        if (topic.name().kind().isTemporary()) {
            throw RequestRefused.invalid(topic.name() + " is temporary");
        }
        if (StreamSelectors.usesPosition(call.selector(), topic)) {
            throw new RequestRefused(ErrorCode.INVALID_SELECTOR, StreamSelectors.NO_POSITION);
        }
        return false;
    }

    void respondExisting(AdminCall call) {
        call.respond(List.of(Map.of(AdminColumn.SUBSCRIPTION.key(), spec(call).name())));
    }

    boolean exists(AdminCall call) throws RequestRefused {
        Destination topic = destinations.destination(call, AdminArgument.TOPIC);
        Subscription found = state.subscription(spec(call), topic.name().queuePartition());
        return found != null && found.destination() == topic;
    }

    void createSubscription(AdminCall call) throws RequestRefused {
        if (checkCreation(call)) {
            respondExisting(call);
            return;
        }
        Destination topic = destinations.destination(call, AdminArgument.TOPIC);
        SubscriptionSpec spec = spec(call);
        String text = call.request().text(AdminArgument.SELECTOR).orElse("");
        if (exists(call)) { // it is to be replaced. Earlier messages pass by the former selector.
            Subscription binding = subscription(call);
            whenMoved(binding, () -> {
                journal.append(journal.write.selectorChanged(binding.id(), text));
                journal.doneWhenApplied(call.link(), call.requestId());
            });
            return;
        }
        journal.append(journal.write.subscriptionCreated(topic.id(), spec, text));
        if (call.link().isInternal() && !call.address().owner().isEmpty()) {
            journal.append(journal.write.subscriptionOwner(
                    spec.clientId(), spec.name(), call.address().owner()));
        }
        journal.doneWhenApplied(call.link(), call.requestId());
    }

    /** Waits until a binding has passed on the messages that it holds now. */
    void whenMoved(Subscription binding, Runnable then) {
        journal.applyTransient();
        List<BooleanSupplier> waiting = new ArrayList<>();
        for (int lane = 0; lane < LaneRange.LANES; lane++) {
            LaneProgress progress = binding.lane(lane);
            if (progress != null) {
                long end = progress.lane().nextSequence();
                waiting.add(() -> progress.nextAvailable(0) >= 0 && progress.nextAvailable(0) < end);
            }
        }
        chores.add(() -> {
            boolean waits = !binding.isDeleted() && waiting.stream().anyMatch(BooleanSupplier::getAsBoolean);
            if (!waits) {
                journal.whenApplied(then);
            }
            return waits;
        });
    }

    Subscription subscription(AdminCall call) throws RequestRefused {
        Destination topic = destinations.destination(call, AdminArgument.TOPIC);
        SubscriptionSpec spec = spec(call);
        Subscription found = state.subscription(spec, topic.name().queuePartition());
        boolean anyKind =
                call.verb() == AdminVerb.SUBSCRIPTION_STAT && !spec.kind().isShared();
        if (found == null || found.destination() != topic || (found.spec().kind() != spec.kind() && !anyKind)) {
            String hint = found == null || found.destination() != topic
                    ? ""
                    : spec.kind().isShared() ? "; it is unshared: omit --shared" : "; it is shared: add --shared";
            throw new RequestRefused(
                    ErrorCode.SUBSCRIPTION_UNKNOWN,
                    topic.name() + " has no " + (anyKind ? "" : spec.kind().isShared() ? "shared " : "unshared ")
                            + "durable subscription \"" + spec.name() + "\" of client \"" + spec.clientId() + '"'
                            + hint);
        }
        return found;
    }

    void checkDeletion(AdminCall call) throws RequestRefused {
        Subscription found = subscription(call);
        int consumers = dispatcher.of(found).consumers().openCount();
        if (consumers > 0 && !call.request().flag(AdminArgument.FORCE)) {
            throw new RequestRefused(
                    ErrorCode.IN_USE,
                    "subscription \"" + found.spec().name() + "\" has " + consumers + " active consumers on "
                            + found.destination().name());
        }
    }

    void deleteSubscription(AdminCall call) throws RequestRefused {
        checkDeletion(call);
        journal.append(journal.write.subscriptionDeleted(subscription(call).id()));
        journal.doneWhenApplied(call.link(), call.requestId());
    }

    void statSubscription(AdminCall call) throws RequestRefused {
        Subscription found = subscription(call);
        new OldestMessageSearch(
                        List.of(found),
                        port,
                        dispatcher,
                        oldest -> call.respond(List.of(withInbox(
                                found, tables.subscription(call.verb(), found, oldest, journal.wallClockMs())))))
                .find();
    }

    /** A wildcard subscription takes its messages on the partition where its topics are gathered, which keeps them in order. */
    private Row withInbox(Subscription subscription, Row row) {
        Optional<String> obstacle = Feature.SUBSCRIPTION_VERBS.isAt(journal.level())
                ? Inboxes.obstacleTo(subscription)
                : Optional.of(ClusterLevel.required("a delivery to it", ClusterLevel.L9));
        boolean here = !TopicPattern.isWildcardTopic(subscription.destination().name())
                || placement.partition() == QueueLayout.GATHERING_PARTITION;
        return obstacle.isPresent() || !here
                ? row.set(AdminColumn.DETAIL, obstacle.orElse(""))
                : row.set(
                        AdminColumn.INBOX, placement.inboxOf(subscription.id()).name());
    }

    /** Changes the settings of a subscription, which its inbox stores. */
    void alterInbox(AdminCall call, Map<String, String> changes) throws RequestRefused {
        Subscription subscription = destinations.source(call);
        if (subscription.inbox() == null) {
            journal.creator.createInbox(placement.inboxOf(subscription.id()));
        }
        journal.whenApplied(() -> {
            Destination inbox = subscription.inbox();
            if (inbox == null || subscription.isDeleted()) {
                call.fail(ErrorCode.SUBSCRIPTION_UNKNOWN, "the subscription was deleted");
                return;
            }
            journal.append(journal.write.destinationAltered(inbox.id(), changes));
            journal.whenApplied(() -> {
                if (!subscription.isDeleted()) {
                    dispatcher.of(subscription).signal();
                }
                call.link().done(call.requestId());
            });
        });
    }
}
