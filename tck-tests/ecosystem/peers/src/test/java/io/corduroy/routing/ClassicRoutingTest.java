package io.corduroy.routing;

import java.nio.file.Path;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.apache.activemq.broker.BrokerService;
import org.junit.jupiter.api.Tag;

/** Shows that the cases describe ActiveMQ Classic with its default settings. */
@Tag("full")
@Tag("peer")
class ClassicRoutingTest extends BrokerFixture implements ClassicCases {
    @Override
    Broker start(Path directory) throws Exception {
        BrokerService classic = new BrokerService();
        classic.setBrokerName("routing");
        classic.setPersistent(false);
        classic.setUseJmx(false);
        classic.setDataDirectoryFile(directory.toFile());
        classic.start();
        return new Broker(new ActiveMQConnectionFactory("vm://routing?create=false"), 200, classic::stop);
    }

    @Override
    public String anyWords() {
        return ">";
    }
}
