package io.corduroy.broker.destination;

import io.corduroy.broker.attachment.AttachedClient;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.port.LeaderTask;
import io.corduroy.broker.port.PartitionEffects;
import io.corduroy.broker.record.ClusterLevel;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.DestinationSetting;
import io.corduroy.protocol.destination.QueueLayout;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.protocol.value.ErrorCode;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps clients from using a destination's former layout.
 *
 * <p>A change of the partition count announces itself, deletes the empty queue partitions and replaces the home. A
 * queue partition is created only after the home has confirmed the client's count. If the confirmation precedes the
 * announcement, the change finds that partition; if it follows, it cancels the change; after the replacement it fails.
 * Reading the home announces a deletion, as every client reads it first. This state is transient: a new leader rejects
 * the change.
 */
public final class LayoutFence implements LeaderTask {
    /** Sends to an unknown ID are rejected, which makes a client resolve the queue again. */
    private static final int UNKNOWN_ID = Integer.MAX_VALUE;

    private static final int RETRY_MS = 500;
    private static final int MAX_OPENING = 10_000;
    private static final int MAX_ANNOUNCED = 1_024;

    private final PartitionState state;
    private final Journal journal;
    private final DestinationPlacement placement;
    private final PartitionEffects shell;
    private final Set<Opening> openings = new LinkedHashSet<>();
    /** Announced repartitionings. Each has its own client. */
    private final Set<Reader> announced = new LinkedHashSet<>();

    /** The clients that have read a home since it last confirmed a queue partition. */
    private final Set<Reader> readers = new LinkedHashSet<>();

    private record Reader(ClientInstanceId client, int destinationId) {}

    private static final class Opening {
        final AttachedClient.LinkSide link;
        final ClientFrame.OpenDestination command;
        final boolean createsHome;
        final Consumer<Map<String, String>> open;
        Optional<Map<String, String>> ofHome = Optional.empty();

        @Nullable
        Destination queuePartitionWhenAsked;

        boolean overtaken;
        long dueMs;

        Opening(
                AttachedClient.LinkSide link,
                ClientFrame.OpenDestination command,
                boolean createsHome,
                Consumer<Map<String, String>> open) {
            this.link = link;
            this.command = command;
            this.createsHome = createsHome;
            this.open = open;
        }
    }

    public LayoutFence(PartitionState state, Journal journal, DestinationPlacement placement, PartitionEffects shell) {
        this.state = state;
        this.journal = journal;
        this.placement = placement;
        this.shell = shell;
    }

    /**
     * Calls {@code open} with the settings for a missing queue partition, unless the client's layout is outdated.
     *
     * @param mayCreate whether the client may create the destination automatically
     */
    public void ifCurrent(
            AttachedClient.LinkSide link,
            ClientFrame.OpenDestination command,
            boolean mayCreate,
            Consumer<Map<String, String>> open) {
        if (!needsConfirmation(command)) {
            Destination opened = state.destination(command.destination());
            if (opened != null && shell.forwarder().isEmpty()) {
                cancelDeletions(opened); // the client may create a queue partition without a confirmation
            }
            open.accept(command.settings());
        } else if (openings.size() >= MAX_OPENING) {
            link.failed(
                    command.requestId(),
                    ErrorCode.RESOURCE_EXHAUSTED,
                    "too many partitioned queues are being opened; try again");
        } else {
            // After the restart of an in-memory broker, a client may reach a queue partition before the home.
            boolean createsHome = mayCreate && (isGathered(command) || hasConfiguredLayout(command));
            openings.add(new Opening(link, command, createsHome, open));
            shell.continueSoon();
        }
    }

    private static boolean isGathered(ClientFrame.OpenDestination command) {
        return command.destination().kind() == DestinationName.Kind.TOPIC
                && QueueLayout.textIn(command.settings()).equals(QueueLayout.OF_GATHERED.text());
    }

    private boolean hasConfiguredLayout(ClientFrame.OpenDestination command) {
        return idOf(command.settings()).isEmpty()
                && isSameLayout(
                        journal.settings.configured(command.destination()).toMap(), command.settings());
    }

    private boolean needsConfirmation(ClientFrame.OpenDestination command) {
        if (command.settings().isEmpty() || placement.isHome(command.destination())) {
            return false;
        }
        Destination queuePartition = state.destination(command.destination());
        return (queuePartition == null
                        || !isSameLayout(queuePartition.settings().toMap(), command.settings()))
                && shell.forwarder().isPresent();
    }

    /** An explicit layout keeps its ID when it is widened. */
    private static boolean isSameLayout(Map<String, String> one, Map<String, String> other) {
        String count = DestinationSetting.PARTITIONS.key();
        return idOf(one).equals(idOf(other))
                && (!idOf(one).isEmpty() || one.getOrDefault(count, "1").equals(other.getOrDefault(count, "1")));
    }

    private static String idOf(Map<String, String> settings) {
        return QueueLayout.idIn(QueueLayout.textIn(settings));
    }

    /** Continues the openings that are due. */
    @Override
    public boolean run(Conditions conditions) {
        if (openings.isEmpty()) {
            return false;
        }
        for (Opening each : List.copyOf(openings)) {
            if (journal.nowMs() >= each.dueMs) {
                each.dueMs = Long.MAX_VALUE;
                advance(each);
            }
        }
        return false;
    }

    private void advance(Opening opening) {
        ClientFrame.OpenDestination command = opening.command;
        Destination queuePartition = state.destination(command.destination());
        if (!opening.link.isOpen()) {
            openings.remove(opening);
            return;
        }
        if (opening.ofHome.isEmpty() || opening.overtaken || queuePartition != opening.queuePartitionWhenAsked) {
            opening.queuePartitionWhenAsked = queuePartition;
            opening.overtaken = false;
            askHome(opening);
            return;
        }
        Map<String, String> settings = opening.ofHome.get();
        if (settings.isEmpty() || !isSameLayout(settings, command.settings())) {
            openings.remove(opening);
            opening.link.send(
                    new ServerFrame.DestinationOpened(command.partition(), command.requestId(), UNKNOWN_ID, Map.of()));
            return;
        }
        boolean leftover = queuePartition != null && needsConfirmation(command);
        if (queuePartition != null && leftover && queuePartition.hasLayout()) {
            journal.append(
                    journal.write.destinationDeleted(queuePartition.id())); // left over from a deletion with --force
            journal.whenApplied(() -> resume(opening, 0));
            return;
        }
        if (queuePartition != null && leftover) {
            // It may hold messages that were confirmed after its queue was deleted; the successor takes them over.
            if (ClusterLevel.problemOf(settings, journal.level()).isPresent()) {
                resume(opening, journal.nowMs() + RETRY_MS); // the home has recorded a new level first
                return;
            }
            journal.append(journal.write.destinationAltered(queuePartition.id(), settings));
        }
        opening.open.accept(settings);
        journal.whenApplied(() -> openings.remove(opening));
    }

    private void askHome(Opening opening) {
        DestinationName name = opening.command.destination().withQueuePartition(0);
        Consumer<Optional<Map<String, String>>> responded = settings -> {
            opening.ofHome = settings;
            resume(opening, settings.isEmpty() ? journal.nowMs() + RETRY_MS : 0);
        };
        if (!placement.isHere(name)) {
            shell.forwarder()
                    .orElseThrow()
                    .confirmLayout(name, opening.command.partition(), opening.createsHome, responded);
            return;
        }
        Optional.ofNullable(state.destination(name)).ifPresent(this::cancelChanges);
        journal.whenApplied(() -> {
            Destination home = state.destination(name);
            responded.accept(
                    Optional.of(home == null ? Map.of() : home.settings().toMap()));
        });
    }

    private void resume(Opening opening, long dueMs) {
        opening.dueMs = dueMs;
        shell.continueSoon();
    }

    /** Invalidates the pending confirmations of a queue partition that is deleted with {@code --force}. */
    public void onForcedDeletion(DestinationName queuePartition) {
        openings.stream()
                .filter(each -> each.command.destination().equals(queuePartition))
                .forEach(each -> each.overtaken = true);
    }

    /** A client has read a destination, and may go on to delete it. */
    public void onRead(ClientInstanceId client, Destination destination) {
        if (isHomeOfQueuePartitions(destination)
                && readers.add(new Reader(client, destination.id()))
                && readers.size() > MAX_OPENING) {
            readers.remove(readers.iterator().next());
        }
    }

    private boolean isHomeOfQueuePartitions(Destination destination) {
        return placement.isHome(destination.name())
                && (destination.hasLayout()
                        || placement
                                        .layoutOf(destination.name(), destination.settings())
                                        .size()
                                > 1);
    }

    private void cancelDeletions(Destination destination) {
        readers.removeIf(each -> each.destinationId() == destination.id());
    }

    /** Whether this queue partition may be about to be created here. */
    public boolean isOpening(DestinationName queue) {
        return openings.stream().anyMatch(each -> each.command.destination().equals(queue));
    }

    public void announce(ClientInstanceId changer, Destination queue) {
        announced.add(new Reader(changer, queue.id()));
        if (announced.size() > MAX_ANNOUNCED) {
            announced.remove(announced.iterator().next());
        }
    }

    /** Cancels the changes that were announced to a queue's home. */
    public void cancelChanges(Destination queue) {
        if (placement.isHome(queue.name())) {
            cancelDeletions(queue);
            announced.removeIf(each -> each.destinationId() == queue.id());
        }
    }

    /** Whether a queue partition may have been created again since a client began to delete the destination. */
    private boolean isDeletionCancelled(ClientInstanceId client, Destination destination) {
        return isHomeOfQueuePartitions(destination) && !readers.remove(new Reader(client, destination.id()));
    }

    /** What prevents a client from deleting or replacing a destination. */
    Optional<String> obstacle(ClientInstanceId client, Destination destination, boolean replacing) {
        boolean isAnnounced = announced.remove(new Reader(client, destination.id()));
        boolean disturbed = replacing
                ? !isAnnounced
                        && (destination.hasLayout() || destination.settings().partitions() > 1)
                : isDeletionCancelled(client, destination);
        if (disturbed) {
            return Optional.of("been used during the change; try again");
        }
        return replacing || isAnnounced ? immovable(destination) : Optional.empty();
    }

    /** What prevents moving a destination to another log partition. */
    public Optional<String> immovable(Destination destination) {
        if (destination.isQueue() && destination.retainedCount() > 0) {
            return Optional.of(destination.retainedCount() + " retained messages, which would be lost");
        }
        boolean awaited = state.routes().wildcardsOf(destination).stream().anyMatch(each -> each.waitingCount() > 0);
        return awaited && !destination.isOnlyLayoutOn(placement.partition())
                ? Optional.of("a wildcard subscription with a backlog, which later messages would overtake")
                : immovableIds(destination);
    }

    /** IDs of ungrouped messages stay at the home. Those of a group would have to follow it to another partition. */
    private Optional<String> immovableIds(Destination queue) {
        boolean mayBeGrouped = !placement.isHome(queue.name()) || queue.hasHadGroups();
        return state.hasDuplicateIds(queue, true) || (mayBeGrouped && state.hasDuplicateIds(queue, false))
                ? Optional.of(
                        "duplicate IDs that the change would lose; to give them up, set duplicate-ids to none first")
                : Optional.empty();
    }
}
