package io.corduroy.server.link;

import io.corduroy.broker.access.AuditLog;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.server.login.Authentication;
import io.corduroy.server.login.Authenticator;
import io.corduroy.server.login.Identity;
import io.corduroy.transport.loop.Cancellable;
import io.corduroy.transport.loop.Loop;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Ends a link when its access token expires, unless the client renews it. Owned by the link's loop. */
final class LoginLease {
    private static final Logger LOG = LoggerFactory.getLogger(LoginLease.class);

    /** A client that does not read must not pile up responses. */
    private static final int MAX_UNWRITTEN = 16;

    private final ServerLink owner;
    private final Authenticator authenticator;

    /** Null if the login does not expire. */
    private @Nullable Cancellable expiry;

    private long endNs;
    private boolean renewing;
    private int unwritten;

    LoginLease(ServerLink owner, Authenticator authenticator) {
        this.owner = owner;
        this.authenticator = authenticator;
    }

    /** Replaces the time that is left; 0 is unlimited. */
    void start(long lifetimeMs) {
        cancel();
        if (lifetimeMs > 0) {
            Loop loop = owner.link().loop();
            endNs = loop.nowNs() + TimeUnit.MILLISECONDS.toNanos(lifetimeMs);
            expiry = loop.schedule(lifetimeMs, () -> outdate("the access token has expired"));
        }
    }

    void cancel() {
        if (expiry != null) {
            expiry.cancel();
            expiry = null;
        }
    }

    /** At least 1, or 0 if the login does not expire. */
    long remainingMs() {
        return expiry == null
                ? 0
                : Math.max(
                        1,
                        TimeUnit.NANOSECONDS.toMillis(
                                endNs - owner.link().loop().nowNs()));
    }

    void renew(String token) {
        if (renewing || unwritten >= MAX_UNWRITTEN) {
            owner.refuseNow(ErrorCode.PROTOCOL, "Reauthenticate before the response to the previous one");
            return;
        }
        renewing = true;
        if (expiry == null) {
            respond(true); // a JAAS module may have taken the first token as a password
            return;
        }
        authenticator
                .identify(new Authenticator.Login("", token, owner.link().peer()))
                .exceptionally(failure -> {
                    LOG.error("the authenticator failed: peer={}", owner.link().peer(), failure);
                    return Authentication.BUSY;
                })
                .thenAccept(result -> owner.onLoop(() -> onChecked(result)));
    }

    private void onChecked(Authentication result) {
        if (!owner.isOpen()) {
            return;
        }
        Identity current = owner.login().orElseThrow().identity();
        if (result.verdict() == Authenticator.Verdict.BUSY) {
            respond(false);
        } else if (!result.isAccepted() || !result.identity().user().equals(current.user())) {
            owner.audit(AuditLog.Outcome.DENIED, current.user(), "token renewal failed");
            owner.refuseNow(
                    ErrorCode.AUTHENTICATION_FAILED,
                    result.reasonOr("the new access token belongs to another user than the connection"));
        } else if (!result.identity().groups().equals(current.groups())) {
            // A client that resumes has its consumers and its limits checked against the new groups.
            outdate("the groups in the access token have changed");
        } else {
            start(result.lifetimeMs());
            LOG.debug(
                    "access token renewed: client={} peer={}",
                    owner.describe(),
                    owner.link().peer());
            respond(true);
        }
    }

    private void respond(boolean renewed) {
        renewing = false;
        unwritten++;
        owner.send(new ServerFrame.Reauthenticated(renewed));
        owner.link().whenWritten(() -> unwritten--);
    }

    private void outdate(String reason) {
        if (owner.isOpen()) {
            boolean canRenew = owner.gateway().isEmpty();
            owner.refuseNow(canRenew ? ErrorCode.TOKEN_OUTDATED : ErrorCode.AUTHENTICATION_FAILED, reason);
        }
    }
}
