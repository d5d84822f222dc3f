package io.corduroy.simulation.history;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.DestinationSettings;
import io.corduroy.simulation.world.World;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Checks retention at the end of a run: the limits hold and no message is retained twice. If no limit was reached and
 * no disk was full, every confirmed persistent message is retained.
 */
public final class RetentionCheck {

    /** How late a removal may be: one sweep a second, plus the time to commit its record. */
    private static final long LATE_MS = 3_000;

    private final World world;
    private final Ledger ledger;

    /**
     * What a destination has retained.
     *
     * @param numbers of the messages, as they were read from the log
     * @param bytes as the broker counts them
     * @param oldestMs the arrival of the oldest, by the broker's clock; the maximum long if there is none
     */
    public record Retained(
            DestinationName destination,
            DestinationSettings settings,
            List<Long> numbers,
            long bytes,
            long unmeasured,
            long oldestMs) {

        private Retained with(List<Retained> queuePartitions) {
            List<Long> together = queuePartitions.stream()
                    .flatMap(queuePartition -> queuePartition.numbers.stream())
                    .toList();
            return new Retained(destination.withQueuePartition(0), settings, together, bytes, unmeasured, oldestMs);
        }

        /** Whether no bound can have been reached in a run. */
        private boolean keepsAll() {
            // A temporary destination is deleted with its connection, and may have been recreated.
            return !destination.kind().isTemporary()
                    && settings.retentionBytes() == 0
                    && settings.retentionMs() >= 3_600_000;
        }
    }

    public RetentionCheck(World world, Ledger ledger) {
        this.world = world;
        this.ledger = ledger;
    }

    /**
     * Checks all destinations. The shares of a partitioned one are combined. A sweep with small records on a slow disk
     * outlasts the applications, so it may go on for as long as it discards.
     */
    public void judge(Supplier<List<Retained>> reader) {
        List<Retained> all = reader.get();
        int before = Integer.MAX_VALUE;
        while (world.violations().isEmpty()
                && count(all) < before
                && all.stream().anyMatch(each -> isTooLarge(each) || isTooOld(each))) {
            before = count(all);
            world.run(world.nowUs() + LATE_MS * 1_000);
            all = reader.get();
        }
        Map<DestinationName, List<Retained>> byDestination = new TreeMap<>();
        for (Retained each : all) {
            judgeBounds(each);
            byDestination
                    .computeIfAbsent(each.destination.withQueuePartition(0), name -> new ArrayList<>())
                    .add(each);
        }
        byDestination
                .values()
                .forEach(queuePartitions -> judgeWhole(queuePartitions.get(0).with(queuePartitions)));
    }

    private static int count(List<Retained> all) {
        return all.stream().mapToInt(each -> each.numbers.size()).sum();
    }

    private static boolean isTooLarge(Retained retained) {
        long limit = retained.settings.retentionBytes();
        return retained.settings.limitsRetention() && limit > 0 && retained.bytes > limit;
    }

    private boolean isTooOld(Retained retained) {
        long limitMs = retained.settings.retentionMs();
        return retained.settings.limitsRetention()
                && limitMs > 0
                && retained.oldestMs < world.nowMs() - world.clockErrorMs() - limitMs - LATE_MS;
    }

    private void judgeWhole(Retained retained) {
        Set<Long> numbers = new HashSet<>(retained.numbers);
        // A queue without senders holds dead letters, and two subscriptions may dead-letter the same message.
        boolean isSentTo = ledger.messages.values().stream()
                .anyMatch(each -> each.attributes().destination().equals(retained.destination));
        if (isSentTo && numbers.size() < retained.numbers.size()) {
            world.violated(retained.destination + " retains a message twice: " + retained.numbers);
        }
        if (retained.keepsAll() && ledger.totals().of("full disks") == 0) {
            for (SentMessage message : ledger.messages.values()) {
                if (message.attributes().persistent()
                        && message.attributes().destination().equals(retained.destination)) {
                    judgeKept(message, numbers.contains(message.number()));
                }
            }
        }
    }

    private void judgeBounds(Retained retained) {
        DestinationSettings settings = retained.settings;
        if (retained.unmeasured > 0) {
            world.violated(retained.destination + " has not measured " + retained.unmeasured + " retained messages");
        }
        if (isTooLarge(retained)) {
            world.violated(retained.destination + " retains " + retained.bytes + " bytes, " + settings.retentionBytes()
                    + " are allowed");
        }
        if (isTooOld(retained)) {
            world.violated(retained.destination + " retains a message of " + retained.oldestMs + ", now it is "
                    + world.nowMs() + ", for longer than " + settings.retentionMs() + " ms");
        }
    }

    private void judgeKept(SentMessage message, boolean kept) {
        if (message.outcome() == Outcome.CONFIRMED) {
            ledger.totals().count("messages owed to retention");
            if (!kept) {
                world.violated("not retained: " + message);
            }
        } else if (message.outcome() == Outcome.VOID && kept) {
            world.violated("retained, though it was never to be there: " + message);
        }
    }
}
