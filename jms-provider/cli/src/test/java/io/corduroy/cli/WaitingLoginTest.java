package io.corduroy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.login.Authenticator;
import jakarta.jms.JMSContext;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
class WaitingLoginTest {
    /** Longer than the handshake timeout and the wait for an election together. */
    private static final int ATTEMPTS = 6;

    private final AtomicInteger attempts = new AtomicInteger();

    @Test
    void aFirstConnectionWaitsForItsTurn() throws Exception {
        Authenticator queue = new Authenticator() {
            @Override
            public CompletionStage<Verdict> authenticate(Login login) {
                return attempts.incrementAndGet() < ATTEMPTS
                        ? new CompletableFuture<>()
                        : CompletableFuture.completedFuture(Verdict.ACCEPTED);
            }

            @Override
            public boolean isWaiting(Login login) {
                return true;
            }
        };
        try (Node node = Node.start(NodeConfig.defaults().withAssignment("listen.address=127.0.0.1:0"), queue);
                JMSContext context = new CorduroyConnectionFactory(node.listen()).createContext("ada", "secret")) {
            context.createProducer().send(context.createQueue("orders"), "order");
        }

        assertThat(attempts).hasValue(ATTEMPTS);
    }
}
