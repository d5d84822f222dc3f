package io.corduroy.amqp;

import io.corduroy.amqp.message.AddressConverter;
import io.corduroy.gateway.GrowingBuffer;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import org.apache.qpid.protonj2.types.Binary;
import org.apache.qpid.protonj2.types.Symbol;
import org.apache.qpid.protonj2.types.messaging.Rejected;
import org.apache.qpid.protonj2.types.transactions.TransactionErrors;
import org.apache.qpid.protonj2.types.transactions.TransactionalState;
import org.apache.qpid.protonj2.types.transport.AmqpError;
import org.apache.qpid.protonj2.types.transport.Attach;
import org.apache.qpid.protonj2.types.transport.DeliveryState;
import org.apache.qpid.protonj2.types.transport.Disposition;
import org.apache.qpid.protonj2.types.transport.ErrorCondition;
import org.apache.qpid.protonj2.types.transport.Flow;
import org.apache.qpid.protonj2.types.transport.LinkError;
import org.apache.qpid.protonj2.types.transport.ReceiverSettleMode;
import org.apache.qpid.protonj2.types.transport.Role;
import org.apache.qpid.protonj2.types.transport.Transfer;
import org.jspecify.annotations.Nullable;

/** A link on which the client sends. Assembles messages, and renews the credit as they are confirmed. */
abstract class IncomingLink extends AmqpLink {
    private static final int FIRST_CREDIT = 100;
    private static final int MAX_CREDIT = 250;
    private static final int MAX_TAG_BYTES = 32;
    private static final int MAX_TRANSACTION_ID_BYTES = 32;

    /** Credit does not count bytes, so it shrinks for large messages. A full queue then stops this link before the socket. */
    private static final int CREDIT_BYTES = 1 << 20;

    /** It shrinks further only when memory is scarce, because some clients fail a send that finds no credit. */
    private static final int BURST_CREDIT = 64;

    /** Room beside the largest body. */
    private static final int HEADER_BYTES = 64 << 10;

    /** A message, from its first frame until it is settled. */
    static final class Incoming {
        final int id;
        final long format;
        final byte[] tag;

        @Nullable
        Binary transactionId;

        boolean settled;

        Incoming(Transfer first) {
            id = (int) first.getDeliveryId();
            format = first.getMessageFormat();
            byte[] sent = first.getDeliveryTag().tagBytes();
            tag = Arrays.copyOf(sent, Math.min(sent.length, MAX_TAG_BYTES));
        }
    }

    private final GrowingBuffer bytes = new GrowingBuffer();
    private final int maxBytes;
    private final boolean settlesFirst;
    private final boolean takesRejected;
    private @Nullable Incoming arriving;
    private int deliveryCount;
    private int credit;
    private int window = FIRST_CREDIT;
    private int unconfirmed;

    IncomingLink(AmqpSession session, Attach request) {
        super(session, request);
        maxBytes = connection.socket.gateway.maxMessageBytes() + HEADER_BYTES;
        deliveryCount = (int) request.getInitialDeliveryCount();
        settlesFirst = request.getReceiverSettleMode() != ReceiverSettleMode.SECOND;
        Symbol[] outcomes =
                request.getSource() == null ? null : request.getSource().getOutcomes();
        takesRejected = outcomes == null
                || outcomes.length == 0
                || AddressConverter.has(outcomes, Rejected.DESCRIPTOR_SYMBOL.toString());
    }

    /** Ends with {@link #settle}, {@link #reject} or the exception. */
    abstract void onMessage(Incoming delivery, ByteBuffer message) throws AmqpException;

    final int maxBytes() {
        return maxBytes;
    }

    @Override
    final void onAttached() {
        renewCredit();
    }

    @Override
    final void onFlow(Flow flow) {
        if (flow.getEcho()) {
            writeFlow();
        }
    }

    @Override
    final void onTransfer(Transfer transfer, ByteBuffer payload) throws AmqpException {
        if (arriving == null
                ? !transfer.hasDeliveryId() || !transfer.hasDeliveryTag()
                : (transfer.hasDeliveryId() && (int) transfer.getDeliveryId() != arriving.id)
                        || (transfer.hasMessageFormat() && transfer.getMessageFormat() != arriving.format)) {
            throw new AmqpException(
                    AmqpError.INVALID_FIELD,
                    "a delivery needs an ID, a tag and one format, and must end before the link's next one begins");
        }
        Incoming delivery = arriving == null ? new Incoming(transfer) : arriving;
        arriving = delivery;
        delivery.settled |= transfer.getSettled();
        if (transfer.getState() instanceof TransactionalState state) {
            if (state.getTxnId().getLength() > MAX_TRANSACTION_ID_BYTES) {
                throw new AmqpException(
                        AmqpError.INVALID_FIELD, "a transaction ID may have " + MAX_TRANSACTION_ID_BYTES + " bytes");
            }
            delivery.transactionId = state.getTxnId();
        }
        if (payload.remaining() > maxBytes - bytes.size() || connection.unfinishedBytes > 2L * maxBytes) {
            doom(delivery, "a message was too large");
            fail(AmqpErrors.of(
                    LinkError.MESSAGE_SIZE_EXCEEDED,
                    "gateway.max-message-size and the heap allow messages of " + maxBytes
                            + " bytes, and twice that in unfinished ones"));
            return;
        }
        boolean isLast = !transfer.getMore() || transfer.getAborted();
        if (!isLast || bytes.size() > 0) {
            connection.unfinishedBytes += payload.remaining();
            bytes.add(payload);
        }
        if (isLast) {
            arriving = null;
            connection.transactions.unfinished.remove(delivery);
            onComplete(delivery, bytes.size() > 0 ? takeBytes() : payload, transfer.getAborted());
        } else if (delivery.transactionId != null) {
            connection.transactions.unfinished.add(delivery);
        }
    }

    @Override
    final void dropUnfinished() {
        takeBytes();
    }

    private ByteBuffer takeBytes() {
        connection.unfinishedBytes -= bytes.size();
        return bytes.take();
    }

    private void onComplete(Incoming delivery, ByteBuffer message, boolean aborted) {
        deliveryCount++;
        credit = Math.max(0, credit - 1);
        window = Math.min(Math.min(MAX_CREDIT, window + 2), 1 + CREDIT_BYTES / Math.max(1, message.remaining()));
        if (aborted) {
            renewCredit();
            return;
        }
        unconfirmed++;
        try {
            if (delivery.format != 0) {
                throw new AmqpException(
                        AmqpError.NOT_IMPLEMENTED, "message format " + delivery.format + " is not supported");
            }
            onMessage(delivery, message);
        } catch (AmqpException e) {
            reject(delivery, e.error);
        }
    }

    final <T extends DeliveryState & org.apache.qpid.protonj2.types.messaging.Outcome> void settle(
            Incoming delivery, T outcome) {
        if (!delivery.settled) {
            DeliveryState state = delivery.transactionId == null
                    ? outcome
                    : new TransactionalState().setTxnId(delivery.transactionId).setOutcome(outcome);
            write(new Disposition()
                    .setRole(Role.RECEIVER)
                    .setFirst(delivery.id)
                    .setSettled(settlesFirst)
                    .setState(state));
        }
        unconfirmed--;
        renewCredit();
    }

    /** A sender that cannot be told an outcome learns it from its commit, or else from the end of its link. */
    final void reject(Incoming delivery, ErrorCondition cause) {
        ErrorCondition error = new ErrorCondition(
                cause.getCondition(),
                cause.getDescription(),
                Map.of(Symbol.valueOf("delivery-tag"), new Binary(delivery.tag)));
        boolean failsCommit =
                delivery.transactionId != null && !cause.getCondition().equals(TransactionErrors.UNKNOWN_ID);
        doom(delivery, error.getDescription());
        if ((delivery.settled || isDetached()) ? !failsCommit : !takesRejected) {
            connection.socket.warn("a send failed, and the client expects no outcome", error.getDescription());
            fail(error);
        } else {
            settle(delivery, new Rejected().setError(error));
        }
    }

    /** Clients commit without waiting for the outcomes of their sends. */
    private void doom(Incoming delivery, String why) {
        connection.transactions.doom(delivery.transactionId, why);
    }

    private void renewCredit() {
        int wanted = connection.socket.gateway.isInputScarce() ? window : Math.max(window, BURST_CREDIT);
        boolean idleAndShort = unconfirmed == 0 && credit < Math.min(wanted, BURST_CREDIT);
        if (isOpen() && (credit + unconfirmed <= wanted / 2 || idleAndShort)) {
            credit = wanted - unconfirmed;
            writeFlow();
        }
    }

    private void writeFlow() {
        session.writeFlow(
                new Flow().setHandle(handle).setDeliveryCount(deliveryCount).setLinkCredit(credit));
    }

    @Override
    void onStopped() {
        if (arriving != null && connection.transactions.unfinished.remove(arriving)) {
            doom(arriving, "a link ended within a message");
        }
        takeBytes();
    }
}
