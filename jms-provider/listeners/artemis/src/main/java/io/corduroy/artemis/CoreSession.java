package io.corduroy.artemis;

import io.corduroy.artemis.wire.CoreRequest;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.Nothing;
import io.corduroy.gateway.OutcomeJoiner;
import io.corduroy.transport.codec.MalformedFrameException;

/** Executes the packets of one channel. */
final class CoreSession {
    private static final String CLIENT_ID = "jms-client-id";

    final CoreClient client;
    final CoreRequest.CreateSession mode;
    final CoreReplyWriter replies;
    final CoreTransactions transactions;
    final CoreConsumerTable consumers;
    final QueueRequestHandler queues;
    private final CoreProducer producer;

    /** Whether it belongs to a message-driven bean. */
    boolean isOfAdapter;

    /** Whether its packets may be those with which the client restores it after a reconnect. */
    private boolean restoring;

    CoreSession(CoreClient client, CoreRequest.CreateSession mode) {
        this.client = client;
        this.mode = mode;
        replies = new CoreReplyWriter(client.socket, mode.channel(), mode.confirmationWindowBytes());
        transactions = new CoreTransactions(this);
        consumers = new CoreConsumerTable(this);
        queues = new QueueRequestHandler(this);
        producer = new CoreProducer(this);
        restoring = client.clientIds.reconnects;
    }

    /** Whether the client has rewritten its selectors into Core's filters. */
    boolean rewritesSelectors() {
        return client.isJms && !isOfAdapter;
    }

    void execute(CoreRequest request, int sizeBytes) throws MalformedFrameException {
        if (request instanceof CoreRequest.Send send) {
            producer.send(send.message(), send.awaited(), send.correlation());
        } else if (request instanceof CoreRequest.Acknowledge acknowledge) {
            consumers.acknowledge(acknowledge);
        } else if (request instanceof CoreRequest.ConsumerCredit credit) {
            consumers.find(credit.consumer()).ifPresent(consumer -> consumer.onCredit(credit.bytes()));
        } else if (request instanceof CoreRequest.ProducerCredit credit) {
            producer.requestCredit(credit);
        } else if (request instanceof CoreRequest.Commit commit) {
            transactions.commit(commit);
        } else if (request instanceof CoreRequest.ForceDelivery force) {
            replies.reserve()
                    .end(() ->
                            consumers.find(force.consumer()).ifPresent(consumer -> consumer.force(force.sequence())));
        } else if (request instanceof CoreRequest.SendLarge large) {
            producer.beginLarge(large.message());
        } else if (request instanceof CoreRequest.SendChunk chunk) {
            producer.continueLarge(chunk);
        } else if (request instanceof CoreRequest.Oversized oversized) {
            producer.refuse(oversized);
        } else if (request instanceof CoreRequest.Xa call) {
            transactions.execute(call);
        } else {
            manage(request);
        }
        if (isKept(request)) {
            replies.onKept(sizeBytes);
        }
    }

    private void manage(CoreRequest request) {
        if (request instanceof CoreRequest.QueryAddress query) {
            queues.describeAddress(query.address(), replies.response());
        } else if (request instanceof CoreRequest.QueryQueue query) {
            queues.describe(query.queue(), replies.response());
        } else if (request instanceof CoreRequest.CreateAddress create) {
            queues.createAddress(create, outcomeOf(create.awaited()));
        } else if (request instanceof CoreRequest.CreateQueue create) {
            queues.create(create, outcomeOf(create.awaited()));
        } else if (request instanceof CoreRequest.DeleteQueue delete) {
            queues.delete(delete.queue(), replies.done());
        } else if (request instanceof CoreRequest.CreateConsumer create) {
            consumers.open(create);
        } else if (request instanceof CoreRequest.CloseConsumer close) {
            consumers.close(close.consumer(), replies.done());
        } else if (request instanceof CoreRequest.Expired expired) {
            consumers.find(expired.consumer()).ifPresent(consumer -> consumer.expire(expired.number()));
        } else if (request instanceof CoreRequest.Rollback rollback) {
            transactions.rollback(rollback.firstWasSeen(), replies.done());
        } else if (request instanceof CoreRequest.Metadata metadata) {
            describe(metadata);
        } else if (request == CoreRequest.Signal.START) {
            consumers.setStarted(true);
        } else if (request == CoreRequest.Signal.STOP) {
            consumers.setStarted(false);
            replies.done().onDone(Nothing.NOTHING);
        } else if (request == CoreRequest.Signal.CLOSE) {
            close();
        }
    }

    /** A client would not notice that it has failed to restore something, so that ends the socket, and the client tries again. */
    Completion<Nothing> outcomeOf(boolean awaited) {
        return awaited ? replies.done() : Completion.of(done -> {}, this::onRestoreFailed);
    }

    void onRestoreFailed(Failure failure) {
        client.socket.onFailed(new Failure(
                failure.kind(), failure.code(), "a consumer cannot be restored after a reconnect: " + failure.text()));
    }

    /**
     * A client does not keep what it restores, and some of those packets look like later ones. Confirming too few only leaves
     * them in its memory, whereas confirming too many would report a send before it is stored.
     */
    private boolean isKept(CoreRequest request) {
        if (request == CoreRequest.Signal.CONFIRMED
                || (request instanceof CoreRequest.Metadata metadata && !metadata.awaited())) {
            return false;
        }
        restoring &= request == CoreRequest.Signal.START
                || request instanceof CoreRequest.ConsumerCredit
                || request instanceof CoreRequest.ForceDelivery
                || (request instanceof CoreRequest.CreateQueue queue && !queue.awaited())
                || (request instanceof CoreRequest.CreateConsumer consumer && !consumer.awaited())
                || (request instanceof CoreRequest.Xa call && call.step() == CoreRequest.Xa.Step.INTERRUPTED);
        return !restoring;
    }

    private void describe(CoreRequest.Metadata metadata) {
        Completion<Nothing> outcome = outcomeOf(metadata.awaited());
        if (metadata.unique() && metadata.key().equals(CLIENT_ID)) {
            client.claimClientId(metadata.value(), outcome);
            return;
        } else if (metadata.unique()) {
            outcome.onFailed(CoreErrors.unsupported("unique metadata", "only " + CLIENT_ID + " can be unique"));
            return;
        }
        switch (metadata.key()) {
            case CLIENT_ID -> client.clientIds.onStated(metadata.value());
            case "jms-session" -> client.isJms = true;
            case "resource-adapter" -> {
                isOfAdapter = true;
                client.clientIds.giveUp();
            }
            default -> {} // only Artemis' own management shows it
        }
        outcome.onDone(Nothing.NOTHING);
    }

    void onSocketEnded() {
        consumers.stopTransfers();
        producer.credit.close();
    }

    private void close() {
        Completion<Nothing> closed = replies.done();
        OutcomeJoiner all = new OutcomeJoiner();
        transactions.end(all);
        consumers.closeAll(all);
        producer.close();
        client.removeSession(mode.channel());
        all.then(closed);
    }
}
