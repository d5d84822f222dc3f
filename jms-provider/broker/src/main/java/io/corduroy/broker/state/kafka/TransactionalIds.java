package io.corduroy.broker.state.kafka;

import io.corduroy.broker.record.KafkaRecords;
import io.corduroy.broker.record.Varints;
import io.corduroy.broker.state.checkpoint.ItemType;
import io.corduroy.broker.state.checkpoint.ItemWriter;
import io.corduroy.protocol.transaction.TopicPartitions;
import io.corduroy.protocol.transaction.TransactionCodec;
import io.corduroy.protocol.transaction.TransactionState;
import io.corduroy.protocol.transaction.TransactionView;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The replicated state of the Kafka transactional IDs that this partition coordinates. */
public final class TransactionalIds {
    /** The heap of an ID without its texts and lists, with its copies on the leader and in a checkpoint. */
    private static final int FIXED_BYTES = 600;

    private static final int TOPIC_BYTES = 100;
    private static final int NUMBER_BYTES = 12;

    private final NavigableMap<String, TransactionView> byName = new TreeMap<>();
    private final Map<Long, TransactionView> unfinished = new TreeMap<>();

    /** The least recently changed comes first. */
    private final Map<String, TransactionView> finished = new LinkedHashMap<>();

    private long commits;
    private long aborts;

    public TransactionalIds() {}

    /** The estimated heap of an ID. */
    public static long bytesOf(TransactionView view) {
        long bytes = FIXED_BYTES
                + 3L * (view.transactionalId().length() + view.owner().length())
                + (long) NUMBER_BYTES * view.participants().size();
        for (TopicPartitions each : view.topics()) {
            bytes += TOPIC_BYTES
                    + 3L * each.topic().length()
                    + (long) NUMBER_BYTES * each.partitions().size();
        }
        return bytes;
    }

    public @Nullable TransactionView get(String transactionalId) {
        return byName.get(transactionalId);
    }

    /** The IDs that follow one, by name. */
    public Collection<TransactionView> after(String transactionalId) {
        return Collections.unmodifiableCollection(
                byName.tailMap(transactionalId, false).values());
    }

    /** The IDs whose transaction is open, or has an outcome that a participant has yet to confirm. */
    public Collection<TransactionView> unfinished() {
        return Collections.unmodifiableCollection(unfinished.values());
    }

    /** The unfinished transaction of a producer. */
    public @Nullable TransactionView unfinished(long producerId) {
        return unfinished.get(producerId);
    }

    /** The other IDs, the least recently changed first. */
    public Collection<TransactionView> finished() {
        return Collections.unmodifiableCollection(finished.values());
    }

    /** How many commits were decided since this replica began to lead or follow. */
    public long commits() {
        return commits;
    }

    /** The same for aborts. */
    public long aborts() {
        return aborts;
    }

    public void resetCounts() {
        commits = 0;
        aborts = 0;
    }

    /** Also reads a checkpoint item. */
    public void applyChanged(ByteBuffer in) {
        TransactionView view = KafkaRecords.readId(in);
        TransactionView old = byName.get(view.transactionalId());
        if (old != null && old.state() == TransactionState.ONGOING) {
            commits += view.state() == TransactionState.PREPARE_COMMIT ? 1 : 0;
            aborts += view.state() == TransactionState.PREPARE_ABORT ? 1 : 0;
        }
        put(view);
    }

    public void retain(Predicate<String> ids) {
        byName.keySet().stream().filter(ids.negate()).toList().forEach(this::remove);
    }

    public void applyForgotten(ByteBuffer in) {
        remove(Varints.getString(in));
    }

    /** Aborts open transactions and fences every producer: it may have got further than the backup knows. */
    public void onRestored(long timeMs) {
        List<TransactionView> open = List.copyOf(unfinished.values());
        List.copyOf(finished.values()).forEach(view -> fence(view, view.changedMs()));
        open.forEach(view -> fence(view, timeMs));
    }

    private void fence(TransactionView view, long timeMs) {
        put(view.with(
                view.state() == TransactionState.ONGOING ? TransactionState.PREPARE_ABORT : view.state(),
                view.producer().fenced(TransactionView.Producer.LAST_EPOCH),
                timeMs));
    }

    private void put(TransactionView view) {
        remove(view.transactionalId());
        byName.put(view.transactionalId(), view);
        if (view.state().isUnfinished()) {
            unfinished.put(view.producer().id(), view);
        } else {
            finished.put(view.transactionalId(), view);
        }
    }

    private void remove(String transactionalId) {
        TransactionView old = byName.remove(transactionalId);
        if (old != null) {
            unfinished.remove(old.producer().id());
            finished.remove(transactionalId);
        }
    }

    public void write(ItemWriter items) {
        finished.values().forEach(view -> write(items, view));
        unfinished.values().forEach(view -> write(items, view));
    }

    private static void write(ItemWriter items, TransactionView view) {
        ByteBuffer body = TransactionCodec.encode(view);
        items.begin(ItemType.TRANSACTIONAL_ID, body.remaining());
        items.out.put(body);
    }
}
