package io.corduroy.server.admin;

import io.corduroy.broker.access.AccessPolicy;
import io.corduroy.broker.access.LoginTable;
import io.corduroy.client.engine.Completion;
import io.corduroy.server.login.Account;
import io.corduroy.server.login.StoredLogins;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Reads and changes the logins in the access policy for a node. Any thread. */
public final class ClusterLogins implements StoredLogins {
    private static final int TIMEOUT_MS = 1_000;

    private final PolicySource policies;
    private final LongSupplier clockMs;
    private final SecureRandom random = new SecureRandom();
    private volatile boolean known;

    // Guarded by this. A caller needs a read that begins after its call, and all that arrive meanwhile share the next.
    private boolean reading;
    private @Nullable CompletableFuture<Boolean> next;

    public ClusterLogins(PolicySource policies, LongSupplier clockMs) {
        this.policies = policies;
        this.clockMs = clockMs;
    }

    @Override
    public AccessPolicy policy() {
        return lastKnown().orElseGet(policies.node()::policy);
    }

    @Override
    public boolean isLastKnown() {
        return lastKnown().isPresent();
    }

    private Optional<AccessPolicy> lastKnown() {
        return policies.clients().isolation().flatMap(why -> policies.node().lastKnown());
    }

    @Override
    public boolean isKnown() {
        return known;
    }

    /** False until this node has learned that its cluster has formed. */
    public boolean isAvailable() {
        return policies.clients().isAvailable();
    }

    @Override
    public long nowMs() {
        return clockMs.getAsLong();
    }

    @Override
    public CompletionStage<?> refresh() {
        CompletableFuture<Boolean> result;
        synchronized (this) {
            result = next == null || next.isDone() ? new CompletableFuture<>() : next;
            next = result;
        }
        readIfWanted();
        return result.completeOnTimeout(false, TIMEOUT_MS, TimeUnit.MILLISECONDS);
    }

    private void readIfWanted() {
        CompletableFuture<Boolean> result;
        synchronized (this) {
            result = next;
            if (reading || result == null) {
                return;
            }
            reading = true;
            next = null;
        }
        Runnable end = () -> {
            synchronized (this) {
                reading = false;
            }
            result.complete(true);
            readIfWanted();
        };
        policies.current(Completion.of(
                policy -> {
                    known = true;
                    end.run();
                },
                failure -> end.run()));
    }

    /** Voids the logins of users or connections. Without any, it only gives the cluster a key for proofs. */
    public void revoke(List<String> subjects, Completion<List<Map<String, String>>> completion) {
        change("", "", "", subjects, completion);
    }

    /** Completes when every partition has stored it; see {@link LoginTable.Change}. */
    void change(
            String user,
            String before,
            String after,
            List<String> revokes,
            Completion<List<Map<String, String>>> completion) {
        LoginTable.Change change =
                new LoginTable.Change(user, before, after, revokes, Account.generatePassword(random));
        policies.clients()
                .withEngine((engine, done) -> engine.admin(1, LoginTable.VERB, change.toArguments(), done), completion);
    }
}
