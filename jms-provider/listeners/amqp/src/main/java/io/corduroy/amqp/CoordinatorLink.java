package io.corduroy.amqp;

import io.corduroy.amqp.message.MessageSections;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Nothing;
import java.nio.ByteBuffer;
import java.util.LinkedHashSet;
import java.util.Set;
import org.apache.qpid.protonj2.types.Binary;
import org.apache.qpid.protonj2.types.messaging.Accepted;
import org.apache.qpid.protonj2.types.transactions.Coordinator;
import org.apache.qpid.protonj2.types.transactions.Declare;
import org.apache.qpid.protonj2.types.transactions.Declared;
import org.apache.qpid.protonj2.types.transactions.Discharge;
import org.apache.qpid.protonj2.types.transactions.TransactionErrors;
import org.apache.qpid.protonj2.types.transactions.TxnCapability;
import org.apache.qpid.protonj2.types.transport.AmqpError;
import org.apache.qpid.protonj2.types.transport.Attach;

/** Declares and discharges transactions (4.2, 4.3). Those that are open when the link ends roll back. */
final class CoordinatorLink extends IncomingLink {
    private final Set<Binary> declared = new LinkedHashSet<>();

    CoordinatorLink(AmqpSession session, Attach request) {
        super(session, request);
    }

    @Override
    void open(Attach request, Attach response, Completion<Nothing> completion) {
        response.setTarget(new Coordinator()
                .setCapabilities(
                        TxnCapability.LOCAL_TXN, TxnCapability.MULTI_TXNS_PER_SSN, TxnCapability.MULTI_SSNS_PER_TXN));
        completion.onDone(Nothing.NOTHING);
    }

    @Override
    void onMessage(Incoming delivery, ByteBuffer message) throws AmqpException {
        Object request;
        try {
            request = MessageSections.requestOf(message).orElse("");
        } catch (IllegalArgumentException e) {
            throw new AmqpException(AmqpError.DECODE_ERROR, e.getMessage());
        }
        if (request instanceof Declare declare && declare.getGlobalId() == null) {
            Binary id = connection.transactions.declare();
            declared.add(id);
            settle(delivery, new Declared().setTxnId(id));
        } else if (!(request instanceof Discharge discharge)) {
            throw new AmqpException(
                    AmqpError.NOT_IMPLEMENTED,
                    "the coordinator takes only declare and discharge of local transactions");
        } else if (declared.remove(discharge.getTxnId())) {
            connection.transactions.discharge(
                    discharge.getTxnId(),
                    !discharge.getFail(),
                    connection.completion(
                            done -> settle(delivery, Accepted.getInstance()),
                            error -> reject(
                                    delivery,
                                    AmqpErrors.of(TransactionErrors.TRANSACTION_ROLLBACK, error.getDescription()))));
        } else {
            throw new AmqpException(TransactionErrors.UNKNOWN_ID, "this link has no such transaction");
        }
    }

    @Override
    void onStopped() {
        super.onStopped();
        declared.forEach(id -> connection.transactions.discharge(id, false, Completion.ignored()));
        declared.clear();
    }
}
