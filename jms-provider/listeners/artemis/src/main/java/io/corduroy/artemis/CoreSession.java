package io.corduroy.artemis;

import io.corduroy.artemis.wire.Request;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.Nothing;
import io.corduroy.gateway.Tally;
import io.corduroy.transport.codec.MalformedFrameException;

/** Executes the packets of one channel. */
final class CoreSession {
    private static final String CLIENT_ID = "jms-client-id";

    final CoreClient client;
    final Request.CreateSession mode;
    final Replies replies;
    final Transactions transactions;
    final Consumers consumers;
    final Queues queues;
    private final Producer producer;

    /** Whether it belongs to a message-driven bean. */
    boolean isOfAdapter;

    /** Whether its packets may be those with which the client restores it after a reconnect. */
    private boolean restoring;

    CoreSession(CoreClient client, Request.CreateSession mode) {
        this.client = client;
        this.mode = mode;
        replies = new Replies(client.socket, mode.channel(), mode.confirmationWindowBytes());
        transactions = new Transactions(this);
        consumers = new Consumers(this);
        queues = new Queues(this);
        producer = new Producer(this);
        restoring = client.clientIds.reconnects;
    }

    /** Whether the client has rewritten its selectors into Core's filters. */
    boolean rewritesSelectors() {
        return client.isJms && !isOfAdapter;
    }

    void execute(Request request, int sizeBytes) throws MalformedFrameException {
        if (request instanceof Request.Send send) {
            producer.send(send.message(), send.awaited(), send.correlation());
        } else if (request instanceof Request.Acknowledge acknowledge) {
            consumers.acknowledge(acknowledge);
        } else if (request instanceof Request.ConsumerCredit credit) {
            consumers.find(credit.consumer()).ifPresent(consumer -> consumer.onCredit(credit.bytes()));
        } else if (request instanceof Request.ProducerCredit credit) {
            producer.requestCredit(credit);
        } else if (request instanceof Request.Commit commit) {
            transactions.commit(commit);
        } else if (request instanceof Request.ForceDelivery force) {
            replies.reserve()
                    .end(() ->
                            consumers.find(force.consumer()).ifPresent(consumer -> consumer.force(force.sequence())));
        } else if (request instanceof Request.SendLarge large) {
            producer.beginLarge(large.message());
        } else if (request instanceof Request.SendChunk chunk) {
            producer.continueLarge(chunk);
        } else if (request instanceof Request.Oversized oversized) {
            producer.refuse(oversized);
        } else if (request instanceof Request.Xa call) {
            transactions.execute(call);
        } else {
            manage(request);
        }
        if (isKept(request)) {
            replies.onKept(sizeBytes);
        }
    }

    private void manage(Request request) {
        if (request instanceof Request.QueryAddress query) {
            queues.describeAddress(query.address(), replies.response());
        } else if (request instanceof Request.QueryQueue query) {
            queues.describe(query.queue(), replies.response());
        } else if (request instanceof Request.CreateAddress create) {
            queues.createAddress(create, outcomeOf(create.awaited()));
        } else if (request instanceof Request.CreateQueue create) {
            queues.create(create, outcomeOf(create.awaited()));
        } else if (request instanceof Request.DeleteQueue delete) {
            queues.delete(delete.queue(), replies.done());
        } else if (request instanceof Request.CreateConsumer create) {
            consumers.open(create);
        } else if (request instanceof Request.CloseConsumer close) {
            consumers.close(close.consumer(), replies.done());
        } else if (request instanceof Request.Expired expired) {
            consumers.find(expired.consumer()).ifPresent(consumer -> consumer.expire(expired.number()));
        } else if (request instanceof Request.Rollback rollback) {
            transactions.rollback(rollback.firstWasSeen(), replies.done());
        } else if (request instanceof Request.Metadata metadata) {
            describe(metadata);
        } else if (request == Request.Signal.START) {
            consumers.setStarted(true);
        } else if (request == Request.Signal.STOP) {
            consumers.setStarted(false);
            replies.done().onDone(Nothing.NOTHING);
        } else if (request == Request.Signal.CLOSE) {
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
    private boolean isKept(Request request) {
        if (request == Request.Signal.CONFIRMED
                || (request instanceof Request.Metadata metadata && !metadata.awaited())) {
            return false;
        }
        restoring &= request == Request.Signal.START
                || request instanceof Request.ConsumerCredit
                || request instanceof Request.ForceDelivery
                || (request instanceof Request.CreateQueue queue && !queue.awaited())
                || (request instanceof Request.CreateConsumer consumer && !consumer.awaited())
                || (request instanceof Request.Xa call && call.step() == Request.Xa.Step.INTERRUPTED);
        return !restoring;
    }

    private void describe(Request.Metadata metadata) {
        Completion<Nothing> outcome = outcomeOf(metadata.awaited());
        if (metadata.unique() && metadata.key().equals(CLIENT_ID)) {
            client.claimClientId(metadata.value(), outcome);
            return;
        } else if (metadata.unique()) {
            outcome.onFailed(Errors.unsupported("unique metadata", "only " + CLIENT_ID + " can be unique"));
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
        Tally all = new Tally();
        transactions.end(all);
        consumers.closeAll(all);
        producer.close();
        client.removeSession(mode.channel());
        all.then(closed);
    }
}
