package io.corduroy.broker.command;

import io.corduroy.broker.attachment.AttachedClient;
import io.corduroy.broker.delivery.Consumer;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.client.ProducerSequences;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.log.Admission;
import io.corduroy.log.PartitionLog;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ClientFrame.Command;
import io.corduroy.protocol.frame.KeptCommand;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Sends wait here while the log has no room, and clients then take turns. Acknowledgments and credit pass them. Every other command keeps
 * its place, and also waits for a full disk and for its client's sliced work. A commit that waits for its own sends steps
 * aside, so that the connection's other sessions go on. See {@code decisions/0130-sends-wait.md}.
 */
public final class DeferredCommands {

    private final PartitionLog log;
    private final PartitionLog transientLog;
    private final PartitionState state;
    private final Journal journal;
    private final BulkPacing bulk;
    private final FanOutPacing fanOut;
    private final long maxPendingBytes;

    /** In the order of their turns. */
    private final Map<AttachedClient, Line> lines = new LinkedHashMap<>();

    private final List<Runnable> whenEmpty = new ArrayList<>();

    /** What each client has sent since preallocation or paging fell behind; null while they keep up. */
    private @Nullable Map<AttachedClient, Long> rationed;

    private long heldBytes;
    private long maxHeldBytes;

    /** The waiting commands of one link. */
    private static final class Line {
        final AttachedClient.LinkSide link;
        final ArrayDeque<Command> commands = new ArrayDeque<>();

        /** How many of them each producer has; those that are no sends count for 0. */
        final Map<Long, Integer> counts = new HashMap<>();

        /** The commits that have stepped aside, by session. They precede {@link #commands}. */
        final Map<Integer, Command> commits = new LinkedHashMap<>();

        final List<Runnable> whenEmpty = new ArrayList<>(0);
        long bytes;

        /** Whether the socket has ended. */
        boolean lost;

        Line(AttachedClient client) {
            link = client.link;
        }
    }

    public DeferredCommands(
            PartitionLog log, PartitionLog transientLog, PartitionState state, Journal journal, long maxPendingBytes) {
        this.fanOut = new FanOutPacing(state, journal);
        this.state = state;
        bulk = new BulkPacing(state.tuning().get(Threshold.BULK_BYTES));
        this.log = log;
        this.transientLog = transientLog;
        this.journal = journal;
        this.maxPendingBytes = maxPendingBytes;
    }

    public void resize(long memoryBytes) {
        maxHeldBytes = Math.min(maxPendingBytes, memoryBytes / 16);
    }

    /** Whether either log is temporarily refusing new work. */
    public boolean isBusy() {
        return log.admission() == Admission.BUSY || transientLog.admission() == Admission.BUSY;
    }

    /** Whether no client may be read. Commands other than sends can exceed the limit of pending bytes once more. */
    public boolean isFull() {
        return journal.isWaitingForSpace() || heldBytes > maxHeldBytes || journal.pendingBytes() / 2 > maxPendingBytes;
    }

    /** While background work is behind, each client gets only one turn. */
    public void setBehind(boolean behind) {
        rationed = !behind ? null : rationed == null ? new HashMap<>() : rationed;
    }

    /** When a paced send may run; {@link Long#MAX_VALUE} if none waits. */
    public long nextDueMs() {
        return bulk.nextDueMs(journal.nowMs());
    }

    /** The transient log is applied. Returns whether waiting sends need another turn. */
    public boolean onTurnEnd() {
        return fanOut.onTurnEnd();
    }

    /** Returns false if the command can run now. */
    public boolean keep(AttachedClient client, Command command) {
        Line line = lines.isEmpty() ? null : lines.get(client);
        if (line != null && !line.link.isOpen()) {
            end(client, line);
            line = null;
        }
        boolean isNext = line == null || (line.commands.isEmpty() && passesCommits(client, line, command));
        if (isNext && fanOut.awaitsSends(client, command)) {
            setAside(client, lines.computeIfAbsent(client, Line::new), KeptCommand.copyOf(command));
            return true;
        }
        if ((line == null || isNext || passes(client, line, command)) && admits(client, command, false)) {
            return false;
        }
        line = lines.computeIfAbsent(client, Line::new);
        line.commands.add(KeptCommand.copyOf(command));
        count(line, command, 1);
        if (!isWorthReading(client, line)) {
            client.work.pace(true);
        }
        CommandSizes.retainIfBusy(client, command);
        return true;
    }

    /** Whether the rest of a run need not be paced send by send, provided that its first send was not kept. */
    public boolean admitsRestOf(ClientFrame.SendRun run) {
        return !isBusy()
                && !journal.isWaitingForSpace()
                && rationed == null
                && journal.pendingBytes() <= maxPendingBytes
                && fanOut.isNeverPaced(run.sends().get(0).destinationId());
    }

    private void setAside(AttachedClient client, Line line, Command commit) {
        line.commits.put(sessionOf(client, commit).orElseThrow(), commit);
    }

    /** Whether a command is known to be independent of the commits that have stepped aside. */
    private boolean passesCommits(AttachedClient client, Line line, Command command) {
        if (line.commits.isEmpty() || command instanceof ClientFrame.Credit) {
            return true;
        }
        OptionalInt session = sessionOf(client, command);
        return session.isPresent() && !line.commits.containsKey(session.getAsInt());
    }

    /** The session of a send, an acknowledgment or a commit. A gateway's consumer may belong to any of its sessions. */
    private OptionalInt sessionOf(AttachedClient client, Command command) {
        if (command instanceof ClientFrame.Commit commit) {
            return OptionalInt.of(commit.sessionId());
        } else if (command instanceof ClientFrame.PrepareBranch prepare && prepare.onePhase()) {
            return OptionalInt.of(prepare.sessionId());
        } else if (command instanceof ClientFrame.Acknowledge acknowledge && acknowledge.transaction() != 0) {
            return OptionalInt.of(acknowledge.sessionId());
        }
        Consumer consumer = acknowledgingConsumer(client, command);
        if (consumer != null) {
            return consumer.redelivery().isOfGateway() ? OptionalInt.empty() : OptionalInt.of(consumer.session());
        }
        ProducerSequences producer = producerOf(command) == 0 ? null : state.producer(producerOf(command));
        return producer == null ? OptionalInt.empty() : OptionalInt.of(producer.session());
    }

    /** The consumer of an acknowledgment outside a transaction. */
    private static @Nullable Consumer acknowledgingConsumer(AttachedClient client, Command command) {
        return command instanceof ClientFrame.Acknowledge acknowledge && acknowledge.transaction() == 0
                ? client.consumers.get(acknowledge.consumerId())
                : command instanceof ClientFrame.Receipt receipt ? client.consumers.get(receipt.consumerId()) : null;
    }

    private boolean passes(AttachedClient client, Line line, Command command) {
        if (line.counts.containsKey(0L) || !client.attached || !passesCommits(client, line, command)) {
            return false;
        }
        Consumer consumer = acknowledgingConsumer(client, command);
        if (consumer == null) {
            return command instanceof ClientFrame.Credit;
        }
        // A crash must not find a message consumed and its session's earlier send lost. A gateway does not show its
        // clients' sessions.
        ProducerSequences own = client.client().producer(consumer.session());
        return !consumer.redelivery().isOfGateway() && (own == null || !line.counts.containsKey(own.number()));
    }

    private boolean admits(AttachedClient client, Command command, boolean urgent) {
        if (!client.work.isIdle() || journal.isWaitingForSpace() || journal.space.isClaimed()) {
            return false;
        } else if (producerOf(command) == 0 && !(command instanceof ClientFrame.Append)) {
            return urgent
                    || (!awaitsPredecessor(client, command)
                            && !awaitsEndOfRetention(command)
                            && fanOut.admits(client, command));
        }
        return !isBusy()
                && (urgent
                        || (journal.pendingBytes() <= maxPendingBytes
                                && bulk.admits(client, command, journal.nowMs())
                                && (rationed == null
                                        || rationed.merge(client, CommandSizes.heapBytes(command), Long::sum)
                                                <= state.tuning().get(Threshold.DEFERRED_BYTES_PER_TURN))
                                && fanOut.admits(client, command)));
    }

    /** Turning retention on again, or starting a replay, would release the rest of the old history in one step. */
    private boolean awaitsEndOfRetention(Command command) {
        return command instanceof ClientFrame.Admin admin
                && state.retention().isEnding()
                && AdminVerb.find(admin.verb())
                        .filter(verb -> !verb.isReadOnly())
                        .isPresent();
    }

    /** A restarted application must find its predecessor disconnected before it takes over the client ID or the messages. */
    private boolean awaitsPredecessor(AttachedClient client, Command command) {
        if (command instanceof ClientFrame.OpenConsumer open && open.mode() != ClientFrame.OpenConsumer.Mode.BROWSE) {
            return lostClients()
                    .flatMap(lost -> lost.consumers.select(any -> true).stream())
                    .map(Consumer::destination)
                    .anyMatch(destination -> destination != null && destination.id() == open.destinationId());
        }
        return command instanceof ClientFrame.Attach
                && !client.info.clientId().isEmpty()
                && lostClients().anyMatch(lost -> lost.info.clientId().equals(client.info.clientId()));
    }

    private Stream<AttachedClient> lostClients() {
        return lines.entrySet().stream().filter(each -> each.getValue().lost).map(Map.Entry::getKey);
    }

    private static long producerOf(Command command) {
        return command instanceof ClientFrame.Send send
                ? send.producer()
                : command instanceof ClientFrame.SendChunk chunk ? chunk.producer() : 0;
    }

    private void count(Line line, Command command, int sign) {
        long bytes = sign * CommandSizes.heapBytes(command);
        line.bytes += bytes;
        heldBytes += bytes;
        line.counts.merge(producerOf(command), sign, (before, change) -> before + change == 0 ? null : before + change);
    }

    /** Whether something could pass a client's line, and that holds less memory than is still free. */
    private boolean isWorthReading(AttachedClient client, Line line) {
        return !client.consumers.isEmpty() && !line.counts.containsKey(0L) && line.bytes < maxHeldBytes - heldBytes;
    }

    /** Gives each waiting client a turn, and returns whether another round is due. */
    public boolean release(BiConsumer<AttachedClient, Command> executor) {
        boolean more = false;
        if (!lines.isEmpty()) {
            for (AttachedClient client : List.copyOf(lines.keySet())) {
                more |= serve(client, !whenEmpty.isEmpty(), executor);
            }
        }
        if (!whenEmpty.isEmpty() && isEmpty()) {
            List<Runnable> tasks = List.copyOf(whenEmpty);
            whenEmpty.clear();
            tasks.forEach(Runnable::run);
        }
        return more;
    }

    /**
     * Gives one client a turn, and returns whether another round is due.
     *
     * @param urgent whether its link or the partition is ending, so that its sends wait only for space
     */
    private boolean serve(AttachedClient client, boolean urgent, BiConsumer<AttachedClient, Command> executor) {
        Line line = lines.get(client);
        if (line == null) {
            return false;
        }
        boolean hurries = urgent || line.lost;
        for (Map.Entry<Integer, Command> each : List.copyOf(line.commits.entrySet())) {
            Command commit = each.getValue();
            if (line.link.isOpen()
                    && (hurries || !fanOut.awaitsSends(client, commit))
                    && admits(client, commit, hurries)
                    && line.commits.remove(each.getKey(), commit)) {
                executor.accept(client, commit);
            }
        }
        long before = line.bytes;
        while (line.link.isOpen() && !line.commands.isEmpty()) {
            boolean usedUp = before - line.bytes >= state.tuning().get(Threshold.DEFERRED_BYTES_PER_TURN);
            Command next = line.commands.element();
            boolean mayRun = !usedUp && passesCommits(client, line, next);
            boolean stepsAside = mayRun && !hurries && fanOut.awaitsSends(client, next);
            if (!stepsAside && !(mayRun && admits(client, next, hurries))) {
                if (line.bytes < before) {
                    lines.remove(client);
                    lines.put(client, line);
                }
                // With room in the log, reading on would keep the line from ever ending.
                client.work.pace(usedUp || !isWorthReading(client, line));
                return usedUp;
            }
            count(line, line.commands.remove(), -1);
            if (stepsAside) {
                setAside(client, line, next);
            } else {
                executor.accept(client, next);
            }
        }
        if (line.link.isOpen() && !line.commits.isEmpty()) {
            client.work.pace(false);
            return false;
        }
        end(client, line);
        return line.lost;
    }

    /**
     * Ends a client's link. Its commands keep taking turns. They wait for space only if the application takes one of them for done.
     *
     * @param atOnce whether to run those that can run within this call, and to drop the rest
     * @param disconnect runs after them, unless the client has reconnected or was detached
     */
    public void endLink(
            AttachedClient client, boolean atOnce, BiConsumer<AttachedClient, Command> executor, Runnable disconnect) {
        boolean more;
        do {
            more = serve(client, true, executor);
        } while (more && atOnce);
        Line line = lines.get(client);
        if (line == null || atOnce || (!more && line.commands.stream().noneMatch(DeferredCommands::isTakenForDone))) {
            disconnect.run();
            return;
        }
        line.lost = true;
        line.whenEmpty.add(() -> {
            if (line.link.isOpen()) {
                disconnect.run();
            }
        });
    }

    private static boolean isTakenForDone(Command command) {
        return command instanceof ClientFrame.Receipt
                || (command instanceof ClientFrame.Acknowledge acknowledge && acknowledge.transaction() == 0)
                || (command instanceof ClientFrame.Send send && !send.persistent() && send.transaction() == 0);
    }

    private void end(AttachedClient client, Line line) {
        lines.remove(client);
        heldBytes -= line.bytes;
        client.work.pace(false);
        line.whenEmpty.forEach(Runnable::run);
    }

    /** Runs a task once all commands of a client are finished. */
    public void whenEmpty(AttachedClient client, Runnable task) {
        Line line = lines.get(client);
        if (line != null) {
            line.whenEmpty.add(() -> whenEmpty(client, task));
        } else if (client.work.isIdle()) {
            task.run();
        } else {
            client.work.whenIdle(() -> whenEmpty(client, task));
        }
    }

    /** Runs a task once no command waits for the log, which may be immediately. */
    public void whenEmpty(Runnable task) {
        if (isEmpty()) {
            task.run();
        } else {
            whenEmpty.add(task);
        }
    }

    private boolean isEmpty() {
        return lines.keySet().stream().noneMatch(client -> client.work.isIdle());
    }
}
