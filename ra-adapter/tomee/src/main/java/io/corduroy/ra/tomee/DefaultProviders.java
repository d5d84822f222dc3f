package io.corduroy.ra.tomee;

import io.corduroy.ra.inbound.CorduroyActivationSpec;
import io.corduroy.ra.outbound.CorduroyManagedConnectionFactory;
import org.apache.openejb.config.provider.ProviderManager;
import org.apache.openejb.config.provider.ServiceJarXmlLoader;
import org.apache.openejb.config.sys.ServiceProvider;

/**
 * Replaces ActiveMQ in the templates from which TomEE creates every connection factory, destination and container of
 * message-driven beans, whether configured, defined by an application or created on demand.
 */
public final class DefaultProviders extends ProviderManager {

    private static final String ADAPTER = "corduroy-ra";
    /** TomEE's own templates inherit from those of this namespace. */
    private static final String BASE = "org.apache.openejb";

    /** Called by TomEE if the system property with the superclass's name names this class. */
    public DefaultProviders() {
        super(new ServiceJarXmlLoader());
        load(BASE);

        ServiceProvider container = get(BASE, "Default MDB Container");
        container.getProperties().setProperty("ResourceAdapter", ADAPTER);
        container.getProperties().setProperty("ActivationSpecClass", CorduroyActivationSpec.class.getName());

        ServiceProvider factory = get(BASE, "Default JMS Connection Factory");
        factory.setClassName(CorduroyManagedConnectionFactory.class.getName());
        factory.getProperties().setProperty("ResourceAdapter", ADAPTER);
        // Otherwise the pool gives one user's connection to another.
        factory.getProperties().setProperty("AllConnectionsEqual", "false");

        createWith("queue", get(BASE, "Default Queue"));
        createWith("topic", get(BASE, "Default Topic"));
    }

    private static void createWith(String method, ServiceProvider destination) {
        destination.setClassName(Destinations.class.getName());
        destination.setFactoryName(method);
        destination.setConstructor("destination, ServiceId");
    }
}
