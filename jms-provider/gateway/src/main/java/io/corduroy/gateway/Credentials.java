package io.corduroy.gateway;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Nothing;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.frame.Frame;
import io.corduroy.server.link.FrontDoor;
import io.corduroy.server.link.GatewayClient;
import io.corduroy.server.partition.LoopTasks;
import io.corduroy.transport.Link;
import io.corduroy.transport.LinkHandler;
import io.corduroy.transport.Loop;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A user and password, which are checked once. Without a user, the socket's certificate or anonymous access applies. */
public final class Credentials {
    final GatewayClient client;
    private final Loop loop;
    private @Nullable LinkHandler<Frame> local;

    public Credentials(Gateway gateway, Link<?> socket, String user, String password) {
        client = gateway.context.userLinks().clientOf(socket, gateway.protocol, user, password);
        loop = socket.loop();
    }

    void onLocalLink(LinkHandler<Frame> server) {
        local = server;
    }

    /** Checks the send right of the user who has logged in. */
    void authorizeProducer(DestinationName destination, Completion<Nothing> completion) {
        FrontDoor.authorizeProducer(
                Objects.requireNonNull(local),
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
        client.authentication()
                .get()
                .whenComplete((result, failure) -> LoopTasks.queue(
                        loop,
                        () -> user.accept(
                                failure == null && result.isAccepted()
                                        ? Optional.of(result.identity().user())
                                        : Optional.empty())));
    }
}
