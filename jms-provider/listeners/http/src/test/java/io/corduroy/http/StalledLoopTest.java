package io.corduroy.http;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.login.Authenticator;
import jakarta.jms.JMSContext;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class StalledLoopTest {
    @Test
    void healthIsDownWhileALoopIsStalled() throws IOException {
        CompletableFuture<Boolean> blocked = new CompletableFuture<>();
        CompletableFuture<Boolean> released = new CompletableFuture<>();
        Authenticator blocking = login -> {
            if (blocked.complete(true)) { // later logins are those of the HTTP requests
                released.join();
            }
            return Authenticator.ANYBODY.authenticate(login);
        };
        NodeConfig config = TestNode.config("node.stall-timeout=100ms");
        try (TestNode node = new TestNode(Node.start(config, blocking))) {
            node.node.metrics().sample();
            CompletableFuture<Void> client = CompletableFuture.runAsync(() -> connect(node.brokerUrl));
            try {
                blocked.join();

                TestNode.await(() -> "503", () -> node.get("/health/live").status() == 503);
                TestNode.await(() -> "503", () -> node.get("/health/ready").status() == 503);
                TestNode.await(
                        () -> "the reason",
                        () -> node.get("/health/live").text().contains("stalled"));
                TestNode.await(
                        () -> "the list",
                        () -> node.ok("cluster/problems").column("problem").contains("loop-stalled"));
                node.user = "prometheus"; // with an authenticator, metrics need a login
                TestNode.await(
                        () -> "the metric", () -> node.get("/metrics").text().contains("loop-stalled"));
            } finally {
                released.complete(true);
            }

            client.join();
            TestNode.await(() -> "200", () -> node.get("/health/live").status() == 200);
            TestNode.await(
                    () -> "its end",
                    () -> !node.ok("cluster/problems").column("problem").contains("loop-stalled"));
        }
    }

    private static void connect(String url) {
        try (JMSContext context = new CorduroyConnectionFactory(url).createContext()) {
            context.createTemporaryQueue();
        }
    }
}
