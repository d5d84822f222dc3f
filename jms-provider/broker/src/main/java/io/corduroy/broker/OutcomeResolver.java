package io.corduroy.broker;

import io.corduroy.broker.PartitionMessage.AskOutcome;
import io.corduroy.broker.PartitionMessage.ConfirmOutcome;
import io.corduroy.broker.PartitionMessage.TellOutcome;
import io.corduroy.broker.attachment.AttachedClient;
import io.corduroy.broker.connection.AttachedClients;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.journal.PartitionContext;
import io.corduroy.broker.port.LeaderTask;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.client.ClientState;
import io.corduroy.broker.state.transaction.TransactionName;
import io.corduroy.broker.transaction.InDoubtTransactions;
import io.corduroy.broker.transaction.TransactionCoordinator;
import io.corduroy.broker.transaction.TransactionHandler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Resolves a cross-partition transaction whose client does not deliver the outcome to every participant. An outcome is
 * durable before it is sent, and a query for an undecided transaction rolls it back (decisions/0006).
 */
final class OutcomeResolver implements LeaderTask {
    private static final Logger LOG = LoggerFactory.getLogger(OutcomeResolver.class);

    private final int partition;
    private final PartitionState state;
    private final Journal journal;
    private final AttachedClients clients;
    private final TransactionHandler transactions;
    private final InDoubtTransactions inDoubt;
    private final TransactionCoordinator coordinator;

    OutcomeResolver(
            PartitionContext context,
            AttachedClients clients,
            TransactionHandler transactions,
            InDoubtTransactions inDoubt,
            TransactionCoordinator coordinator) {
        this.partition = context.partition();
        this.state = context.state();
        this.journal = context.journal();
        this.clients = clients;
        this.transactions = transactions;
        this.inDoubt = inDoubt;
        this.coordinator = coordinator;
    }

    void onEpochStarted(long graceMs) {
        inDoubt.onEpochStarted(graceMs, transactions::earlier);
        coordinator.onEpochStarted();
    }

    void onAskOutcome(AskOutcome message) {
        TransactionName name = message.transaction();
        AttachedClient client = clients.findSettled(name.instance());
        boolean attached = client != null && client.client != null;
        InDoubtTransactions.Part requested = inDoubt.find(name);
        if (state.preparations().decision(name) != null || transactions.isCommitting(name)) {
            journal.whenApplied(() -> tellOutcome(message));
        } else if (requested != null && requested.draft.branch != null) {
            LOG.debug("outcome requested for an XA branch that waits for its transaction manager: request={}", message);
        } else if (requested != null) {
            LOG.error(
                    "outcome requested for a transaction that another partition coordinates: partition={} request={}",
                    partition,
                    message);
        } else if (client != null
                && attached
                && (transactions.rollBack(client, name) || transactions.isDecided(client, name))) {
            journal.whenApplied(() -> tellOutcome(message));
        } else {
            coordinator.deny(name, () -> tellOutcome(message));
        }
    }

    /** Sends the outcome, once all records about the transaction are applied. */
    private void tellOutcome(AskOutcome message) {
        TransactionName name = message.transaction();
        ClientState client = state.client(name.instance());
        boolean committed = state.preparations().decision(name) != null
                || (client != null && client.outcome(name.session(), name.number()) == null);
        if (committed) {
            coordinator.sendOutcome(message.from(), name, true);
        } else { // the client's session state may be dropped, after which it could return and retry
            coordinator.deny(name, () -> coordinator.sendOutcome(message.from(), name, false));
        }
    }

    void onTellOutcome(TellOutcome message) {
        InDoubtTransactions.Part part = inDoubt.find(message.transaction());
        if (part == null) {
            if (message.committed()) { // already committed by its client or by an earlier message
                journal.whenApplied(() -> inDoubt.confirm(message.from(), message.transaction()));
            }
            return;
        }
        if (part.draft.coordinator != message.from()) {
            LOG.error(
                    "outcome received from a partition that is not the coordinator: partition={} message={}",
                    partition,
                    message);
            return;
        }
        AttachedClient client = clients.findSettled(message.transaction().instance());
        if (client == null || !client.connected) { // otherwise the coordinator was merely faster than the client
            LOG.info(
                    "in-doubt transaction resolved by its coordinator: partition={} transaction={} committed={}",
                    partition,
                    message.transaction(),
                    message.committed());
        }
        if (message.committed()) {
            transactions.commit(part, client);
        } else {
            transactions.rollBack(part, client);
        }
    }

    void onConfirmOutcome(ConfirmOutcome message) {
        coordinator.onConfirmed(message.from(), message.transaction());
    }

    /** Sends the queries and outcomes that are due, and forgets confirmed commits. */
    @Override
    public boolean run(Conditions conditions) {
        inDoubt.run();
        coordinator.run();
        return false;
    }

    @Override
    public long nextDueMs() {
        return Math.min(inDoubt.nextDueMs(), coordinator.nextDueMs());
    }
}
