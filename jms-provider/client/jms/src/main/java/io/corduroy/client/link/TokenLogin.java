package io.corduroy.client.link;

import io.corduroy.client.oauth.AccessToken;
import io.corduroy.client.oauth.TokenCache;
import io.corduroy.client.oauth.TokenException;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.Frame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.AccessTokens;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.transport.CloseReason;
import io.corduroy.transport.Link;
import io.corduroy.transport.LinkHandler;
import io.corduroy.transport.loop.Cancellable;
import io.corduroy.transport.loop.Log;
import java.util.Objects;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * Logs one link in with a current access token, and renews it. It stands before the engine's handler, which learns that the
 * link is open only once there is a token. Runs on the client's event loop.
 */
final class TokenLogin implements LinkHandler<Frame> {
    private static final Log LOG = Log.of(TokenLogin.class);

    /** What the links of one connection share. */
    static final class Shared {
        private final TokenCache tokens;

        /** From the first Welcome. Later links name this user, so that servers refuse a token of another one. */
        private String user = "";

        /** The first unexpired token that was refused since the last Welcome. */
        private @Nullable String refused;

        Shared(TokenCache tokens) {
            this.tokens = tokens;
        }
    }

    private final Shared connection;
    private final LinkHandler<Frame> engine;
    private @Nullable AccessToken offered;
    private @Nullable AccessToken accepted;
    private @Nullable Cancellable timer;

    TokenLogin(Shared connection, LinkHandler<Frame> engine) {
        this.connection = connection;
        this.engine = engine;
    }

    /** Puts the token into the engine's Hello. */
    ClientFrame.Hello withToken(ClientFrame.Hello hello) {
        return new ClientFrame.Hello(
                hello.minVersion(),
                hello.maxVersion(),
                hello.instance(),
                hello.clientId(),
                connection.user.isEmpty() ? hello.user() : connection.user,
                Objects.requireNonNull(offered).text(),
                hello.heartbeatMs(),
                hello.resumable(),
                hello.product());
    }

    @Override
    public void onOpen(Link<Frame> link) {
        connection
                .tokens
                .forLogin()
                .whenComplete((token, failure) -> ifStillOpen(link, () -> {
                    if (failure == null) {
                        offered = token;
                        engine.onOpen(link);
                    } else {
                        onNoToken(link, failure);
                    }
                }));
    }

    /** To the engine, an unavailable provider is an unreachable broker. */
    private void onNoToken(Link<Frame> link, Throwable failure) {
        String reason = String.valueOf(failure.getMessage());
        if (failure instanceof TokenException known && known.isRefusal()) {
            engine.onFrame(link, new ServerFrame.Refused(ErrorCode.AUTHENTICATION_FAILED, reason));
        } else {
            link.close(reason);
        }
    }

    @Override
    public void onFrame(Link<Frame> link, Frame frame) {
        if (frame instanceof ServerFrame.Reauthenticated response) {
            if (response.renewed()) {
                onAccepted(link);
            } else {
                renewAfter(link, TokenCache.RETRY_MS);
            }
        } else if (frame instanceof ServerFrame.Refused refusal && refusal.code() == ErrorCode.AUTHENTICATION_FAILED) {
            onRefused(link, refusal);
        } else {
            if (frame instanceof ServerFrame.Welcome welcome) {
                onWelcome(link, welcome);
            }
            engine.onFrame(link, frame);
        }
    }

    /** A server without authentication names no user, and needs no renewal. */
    private void onWelcome(Link<Frame> link, ServerFrame.Welcome welcome) {
        connection.refused = null;
        if (!welcome.user().isEmpty()) {
            connection.user = welcome.user();
            onAccepted(link);
        }
    }

    /**
     * A source that still supplies an expired token is late, which is an outage. A token may also have lost its key, so an
     * established connection waits for one different token.
     */
    private void onRefused(Link<Frame> link, ServerFrame.Refused refusal) {
        AccessToken token = Objects.requireNonNull(offered);
        connection.tokens.discard(token);
        if (refusal.text().contains(AccessTokens.EXPIRED)) {
            link.close(refusal.text());
        } else if (!connection.user.isEmpty()
                && (connection.refused == null || token.text().equals(connection.refused))) {
            connection.refused = token.text();
            link.close(refusal.text());
        } else {
            engine.onFrame(link, refusal);
        }
    }

    private void onAccepted(Link<Frame> link) {
        accepted = Objects.requireNonNull(offered);
        renewAfter(link, connection.tokens.renewalDelayMs(accepted));
    }

    private void renewAfter(Link<Frame> link, long delayMs) {
        timer = link.loop().schedule(delayMs, () -> renew(link));
    }

    private void renew(Link<Frame> link) {
        connection
                .tokens
                .forRenewal()
                .whenComplete((token, failure) -> ifStillOpen(link, () -> {
                    if (failure == null) {
                        offer(link, token);
                    } else {
                        renewAfter(link, TokenCache.RETRY_MS);
                    }
                }));
    }

    /** A file or a callback returns the same token until it has a new one. */
    private void offer(Link<Frame> link, AccessToken token) {
        offered = token;
        if (token.text().equals(Objects.requireNonNull(accepted).text())) {
            onAccepted(link);
        } else {
            link.send(new ClientFrame.Reauthenticate(token.text()));
        }
    }

    private static void ifStillOpen(Link<Frame> link, Runnable task) {
        try {
            link.loop().execute(() -> {
                if (link.isOpen()) {
                    task.run();
                }
            });
        } catch (RejectedExecutionException e) {
            LOG.debug("the loop has been stopped; the connection is closed", e);
        }
    }

    @Override
    public void onIdle(Link<Frame> link) {
        engine.onIdle(link);
    }

    @Override
    public void onClosed(Link<Frame> link, CloseReason reason) {
        if (timer != null) {
            timer.cancel();
        }
        engine.onClosed(link, reason);
    }
}
