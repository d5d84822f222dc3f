package io.corduroy.server.listener;

import io.corduroy.protocol.AccessTokens;
import io.corduroy.server.login.Authentication;
import io.corduroy.server.login.Authenticator;
import io.corduroy.server.login.Identity;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Checks a gateway client's credentials for its first link, and gives later links the result. On the client's loop. */
final class SingleLogin {
    /** As much as a native client's Hello can carry. */
    static final int MAX_USER_LENGTH = 16 << 10;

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
                : authenticator.identify(login);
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
