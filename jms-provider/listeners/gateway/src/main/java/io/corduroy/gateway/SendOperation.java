package io.corduroy.gateway;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.Nothing;
import io.corduroy.client.engine.ProducerIdentity;
import io.corduroy.client.engine.Route;
import io.corduroy.client.engine.SendCompletion;
import io.corduroy.client.engine.routing.NameTranslator;
import io.corduroy.client.large.ChunkedBody;
import io.corduroy.client.link.ConnectionCore;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.message.EncodedMessage;
import io.corduroy.protocol.message.ForeignHeader;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.protocol.value.WireFeature;
import jakarta.jms.JMSException;
import java.util.List;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/** One send, from the lookup of its destination to its confirmation. */
final class SendOperation implements SendCompletion, CallSequencer.Caller {
    private final GatewayEngine host;
    private final Sender sender;
    private final MessageEnvelope envelope;
    private final @Nullable GatewayTransaction transaction;
    private final SendConfirmation completion;
    private boolean fireAndForget;
    private List<DestinationName> members = List.of();
    private @Nullable Failure failure;
    private int submitted;

    /** The unconfirmed copies, and one for the step. */
    private int awaited;

    private boolean repeated;

    SendOperation(
            GatewayEngine host,
            Sender sender,
            MessageEnvelope envelope,
            @Nullable GatewayTransaction transaction,
            SendConfirmation completion,
            boolean fireAndForget) {
        this.fireAndForget = fireAndForget;
        this.host = host;
        this.sender = sender;
        this.envelope = envelope;
        this.transaction = transaction;
        this.completion = completion;
    }

    @Override
    public Object owner() {
        return transaction == null ? sender : transaction;
    }

    /** A subscription to a pattern waits for transactions that have sent, so those must not wait for it. */
    @Override
    public boolean mustWait() {
        DestinationName to = envelope.destination();
        return host.awaitedTemporaries.contains(to)
                || EncodedMessage.of(envelope.encoded())
                        .replyTo()
                        .filter(host.awaitedTemporaries::contains)
                        .isPresent()
                || ((transaction == null || !transaction.hasSent)
                        && host.receivers.values().stream().anyMatch(each -> each.precedes(sender.key, to)));
    }

    void start(Runnable next) {
        if (transaction == null && sender.committing) {
            sender.afterCommit = () -> start(next);
        } else {
            host.throttle.admit(completion, () -> resolve(next));
        }
    }

    private void resolve(Runnable next) {
        if (transaction != null) {
            transaction.hasSent = true;
        }
        awaited = 1;
        submitted = 0;
        failure = null;
        SessionPool.Session session = transaction == null ? sender.session() : transaction.session();
        Completion<Nothing> stepped =
                Completion.<Nothing>of(done -> countDown(), this::onFailed).precededBy(next);
        Completion<Nothing> whole =
                Completion.of(done -> commitCopies(session, stepped), why -> undoCopies(session, why, stepped));
        if (isTransactedReply()) {
            sender.routes.remove(envelope.destination());
            host.engine.invalidateDestination(envelope.destination());
        }
        Completion<List<DestinationName>> resolved = host.steps.outside(whole.after(found -> {
            try {
                envelope.repeats().requireFitFor(found.size());
            } catch (JMSException e) {
                whole.onFailed(Failure.invalid(String.valueOf(e.getMessage())));
                return;
            }
            members = found;
            submit(session, whole);
        }));
        if (envelope.bare()) {
            host.names.resolveBare(
                    envelope.destination(),
                    host.gateway::isTopicIfNew,
                    resolved.after(to -> host.names.targetsOf(to, resolved)));
        } else {
            host.names.targetsOf(envelope.destination(), resolved);
        }
    }

    /** Its caller may have left. A new lookup finds that out without failing the transaction, as the broker's rejection would. */
    private boolean isTransactedReply() {
        return transaction != null && envelope.destination().kind().isTemporary();
    }

    /** Each member gets the message and its repeats. */
    private int copies() {
        return members.size() * (1 + envelope.repeats().count());
    }

    /**
     * Resends are recognized only outside transactions. A client that resends completes an interrupted composite itself. That
     * would not work for repeats, which lack its message ID.
     */
    private boolean hasOwnTransaction() {
        return transaction == null
                && copies() > 1
                && (envelope.repeats().count() > 0
                        || ForeignHeader.of(envelope.encoded())
                                .filter(ForeignHeader::detectsResends)
                                .isEmpty());
    }

    /** Later calls do not wait for the commit: it may need the room that their acknowledgments make. */
    private void commitCopies(SessionPool.Session session, Completion<Nothing> stepped) {
        if (hasOwnTransaction()) {
            awaited++;
            sender.committing = true;
            host.engine.commit(
                    session.id(),
                    host.steps.outside(Completion.<Nothing>of(done -> countDown(), this::onFailed)
                            .precededBy(sender::onCommitEnded)));
        }
        stepped.onDone(Nothing.NOTHING);
    }

    private void undoCopies(SessionPool.Session session, Failure why, Completion<Nothing> stepped) {
        if (hasOwnTransaction()) {
            host.engine.rollback(session.id(), Completion.ignored());
        } else if (transaction != null && !(isTransactedReply() && why.code() == ErrorCode.DESTINATION_UNKNOWN)) {
            transaction.fail(why);
        }
        stepped.onFailed(why);
    }

    /** Starts over after each lookup, because a route is valid only until the engine's next event. */
    private void submit(SessionPool.Session session, Completion<Nothing> whole) {
        for (; submitted < copies(); submitted++) {
            DestinationName name = members.get(submitted % members.size());
            Route route = sender.routes.get(name);
            if (route == null) {
                sender.resolve(session.id(), name, host.steps.outside(whole.after(found -> submit(session, whole))));
                return;
            }
            OptionalInt queuePartition = NameTranslator.partitionOf(envelope.destination(), name);
            if (queuePartition.orElse(0) >= route.partitionSet().size()) {
                whole.onFailed(Failure.refused(
                        ErrorCode.DESTINATION_UNKNOWN, name + " has no partition " + queuePartition.getAsInt()));
                return;
            }
            Route.Target target = queuePartition.isPresent()
                    ? route.targetOf(name, queuePartition.getAsInt())
                    : route.targetFor(name, envelope.groupId(), envelope.encoded());
            if (session.sequences().putIfAbsent(target.partition(), 0L)
                    == null) { // later calls must not overtake the send
                host.engine.openProducer(
                        session.id(),
                        target.partition(),
                        host.steps.outside(whole.after(opened -> submit(session, whole))));
                return;
            }
            try {
                transmit(session, target, envelope.repeat(submitted / members.size()));
            } catch (JMSException e) {
                whole.onFailed(Failure.refused(ErrorCode.MESSAGE_TOO_LARGE, String.valueOf(e.getMessage())));
                return;
            }
        }
        whole.onDone(Nothing.NOTHING);
    }

    /** The broker rejects the message if it has rejected one of its chunks. */
    private void transmit(SessionPool.Session session, Route.Target target, MessageEnvelope copy) throws JMSException {
        ChunkedBody body = ChunkedBody.of(copy.encoded(), ConnectionCore.Limits.of(host.welcome()));
        long sequence = session.sequences().merge(target.partition(), 1L, Long::sum);
        int chunks = 0;
        while (body != null && body.rest().hasRemaining()) {
            host.engine.sendChunk(
                    session.id(),
                    target.partition(),
                    sequence,
                    chunks++,
                    copy.persistent(),
                    body.next(),
                    Completion.of(stored -> {}, this::remember));
        }
        boolean transacted = transaction != null || hasOwnTransaction();
        fireAndForget &= !host.engine.lacks(target.partition(), WireFeature.ROOM_CHECKS);
        awaited++;
        host.throttle.onSent();
        host.engine.send(
                copy.request(
                        session.id(),
                        target,
                        sequence,
                        transacted,
                        chunks,
                        body == null ? copy.encoded() : body.head()),
                this);
    }

    @Override
    public boolean isFireAndForget() {
        return fireAndForget;
    }

    @Override
    public Runnable onExceedingLimit() {
        return completion.onExceedingLimit();
    }

    @Override
    public void onConfirmed(ProducerIdentity identity) {
        countDown();
    }

    @Override
    public void onFailed(Failure why) {
        remember(why);
        countDown();
    }

    private void remember(Failure why) {
        failure = failure == null ? why : failure;
    }

    private void countDown() {
        if (--awaited == 0) {
            host.run(this::finish);
        }
    }

    private void finish() {
        Failure why = failure;
        if (why == null) {
            completion.onDone(Nothing.NOTHING);
            return;
        }
        if (why.cause() == ErrorCode.DESTINATION_UNKNOWN) { // deleted since it was resolved
            members.forEach(sender.routes::remove);
            members.forEach(host.engine::invalidateDestination);
            if (!repeated && transaction == null && sender.hasOneSend()) {
                repeated = true;
                host.steps.addPart(this, this::start);
                return;
            }
        }
        completion.onFailed(why);
    }
}
