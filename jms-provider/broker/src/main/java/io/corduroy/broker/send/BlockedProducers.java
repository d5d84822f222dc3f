package io.corduroy.broker.send;

import io.corduroy.broker.attachment.AttachedClient;
import io.corduroy.broker.destination.AdmissionControl;
import io.corduroy.broker.destination.ArrivalKind;
import io.corduroy.broker.destination.ExceededLimit;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.limit.WarningRate;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.MessageLoad;
import io.corduroy.broker.state.destination.Recipients;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.protocol.frame.ClientFrame.AwaitRoom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The overflow policy {@code block}, on the leader. Blocked messages stay in their client, so they cost no memory here and
 * the link is read as usual. A producer is <em>skipped</em> from its blocked send until its {@link AwaitRoom}, then
 * <em>waits</em> in its destination's line, and is <em>called</em> when there is room, which is kept for it for a short time.
 * A subscription that takes only some messages has a line of its own.
 *
 * <p>A gateway that is short of memory has a blocked message stored beyond the limit. Its producer waits in the line all the same,
 * and the gateway withholds the confirmation until it is called.
 */
final class BlockedProducers {
    private static final Logger LOG = LoggerFactory.getLogger(BlockedProducers.class);

    /** Room can appear without a turn of this partition, for example in a queue that is polled. */
    private static final int CHECK_INTERVAL_MS = 100;

    /** How long room is kept for producers that were called. */
    private static final int RESERVATION_MS = 200;

    /** How long the first in a line keeps smaller messages waiting while the backlog does not shrink. */
    private static final int STANDSTILL_MS = 1_000;

    /** A session has one open transaction, and at most a few suspended XA branches. */
    private static final int MAX_TRANSACTIONS = 256;

    /** In how many lines a producer waits without a blocked send. Its gateway polls the other destinations. */
    private static final int MAX_EXCEEDED_LINES = 16;

    private final Journal journal;
    private final AdmissionControl quotas;
    private final WarningRate warnings = new WarningRate();

    /** The line that was checked longest ago comes first. */
    private final Set<Line> lines = new LinkedHashSet<>();

    private final Map<Destination, List<Line>> byDestination = new HashMap<>(); // for look-ups only

    /** Blocks whose session is closing. */
    private final Set<Block> timed = new LinkedHashSet<>();

    /** A blocked send, until its producer is called. It is void once its link is. */
    static final class Block {
        final ProducerProgress progress;
        final AttachedClient.LinkSide link;
        final Destination destination;
        final int bytes;
        final @Nullable Subscription selective;

        /** Null until it waits. */
        private @Nullable Line line;

        /** The transactions that have skipped sends. */
        final Set<Long> transactions = new HashSet<>();

        /** Of the {@link AwaitRoom}; 0 until that arrives. */
        long requestId;

        Block(
                ProducerProgress progress,
                AttachedClient.LinkSide link,
                Destination destination,
                int bytes,
                @Nullable Subscription selective) {
            this.selective = selective;
            this.progress = progress;
            this.link = link;
            this.destination = destination;
            this.bytes = bytes;
        }
    }

    private static final class Line {
        final Destination destination;
        final @Nullable Subscription selective;
        final Recipients recipients;
        final Set<Block> waiting = new LinkedHashSet<>();

        /** With the length of the message for which room is kept. */
        final Map<ProducerProgress, Integer> called = new HashMap<>(); // for look-ups only

        long calledBytes;

        long calledUntilMs;

        /** The smallest backlog since a producer was last called, and when it was reached. */
        long leastBytes = Long.MAX_VALUE;

        long leastSinceMs;

        Line(Block first) {
            destination = first.destination;
            selective = first.selective;
            recipients = Recipients.only(selective);
        }

        boolean takeCall(ProducerProgress progress) {
            Integer bytes = called.remove(progress);
            calledBytes -= bytes == null ? 0 : bytes;
            return bytes != null;
        }

        boolean isAtStandstill(long waitingBytes, long nowMs) {
            if (waitingBytes < leastBytes) {
                leastBytes = waitingBytes;
                leastSinceMs = nowMs;
            }
            return waitingBytes > 0 && nowMs >= leastSinceMs + STANDSTILL_MS;
        }

        MessageLoad reserved() {
            return new MessageLoad(called.size(), calledBytes);
        }
    }

    BlockedProducers(Journal journal, AdmissionControl quotas) {
        this.journal = journal;
        this.quotas = quotas;
    }

    /** The limit that keeps a producer from sending now, where those that wait come first; null if there is room. */
    @Nullable
    ExceededLimit overflow(ProducerProgress progress, Destination destination, int bytes, Recipients gets) {
        progress.reportsBefore = Math.min(progress.reportsBefore, quotas.reportsAsked());
        ExceededLimit full = overflow(progress, destination, bytes, MessageLoad.NONE, gets);
        if (!lines.isEmpty()) {
            boolean called = false;
            for (Line line : linesOf(destination)) {
                called |= line.takeCall(progress);
            }
            full = full != null || called ? full : behindOthers(progress, destination, bytes, gets);
        }
        if (full == null || !full.provisional()) {
            progress.reportsBefore = Long.MAX_VALUE;
        }
        boolean once = progress.exceedsLimitOnce;
        progress.exceedsLimitOnce = false;
        return full != null && full.blocks() && (once || journal.nowMs() >= progress.exceedsLimitsAtMs) ? null : full;
    }

    private @Nullable ExceededLimit overflow(
            ProducerProgress progress, Destination destination, int bytes, MessageLoad ahead, Recipients gets) {
        return quotas.overflow(
                destination,
                new AdmissionControl.Request(ArrivalKind.SEND, bytes, ahead, gets, progress.reportsBefore));
    }

    private @Nullable ExceededLimit behindOthers(
            ProducerProgress progress, Destination destination, int bytes, Recipients gets) {
        for (Line line : linesOf(destination)) {
            if (line.selective == null || gets.countFor(line.selective) > 0) {
                // A large message that waits must not stop small ones while there is room for them.
                MessageLoad ahead = line.reserved().plus(line.waiting.size(), (long) line.waiting.size() * bytes);
                ExceededLimit full = overflow(progress, destination, bytes, ahead, line.recipients);
                if (full != null && full.blocks()) {
                    return full;
                }
            }
        }
        return null;
    }

    private List<Line> linesOf(Destination destination) {
        return byDestination.getOrDefault(destination, List.of());
    }

    private Line lineFor(Block block) {
        return linesOf(block.destination).stream()
                .filter(line -> line.selective == block.selective)
                .findFirst()
                .orElseGet(() -> {
                    Line line = new Line(block);
                    lines.add(line);
                    byDestination
                            .computeIfAbsent(block.destination, any -> new ArrayList<>(1))
                            .add(line);
                    return line;
                });
    }

    private void countWaiting(Destination destination) {
        destination.setBlockedProducerCount(linesOf(destination).stream()
                .mapToInt(line -> line.waiting.size())
                .sum());
    }

    /** Skips a send, and the producer's later ones until its {@link AwaitRoom}. */
    void block(
            AttachedClient client, ProducerProgress progress, Destination destination, int bytes, ExceededLimit why) {
        end(progress.block);
        progress.block = new Block(progress, client.link, destination, bytes, why.selective());
        if (!why.provisional() && warnings.allows(destination.id(), journal.nowMs())) {
            LOG.warn(
                    "blocking producers, as the overflow policy says: client={} reason={}",
                    client.instance,
                    why.text());
        }
    }

    /**
     * Whether a send or chunk is behind a blocked send.
     *
     * @param transaction the client's number for it, 0 for none
     */
    boolean skips(AttachedClient client, ProducerProgress progress, long transaction) {
        Block block = unannounced(client, progress);
        if (block != null && transaction != 0 && block.transactions.size() < MAX_TRANSACTIONS) {
            block.transactions.add(transaction);
        }
        return block != null;
    }

    /** Whether the client has yet to learn that sends of a transaction were skipped. */
    boolean hasSkipped(AttachedClient client, ProducerProgress progress, long transaction) {
        Block block = unannounced(client, progress);
        return block != null && block.transactions.contains(transaction);
    }

    private static @Nullable Block unannounced(AttachedClient client, ProducerProgress progress) {
        Block block = progress.block;
        return block != null && block.requestId == 0 && block.link == client.link ? block : null;
    }

    void onAwaitRoom(AttachedClient client, @Nullable ProducerProgress progress, AwaitRoom command) {
        if (progress != null && command.maxWaitMs() > 0) {
            progress.exceedsLimitsAtMs = Math.min(progress.exceedsLimitsAtMs, journal.nowMs() + command.maxWaitMs());
        }
        Block block = enterLine(client, progress, command.requestId());
        if (block != null && block.progress.exceedsLimitsAtMs != Long.MAX_VALUE) {
            timed.add(block);
        }
    }

    void onExceedLimit(AttachedClient client, @Nullable ProducerProgress progress, long requestId) {
        Block block = enterLine(client, progress, requestId);
        if (block == null) {
            return;
        }
        List<Block> exceeded = block.progress.exceeded;
        block.progress.block = null;
        block.progress.exceedsLimitOnce = true;
        exceeded.stream().filter(each -> each.link != block.link).toList().forEach(this::end);
        if (exceeded.size() == MAX_EXCEEDED_LINES
                || exceeded.stream().anyMatch(each -> Objects.equals(each.line, block.line))) {
            end(block);
        } else {
            exceeded.add(block);
        }
    }

    /** Lets a producer wait for room without a message. Returns false if it waits in that line already, or in too many. */
    boolean awaitCall(Block block, long requestId) {
        List<Block> exceeded = block.progress.exceeded;
        exceeded.stream().filter(each -> each.link != block.link).toList().forEach(this::end);
        if (exceeded.size() == MAX_EXCEEDED_LINES
                || exceeded.stream()
                        .anyMatch(each -> each.destination == block.destination && each.selective == block.selective)) {
            return false;
        }
        exceeded.add(block);
        enter(block, requestId);
        return true;
    }

    /** Lets a request wait with its producer's block. If there is none, responds and returns null. */
    private @Nullable Block enterLine(AttachedClient client, @Nullable ProducerProgress progress, long requestId) {
        Block block = progress == null ? null : progress.block;
        if (block == null || block.link != client.link || requestId == 0) {
            end(block);
            client.link.done(requestId);
            return null;
        }
        if (block.requestId != 0) {
            client.link.done(block.requestId); // replaced by one that waits less
        }
        enter(block, requestId);
        return block;
    }

    private void enter(Block block, long requestId) {
        block.requestId = requestId;
        block.line = lineFor(block);
        block.line.waiting.add(block);
        countWaiting(block.destination);
    }

    /** Ends all waits of a producer. */
    void release(ProducerProgress progress) {
        end(progress.block);
        List.copyOf(progress.exceeded).forEach(this::end);
    }

    /** Takes a block out of its line, and responds to its request. */
    private void end(@Nullable Block block) {
        if (block == null) {
            return;
        }
        if (block.equals(block.progress.block)) {
            block.progress.block = null;
        }
        block.progress.exceeded.remove(block);
        if (block.line != null && block.line.waiting.remove(block)) {

            timed.remove(block);
            countWaiting(block.destination);
            block.link.done(block.requestId);
        }
    }

    /** Calls the producers for which there is room; once in each turn. */
    void run() {
        if (lines.isEmpty()) {
            return;
        }
        for (Block block : List.copyOf(timed)) {
            if (journal.nowMs() >= block.progress.exceedsLimitsAtMs) {
                end(block);
            }
        }
        for (int left = Math.min(journal.tuning().get(Threshold.BLOCKED_LINES_PER_TURN), lines.size());
                left > 0;
                left--) {
            Line line = lines.iterator().next();
            call(line);
            lines.remove(line);
            if (!line.waiting.isEmpty() || !line.called.isEmpty()) {
                lines.add(line);
            } else {
                linesOf(line.destination).remove(line);
                byDestination.remove(line.destination, List.of());
            }
        }
    }

    private void call(Line line) {
        if (journal.nowMs() >= line.calledUntilMs) {
            line.called.clear();
            line.calledBytes = 0;
        }
        for (int left = journal.tuning().get(Threshold.BLOCKED_CALLS_PER_TURN);
                left > 0 && !line.waiting.isEmpty();
                left--) {
            ExceededLimit full = callIfRoom(line, line.waiting.iterator().next());
            if (full != null) {
                // The room for a large message may never come, for example behind a message that no consumer takes.
                if (!full.provisional()
                        && line.called.isEmpty()
                        && line.isAtStandstill(full.waitingBytes(), journal.nowMs())) {
                    line.leastSinceMs = journal.nowMs();
                    line.waiting.stream().skip(1).limit(left).toList().forEach(each -> callIfRoom(line, each));
                }
                return;
            }
        }
    }

    /** Calls a producer that has room or must fail. Otherwise returns the limit that keeps it waiting. */
    private @Nullable ExceededLimit callIfRoom(Line line, Block block) {
        if (block.link.isOpen() && !line.destination.isDeleted()) {
            ExceededLimit own =
                    overflow(block.progress, line.destination, block.bytes, MessageLoad.NONE, line.recipients);
            ExceededLimit full = own != null
                    ? own
                    : overflow(block.progress, line.destination, block.bytes, line.reserved(), line.recipients);
            if (full != null && (own == null || own.blocks())) {
                return full;
            }
            if (line.called.isEmpty()) {
                line.calledUntilMs = journal.nowMs() + RESERVATION_MS;
            }
            line.takeCall(block.progress);
            line.called.put(block.progress, block.bytes);
            line.calledBytes += block.bytes;
        }
        line.leastBytes = Long.MAX_VALUE;
        end(block);
        return null;
    }

    /** When {@link #run} is due without any other event. */
    long nextDueMs() {
        if (lines.isEmpty()) {
            return Long.MAX_VALUE;
        }
        return journal.nowMs()
                + Math.max(
                        1,
                        CHECK_INTERVAL_MS
                                / (1 + lines.size() / journal.tuning().get(Threshold.BLOCKED_LINES_PER_TURN)));
    }
}
