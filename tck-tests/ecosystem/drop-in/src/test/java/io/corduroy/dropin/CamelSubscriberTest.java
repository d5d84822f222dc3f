package io.corduroy.dropin;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.Await;
import io.corduroy.harness.Delay;
import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.transport.LocalPorts;
import jakarta.jms.JMSContext;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.camel.CamelContext;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.component.sjms2.Sjms2Component;
import org.apache.camel.impl.DefaultCamelContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A route of Camel's own JMS component, with the URL that it had for Classic. */
@Tag("slow")
class CamelSubscriberTest {
    private static final int PRICES = 20;

    private final String address = "127.0.0.1:" + LocalPorts.reserve();
    private final CorduroyConnectionFactory factory = new CorduroyConnectionFactory("failover:(tcp://" + address + ")");
    private final AtomicInteger received = new AtomicInteger();

    @Test
    void aNonDurableRouteSurvivesARestart(@TempDir Path directory) throws Exception {
        NodeConfig config = NodeConfig.defaults()
                .withAssignment("node.data=" + directory)
                .withAssignment("log.segment-size=8MiB")
                .withAssignment("listen.address=" + address);
        Node node = Node.start(config);
        CamelContext camel = new DefaultCamelContext();
        try {
            node.listen();
            Sjms2Component component = new Sjms2Component();
            component.setConnectionFactory(factory);
            component.setRecoveryInterval(200);
            camel.addComponent("sjms2", component);
            RouteBuilder.addRoutes(
                    camel, routes -> routes.from("sjms2:topic:prices").process(price -> received.incrementAndGet()));
            camel.start();
            publishUntilTheRouteHas(1);

            node.close();
            node = Node.start(config);
            node.listen();
            publishUntilTheRouteHas(received.get() + 1);
            Delay.forMs(3_000); // Camel begins to recover after a second, and its second attempt ends the route

            publishUntilTheRouteHas(received.get() + PRICES);
        } finally {
            camel.stop();
            node.close();
        }
    }

    private void publishUntilTheRouteHas(int count) {
        try (JMSContext context = factory.createContext()) {
            Await.until("the route has " + count + " prices", 30_000, () -> {
                context.createProducer().send(context.createTopic("prices"), "price");
                return received.get() >= count;
            });
        }
    }
}
