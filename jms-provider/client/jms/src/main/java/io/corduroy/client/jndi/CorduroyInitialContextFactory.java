package io.corduroy.client.jndi;

import io.corduroy.client.CorduroyQueue;
import io.corduroy.client.CorduroyTopic;
import io.corduroy.transport.loop.Log;
import java.util.ArrayList;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import javax.naming.ConfigurationException;
import javax.naming.Context;
import javax.naming.spi.InitialContextFactory;
import org.jspecify.annotations.Nullable;

/**
 * Creates a read-only JNDI context from the properties passed to {@code new InitialContext(…)} or in {@code jndi.properties}:
 *
 * <pre>
 *   java.naming.factory.initial = io.corduroy.client.jndi.CorduroyInitialContextFactory
 *   java.naming.provider.url    = corduroy://host:9750           (default URL)
 *   connectionFactory.jms/CF    = corduroy://host:9750?prefetch=10
 *   xaConnectionFactory.jms/XA  = corduroy://host:9750           (for transaction managers)
 *   queue.jms/orders            = orders
 *   topic.jms/prices            = prices
 * </pre>
 *
 * <p>An empty value of {@code connectionFactory.NAME} means the default URL. {@code ConnectionFactory},
 * {@code QueueConnectionFactory}, {@code TopicConnectionFactory} and {@code XAConnectionFactory} are always bound.
 * {@code dynamicQueues/NAME} and {@code dynamicTopics/NAME} resolve to a destination of any name.
 *
 * <p>The keys of ActiveMQ Classic work too: {@code connectionFactoryNames}, {@code brokerURL}, {@code userName},
 * {@code password}, {@code xa} and other factory properties, also per factory as {@code connection.NAME.KEY}. Unknown
 * keys are logged and ignored.
 */
public final class CorduroyInitialContextFactory implements InitialContextFactory {
    private static final Log LOG = Log.of(CorduroyInitialContextFactory.class);

    /** Keys that the JDK and containers add to the environment. */
    private static final Pattern PLATFORM_KEY = Pattern.compile("(?:javax?|jdk|sun|com|org|jboss)\\..*");

    private static final String FACTORY = "connectionFactory.";
    private static final String XA_FACTORY = "xaConnectionFactory.";
    private static final String QUEUE = "queue.";
    private static final String TOPIC = "topic.";

    /** Called by JNDI. */
    public CorduroyInitialContextFactory() {}

    /**
     * Creates the context without contacting a broker.
     *
     * @throws ConfigurationException if a URL, name or property is invalid
     */
    @Override
    @SuppressWarnings("JdkObsolete") // JNDI's interface requires Hashtable
    public Context getInitialContext(@Nullable Hashtable<?, ?> environment) throws ConfigurationException {
        Hashtable<String, Object> copy = new Hashtable<>();
        if (environment != null) {
            environment.forEach((key, value) -> copy.put(String.valueOf(key), value));
        }
        FactoryProperties factories = new FactoryProperties(copy);
        Map<String, Object> bindings = new TreeMap<>();
        for (String name : factories.names()) {
            bindings.put(name, named(name, () -> factories.create(name, "", false)));
        }
        List<String> unknown = new ArrayList<>();
        for (Map.Entry<String, Object> each : copy.entrySet()) {
            if (!bind(bindings, each.getKey(), String.valueOf(each.getValue()).trim(), factories)) {
                unknown.add(each.getKey());
            }
        }
        unknown.removeIf(
                key -> factories.hasUsed(key) || PLATFORM_KEY.matcher(key).matches());
        if (!unknown.isEmpty()) {
            LOG.warn("ignoring unknown JNDI properties: {}", unknown.toString().replaceAll("\\p{Cc}", "?"));
        }
        return new PropertiesContext(bindings, copy, "");
    }

    /** Returns whether the key defines a binding. */
    private static boolean bind(Map<String, Object> bindings, String key, String value, FactoryProperties factories)
            throws ConfigurationException {
        boolean xa = key.startsWith(XA_FACTORY);
        if (xa || key.startsWith(FACTORY)) {
            String name = nameIn(key, xa ? XA_FACTORY : FACTORY);
            bindings.put(name, named(key, () -> factories.create(name, value, xa)));
        } else if (key.startsWith(QUEUE)) {
            bindings.put(nameIn(key, QUEUE), named(key, () -> new CorduroyQueue(value)));
        } else if (key.startsWith(TOPIC)) {
            bindings.put(nameIn(key, TOPIC), named(key, () -> new CorduroyTopic(value)));
        } else {
            return false;
        }
        return true;
    }

    private static String nameIn(String key, String prefix) throws ConfigurationException {
        String name = key.substring(prefix.length());
        if (name.isEmpty() || name.startsWith("/") || name.endsWith("/")) {
            throw new ConfigurationException(
                    "\"" + key + "\" is incomplete: after \"" + prefix + "\" a name is expected");
        }
        return name;
    }

    private interface Maker {
        Object make();
    }

    private static Object named(String key, Maker maker) throws ConfigurationException {
        try {
            return maker.make();
        } catch (IllegalArgumentException e) {
            ConfigurationException wrong = new ConfigurationException(key + ": " + e.getMessage());
            wrong.initCause(e);
            throw wrong;
        }
    }
}
