package com.sun.enterprise.transaction.jts;

import jakarta.resource.ResourceException;
import jakarta.resource.spi.ManagedConnection;
import jakarta.resource.spi.ManagedConnectionFactory;
import javax.security.auth.Subject;

/** The class from which GlassFish and Payara connect to a pool's resource, once in each run. */
public final class ResourceRecoveryManagerImpl {

    private ResourceRecoveryManagerImpl() {}

    public static ManagedConnection recoverXAResources(ManagedConnectionFactory pool) throws ResourceException {
        return pool.createManagedConnection(new Subject(), null);
    }
}
