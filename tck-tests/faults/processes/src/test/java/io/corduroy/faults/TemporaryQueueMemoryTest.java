package io.corduroy.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import jakarta.jms.Connection;
import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import jakarta.jms.TemporaryQueue;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Long-lived connections that use one temporary queue per request keep nothing of the old ones. */
@Tag("slow")
class TemporaryQueueMemoryTest {
    /** More than the client's caches of other connections' temporary destinations hold. */
    private static final int LATER_REQUESTS = 300;

    @Test
    void theNameAndTheEndpointsOfADeletedQueueBecomeGarbage() throws Exception {
        try (Node node = Node.start(
                NodeConfig.defaults().with("node.id", "7105", "test").with("listen.address", "127.0.0.1:0", "test"))) {
            CorduroyConnectionFactory factory = new CorduroyConnectionFactory(node.listen());
            try (Connection caller = factory.createConnection();
                    Connection service = factory.createConnection()) {
                caller.start();
                Session calling = caller.createSession();
                Session serving = service.createSession();
                List<WeakReference<Object>> early = new ArrayList<>();
                for (int i = 0; i < 10; i++) {
                    request(calling, serving).forEach(each -> early.add(new WeakReference<>(each)));
                }
                for (int i = 0; i < LATER_REQUESTS; i++) {
                    request(calling, serving);
                }

                System.gc();

                assertThat(early).allMatch(each -> each.refersTo(null));
            }
        }
    }

    /** Returns objects that the connections could hold on to. */
    private static List<Object> request(Session calling, Session serving) throws JMSException {
        TemporaryQueue replies = calling.createTemporaryQueue();
        List<Object> used;
        try (MessageConsumer consumer = calling.createConsumer(replies);
                MessageProducer producer = serving.createProducer(replies)) {
            producer.send(serving.createMessage(), DeliveryMode.NON_PERSISTENT, 4, 0);
            assertThat(consumer.receive(20_000)).isNotNull();
            used = List.of(replies.getQueueName(), consumer, producer);
        }
        replies.delete();
        return used;
    }
}
