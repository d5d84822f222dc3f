package io.corduroy.broker;

import io.corduroy.broker.delivery.Consumer;
import io.corduroy.broker.delivery.Dispatcher;
import io.corduroy.broker.delivery.Holder;
import io.corduroy.broker.delivery.SubscriptionDelivery;
import io.corduroy.broker.delivery.UndecidedSession;
import io.corduroy.broker.send.Sends;
import io.corduroy.broker.state.client.Producer;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.broker.state.message.StateListener;
import io.corduroy.broker.state.transaction.Transaction;
import io.corduroy.broker.timer.Redelivery;
import io.corduroy.broker.transaction.Transactions;

/** Forwards applied state changes to the leader's send, transaction and delivery components. */
record LeaderListener(Sends sends, Transactions transactions, Redelivery redelivery, Dispatcher dispatcher)
        implements StateListener {

    @Override
    public void onSendApplied(Producer producer, long sequence) {
        sends.onApplied(producer, sequence);
    }

    @Override
    public void onPieceApplied(Producer producer, long sequence, int chunk) {
        sends.onChunkApplied(producer, sequence, chunk);
    }

    @Override
    public void onCommitted(Transaction transaction) {
        transactions.onCommitted(transaction);
    }

    @Override
    public void onAborted(Transaction transaction) {
        transactions.onAborted(transaction);
    }

    @Override
    public void onResting(Subscription subscription, int lane, long sequence, long dueMs) {
        redelivery.onDelayed(subscription, lane, sequence, dueMs);
        dispatcher.of(subscription).onResting(lane, sequence);
    }

    @Override
    public boolean isHeld(Subscription subscription, int lane, long sequence) {
        Holder owner =
                subscription.watcher() instanceof SubscriptionDelivery delivery ? delivery.owner(lane, sequence) : null;
        return owner instanceof Consumer
                || (owner instanceof UndecidedSession session && session.keeps(subscription, lane, sequence))
                || redelivery.isReturning(subscription, lane, sequence);
    }
}
