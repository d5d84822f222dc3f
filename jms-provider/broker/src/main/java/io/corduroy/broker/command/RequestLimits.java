package io.corduroy.broker.command;

import io.corduroy.broker.attachment.AttachedClient;
import io.corduroy.broker.connection.AttachedClients;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.journal.PartitionContext;
import io.corduroy.broker.limit.MemoryLimits;
import io.corduroy.broker.state.HeapFootprint;
import io.corduroy.broker.state.HeapFootprint.Usage;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame;
import org.jspecify.annotations.Nullable;

/** Applies the {@link MemoryLimits}, and a low disk reserve, to the commands that create destinations, subscriptions, sessions, producers and consumers. */
public final class RequestLimits {
    /** A lane counts the subscriptions that need a message in 15 bits. */
    static final int MAX_SUBSCRIPTIONS_PER_TOPIC = 32_000;

    private static final int ENDPOINT_BYTES = 800;
    private static final int REGISTRATION_BYTES = 48;

    /** A session that neither sends nor consumes, or a suspended XA branch, with its transaction. */
    private static final int EXTRA_BYTES = 2_048;

    private static final int FREE_EXTRA_SESSIONS = 16;

    private static final String RESERVE_LOW = "the disk of the broker is full, and the rest of its reserve is kept for"
            + " consuming and deleting: consume messages, free space, or add a disk";

    public final MemoryLimits memory;
    private final boolean autoCreate;
    private final PartitionState state;
    private final Journal journal;
    private final AttachedClients clients;
    private final RangeLimit ranges;
    private int subscriptionsThisTurn;
    private int unappliedSubscriptions;

    public RequestLimits(PartitionContext context, AttachedClients clients) {
        this.autoCreate = context.config().autoCreate();
        this.state = context.state();
        this.journal = context.journal();
        this.clients = clients;
        this.ranges = new RangeLimit(state, context.config().memoryBytes());
        this.memory = new MemoryLimits(
                context.partition(), context.config().memoryBytes(), state, this::sessions, journal::nowMs);
    }

    /** Returns why a command is refused, or null after charging it. */
    @Nullable
    String admit(AttachedClient client, ClientFrame.Command command) {
        if (client.instance.isInternal() && !(command instanceof ClientFrame.Admin)) {
            return null; // it moves messages that were admitted before
        }
        String tooMany = ranges.refusal(client, command);
        if (tooMany != null) {
            return tooMany;
        }
        int extras = extrasBefore(client, command);
        if (extras > 0) {

            return unlessResuming(client, memory.admitEndpoint(EXTRA_BYTES, extras));
        }
        if (command instanceof ClientFrame.OpenDestination open) {
            return admitDestination(open);
        }
        if (command instanceof ClientFrame.OpenProducer open && client.client().producer(open.sessionId()) == null) {
            return unlessResuming(
                    client,
                    journal.isReserveLow() ? RESERVE_LOW : memory.admitEndpoint(ENDPOINT_BYTES, openCount(client)));
        }
        if (command instanceof ClientFrame.OpenConsumer open) {
            return admitConsumer(client, open);
        }
        return command instanceof ClientFrame.Admin admin ? admitAdmin(admin) : null;
    }

    /**
     * If a transactional command may add a session or branch that no producer or consumer accounts for, returns the
     * number of existing ones. Otherwise 0.
     */
    private static int extrasBefore(AttachedClient client, ClientFrame.Command command) {
        if (command instanceof ClientFrame.Acknowledge acknowledge) {
            return acknowledge.transaction() == 0
                    ? 0
                    : extrasBefore(client, acknowledge.sessionId(), acknowledge.transaction());
        } else if (command instanceof ClientFrame.Commit commit) {
            return extrasBefore(client, commit.sessionId(), 0);
        } else if (command instanceof ClientFrame.Rollback rollback) {
            return extrasBefore(client, rollback.sessionId(), 0);
        } else if (command instanceof ClientFrame.Prepare prepare) {
            return extrasBefore(client, prepare.sessionId(), prepare.transaction());
        }
        return command instanceof ClientFrame.PrepareBranch prepare
                ? extrasBefore(client, prepare.sessionId(), prepare.transaction())
                : 0;
    }

    /** @param begun the transaction that the command begins unless it is known; 0 for none */
    private static int extrasBefore(AttachedClient client, int sessionId, long begun) {
        AttachedClient.SessionSide session = client.sessions.get(sessionId);
        if (session == null) {
            return Math.max(0, extraSessions(client) - FREE_EXTRA_SESSIONS);
        }
        boolean known = begun == 0
                || session.ofBranches.get(begun) != null
                || (session.draft != null && session.draft.number == begun);
        return known ? 0 : session.ofBranches.size();
    }

    private static int extraSessions(AttachedClient client) {
        int producers = client.client == null ? 0 : client.client.producerCount();
        return Math.max(0, client.sessions.size() - client.consumers.size() - producers);
    }

    /** What a client had open before a reconnect or failover is exempt from the limits. */
    private static @Nullable String unlessResuming(AttachedClient client, @Nullable String refusal) {
        return client.resuming && client.reattached ? null : refusal;
    }

    private @Nullable String admitDestination(ClientFrame.OpenDestination command) {
        DestinationName name = command.destination();
        boolean temporary = name.kind().isTemporary();
        boolean queuePartition = !command.settings().isEmpty();
        boolean creates =
                state.destination(name) == null && (queuePartition || (command.create() && (temporary || autoCreate)));
        return creates ? admitCreation(HeapFootprint.destinationBytes(name.name()), temporary || queuePartition) : null;
    }

    private @Nullable String admitCreation(long bytes, boolean mayUseReserve) {
        return journal.isReserveLow() ? RESERVE_LOW : memory.admitDestination(bytes, mayUseReserve);
    }

    private @Nullable String admitConsumer(AttachedClient client, ClientFrame.OpenConsumer command) {
        if (client.stale.get(command.consumerId()) != null) {
            return null; // it replaces itself
        }
        SubscriptionSpec spec = command.subscription();
        String refusal = memory.admitEndpoint(
                ENDPOINT_BYTES + HeapFootprint.selectorBytes(command.selector()), openCount(client));
        Destination topic = state.destination(command.destinationId());
        boolean subscribes = spec.kind() != SubscriptionSpec.Kind.QUEUE
                && !command.mode().isBrowser()
                && state.subscription(spec, topic == null ? 0 : topic.name().queuePartition()) == null;
        if (refusal == null && subscribes) {
            refusal = admitCreation(
                    HeapFootprint.subscriptionBytes(spec, command.selector()),
                    !spec.kind().isDurable());
        }
        refusal = unlessResuming(client, refusal);
        return refusal == null && subscribes ? admitSubscriber(topic) : refusal;
    }

    private @Nullable String admitAdmin(ClientFrame.Admin command) {
        String verb = command.verb();
        boolean subscribes = verb.equals(AdminVerb.SUBSCRIPTION_CREATE.key());
        if (!subscribes && !verb.equals(AdminVerb.QUEUE_CREATE.key()) && !verb.equals(AdminVerb.TOPIC_CREATE.key())) {
            return null;
        }
        long bytes = HeapFootprint.destinationBytes(argument(command, AdminArgument.NAME))
                + HeapFootprint.selectorBytes(argument(command, AdminArgument.SELECTOR));
        String refusal = admitCreation(bytes, true);
        if (refusal != null || !subscribes) {
            return refusal;
        }
        return admitSubscriber(state.destination(
                new DestinationName(DestinationName.Kind.TOPIC, argument(command, AdminArgument.TOPIC))));
    }

    private static String argument(ClientFrame.Admin command, AdminArgument argument) {
        return command.arguments().getOrDefault(argument.key(), "");
    }

    private @Nullable String admitSubscriber(@Nullable Destination topic) {
        if (topic != null && topic.subscriptions().size() + unappliedSubscriptions >= MAX_SUBSCRIPTIONS_PER_TOPIC) {
            return topic.name() + " has reached the limit of " + MAX_SUBSCRIPTIONS_PER_TOPIC
                    + " subscriptions; delete unused ones, or use several topics";
        }
        subscriptionsThisTurn++;
        unappliedSubscriptions++;
        return null;
    }

    private int openCount(AttachedClient client) {
        return Math.max(client.consumers.size(), state.dispatchHistory().registrationCount(client.client()))
                + client.client().producerCount()
                + extraSessions(client);
    }

    private Usage sessions() {
        Usage usage = new Usage();
        state.clients().forEach(durable -> {
            usage.add((long) ENDPOINT_BYTES * durable.producerCount()
                    + durable.gapBytes()
                    + (long) REGISTRATION_BYTES * state.dispatchHistory().registrationCount(durable));
            AttachedClient client = clients.find(durable.instance());
            if (client != null) {
                usage.add((long) EXTRA_BYTES * extraSessions(client));
                client.sessions.forEach(session -> usage.add((long) EXTRA_BYTES * session.ofBranches.size()));
                client.consumers.forEach(
                        consumer -> usage.add(ENDPOINT_BYTES + HeapFootprint.selectorBytes(consumer.selectorText())));
            }
        });
        return usage;
    }

    /** Everything admitted so far is appended. */
    public void onTurnEnd() {
        memory.onTurnEnd(journal::onceApplied);
        int count = subscriptionsThisTurn;
        if (count > 0) {
            subscriptionsThisTurn = 0;
            journal.onceApplied(() -> unappliedSubscriptions -= count);
        }
    }
}
