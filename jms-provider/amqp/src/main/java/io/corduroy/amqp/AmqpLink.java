package io.corduroy.amqp;

import io.corduroy.amqp.message.Addresses;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Nothing;
import io.corduroy.gateway.Gateway;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.DestinationName.Kind;
import java.nio.ByteBuffer;
import org.apache.qpid.protonj2.types.messaging.Target;
import org.apache.qpid.protonj2.types.messaging.Terminus;
import org.apache.qpid.protonj2.types.transport.AmqpError;
import org.apache.qpid.protonj2.types.transport.Attach;
import org.apache.qpid.protonj2.types.transport.Detach;
import org.apache.qpid.protonj2.types.transport.Disposition;
import org.apache.qpid.protonj2.types.transport.ErrorCondition;
import org.apache.qpid.protonj2.types.transport.Flow;
import org.apache.qpid.protonj2.types.transport.Role;
import org.apache.qpid.protonj2.types.transport.Transfer;
import org.jspecify.annotations.Nullable;

/** Attaching and detaching (2.6). The client's next frame waits for either. */
abstract class AmqpLink {
    final AmqpSession session;
    final AmqpConnection connection;
    final long handle;

    /** What it counts as until the client detaches it. A subscription keeps the name. */
    final int chargedHandles;

    private @Nullable DestinationName temporary;
    private boolean stopped;
    private boolean detached;

    AmqpLink(AmqpSession session, Attach request) {
        this.session = session;
        connection = session.connection;
        handle = request.getHandle();
        chargedHandles = Gateway.handlesOf(request.getName());
    }

    /** Fills in the server's terminus, and completes. Throws only before it has passed the completion on. */
    abstract void open(Attach request, Attach response, Completion<Nothing> completion) throws AmqpException;

    void onAttached() {}

    abstract void onFlow(Flow flow);

    void onTransfer(Transfer transfer, ByteBuffer payload) throws AmqpException {
        throw new AmqpException(AmqpError.NOT_ALLOWED, "a receiver has sent a transfer");
    }

    void dropUnfinished() {}

    /** Releases what the link has open. */
    abstract void onStopped();

    /** Deletes what outlives a detach, but not a close. */
    void delete(Completion<Nothing> completion) {
        completion.onDone(Nothing.NOTHING);
    }

    final boolean isOpen() {
        return !stopped;
    }

    final boolean isDetached() {
        return detached;
    }

    /** Drops an outcome after the detach, at which go-amqp would end the whole session. */
    final void write(Disposition outcome) {
        if (!detached) {
            session.write(outcome);
        }
    }

    final void attach(Attach request) {
        Terminus target = request.getTarget();
        Attach response = new Attach()
                .setName(request.getName())
                .setHandle(handle)
                .setSource(request.getSource())
                .setTarget(target)
                .setRole(request.getRole() == Role.SENDER ? Role.RECEIVER : Role.SENDER)
                .setSenderSettleMode(request.getSenderSettleMode())
                .setReceiverSettleMode(request.getReceiverSettleMode());
        Completion<Nothing> opened = connection.socket.holding(connection.completion(
                done -> {
                    if (isOpen()) {
                        session.write(response);
                        onAttached();
                    }
                },
                error -> refuse(response, error)));
        try {
            open(request, response, opened);
        } catch (AmqpException e) {
            refuse(response, e.error);
            opened.onDone(Nothing.NOTHING);
        }
    }

    private void refuse(Attach response, ErrorCondition error) {
        session.write(response.getRole() == Role.SENDER ? response.setSource(null) : response.setTarget((Target) null));
        fail(error);
    }

    static DestinationName destinationOf(@Nullable String address, Kind suggested) throws AmqpException {
        try {
            return Addresses.parse(address, suggested);
        } catch (IllegalArgumentException e) {
            throw new AmqpException(AmqpError.INVALID_FIELD, e.getMessage());
        }
    }

    /** The name for a dynamic terminus. */
    static DestinationName newTemporary(Kind suggested) {
        return new DestinationName(
                suggested.isQueue() ? Kind.TEMPORARY_QUEUE : Kind.TEMPORARY_TOPIC, Gateway.temporaryName());
    }

    /** It is deleted with this link or, if other links still consume from it then, with the connection. */
    final void createTemporary(DestinationName name, Completion<Nothing> completion) {
        temporary = name;
        connection.calls.createTemporary(name, completion);
    }

    final void stop() {
        if (!stopped) {
            stopped = true;
            onStopped();
            if (temporary != null) {
                connection.calls.deleteTemporary(temporary, Completion.ignored());
            }
        }
    }

    final void onDetach(boolean closes) {
        if (stopped) {
            return;
        }
        stop();
        connection.afterCalls(() -> {
            if (closes) {
                delete(connection.socket.holding(connection.completion(done -> detach(true, null), this::fail)));
            } else {
                detach(false, null);
            }
        });
    }

    /** Ends the link from this side. */
    final void fail(ErrorCondition error) {
        stop();
        detach(true, error);
    }

    private void detach(boolean closes, @Nullable ErrorCondition error) {
        if (!detached) {
            detached = true;
            session.write(new Detach().setHandle(handle).setClosed(closes).setError(error));
        }
    }
}
