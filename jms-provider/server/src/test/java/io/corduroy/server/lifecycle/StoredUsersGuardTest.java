package io.corduroy.server.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.access.AccessPolicy;
import io.corduroy.broker.access.LoginTable;
import io.corduroy.broker.access.PolicyEdits;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.login.Authenticator;
import io.corduroy.server.login.Authenticator.Verdict;
import io.corduroy.server.login.StoredLogins;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** Logins on a node that has neither authentication nor a replica. */
class StoredUsersGuardTest {
    private final Leaders leaders = new Leaders();
    private final Authenticator guarded = new StoredUsersGuard(
                    NodeConfig.defaults(), Authenticator.ANYBODY, leaders::policy)
            .authenticator(() -> leaders, () -> true);

    private static final class Leaders implements StoredLogins {
        AccessPolicy current = AccessPolicy.NONE;
        int silences;
        private AccessPolicy learned = AccessPolicy.NONE;
        private boolean known;

        @Override
        public AccessPolicy policy() {
            return learned;
        }

        @Override
        public boolean isKnown() {
            return known;
        }

        @Override
        public CompletionStage<?> refresh() {
            if (silences-- <= 0) {
                learned = current;
                known = true;
            }
            return CompletableFuture.completedFuture(true);
        }
    }

    @Test
    void refusesWhileNoLeaderResponds() {
        leaders.silences = Integer.MAX_VALUE;

        assertThat(logIn()).isEqualTo(Verdict.BUSY);
    }

    @Test
    void waitsForASlowLeader() {
        leaders.silences = 3;

        assertThat(logIn()).isEqualTo(Verdict.ACCEPTED);
    }

    @Test
    void learnsOfAUserWhoIsAddedLater() throws Exception {
        assertThat(logIn()).isEqualTo(Verdict.ACCEPTED);

        leaders.current = PolicyEdits.apply(
                AccessPolicy.NONE,
                new LoginTable.Change("ada", "", "hash", List.of(), "key"),
                AccessPolicy.MAX_BYTES,
                1);

        assertThat(logIn()).isEqualTo(Verdict.BUSY);
    }

    private Verdict logIn() {
        return guarded.authenticate(new Authenticator.Login("", "", ""))
                .toCompletableFuture()
                .join();
    }
}
