package io.corduroy.conformance.provider;

import io.corduroy.client.CorduroyQueue;
import io.corduroy.client.CorduroyTopic;
import io.corduroy.client.CorduroyXAConnectionFactory;
import io.corduroy.ra.AdministeredQueue;
import io.corduroy.ra.AdministeredTopic;
import io.corduroy.ra.outbound.CorduroyManagedConnectionFactory;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.Queue;
import jakarta.jms.QueueConnectionFactory;
import jakarta.jms.Topic;
import jakarta.jms.TopicConnectionFactory;
import jakarta.resource.Referenceable;
import jakarta.resource.spi.ConnectionManager;
import java.nio.file.Path;
import java.util.Hashtable;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.naming.Context;
import javax.naming.Name;
import javax.naming.Reference;
import javax.naming.spi.ObjectFactory;
import org.jspecify.annotations.Nullable;
import org.opentest4j.TestAbortedException;

/** Corduroy as an application server presents it: the resource adapter's factories and administered objects, on an embedded broker. */
abstract class ThroughAdapter extends EmbeddedCorduroy {

    private static final Map<String, Object> BOUND = new ConcurrentHashMap<>();

    private final ConnectionPool pool = new ConnectionPool();
    private @Nullable Object common; // guarded by this

    /** Finds a bound factory again, as a server's object factory does. */
    public static final class Bindings implements ObjectFactory {
        @Override
        public @Nullable Object getObjectInstance(
                Object reference, Name name, Context context, Hashtable<?, ?> environment) {
            return BOUND.get(((Reference) reference).getClassName());
        }
    }

    /** What the container binds for a managed factory. */
    abstract Object bind(CorduroyManagedConnectionFactory managed, ConnectionManager manager);

    private CorduroyManagedConnectionFactory managed(@Nullable String clientId) {
        CorduroyManagedConnectionFactory managed = new CorduroyManagedConnectionFactory();
        managed.setUrl(url() + "&deserialization=" + CLASSES_OF_TESTS);
        managed.setClientId(clientId);
        return managed;
    }

    @Override
    public synchronized ConnectionFactory connectionFactory() {
        if (common == null) {
            common = bind(managed(null), pool);
            BOUND.put(toString(), common);
            ((Referenceable) common).setReference(new Reference(toString(), Bindings.class.getName(), null));
        }
        return (ConnectionFactory) common;
    }

    @Override
    public QueueConnectionFactory queueConnectionFactory() {
        return (QueueConnectionFactory) connectionFactory();
    }

    @Override
    public TopicConnectionFactory topicConnectionFactory() {
        return (TopicConnectionFactory) connectionFactory();
    }

    @Override
    public ConnectionFactory connectionFactoryWithClientId(String clientId) {
        return (ConnectionFactory) bind(managed(clientId), pool);
    }

    /** A container offers no XA factory; this is the one that the adapter makes outside a container. */
    @Override
    public CorduroyXAConnectionFactory xaConnectionFactory() {
        return managed(null).createConnectionFactory();
    }

    @Override
    public Queue queue(String name) {
        AdministeredQueue queue = new AdministeredQueue();
        queue.setName(name);
        queue.setReference(new CorduroyQueue(name).getReference());
        return queue;
    }

    @Override
    public Topic topic(String name) {
        AdministeredTopic topic = new AdministeredTopic();
        topic.setName(name);
        topic.setReference(new CorduroyTopic(name).getReference());
        return topic;
    }

    @Override
    public RestartableBroker startRestartable(Path directory) {
        throw new TestAbortedException("that broker would not be reached through the adapter");
    }

    @Override
    public void close() {
        pool.close();
        super.close();
    }
}
