package io.corduroy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.Delay;
import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.login.Authenticator;
import io.corduroy.server.login.UserDirectory;
import io.corduroy.transport.LocalPorts;
import jakarta.jms.JMSContext;
import jakarta.jms.Queue;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node of a cluster leads its partitions before it opens its client port. */
@Tag("slow")
class SlowStartTest {
    private static final int GRACE_MS = 6_000;

    /** A node asks for the directory when it is created, and again at the end of its start. */
    private static final class SlowToStart implements Authenticator {
        private int calls;

        @Override
        public CompletionStage<Verdict> authenticate(Login login) {
            return CompletableFuture.completedFuture(Verdict.ACCEPTED);
        }

        @Override
        public Optional<UserDirectory> directory() {
            boolean opening = StackWalker.getInstance()
                    .walk(frames ->
                            frames.anyMatch(frame -> frame.getClassName().equals(Node.class.getName())
                                    && frame.getMethodName().equals("open")));
            if (opening && calls++ == 0) {
                Delay.forMs(2 * GRACE_MS);
            }
            return Optional.empty();
        }
    }

    @Test
    void theGracePeriodBeginsWhenClientsCanReturn(@TempDir Path directory) throws Exception {
        NodeConfig config = NodeConfig.defaults()
                .withAssignment("node.data=" + directory)
                .withAssignment("node.id=1")
                .withAssignment("node.partitions=1")
                .withAssignment("log.segment-size=8MiB")
                .withAssignment("delivery.grace-period=" + GRACE_MS + "ms")
                .withAssignment("listen.address=127.0.0.1:" + LocalPorts.reserve())
                .withAssignment("cluster.nodes=1=127.0.0.1:" + LocalPorts.reserve(2));
        Node node = Node.start(config);
        try (JMSContext context =
                new CorduroyConnectionFactory(node.listen() + "?reconnectTimeoutMs=-1").createContext()) {
            Queue replies = context.createTemporaryQueue();
            context.createProducer().send(replies, "reply");

            node.close();
            SlowToStart slow = new SlowToStart();
            node = Node.start(config, slow);
            node.listen();

            assertThat(slow.calls).as("the start was delayed").isPositive();
            assertThat(context.createConsumer(replies).receiveBody(String.class, 30_000))
                    .isEqualTo("reply");
        } finally {
            node.close();
        }
    }
}
