package io.corduroy.broker.command;

import io.corduroy.broker.attachment.AttachedClient;
import io.corduroy.broker.connection.AttachedClients;
import io.corduroy.broker.consume.SettlementHandler;
import io.corduroy.broker.delivery.Consumer;
import io.corduroy.broker.send.SendHandler;
import io.corduroy.broker.state.client.ClientState;
import io.corduroy.broker.transaction.InDoubtTransactions;
import io.corduroy.broker.transaction.TransactionHandler;
import io.corduroy.protocol.value.ClientInstanceId;
import java.util.List;

/** Releases a session's resources when it closes or its client is gone. */
public record SessionCleanup(
        SendHandler sends, TransactionHandler transactions, InDoubtTransactions inDoubt, SettlementHandler deliveries)
        implements AttachedClients.Sessions {
    @Override
    public void rollBack(AttachedClient client, AttachedClient.SessionSide session) {
        transactions.abort(client, session);
    }

    @Override
    public void closeConsumer(AttachedClient client, Consumer consumer) {
        client.work.then(() -> {
            if (consumer.link().isOpen() || consumer.isClosed()) {
                deliveries.returnSeen(client.work, consumer);
            } else if (client.vanished && consumer.redelivery().isOfGateway()) {
                deliveries.returnPresumed(client.work, consumer);
            } else {
                deliveries.returnAbandoned(client.work, consumer);
            }
        });
        deliveries.onClose(client.work, consumer, List.of());
    }

    @Override
    public void discard(AttachedClient client, Consumer stale) {
        deliveries.onClose(client.work, stale, List.of());
    }

    @Override
    public void endSession(ClientState client, AttachedClient.SessionSide session) {
        sends.onSessionClosed(client, session);
    }

    @Override
    public void onGone(ClientInstanceId client) {
        inDoubt.onGone(client);
        transactions.onGone(client);
    }
}
