package io.corduroy.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.server.config.NodeConfig;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A client whose clock differs from the server's. In this package because it sets the node's clock. */
@Tag("slow")
class ClockSkewTest {
    @Test
    void timeToLiveAndDelayFollowTheServersClock() throws IOException, JMSException {
        NodeConfig config = NodeConfig.defaults().with("listen.address", "127.0.0.1:0", "test");
        for (long skewMs : new long[] {120_000, -120_000}) {
            try (Node node = Node.startWithClock(config, () -> System.currentTimeMillis() + skewMs);
                    Connection connection = new CorduroyConnectionFactory(node.listen()).createConnection()) {
                connection.start();
                Session session = connection.createSession();
                Queue queue = session.createQueue("skewed");
                MessageProducer producer = session.createProducer(queue);
                producer.setDeliveryDelay(60_000);
                producer.send(session.createTextMessage("later"));
                producer.setDeliveryDelay(1);
                producer.setTimeToLive(30_000);
                producer.send(session.createTextMessage("now"));

                assertThat(session.createConsumer(queue).receive(10_000).getBody(String.class))
                        .isEqualTo("now");
            }
        }
    }
}
