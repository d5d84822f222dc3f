package io.corduroy.server.listener;

import io.corduroy.protocol.value.AccessTokens;
import io.corduroy.server.login.Authentication;
import io.corduroy.server.login.Authenticator;
import io.corduroy.server.login.Identity;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Checks a gateway client's credentials for its first link, and gives later links the result. On the client's loop. */
final class SingleLogin {
    /** As much as a native client's Hello can carry. */
    static final int MAX_USER_LENGTH = 16 << 10;

    private static final long LEADER_WAIT_NS = TimeUnit.SECONDS.toNanos(30);
    private static final Executor LATER = CompletableFuture.delayedExecutor(250, TimeUnit.MILLISECONDS, Runnable::run);

    private record Checked(Authentication result, long atNs) {}

    private final Authenticator authenticator;
    private final LongSupplier clockNs;
    private final CompletableFuture<Checked> checked = new CompletableFuture<>();
    private Optional<Authenticator.Login> unchecked;

    SingleLogin(Authenticator authenticator, Authenticator.Login login, LongSupplier clockNs) {
        this.authenticator = authenticator;
        this.clockNs = clockNs;
        this.unchecked = Optional.of(login);
    }

    /** The result, with the lifetime that is left. */
    CompletionStage<Authentication> authenticate() {
        unchecked.ifPresent(login -> identify(login).whenComplete((result, failure) -> {
            if (failure == null) {
                checked.complete(new Checked(result, clockNs.getAsLong()));
            } else {
                checked.completeExceptionally(failure);
            }
        }));
        unchecked = Optional.empty();
        return checked.thenApply(this::aged);
    }

    private CompletionStage<Authentication> identify(Authenticator.Login login) {
        return login.user().length() > MAX_USER_LENGTH || login.password().length() > AccessTokens.MAX_BYTES
                ? CompletableFuture.completedFuture(rejected("the user name or password is too long"))
                : identifyBy(clockNs.getAsLong() + LEADER_WAIT_NS, login);
    }

    /** These clients do not repeat a refused login, so it waits for a leader as their later calls do. */
    private CompletionStage<Authentication> identifyBy(long deadlineNs, Authenticator.Login login) {
        return authenticator
                .identify(login)
                .thenCompose(result -> result.awaitsLeader() && clockNs.getAsLong() - deadlineNs < 0
                        ? CompletableFuture.supplyAsync(() -> login, LATER)
                                .thenCompose(same -> identifyBy(deadlineNs, same))
                        : CompletableFuture.completedFuture(result));
    }

    private Authentication aged(Checked first) {
        Authentication result = first.result();
        if (result.lifetimeMs() == 0) {
            return result;
        }
        long leftMs = result.lifetimeMs() - TimeUnit.NANOSECONDS.toMillis(clockNs.getAsLong() - first.atNs());
        return leftMs > 0
                ? new Authentication(result.verdict(), result.identity(), leftMs, result.reason())
                : rejected("the access token has expired");
    }

    private static Authentication rejected(String reason) {
        return new Authentication(Authenticator.Verdict.REJECTED, Identity.ANONYMOUS, 0, reason);
    }
}
