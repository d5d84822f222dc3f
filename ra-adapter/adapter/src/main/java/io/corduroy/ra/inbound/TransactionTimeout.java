package io.corduroy.ra.inbound;

import jakarta.resource.ResourceException;
import jakarta.resource.spi.endpoint.MessageEndpoint;
import jakarta.transaction.SystemException;
import jakarta.transaction.TransactionManager;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies a bean's {@code transactionTimeout}. Jakarta Connectors has no call for that, so this uses the server's transaction manager.
 *
 * @param manager null if the server's own timeout applies
 */
record TransactionTimeout(@Nullable TransactionManager manager, int seconds) {

    private static final Logger LOG = LoggerFactory.getLogger(TransactionTimeout.class);

    /** On WildFly, GlassFish and TomEE. */
    private static final List<String> NAMES =
            List.of("java:jboss/TransactionManager", "java:appserver/TransactionManager", "openejb:TransactionManager");

    static TransactionTimeout of(BeanSettings bean, BeanNames names) {
        if (bean.transactionTimeoutSeconds > 0) {
            for (String name : NAMES) {
                if (names.find(name).orElse(null) instanceof TransactionManager manager) {
                    return new TransactionTimeout(manager, bean.transactionTimeoutSeconds);
                }
            }
            LOG.warn(
                    "activation property transactionTimeout has no effect on this server; set the timeout in the server's"
                            + " configuration or its descriptor of the bean: {}",
                    bean);
        }
        return new TransactionTimeout(null, 0);
    }

    /** Runs a delivery. The timeout also applies to transactions that the bean begins itself, as with Artemis. */
    void deliver(MessageEndpoint bean, Runnable delivery) throws ResourceException, NoSuchMethodException {
        set(seconds);
        try {
            bean.beforeDelivery(EndpointPool.ON_MESSAGE);
            try {
                delivery.run();
            } finally {
                bean.afterDelivery();
            }
        } finally {
            set(0); // the thread belongs to the server
        }
    }

    private void set(int value) throws ResourceException {
        try {
            if (manager != null) {
                manager.setTransactionTimeout(value);
            }
        } catch (SystemException e) {
            throw new ResourceException("cannot set the transaction timeout", e);
        }
    }
}
