package io.corduroy.openwire;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.Nothing;
import io.corduroy.client.error.JmsExceptions;
import io.corduroy.gateway.OversizedException;
import io.corduroy.openwire.wire.Command;
import io.corduroy.openwire.wire.FrameSize;
import io.corduroy.openwire.wire.Negotiation;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.server.text.Printable;
import io.corduroy.transport.Link;
import io.corduroy.transport.RefusalLog;
import jakarta.jms.JMSException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes responses and errors to a client. */
record OpenWireReplyWriter(Link<Command> link, Negotiation negotiation, long maxFrameBytes, RefusalLog refusals) {
    private static final Logger LOG = LoggerFactory.getLogger(OpenWireReplyWriter.class);

    static JMSException unsupported(String feature, String alternative) {
        return new JMSException(feature + " is not supported by Corduroy; " + alternative);
    }

    /** Such a failure closes the socket instead of failing one call, so that a failover client repeats the call elsewhere. */
    static boolean isOfConnection(Failure failure) {
        return failure.kind() == Failure.Kind.CONNECTION_LOST || failure.code().passes();
    }

    /** A client closes its connection when it gets a frame that is too large. */
    void requireFits(Command.MessageDispatch dispatch) throws OversizedException {
        long limit = Math.min(maxFrameBytes, negotiation.clientFrameBytes());
        long bytes = FrameSize.of(dispatch, limit);
        if (bytes > limit) {
            throw new OversizedException(
                    "it has " + bytes + " bytes in OpenWire, and the client's frames may have " + limit);
        }
    }

    void send(Command command) {
        OpenWireTrace.send(link, command);
    }

    void succeed(Command command) {
        if (command.responseRequired()) {
            send(new Command.Response(command.commandId()));
        }
    }

    /** If no caller waits, the connection's ExceptionListener gets the error. */
    void fail(Command command, Exception error) {
        if (command.responseRequired()) {
            send(new Command.ExceptionResponse(command.commandId(), negotiation.failure(error)));
        } else {
            raise(error);
        }
    }

    void fail(Command command, Failure failure) {
        if (failure.kind() != Failure.Kind.CONNECTION_LOST) {
            fail(command, JmsExceptions.of(failure));
        }
    }

    void raise(Exception error) {
        if (refusals.admit(ErrorCode.INVALID_ARGUMENT, link.loop().nowNs()).isPresent()) {
            LOG.warn(
                    "an OpenWire command failed, and no caller waits for it: peer={} reason={}",
                    link.peer(),
                    Printable.line(String.valueOf(error.getMessage())));
        }
        send(errorOf(error));
    }

    /** Logs a send to a deleted temporary destination, of which the client is not told. */
    void logDropped(Failure failure) {
        refusals.admit(ErrorCode.DELIVERY_UNKNOWN, link.loop().nowNs())
                .ifPresent(suppressed -> LOG.warn(
                        "a reply was dropped: protocol=openwire peer={} suppressed={} reason={}",
                        link.peer(),
                        suppressed,
                        Printable.line(failure.text())));
    }

    Command errorOf(Exception error) {
        return new Command.ConnectionError(negotiation.failure(error));
    }

    Completion<Nothing> to(Command command) {
        return Completion.of(done -> succeed(command), failure -> fail(command, failure));
    }

    /** For a command whose failure only causes a redelivery. */
    Completion<Nothing> ifAwaited(Command command) {
        return command.responseRequired() ? to(command) : Completion.ignored();
    }
}
