package io.corduroy.broker.kafka;

import static io.corduroy.protocol.transaction.TransactionState.COMPLETE_ABORT;
import static io.corduroy.protocol.transaction.TransactionState.COMPLETE_COMMIT;
import static io.corduroy.protocol.transaction.TransactionState.EMPTY;
import static io.corduroy.protocol.transaction.TransactionState.ONGOING;
import static io.corduroy.protocol.transaction.TransactionState.PREPARE_ABORT;
import static io.corduroy.protocol.transaction.TransactionState.PREPARE_COMMIT;

import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.record.KafkaRecords;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.protocol.transaction.Caller;
import io.corduroy.protocol.transaction.TopicPartitions;
import io.corduroy.protocol.transaction.TransactionCodec;
import io.corduroy.protocol.transaction.TransactionError;
import io.corduroy.protocol.transaction.TransactionRequest.Add;
import io.corduroy.protocol.transaction.TransactionRequest.End;
import io.corduroy.protocol.transaction.TransactionRequest.Init;
import io.corduroy.protocol.transaction.TransactionResponse;
import io.corduroy.protocol.transaction.TransactionView;
import io.corduroy.protocol.transaction.TransactionView.Producer;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides the transactions of the IDs that hash to this partition (KIP-98). An ID goes from EMPTY or COMPLETE to ONGOING with
 * its first participant, to PREPARE with the decision, and to COMPLETE when all participants have confirmed that.
 *
 * <p>A request that has to wait for participants is executed again when they have confirmed.
 */
final class IdCoordinator {
    private static final Logger LOG = LoggerFactory.getLogger(IdCoordinator.class);

    private static final int MAX_TIMEOUT_MS = 86_400_000;
    private static final int MAX_ID_BYTES = 128 << 10;
    private static final long MAX_WAIT_MS = 5_000;
    private static final long TIMER_STEP_MS = 200;

    /** @param giveUp responds without the participants */
    private record Waiting(Runnable repeat, Runnable giveUp, long deadlineMs) {}

    private final PartitionState state;
    private final Journal journal;
    private final TransactionStep.Sender sender;
    private final IdTable ids;
    private final ParticipantNotifier rounds;
    private final ConnectionOrder connections;

    /** At most one request per ID, the oldest first. */
    private final Map<String, Waiting> waiting = new LinkedHashMap<>();

    /** When each ongoing transaction times out, by the monotonic clock. For look-ups only. */
    private final Map<String, Long> deadlinesMs = new HashMap<>();

    private long nextDueMs = Long.MAX_VALUE;

    IdCoordinator(
            int partition, long memoryBytes, PartitionState state, Journal journal, TransactionStep.Sender sender) {
        this.state = state;
        this.journal = journal;
        this.sender = sender;
        this.ids = new IdTable(partition, memoryBytes, state.transactionalIds(), journal);
        this.rounds = new ParticipantNotifier(state.transactionalIds(), journal, sender);
        this.connections = new ConnectionOrder(memoryBytes);
    }

    void onEpochStarted() {
        ids.onEpochStarted();
        connections.onEpochStarted(journal.nowMs());
        nextDueMs = state.transactionalIds().unfinished().isEmpty() ? Long.MAX_VALUE : journal.nowMs();
    }

    /** An ID as of the end of the log. */
    @Nullable
    TransactionView get(String transactionalId) {
        return ids.get(transactionalId);
    }

    // Requests

    void init(Init request, String user, Consumer<TransactionResponse> reply) {
        Caller caller = request.caller();
        TransactionView view = ids.get(caller.transactionalId());
        if (request.timeoutMs() <= 0 || request.timeoutMs() > MAX_TIMEOUT_MS) {
            respond(reply, TransactionError.INVALID_TRANSACTION_TIMEOUT);
            return;
        }
        if (view == null) {
            create(request, user, reply);
            return;
        }
        Producer old = view.producer();
        boolean continues = caller.producerId() != Caller.NONE;
        boolean repeats = old.isSuccessorOf(caller);
        if (continues && !repeats && (caller.producerId() != old.id() || caller.epoch() != old.epoch())) {
            respond(reply, TransactionError.PRODUCER_FENCED);
            return;
        }
        if (!admit(view, caller, reply)) {
            return;
        }
        if (view.state() == ONGOING && !repeats) {
            view = store(
                    view.with(PREPARE_ABORT, successor(request, old.id(), old.epoch() + 1), journal.wallClockMs()));
        }
        if (view.state().isEnding()) {
            await(
                    view,
                    () -> init(request, user, reply),
                    () -> respond(reply, TransactionError.CONCURRENT_TRANSACTIONS));
        } else if (repeats && old.epoch() < Producer.LAST_EPOCH) {
            respond(reply, view);
        } else if (journal.isReserveLow()) {
            respond(reply, TransactionError.COORDINATOR_NOT_AVAILABLE);
        } else {
            Producer next = old.epoch() + 1 < Producer.LAST_EPOCH
                    ? successor(request, old.id(), old.epoch() + 1)
                    : successor(request, newProducerId(), 0);
            connections.admits(next.id(), caller, journal.nowMs());
            respond(reply, store(view.with(EMPTY, next, journal.wallClockMs())));
        }
    }

    private void create(Init request, String user, Consumer<TransactionResponse> reply) {
        Producer first = successor(request, newProducerId(), 0);
        TransactionView view = new TransactionView(
                request.caller().transactionalId(),
                user,
                first,
                EMPTY,
                0,
                -1,
                journal.wallClockMs(),
                List.of(),
                List.of());
        if (journal.isReserveLow() || !ids.makeRoomFor(view)) {
            respond(reply, TransactionError.COORDINATOR_NOT_AVAILABLE);
        } else if (admit(view, request.caller(), reply)) {
            respond(reply, store(view));
        }
    }

    private static Producer successor(Init request, long producerId, int epoch) {
        Caller caller = request.caller();
        return new Producer(producerId, epoch, request.timeoutMs(), caller.producerId(), caller.epoch());
    }

    /** 62 bits that are as good as random. They depend on the time, because positions repeat after a restore. */
    private long newProducerId() {
        long hash = state.split().partition();
        for (long part : new long[] {state.logId(), state.epoch(), journal.appendedRecords(), journal.wallClockMs()}) {
            hash = (hash ^ part) * 0x9e3779b97f4a7c15L;
            hash ^= hash >>> 29;
        }
        return hash >>> 2;
    }

    void add(Add request, Consumer<TransactionResponse> reply) {
        TransactionView view = admit(request.caller(), reply);
        if (view == null) {
            return;
        }
        if (!view.state().isEnding()) {
            TransactionView added = view.ongoing(
                    Stream.concat(view.participants().stream(), request.participants().stream())
                            .distinct()
                            .sorted()
                            .toList(),
                    union(view.topics(), request.topics()),
                    journal.wallClockMs());
            if (!added.participants().equals(view.participants())
                    || !added.topics().equals(view.topics())) {
                if (TransactionCodec.encode(added).remaining() > Math.min(MAX_ID_BYTES, journal.maxRecordBytes() / 2)) {
                    respond(reply, TransactionError.INVALID_REQUEST);
                    return;
                }
                if (journal.isReserveLow() || !ids.makeRoomFor(added)) {
                    respond(reply, TransactionError.COORDINATOR_NOT_AVAILABLE);
                    return;
                }
                view = store(added);
            }
        }
        if (view.state() == ONGOING && rounds.isConfirmed(view)) {
            respond(reply, TransactionError.NONE);
        } else {
            await(view, () -> add(request, reply), () -> respond(reply, TransactionError.CONCURRENT_TRANSACTIONS));
        }
    }

    private static List<TopicPartitions> union(List<TopicPartitions> some, List<TopicPartitions> others) {
        Map<String, SortedSet<Integer>> all = new TreeMap<>();
        Stream.concat(some.stream(), others.stream())
                .forEach(each -> all.computeIfAbsent(each.topic(), topic -> new TreeSet<>())
                        .addAll(each.partitions()));
        return all.entrySet().stream()
                .map(each -> new TopicPartitions(each.getKey(), List.copyOf(each.getValue())))
                .toList();
    }

    void end(End request, Consumer<TransactionResponse> reply) {
        if (!request.commit() && isAbortedFor(request.caller())) {
            respond(reply, TransactionError.NONE);
            return;
        }
        TransactionView view = admit(request.caller(), reply);
        if (view == null) {
            return;
        }
        if (view.state() == ONGOING) {
            view = store(view.with(
                    request.commit() ? PREPARE_COMMIT : PREPARE_ABORT, view.producer(), journal.wallClockMs()));
        }
        if (view.state() == EMPTY || view.state().isCommit() != request.commit()) {
            respond(reply, TransactionError.INVALID_TXN_STATE);
        } else if (view.state().isEnding()) {
            // Participants confirm only a committed decision, so the response need not wait for the COMPLETE record.
            await(
                    view,
                    () -> reply.accept(TransactionResponse.of(TransactionError.NONE)),
                    () -> respond(reply, TransactionError.NONE));
        } else {
            respond(reply, TransactionError.NONE);
        }
    }

    /** Whether the caller's transaction has timed out, and no other producer has taken the ID since. */
    private boolean isAbortedFor(Caller caller) {
        TransactionView view = ids.get(caller.transactionalId());
        return view != null
                && (view.state() == PREPARE_ABORT || view.state() == COMPLETE_ABORT)
                && view.producer().isSuccessorOf(caller);
    }

    /** Aborts as if the producer had asked for the next epoch, so that it can continue once it does (KIP-588). */
    private void timeOut(TransactionView view) {
        Producer old = view.producer();
        Producer next = new Producer(old.id(), old.epoch() + 1, old.timeoutMs(), old.id(), old.epoch());
        store(view.with(PREPARE_ABORT, next, journal.wallClockMs()));
    }

    /** Aborts an open transaction and fences its producer. Returns false if the ID has none. */
    boolean abort(String transactionalId) {
        TransactionView view = ids.get(transactionalId);
        if (view == null || view.state() != ONGOING) {
            return false;
        }
        store(view.with(PREPARE_ABORT, view.producer().fenced(view.producer().epoch() + 1), journal.wallClockMs()));
        return true;
    }

    /** The ID of a caller that may use it; otherwise null, after the response. */
    private @Nullable TransactionView admit(Caller caller, Consumer<TransactionResponse> reply) {
        TransactionView view = ids.get(caller.transactionalId());
        if (view == null || view.producer().id() != caller.producerId()) {
            respond(reply, TransactionError.INVALID_PRODUCER_ID_MAPPING);
            return null;
        }
        if (view.producer().epoch() != caller.epoch() || caller.epoch() == Producer.LAST_EPOCH) {
            respond(reply, TransactionError.PRODUCER_FENCED);
            return null;
        }
        return admit(view, caller, reply) ? view : null;
    }

    /** Checks the connection, and ends the ID's waiting request, which must not take effect after this one. */
    private boolean admit(TransactionView view, Caller caller, Consumer<TransactionResponse> reply) {
        if (!connections.admits(view.producer().id(), caller, journal.nowMs())) {
            respond(reply, TransactionError.STALE_CONNECTION);
            return false;
        }
        Waiting earlier = waiting.remove(view.transactionalId());
        if (earlier != null) {
            earlier.giveUp.run();
        }
        return true;
    }

    private void await(TransactionView view, Runnable repeat, Runnable giveUp) {
        waiting.put(view.transactionalId(), new Waiting(repeat, giveUp, journal.nowMs() + MAX_WAIT_MS));
    }

    private TransactionView store(TransactionView view) {
        ids.put(view);
        if (view.state() == ONGOING) {
            startTimeout(view);
        } else {
            deadlinesMs.remove(view.transactionalId());
        }
        if (view.state().isUnfinished()) {
            journal.requestFlush();
        }
        journal.onceApplied(() -> {
            rounds.onChanged(view.transactionalId());
            if (view.state().isUnfinished()) {
                nextDueMs = Math.min(nextDueMs, journal.nowMs() + TIMER_STEP_MS);
            }
        });
        return view;
    }

    private void respond(Consumer<TransactionResponse> reply, TransactionError error) {
        journal.whenApplied(() -> reply.accept(TransactionResponse.of(error)));
    }

    private void respond(Consumer<TransactionResponse> reply, TransactionView view) {
        journal.whenApplied(() -> reply.accept(TransactionResponse.ofIds(List.of(view.withoutTopics()))));
    }

    // Participants

    void onConfirmed(int participant, TransactionStep step) {
        TransactionView applied = rounds.onConfirmed(participant, step);
        TransactionView view = applied == null ? null : ids.get(applied.transactionalId());
        if (view == null || !view.state().isUnfinished() || !rounds.isConfirmed(view)) {
            return;
        }
        if (view.state().isEnding()) {
            store(view.with(
                    view.state().isCommit() ? COMPLETE_COMMIT : COMPLETE_ABORT,
                    view.producer(),
                    journal.wallClockMs()));
        }
        Waiting request = waiting.remove(view.transactionalId());
        if (request != null) {
            request.repeat.run();
        }
    }

    /** A transaction that is not unfinished here has no participant left, so the join came after the outcome. */
    void onAsked(int participant, TransactionStep step) {
        TransactionView view = state.transactionalIds().unfinished(step.producerId());
        if (view == null || view.number() != step.number()) {
            journal.append(KafkaRecords.abortPresumed()); // a deposed leader, which may not know it, cannot commit this
            journal.onceApplied(() -> sender.send(participant, step.as(TransactionStep.Kind.ABORT)));
        }
    }

    // Time

    /** Handles timeouts, repeats unconfirmed steps and forgets old IDs. */
    void run() {
        long nowMs = journal.nowMs();
        while (firstDeadlineMs() <= nowMs) {
            Map.Entry<String, Waiting> first = waiting.entrySet().iterator().next();
            Runnable giveUp = first.getValue().giveUp;
            waiting.remove(first.getKey());
            giveUp.run();
        }
        ids.forgetOld();
        if (nowMs < nextDueMs) {
            return;
        }
        long dueMs = Long.MAX_VALUE;
        for (TransactionView view : state.transactionalIds().unfinished()) {
            dueMs = Math.min(dueMs, rounds.resend(view));
            TransactionView latest = ids.get(view.transactionalId());
            if (latest != null && latest.state() == ONGOING) {
                long deadlineMs = startTimeout(latest);
                dueMs = Math.min(dueMs, deadlineMs);
                if (nowMs >= deadlineMs) {
                    timeOut(latest);
                    LOG.info(
                            "aborting a Kafka transaction that has timed out: transactionalId={} timeoutMs={}",
                            printable(view.transactionalId()),
                            view.producer().timeoutMs());
                }
            }
        }
        nextDueMs = Math.max(dueMs, nowMs + TIMER_STEP_MS);
    }

    /** Returns the deadline, which only the first call sets. A new leader has just the stored start time to go by. */
    private long startTimeout(TransactionView view) {
        return deadlinesMs.computeIfAbsent(
                view.transactionalId(),
                id -> Math.min(
                        journal.whenWallClockReaches(view.deadlineMs()),
                        journal.nowMs() + view.producer().timeoutMs()));
    }

    static String printable(String text) {
        return text.replaceAll("\\p{Cntrl}", "?");
    }

    private long firstDeadlineMs() {
        return waiting.isEmpty() ? Long.MAX_VALUE : waiting.values().iterator().next().deadlineMs;
    }

    long nextDueMs() {
        return Math.min(Math.min(nextDueMs, firstDeadlineMs()), ids.nextDueMs());
    }
}
