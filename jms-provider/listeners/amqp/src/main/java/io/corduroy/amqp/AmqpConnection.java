package io.corduroy.amqp;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Nothing;
import io.corduroy.gateway.Gateway;
import io.corduroy.gateway.GatewayConnection;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.qpid.protonj2.types.transport.Begin;
import org.apache.qpid.protonj2.types.transport.ConnectionError;
import org.apache.qpid.protonj2.types.transport.End;
import org.apache.qpid.protonj2.types.transport.ErrorCondition;

/** The sessions of a client that has logged in. Channels and handles have the client's numbers in both directions. */
final class AmqpConnection {
    final AmqpSocket socket;
    final GatewayConnection calls;
    final AmqpTransactions transactions;
    final String container;

    /** Empty unless the client has claimed its container ID. */
    final String clientId;

    final boolean isQpidJms;

    /** Of messages whose last frame has not arrived. */
    long unfinishedBytes;

    private final Map<Integer, AmqpSession> sessions = new HashMap<>(2);

    AmqpConnection(AmqpSocket socket, GatewayConnection calls, String container, String clientId, boolean isQpidJms) {
        this.socket = socket;
        this.calls = calls;
        this.container = container;
        this.clientId = clientId;
        this.isQpidJms = isQpidJms;
        transactions = new AmqpTransactions(calls);
        calls.addHandles(Gateway.handlesOf(container));
    }

    void execute(AmqpFrameCodec.Frame frame) throws AmqpException {
        AmqpSession session = sessions.get(frame.channel());
        if (session == null && frame.performative() instanceof Begin begin && !begin.hasRemoteChannel()) {
            AmqpSession begun = new AmqpSession(this, frame.channel(), begin);
            sessions.put(frame.channel(), begun);
            begun.start();
            calls.addHandles(1);
        } else if (session == null) {
            throw new AmqpException(ConnectionError.FRAMING_ERROR, "channel " + frame.channel() + " has no session");
        } else if (frame.performative() instanceof End) {
            sessions.remove(frame.channel());
            calls.addHandles(-1);
            session.stop();
            afterCalls(() -> session.end(null));
        } else {
            session.execute(frame);
        }
    }

    /** Further frames wait for the action, so the client may reuse a number at once. */
    void afterCalls(Runnable action) {
        Completion<Nothing> held = socket.holding(Completion.<Nothing>ignored().precededBy(action));
        calls.afterCalls(() -> held.onDone(Nothing.NOTHING));
    }

    /** A completion whose failure goes to the handler, unless it ends the connection. */
    <T> Completion<T> completion(Consumer<T> onDone, Consumer<ErrorCondition> onRefused) {
        return Completion.of(onDone, failure -> {
            if (!AmqpErrors.isOfConnection(failure)) {
                onRefused.accept(AmqpErrors.of(failure));
            } else if (socket.link.isOpen()) {
                socket.onFailed(failure);
            }
        });
    }

    void dropUnfinished() {
        sessions.values().forEach(AmqpSession::dropUnfinished);
    }

    /** The client closes in order, so its consumers have not crashed. */
    void stop() {
        sessions.values().forEach(AmqpSession::stop);
    }
}
