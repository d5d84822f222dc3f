package io.corduroy.server.login;

import io.corduroy.server.login.Authenticator.Verdict;

/**
 * The result of authenticating a client.
 *
 * @param verdict whether the client is accepted
 * @param identity anonymous unless the client is accepted
 */
public record Authentication(Verdict verdict, Identity identity) {

    /** The credentials are wrong. */
    public static final Authentication REJECTED = new Authentication(Verdict.REJECTED, Identity.ANONYMOUS);

    /** The credentials cannot be checked now; the client may try again. */
    public static final Authentication BUSY = new Authentication(Verdict.BUSY, Identity.ANONYMOUS);

    /** The client is accepted with this identity. */
    public static Authentication accepted(Identity identity) {
        return new Authentication(Verdict.ACCEPTED, identity);
    }

    /** Whether the client may proceed. */
    public boolean isAccepted() {
        return verdict == Verdict.ACCEPTED;
    }
}
