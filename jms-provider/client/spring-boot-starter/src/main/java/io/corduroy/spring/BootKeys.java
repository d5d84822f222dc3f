package io.corduroy.spring;

import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.env.Environment;

/**
 * An application's configuration with its {@code spring.artemis.*} and {@code spring.activemq.*} keys applied.
 *
 * @param queues to create on the embedded broker
 * @param topics to create on the embedded broker
 * @param asksForMemory whether a key says that the embedded broker is not persistent
 */
record BootKeys(CorduroyProperties properties, List<String> queues, List<String> topics, boolean asksForMemory) {

    private static final Logger LOG = LoggerFactory.getLogger(BootKeys.class);

    /**
     * Applies the keys, and logs what becomes of each.
     *
     * @throws IllegalArgumentException naming every key that cannot be honoured, with its alternative
     */
    static BootKeys apply(CorduroyProperties own, Environment environment) {
        RankedProperties properties = new RankedProperties(environment);
        Translation keys = new Translation(properties);
        BrokerKeys broker = new BrokerKeys(keys, own);
        broker.translate();
        List<String> queues = broker.destinations("queues");
        List<String> topics = broker.destinations("topics");
        new ConnectionKeys(keys, own).translate();
        keys.warnOfUnknownKeys();
        UnknownVariables.check(environment, own, keys);

        keys.applied().forEach(LOG::info);
        keys.warnings().forEach(LOG::warn);
        if (!keys.refusals().isEmpty()) {
            throw new IllegalArgumentException(String.join(System.lineSeparator(), keys.refusals()));
        }
        return new BootKeys(
                keys.translated().isEmpty() ? own : properties.bindWith(keys.translated()),
                queues,
                topics,
                broker.asksForMemory());
    }
}
