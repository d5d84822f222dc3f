package io.corduroy.ra;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.ActivationSpec;
import jakarta.resource.spi.ManagedConnection;
import jakarta.resource.spi.ManagedConnectionFactory;
import jakarta.resource.spi.ResourceAdapter;
import jakarta.resource.spi.ResourceAdapterAssociation;
import java.io.File;
import java.lang.ref.PhantomReference;
import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Servers deploy anew without a restart of their own: nothing of what was there before may stay in their memory. */
@Tag("slow")
class RedeploymentTest {
    private static final int DEPLOYMENTS = 10 * Integer.getInteger("test.scale", 1);

    /** What is in the adapter's archive; its logging is the server's affair. */
    private static final Pattern ARCHIVE = Pattern.compile(
            ".*/(ra-adapter/adapter|jms-provider/(client/jms|client/engine|protocol)|cluster/transport)/target/classes"
                    + "|.*/(corduroy-client|corduroy-protocol|corduroy-transport|netty|slf4j|lz4-java)-[^/]*");

    private static final Pattern APPLICATION = Pattern.compile(".*/ra-adapter/adapter/target/test-classes");

    private final TestServer server = new TestServer();
    private final Node broker;
    private final String url;
    private final JMSContext outside;

    private final ReferenceQueue<ClassLoader> collected = new ReferenceQueue<>();
    private final Set<Reference<?>> left = new HashSet<>();

    RedeploymentTest() throws Exception {
        broker = Node.start(NodeConfig.defaults().with("listen.address", "localhost:0", "test"));
        url = broker.listen();
        outside = new CorduroyConnectionFactory(url).createContext();
    }

    @AfterEach
    void stop() {
        outside.close();
        broker.close();
        server.close();
    }

    // Class loaders

    /** Has of the server only what the specifications let others see. */
    private static final class Specifications extends ClassLoader {
        Specifications() {
            super(getPlatformClassLoader());
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            if (name.startsWith("jakarta.")) {
                return RedeploymentTest.class.getClassLoader().loadClass(name);
            }
            throw new ClassNotFoundException(name);
        }
    }

    private URLClassLoader load(Pattern which) {
        URLClassLoader loader = new URLClassLoader(
                Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
                        .filter(each -> which.matcher(each).matches())
                        .map(RedeploymentTest::toUrl)
                        .toArray(URL[]::new),
                new Specifications());
        left.add(new PhantomReference<>(loader, collected));
        return loader;
    }

    private static URL toUrl(String path) {
        try {
            return Path.of(path).toUri().toURL();
        } catch (MalformedURLException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Waits until only so many of these class loaders remain; then no thread runs their classes either. */
    private void awaitCollected(int remaining) throws InterruptedException {
        for (int i = 0; i < 60 && left.size() > remaining; i++) {
            System.gc();
            left.remove(collected.remove(500));
        }
        assertThat(left).hasSize(remaining);
    }

    // Deployments

    /** A started adapter with a bean that sends its messages on, through the pool. */
    private final class Deployment implements AutoCloseable {
        private final ResourceAdapter adapter;
        private final ActivationSpec spec;
        private final TestServer.Bean bean;
        final ConnectionFactory pool;

        Deployment(ClassLoader archive) throws Exception {
            adapter = make(archive, ResourceAdapter.class, "CorduroyResourceAdapter");
            set(adapter, "Url", url);
            adapter.start(server);
            ManagedConnectionFactory configuration =
                    make(archive, ManagedConnectionFactory.class, "outbound.CorduroyManagedConnectionFactory");
            ((ResourceAdapterAssociation) configuration).setResourceAdapter(adapter);
            pool = (ConnectionFactory) configuration.createConnectionFactory(server.new Pool());
            spec = make(archive, ActivationSpec.class, "inbound.CorduroyActivationSpec");
            set(spec, "Destination", "orders");
            set(spec, "DestinationType", Queue.class.getName());
            bean = new TestServer.Bean(true, message -> sendOn(pool, message));
        }

        private static <T> T make(ClassLoader archive, Class<T> type, String name) throws Exception {
            return type.cast(
                    archive.loadClass("io.corduroy.ra." + name).getConstructor().newInstance());
        }

        private static void set(Object bean, String property, String value) throws Exception {
            bean.getClass().getMethod("set" + property, String.class).invoke(bean, value);
        }

        private static void sendOn(ConnectionFactory pool, Message message) {
            try (JMSContext context = pool.createContext()) {
                context.createProducer().send(context.createQueue("done"), message.getBody(String.class));
            } catch (JMSException e) {
                throw new IllegalStateException(e);
            }
        }

        void use() throws ResourceException {
            use(bean);
        }

        void use(TestServer.Bean bean) throws ResourceException {
            adapter.endpointActivation(bean, spec);
            outside.createProducer().send(outside.createQueue("orders"), "hello");
            try (JMSConsumer done = outside.createConsumer(outside.createQueue("done"))) {
                assertThat(done.receiveBody(String.class, 30_000)).isEqualTo("hello");
            }
            adapter.endpointDeactivation(bean, spec);
        }

        @Override
        public void close() throws ResourceException {
            for (ManagedConnection each : server.idle) {
                each.destroy();
            }
            server.idle.clear();
            adapter.stop();
        }
    }

    /** What an application does with the pool. */
    public static final class Application implements Consumer<ConnectionFactory> {
        @Override
        public void accept(ConnectionFactory pool) {
            try (JMSContext context = pool.createContext()) {
                context.createProducer().send(context.createQueue("done"), "hello");
            }
        }
    }

    @SuppressWarnings("unchecked")
    private void runApplication(Deployment deployment) throws Exception {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        try (URLClassLoader application = load(APPLICATION)) {
            thread.setContextClassLoader(application);
            Consumer<ConnectionFactory> its = (Consumer<ConnectionFactory>) application
                    .loadClass(Application.class.getName())
                    .getConstructor()
                    .newInstance();
            deployment.use(new TestServer.Bean(true, message -> its.accept(deployment.pool)));
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    private void deployAndUse() throws Exception {
        try (URLClassLoader archive = load(ARCHIVE);
                Deployment deployment = new Deployment(archive)) {
            deployment.use();
        }
    }

    /** Before Java 19, the runtime keeps the last record's class that was compared or hashed (JDK-8078641). This is another one. */
    private record Last(String name) {}

    @Test
    void nothingStaysOfAFormerAdapter() throws Exception {
        for (int i = 0; i < DEPLOYMENTS; i++) {
            deployAndUse();
        }
        server.kept.clear(); // its threads work for others
        assertThat(new Last("one")).isEqualTo(new Last("one")).hasSameHashCodeAs(new Last("one"));

        awaitCollected(0);
        assertThat(clients()).isEqualTo(2);
    }

    /** Of the broker: {@link #outside}, and who asks. */
    private int clients() throws JMSException {
        try (AdminConnection connection = (AdminConnection) new CorduroyConnectionFactory(url).createConnection()) {
            return Integer.parseInt(
                    connection.administer(AdminVerb.NODE_STAT, Map.of()).get(0).get("clients"));
        }
    }

    @Test
    void anApplicationDoesNotStayWithTheAdapter() throws Exception {
        try (URLClassLoader archive = load(ARCHIVE);
                Deployment deployment = new Deployment(archive)) {
            runApplication(deployment);

            awaitCollected(1);
            assertThat(server.idle).hasSize(1);
        }
    }

    /** WildFly starts an adapter for each connection factory, queue and topic that an application defines. */
    @Test
    void anApplicationForWhichAnAdapterWasStartedDoesNotStay() throws Exception {
        try (URLClassLoader archive = load(ARCHIVE)) {
            startForAnApplication(archive);

            awaitCollected(1);
        }
    }

    private void startForAnApplication(ClassLoader archive) throws Exception {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        try (URLClassLoader application = load(APPLICATION)) {
            thread.setContextClassLoader(application);
            try (Deployment deployment = new Deployment(archive)) {
                deployment.use();
            }
        } finally {
            thread.setContextClassLoader(before);
        }
    }
}
