package io.corduroy.client.jndi;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.client.CorduroyXAConnectionFactory;
import io.corduroy.client.url.ForeignOptions;
import io.corduroy.client.url.ForeignUrls;
import io.corduroy.protocol.value.BooleanText;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.naming.Context;

/** Creates the connection factories of a JNDI environment, honoring the keys of ActiveMQ Classic. */
final class FactoryProperties {
    private static final String NAMES = "connectionFactoryNames";
    private static final String URL = "brokerURL";
    private static final String XA = "xa";
    private static final String XA_NAME = "XAConnectionFactory";

    private final Map<String, String> environment = new TreeMap<>();
    private final Set<String> usedKeys = new HashSet<>(Set.of(NAMES));

    FactoryProperties(Map<String, Object> environment) {
        environment.forEach((key, value) -> this.environment.put(key, String.valueOf(value)));
    }

    /** The default names, and those in {@code connectionFactoryNames}. */
    List<String> names() {
        return Stream.concat(
                        Stream.of("ConnectionFactory", "QueueConnectionFactory", "TopicConnectionFactory", XA_NAME),
                        Arrays.stream(environment.getOrDefault(NAMES, "").split(",", -1)))
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .toList();
    }

    /**
     * Creates one factory.
     *
     * @param ownUrl empty for the environment's URL; the options in it win over the environment's properties
     * @throws IllegalArgumentException if the URL or a property is invalid
     */
    CorduroyConnectionFactory create(String name, String ownUrl, boolean xa) {
        Map<String, String> properties = propertiesOf(name);
        String providerUrl = environment.getOrDefault(Context.PROVIDER_URL, CorduroyConnectionFactory.DEFAULT_URL);
        String url =
                ownUrl.isEmpty() ? properties.getOrDefault(URL, providerUrl).strip() : ownUrl;
        boolean isXa = BooleanText.require(XA, properties.getOrDefault(XA, "false"))
                || xa
                || name.equals(XA_NAME)
                || ForeignUrls.asksForXa(url);
        properties.remove(URL);
        properties.remove(XA);
        CorduroyConnectionFactory factory =
                isXa ? new CorduroyXAConnectionFactory(url) : new CorduroyConnectionFactory(url);
        ForeignOptions.ofFactoryProperties(properties).forEach((option, value) -> {
            if (ownUrl.isEmpty() || !factory.hasOption(option)) {
                factory.setOption(option, value);
            }
        });
        return factory;
    }

    /** Whether a key has configured one of the factories created so far. */
    boolean hasUsed(String key) {
        return usedKeys.contains(key);
    }

    /** {@code connection.NAME.key} wins over {@code key}. */
    private Map<String, String> propertiesOf(String name) {
        String prefix = "connection." + name + ".";
        Map<String, String> properties = new TreeMap<>();
        environment.forEach((key, value) -> {
            if (key.startsWith(prefix)) {
                properties.put(key.substring(prefix.length()), value);
                usedKeys.add(key);
            } else if (key.equals(URL) || key.equals(XA) || ForeignOptions.isFactoryProperty(key)) {
                properties.putIfAbsent(key, value);
                usedKeys.add(key);
            }
        });
        return properties;
    }
}
