package io.corduroy.broker;

import io.corduroy.broker.delivery.Consumer;
import io.corduroy.broker.delivery.Dispatcher;
import io.corduroy.broker.delivery.MessageHolder;
import io.corduroy.broker.delivery.SubscriptionDelivery;
import io.corduroy.broker.delivery.UndecidedSession;
import io.corduroy.broker.send.SendHandler;
import io.corduroy.broker.state.client.ProducerSequences;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.broker.state.message.StateListener;
import io.corduroy.broker.state.transaction.Transaction;
import io.corduroy.broker.timer.RedeliveryHandler;
import io.corduroy.broker.transaction.TransactionHandler;

/** Forwards applied state changes to the leader's send, transaction and delivery components. */
record LeaderListener(
        SendHandler sends, TransactionHandler transactions, RedeliveryHandler redelivery, Dispatcher dispatcher)
        implements StateListener {

    @Override
    public void onSendApplied(ProducerSequences producer, long sequence) {
        sends.onApplied(producer, sequence);
    }

    @Override
    public void onChunkApplied(ProducerSequences producer, long sequence, int chunk) {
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
    public void onRedeliveryDelayed(Subscription subscription, int lane, long sequence, long dueMs) {
        redelivery.onDelayed(subscription, lane, sequence, dueMs);
        dispatcher.of(subscription).onRedeliveryDelayed(lane, sequence);
    }

    @Override
    public boolean isHeld(Subscription subscription, int lane, long sequence) {
        MessageHolder owner =
                subscription.watcher() instanceof SubscriptionDelivery delivery ? delivery.owner(lane, sequence) : null;
        return owner instanceof Consumer
                || (owner instanceof UndecidedSession session && session.keeps(subscription, lane, sequence))
                || redelivery.isReturning(subscription, lane, sequence);
    }
}
