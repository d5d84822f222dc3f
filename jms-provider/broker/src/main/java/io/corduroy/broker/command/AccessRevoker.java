package io.corduroy.broker.command;

import io.corduroy.broker.attachment.AttachedClient;
import io.corduroy.broker.collection.NumberMap;
import io.corduroy.broker.connection.AttachedClients;
import io.corduroy.broker.consume.SettlementHandler;
import io.corduroy.broker.delivery.Consumer;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.state.client.ClientState;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.ErrorCode;
import java.util.List;

/** Closes the consumers and browsers that a new policy no longer permits, and takes back their messages. */
public record AccessRevoker(
        int partition, Journal journal, AttachedClients clients, SettlementHandler deliveries, FrameRules rules) {
    public void onPolicyApplied() {
        checkAll();
        journal.whenApplied(this::checkAll); // consumers whose subscriptions are still being created
    }

    private void checkAll() {
        for (ClientState durable : clients.attached()) {
            AttachedClient client = clients.find(durable.instance());
            if (client != null) {
                client.work.then(() -> check(client, client.consumers));
                client.work.then(() -> check(client, client.stale));
            }
        }
    }

    private void check(AttachedClient client, NumberMap<Consumer> consumers) {
        consumers.forEach(consumer -> rules.denialToContinue(client, consumer).ifPresent(reason -> {
            client.access.auditDenial("Consume", reason, journal.nowMs());
            if (!consumer.isClosed()) {
                consumer.link()
                        .send(new ServerFrame.ConsumerClosed(
                                partition, consumer.id(), ErrorCode.NOT_AUTHORIZED, reason));
            }
            client.work.then(() -> deliveries.returnRevoked(client.work, consumer));
            deliveries.onClose(client.work, consumer, List.of());
            consumers.remove(consumer.id());
        }));
    }
}
