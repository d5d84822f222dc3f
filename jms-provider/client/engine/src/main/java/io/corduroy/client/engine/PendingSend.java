package io.corduroy.client.engine;

import io.corduroy.protocol.frame.ClientFrame.Send;
import java.util.Optional;

/** A send that is not confirmed. */
final class PendingSend extends OutgoingSend {

    final SendRequest request;
    final DestinationState destination;
    final Optional<TransactionState> transaction;
    final SendCompletion completion;
    private final ResourceOpener opener;

    PendingSend(
            SendRequest request,
            DestinationState destination,
            Optional<TransactionState> transaction,
            SendCompletion completion,
            ResourceOpener opener) {
        this.opener = opener;
        this.request = request;
        this.destination = destination;
        this.transaction = transaction;
        this.completion = completion;
    }

    @Override
    public long sequence() {
        return request.sequence();
    }

    @Override
    public boolean isReady() {
        return destination.isOpen();
    }

    /** Does nothing if the destination is open or being opened. */
    void openDestination() {
        opener.open(destination);
    }

    @Override
    public String describe() {
        return "the message to " + destination.name;
    }

    @Override
    public boolean isMoot() {
        return transaction.map(TransactionState::isOver).orElse(false);
    }

    @Override
    void onTransmitted() {
        transaction.ifPresent(tx -> tx.part(request.partition()).begun = true);
    }

    @Override
    public boolean isTransient() {
        // A stream stores and deduplicates NON_PERSISTENT messages like the others, so they are sent again too.
        return !request.persistent() && (request.chunks() > 0 || !destination.isStream());
    }

    @Override
    public void onFailed(Failure failure) {
        super.onFailed(failure);
        transaction.ifPresent(tx -> tx.setRollbackOnly(failure));
    }

    @Override
    public void complete(ProducerIdentity identity) {
        if (failure != null) {
            completion.onFailed(failure);
        } else {
            completion.onConfirmed(identity);
        }
    }

    @Override
    public Send frame(long producer) {
        return new Send(
                request.partition(),
                producer,
                request.sequence(),
                destination.id,
                transaction.map(tx -> tx.number).orElse(0L),
                request.persistent(),
                repeated,
                request.priority(),
                request.timestampMs(),
                request.timeToLiveMs(),
                request.deliveryDelayMs(),
                request.groupId(),
                request.chunks(),
                request.origin(),
                request.message(),
                completion.isFireAndForget());
    }
}
