package io.corduroy.broker.kafka;

import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.record.KafkaRecords;
import io.corduroy.broker.state.AccessState;
import io.corduroy.broker.state.kafka.IdleEntries;
import io.corduroy.broker.state.kafka.TransactionalIds;
import io.corduroy.broker.state.kafka.UserQuotas;
import io.corduroy.protocol.transaction.TransactionState;
import io.corduroy.protocol.transaction.TransactionView;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The transactional IDs as of the end of the log, each within its owner's share of their memory limit. */
final class IdTable {
    private static final Logger LOG = LoggerFactory.getLogger(IdTable.class);

    /** As Kafka's default {@code transactional.id.expiration.ms}. */
    private static final long EXPIRY_MS = 7 * 86_400_000L;

    /** An ID that was used within this time is not forgotten for another. */
    private static final long PROTECTED_MS = 5 * 60_000L;

    private static final int HEAP_PART = 16;
    private static final int MIN_BYTES = 2 << 20;
    private static final int FORGOTTEN_PER_RUN = 256;
    private static final long WARNING_INTERVAL_MS = 60_000;

    /** The last unapplied record about an ID. The view is null if the record forgets it. */
    private record Change(@Nullable TransactionView view, long record) {}

    private final int partition;
    private final TransactionalIds applied;
    private final Journal journal;
    private final long maxBytes;
    private final Map<String, Change> unapplied = new HashMap<>(); // for look-ups only
    private final UserQuotas quotas = new UserQuotas();
    private final IdleEntries<String, TransactionView> finished =
            new IdleEntries<>(quotas, TransactionView::changedMs, PROTECTED_MS);
    private boolean forgetting;
    private long nextWarningMs;

    IdTable(int partition, long memoryBytes, TransactionalIds applied, Journal journal) {
        this.partition = partition;
        this.applied = applied;
        this.journal = journal;
        this.maxBytes = Math.max(MIN_BYTES, memoryBytes / HEAP_PART);
    }

    /** This replica leads, and has applied its whole log. */
    void onEpochStarted() {
        applied.finished().forEach(view -> account(null, view));
        applied.unfinished().forEach(view -> account(null, view));
    }

    @Nullable
    TransactionView get(String transactionalId) {
        Change change = unapplied.get(transactionalId);
        return change != null ? change.view : applied.get(transactionalId);
    }

    /** Forgets idle IDs until there is memory for a change. Returns false if too few are idle. */
    boolean makeRoomFor(TransactionView changed) {
        long owner = AccessState.ownerOf(changed.owner());
        String id = changed.transactionalId();
        boolean isNew = get(id) == null;
        for (int forgotten = 0; !quotas.admits(owner, growth(get(id), changed), isNew, maxBytes); forgotten++) {
            TransactionView idle =
                    forgotten < FORGOTTEN_PER_RUN ? finished.displacedBy(owner, journal.wallClockMs()) : null;
            if (idle == null) {
                warn(changed.owner());
                return false;
            }
            if (idle.transactionalId().equals(id)) { // it is in use again
                put(idle.with(idle.state(), idle.producer(), journal.wallClockMs()));
            } else {
                forget(idle.transactionalId());
            }
        }
        return true;
    }

    /** Kafka's responses have no text. */
    private void warn(String user) {
        if (journal.nowMs() >= nextWarningMs) {
            nextWarningMs = journal.nowMs() + WARNING_INTERVAL_MS;
            LOG.warn(
                    "memory limit for transactional IDs reached; reuse IDs or add heap: partition={} user={} userBytes={} bytes={}/{}",
                    partition,
                    IdCoordinator.printable(user),
                    quotas.bytesOf(AccessState.ownerOf(user)),
                    quotas.totalBytes(),
                    maxBytes);
        }
    }

    /** Appends a change. Except for a commit it lingers: the caller requests a flush if a client waits. */
    void put(TransactionView view) {
        append(view.transactionalId(), view, KafkaRecords.transactionalId(view));
    }

    private void forget(String transactionalId) {
        append(transactionalId, null, KafkaRecords.idForgotten(transactionalId));
    }

    private void append(String transactionalId, @Nullable TransactionView view, ByteBuffer record) {
        if (view != null && view.state() == TransactionState.PREPARE_COMMIT) {
            journal.appendDecision(record, true); // or a power loss could commit only some of the participants
        } else {
            journal.appendLingering(record);
        }
        account(get(transactionalId), view);
        Change change = new Change(view, journal.appendedRecords());
        unapplied.put(transactionalId, change);
        journal.onceApplied(() -> unapplied.remove(transactionalId, change));
    }

    private void account(@Nullable TransactionView old, @Nullable TransactionView changed) {
        if (old != null) {
            long owner = AccessState.ownerOf(old.owner());
            quotas.add(owner, -TransactionalIds.bytesOf(old));
            finished.remove(owner, old.transactionalId());
        }
        if (changed != null) {
            long owner = AccessState.ownerOf(changed.owner());
            quotas.add(owner, TransactionalIds.bytesOf(changed));
            if (!changed.state().isUnfinished()) {
                finished.add(owner, changed.transactionalId(), changed);
            }
        }
    }

    private static long growth(@Nullable TransactionView old, TransactionView changed) {
        return TransactionalIds.bytesOf(changed) - (old == null ? 0 : TransactionalIds.bytesOf(old));
    }

    /** Forgets some finished IDs that have expired. */
    void forgetOld() {
        if (journal.nowMs() < nextDueMs()) {
            return;
        }
        applied.finished().stream()
                .limit(FORGOTTEN_PER_RUN)
                .takeWhile(view -> view.changedMs() + EXPIRY_MS <= journal.wallClockMs())
                .map(TransactionView::transactionalId)
                .filter(id -> !unapplied.containsKey(id)) // in use again
                .toList()
                .forEach(this::forget);
        forgetting = true;
        journal.whenApplied(() -> forgetting = false);
    }

    /** When {@link #forgetOld} has something to do. */
    long nextDueMs() {
        return forgetting || applied.finished().isEmpty()
                ? Long.MAX_VALUE
                : journal.whenWallClockReaches(
                        applied.finished().iterator().next().changedMs() + EXPIRY_MS);
    }
}
