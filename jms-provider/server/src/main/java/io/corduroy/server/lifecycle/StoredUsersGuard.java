package io.corduroy.server.lifecycle;

import io.corduroy.broker.access.AccessPolicy;
import io.corduroy.log.storage.Storage;
import io.corduroy.server.cluster.DirectoryMark;
import io.corduroy.server.config.LoginSettings;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.link.ClientAcceptor;
import io.corduroy.server.login.Authentication;
import io.corduroy.server.login.Authenticator;
import io.corduroy.server.login.Identity;
import io.corduroy.server.login.StoredLogins;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a node without authentication from serving data that has stored users. It checks the start, each login and the open connections,
 * because a node that joins a cluster learns of the users later. Any thread.
 */
public final class StoredUsersGuard {
    private static final Logger LOG = LoggerFactory.getLogger(StoredUsersGuard.class);
    private static final String REFUSAL =
            "the data has stored users, but this server has no authentication: set login.users to a users file,"
                    + " or set login.ignore-stored-users=true to accept every client without a password";
    private static final Authentication UNKNOWN =
            Authentication.awaitingLeader("yet whether its cluster stores users; try again later");

    /** Each waits for up to a second. Together they outlast an election. */
    private static final int ASKS = 8;

    private final boolean applies;
    private final Authenticator configured;
    private final Supplier<AccessPolicy> policy;

    /** Clears the mark {@link DirectoryMark#JOINING}; null without that mark. */
    private volatile @Nullable Runnable joining;

    public StoredUsersGuard(NodeConfig config, Authenticator configured, Supplier<AccessPolicy> policy) {
        this.applies = !configured.verifiesUsers() && !config.get(LoginSettings.IGNORE_STORED_USERS);
        this.configured = configured;
        this.policy = policy;
    }

    /** For a directory with the mark {@link DirectoryMark#JOINING}, whose replicas say nothing about the users. */
    public void awaitLeader(Storage directory, Executor disk) {
        joining = () -> disk.execute(() -> {
            try {
                DirectoryMark.JOINING.clear(directory);
            } catch (IOException e) {
                LOG.warn("cannot record that the node has joined; after a restart, logins wait for a leader", e);
            }
        });
    }

    /** Why the node must not serve clients; empty if it may. */
    public Optional<String> objection() {
        return applies && !policy.get().logins().accounts().isEmpty() ? Optional.of(REFUSAL) : Optional.empty();
    }

    /**
     * The authenticator for the node's listeners.
     *
     * @param lacksReplica whether the node has to ask a leader for the policy, because it has no replica in sync
     */
    public Authenticator authenticator(Supplier<StoredLogins> cluster, BooleanSupplier lacksReplica) {
        return applies ? new Guarded(cluster, lacksReplica) : configured;
    }

    /** Ends the connections that the node accepted before it learned of the users. Call it regularly. */
    public void review(ClientAcceptor clients, StoredLogins cluster, BooleanSupplier lacksReplica) {
        if (applies && !cluster.isKnown() && (joining != null || lacksReplica.getAsBoolean())) {
            cluster.refresh(); // for the next review
        }
        objection().ifPresent(clients::endLogins);
        Runnable clearMark = joining;
        if (clearMark != null
                && cluster.isKnown()
                && policy.get().logins().accounts().isEmpty()) {
            joining = null;
            clearMark.run();
        }
    }

    private final class Guarded implements Authenticator {
        private final Supplier<StoredLogins> cluster;
        private final BooleanSupplier lacksReplica;

        Guarded(Supplier<StoredLogins> cluster, BooleanSupplier lacksReplica) {
            this.cluster = cluster;
            this.lacksReplica = lacksReplica;
        }

        @Override
        public CompletionStage<Verdict> authenticate(Login login) {
            return identify(login).thenApply(Authentication::verdict);
        }

        /** The refusal is not final, so that a client that reconnects goes on to another node. */
        @Override
        public CompletionStage<Authentication> identify(Login login) {
            return refusal(ASKS)
                    .thenCompose(refused -> refused.isEmpty()
                            ? configured.identify(login)
                            : CompletableFuture.completedFuture(refused.get()));
        }

        /** Without a replica the node hears of no change, so it asks for each login. Silence never means that there are no users. */
        private CompletionStage<Optional<Authentication>> refusal(int asksLeft) {
            if (!lacksReplica.getAsBoolean()
                    && (joining == null || cluster.get().isKnown())) {
                return judge();
            }
            if (asksLeft == 0) {
                return CompletableFuture.completedFuture(Optional.of(UNKNOWN));
            }
            return cluster.get()
                    .refresh()
                    .thenCompose(done -> cluster.get().isKnown() ? judge() : refusal(asksLeft - 1));
        }

        private CompletionStage<Optional<Authentication>> judge() {
            return CompletableFuture.completedFuture(
                    objection().map(why -> new Authentication(Verdict.BUSY, Identity.ANONYMOUS, 0, why)));
        }

        @Override
        public boolean verifiesUsers() {
            return false;
        }
    }
}
