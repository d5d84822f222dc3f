package io.corduroy.routing;

import java.nio.file.Path;
import org.apache.activemq.artemis.api.core.SimpleString;
import org.apache.activemq.artemis.core.config.impl.ConfigurationImpl;
import org.apache.activemq.artemis.core.server.embedded.EmbeddedActiveMQ;
import org.apache.activemq.artemis.core.settings.impl.AddressSettings;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.junit.jupiter.api.Tag;

/** Shows that the cases describe Artemis with its default settings. */
@Tag("full")
@Tag("peer")
class ArtemisRoutingTest extends BrokerFixture implements ArtemisCases {
    @Override
    Broker start(Path directory) throws Exception {
        ConfigurationImpl configuration = new ConfigurationImpl();
        configuration.setBrokerInstance(directory.toFile());
        configuration
                .setSecurityEnabled(false)
                .setPersistenceEnabled(false)
                .setJMXManagementEnabled(false)
                .addAcceptorConfiguration("vm", "vm://7");
        configuration.addAddressSetting(
                "#",
                new AddressSettings()
                        .setDeadLetterAddress(SimpleString.of("DLQ"))
                        .setExpiryAddress(SimpleString.of("ExpiryQueue")));
        EmbeddedActiveMQ artemis =
                new EmbeddedActiveMQ().setConfiguration(configuration).start();
        return new Broker(new ActiveMQConnectionFactory("vm://7"), 200, artemis::stop);
    }

    @Override
    public String anyWords() {
        return "#";
    }
}
