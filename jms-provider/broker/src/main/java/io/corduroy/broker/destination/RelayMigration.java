package io.corduroy.broker.destination;

import io.corduroy.broker.attachment.AttachedClient.LinkSide;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.journal.PartitionContext;
import io.corduroy.broker.port.LeaderTask;
import io.corduroy.broker.port.PartitionEffects;
import io.corduroy.broker.record.SettingOrigins;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.RelayDirection;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.destination.DestinationSetting;
import io.corduroy.protocol.destination.QueueLayout;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.operation.OperationCall;
import io.corduroy.protocol.value.ErrorCode;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends the {@linkplain RelayDirection relays} that a log still has, without losing a message. No client can reach the durable
 * subscriptions on a gathered topic's home, so {@link VirtualTopics} empties each into a {@linkplain #openQueue queue}, as it
 * empties the relays into their outboxes. This class deletes the subscriptions once nothing more can arrive for them.
 *
 * <p>The gathering partition ends its relay first, and the home follows when that outbox is empty. Every step is an ordinary
 * record, so a new leader simply continues.
 */
public final class RelayMigration implements LeaderTask {
    private static final Logger LOG = LoggerFactory.getLogger(RelayMigration.class);
    private static final int POLL_MS = 200;
    private static final int MAX_NAME_LENGTH = 200;
    private static final List<DestinationSetting> INHERITED = List.of(
            DestinationSetting.MAX_DELIVERIES,
            DestinationSetting.REDELIVERY_DELAY,
            DestinationSetting.REDELIVERY_BACKOFF,
            DestinationSetting.REDELIVERY_MAX_DELAY,
            DestinationSetting.REDELIVERY_BLOCKING,
            DestinationSetting.DEAD_LETTER_QUEUE,
            DestinationSetting.DEAD_LETTER_NON_PERSISTENT,
            DestinationSetting.EXPIRY_QUEUE,
            DestinationSetting.DURABILITY);

    private final PartitionState state;
    private final Journal journal;
    private final PartitionEffects shell;
    private final DestinationPlacement placement;

    /** The relays whose other side has said that it is drained, which it then stays. */
    private final Set<Subscription> confirmed = new HashSet<>();

    private final ArrayDeque<Subscription> toAsk = new ArrayDeque<>();

    /** The undecided transactions that had sent to a relayed topic when this leader began, with their topics. */
    private final Map<Long, Set<Destination>> earlier = new TreeMap<>();

    private boolean started;
    private boolean asking;
    private long dueMs;

    public RelayMigration(PartitionContext context, DestinationPlacement placement) {
        this.state = context.state();
        this.journal = context.journal();
        this.shell = context.shell();
        this.placement = placement;
    }

    /**
     * The queue that takes the backlog of a subscription on a topic's home. Its name has no character that a client interprets, and
     * the subscription's number keeps it apart from those that read alike.
     */
    private static DestinationName queueOf(Subscription subscription, DestinationPlacement placement) {
        SubscriptionSpec spec = subscription.spec();
        String wanted = "backlog." + subscription.destination().name().name() + "."
                + (spec.clientId().isEmpty() ? "" : spec.clientId() + ".") + spec.name();
        String name =
                wanted.substring(0, Math.min(wanted.length(), MAX_NAME_LENGTH)).replaceAll("[^A-Za-z0-9._-]", "_");
        return placement.queueHere(name + "-" + subscription.id());
    }

    /** Creates that queue if it is missing. A client would create it with the configured settings, which can drop messages. */
    static DestinationName openQueue(
            Subscription subscription, DestinationPlacement placement, PartitionState state, Journal journal) {
        DestinationName name = queueOf(subscription, placement);
        if (state.destination(name) == null) {
            journal.append(journal.write.destinationCreated(name, 0, settingsFor(subscription)));
        }
        return name;
    }

    /** It treats expired and failed messages as the topic does, has no limits, and follows no rules. */
    private static Map<String, String> settingsFor(Subscription subscription) {
        Map<String, String> settings =
                new TreeMap<>(subscription.destination().settings().toMap());
        settings.keySet()
                .retainAll(INHERITED.stream().map(DestinationSetting::key).toList());
        settings.put(SettingOrigins.KEY, SettingOrigins.ofCreation(Set.copyOf(DestinationSetting.keys())));
        return settings;
    }

    /** Runs after {@link VirtualTopics} has taken what is available. */
    @Override
    public boolean run(Conditions conditions) {
        if (journal.nowMs() < nextDueMs()) {
            return false;
        }
        dueMs = journal.nowMs() + POLL_MS;
        List<Subscription> relays = List.copyOf(state.routes().relays());
        if (!started) {
            started = true;
            earlier.putAll(state.uncommittedSendsTo(topic -> topic.relay() != null));
            relays.forEach(relay -> openQueues(relay.destination()));
        }
        earlier.keySet().removeIf(transaction -> !state.isUndecided(transaction));
        relays.stream().filter(this::mayEnd).forEach(this::end);
        if (!asking) {
            relays.stream().filter(relay -> !confirmed.contains(relay)).forEach(toAsk::add);
            askNext();
        }
        return false;
    }

    @Override
    public long nextDueMs() {
        return state.routes().relays().isEmpty() || shell.forwarder().isEmpty() ? Long.MAX_VALUE : dueMs;
    }

    private void openQueues(Destination topic) {
        for (Subscription each : topic.subscriptions()) {
            if (topic.isRelayHome() && !each.isRelay()) {
                DestinationName queue = openQueue(each, placement, state, journal);
                LOG.warn(
                        "a subscription of release 1 is replaced by a queue: partition={} topic={} subscription={} messages={} queue={}",
                        placement.partition(),
                        topic.name().name(),
                        each.describe(),
                        each.depth(),
                        queue.name());
            }
        }
    }

    private boolean mayEnd(Subscription relay) {
        Destination topic = relay.destination();
        boolean expectsMore =
                topic.scheduledCount() > 0 || earlier.values().stream().anyMatch(topics -> topics.contains(topic));
        if (!topic.isRelayHome()) {
            // The moves of the taken messages precede the deletion in the log.
            return confirmed.contains(relay) || (!expectsMore && relay.untaken().count() == 0);
        }
        return confirmed.contains(relay)
                && !expectsMore
                && topic.subscriptions().stream().allMatch(each -> each.depth() == 0)
                && RelayOutbox.isEmpty(topic, placement, state);
    }

    /** The relay goes last, because it marks the home's other subscriptions. */
    private void end(Subscription relay) {
        Destination topic = relay.destination();
        for (Subscription each : topic.subscriptions()) {
            if (topic.isRelayHome() && each != relay) {
                journal.append(journal.write.subscriptionDeleted(each.id()));
            }
        }
        journal.append(journal.write.subscriptionDeleted(relay.id()));
        LOG.info(
                "the relay for release 1 has ended: partition={} topic={}",
                placement.partition(),
                topic.name().name());
    }

    private void askNext() {
        Subscription relay = toAsk.poll();
        asking = relay != null;
        if (relay == null) {
            return;
        }
        Destination topic = relay.destination();
        shell.forwarder()
                .orElseThrow()
                .call(
                        topic.isRelayHome() ? QueueLayout.GATHERING_PARTITION : shell.partitionOf(topic.name()),
                        OperationCall.RELAY_DRAINED,
                        Map.of(AdminArgument.TOPIC.key(), topic.name().name()),
                        reply -> {
                            if (reply.failure().isEmpty()) {
                                confirmed.add(relay);
                            }
                            askNext();
                        });
    }

    /** Responds to the other side's call, and refuses commands that name a relay; returns whether it has responded. */
    public boolean handle(LinkSide link, ClientFrame.Command command) {
        if (RelayDirection.CLIENT_ID.equals(clientIdIn(command))) {
            link.failed(
                    command.requestId(),
                    ErrorCode.INVALID_ARGUMENT,
                    "the client ID " + RelayDirection.CLIENT_ID + " is reserved for the server; use another");
            return true;
        }
        if (!(command instanceof ClientFrame.Admin call)
                || !link.isInternal()
                || !call.verb().equals(OperationCall.RELAY_DRAINED.key())) {
            return false;
        }
        Destination topic = state.destination(new DestinationName(
                DestinationName.Kind.TOPIC, call.arguments().getOrDefault(AdminArgument.TOPIC.key(), "")));
        if (topic == null || isDrained(topic)) {
            link.done(call.requestId());
        } else {
            link.failed(call.requestId(), ErrorCode.IN_USE, "the relay is still in use");
        }
        return true;
    }

    /** The home needs no more messages, or the gathering partition has no more for it. */
    private boolean isDrained(Destination topic) {
        return placement.isHome(topic.name())
                ? topic.subscriptionCount() == 0
                : topic.relay() == null && RelayOutbox.isEmpty(topic, placement, state);
    }

    private static @Nullable String clientIdIn(ClientFrame.Command command) {
        if (command instanceof ClientFrame.OpenConsumer open) {
            return open.subscription().clientId();
        } else if (command instanceof ClientFrame.Unsubscribe unsubscribe) {
            return unsubscribe.subscription().clientId();
        }
        return command instanceof ClientFrame.Admin admin ? admin.arguments().get(AdminArgument.CLIENT_ID.key()) : null;
    }
}
