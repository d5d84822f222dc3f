package io.corduroy.server.admin;

import io.corduroy.protocol.AdminRequest;

/** Decides whether an administrative request may run. Called on event loops, so it must not block. */
@FunctionalInterface
public interface AdminAuthorizer {
    /** Every caller that could connect may do everything. */
    AdminAuthorizer ALLOW_ALL = (caller, request) -> true;

    /** How a request reached the node. */
    enum Source {
        /** A client connection, including the command line. */
        CLIENT,
        /** JMX, which authenticates by itself. */
        JMX
    }

    /**
     * Who makes a request.
     *
     * @param user the authenticated user, empty if there is none
     * @param peer the remote address, empty if unknown
     */
    record Caller(Source source, String user, String peer) {}

    /** Whether the request may run. Deleting a temporary destination arrives as a forced delete of its name. */
    boolean permits(Caller caller, AdminRequest request);
}
