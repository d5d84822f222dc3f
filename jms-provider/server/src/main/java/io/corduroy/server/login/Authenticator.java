package io.corduroy.server.login;

import io.corduroy.protocol.value.AccessTokens;
import java.security.cert.X509Certificate;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Authenticates clients. Called on a link's event loop, so it must not block; the result may complete later,
 * on any thread.
 */
@FunctionalInterface
public interface Authenticator {

    /** Accepts any credentials, for a node that only trusted peers can reach. */
    Authenticator ANYBODY = new Authenticator() {
        @Override
        public CompletionStage<Verdict> authenticate(Login login) {
            return CompletableFuture.completedFuture(Verdict.ACCEPTED);
        }

        @Override
        public boolean verifiesUsers() {
            return false;
        }
    };

    /**
     * A client's credentials.
     *
     * @param peer its address, such as {@code 192.0.2.7:50312}
     * @param certificate its certificate, if the TLS handshake verified one
     * @param resumption the proof of an earlier login, if it has one
     */
    record Login(
            String user,
            String password,
            String peer,
            Optional<X509Certificate> certificate,
            Optional<Resumption> resumption) {

        private static final int LONGEST_SHOWN = 64;

        /** Without a proof. */
        public Login(String user, String password, String peer, Optional<X509Certificate> certificate) {
            this(user, password, peer, certificate, Optional.empty());
        }

        /** Without a certificate. */
        public Login(String user, String password, String peer) {
            this(user, password, peer, Optional.empty());
        }

        /** The peer's address without the port. */
        public String host() {
            int port = peer.lastIndexOf(':');
            return port < 0 ? peer : peer.substring(0, port);
        }

        /** For logs: omits the password and masks control characters. */
        @Override
        public String toString() {
            String name = AccessTokens.masked(user);
            String shown = name.length() > LONGEST_SHOWN ? name.substring(0, LONGEST_SHOWN) + "…" : name;
            return (user.isEmpty() ? "anonymous" : shown.replaceAll("\\p{Cntrl}", "?")) + " from " + peer;
        }
    }

    /** The proof of an earlier login, and the connection that presents it. */
    record Resumption(String connection, String proof) {
        /** Without the proof. */
        @Override
        public String toString() {
            return connection;
        }
    }

    /** The result of a check; a rejected client gets no details. */
    enum Verdict {
        /** The client is accepted. */
        ACCEPTED,
        /** User or password wrong, or anonymous access not allowed. */
        REJECTED,
        /** The credentials cannot be checked now: too many requests wait, or the directory is unreachable. */
        BUSY
    }

    /**
     * Checks a login.
     *
     * @param login the credentials
     * @return should complete soon; a failure counts as a rejection and is logged
     */
    CompletionStage<Verdict> authenticate(Login login);

    /**
     * Authenticates a client and determines its identity. Listeners call this method. By default the identity is the user
     * name that {@link #authenticate} accepted, without groups.
     */
    default CompletionStage<Authentication> identify(Login login) {
        return authenticate(login)
                .thenApply(verdict -> new Authentication(
                        verdict,
                        verdict == Verdict.ACCEPTED && verifiesUsers()
                                ? Identity.of(login.user())
                                : Identity.ANONYMOUS));
    }

    /** The users who can log in with SCRAM; empty if there is no source that stores their keys. */
    default Optional<ScramLogins> scram() {
        return Optional.empty();
    }

    /** The users of the file and of the cluster; empty without a users file. */
    default Optional<UserDirectory> directory() {
        return Optional.empty();
    }

    /** Whether a login waits for its hash, whose result a later attempt will find. */
    default boolean isWaiting(Login login) {
        return false;
    }

    /** How many logins have taken a slow hash so far. */
    default long hashCount() {
        return 0;
    }

    /** Whether the password may be an OAuth access token. */
    default boolean acceptsTokens() {
        return false;
    }

    /** Whether accepted user names are verified, so that messages may carry them as JMSXUserID. */
    default boolean verifiesUsers() {
        return true;
    }
}
