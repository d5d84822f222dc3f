package io.corduroy.server.partition;

import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.server.login.Identity;
import java.util.Set;

/**
 * An authenticated client.
 *
 * @param instance the JMS connection
 * @param clientId JMS client identifier, empty if none
 * @param user the claimed user name, empty for anonymous
 * @param verifiedUser the user name if verified, otherwise empty
 * @param userIdRequired whether JMSXUserID must be exactly the verified user, and so absent for an anonymous client
 * @param resumable whether it may resume after losing the link
 * @param product its name and version, for logs
 * @param peer its address, for logs
 * @param protocolVersion negotiated for its link
 * @param groups of the authenticated user
 */
public record ClientLogin(
        ClientInstanceId instance,
        String clientId,
        String user,
        String verifiedUser,
        boolean userIdRequired,
        boolean resumable,
        String product,
        String peer,
        int protocolVersion,
        Set<String> groups) {
    /** The verified user name and groups. */
    public Identity identity() {
        return new Identity(verifiedUser, groups);
    }
}
