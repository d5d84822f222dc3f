package example;

import io.corduroy.client.CorduroyXAConnectionFactory;
import io.quarkus.runtime.StartupEvent;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.XAJMSContext;
import jakarta.transaction.TransactionManager;
import javax.transaction.xa.XAResource;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.tm.XAResourceRecoveryRegistry;
import org.messaginghub.pooled.jms.JmsPoolXAConnectionFactory;

/** Provides a connection factory whose sessions join {@code @Transactional}, and registers the broker for recovery. */
@Singleton
public class Messaging {

    private final CorduroyXAConnectionFactory broker;
    private final JmsPoolXAConnectionFactory pool = new JmsPoolXAConnectionFactory();
    private XAJMSContext recovery;

    Messaging(@ConfigProperty(name = "corduroy.url") String url, TransactionManager transactions) {
        broker = new CorduroyXAConnectionFactory(url);
        broker.setPrefetch(0); // a consumer lives for one transaction
        pool.setConnectionFactory(broker);
        pool.setTransactionManager(transactions);
    }

    @Produces
    ConnectionFactory connectionFactory() {
        return pool;
    }

    void start(@Observes StartupEvent event, XAResourceRecoveryRegistry registry) {
        registry.addXAResourceRecovery(this::resourcesToRecover);
    }

    /** Each scan gets a new connection, so recovery also works if the broker starts later than the application. */
    private synchronized XAResource[] resourcesToRecover() {
        closeRecovery();
        recovery = broker.createXAContext();
        return new XAResource[] {recovery.getXAResource()};
    }

    private synchronized void closeRecovery() {
        if (recovery != null) {
            recovery.close();
            recovery = null;
        }
    }

    @PreDestroy
    void stop() {
        pool.stop();
        closeRecovery();
    }
}
