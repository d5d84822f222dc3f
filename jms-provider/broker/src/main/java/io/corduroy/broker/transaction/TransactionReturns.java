package io.corduroy.broker.transaction;

import io.corduroy.broker.attachment.AttachedClient;
import io.corduroy.broker.attachment.TransactionDraft;
import io.corduroy.broker.attachment.WorkQueue;
import io.corduroy.broker.collection.NumberMap;
import io.corduroy.broker.delivery.Consumer;
import io.corduroy.broker.delivery.SessionName;
import io.corduroy.broker.delivery.SubscriptionDelivery;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.lane.LaneProgress;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.broker.state.transaction.Transaction;
import io.corduroy.broker.timer.RedeliveryHandler;
import io.corduroy.protocol.value.LaneRange;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Returns the messages that a rolled-back transaction acknowledged to their consumers or subscriptions. */
final class TransactionReturns {
    private final PartitionState state;
    private final Journal journal;
    private final RedeliveryHandler redelivery;
    private long firstIdOfEpoch;

    /** Transactions of earlier epochs whose rollback is not applied yet and returns their messages to the client. */
    private final NumberMap<TransactionDraft> rollingBack = new NumberMap<>();

    TransactionReturns(PartitionState state, Journal journal, RedeliveryHandler redelivery) {
        this.state = state;
        this.journal = journal;
        this.redelivery = redelivery;
    }

    void onEpochStarted(long firstId) {
        firstIdOfEpoch = firstId;
    }

    boolean isReturningUnclaimed(AttachedClient client, Subscription subscription, int lane, long sequence) {
        boolean[] found = new boolean[1];
        rollingBack.forEach(draft -> {
            Transaction open = state.transactions().get(draft.id);
            found[0] |= open != null
                    && open.client() == client.client
                    && open.acknowledges(subscription, lane, sequence)
                    && !draft.hasAcknowledged(subscription, lane, sequence);
        });
        return found[0];
    }

    /**
     * Marks the acknowledged messages as former deliveries: this partition may return them before the session releases
     * them.
     */
    void leaveFormer(AttachedClient client, TransactionDraft draft) {
        for (TransactionDraft.HeldBefore each : draft.acknowledged) {
            Consumer consumer = client.consumers.get(each.consumerId());
            SubscriptionDelivery delivery = consumer == null ? null : consumer.delivery();
            if (consumer != null && delivery != null && delivery.subscription() == each.subscription()) {
                LaneRange range = each.range();
                for (long s = range.firstSequence(); s <= range.lastSequence(); s++) {
                    consumer.addFormer(range.lane(), s);
                }
                delivery.recallBehind(consumer, List.of(range));
            }
        }
    }

    /**
     * Handles a repeated prepare. Its response makes the session drop a branch's messages, although it has just claimed
     * them.
     */
    void settleFormer(AttachedClient client, TransactionDraft draft) {
        draft.acknowledged.forEach(each -> settleFormer(client, each.subscription(), each.range()));
        Transaction open = state.transactions().get(draft.id);
        if (open != null) { // only the state knows an earlier epoch's acknowledgments
            open.forEachAcknowledged((number, range) -> settleFormer(client, state.subscription(number), range));
        }
    }

    private static void settleFormer(AttachedClient client, @Nullable Subscription subscription, LaneRange range) {
        client.consumers.forEach(consumer -> {
            SubscriptionDelivery delivery = consumer.delivery();
            if (delivery != null && delivery.subscription() == subscription) {
                consumer.settleFormer(List.of(range));
            }
        });
    }

    void holdAgain(AttachedClient client, TransactionDraft draft) {
        if (draft.id < firstIdOfEpoch) {
            rollingBack.put(draft.id, draft);
            journal.whenApplied(() -> rollingBack.remove(draft.id));
        }
        inSlices(client.work, draft, draft.acknowledged, slice -> holdAgain(client, draft, slice));
    }

    /** The rollback is appended. When it is applied, the messages of the slices that are still to come stay taken. */
    private void inSlices(
            WorkQueue work,
            TransactionDraft draft,
            List<TransactionDraft.HeldBefore> all,
            AcknowledgedSlices.Action action) {
        // Of an earlier epoch's transaction, the draft knows only what was claimed.
        draft.holder.keep(draft.id < firstIdOfEpoch ? draft::hasAcknowledged : (subscription, lane, sequence) -> true);
        AcknowledgedSlices.run(work, all, action);
    }

    private void holdAgain(AttachedClient client, TransactionDraft draft, List<TransactionDraft.HeldBefore> slice) {
        List<TransactionDraft.HeldBefore> orphans = new ArrayList<>();
        for (TransactionDraft.HeldBefore each : slice) {
            Consumer open = client.consumers.get(each.consumerId());
            Consumer holder = open == null ? client.stale.get(each.consumerId()) : open;
            SubscriptionDelivery delivery = holder == null ? null : holder.delivery();
            if (holder == null || delivery == null || delivery.subscription() != each.subscription()) {
                orphans.add(each); // its consumer is gone and cannot release it
                continue;
            }
            returnAcknowledged(draft, orphans);
            orphans.clear();
            LaneProgress progress = each.subscription().lane(each.range().lane());
            for (long s = each.range().firstSequence(); s <= each.range().lastSequence(); s++) {
                if (progress != null && progress.isPending(s)) { // it may have been discarded
                    delivery.hold(holder, each.range().lane(), s);
                }
            }
        }
        returnAcknowledged(draft, orphans);
    }

    /**
     * Returns what a prepared transaction had acknowledged. A NON_PERSISTENT message has no record, so it waits until the rollback is
     * applied: the rollback may be lost with this leader, and the redelivery must not overtake the response to the prepare, on
     * which the client forgets the message.
     */
    void returnOnceDecided(TransactionDraft draft) {
        returnAcknowledged(draft, select(draft.acknowledged, false));
        returnTransient(draft);
    }

    /** Like {@link #returnOnceDecided(TransactionDraft)}, in slices. */
    void returnOnceDecided(WorkQueue work, TransactionDraft draft) {
        inSlices(work, draft, select(draft.acknowledged, false), slice -> returnAcknowledged(draft, slice));
        work.then(() -> returnTransient(draft));
    }

    private void returnTransient(TransactionDraft draft) {
        List<TransactionDraft.HeldBefore> unlogged = select(draft.acknowledged, true);
        if (!unlogged.isEmpty()) {
            journal.whenApplied(() -> returnAcknowledged(draft, unlogged));
        }
    }

    private static List<TransactionDraft.HeldBefore> select(
            List<TransactionDraft.HeldBefore> all, boolean isTransient) {
        return all.stream().filter(each -> each.isTransient() == isTransient).toList();
    }

    /** Consecutive ranges of one consumer return together, so that they share their records. */
    private void returnAcknowledged(TransactionDraft draft, List<TransactionDraft.HeldBefore> all) {
        int next = 0;
        while (next < all.size()) {
            TransactionDraft.HeldBefore first = all.get(next);
            List<LaneRange> ranges = new ArrayList<>();
            do {
                ranges.add(all.get(next++).range());
            } while (next < all.size() && continues(all.get(next - 1), all.get(next)));
            returnAcknowledged(draft, first, ranges);
        }
    }

    private static boolean continues(TransactionDraft.HeldBefore before, TransactionDraft.HeldBefore after) {
        return after.subscription() == before.subscription()
                && after.consumerId() == before.consumerId()
                && after.redelivery().equals(before.redelivery())
                && after.range().lane() == before.range().lane()
                && after.range().firstSequence() > before.range().lastSequence();
    }

    /** A seen message returns with a higher delivery count, once the record of that count is applied. */
    private void returnAcknowledged(TransactionDraft draft, TransactionDraft.HeldBefore held, List<LaneRange> ranges) {
        if (!held.subscription().isDeleted()) {
            redelivery.rollBack(
                    draft.id,
                    held.subscription(),
                    held.redelivery(),
                    ranges,
                    new SessionName(draft.name.instance(), draft.name.session()),
                    each -> each.sessionName().client().equals(draft.name.instance())
                            && (each.id() == held.consumerId() || each.session() == draft.name.session()));
        }
    }
}
