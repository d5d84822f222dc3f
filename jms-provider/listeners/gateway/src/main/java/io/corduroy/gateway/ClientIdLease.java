package io.corduroy.gateway;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.Nothing;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.server.partition.LoopTasks;
import io.corduroy.transport.Link;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reserves a client ID for one connection. A login replaces an earlier connection of the same client and user, and
 * waits for one that is closing on any node. It runs on the socket's loop, except for the methods of {@link
 * ConnectionRegistry.Member}.
 */
final class ClientIdLease implements ConnectionRegistry.Member {
    /** How long a login waits for the previous connection to close. */
    private static final int CLOSE_WAIT_MS = 500;

    private static final int OTHER_NODES_MS = 5_000;

    private final ConnectionRegistry all;
    private final Link<?> socket;
    private final LoginRequest login;
    private final GatewayConnection.Listener listener;
    private final Runnable onStop;
    private final CompletableFuture<Nothing> ended = new CompletableFuture<>();
    private ConnectionRegistry.@Nullable Claim claim;
    private boolean closing;
    private boolean dismissed;

    /** @param onStop runs when the server begins to stop, also if the connection is closing */
    ClientIdLease(
            ConnectionRegistry all,
            Link<?> socket,
            LoginRequest login,
            GatewayConnection.Listener listener,
            Runnable onStop) {
        this.onStop = onStop;
        this.all = all;
        this.socket = socket;
        this.login = login;
        this.listener = listener;
    }

    /** Logs in with at most two attempts. */
    void begin(Consumer<Completion<Nothing>> attempt, Completion<Nothing> completion) {
        Consumer<Completion<Nothing>> unlessClosed = outcome -> {
            if (closing) {
                outcome.onFailed(Failure.closed());
            } else {
                attempt.accept(outcome);
            }
        };
        login.credentials().identify(user -> {
            if (user.isEmpty() || closing) {
                attempt.accept(completion); // it logs and audits the outcome
                return;
            }
            ConnectionRegistry.Claim own = new ConnectionRegistry.Claim(login.clientId(), login.instance(), user.get());
            claim = own;
            Completion<Nothing> first = Completion.of(completion::onDone, failure -> {
                if (failure.code() == ErrorCode.CLIENT_ID_IN_USE
                        && !all.otherNodes().isEmpty()) {
                    askOtherNodes(own, unlessClosed, completion);
                } else {
                    completion.onFailed(failure);
                }
            });
            all.enter(own, this)
                    .ifPresentOrElse(
                            free -> free.thenRun(() -> onLoop(() -> unlessClosed.accept(first))),
                            () -> completion.onFailed(ConnectionRegistry.STOPPING));
        });
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the callbacks only complete a future or queue a task
    private void askOtherNodes(
            ConnectionRegistry.Claim own, Consumer<Completion<Nothing>> attempt, Completion<Nothing> completion) {
        CompletableFuture<Boolean> responded = new CompletableFuture<>();
        all.vacateElsewhere(own).whenComplete((done, failure) -> responded.complete(failure == null));
        LoopTasks.schedule(socket.loop(), OTHER_NODES_MS, () -> responded.complete(false));
        responded.thenAccept(everyNode -> onLoop(() -> attempt.accept(Completion.of(
                completion::onDone, failure -> completion.onFailed(everyNode ? failure : passing(failure))))));
    }

    /** The client's own connection may be on the node that is silent, and the leader will give that up. */
    private Failure passing(Failure failure) {
        return failure.code() == ErrorCode.CLIENT_ID_IN_USE && login.reconnects()
                ? Failure.refused(ErrorCode.NOT_LEADER, failure.text() + ", perhaps on a node that does not respond")
                : failure;
    }

    void onClosing() {
        closing = true;
    }

    void onEnded() {
        if (claim != null) {
            all.leave(claim, this);
        }
        ended.complete(Nothing.NOTHING);
    }

    @Override
    public CompletableFuture<?> vacateFor(ConnectionRegistry.Claim later) {
        CompletableFuture<Nothing> stays = new CompletableFuture<>();
        onLoop(() -> {
            if (!closing && claim != null && claim.isOfSameClient(later)) {
                socket.close("the client has reconnected");
            } else {
                LoopTasks.schedule(socket.loop(), CLOSE_WAIT_MS, () -> {
                    if (!closing) {
                        stays.complete(Nothing.NOTHING);
                    }
                });
            }
        });
        return CompletableFuture.anyOf(ended, stays);
    }

    @Override
    public CompletableFuture<?> stop(Failure why) {
        onLoop(() -> {
            onStop.run();
            if (!closing && !dismissed) {
                dismissed = true;
                listener.onDismissed(why);
            }
        });
        return ended;
    }

    private void onLoop(Runnable task) {
        LoopTasks.queue(socket.loop(), task);
    }
}
