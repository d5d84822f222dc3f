package io.corduroy.conformance.provider;

import io.corduroy.ra.outbound.CorduroyManagedConnectionFactory;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.resource.spi.ConnectionManager;
import java.lang.reflect.Proxy;
import java.net.URL;
import java.util.Collections;
import java.util.Enumeration;
import java.util.Hashtable;
import java.util.List;
import javax.naming.Context;
import javax.naming.spi.InitialContextFactory;

/** The resource adapter in an application client container, where every rule holds. */
public final class AdapterInClient extends ThroughAdapter {

    /** The container's JNDI context, which identifies it as an application client's. */
    public static final class Directory implements InitialContextFactory {
        @Override
        public Context getInitialContext(Hashtable<?, ?> environment) {
            return (Context) Proxy.newProxyInstance(
                    getClass().getClassLoader(),
                    new Class<?>[] {Context.class},
                    (proxy, method, arguments) ->
                            arguments == null ? null : arguments[0].equals("java:comp/InAppClientContainer"));
        }
    }

    @Override
    String node() {
        return "node.name=adapter-in-client&node.keep-open=true&node.id=11";
    }

    /** The factory does one JNDI lookup. Only this thread sees the context, since other providers share the process. */
    @Override
    Object bind(CorduroyManagedConnectionFactory managed, ConnectionManager manager) {
        ConnectionFactory factory = (ConnectionFactory) managed.createConnectionFactory(manager);
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(new ClassLoader(before) {
            @Override
            protected Enumeration<URL> findResources(String name) {
                return name.equals("jndi.properties")
                        ? Collections.enumeration(List.of(AdapterInClient.class.getResource("client-jndi.properties")))
                        : Collections.emptyEnumeration();
            }
        });
        try {
            factory.createConnection().close();
        } catch (JMSException e) {
            // The client identifier is in use, which the test finds out for itself.
        } finally {
            thread.setContextClassLoader(before);
        }
        return factory;
    }

    @Override
    public String toString() {
        return "adapter in a client";
    }
}
