package io.corduroy.ra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.ra.inbound.CorduroyActivationSpec;
import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import jakarta.jms.JMSContext;
import jakarta.jms.Queue;
import java.time.Duration;
import java.util.concurrent.Phaser;
import org.junit.jupiter.api.Test;

class DeactivationDuringOutageTest {
    private static final int SESSIONS = 16;

    @Test
    void idleSessionsDoNotWaitForTheBrokerOneAfterAnother() throws Exception {
        CorduroyResourceAdapter adapter = new CorduroyResourceAdapter();
        Phaser allBusy = new Phaser(SESSIONS);
        TestServer.Bean bean = new TestServer.Bean(false, message -> allBusy.arriveAndAwaitAdvance());
        CorduroyActivationSpec spec = new CorduroyActivationSpec();
        spec.setDestination("orders");
        spec.setDestinationType(Queue.class.getName());
        spec.setMaxSessions(SESSIONS);
        try (TestServer server = new TestServer()) {
            try (Node node = Node.start(NodeConfig.defaults().with("listen.address", "127.0.0.1:0", "test"))) {
                String url = node.listen();
                adapter.setUrl(url + "?closeTimeoutMs=1000");
                adapter.start(server);
                adapter.endpointActivation(bean, spec);
                try (JMSContext application = new CorduroyConnectionFactory(url).createContext()) {
                    for (int i = 0; i < SESSIONS; i++) {
                        application.createProducer().send(application.createQueue("orders"), "order");
                    }
                }
                allBusy.awaitAdvanceInterruptibly(0);
            }

            assertTimeoutPreemptively(Duration.ofSeconds(15), adapter::stop);

            assertThat(bean.released().availablePermits()).isEqualTo(SESSIONS);
        }
    }
}
