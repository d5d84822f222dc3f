package io.corduroy.broker.command;

import io.corduroy.broker.admin.IdleDestinations;
import io.corduroy.broker.admin.OperationHandler;
import io.corduroy.broker.attachment.AttachedClient;
import io.corduroy.broker.destination.TopicMoves;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.record.PreparedStep;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ClientFrame.Command;
import io.corduroy.protocol.frame.KeptCommand;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Holds the commands that a prepared step of an operation would reject, and their client's later commands, until the
 * step's outcome, usually for milliseconds. At the time or memory limit they are executed and rejected. Commands
 * that {@link TopicMoves#delays} or {@link IdleDestinations#delays} wait in the same way.
 */
final class StepWaits {
    private static final int MAX_WAIT_MS = 15_000;
    private static final int MAX_BYTES = 4 << 20;
    private static final int COMMAND_BYTES = 512;

    private final PartitionState state;
    private final Journal journal;
    private final OperationHandler operations;
    private final TopicMoves moves;
    private final IdleDestinations idle;
    private final Map<AttachedClient.LinkSide, Waiting> waiting = new LinkedHashMap<>();
    private long bytes;
    private long nextDueMs = Long.MAX_VALUE;

    private record Waiting(AttachedClient client, ArrayDeque<Command> commands) {}

    StepWaits(
            PartitionState state,
            Journal journal,
            OperationHandler operations,
            TopicMoves moves,
            IdleDestinations idle) {
        this.idle = idle;
        this.moves = moves;
        this.state = state;
        this.journal = journal;
        this.operations = operations;
    }

    /** Keeps a command if it has to wait. The server's own clients never wait for operations: they finish them. */
    boolean keep(AttachedClient client, Command command) {
        if (waiting.isEmpty()
                && state.operations().prepared().isEmpty()
                && !moves.delays(command)
                && !idle.delays(command)) {
            return false;
        }
        if (!waiting.containsKey(client.link) && waitEndMs(client, command) <= journal.nowMs()) {
            return false;
        }
        Command kept = KeptCommand.copyOf(command);
        waiting.computeIfAbsent(client.link, link -> new Waiting(client, new ArrayDeque<>()))
                .commands()
                .add(kept);
        bytes += COMMAND_BYTES + CommandSizes.contentBytes(kept);
        return true;
    }

    /** Executes the commands that need not wait any longer, while the log has room. */
    void release(BooleanSupplier hasRoom, BiConsumer<AttachedClient, Command> executor) {
        nextDueMs = Long.MAX_VALUE;
        if (waiting.isEmpty()) {
            return;
        }
        for (Map.Entry<AttachedClient.LinkSide, Waiting> each : List.copyOf(waiting.entrySet())) {
            AttachedClient.LinkSide link = each.getKey();
            ArrayDeque<Command> commands = each.getValue().commands();
            boolean overflow = bytes > MAX_BYTES;
            while (!commands.isEmpty() && (!link.isOpen() || hasRoom.getAsBoolean())) {
                long endMs =
                        link.isOpen() && !overflow ? waitEndMs(each.getValue().client(), commands.element()) : 0;
                if (endMs > journal.nowMs()) {
                    nextDueMs = Math.min(nextDueMs, endMs);
                    break;
                }
                Command next = commands.remove();
                bytes -= COMMAND_BYTES + CommandSizes.contentBytes(next);
                if (link.isOpen()) {
                    executor.accept(each.getValue().client(), next);
                }
            }
            if (commands.isEmpty()) {
                waiting.remove(link);
            }
        }
    }

    long nextDueMs() {
        return nextDueMs;
    }

    private long waitEndMs(AttachedClient client, Command command) {
        if (moves.delays(command) || idle.delays(command)) {
            return Long.MAX_VALUE; // they limit their waits
        }
        return client.instance.isInternal() ? 0 : waitEndMs(command);
    }

    /** Until when a command waits for the steps that are prepared now; 0 if none concerns it. */
    private long waitEndMs(Command command) {
        if (command instanceof ClientFrame.OpenDestination open) {
            return waitEndMs(open.destination(), PreparedStep::blocksQueuePartition);
        } else if (command instanceof ClientFrame.Send send) {
            return waitEndMs(send.destinationId(), PreparedStep::blocksQueuePartition);
        } else if (command instanceof ClientFrame.Append append) {
            return waitEndMs(append.destinationId(), PreparedStep::blocksQueuePartition);
        } else if (command instanceof ClientFrame.OpenConsumer open) {
            return waitEndMs(open.destinationId(), step -> step.blocksConsumer(open.subscription()));
        }
        return 0;
    }

    private long waitEndMs(int destinationId, Predicate<PreparedStep> blocks) {
        Destination destination = state.destination(destinationId);
        return destination == null ? 0 : waitEndMs(destination.name(), blocks);
    }

    private long waitEndMs(DestinationName queuePartition, Predicate<PreparedStep> blocks) {
        return state.operations().preparedOn(queuePartition).stream()
                .filter(blocks)
                .mapToLong(step -> operations.sinceMs(step) + MAX_WAIT_MS)
                .max()
                .orElse(0);
    }
}
