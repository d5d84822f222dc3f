package io.corduroy.openwire;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.Sizes;
import io.corduroy.openwire.wire.Command.MessageAck;
import io.corduroy.openwire.wire.Command.MessageAck.Kind;
import io.corduroy.openwire.wire.Id;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs {@link DispatchTracker} against a twin of a client's buffer. {@code -Dseeds} and {@code -Dfirst} choose the histories. */
class DispatchTrackerPropertyTest {
    private static final Id.ProducerId PRODUCER = new Id.ProducerId("ID:p", 1, 1);
    private static final Id.ConsumerId CONSUMER = new Id.ConsumerId("ID:c", 1, 1);

    private enum Mode {
        CLIENT,
        /** Acknowledges a batch without reporting deliveries, as optimizeAcknowledge and DUPS_OK do. */
        LAZY,
        TRANSACTED_RANGE,
        TRANSACTED_INDIVIDUAL
    }

    @Test
    void onlyWhatTheClientMeantIsSettledAndCreditNeitherStallsNorGrows() {
        long first = Long.getLong("first", 0);
        for (long seed = first; seed < first + Long.getLong("seeds", Sizes.of(400, 5_000)); seed++) {
            History history = new History(new Random(seed));
            try {
                history.run();
            } catch (AssertionError e) {
                throw new AssertionError("-Dfirst=" + seed + ": " + history + e.getMessage(), e);
            }
        }
    }

    @Test
    void tooManyInDoubtAreDeliveredAgain() {
        DispatchTracker<Integer> dispatches = new DispatchTracker<>(true);
        int count = DispatchTracker.MOST_IN_DOUBT + 10;
        for (int i = 0; i <= count + 2; i++) { // two urgent ones are at the end, and either may have been received
            dispatches.add(id(i), i > count ? 9 : 4, 0, i);
        }

        var meaning = dispatches
                .acknowledge(ack(Kind.STANDARD, 0, count, count + 2, null), 0)
                .orElseThrow();

        assertThat(meaning.named()).containsExactly(0, count);
        assertThat(meaning.again()).hasSize(count - 1).allMatch(each -> each > 0 && each < count);
        assertThat(dispatches.buffered()).isOne();
    }

    @Test
    void aDeliveryReportShowsThatARangeFitsOnlyByChance() {
        DispatchTracker<Integer> dispatches = new DispatchTracker<>(true);
        Id.TransactionId open = new Id.LocalTransactionId(1);
        for (int i = 1; i <= 4; i++) {
            dispatches.add(id(i), i % 2 == 0 ? 9 : 4, 0, i);
        }
        for (int received : List.of(2, 1, 4)) {
            dispatches.acknowledge(ack(Kind.DELIVERED, received, received, 1, open), 0);
        }

        var meaning = dispatches.acknowledge(ack(Kind.STANDARD, 2, 4, 3, open), 0);

        assertThat(meaning.map(DispatchTracker.Meaning::named).orElse(List.of()))
                .doesNotContain(3);
    }

    @Test
    void passingARolledBackMessageShowsThatARangeFitsOnlyByChance() {
        DispatchTracker<Integer> dispatches = new DispatchTracker<>(true);
        for (int i = 1; i <= 6; i++) {
            dispatches.add(id(i), i % 3 == 0 ? 9 : 4, 0, i);
        }
        dispatches.acknowledge(ack(Kind.STANDARD, 1, 2, 2, new Id.LocalTransactionId(1)), 0);
        dispatches.acknowledge(ack(Kind.REDELIVERED, 1, 2, 2, null), 0);

        // After the rollback, the application has received 3, 1, 2 and 6.
        var meaning = dispatches.acknowledge(ack(Kind.STANDARD, 3, 6, 4, new Id.LocalTransactionId(2)), 0);

        assertThat(meaning.map(DispatchTracker.Meaning::named).orElse(List.of()))
                .doesNotContain(4, 5);
    }

    @Test
    void aRolledBackMessageThatALaterBranchHoldsWasNotPassed() {
        DispatchTracker<Integer> dispatches = new DispatchTracker<>(true);
        for (int i = 1; i <= 4; i++) {
            dispatches.add(id(i), i == 1 || i == 3 ? 4 : 9, 0, i);
        }
        dispatches.acknowledge(ack(Kind.STANDARD, 1, 1, 1, new Id.LocalTransactionId(1)), 0);
        dispatches.acknowledge(ack(Kind.REDELIVERED, 1, 1, 1, null), 0);
        dispatches.acknowledge(ack(Kind.STANDARD, 1, 1, 1, new Id.LocalTransactionId(2)), 0); // not decided yet

        var meaning = dispatches.acknowledge(ack(Kind.STANDARD, 2, 4, 3, new Id.LocalTransactionId(3)), 0);

        assertThat(meaning.orElseThrow().named()).containsExactly(2, 3, 4);
    }

    @Test
    void anUnreportedRecoveryIsNotTakenForAnAcknowledgment() {
        DispatchTracker<Integer> dispatches = new DispatchTracker<>(true);
        for (int i = 1; i <= 4; i++) {
            dispatches.add(id(i), 4, 0, i);
        }

        // 1 and 2 were recovered. The application has then received 3, 4 and 1.
        var meaning =
                dispatches.acknowledge(ack(Kind.STANDARD, 3, 1, 3, null), 0).orElseThrow();

        assertThat(meaning.named()).containsExactlyInAnyOrder(1, 3);
        assertThat(meaning.again()).isEmpty();
    }

    @Test
    void duplicatesAndStaleAcknowledgmentsSayNothingOfTheMessagesBetweenThem() {
        DispatchTracker<Integer> dispatches = new DispatchTracker<>(true);
        for (int i = 1; i <= 3; i++) {
            dispatches.add(id(i), 4, 0, i);
        }
        Id.MessageId stale = new Id.MessageId(null, PRODUCER, 3, -9);

        dispatches.acknowledge(new MessageAck(0, false, null, CONSUMER, Kind.DELIVERED, null, id(3), 1, null), 0);
        dispatches.acknowledge(new MessageAck(0, false, null, CONSUMER, Kind.REDELIVERED, id(1), stale, 2, null), 0);

        assertThat(dispatches.seen(-1)).containsExactly(1, 3);
    }

    @ParameterizedTest
    @EnumSource(names = {"DELIVERED", "INDIVIDUAL"})
    void aMessageThatExpiredOnArrivalSaysNothingOfEarlierOnes(Kind kind) {
        DispatchTracker<Integer> dispatches = new DispatchTracker<>(true);
        dispatches.add(id(1), 4, 0, 1);
        dispatches.add(id(2), 4, 1_000, 2);

        dispatches.acknowledge(ack(kind, 2, 2, 2, new Id.LocalTransactionId(1)), 0);
        dispatches.acknowledge(ack(Kind.EXPIRED, 2, 2, 1, null), 0);

        assertThat(dispatches.seen(2)).isEmpty();
    }

    /** 1 and 2 are received, 3 waits, and 4 expires on arrival while the application commits. */
    @ParameterizedTest
    @CsvSource({"true,4", "true,2", "false,4", "false,2"})
    void aBatchMayIncludeAMessageThatExpiredOnArrival(boolean isReportedFirst, int last) {
        DispatchTracker<Integer> dispatches = new DispatchTracker<>(true);
        for (int i = 1; i <= 4; i++) {
            dispatches.add(id(i), 4, i == 4 ? 1_000 : 0, i);
        }
        if (isReportedFirst) {
            dispatches.acknowledge(ack(Kind.EXPIRED, 4, 4, 1, null), 2_000);
        }

        var meaning = dispatches.acknowledge(ack(Kind.STANDARD, 1, last, 3, new Id.LocalTransactionId(1)), 2_000);

        assertThat(meaning.orElseThrow().named()).containsExactly(1, 2);
        assertThat(dispatches.seen(-1)).doesNotContain(3);
    }

    @Test
    void aBatchMayRepeatACommittedOne() {
        DispatchTracker<Integer> dispatches = new DispatchTracker<>(true);
        for (int i = 1; i <= 3; i++) {
            dispatches.add(id(i), 4, 0, i);
        }
        dispatches.acknowledge(ack(Kind.STANDARD, 1, 1, 1, new Id.LocalTransactionId(1)), 0);
        dispatches.onSettled(1);

        var meaning = dispatches.acknowledge(ack(Kind.STANDARD, 1, 2, 2, new Id.LocalTransactionId(2)), 0);

        assertThat(meaning.orElseThrow().named()).containsExactly(2);
    }

    /** The client has received its copies of 1 and 2 from an earlier socket, and then the new ones up to the last. */
    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void anAcknowledgmentOfTwoCopiesConsumesNothingUnreadAndRepeatsNothing(int last) {
        DispatchTracker<Integer> dispatches = new DispatchTracker<>(true);
        for (int i = 1; i <= 5; i++) {
            dispatches.add(id(i), i > 3 ? 9 : 4, 0, i);
        }
        Id.MessageId earlier = new Id.MessageId(null, PRODUCER, 1, -9);

        var meaning = dispatches
                .acknowledge(
                        new MessageAck(0, false, null, CONSUMER, Kind.STANDARD, earlier, id(last), 2 + last, null), 0)
                .orElseThrow();

        assertThat(meaning.named()).containsOnly(1, last);
        assertThat(meaning.again())
                .as("what the client would bury as duplicates")
                .isEmpty();
    }

    private static Id.MessageId id(int sequence) {
        return new Id.MessageId(null, PRODUCER, sequence, sequence);
    }

    private static MessageAck ack(Kind kind, int first, int last, int count, Id.@Nullable TransactionId transaction) {
        return new MessageAck(0, false, transaction, CONSUMER, kind, id(first), id(last), count, null);
    }

    private static final class History {
        final Random random;
        final Mode mode;
        final boolean byPriority;
        final boolean nonBlocking;
        final int prefetch;
        final int priorities;
        final DispatchTracker<Integer> dispatches = new DispatchTracker<>(true);
        final List<Integer> priorityOf = new ArrayList<>();
        final TreeSet<Integer> unsettled = new TreeSet<>();
        final List<Integer> inTransit = new ArrayList<>();
        final List<Integer> buffer = new ArrayList<>();
        final List<Integer> delivered = new ArrayList<>();
        final List<Integer> delayed = new ArrayList<>();
        final Set<Integer> acknowledged = new HashSet<>();
        final Set<Integer> seen = new HashSet<>();
        final Set<Integer> enlisted = new HashSet<>();
        final List<String> events = new ArrayList<>();
        int largestBatch;
        int unreported;
        int transaction;
        boolean hasShownReordering;

        History(Random random) {
            this.random = random;
            mode = List.of(Mode.values()).get(random.nextInt(Mode.values().length));
            byPriority = random.nextBoolean();
            nonBlocking = mode != Mode.TRANSACTED_RANGE && random.nextBoolean();
            prefetch = List.of(1, 2, 5, 20).get(random.nextInt(4));
            priorities = 1 + random.nextInt(3);
        }

        void run() {
            for (int step = 0; step < 200; step++) {
                int action = random.nextInt(20);
                if (action < 6 && dispatches.buffered() < prefetch) {
                    dispatch();
                } else if (action < 11 && !inTransit.isEmpty()) {
                    buffer.add(inTransit.remove(0));
                } else if (action < 16) {
                    receive();
                } else if (action < 18) {
                    finish(true);
                } else if (action == 18) {
                    finish(false);
                } else if (!delayed.isEmpty()) {
                    buffer.add(delayed.remove(0));
                }
                assertThat(buffer.size() + inTransit.size() - seenAmong(buffer))
                        .as("prefetched")
                        .isLessThanOrEqualTo(3 * prefetch + largestBatch + seenAmong(List.copyOf(unsettled)));
                if (!byPriority) {
                    assertThat(seen.containsAll(dispatches.seen(-1)))
                            .as("charged by a close")
                            .isTrue();
                }
                if (buffer.isEmpty()
                        && inTransit.isEmpty()
                        && delayed.isEmpty()
                        && (mode != Mode.LAZY || delivered.isEmpty())) {
                    assertThat(dispatches.buffered()).as("without credit").isLessThan(prefetch);
                }
            }
            while (!buffer.isEmpty() || !inTransit.isEmpty() || !delayed.isEmpty() || !delivered.isEmpty()) {
                buffer.addAll(inTransit);
                buffer.addAll(delayed);
                inTransit.clear();
                delayed.clear();
                receive();
                finish(true);
            }
            assertThat(dispatches.buffered()).as("without credit").isLessThan(prefetch);
            assertThat(dispatches.seen(-2)).as("returned by a close").containsExactlyElementsOf(unsettled);
            if (!byPriority && !nonBlocking) {
                assertThat(unsettled).isEmpty();
            }
        }

        @Override
        public String toString() {
            return mode + (byPriority ? ", by priority" : "") + (nonBlocking ? ", non-blocking" : "") + ", prefetch "
                    + prefetch + ", priorities " + priorityOf + "\n" + String.join("\n", events) + "\n";
        }

        int seenAmong(List<Integer> messages) {
            return (int) messages.stream().filter(seen::contains).count();
        }

        void dispatch() {
            int message = priorityOf.size();
            priorityOf.add(random.nextInt(priorities));
            dispatches.add(id(message), priorityOf.get(message), 0, message);
            unsettled.add(message);
            inTransit.add(message);
        }

        void receive() {
            if (buffer.isEmpty()) {
                return;
            }
            Integer message = byPriority
                    ? buffer.stream().max(Comparator.comparing(priorityOf::get)).orElseThrow()
                    : buffer.get(0);
            buffer.remove(message);
            if (random.nextInt(15) == 0) {
                send(ack(Kind.EXPIRED, message, message, 1, null), List.of(message));
                return;
            }
            seen.add(message);
            delivered.add(message);
            largestBatch = Math.max(largestBatch, delivered.size());
            if (mode == Mode.TRANSACTED_INDIVIDUAL) {
                send(ack(Kind.INDIVIDUAL, message, message, 1, transactionId()), List.of(message));
            } else if (mode != Mode.LAZY && 2 * ++unreported >= prefetch) {
                send(ack(Kind.DELIVERED, message, message, unreported, transactionId()), List.of());
                unreported = 0;
            }
        }

        void finish(boolean accepts) {
            if (delivered.isEmpty() || fitsByChance()) {
                return;
            }
            boolean matched = mode != Mode.TRANSACTED_RANGE || sendRange(Kind.STANDARD, transactionId());
            if (mode == Mode.TRANSACTED_RANGE || (accepts && matched)) {
                unreported = Math.max(0, unreported - delivered.size());
            }
            unreported -= accepts && matched ? 0 : delivered.size();
            if (accepts && matched && transactionId() != null) {
                assertThat(enlisted).as("committed").containsExactlyInAnyOrderElementsOf(delivered);
                enlisted.forEach(dispatches::onSettled);
                unsettled.removeAll(enlisted);
            } else if (accepts && matched) {
                sendRange(Kind.STANDARD, null);
            } else if (random.nextInt(4) == 0) {
                sendRange(Kind.POISON, null);
            } else {
                send(range(Kind.REDELIVERED, null), List.of());
                (nonBlocking ? delayed : buffer).addAll(nonBlocking ? delayed.size() : 0, delivered);
            }
            enlisted.clear();
            delivered.clear();
            transaction++;
        }

        MessageAck range(Kind kind, Id.@Nullable TransactionId in) {
            return ack(kind, delivered.get(0), delivered.get(delivered.size() - 1), delivered.size(), in);
        }

        /**
         * Until a client has shown that it reorders, a range with the right count has the same bytes as that of a client which
         * keeps the order. No broker can tell the two apart, so the twin receives on instead of sending it.
         */
        boolean fitsByChance() {
            List<Integer> range = between();
            return !hasShownReordering
                    && mode != Mode.TRANSACTED_INDIVIDUAL
                    && range.size() == delivered.size()
                    && !delivered.containsAll(range);
        }

        List<Integer> between() {
            int first = delivered.get(0);
            int last = delivered.get(delivered.size() - 1);
            return first > last ? List.of() : List.copyOf(unsettled.subSet(first, true, last, true));
        }

        boolean sendRange(Kind kind, Id.@Nullable TransactionId in) {
            hasShownReordering |=
                    mode != Mode.TRANSACTED_INDIVIDUAL && between().size() != delivered.size();
            return send(range(kind, in), delivered);
        }

        boolean send(MessageAck ack, List<Integer> meant) {
            if (ack.kind() == Kind.STANDARD && ack.transactionId() == null) {
                acknowledged.addAll(meant);
            }
            Optional<DispatchTracker.Meaning<Integer>> meaning = dispatches.acknowledge(ack, 0);
            events.add(ack.kind() + " of " + (meant.isEmpty() ? delivered : meant) + " among " + priorityOf.size()
                    + ": " + meaning);
            if (meaning.isEmpty()) {
                assertThat(byPriority && mode == Mode.TRANSACTED_RANGE)
                        .as("refused")
                        .isTrue();
                return false;
            }
            List<Integer> named = meaning.get().named();
            List<Integer> again = meaning.get().again();
            assertThat(named)
                    .allMatch(each ->
                            meant.contains(each) || (ack.kind() == Kind.STANDARD && acknowledged.contains(each)));
            assertThat(again).noneMatch(each -> buffer.contains(each) || delayed.contains(each));
            if (ack.transactionId() == null) {
                named.forEach(unsettled::remove);
            } else {
                enlisted.addAll(named);
            }
            again.forEach(unsettled::remove);
            return true;
        }

        Id.@Nullable TransactionId transactionId() {
            return mode == Mode.CLIENT || mode == Mode.LAZY ? null : new Id.LocalTransactionId(transaction);
        }
    }
}
