package io.corduroy.broker.state;

import io.corduroy.broker.collection.NumberMap;
import io.corduroy.broker.record.BranchFields;
import io.corduroy.broker.record.Varints;
import io.corduroy.broker.state.client.ClientState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.broker.state.duplicate.DuplicateId;
import io.corduroy.broker.state.message.DelayedMessageStore;
import io.corduroy.broker.state.message.DuplicateDetector;
import io.corduroy.broker.state.message.LaneStore;
import io.corduroy.broker.state.message.StateListener;
import io.corduroy.broker.state.transaction.Transaction;
import io.corduroy.broker.state.transaction.XaBranchTable;
import io.corduroy.protocol.value.BranchId;
import io.corduroy.protocol.value.BranchState;
import io.corduroy.protocol.value.LaneRange;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The undecided transactions. Applies each commit or rollback atomically. */
final class OpenTransactions {
    private final LaneStore lanes;
    private final DelayedMessageStore schedules;
    private final ClientTable attachments;
    private final DestinationTable destinations;
    private final DuplicateDetector duplicates;
    private StateListener listener = StateListener.NOBODY;

    LongConsumer whenEnded = id -> {};
    long nextTransaction = 1;
    final NumberMap<Transaction> open = new NumberMap<>();
    /** Transient sends by transaction ID. They may precede its first record, and are lost with the epoch. */
    final NumberMap<Transaction.Sends> transientSends = new NumberMap<>();

    final TwoPhaseCommitState preparations;

    OpenTransactions(
            LaneStore lanes,
            DelayedMessageStore schedules,
            ClientTable attachments,
            DestinationTable destinations,
            DuplicateDetector duplicates) {
        this.duplicates = duplicates;
        this.lanes = lanes;
        this.schedules = schedules;
        this.attachments = attachments;
        this.destinations = destinations;
        preparations = new TwoPhaseCommitState(open, attachments);
        destinations.whenMovedTopicRelays = this::unaddressSendsTo;
    }

    /** These sends began before their topic moved, when it had no subscribers. Relayed, they would follow later ones. */
    private void unaddressSendsTo(int topic) {
        open.forEach(each -> each.durableSends().unaddress(topic));
        transientSends.forEach(each -> each.unaddress(topic));
    }

    void listen(StateListener newListener) {
        listener = newListener;
    }

    void applyBegun(ByteBuffer record) {
        long id = Varints.get(record);
        ClientState client = attachments.clients.get(Varints.get(record));
        int session = Varints.getInt(record);
        long number = Varints.get(record);
        nextTransaction = Math.max(nextTransaction, id + 1);
        if (client != null) {
            open.put(id, new Transaction(id, client, session, number));
        }
    }

    /** The transient sends of a transaction, whose begin record may not be applied yet. */
    Transaction.Sends transientSendsOf(long id) {
        Transaction.Sends sends = transientSends.get(id);
        if (sends == null) {
            sends = new Transaction.Sends();
            transientSends.put(id, sends);
        }
        return sends;
    }

    Map<Long, Set<Destination>> sendsTo(Predicate<Destination> wanted) {
        Map<Long, Set<Destination>> found = new TreeMap<>();
        open.forEach(each -> collect(each.id(), each.durableSends(), wanted, found));
        for (long id : transientSends.sortedKeys()) {
            collect(id, transientSendsOf(id), wanted, found);
        }
        return found;
    }

    private void collect(
            long id, Transaction.Sends sends, Predicate<Destination> wanted, Map<Long, Set<Destination>> found) {
        for (int i = 0; i < sends.count; i++) {
            boolean repeats = i > 0 && sends.destinations[i] == sends.destinations[i - 1];
            Destination destination = repeats ? null : destinations.get(sends.destinations[i]);
            if (destination != null && wanted.test(destination)) {
                found.computeIfAbsent(id, any -> new LinkedHashSet<>()).add(destination);
            }
        }
    }

    void applyCommitted(long id) {
        Transaction transaction = open.remove(id);
        if (transaction == null) {
            return;
        }
        remember(transaction, true);
        enqueueAll(transaction, transaction.durableSends());
        for (Transaction.Acknowledgment each : transaction.acknowledgments()) {
            Subscription subscription = destinations.subscription(each.subscription());
            if (subscription != null) {
                each.ranges().forEach(range -> lanes.acknowledge(subscription, range));
            }
        }
        Transaction.Sends transientToo = transientSends.remove(id);
        if (transientToo != null) {
            enqueueAll(transaction, transientToo);
        }
        listener.onCommitted(transaction);
    }

    private void enqueueAll(Transaction transaction, Transaction.Sends sends) {
        for (int i = 0; i < sends.count; i++) {
            int end = lanes.enqueuer.enqueuePlain(destinations.get(sends.destinations[i]), sends, i);
            if (end > i) {
                i = end - 1;
                continue;
            }
            Destination destination = targetOf(sends, i);
            if (destination != null && sends.dueTimes[i] != 0) {
                schedules.add(
                        destination,
                        sends.lanes[i],
                        sends.positions[i],
                        sends.recordIndexes[i],
                        sends.recordBytes[i],
                        sends.expirations[i],
                        transaction.client(),
                        sends.dueTimes[i],
                        destinations.nextSubscription,
                        destinations.nextTransientSubscription());
            } else if (destination != null) {
                lanes.enqueuer.enqueueStored(
                        destination,
                        sends.lanes[i],
                        sends.positions[i],
                        sends.recordIndexes[i],
                        sends.recordBytes[i],
                        sends.expirations[i],
                        transaction.client());
            }
            lanes.records(sends.lanes[i]).remove(sends.positions[i], sends.recordIndexes[i]);
        }
    }

    /** The destination of a committed send; null if it was deleted or the message is a duplicate. */
    private @Nullable Destination targetOf(Transaction.Sends sends, int send) {
        Destination destination = destinations.get(sends.destinations[send]);
        DuplicateId id = sends.duplicateId(send);
        boolean isDuplicate =
                destination != null && id != null && !duplicates.accept(destination, sends.lanes[send], id);
        return isDuplicate ? null : destination;
    }

    /** Ends the transactions prepared under a branch, or the unprepared transaction of a one-phase commit. */
    void applyBranchDecided(ByteBuffer record) {
        BranchState state = BranchFields.state(record);
        long unprepared = Varints.get(record);
        BranchId branch = BranchFields.get(record);
        List<Transaction> parts = new ArrayList<>(preparations.branches().take(branch));
        Transaction whole = open.get(unprepared);
        if (whole != null) {
            parts.add(whole);
        }
        for (Transaction part : parts) {
            preparations.branches().remember(new XaBranchTable.Outcome(branch, part.id(), state));
            if (state.isCommitted()) {
                applyCommitted(part.id());
            } else {
                abort(part);
            }
        }
    }

    void applyAborted(long id) {
        Transaction transaction = open.get(id);
        if (transaction != null) {
            abort(transaction);
        }
    }

    /** Rolls back a detached client's transactions, except those that await an external decision. */
    void onClientGone(ClientState client) {
        open.forEach(transaction -> {
            if (transaction.client() == client && !preparations.outlivesItsClient(transaction)) {
                abort(transaction);
            }
        });
    }

    private void abort(Transaction transaction) {
        open.remove(transaction.id());
        remember(transaction, false);
        forget(transaction.durableSends());
        Transaction.Sends transientToo = transientSends.remove(transaction.id());
        if (transientToo != null) {
            forget(transientToo);
        }
        for (Transaction.Acknowledgment each : transaction.acknowledgments()) {
            Subscription subscription = destinations.subscription(each.subscription());
            if (subscription != null) {
                each.ranges().forEach(range -> undoAcknowledgment(subscription, range));
            }
        }
        listener.onAborted(transaction);
    }

    private void undoAcknowledgment(Subscription subscription, LaneRange range) {
        for (long s = range.firstSequence(); s <= range.lastSequence(); s++) {
            if (!listener.isHeld(subscription, range.lane(), s)) {
                lanes.makeAvailable(subscription, range.lane(), s);
            }
        }
    }

    private void forget(Transaction.Sends sends) {
        for (int i = 0; i < sends.count; i++) {
            lanes.records(sends.lanes[i]).remove(sends.positions[i], sends.recordIndexes[i]);
        }
    }

    private void remember(Transaction transaction, boolean committed) {
        transaction.client().remember(transaction.session(), transaction.number(), committed);
        preparations.onEnded(transaction, committed);
        whenEnded.accept(transaction.id());
    }
}
