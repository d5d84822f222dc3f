package io.corduroy.faults.interleavings;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.Delay;
import io.corduroy.harness.TcpProxy;
import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.transport.LocalPorts;
import jakarta.jms.Connection;
import jakarta.jms.Session;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Temporary queues come and go while the link is lost again and again. */
@Tag("slow")
class TemporaryQueuesTest {
    /** Limited, because on a busy machine no request may complete between two cuts. */
    private static final int CUTS_PER_QUEUE = 6;

    @Test
    void areDeletedThoughTheResponseIsLostWithTheLink() throws Exception {
        int port = LocalPorts.reserve();
        AtomicBoolean over = new AtomicBoolean();
        AtomicInteger cutsLeft = new AtomicInteger();
        try (Node node = Node.start(NodeConfig.defaults().with("listen.address", "localhost:" + port, "test"));
                TcpProxy proxy = new TcpProxy(port)) {
            node.listen();
            Thread cutter = new Thread(() -> {
                while (!over.get()) {
                    Delay.forMs(7);
                    if (cutsLeft.getAndDecrement() > 0) {
                        proxy.reset();
                    }
                }
            });
            try (Connection connection = new CorduroyConnectionFactory(proxy.url()).createConnection()) {
                Session session = connection.createSession();
                cutter.start();

                for (int i = 0; i < 60; i++) {
                    cutsLeft.set(CUTS_PER_QUEUE);
                    session.createTemporaryQueue().delete();
                }
                over.set(true);
                cutter.join();

                assertThat(session.createTemporaryQueue()).isNotNull();
            }
        }
    }
}
