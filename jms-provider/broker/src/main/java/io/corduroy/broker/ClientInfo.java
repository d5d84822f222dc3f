package io.corduroy.broker;

import io.corduroy.broker.access.Subject;
import io.corduroy.broker.port.ClientIdentity;
import io.corduroy.protocol.ProtocolVersion;
import java.util.Set;

/**
 * What the server knows of a client instance when its link is up.
 *
 * @param resumable whether it may come back after a loss of its link
 * @param clientId JMS client identifier, empty if none
 * @param user who it is, as was checked; empty for anonymous
 * @param userIdRequired whether its messages have to say so (JMSXUserID)
 * @param protocolVersion negotiated for its link
 * @param subject whose permissions apply
 */
public record ClientInfo(
        boolean resumable, String clientId, String user, boolean userIdRequired, int protocolVersion, Subject subject) {
    /** Of an ordinary user without groups. */
    public ClientInfo(boolean resumable, String clientId, String user, boolean userIdRequired, int protocolVersion) {
        this(resumable, clientId, user, userIdRequired, protocolVersion, new Subject(user, Set.of(), false));
    }

    /** Of a client that speaks the newest protocol version. */
    public ClientInfo(boolean resumable, String clientId, String user, boolean userIdRequired) {
        this(resumable, clientId, user, userIdRequired, ProtocolVersion.NEWEST);
    }

    /** Of a client whose messages need not say who sent them. */
    public ClientInfo(boolean resumable, String clientId, String user) {
        this(resumable, clientId, user, false);
    }

    ClientIdentity identity() {
        return new ClientIdentity(resumable, clientId, user, userIdRequired, protocolVersion, subject);
    }
}
