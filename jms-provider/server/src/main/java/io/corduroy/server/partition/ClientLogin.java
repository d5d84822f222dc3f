package io.corduroy.server.partition;

import io.corduroy.protocol.ClientInstanceId;
import io.corduroy.protocol.ProtocolVersion;

/**
 * A client that was let in.
 *
 * @param instance the JMS connection
 * @param clientId JMS client identifier, empty if none
 * @param user who it says it is, empty for anonymous
 * @param vouchedUser the same if it was checked, otherwise empty
 * @param userIdRequired whether its messages have to say so (JMSXUserID)
 * @param resumable whether it may come back after a loss of the link
 * @param product its name and version, for logs
 * @param peer its address, for logs
 * @param protocolVersion negotiated for its link
 */
public record ClientLogin(
        ClientInstanceId instance,
        String clientId,
        String user,
        String vouchedUser,
        boolean userIdRequired,
        boolean resumable,
        String product,
        String peer,
        int protocolVersion) {
    /** Of a client that speaks the newest protocol version. */
    public ClientLogin(
            ClientInstanceId instance,
            String clientId,
            String user,
            String vouchedUser,
            boolean userIdRequired,
            boolean resumable,
            String product,
            String peer) {
        this(instance, clientId, user, vouchedUser, userIdRequired, resumable, product, peer, ProtocolVersion.NEWEST);
    }
}
