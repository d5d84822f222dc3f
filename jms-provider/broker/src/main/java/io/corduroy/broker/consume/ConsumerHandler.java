package io.corduroy.broker.consume;

import io.corduroy.broker.access.AuditLog;
import io.corduroy.broker.access.BindingRules;
import io.corduroy.broker.access.Right;
import io.corduroy.broker.attachment.AttachedClient;
import io.corduroy.broker.attachment.NamedSubscriptions;
import io.corduroy.broker.attachment.RequestRefused;
import io.corduroy.broker.delivery.BrowseOrder;
import io.corduroy.broker.delivery.Consumer;
import io.corduroy.broker.delivery.DelayedOrder;
import io.corduroy.broker.delivery.RedeliveryPolicy;
import io.corduroy.broker.delivery.SessionName;
import io.corduroy.broker.delivery.SubscriptionDelivery;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.record.ReplayRecords;
import io.corduroy.broker.state.OperationState;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.broker.stream.StreamSelectors;
import io.corduroy.protocol.consumer.ConsumerOptions;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame.CloseConsumer;
import io.corduroy.protocol.frame.ClientFrame.OpenConsumer;
import io.corduroy.protocol.frame.ClientFrame.Unsubscribe;
import io.corduroy.protocol.routing.Binding;
import io.corduroy.protocol.routing.TopicPattern;
import io.corduroy.protocol.routing.VirtualQueue;
import io.corduroy.protocol.stream.Streams;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.protocol.value.InvalidArgumentException;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.selector.Selector;
import io.corduroy.selector.SelectorException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Opens and closes consumers, and finds, creates and deletes their subscriptions (3.1, 4.2 and 8.3). */
public final class ConsumerHandler {
    private final PartitionState state;
    private final Journal journal;
    private final SettlementHandler deliveries;

    public ConsumerHandler(PartitionState state, Journal journal, SettlementHandler deliveries) {
        this.state = state;
        this.journal = journal;
        this.deliveries = deliveries;
    }

    /** Deletes a subscription that a consumer replaces, if that takes more than this log partition's next record. */
    public interface Replacement {
        /**
         * Returns whether it has taken over the response.
         *
         * @param deleteHere deletes only the stream partitions on this log partition, and opens the consumer
         * @param onFailed runs instead if the request has failed
         */
        boolean start(Subscription replaced, Runnable deleteHere, Runnable onFailed);

        /** Executes the request again, with all its checks. */
        void repeat();
    }

    public void onOpenConsumer(AttachedClient client, OpenConsumer command, Replacement replacement) {
        try {
            open(client, command, replacement);
        } catch (RequestRefused e) {
            client.link.failed(command.requestId(), e.code, String.valueOf(e.getMessage()));
        } catch (InvalidArgumentException e) {
            client.link.failed(command.requestId(), ErrorCode.INVALID_ARGUMENT, String.valueOf(e.getMessage()));
        }
    }

    private void open(AttachedClient client, OpenConsumer command, Replacement replacement)
            throws RequestRefused, InvalidArgumentException {
        Destination destination = destinationOf(command);
        destination.setIdleCandidate(false);
        SubscriptionSpec spec = command.subscription();
        boolean ofQueue = destination.isQueue();
        boolean browses = command.mode() == OpenConsumer.Mode.BROWSE_RETAINED
                || (command.mode() == OpenConsumer.Mode.BROWSE
                        && (ofQueue
                                || new ConsumerOptions(command.redelivery())
                                        .browsedSubscription()
                                        .isPresent()));
        if (browses && command.credit() >= 0) {
            browse(client, command, destination);
            return;
        }
        if (command.mode().isBrowser() || command.credit() < 0) {
            throw RequestRefused.invalid(
                    "mode " + command.mode() + " with credit " + command.credit() + " is not supported");
        }
        if (client.access.isOthersTemporary(destination)) {
            throw new RequestRefused(
                    ErrorCode.NOT_AUTHORIZED, "temporary " + destination.name() + " belongs to another connection");
        }
        Selector selector = parse(command.selector(), destination);
        requireUnreserved(spec);
        ConsumerOptions options = new ConsumerOptions(command.redelivery());
        boolean extending = options.extendsWildcard();
        boolean reopens = options.reopens() || !command.held().isEmpty();
        RedeliveryPolicy redelivery = parse(options);
        long byteLimit = options.byteLimit();
        if (!options.bindsForReader()) {
            requireSafeBinding(client, spec);
        }
        OptionalLong start = SubscriptionStart.of(command, destination);
        Consumer before = client.consumers.remove(command.consumerId());
        if (before != null) {
            client.stale.put(before.id(), before);
        }
        Consumer consumer = new Consumer(
                client.link,
                command.consumerId(),
                new SessionName(client.instance, command.sessionId()),
                command.mode(),
                ofQueue ? selector : null,
                command.credit(),
                redelivery);
        consumer.limitBytes(byteLimit, options.hasStrictByteLimit());
        List<Subscription> replaced =
                ofQueue || !spec.kind().isDurable() ? List.of() : replacedBy(client, destination, command);
        if (!replaced.isEmpty()) {
            if (reopens) {
                throw new RequestRefused(ErrorCode.DESTINATION_UNKNOWN, describe(spec) + " was replaced meanwhile");
            }
            if (destination.name().queuePartition() == 0 && replace(client, command, consumer, replaced, replacement)) {
                return;
            }
            replaced.forEach(each -> deleteReplaced(client, each));
        }
        Subscription existing = find(client, destination, command, replaced);
        if (extending) {
            requireNothingMissed(destination, existing, command.partition());
        }
        client.consumers.put(consumer.id(), consumer);
        if (existing != null) {
            // A subscription without an owner goes to its first consumer, unless that one may use all of them anyway.
            if (!ofQueue
                    && existing.isDurable()
                    && existing.user().isEmpty()
                    && !client.access.permissions(state).has(Right.MANAGE, destination.name())) {
                recordOwner(client, spec);
            }
            finish(client, command, consumer, existing);
        } else if (!spec.kind().isDurable()) {
            Subscription made =
                    state.transientChanges().subscribe(destination, spec, command.selector(), client.instance);
            state.access().ownTransient(made, client.info.user());
            finish(client, command, consumer, made);
        } else {
            createDurable(client, command, consumer, destination, start);
        }
    }

    private Destination destinationOf(OpenConsumer command) throws RequestRefused {
        Destination destination = state.destination(command.destinationId());
        if (destination == null || destination.isOnlyLayoutOn(command.partition())) {
            throw new RequestRefused(
                    ErrorCode.DESTINATION_UNKNOWN, "destination " + command.destinationId() + " does not exist");
        }
        SubscriptionSpec spec = command.subscription();
        if (state.operations().preparedOn(destination.name()).stream().anyMatch(step -> step.blocksConsumer(spec))) {
            throw new RequestRefused(ErrorCode.IN_USE, destination.name() + OperationState.BLOCKED);
        }
        boolean ofQueue = spec.kind() == SubscriptionSpec.Kind.QUEUE;
        if (ofQueue != destination.isQueue()) {
            throw RequestRefused.invalid(destination.name() + " has no subscription of kind " + spec.kind());
        }
        return destination;
    }

    private static void requireUnreserved(SubscriptionSpec spec) throws RequestRefused {
        if (spec.clientId().equals(Binding.CLIENT_ID)) {
            throw RequestRefused.invalid(
                    "the client ID " + Binding.CLIENT_ID + " is reserved for \"corduroy topic bind\"");
        }
    }

    /** Not NOT_AUTHORIZED: on that, a released consumer of an existing queue would continue without the topic's messages. */
    private void requireSafeBinding(AttachedClient client, SubscriptionSpec spec) throws RequestRefused {
        Optional<String> refusal = VirtualQueue.boundBy(spec)
                .filter(binding -> !client.instance.isInternal()
                        && state.subscriptionsNamed(spec).stream().noneMatch(each -> each.boundQueue() != null))
                .flatMap(binding -> BindingRules.refusalOfSend(state.access().policy(), binding));
        if (refusal.isPresent()) {
            throw new RequestRefused(ErrorCode.SUBSCRIPTION_CONFLICT, refusal.get());
        }
    }

    private void createDurable(
            AttachedClient client,
            OpenConsumer command,
            Consumer consumer,
            Destination destination,
            OptionalLong start) {
        SubscriptionSpec spec = command.subscription();
        ByteBuffer record = journal.write.subscriptionCreated(destination.id(), spec, command.selector());
        journal.append(
                start.isEmpty()
                        ? record
                        : ReplayRecords.subscriptionCreatedAt(Streams.LANE, start.getAsLong(), record));
        recordOwner(client, spec);
        AttachedClient.LinkSide link = client.link;
        journal.whenApplied(() -> {
            Subscription created = state.subscription(spec, destination.name().queuePartition());
            if (created == null || created.destination() != destination || consumer.isClosed()) {
                link.failed(command.requestId(), ErrorCode.SUBSCRIPTION_CONFLICT, describe(spec) + " was changed");
                return;
            }
            if (!client.access.isOwner(created.user())
                    && !client.access.permissions(state).has(Right.MANAGE, destination.name())) {
                link.failed(
                        command.requestId(),
                        ErrorCode.NOT_AUTHORIZED,
                        describe(spec) + " was just created by another user");
                return;
            }
            client.work.atOnce(() -> finish(client, command, consumer, created));
        });
    }

    /** The application may not have meant to lose the backlog. */
    private void deleteReplaced(AttachedClient client, Subscription subscription) {
        AuditLog.record(
                AuditLog.Outcome.ALLOWED,
                client.info.user(),
                "CLIENT " + client.instance,
                "subscription.replace",
                describe(subscription.spec()) + " of "
                        + subscription.destination().name()
                        + " was opened with another topic, selector or noLocal; its "
                        + subscription.untaken().count() + " waiting messages on this partition are deleted");
        delete(subscription);
    }

    private void delete(Subscription subscription) {
        journal.append(journal.write.subscriptionDeleted(subscription.id()));
    }

    /** Returns whether an operation deletes the subscription. The consumer is registered meanwhile, so that it can be closed. */
    private boolean replace(
            AttachedClient client,
            OpenConsumer command,
            Consumer consumer,
            List<Subscription> replaced,
            Replacement replacement) {
        AttachedClient.LinkSide link = client.link;
        Runnable unregister = () -> {
            if (client.consumers.get(consumer.id()) == consumer) {
                client.consumers.remove(consumer.id());
            }
        };
        Runnable deleteHere = () -> {
            List<Subscription> left =
                    replaced.stream().filter(each -> !each.isDeleted()).toList();
            if (left.stream().noneMatch(each -> isActiveElsewhere(client, each))) {
                left.forEach(each -> deleteReplaced(client, each));
            }
            journal.whenApplied(() -> {
                unregister.run();
                if (consumer.isClosed() || client.link != link || !link.isOpen()) {
                    link.failed(
                            command.requestId(), ErrorCode.SUBSCRIPTION_CONFLICT, "the consumer was closed meanwhile");
                } else {
                    replacement.repeat();
                }
            });
        };
        client.consumers.put(consumer.id(), consumer);
        if (replacement.start(replaced.get(0), deleteHere, unregister)) {
            return true;
        }
        unregister.run();
        return false;
    }

    /** Topics wait for the known wildcard subscriptions, so one that was here before a subscription has started without it. */
    private void requireNothingMissed(Destination wildcard, @Nullable Subscription existing, int partition)
            throws RequestRefused {
        Optional<TopicPattern> pattern = TopicPattern.of(wildcard.name());
        boolean late = existing == null
                ? pattern.filter(state.topicHistory()::mayInclude).isPresent()
                : existing.startedLate();
        if (late) {
            throw new RequestRefused(
                    ErrorCode.SUBSCRIPTION_CONFLICT,
                    "the subscriber of " + pattern.orElseThrow() + " reached the added partition " + partition
                            + " late and may have missed messages; subscribe again");
        }
    }

    private void recordOwner(AttachedClient client, SubscriptionSpec spec) {
        if (!client.info.user().isEmpty() && VirtualQueue.boundBy(spec).isEmpty()) {
            journal.append(journal.write.subscriptionOwner(spec.clientId(), spec.name(), client.info.user()));
        }
    }

    /** A browser holds no messages, so it restarts after a reconnect. */
    private void browse(AttachedClient client, OpenConsumer command, Destination destination)
            throws RequestRefused, InvalidArgumentException {
        Selector selector = parse(command.selector(), destination);
        ConsumerOptions options = new ConsumerOptions(command.redelivery());
        Subscription shown = null;
        if (command.mode() == OpenConsumer.Mode.BROWSE) {
            shown = destination.isQueue()
                    ? destination.subscriptions().get(0)
                    : NamedSubscriptions.find(
                            state, destination, options.browsedSubscription().orElseThrow());
        }
        if (options.browsesDelayed() && shown == null) {
            throw RequestRefused.invalid(
                    "delayed messages can be browsed only in a queue or subscription, and not together with retained ones");
        }
        BrowseOrder order = options.browsesDelayed() && shown != null
                ? new DelayedOrder(state.delayed(), shown, options.browsedMessage())
                : BrowseOrder.of(options, destination, shown);
        long byteLimit = options.byteLimit();
        Consumer before = client.consumers.remove(command.consumerId());
        if (before != null) {
            deliveries.onClose(client.work, before, List.of());
        }
        Consumer consumer = new Consumer(
                client.link,
                command.consumerId(),
                new SessionName(client.instance, command.sessionId()),
                command.mode(),
                selector,
                command.credit(),
                RedeliveryPolicy.OF_DESTINATION);
        consumer.limitBytes(byteLimit, options.hasStrictByteLimit());
        client.consumers.put(consumer.id(), consumer);
        client.link.done(command.requestId());
        if (shown != null) {
            deliveries.browse(shown, consumer, order);
        } else {
            deliveries.browse(destination, consumer, order);
        }
    }

    private static @Nullable Selector parse(String text, Destination destination) throws RequestRefused {
        if (text.isEmpty()) {
            return null;
        }
        try {
            Selector selector = Selector.parse(text);
            if (StreamSelectors.usesPosition(selector, destination)) {
                throw new RequestRefused(ErrorCode.INVALID_SELECTOR, StreamSelectors.NO_POSITION);
            }
            return selector;
        } catch (SelectorException e) {
            throw new RequestRefused(ErrorCode.INVALID_SELECTOR, String.valueOf(e.getMessage()));
        }
    }

    private static RedeliveryPolicy parse(ConsumerOptions options) throws RequestRefused {
        try {
            options.checkSeenClaims();
            RedeliveryPolicy policy = RedeliveryPolicy.of(options.redeliverySettings());
            return options.keepsCopies() ? policy.keepingCopies() : options.isOfGateway() ? policy.ofGateway() : policy;
        } catch (InvalidArgumentException e) {
            throw RequestRefused.invalid(String.valueOf(e.getMessage()));
        }
    }

    private void finish(AttachedClient client, OpenConsumer command, Consumer consumer, Subscription subscription) {
        SubscriptionDelivery delivery = deliveries.of(subscription);
        delivery.add(consumer, client.stale.get(consumer.id()));
        register(client, consumer, subscription);
        deliveries.claim(client, consumer, command);
        client.work.then(() -> {
            Consumer before = client.resuming ? null : client.stale.remove(consumer.id());
            if (before != null) {
                deliveries.onClose(client.work, before, List.of()); // what was not claimed was never seen
            }
        });
        client.work.then(() -> consumerLink(consumer).done(command.requestId()));
        client.work.pauseDispatch(delivery);
    }

    /** The next leader waits only for the clients that the log names as consumers of a subscription. */
    private void register(AttachedClient client, Consumer consumer, Subscription subscription) {
        client.isRegistered |=
                subscription.isDurable() && subscription.destination().owner() == 0;
        if (subscription.isDurable()
                && (client.unappliedUnregistrations > 0
                        || state.earlyRegistrations().contains(client.client())
                        || !state.dispatchHistory().mayHold(client.client(), subscription))) {
            consumer.setRegistered(false);
            journal.appendLingering(
                    journal.write.consumerRegistered(
                            subscription.id(), client.client().number()),
                    subscription.destination());
            Long id = (long) subscription.id();
            client.unappliedRegistrations.add(id);
            journal.onceApplied(() -> {
                client.unappliedRegistrations.remove(id);
                consumer.setRegistered(true);
            });
            if (!client.link.early) {
                journal.requestFlush();
            }
        }
    }

    private static AttachedClient.LinkSide consumerLink(Consumer consumer) {
        return (AttachedClient.LinkSide) consumer.link();
    }

    /** The requested subscription, or null if it has to be created. */
    private @Nullable Subscription find(
            AttachedClient client, Destination destination, OpenConsumer command, List<Subscription> replaced)
            throws RequestRefused {
        SubscriptionSpec spec = command.subscription();
        return switch (spec.kind()) {
            case QUEUE -> destination.subscriptions().get(0);
            case UNSHARED -> ofStale(client, command, destination);
            case SHARED -> {
                Subscription before = ofStale(client, command, destination); // it may have lost its name
                if (before != null) {
                    yield before;
                }
                replacedBy(client, destination, command); // only refuses: a non-durable subscription is never replaced
                yield state.subscription(spec, destination.name().queuePartition());
            }
            case UNSHARED_DURABLE, SHARED_DURABLE -> {
                Subscription own = state.subscription(spec, destination.name().queuePartition());
                yield own != null && replaced.contains(own) ? null : own;
            }
        };
    }

    /** A non-durable subscription survives the loss of its consumer's link, but not more. */
    private static @Nullable Subscription ofStale(
            AttachedClient client, OpenConsumer command, Destination destination) {
        Consumer stale = client.stale.get(command.consumerId());
        SubscriptionDelivery delivery = stale == null ? null : stale.delivery();
        if (delivery == null
                || delivery.subscription().isDeleted()
                || delivery.subscription().isEnding()) {
            return null;
        }
        Subscription subscription = delivery.subscription();
        boolean same = subscription.destination() == destination
                && subscription.spec().equals(command.subscription())
                && subscription.selectorText().equals(command.selector());
        return same ? subscription : null;
    }

    /** The subscriptions that the command replaces; refuses it if one of that name is in its way. */
    private List<Subscription> replacedBy(AttachedClient client, Destination destination, OpenConsumer command)
            throws RequestRefused {
        SubscriptionSpec spec = command.subscription();
        List<Subscription> replaced = new ArrayList<>();
        for (Subscription each : state.subscriptionsNamed(spec)) {
            if (isReplaced(each, client, destination, command)) {
                replaced.add(each);
            }
        }
        return replaced;
    }

    /** Another topic or selector on a durable subscription without consumers makes a new one (3.1, 8.3.3). */
    private boolean isReplaced(
            Subscription existing, AttachedClient client, Destination destination, OpenConsumer command)
            throws RequestRefused {
        SubscriptionSpec spec = command.subscription();
        boolean sameTopic = existing.destination()
                .name()
                .withQueuePartition(0)
                .equals(destination.name().withQueuePartition(0));
        boolean active = isActiveElsewhere(client, existing);
        if (existing.spec().kind() != spec.kind()) {
            throw new RequestRefused(
                    ErrorCode.SUBSCRIPTION_CONFLICT,
                    describe(spec) + " exists as " + existing.spec().kind());
        }
        if (active && !spec.kind().isShared() && (!sameTopic || existing.destination() == destination)) {
            throw new RequestRefused(ErrorCode.SUBSCRIPTION_CONFLICT, describe(spec) + " has an active consumer");
        }
        boolean same = sameTopic
                && existing.selectorText().equals(command.selector())
                && existing.spec().noLocal() == spec.noLocal();
        if (same) {
            return false;
        }
        if (active || !existing.isDurable()) {
            throw new RequestRefused(
                    ErrorCode.SUBSCRIPTION_CONFLICT,
                    describe(spec) + " is in use with another topic, selector or noLocal");
        }
        return true;
    }

    /** Ignores the consumers of the client's previous link: the client is about to reopen them, even closed ones. */
    private boolean isActiveElsewhere(AttachedClient client, Subscription subscription) {
        return deliveries.of(subscription).consumers().hasOpenBut(each -> client.stale.get(each.id()) == each);
    }

    private static String describe(SubscriptionSpec spec) {
        String owner = spec.clientId().isEmpty() ? "" : " of client \"" + spec.clientId() + '"';
        return "subscription \"" + spec.name() + '"' + owner;
    }

    public void onCloseConsumer(AttachedClient client, CloseConsumer command) {
        Consumer consumer = client.consumers.get(command.consumerId());
        long before = journal.appendedRecords();
        boolean early = client.link.early && consumer != null && mayCloseEarly(client, consumer);
        if (consumer != null) {
            close(client, consumer, command.kept());
        }
        AttachedClient.LinkSide link = client.link;
        client.work.then(() -> {
            if (early && journal.appendedRecords() == before) {
                journal.unapplied.anticipate(client.lastWork);
                link.done(command.requestId());
            } else {
                journal.doneWhenApplied(link, command.requestId());
            }
        });
    }

    /**
     * The client repeats unconfirmed acknowledgments through the closed consumer. On a named subscription that could conflict
     * with the next one.
     */
    private boolean mayCloseEarly(AttachedClient client, Consumer consumer) {
        SubscriptionDelivery delivery = consumer.delivery();
        boolean named =
                delivery != null && !delivery.subscription().spec().name().isEmpty();
        return !journal.unapplied.isRestructuring() && journal.isApplied(named ? client.lastWork : client.lastReturn);
    }

    private void close(AttachedClient client, Consumer consumer, List<LaneRange> kept) {
        deliveries.onClose(client.work, consumer, kept);
        client.work.then(() -> {
            deliveries.forgetIfDone(client, consumer);
            if (client.consumers.size() >= client.pruneConsumersAt) { // those that were settled after their close
                client.consumers.select(Consumer::isClosed).forEach(each -> deliveries.forgetIfDone(client, each));
                client.pruneConsumersAt = AttachedClient.FIRST_PRUNING + 2 * client.consumers.size();
            }
        });
    }

    public void onUnsubscribe(AttachedClient client, Unsubscribe command) {
        List<Subscription> named = state.subscriptionsNamed(command.subscription()).stream()
                .filter(each -> !each.destination().name().name().equals(command.keptTopic()))
                .toList();
        Subscription subscription = named.isEmpty() ? null : named.get(0);
        boolean active =
                named.stream().anyMatch(each -> deliveries.of(each).consumers().hasOpen());
        if (subscription == null || (!subscription.isDurable() && !active)) { // it ends automatically
            client.link.failed(
                    command.requestId(),
                    ErrorCode.SUBSCRIPTION_UNKNOWN,
                    describe(command.subscription()) + " does not exist");
        } else if (!command.anyKind()
                && subscription.spec().kind() != command.subscription().kind()) {
            client.link.failed(
                    command.requestId(),
                    ErrorCode.SUBSCRIPTION_CONFLICT,
                    describe(command.subscription()) + " exists as "
                            + subscription.spec().kind() + " on "
                            + subscription.destination().name());
        } else if (active) {
            client.link.failed(
                    command.requestId(),
                    ErrorCode.IN_USE,
                    describe(command.subscription()) + " has active consumers on "
                            + subscription.destination().name());
        } else {
            named.forEach(this::delete);
            journal.doneWhenApplied(client.link, command.requestId());
        }
    }
}
