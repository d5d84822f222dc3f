package io.corduroy.broker.destination;

import io.corduroy.broker.attachment.AttachedClient;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.port.Effects;
import io.corduroy.broker.port.Forwarder;
import io.corduroy.broker.record.ClusterLevel;
import io.corduroy.broker.state.Destination;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.protocol.ClientInstanceId;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.DestinationSetting;
import io.corduroy.protocol.ErrorCode;
import io.corduroy.protocol.Spread;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Keeps clients from using a queue's former partition count.
 *
 * <p>A change of the count announces itself, deletes the empty shares and replaces the home. A share is created only after the
 * home has confirmed the client's count. A confirmation before the announcement leaves a share that the change finds; one
 * after it cancels the change; one after the replacement fails. Nothing here is durable: a new leader refuses the change.
 */
public final class LayoutFence {
    /** Sends to an unknown ID are rejected, which makes clients of every protocol version resolve the queue again. */
    private static final int UNKNOWN_ID = Integer.MAX_VALUE;

    private static final int RETRY_MS = 500;
    private static final int MAX_OPENING = 10_000;
    private static final int MAX_ANNOUNCED = 1_024;

    private final PartitionState state;
    private final Journal journal;
    private final Placement placement;
    private final Effects shell;
    private final Set<Opening> openings = new LinkedHashSet<>();
    /** Destination IDs by the client that changes them. Each change has its own client. */
    private final Map<ClientInstanceId, Integer> announced = new LinkedHashMap<>();

    private static final class Opening {
        final AttachedClient.LinkSide link;
        final ClientFrame.OpenDestination command;
        final Runnable open;
        Forwarder.Layout layout = Forwarder.Layout.UNKNOWN;
        long dueMs;

        Opening(AttachedClient.LinkSide link, ClientFrame.OpenDestination command, Runnable open) {
            this.link = link;
            this.command = command;
            this.open = open;
        }
    }

    public LayoutFence(PartitionState state, Journal journal, Placement placement, Effects shell) {
        this.state = state;
        this.journal = journal;
        this.placement = placement;
        this.shell = shell;
    }

    /** Runs {@code open} unless the client asks for a share with an outdated partition count. */
    public void ifCurrent(AttachedClient.LinkSide link, ClientFrame.OpenDestination command, Runnable open) {
        if (!needsConfirmation(command)) {
            open.run();
        } else if (openings.size() >= MAX_OPENING) {
            link.failed(
                    command.requestId(),
                    ErrorCode.RESOURCE_EXHAUSTED,
                    "too many partitioned queues are being opened; try again");
        } else {
            openings.add(new Opening(link, command, open));
            shell.continueSoon();
        }
    }

    private boolean needsConfirmation(ClientFrame.OpenDestination command) {
        if (command.settings().isEmpty() || placement.isHere(command.destination())) {
            return false;
        }
        Destination share = state.destination(command.destination());
        return journal.level() >= ClusterLevel.L2
                && shell.forwarder().isPresent()
                && (share == null
                        || !countOf(command)
                                .equals(String.valueOf(share.settings().partitions())));
    }

    private static String countOf(ClientFrame.OpenDestination command) {
        return command.settings().getOrDefault(DestinationSetting.PARTITIONS.key(), "1");
    }

    /** Called on every turn of the leader. */
    public void run() {
        if (openings.isEmpty()) {
            return;
        }
        for (Opening each : List.copyOf(openings)) {
            if (journal.nowMs() >= each.dueMs) {
                each.dueMs = Long.MAX_VALUE;
                advance(each);
            }
        }
    }

    private void advance(Opening opening) {
        ClientFrame.OpenDestination command = opening.command;
        if (!opening.link.isOpen()) {
            openings.remove(opening);
        } else if (opening.layout == Forwarder.Layout.CURRENT) {
            adoptLeftover(command);
            opening.open.run();
            journal.whenApplied(() -> openings.remove(opening));
        } else if (opening.layout == Forwarder.Layout.OUTDATED) {
            openings.remove(opening);
            opening.link.send(
                    new ServerFrame.DestinationOpened(command.partition(), command.requestId(), UNKNOWN_ID, Map.of()));
        } else {
            shell.forwarder().orElseThrow().confirmLayout(command.destination(), countOf(command), layout -> {
                opening.layout = layout;
                opening.dueMs = layout == Forwarder.Layout.UNKNOWN ? journal.nowMs() + RETRY_MS : 0;
                shell.continueSoon();
            });
        }
    }

    /** A share that outlived a deleted queue takes the count of its successor, by which groups are checked. */
    private void adoptLeftover(ClientFrame.OpenDestination command) {
        Destination share = state.destination(command.destination());
        String count = countOf(command);
        boolean valid = IntStream.rangeClosed(2, Spread.MOST).anyMatch(each -> count.equals(String.valueOf(each)));
        if (share != null && valid && needsConfirmation(command)) {
            journal.append(
                    journal.write.destinationAltered(share.id(), Map.of(DestinationSetting.PARTITIONS.key(), count)));
        }
    }

    /** Whether a share of the queue may be about to be created here. */
    public boolean isOpening(DestinationName queue) {
        return openings.stream().anyMatch(each -> each.command.destination().equals(queue));
    }

    public void announce(ClientInstanceId changer, Destination queue) {
        announced.put(changer, queue.id());
        if (announced.size() > MAX_ANNOUNCED) {
            announced.remove(announced.keySet().iterator().next());
        }
    }

    /** Cancels the changes that were announced to a queue's home. */
    public void cancelChanges(Destination queue) {
        if (placement.isHere(queue.name())) {
            announced.values().removeIf(id -> id == queue.id());
        }
    }

    /** What the destination has that keeps a client from deleting or replacing it. */
    Optional<String> obstacle(ClientInstanceId client, Destination destination, boolean replacing) {
        boolean isAnnounced = Integer.valueOf(destination.id()).equals(announced.remove(client));
        if (replacing && !isAnnounced && destination.settings().partitions() > 1) {
            return Optional.of("been used during the change; try again");
        }
        return replacing || isAnnounced ? immovableIds(destination) : Optional.empty();
    }

    /** IDs of ungrouped messages stay at the home. Those of a group would have to follow it to another partition. */
    public Optional<String> immovableIds(Destination queue) {
        boolean mayBeGrouped = !placement.isHere(queue.name()) || queue.hasHadGroups();
        return state.hasDuplicateIds(queue, true) || (mayBeGrouped && state.hasDuplicateIds(queue, false))
                ? Optional.of(
                        "duplicate IDs that a new partition count would lose; to give them up, set duplicate-ids to none first")
                : Optional.empty();
    }
}
