package io.corduroy.broker.port;

import io.corduroy.broker.access.Subject;
import io.corduroy.protocol.value.ProtocolVersion;
import java.util.Set;

/**
 * The identity and capabilities of a connected client.
 *
 * @param resumable whether it may reconnect after a lost link
 * @param clientId JMS client identifier, empty if none
 * @param user the authenticated user; empty for anonymous
 * @param userIdRequired whether JMSXUserID must be exactly the verified user, and so absent for an anonymous client
 * @param protocolVersion negotiated for its link
 * @param subject whose permissions apply
 */
public record ClientIdentity(
        boolean resumable, String clientId, String user, boolean userIdRequired, int protocolVersion, Subject subject) {

    /** Whether a message without JMSXUserID is rejected. */
    public boolean mustNameUser() {
        return userIdRequired && !user.isEmpty();
    }

    /** A client that is known only from the log and has not reconnected yet. */
    public static ClientIdentity recovered(String clientId) {
        return new ClientIdentity(true, clientId, "", false, ProtocolVersion.NEWEST, new Subject("", Set.of(), false));
    }
}
