package io.corduroy.server.admin;

import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.server.login.Identity;

/** A check of administrative requests in addition to the access policy. Called on event loops, so it must not block. */
@FunctionalInterface
public interface AdminAuthorizer {
    /** Leaves every decision to the access policy. */
    AdminAuthorizer ALLOW_ALL = (caller, request) -> true;

    /** How a request reached the node. */
    enum Source {
        /** A client connection, including the command line. */
        CLIENT,
        /** The HTTP API, including the console. */
        HTTP,
        /** JMX, which authenticates by itself and is exempt from the access policy. */
        JMX,
        /** The import of {@code node.definitions}, which is exempt from the access policy. */
        STARTUP
    }

    /**
     * Who makes a request.
     *
     * @param identity the authenticated user and their groups
     * @param peer the remote address, empty if unknown
     * @param connection the ID of the client connection, empty for other sources
     */
    record Caller(Source source, Identity identity, String peer, String connection) {
        /** A caller without a client connection. */
        public Caller(Source source, Identity identity, String peer) {
            this(source, identity, peer, "");
        }

        /** A caller without groups. */
        public Caller(Source source, String user, String peer) {
            this(source, Identity.of(user), peer);
        }

        /** The authenticated user, empty if there is none. */
        public String user() {
            return identity.user();
        }
    }

    /** Whether the request may run. Deleting a temporary destination arrives as a forced delete of its name. */
    boolean permits(Caller caller, AdminRequest request);
}
