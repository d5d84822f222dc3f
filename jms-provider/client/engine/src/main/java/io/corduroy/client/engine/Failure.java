package io.corduroy.client.engine;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.value.ErrorCode;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Why a request failed.
 *
 * @param kind the category
 * @param code the broker's reason; {@link ErrorCode#INTERNAL} if the broker gave none
 * @param text the error message: what happened and what to do
 * @param cause the underlying rejection, such as that of a send which caused a rollback; otherwise the code itself
 */
public record Failure(Kind kind, ErrorCode code, String text, ErrorCode cause) {
    private static final Pattern DESTINATION_ID = Pattern.compile("destination -?\\d+");
    /** A failure without an underlying cause. */
    public Failure(Kind kind, ErrorCode code, String text) {
        this(kind, code, text, code);
    }

    /** The category of a failure. */
    public enum Kind {
        /** The broker or the engine rejected the request; nothing has changed. */
        REFUSED,
        /** The broker was unreachable for too long; the outcome of requests in flight is unknown. */
        CONNECTION_LOST,
        /** The request may have taken effect, for example before the broker expired this client. */
        OUTCOME_UNKNOWN,
        /** The client closed the connection or the session. */
        CLOSED
    }

    /** A rejected argument. */
    public static Failure invalid(String text) {
        return refused(ErrorCode.INVALID_ARGUMENT, text);
    }

    /** A rejected argument that is the name of a destination. */
    public static Failure invalidName(String text) {
        return new Failure(Kind.REFUSED, ErrorCode.INVALID_ARGUMENT, text, ErrorCode.DESTINATION_CONFLICT);
    }

    /** Whether {@link #invalidName} made it. */
    public boolean isInvalidName() {
        return equals(invalidName(text));
    }

    /** A rejection with an error code. */
    public static Failure refused(ErrorCode code, String text) {
        return new Failure(Kind.REFUSED, code, text);
    }

    /** Puts a destination's name in place of its ID, which is all that a partition knows of a deleted one. */
    Failure naming(DestinationName destination) {
        Matcher id = DESTINATION_ID.matcher(text);
        return code == ErrorCode.DESTINATION_UNKNOWN && id.lookingAt()
                ? new Failure(kind, code, destination + text.substring(id.end()), cause)
                : this;
    }

    /** A partition responds with INTERNAL when it does not know the outcome, or a change is stored but not finished. */
    Failure unknownIfInternal() {
        return kind == Kind.REFUSED && code == ErrorCode.INTERNAL ? outcomeUnknown(text) : this;
    }

    /** The request may or may not have taken effect. */
    public static Failure outcomeUnknown(String text) {
        return new Failure(Kind.OUTCOME_UNKNOWN, ErrorCode.INTERNAL, text);
    }

    /** The connection has failed permanently. */
    public static Failure connectionLost(String text) {
        return new Failure(Kind.CONNECTION_LOST, ErrorCode.INTERNAL, text);
    }

    /** The failure of a request on a closed connection. */
    public static Failure closed() {
        return new Failure(Kind.CLOSED, ErrorCode.INTERNAL, "the connection is closed");
    }

    static Failure sessionClosed() {
        return new Failure(Kind.CLOSED, ErrorCode.INTERNAL, "the session is closed");
    }

    @Override
    public String toString() {
        return text + (kind == Kind.REFUSED ? " (" + code + ")" : " (" + kind + ")");
    }
}
