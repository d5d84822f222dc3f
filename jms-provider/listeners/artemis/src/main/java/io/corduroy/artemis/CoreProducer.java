package io.corduroy.artemis;

import io.corduroy.artemis.message.CoreMessageConverter;
import io.corduroy.artemis.wire.CoreRequest;
import io.corduroy.artemis.wire.CoreResponse;
import io.corduroy.artemis.wire.CoreWireMessage;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.Nothing;
import io.corduroy.client.error.JmsExceptions;
import io.corduroy.gateway.GatewayTransaction;
import io.corduroy.gateway.OutboundMessage;
import io.corduroy.gateway.Sender;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.transport.codec.MalformedFrameException;
import jakarta.jms.JMSException;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Sends a session's messages. */
final class CoreProducer {
    final ProducerCredit credit;
    private final CoreSession session;
    private final CoreClient client;
    private final int maxBytes;
    private @Nullable Sender sender;
    private LargeMessageUploads.@Nullable Upload upload;

    CoreProducer(CoreSession session) {
        this.session = session;
        client = session.client;
        maxBytes = client.socket.gateway.maxMessageBytes();
        credit = new ProducerCredit(session, this::sender);
    }

    private Sender sender() {
        if (sender == null) {
            sender = client.connection().sender(client.socket.gateway.newSenderKey());
        }
        return sender;
    }

    void send(CoreWireMessage message, boolean awaited, long correlation) {
        send(addressOf(message), awaited, correlation, whole -> whole.onDone(message));
    }

    private String addressOf(CoreWireMessage message) {
        return message.address().isEmpty() ? session.mode.defaultAddress() : message.address();
    }

    private void send(String address, boolean awaited, long correlation, Consumer<Completion<CoreWireMessage>> source) {
        GatewayTransaction transaction;
        try {
            transaction = session.transactions.ofSend();
        } catch (JMSException e) {
            source.accept(Completion.ignored());
            outcomeOf(awaited, correlation, null).onFailed(JmsExceptions.failureOf(e));
            return;
        }
        Completion<Nothing> outcome = outcomeOf(awaited, correlation, transaction);
        source.accept(outcome.after(message -> {
            if (address.equals(Management.ADDRESS)) {
                new Management(session, reply -> sender().send(reply, null, outcome)).execute(message, outcome);
                return;
            }
            Completion<DestinationName> resolved =
                    outcome.after(to -> transmit(message, address, to, awaited, transaction, outcome));
            client.temporaries.prepareForReplies(
                    message,
                    () -> client.addresses.resolveForSend(address, CoreMessageConverter.routingOf(message), resolved));
        }));
    }

    /** A failure that the application cannot learn of fails its transaction, or is logged. */
    private Completion<Nothing> outcomeOf(boolean awaited, long correlation, @Nullable GatewayTransaction transaction) {
        if (!awaited && transaction != null) { // the commit waits for it
            return Completion.of(done -> {}, transaction::fail);
        }
        CoreReplyWriter.Slot slot = session.replies.reserve();
        if (awaited) {
            return Completion.of(done -> slot.respond(new CoreResponse.Done(correlation)), failure -> {
                if (transaction != null) {
                    transaction.fail(failure);
                }
                slot.fail(failure, correlation);
            });
        }
        return Completion.of(done -> slot.end(() -> {}), failure -> {
            client.socket.warn("a send failed, and no caller waits for it", failure.text());
            slot.end(() -> {});
        });
    }

    private void transmit(
            CoreWireMessage message,
            String address,
            DestinationName to,
            boolean awaited,
            @Nullable GatewayTransaction transaction,
            Completion<Nothing> outcome) {
        Completion<Nothing> sent = to.kind().isTemporary() ? droppingIfGone(outcome) : outcome;
        Sender.Inflation plain = () -> {
            OutboundMessage converted = CoreMessageConverter.toGateway(message, to, maxBytes);
            converted.withholdCredit = credit.withholderOf(address);
            // With a confirmation window, a client asks for a response to every send, even if nobody will read it.
            boolean mayBeUnheard = !awaited || session.mode.confirmationWindowBytes() != -1;
            converted.fireAndForget = mayBeUnheard && transaction == null && credit.isUsed();
            return converted;
        };
        if (CoreMessageConverter.isCompressed(message)) {
            sender().sendInflated(message.heapBytes(), plain, transaction, sent);
        } else {
            sender().send(plain, transaction, sent);
        }
    }

    /** Artemis accepts a reply to a requester that has left. An error would make the service repeat its work. */
    private Completion<Nothing> droppingIfGone(Completion<Nothing> outcome) {
        return Completion.of(outcome::onDone, failure -> {
            if (failure.code() == ErrorCode.DESTINATION_UNKNOWN) {
                client.socket.warn("a reply was dropped", failure.text());
                outcome.onDone(Nothing.NOTHING);
            } else {
                outcome.onFailed(failure);
            }
        });
    }

    // Large messages

    void requestCredit(CoreRequest.ProducerCredit request) {
        if (upload == null) {
            credit.request(request);
        } else {
            upload.inTurn(() -> credit.request(request));
        }
    }

    /** A client abandons a message whose body it fails to read, and reports that to the application. */
    void beginLarge(CoreWireMessage head) throws MalformedFrameException {
        endUpload();
        upload = client.uploads.begin(head);
    }

    void continueLarge(CoreRequest.SendChunk chunk) {
        LargeMessageUploads.Upload current = upload;
        if (current == null) { // a failover has interrupted it
            outcomeOfChunk(chunk).onFailed(Failure.invalid("message not sent: the beginning of its body is missing"));
            return;
        }
        current.add(chunk.bytes(), chunk.last());
        if (chunk.last()) {
            upload = null;
            send(addressOf(current.head), chunk.awaited(), chunk.correlation(), current::end);
        } else if (chunk.awaited()) {
            outcomeOfChunk(chunk).onDone(Nothing.NOTHING);
        }
    }

    /** Fails a send like any other that is too large, so that the connection goes on. */
    void refuse(CoreRequest.Oversized packet) {
        Failure tooLarge = Failure.refused(ErrorCode.MESSAGE_TOO_LARGE, CoreMessageConverter.tooLarge(maxBytes));
        if (!packet.isChunk()) {
            send("", packet.awaited(), packet.correlation(), whole -> whole.onFailed(tooLarge));
            return;
        }
        if (upload != null) {
            upload.fail(tooLarge);
        }
        continueLarge(new CoreRequest.SendChunk(
                ByteBuffer.allocate(0), packet.last(), packet.awaited(), packet.correlation()));
    }

    private Completion<Nothing> outcomeOfChunk(CoreRequest.SendChunk chunk) {
        return outcomeOf(chunk.awaited(), chunk.correlation(), null);
    }

    private void endUpload() {
        LargeMessageUploads.Upload abandoned = upload;
        upload = null;
        if (abandoned != null) {
            abandoned.discard();
        }
    }

    void close() {
        endUpload();
        credit.close();
        if (sender != null) {
            sender.close();
        }
    }
}
