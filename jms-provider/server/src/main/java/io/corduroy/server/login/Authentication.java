package io.corduroy.server.login;

import io.corduroy.server.login.Authenticator.Verdict;
import java.util.Optional;

/**
 * The result of authenticating a client.
 *
 * @param verdict whether the client is accepted
 * @param identity anonymous unless the client is accepted
 * @param lifetimeMs how long the credentials stay valid; 0 if they do not expire
 * @param reason why the client is not accepted, if it may know that; otherwise empty
 * @param grant present if the user is one of a {@link UserDirectory}
 */
public record Authentication(
        Verdict verdict, Identity identity, long lifetimeMs, String reason, Optional<PasswordProof> grant) {

    /** The credentials are wrong. */
    public static final Authentication REJECTED = new Authentication(Verdict.REJECTED, Identity.ANONYMOUS);

    /** The credentials cannot be checked now; the client may try again. */
    public static final Authentication BUSY = new Authentication(Verdict.BUSY, Identity.ANONYMOUS);

    private static final String NOT_LEARNED = "this node has not learned ";

    /** Without an expiry and a reason. */
    public Authentication(Verdict verdict, Identity identity) {
        this(verdict, identity, 0, "");
    }

    /** Without a grant. */
    public Authentication(Verdict verdict, Identity identity, long lifetimeMs, String reason) {
        this(verdict, identity, lifetimeMs, reason, Optional.empty());
    }

    static Authentication granted(String user, PasswordProof grant) {
        return new Authentication(Verdict.ACCEPTED, Identity.of(user), 0, "", Optional.of(grant));
    }

    static Authentication ofInvalidToken(String problem) {
        return new Authentication(Verdict.REJECTED, Identity.ANONYMOUS, 0, "the access token is refused: " + problem);
    }

    /** The client is accepted with this identity. */
    public static Authentication accepted(Identity identity) {
        return new Authentication(Verdict.ACCEPTED, identity);
    }

    /**
     * The credentials can be checked once a log partition has a leader.
     *
     * @param what continues "this node has not learned"
     */
    public static Authentication awaitingLeader(String what) {
        return new Authentication(Verdict.BUSY, Identity.ANONYMOUS, 0, NOT_LEARNED + what);
    }

    /** Whether this is a result of {@link #awaitingLeader}. */
    public boolean awaitsLeader() {
        return verdict == Verdict.BUSY && reason.startsWith(NOT_LEARNED);
    }

    /** Whether the client may proceed. */
    public boolean isAccepted() {
        return verdict == Verdict.ACCEPTED;
    }

    /** The reason, or a general text if there is none. */
    public String reasonOr(String general) {
        return reason.isEmpty() ? general : reason;
    }
}
