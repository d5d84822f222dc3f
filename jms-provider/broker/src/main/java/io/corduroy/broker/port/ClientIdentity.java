package io.corduroy.broker.port;

import io.corduroy.broker.access.Subject;
import io.corduroy.protocol.value.ProtocolVersion;
import java.util.Set;

/** What a partition knows of a client. The components are those of {@code ClientInfo}. */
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
