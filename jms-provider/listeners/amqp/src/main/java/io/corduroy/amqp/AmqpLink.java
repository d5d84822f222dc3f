package io.corduroy.amqp;

import io.corduroy.amqp.message.AddressConverter;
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

/** Attaching and detaching (2.6). The client's next frame waits for either, unless the attach has to wait for other clients. */
abstract class AmqpLink {
    final AmqpSession session;
    final AmqpConnection connection;
    final long handle;

    /** What it counts as until the client detaches it. A subscription keeps the name. */
    final int chargedHandles;

    private @Nullable DestinationName temporary;
    /** The response to the attach, until it is written. */
    private @Nullable Attach unanswered;

    private @Nullable Completion<Nothing> heldInput;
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
                .setRole(request.getRole() == Role.SENDER ? Role.RECEIVER : Role.SENDER)
                .setSenderSettleMode(request.getSenderSettleMode())
                .setReceiverSettleMode(request.getReceiverSettleMode());
        if (target != null) { // a receiver may leave it out, and the library refuses null here
            response.setTarget(target);
        }
        unanswered = response;
        heldInput = connection.socket.holding(Completion.ignored());
        Completion<Nothing> opened = connection.completion(
                done -> {
                    if (isOpen()) {
                        unanswered = null;
                        session.write(response);
                        onAttached();
                    }
                },
                this::fail);
        try {
            open(request, response, opened.precededBy(this::releaseInput));
        } catch (AmqpException e) {
            fail(e.error);
            releaseInput();
        }
    }

    /** Lets the client's next frames in, which may be for this link before it is {@linkplain #isAttached attached}. */
    final void releaseInput() {
        if (heldInput != null) {
            heldInput.onDone(Nothing.NOTHING);
            heldInput = null;
        }
    }

    final boolean isAttached() {
        return unanswered == null;
    }

    static DestinationName destinationOf(@Nullable String address, Kind suggested) throws AmqpException {
        try {
            return AddressConverter.parse(address, suggested);
        } catch (IllegalArgumentException e) {
            throw new AmqpException(AmqpError.INVALID_FIELD, e.getMessage());
        }
    }

    /** Continues with the destination of a terminus, after a lookup if the address may be a topic without saying so. */
    final void withKind(DestinationName name, boolean bare, Completion<Nothing> completion, Opening next)
            throws AmqpException {
        if (!bare || !name.kind().isQueue()) {
            next.open(name);
            return;
        }
        connection.calls.resolveBare(name, completion.after(found -> {
            try {
                if (isOpen()) {
                    next.open(found);
                }
            } catch (AmqpException e) {
                releaseInput();
                fail(e.error);
            }
        }));
    }

    interface Opening {
        void open(DestinationName name) throws AmqpException;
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
            if (closes && isAttached()) {
                delete(connection.socket.holding(connection.completion(done -> detach(true, null), this::fail)));
            } else {
                detach(closes, null);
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
            if (unanswered != null) {
                session.write(
                        unanswered.getRole() == Role.SENDER
                                ? unanswered.setSource(null)
                                : unanswered.setTarget((Target) null));
            }
            session.write(new Detach().setHandle(handle).setClosed(closes).setError(error));
        }
    }
}
