package io.corduroy.server.metrics;

import io.corduroy.server.access.MetricsReaders;
import io.corduroy.server.login.Authenticator;
import io.corduroy.server.login.BasicCredentials;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Decides who may read the page at {@code metrics.http-port}. Never blocks. */
public interface ScrapeCheck {
    /** Admits every caller. */
    ScrapeCheck OPEN = (authorization, peer) -> CompletableFuture.completedFuture(Optional.empty());

    /** An HTTP status and its reason. */
    record Refusal(int status, String reason) {
        private static final Refusal NO_LOGIN = new Refusal(401, "a valid user name and password are required");
    }

    /**
     * Empty if the caller may read the page.
     *
     * @param authorization the header, or an empty text
     */
    CompletionStage<Optional<Refusal>> refusal(String authorization, String peer);

    /** Requires a login if the node has authentication. */
    static ScrapeCheck of(Authenticator authenticator, MetricsReaders readers) {
        if (!authenticator.verifiesUsers()) {
            return OPEN;
        }
        return (authorization, peer) -> {
            Optional<BasicCredentials> given = BasicCredentials.parse(authorization);
            if (given.isEmpty()) {
                return CompletableFuture.completedFuture(Optional.of(Refusal.NO_LOGIN));
            }
            return authenticator
                    .identify(new Authenticator.Login(
                            given.get().user(), given.get().password(), peer))
                    .thenApply(login -> {
                        if (login.verdict() == Authenticator.Verdict.BUSY) {
                            return Optional.of(new Refusal(503, login.reasonOr("credentials cannot be checked now")));
                        }
                        return login.isAccepted() && !login.identity().isAnonymous()
                                ? readers.denial(login.identity()).map(why -> new Refusal(403, why))
                                : Optional.of(Refusal.NO_LOGIN);
                    });
        };
    }
}
