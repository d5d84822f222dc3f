package io.corduroy.client.engine;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.ErrorCode;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Why a request came to nothing.
 *
 * @param kind who says so
 * @param code the broker's reason; {@link ErrorCode#INTERNAL} where the broker did not speak
 * @param text for people: what happened and what to do
 * @param cause the rejection that led to this one, such as that of a send to a rollback; otherwise the code itself
 */
public record Failure(Kind kind, ErrorCode code, String text, ErrorCode cause) {
    private static final Pattern DESTINATION_ID = Pattern.compile("destination -?\\d+");
    /** A failure that no other has led to. */
    public Failure(Kind kind, ErrorCode code, String text) {
        this(kind, code, text, code);
    }

    /** Who says that it failed. */
    public enum Kind {
        /** The broker refused, or the engine in its name; nothing has changed. */
        REFUSED,
        /** The broker could not be reached for too long; whether it did what was under way is not known. */
        CONNECTION_LOST,
        /** The broker has forgotten us meanwhile: whether it did this before cannot be found out. */
        OUTCOME_UNKNOWN,
        /** This side closed the connection, or the session. */
        CLOSED
    }

    static Failure refused(ErrorCode code, String text) {
        return new Failure(Kind.REFUSED, code, text);
    }

    /** Puts a destination's name in place of its ID, which is all that a partition knows of a deleted one. */
    Failure naming(DestinationName destination) {
        Matcher id = DESTINATION_ID.matcher(text);
        return code == ErrorCode.DESTINATION_UNKNOWN && id.lookingAt()
                ? new Failure(kind, code, destination + text.substring(id.end()), cause)
                : this;
    }

    static Failure outcomeUnknown(String text) {
        return new Failure(Kind.OUTCOME_UNKNOWN, ErrorCode.INTERNAL, text);
    }

    static Failure connectionLost(String text) {
        return new Failure(Kind.CONNECTION_LOST, ErrorCode.INTERNAL, text);
    }

    /** Of what comes after the end of the connection. */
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
