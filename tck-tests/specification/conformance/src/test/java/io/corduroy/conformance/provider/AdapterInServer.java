package io.corduroy.conformance.provider;

import io.corduroy.client.CorduroyXAConnectionFactory;
import io.corduroy.ra.outbound.CorduroyManagedConnectionFactory;
import jakarta.resource.spi.ConnectionManager;

/** The resource adapter in a web or EJB container, outside a transaction. {@link ContainerRestrictions} skips what is forbidden there. */
public final class AdapterInServer extends ThroughAdapter {

    @Override
    String node() {
        return "node.name=adapter-in-server&node.keep-open=true&node.id=12";
    }

    @Override
    Object bind(CorduroyManagedConnectionFactory managed, ConnectionManager manager) {
        return ContainerRestrictions.watch(managed.createConnectionFactory(manager));
    }

    /** {@link AdapterInClient} runs these tests, with the same factory and destinations. */
    @Override
    public CorduroyXAConnectionFactory xaConnectionFactory() {
        throw ContainerRestrictions.skip("a web or EJB container offers no XA factory");
    }

    @Override
    public String toString() {
        return "adapter in a server";
    }
}
