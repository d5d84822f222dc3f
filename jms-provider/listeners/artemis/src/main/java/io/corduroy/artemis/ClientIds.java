package io.corduroy.artemis;

import io.corduroy.artemis.wire.CoreRequest;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.Nothing;
import io.corduroy.gateway.GatewayConnection;
import io.corduroy.gateway.GatewayCredentials;
import io.corduroy.gateway.LoginRequest;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.message.TextEncoding;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.transport.Link;
import java.security.MessageDigest;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A socket's login and its client ID, which Core states only after the login.
 *
 * <p>An application sets the ID before it opens anything, so the socket then logs in again with it. After a reconnect the ID
 * arrives behind the consumers, and a second, empty connection holds it if it is free. The resource adapter states one ID on
 * many sockets, and none of them holds it.
 */
final class ClientIds implements GatewayConnection.Listener {
    private final CoreSocket socket;
    private final String user;
    private final String password;
    private final GatewayCredentials credentials;
    private @Nullable GatewayConnection connection;
    private @Nullable GatewayConnection holder;
    private String held = "";
    private String wanted = "";
    private boolean used;
    private boolean givenUp;

    /** Whether the client had another socket before. */
    final boolean reconnects;

    ClientIds(CoreSocket socket, CoreRequest.CreateSession first, boolean reconnects) {
        this.socket = socket;
        this.reconnects = reconnects;
        user = first.user();
        password = first.password();
        credentials = newCredentials();
    }

    private GatewayCredentials newCredentials() {
        return new GatewayCredentials(socket.gateway, socket.link, user, password);
    }

    boolean isOfSameUser(CoreRequest.CreateSession later) {
        return isOf(later.user(), later.password());
    }

    /** Any thread. */
    boolean isOfSameUser(ClientIds other) {
        return isOf(other.user, other.password);
    }

    private boolean isOf(String otherUser, String otherPassword) {
        return user.equals(otherUser)
                && MessageDigest.isEqual(TextEncoding.encode(password), TextEncoding.encode(otherPassword));
    }

    /** The connection, to open something on it. It is never replaced after this. */
    GatewayConnection use() {
        used = true;
        return current();
    }

    GatewayConnection current() {
        return Objects.requireNonNull(connection);
    }

    void logIn(Completion<Nothing> completion) {
        logIn("", completion);
    }

    private void logIn(String clientId, Completion<Nothing> completion) {
        socket.logIn(loginOf(credentials, clientId), completion.after(opened -> {
            connection = opened;
            held = clientId;
            opened.storeBlockedSends();
            if (reconnects) {
                opened.awaitPredecessor();
            }
            completion.onDone(Nothing.NOTHING);
        }));
    }

    private LoginRequest loginOf(GatewayCredentials of, String clientId) {
        return new LoginRequest(of, clientId, "Artemis Core", "", reconnects);
    }

    /**
     * Takes an ID, and fails if another connection has it.
     *
     * @param onReplaced runs when a new connection has taken the place of the present one
     */
    void claim(String clientId, Runnable onReplaced, Completion<Nothing> completion) {
        if (clientId.equals(held)) {
            completion.onDone(Nothing.NOTHING);
        } else if (!held.isEmpty() || holder != null) {
            completion.onFailed(Failure.refused(ErrorCode.IN_USE, "this connection has a client ID already"));
        } else if (used) {
            hold(clientId, completion);
        } else {
            Completion<Nothing> replaced = completion.precededBy(onReplaced);
            Completion<Nothing> orWithoutId = Completion.of(
                    replaced::onDone,
                    refusal -> logIn("", Completion.of(done -> replaced.onFailed(refusal), socket::onFailed)));
            current().close(socket.holding(Completion.of(closed -> logIn(clientId, orWithoutId), socket::onFailed)));
        }
    }

    /** The client states its ID without asking whether it is free. */
    void onStated(String clientId) {
        if (reconnects && held.isEmpty()) {
            wanted = clientId;
            socket.link.loop().atEndOfTurn(this::claimIfFree);
        }
    }

    /** The resource adapter owns this socket, or it has ended. */
    void giveUp() {
        givenUp = true;
        release();
    }

    /** The client's earlier socket may still have the ID, so the attempt is repeated with each ping until that has ended. */
    void claimIfFree() {
        if (!wanted.isEmpty() && holder == null && !givenUp) {
            hold(wanted, Completion.ignored());
            wanted = current().isAwaitingPredecessor() ? wanted : "";
        }
    }

    private void hold(String clientId, Completion<Nothing> completion) {
        GatewayConnection opening =
                new GatewayConnection(socket.gateway, socket.link, loginOf(newCredentials(), clientId), this);
        holder = opening;
        opening.open(Completion.of(
                done -> {
                    held = clientId;
                    completion.onDone(done);
                },
                failure -> {
                    release();
                    completion.onFailed(failure);
                }));
    }

    /** Ends the second connection, if there is one. */
    private void release() {
        GatewayConnection ending = holder;
        holder = null;
        if (ending != null) {
            ending.close(Completion.ignored());
        }
    }

    @Override
    public void onFailed(Failure failure) {
        socket.onFailed(failure);
    }

    @Override
    public void onDismissed(Failure why) {
        release();
    }

    @Override
    public void onGap(List<DestinationName> destinations, String cause) {
        // It has no subscribers.
    }

    @Override
    public void onBacklogCleared(Link<?> link) {
        // It has no calls.
    }
}
