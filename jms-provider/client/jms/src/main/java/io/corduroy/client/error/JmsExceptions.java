package io.corduroy.client.error;

import io.corduroy.client.engine.Failure;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.value.ErrorCode;
import jakarta.jms.IllegalStateException;
import jakarta.jms.InvalidClientIDException;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.InvalidSelectorException;
import jakarta.jms.JMSException;
import jakarta.jms.JMSSecurityException;
import jakarta.jms.ResourceAllocationException;
import jakarta.jms.TransactionRolledBackException;
import java.util.Arrays;
import java.util.List;

/** Converts engine failures to JMS exceptions. The error code is the name of Corduroy's code or failure kind. */
public final class JmsExceptions {

    private static final String CLOSED = "CLOSED";
    private static final String CLIENT_STORAGE = "CLIENT_STORAGE";
    private static final String CONNECTION_LOST = "CONNECTION_LOST";
    private static final String MESSAGES_MISSED = "MESSAGES_MISSED";
    private static final String OUTCOME_UNKNOWN = "OUTCOME_UNKNOWN";

    private JmsExceptions() {}

    /** Whether the client had closed the connection or session. */
    public static boolean isClosed(JMSException exception) {
        return CLOSED.equals(exception.getErrorCode());
    }

    /** Whether the connection has failed permanently. */
    public static boolean isConnectionLost(JMSException exception) {
        return CONNECTION_LOST.equals(exception.getErrorCode());
    }

    /** For a call on a connection that has ended. Pools discard a connection that throws this type. */
    public static IllegalStateException afterEnd(Failure why) {
        return new IllegalStateException(why.text(), why.kind() == Failure.Kind.CLOSED ? CLOSED : CONNECTION_LOST);
    }

    /** For the ExceptionListener of a connection that has resumed with a gap in some destinations. */
    public static JMSException ofGap(List<DestinationName> destinations, String cause) {
        String others = destinations.size() > 1 ? " and " + (destinations.size() - 1) + " more" : "";
        return new JMSException(
                "messages of " + destinations.get(0) + others + " may have been missed, because " + cause
                        + "; the connection works again. Queues and durable subscriptions keep their messages",
                MESSAGES_MISSED);
    }

    /** Whether an ExceptionListener is told of missed messages, and not of a failure. */
    public static boolean isGap(JMSException exception) {
        return MESSAGES_MISSED.equals(exception.getErrorCode());
    }

    /** For a received body that this process cannot store. */
    public static JMSException ofStorage(String text, Throwable cause) {
        JMSException failure = new ResourceAllocationException(text, CLIENT_STORAGE);
        failure.initCause(cause);
        if (cause instanceof Exception linked) {
            failure.setLinkedException(linked);
        }
        return failure;
    }

    /** Whether the client's own storage has failed. The message is not at fault, and the connection still works. */
    public static boolean isStorageFailure(Throwable failure) {
        return failure instanceof JMSException e && CLIENT_STORAGE.equals(e.getErrorCode());
    }

    public static JMSException of(Failure failure) {
        if (failure.isInvalidName()) {
            return new InvalidDestinationException(
                    failure.text(), failure.code().name());
        }
        return switch (failure.kind()) {
            case CLOSED -> new IllegalStateException(failure.text(), CLOSED);
            case CONNECTION_LOST -> new JMSException(failure.text(), CONNECTION_LOST);
            case OUTCOME_UNKNOWN -> new JMSException(failure.text(), OUTCOME_UNKNOWN);
            case REFUSED ->
                failure.cause() == failure.code()
                        ? ofRefusal(failure)
                        : withCause(
                                ofRefusal(failure),
                                ofRefusal(new Failure(failure.kind(), failure.cause(), failure.text())));
        };
    }

    /** The reverse of {@link #of}. An exception that the client itself has raised may become an INTERNAL rejection. */
    public static Failure failureOf(JMSException exception) {
        Failure.Kind kind = switch (String.valueOf(exception.getErrorCode())) {
            case CLOSED -> Failure.Kind.CLOSED;
            case CONNECTION_LOST -> Failure.Kind.CONNECTION_LOST;
            case OUTCOME_UNKNOWN -> Failure.Kind.OUTCOME_UNKNOWN;
            default -> Failure.Kind.REFUSED;
        };
        JMSException cause = exception.getCause() instanceof JMSException underlying ? underlying : exception;
        return new Failure(kind, codeOf(exception), String.valueOf(exception.getMessage()), codeOf(cause));
    }

    private static ErrorCode codeOf(JMSException exception) {
        return Arrays.stream(ErrorCode.values())
                .filter(code -> code.name().equals(exception.getErrorCode()))
                .findAny()
                .orElse(ErrorCode.INTERNAL);
    }

    private static JMSException ofRefusal(Failure failure) {
        String text = failure.text();
        String code = failure.code().name();
        return switch (failure.code()) {
            case AUTHENTICATION_FAILED, NOT_AUTHORIZED -> new JMSSecurityException(text, code);
            case CLIENT_ID_IN_USE -> new InvalidClientIDException(text, code);
            case DESTINATION_UNKNOWN, DESTINATION_CONFLICT, SUBSCRIPTION_UNKNOWN ->
                new InvalidDestinationException(text, code);
            case INVALID_SELECTOR -> new InvalidSelectorException(text, code);
            case RESOURCE_EXHAUSTED -> new ResourceAllocationException(text, code);
            case TRANSACTION_ROLLED_BACK, TRANSACTION_UNKNOWN -> new TransactionRolledBackException(text, code);
            case IN_USE, SUBSCRIPTION_CONFLICT -> new IllegalStateException(text, code);
            default -> new JMSException(text, code);
        };
    }

    public static JMSException withCause(JMSException exception, Exception cause) {
        exception.initCause(cause);
        exception.setLinkedException(cause);
        return exception;
    }
}
