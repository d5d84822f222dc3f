package io.corduroy.broker.command;

import io.corduroy.broker.access.Permissions;
import io.corduroy.broker.access.Right;
import io.corduroy.broker.attachment.AttachedClient;
import io.corduroy.broker.delivery.Browser;
import io.corduroy.broker.delivery.Consumer;
import io.corduroy.broker.delivery.SubscriptionDelivery;
import io.corduroy.broker.destination.DestinationPlacement;
import io.corduroy.broker.port.PartitionSettings;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.broker.transaction.XABranches;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.DestinationSettings;
import io.corduroy.protocol.destination.QueueLayout;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.routing.TopicPattern;
import io.corduroy.protocol.routing.VirtualQueue;
import io.corduroy.protocol.value.BranchId;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The rights that each client command requires. A command without a rule requires the admin right. */
public record FrameRules(
        PartitionSettings config, PartitionState state, DestinationPlacement placement, XABranches branches) {
    private static final Map<Class<?>, Rule<ClientFrame.Command>> RULES = new HashMap<>();

    static {
        rule(ClientFrame.OpenDestination.class, FrameRules::openDestination);
        rule(
                ClientFrame.GatherTopics.class,
                (rules, client, frame) -> rules.user(client).denial(Right.CONSUME, frame.wildcard()));
        rule(ClientFrame.OpenConsumer.class, FrameRules::openConsumer);
        rule(ClientFrame.Read.class, (rules, client, frame) -> rules.denialToRead(client, frame.destinationId()));
        rule(ClientFrame.FindOffset.class, (rules, client, frame) -> rules.denialToSee(client, frame.destinationId()));
        rule(ClientFrame.SendChunk.class, (rules, client, chunk) -> rules.sendChunk(client));
        rule(
                ClientFrame.Unsubscribe.class,
                (rules, client, frame) -> rules.subscription(client, rules.state.subscription(frame.subscription())));
        rule(ClientFrame.PrepareBranch.class, (rules, client, frame) -> rules.branch(client, frame.branch()));
        rule(ClientFrame.DecideBranch.class, (rules, client, frame) -> rules.branch(client, frame.branch()));
        rule(ClientFrame.ForgetBranch.class, (rules, client, frame) -> rules.branch(client, frame.branch()));

        // Checked by SendChecks after deduplication: a repeated send that is already stored must be confirmed.
        allow(ClientFrame.Send.class);
        allow(ClientFrame.SendRun.class);
        allow(ClientFrame.Append.class);
        // This reveals nothing: RoomCheckHandler reports room to every user who may not send.
        allow(ClientFrame.CheckRoom.class);
        // Checked by the group coordinator, with GroupRules.
        allow(ClientFrame.GroupCall.class);
        // Checked by KafkaTransactions, with TransactionalIdRules.
        allow(ClientFrame.TransactionCall.class);
        // Checked by AdminAccess with VerbRules.
        allow(ClientFrame.Admin.class);
        // Filtered by XABranches.
        allow(ClientFrame.RecoverBranches.class);

        // These reach only the connection's own sessions, and consumers that are still permitted.
        allow(ClientFrame.Attach.class);
        allow(ClientFrame.Resumed.class);
        allow(ClientFrame.OpenProducer.class);
        allow(ClientFrame.AwaitRoom.class);
        allow(ClientFrame.ExceedLimit.class);
        allow(ClientFrame.RoutesForgotten.class);
        allow(ClientFrame.Credit.class);
        allow(ClientFrame.Processing.class);
        allow(ClientFrame.Suspend.class);
        allow(ClientFrame.Drain.class);
        allow(ClientFrame.CloseConsumer.class);
        allow(ClientFrame.CloseSession.class);
        allow(ClientFrame.Receipt.class);
        allow(ClientFrame.Acknowledge.class);
        allow(ClientFrame.Release.class);
        allow(ClientFrame.FetchChunk.class);
        allow(ClientFrame.Commit.class);
        allow(ClientFrame.Rollback.class);
        allow(ClientFrame.Prepare.class);
    }

    private interface Rule<T> {
        Optional<String> denial(FrameRules rules, AttachedClient client, T command);
    }

    private static <T extends ClientFrame.Command> void rule(Class<T> type, Rule<T> rule) {
        RULES.put(type, (rules, client, command) -> rule.denial(rules, client, type.cast(command)));
    }

    private static void allow(Class<? extends ClientFrame.Command> type) {
        RULES.put(type, (rules, client, command) -> Optional.empty());
    }

    public static boolean covers(Class<?> type) {
        return RULES.containsKey(type);
    }

    /** Why a command is denied; empty if it is permitted. */
    Optional<String> denial(AttachedClient client, ClientFrame.Command command) {
        Permissions user = user(client);
        if (user.has(Right.ADMIN)) {
            return Optional.empty();
        }
        Rule<ClientFrame.Command> rule = RULES.get(command.getClass());
        return rule == null ? user.denial(Right.ADMIN) : rule.denial(this, client, command);
    }

    /** Why an existing consumer may not continue. */
    Optional<String> denialToContinue(AttachedClient client, Consumer consumer) {
        Browser browser = consumer.browser();
        SubscriptionDelivery delivery = consumer.delivery();
        if (delivery == null) {
            return browser == null ? Optional.empty() : read(client, Right.BROWSE, browser.destination());
        }
        Destination destination = delivery.subscription().destination();
        DestinationSettings settings = destination.settings();
        return read(client, Right.CONSUME, destination)
                .or(() -> subscription(client, delivery.subscription()))
                .or(() -> targets(client, consumer.redelivery().over(settings).toMap(), settings));
    }

    /** Why a client may not read a stream by offset. Reading removes nothing, so either right is enough. */
    public Optional<String> denialToRead(AttachedClient client, int destinationId) {
        Destination stream = state.destination(destinationId);
        return stream == null || user(client).has(Right.BROWSE, stream.name())
                ? Optional.empty()
                : read(client, Right.CONSUME, stream);
    }

    private Optional<String> denialToSee(AttachedClient client, int destinationId) {
        Destination stream = state.destination(destinationId);
        return stream == null || client.access.owns(stream)
                ? Optional.empty()
                : user(client).denialToSee(stream.name());
    }

    private Permissions user(AttachedClient client) {
        return client.access.permissions(state);
    }

    private Optional<String> openDestination(AttachedClient client, ClientFrame.OpenDestination command) {
        DestinationName name = command.destination();
        if (TopicPattern.isWildcardTopic(name)) {
            return user(client).denial(Right.CONSUME, name);
        }
        if (name.isInbox()) {
            return client.access.inboxDenial(state, name);
        }
        Destination existing = state.destination(name);
        if (existing != null) {
            return client.access.owns(existing)
                    ? Optional.empty()
                    : user(client).denialToSee(name);
        }
        if (!command.settings().isEmpty() && !placement.isHome(name)) {
            return queuePartition(client, name, command.settings());
        }
        boolean temporary = name.kind().isTemporary();
        if (command.create() && temporary && !client.access.mayName(name)) {
            return user(client).deny("the name of a temporary destination must start with the connection's ID");
        }
        if (command.create()
                && temporary
                && !client.access.isOwner(state.access().temporaryOwners().of(name))) {
            return user(client).deny("the name of " + name + " belongs to a connection of another user");
        }
        return command.create() && (temporary || config.autoCreate())
                ? user(client).denial(Right.CREATE, name)
                : user(client).denialToSee(name);
    }

    /** The client supplies a queue partition's settings, so any but the configured ones count as its choice. */
    private Optional<String> queuePartition(AttachedClient client, DestinationName name, Map<String, String> settings) {
        if (!QueueLayout.idIn(QueueLayout.textIn(settings)).isEmpty()) {
            return user(client).denialToSee(name); // LayoutFence takes the settings from the home
        }
        if (name.kind() != DestinationName.Kind.QUEUE) {
            return user(client).deny("only queues can be partitioned");
        }
        DestinationSettings configured = config.newDestinations().apply(name);
        Map<String, String> effective = DestinationSettings.DEFAULTS.toMap();
        effective.putAll(settings); // defaults may be omitted
        if (configured.partitions() > 1 && configured.toMap().equals(effective)) {
            return user(client).denialToSee(name);
        }
        return user(client).denial(Right.CREATE, name).or(() -> targets(client, settings, configured));
    }

    private Optional<String> openConsumer(AttachedClient client, ClientFrame.OpenConsumer command) {
        Destination destination = state.destination(command.destinationId());
        if (destination == null) {
            return Optional.empty(); // fails as unknown
        }
        if (command.mode().isBrowser()) {
            return read(client, Right.BROWSE, destination);
        }
        return read(client, Right.CONSUME, destination)
                .or(() -> subscription(client, state.subscription(command.subscription())))
                .or(() -> binding(client, command.subscription()))
                .or(() -> targets(client, command.redelivery(), destination.settings()));
    }

    /** A binding has no owner: it belongs to the consumers of its queue. */
    private Optional<String> binding(AttachedClient client, SubscriptionSpec subscription) {
        return VirtualQueue.boundBy(subscription).flatMap(bound -> user(client).denial(Right.CONSUME, bound.queue()));
    }

    private Optional<String> read(AttachedClient client, Right right, Destination destination) {
        if (client.access.owns(destination) || user(client).has(right, destination.name())) {
            return Optional.empty();
        }
        return destination.name().kind().isTemporary()
                ? user(client).deny("temporary " + destination.name() + " belongs to another connection")
                : user(client).denial(right, destination.name());
    }

    private Optional<String> targets(AttachedClient client, Map<String, String> chosen, DestinationSettings given) {
        Map<String, String> changed = new LinkedHashMap<>(chosen);
        given.toMap().forEach(changed::remove);
        return user(client).denialOfTargets(changed);
    }

    /** Using, replacing or deleting an existing subscription, which may be on another topic than the command names. */
    private Optional<String> subscription(AttachedClient client, @Nullable Subscription existing) {
        if (existing == null
                || user(client).has(Right.MANAGE, existing.destination().name())) {
            return Optional.empty();
        }
        if (existing.binding().isPresent()) {
            return user(client).denial(Right.MANAGE, existing.destination().name());
        }
        return client.access.isOwner(existing.user())
                ? read(client, Right.CONSUME, existing.destination()).or(() -> binding(client, existing.spec()))
                : user(client).deny("subscription \"" + existing.spec().name() + "\" belongs to another user");
    }

    /**
     * A chunk names no destination; the send that completes the message does. The creator may send to a temporary one.
     */
    private Optional<String> sendChunk(AttachedClient client) {
        return user(client).has(Right.CREATE) ? Optional.empty() : user(client).denial(Right.SEND);
    }

    private Optional<String> branch(AttachedClient client, BranchId branch) {
        return client.access.mayDecide(state, branches.ownerOf(branch))
                ? Optional.empty()
                : user(client).deny("XA branch " + branch + " belongs to another user; the recover right is required");
    }
}
