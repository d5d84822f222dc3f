package io.corduroy.server.link;

import io.corduroy.server.login.Authentication;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** A link within this process whose own protocol can authenticate the client without revealing a password. */
public interface AuthenticatingLink {

    /** The result of such an exchange, which replaces the check of the credentials in Hello. Empty if there was none. */
    Optional<CompletionStage<Authentication>> authentication();

    /** The name of that protocol. */
    String protocol();

    /** What the client calls itself; empty if unknown. Unlike a JMS client ID, it need not be unique. Any thread. */
    default String clientName() {
        return "";
    }
}
