package io.corduroy.broker;

import io.corduroy.broker.access.Subject;
import io.corduroy.broker.port.ClientIdentity;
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
public record ClientInfo(
        boolean resumable, String clientId, String user, boolean userIdRequired, int protocolVersion, Subject subject) {
    /** An ordinary user without groups, whose client has the newest protocol version and needs no JMSXUserID. */
    public static ClientInfo of(boolean resumable, String clientId, String user) {
        return new ClientInfo(
                resumable, clientId, user, false, ProtocolVersion.NEWEST, new Subject(user, Set.of(), false));
    }

    ClientIdentity identity() {
        return new ClientIdentity(resumable, clientId, user, userIdRequired, protocolVersion, subject);
    }
}
