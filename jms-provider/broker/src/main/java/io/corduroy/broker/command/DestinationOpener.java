package io.corduroy.broker.command;

import io.corduroy.broker.access.Right;
import io.corduroy.broker.attachment.AttachedClient;
import io.corduroy.broker.destination.DestinationPlacement;
import io.corduroy.broker.destination.LayoutFence;
import io.corduroy.broker.destination.OutboxMover;
import io.corduroy.broker.destination.TopicGathering;
import io.corduroy.broker.destination.TopicMoves;
import io.corduroy.broker.destination.WildcardTopics;
import io.corduroy.broker.journal.PartitionContext;
import io.corduroy.broker.record.Feature;
import io.corduroy.broker.record.IdleSettings;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.Inboxes;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.DestinationSettings;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.routing.TopicPattern;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.protocol.value.InvalidArgumentException;
import java.util.Map;

/** Opens a destination for a client, and creates it if that is allowed. */
public record DestinationOpener(
        PartitionContext context,
        DestinationPlacement placement,
        LayoutFence fence,
        WildcardTopics wildcards,
        TopicMoves moves) {
    void onOpen(AttachedClient client, ClientFrame.OpenDestination command) {
        DestinationName name = command.destination();
        if (name.name().isEmpty() || name.name().length() > DestinationName.MAX_NAME_LENGTH) {
            client.link.failed(
                    command.requestId(),
                    ErrorCode.INVALID_ARGUMENT,
                    "a destination's name has 1 to " + DestinationName.MAX_NAME_LENGTH + " characters, not "
                            + name.name().length());
            return;
        }
        if (TopicPattern.isWildcardTopic(name)) {
            wildcards.onOpen(client, command);
            return;
        }
        Destination present = context.state().destination(name);
        if (present != null) {
            present.setIdleCandidate(false);
        }
        boolean mayCreate = command.create()
                && context.config().autoCreate()
                && client.access.permissions(context.state()).has(Right.CREATE, name);
        fence.ifCurrent(client.link, command, mayCreate, settings -> open(client, command, settings));
    }

    private void open(AttachedClient client, ClientFrame.OpenDestination command, Map<String, String> settings) {
        DestinationName name = command.destination();
        if (context.state().destination(name) == null) {
            try {
                create(client, command, settings);
            } catch (InvalidArgumentException e) {
                client.link.failed(command.requestId(), ErrorCode.INVALID_ARGUMENT, String.valueOf(e.getMessage()));
                return;
            }
        }
        AttachedClient.LinkSide link = client.link;
        Destination found = context.state().destination(name);
        if (found != null && refusesTaken(client, link, command, found)) {
            return;
        }
        if (link.early
                && found != null
                && !found.isAbandoned()
                && !context.journal().unapplied.isRestructuring()) {
            respond(client, link, command);
        } else if (command.patient()) {
            context.journal().onceApplied(() -> respond(client, link, command));
        } else {
            context.journal().whenApplied(() -> respond(client, link, command));
        }
    }

    private void respond(AttachedClient client, AttachedClient.LinkSide link, ClientFrame.OpenDestination command) {
        DestinationName name = command.destination();
        Destination destination = context.state().destination(name);
        if (destination == null) {
            link.failed(
                    command.requestId(),
                    ErrorCode.DESTINATION_UNKNOWN,
                    name + " does not exist and is not created automatically");
            return;
        }
        Runnable retry = () -> respond(client, link, command);
        if (refusesTaken(client, link, command, destination) || moves.holdsOpen(client, link, destination, retry)) {
            return;
        }
        if (!link.isInternal()) {
            destination.onUsed(context.state().uses());
        }
        destination.setIdleCandidate(false);
        if (IdleSettings.isDeletable(name, destination.settings())) {
            client.knownIds |= 1L << destination.id();
        }
        if (context.state().movableTopics().contains(destination)) {
            client.onLayoutRead(destination.id());
        }
        link.send(new ServerFrame.DestinationOpened(
                context.partition(),
                command.requestId(),
                destination.id(),
                placement.isHome(name) ? destination.settingsForClients() : Map.of()));
    }

    private static boolean refusesTaken(
            AttachedClient client,
            AttachedClient.LinkSide link,
            ClientFrame.OpenDestination command,
            Destination found) {
        boolean taken =
                command.create() && client.access.isOthersTemporary(found) && client.access.mayName(found.name());
        if (taken) {
            link.failed(command.requestId(), ErrorCode.IN_USE, found.name() + " belongs to another connection");
        }
        return taken;
    }

    /** The server also needs the inbox of a deleted subscription, to empty the outboxes that lead there. */
    private void createInbox(AttachedClient client, ClientFrame.OpenDestination command) {
        DestinationName name = command.destination();
        long id = Inboxes.subscriptionIdIn(name);
        Subscription recipient = context.state().subscription(id);
        boolean wanted = recipient == null
                ? client.instance.isInternal()
                : !recipient.destination().isQueue();
        if (command.create()
                && wanted
                && name.equals(placement.inboxOf(id))
                && Feature.SUBSCRIPTION_VERBS.isAt(context.journal().level())) {
            context.journal().creator.createInbox(name);
        }
    }

    private void create(AttachedClient client, ClientFrame.OpenDestination command, Map<String, String> settings)
            throws InvalidArgumentException {
        DestinationName name = command.destination();
        if (name.isInbox()) {
            createInbox(client, command);
            return;
        }
        if (name.isOutbox()) {
            throw new InvalidArgumentException(OutboxMover.RESERVED);
        }
        boolean temporary = name.kind().isTemporary();
        if (!placement.isHome(name)) {
            DestinationSettings ofHome = DestinationSettings.DEFAULTS.with(settings);
            if (!settings.isEmpty() && placement.holds(name, ofHome)) {
                context.journal().creator.createQueuePartition(name, ofHome);
            }
        } else if (command.create() && (temporary || context.config().autoCreate() || client.instance.isInternal())) {
            context.journal()
                    .creator
                    .create(
                            name,
                            temporary ? client.client().number() : 0,
                            TopicGathering.settingsFor(name, Map.of(), context.state(), context.journal()));
        }
    }
}
