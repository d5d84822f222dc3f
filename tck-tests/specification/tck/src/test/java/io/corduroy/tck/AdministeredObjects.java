package io.corduroy.tck;

import io.corduroy.client.jndi.CorduroyInitialContextFactory;
import java.util.List;
import java.util.Properties;
import javax.naming.Context;
import org.apache.activemq.jndi.ActiveMQInitialContextFactory;
import org.apache.qpid.jms.jndi.JmsInitialContextFactory;

/** The factories and destinations that the TCK and JORAM look up, as JNDI properties for each client. */
final class AdministeredObjects {
    static final String USER = "j2ee";
    static final String PASSWORD = "j2ee";
    static final String DURABLE_FACTORY = "DURABLE_SUB_CONNECTION_FACTORY";

    /** The client identifier of the factory for durable subscriptions. */
    private static final String CLIENT_ID = "cts";

    private static final List<String> FACTORIES = List.of(
            "MyConnectionFactory",
            "MyQueueConnectionFactory",
            "MyTopicConnectionFactory",
            "testCF",
            "testQCF",
            "testTCF");
    private static final List<String> QUEUES = List.of(
            "MY_QUEUE",
            "MY_QUEUE2",
            "testQ0",
            "testQ1",
            "testQ2",
            "testQueue2",
            "Q2",
            "testJoramQueue",
            "testDestination",
            "anotherQueue");
    private static final List<String> TOPICS =
            List.of("MY_TOPIC", "MY_TOPIC2", "testT0", "testT1", "testT2", "testJoramTopic");

    private AdministeredObjects() {}

    static Properties ofCorduroy(String url) {
        Properties properties = destinations(CorduroyInitialContextFactory.class, url);
        FACTORIES.forEach(name -> properties.setProperty("connectionFactory." + name, ""));
        properties.setProperty(
                "connectionFactory." + DURABLE_FACTORY,
                url + (url.contains("?") ? "&" : "?") + "clientID=" + CLIENT_ID);
        return properties;
    }

    static Properties ofClassic(String url) {
        // Both suites send objects of classes that the client does not trust, and expect it to reject nested values.
        Properties properties = destinations(
                ActiveMQInitialContextFactory.class,
                url + "?jms.trustAllPackages=true&jms.nestedMapAndListEnabled=false");
        properties.setProperty("connectionFactoryNames", String.join(",", FACTORIES) + "," + DURABLE_FACTORY);
        properties.setProperty("connection." + DURABLE_FACTORY + ".clientID", CLIENT_ID);
        return properties;
    }

    static Properties ofQpid(String url) {
        Properties properties = destinations(JmsInitialContextFactory.class, url);
        FACTORIES.forEach(name -> properties.setProperty("connectionfactory." + name, url));
        properties.setProperty("connectionfactory." + DURABLE_FACTORY, url + "?jms.clientID=" + CLIENT_ID);
        return properties;
    }

    /** A factory's type decides which interfaces its connections have. */
    static Properties ofArtemis(String url) {
        Properties properties = destinations(org.apache.activemq.artemis.jndi.ActiveMQInitialContextFactory.class, url);
        properties.remove(Context.PROVIDER_URL);
        for (String name : FACTORIES) {
            String type =
                    name.matches(".*(Queue|QCF).*") ? "QUEUE_CF" : name.matches(".*(Topic|TCF).*") ? "TOPIC_CF" : "CF";
            properties.setProperty("connectionFactory." + name, url + "?type=" + type);
        }
        properties.setProperty("connectionFactory." + DURABLE_FACTORY, url + "?clientID=" + CLIENT_ID);
        return properties;
    }

    /**
     * Three tests leave a second consumer on a connection that they never start. Qpid JMS prefetches for it nevertheless, so it
     * would take their message on any broker.
     */
    static Properties forClass(String className, Properties properties) {
        if (className.contains(".core20.jmsconsumertests.")
                && properties.containsValue(JmsInitialContextFactory.class.getName())) {
            properties.setProperty("default.connectionfactory.prefetchPolicy.queuePrefetch", "0");
        }
        return properties;
    }

    private static Properties destinations(Class<?> contextFactory, String url) {
        Properties properties = new Properties();
        properties.setProperty(Context.INITIAL_CONTEXT_FACTORY, contextFactory.getName());
        properties.setProperty(Context.PROVIDER_URL, url);
        QUEUES.forEach(name -> properties.setProperty("queue." + name, name));
        TOPICS.forEach(name -> properties.setProperty("topic." + name, name));
        return properties;
    }
}
