package io.corduroy.server.listener;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.server.login.Authentication;
import io.corduroy.server.login.Authenticator;
import io.corduroy.server.login.Identity;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class SingleLoginTest {
    private static final Authentication NO_LEADER = Authentication.awaitingLeader("its users yet");
    private static final Authentication ACCEPTED = Authentication.accepted(Identity.ANONYMOUS);

    @Test
    void waitsForTheFirstLeaderOfACluster() {
        assertThat(logIn(NO_LEADER, NO_LEADER, ACCEPTED)).isEqualTo(ACCEPTED);
    }

    @Test
    void givesUpWithTheReason() {
        assertThat(logIn(NO_LEADER, NO_LEADER, NO_LEADER, NO_LEADER, ACCEPTED)).isEqualTo(NO_LEADER);
    }

    @Test
    void doesNotAddToAnOverload() {
        assertThat(logIn(Authentication.BUSY, ACCEPTED)).isEqualTo(Authentication.BUSY);
    }

    /** Each result takes eight seconds. */
    private static Authentication logIn(Authentication... results) {
        ArrayDeque<Authentication> left = new ArrayDeque<>(List.of(results));
        AtomicLong clockNs = new AtomicLong();
        Authenticator authenticator = new Authenticator() {
            @Override
            public CompletionStage<Verdict> authenticate(Login login) {
                return identify(login).thenApply(Authentication::verdict);
            }

            @Override
            public CompletionStage<Authentication> identify(Login login) {
                clockNs.addAndGet(TimeUnit.SECONDS.toNanos(8));
                return CompletableFuture.completedFuture(left.remove());
            }
        };
        return new SingleLogin(authenticator, new Authenticator.Login("", "", ""), clockNs::get)
                .authenticate()
                .toCompletableFuture()
                .join();
    }
}
