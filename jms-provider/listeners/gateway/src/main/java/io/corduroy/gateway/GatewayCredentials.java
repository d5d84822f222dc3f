package io.corduroy.gateway;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Nothing;
import io.corduroy.protocol.DestinationName;
import io.corduroy.server.partition.LoopTasks;
import io.corduroy.transport.Link;
import io.corduroy.transport.loop.Loop;
import java.util.Optional;
import java.util.function.Consumer;

/** A user and password, which are checked once. Without a user, the socket's certificate or anonymous access applies. */
public final class GatewayCredentials {
    final GatewayNode.Account account;
    private final Loop loop;

    public GatewayCredentials(Gateway gateway, Link<?> socket, String user, String password) {
        account = gateway.context.account(socket, gateway.protocol, user, password);
        loop = socket.loop();
    }

    /** Checks the send right of the user who has logged in. */
    void authorizeProducer(DestinationName destination, Completion<Nothing> completion) {
        account.authorizeProducer(
                destination,
                Completion.of(
                        done -> LoopTasks.queue(loop, () -> completion.onDone(done)),
                        failure -> LoopTasks.queue(loop, () -> completion.onFailed(failure))));
    }

    /** Tells ahead of the login whether they are right. Only the login itself is logged and audited. */
    public void check(Consumer<Boolean> accepted) {
        identify(user -> accepted.accept(user.isPresent()));
    }

    /** Yields the authenticated user, who is the empty string for anonymous access. */
    void identify(Consumer<Optional<String>> user) {
        account.authenticate().thenAccept(found -> LoopTasks.queue(loop, () -> user.accept(found)));
    }
}
