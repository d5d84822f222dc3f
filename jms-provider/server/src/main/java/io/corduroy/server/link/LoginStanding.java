package io.corduroy.server.link;

import io.corduroy.broker.access.LoginTable;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.server.login.PasswordProof;
import io.corduroy.server.login.UserDirectory;
import io.corduroy.server.partition.ClientLogin;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Ends a link when its user is removed or disabled, and until then keeps its client supplied with a proof. Any thread. */
final class LoginStanding {
    private static final long RENEWAL_MS = LoginTable.PROOF_LIFE_MS / 4;

    private final ServerLink owner;
    private final Optional<UserDirectory> directory;
    private final LongSupplier clockMs;
    private volatile @Nullable Login login;
    private volatile @Nullable Issued issued;

    private record Login(UserDirectory users, String user, String connection, Optional<PasswordProof> grant) {
        Optional<String> end() {
            return users.endOf(user, connection, grant);
        }
    }

    private record Issued(int keyId, long atMs) {}

    LoginStanding(ServerLink owner, Optional<UserDirectory> directory, LongSupplier clockMs) {
        this.owner = owner;
        this.directory = directory;
        this.clockMs = clockMs;
    }

    /**
     * Returns why the login no longer holds, as when its user was removed during the check. A forwarded login is watched by the
     * node that has checked it.
     */
    Optional<String> begin(ClientLogin client, Optional<PasswordProof> grant) {
        if (directory.isEmpty()
                || client.verifiedUser().isEmpty()
                || (owner.gateway().isPresent() && owner.isTcp())) {
            return Optional.empty();
        }
        Login begun = new Login(
                directory.get(), client.verifiedUser(), client.instance().toString(), grant);
        login = begun;
        return begun.end();
    }

    /** Call on the link's loop, after Welcome. */
    void issueProofs() {
        Login held = login;
        if (held != null && held.grant().isPresent()) {
            issue(held);
        }
    }

    private void issue(Login held) {
        issued = new Issued(held.users().proofKeyId(), clockMs.getAsLong());
        held.grant()
                .flatMap(grant -> held.users().proofOf(held.user(), held.connection(), grant))
                .ifPresent(proof -> owner.send(new ServerFrame.LoginProof(proof)));
    }

    void review() {
        Login held = login;
        if (held == null) {
            return;
        }
        Optional<String> end = held.end();
        Issued last = issued;
        if (end.isPresent()) {
            login = null;
            owner.refuse(ErrorCode.AUTHENTICATION_FAILED, end.get());
        } else if (last != null
                && (last.keyId() != held.users().proofKeyId()
                        || Math.abs(clockMs.getAsLong() - last.atMs()) >= RENEWAL_MS)) {
            owner.onLoop(() -> {
                if (owner.isOpen()) {
                    issue(held);
                }
            });
        }
    }

    /** For {@code connection list}; empty without a password. */
    String passwordUsed() {
        Login held = login;
        return held == null
                ? ""
                : held.grant()
                        .map(grant -> held.users().passwordOf(held.user(), grant))
                        .orElse("");
    }
}
