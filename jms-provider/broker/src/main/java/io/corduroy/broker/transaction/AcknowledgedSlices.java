package io.corduroy.broker.transaction;

import io.corduroy.broker.attachment.TransactionDraft.HeldBefore;
import io.corduroy.broker.attachment.WorkQueue;
import io.corduroy.broker.delivery.SubscriptionDelivery;
import io.corduroy.protocol.value.LaneRange;
import java.util.ArrayList;
import java.util.List;

/** Cuts what a transaction has acknowledged into slices, each of which is a step of a {@link WorkQueue}. */
final class AcknowledgedSlices {
    private final WorkQueue work;
    private final List<HeldBefore> all;
    private final Action action;
    private int next;

    /** How many messages of the next entry are done. */
    private long done;

    /** Handles one slice. */
    @FunctionalInterface
    interface Action {
        void accept(List<HeldBefore> slice);
    }

    private AcknowledgedSlices(WorkQueue work, List<HeldBefore> all, Action action) {
        this.work = work;
        this.all = all;
        this.action = action;
    }

    /** The subscriptions dispatch nothing between the slices. */
    static void run(WorkQueue work, List<HeldBefore> all, Action action) {
        work.repeat(new AcknowledgedSlices(work, all, action)::step);
        for (int i = 0; i < all.size() && !work.isIdle(); i++) {
            boolean same = i > 0 && all.get(i).subscription() == all.get(i - 1).subscription();
            if (!same && all.get(i).subscription().watcher() instanceof SubscriptionDelivery delivery) {
                work.pauseDispatch(delivery);
            }
        }
    }

    private boolean step() {
        List<HeldBefore> slice = new ArrayList<>();
        int allowance = work.allowance();
        int left = allowance;
        while (left > 0 && next < all.size()) {
            HeldBefore held = all.get(next);
            long first = held.range().firstSequence() + done;
            int count = (int) Math.min(left, held.range().count() - done);
            LaneRange part = new LaneRange(held.range().lane(), first, first + count - 1);
            slice.add(new HeldBefore(held.subscription(), held.consumerId(), held.redelivery(), part));
            left -= count;
            done += count;
            if (done == held.range().count()) {
                next++;
                done = 0;
            }
        }
        action.accept(slice);
        work.spend(allowance - left);
        return next == all.size();
    }
}
