package io.corduroy.server;

import io.corduroy.broker.access.AccessPolicy;
import io.corduroy.server.config.LoginSettings;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.login.Authentication;
import io.corduroy.server.login.Authenticator;
import io.corduroy.server.login.Identity;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Keeps a node without authentication from serving data that has stored users. It checks the start, and also each login,
 * because a node that joins a cluster learns of the users later. Any thread.
 */
final class StoredUsersGuard {
    private static final String REFUSAL =
            "the data has stored users, but this server has no authentication: set login.users to a users file,"
                    + " or set login.ignore-stored-users=true to accept every client without a password";

    private final boolean applies;
    private final Authenticator configured;
    private final Supplier<AccessPolicy> policy;

    StoredUsersGuard(NodeConfig config, Authenticator configured, Supplier<AccessPolicy> policy) {
        this.applies = !configured.vouches() && !config.get(LoginSettings.IGNORE_STORED_USERS);
        this.configured = configured;
        this.policy = policy;
    }

    /** Why the node must not serve clients; empty if it may. */
    Optional<String> objection() {
        return applies && !policy.get().logins().accounts().isEmpty() ? Optional.of(REFUSAL) : Optional.empty();
    }

    /**
     * The authenticator for the node's listeners.
     *
     * @param informed completes when the node has had the chance to learn the policy
     */
    Authenticator authenticator(Supplier<CompletionStage<?>> informed) {
        return applies ? new Guarded(informed) : configured;
    }

    private final class Guarded implements Authenticator {
        private final Supplier<CompletionStage<?>> informed;

        Guarded(Supplier<CompletionStage<?>> informed) {
            this.informed = informed;
        }

        @Override
        public CompletionStage<Verdict> authenticate(Login login) {
            return identify(login).thenApply(Authentication::verdict);
        }

        /** The refusal is not final, so that a client that reconnects goes on to another node. */
        @Override
        public CompletionStage<Authentication> identify(Login login) {
            return informed.get()
                    .thenCompose(done -> objection().isEmpty()
                            ? configured.identify(login)
                            : CompletableFuture.completedFuture(
                                    new Authentication(Verdict.BUSY, Identity.ANONYMOUS, 0, REFUSAL)));
        }

        @Override
        public boolean vouches() {
            return false;
        }
    }
}
