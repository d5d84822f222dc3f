package io.corduroy.server.link;

import io.corduroy.server.login.Authentication;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * A client of another protocol, for which a node runs a client engine.
 *
 * @param protocol the name of its listener
 * @param peer the address of its socket
 * @param user the name that it gave, which is not verified
 * @param authentication replaces the check of the credentials in Hello
 */
public record GatewayClient(
        String protocol, String peer, String user, Supplier<CompletionStage<Authentication>> authentication) {}
