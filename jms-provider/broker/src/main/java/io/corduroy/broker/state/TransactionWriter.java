package io.corduroy.broker.state;

import io.corduroy.broker.record.Varints;
import io.corduroy.broker.state.checkpoint.ItemType;
import io.corduroy.broker.state.checkpoint.ItemWriter;
import io.corduroy.broker.state.checkpoint.SnapshotPart;
import io.corduroy.broker.state.duplicate.DuplicateId;
import io.corduroy.broker.state.transaction.Transaction;
import io.corduroy.broker.state.transaction.Transaction.Acknowledgment;
import io.corduroy.broker.tuning.Tuning;
import io.corduroy.log.CheckpointState.Sink;
import io.corduroy.protocol.value.LaneRange;
import java.io.IOException;
import java.util.List;

/** Streams one open transaction of a snapshot; {@link ItemType} describes the items. */
final class TransactionWriter extends ItemWriter {
    private static final int MAX_SEND_BYTES = 34;

    private final Sink sink;
    /** Only its immutable identity is read. */
    private final Transaction transaction;

    private final Transaction.Sends sends;

    private TransactionWriter(Sink sink, int version, Tuning tuning, Transaction transaction, Transaction.Sends sends) {
        super(version, tuning);
        this.sink = sink;
        this.transaction = transaction;
        this.sends = sends;
    }

    /** A snapshot of the transaction. */
    static SnapshotPart frozen(Transaction transaction, int version, Tuning tuning) {
        Transaction.Sends sends = transaction.durableSends().frozen();
        List<Acknowledgment> acknowledgments = List.copyOf(transaction.acknowledgments());
        return (sink, emptied) ->
                new TransactionWriter(sink, version, tuning, transaction, sends).writeAll(acknowledgments);
    }

    private void writeAll(List<Acknowledgment> all) throws IOException {
        int firstSends = firstItemCount(sends.count);
        List<Acknowledgment> first = isVersion1() ? all : List.of();
        beginItem(ItemType.TRANSACTION, MAX_SEND_BYTES * firstSends + maxBytes(first));
        Varints.put(out, transaction.client().number());
        Varints.put(out, transaction.session());
        Varints.put(out, transaction.number());
        sends(0, firstSends);
        acknowledgments(first);
        for (int from = firstSends; from < sends.count; from += elementsPerItem()) {
            beginItem(ItemType.MORE_SENDS, MAX_SEND_BYTES * elementsPerItem());
            sends(from, Math.min(sends.count, from + elementsPerItem()));
        }
        for (int i = first.size(); i < all.size(); i++) {
            List<Acknowledgment> one = all.subList(i, i + 1); // it came from one record, so it fits an entry
            beginItem(ItemType.MORE_ACKNOWLEDGMENTS, maxBytes(one));
            acknowledgments(one);
        }
        delayedSends();
        namedSends();
        write(takeEntries(), sink);
    }

    private void beginItem(int type, int atMostBytes) throws IOException {
        stream(sink, type, atMostBytes);
        Varints.put(out, transaction.id());
    }

    private void sends(int from, int end) {
        Varints.put(out, end - from);
        for (int i = from; i < end; i++) {
            Varints.put(out, sends.positions[i]);
            Varints.put(out, sends.recordIndexes[i]);
            Varints.put(out, sends.destinations[i]);
            Varints.put(out, sends.lanes[i]);
            Varints.putZigzag(out, sends.expirations[i]);
            Varints.put(out, sends.recordBytes[i]);
        }
    }

    private static int maxBytes(List<Acknowledgment> acknowledgments) {
        return acknowledgments.stream()
                .mapToInt(each -> Varints.MAX_BYTES * (2 + 3 * each.ranges().size()))
                .sum();
    }

    private void acknowledgments(List<Acknowledgment> acknowledgments) {
        Varints.put(out, acknowledgments.size());
        for (Acknowledgment each : acknowledgments) {
            Varints.put(out, each.subscription());
            Varints.put(out, each.ranges().size());
            for (LaneRange range : each.ranges()) {
                Varints.put(out, range.lane());
                Varints.put(out, range.firstSequence());
                Varints.put(out, range.count());
            }
        }
    }

    private void delayedSends() throws IOException {
        for (int i = 0; i < sends.count; i++) {
            if (sends.dueTimes[i] != 0) {
                beginItem(ItemType.DELAYED_SEND, 0);
                Varints.put(out, i);
                Varints.putZigzag(out, sends.dueTimes[i]);
            }
        }
    }

    private void namedSends() throws IOException {
        for (int i = 0; i < sends.count; i++) {
            DuplicateId id = sends.duplicateId(i);
            if (id != null) {
                beginItem(ItemType.SEND_DUPLICATE_ID, 0);
                Varints.put(out, i);
                out.putLong(id.high()).putLong(id.low());
            }
        }
    }
}
