package io.corduroy.routing;

import io.corduroy.server.Node;
import io.corduroy.server.port.ListenerProtocol;
import java.nio.file.Path;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.junit.jupiter.api.Tag;

/** Classic's cases on Corduroy, through Classic's own client. */
@Tag("full")
class OpenWireRoutingTest extends BrokerFixture implements ClassicCases {
    @Override
    Broker start(Path directory) throws Exception {
        Node node = Node.start(CorduroyRoutingTest.config().withAssignment("openwire.address=127.0.0.1:0"));
        node.listen();
        return new Broker(
                new ActiveMQConnectionFactory(
                        "tcp://" + node.address(ListenerProtocol.OPENWIRE).orElseThrow()),
                200,
                node);
    }

    @Override
    public String anyWords() {
        return ">";
    }
}
