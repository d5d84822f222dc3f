package io.corduroy.ra;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.ra.inbound.CorduroyActivationSpec;
import io.corduroy.ra.outbound.CorduroyManagedConnectionFactory;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.Queue;
import jakarta.resource.spi.ManagedConnection;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What an operator sees and does by JMX. */
class OperationTest {
    private static final String URL = "corduroy:embedded:";
    private static final MBeanServer JMX = ManagementFactory.getPlatformMBeanServer();

    private final TestServer server = new TestServer();
    private final CorduroyResourceAdapter adapter = new CorduroyResourceAdapter();
    private final JMSContext application = new CorduroyConnectionFactory(URL).createContext();
    private final Queue orders = application.createQueue("orders");
    private final BlockingQueue<String> seen = new LinkedBlockingQueue<>();

    @BeforeEach
    void start() throws Exception {
        adapter.setUrl(URL);
        adapter.start(server);
    }

    @AfterEach
    void stop() {
        adapter.stop();
        application.close();
        server.close();
    }

    private static ObjectName name(String keys) throws Exception {
        return new ObjectName("io.corduroy:" + keys);
    }

    private static Object metric(ObjectName bean, String name) throws Exception {
        return JMX.getAttribute(bean, name);
    }

    private void activate(TestServer.Bean bean) throws Exception {
        CorduroyActivationSpec spec = new CorduroyActivationSpec();
        spec.setLongestPauseMs(10_000);
        spec.setDestination("orders");
        spec.setDestinationType(Queue.class.getName());
        adapter.endpointActivation(bean, spec);
    }

    private TestServer.Bean failingOnce() {
        AtomicBoolean first = new AtomicBoolean(true);
        return new TestServer.Bean(true, message -> {
            seen.add("a message");
            if (first.getAndSet(false)) {
                throw new IllegalStateException("the first time");
            }
        });
    }

    @Test
    void aPausedBeanLeavesMessagesToOthersUntilItIsResumed() throws Exception {
        ObjectName name = name("type=MessageDrivenBean,name=\"bean\"");
        activate(new TestServer.Bean(true, message -> seen.add("a message")));
        application.createProducer().send(orders, "1");
        assertThat(seen.poll(30, TimeUnit.SECONDS)).isNotNull();

        JMX.invoke(name, "pause", null, null);

        assertThat(List.of(metric(name, "Paused"), metric(name, "Connected"), metric(name, "SessionsOpen")))
                .containsExactly(true, false, 0);
        application.createProducer().send(orders, "2");
        try (JMSConsumer another = application.createConsumer(orders)) {
            assertThat(another.receiveBody(String.class, 30_000)).isEqualTo("2");
        }
        assertThat(seen).isEmpty();

        application.createProducer().send(orders, "3");
        JMX.invoke(name, "resume", null, null);

        assertThat(seen.poll(30, TimeUnit.SECONDS)).isNotNull();
    }

    @Test
    void whatBecameOfABeansMessagesIsCounted() throws Exception {
        ObjectName name = name("type=MessageDrivenBean,name=\"bean\"");
        application.createProducer().send(orders, "1");
        activate(failingOnce());
        assertThat(seen.poll(30, TimeUnit.SECONDS)).isNotNull();
        assertThat(seen.poll(30, TimeUnit.SECONDS)).isNotNull();

        assertThat(List.of(
                        metric(name, "MessagesDelivered"),
                        metric(name, "MessagesFailed"),
                        metric(name, "MessagesGivenBack")))
                .containsExactly(2L, 1L, 1L);
        assertThat(metric(name, "LastFailure").toString()).endsWith("IllegalStateException: the first time");
        assertThat(metric(name, "Destination")).isEqualTo("orders");
    }

    @Test
    void itIsShownThatABeanFailsWhateverItGets() throws Exception {
        ObjectName name = name("type=MessageDrivenBean,name=\"bean\"");
        for (int i = 0; i < 20; i++) {
            application.createProducer().send(orders, "1");
        }
        AtomicBoolean mended = new AtomicBoolean();

        activate(new TestServer.Bean(true, message -> {
            boolean failing = isFailing(name);
            if (!failing && !mended.get()) {
                throw new IllegalStateException("until it is shown");
            }
            mended.set(true);
            seen.add(failing ? "failing" : "mended");
        }));

        String last = seen.poll(30, TimeUnit.SECONDS);
        assertThat(last).isEqualTo("failing");
        while ("failing".equals(last)) { // also in sessions that were at work
            last = seen.poll(30, TimeUnit.SECONDS);
        }
        assertThat(last).isEqualTo("mended");
    }

    private static boolean isFailing(ObjectName bean) {
        try {
            return (Boolean) metric(bean, "Failing");
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void aPoolTellsOfItsConnections() throws Exception {
        CorduroyManagedConnectionFactory configuration = new CorduroyManagedConnectionFactory();
        configuration.setResourceAdapter(adapter);
        ConnectionFactory factory = (ConnectionFactory) configuration.createConnectionFactory(server.new Pool());
        ObjectName name = name("type=ConnectionFactory,name=\"corduroy:embedded:\"");
        try (JMSContext context = factory.createContext()) {
            context.createProducer().send(orders, "1");
            assertThat(metric(name, "ConnectionsInUse")).isEqualTo(1);
        }
        ManagedConnection pooled = server.idle.iterator().next();
        pooled.getConnection(null, null); // as WildFly's recovery does, which closes none
        pooled.cleanup();
        assertThat(metric(name, "LeaksFound")).isEqualTo(0L);
        JMSContext injected = factory.createContext();

        pooled.cleanup();
        injected.close();

        assertThat(List.of(
                        metric(name, "ConnectionsOpen"), metric(name, "ConnectionsInUse"), metric(name, "LeaksFound")))
                .containsExactly(1, 0, 0L);
        pooled.destroy();
        assertThat(metric(name, "ConnectionsOpen")).isEqualTo(0);
    }

    @Test
    void namesDoNotClashAndAreGoneWithTheAdapter() throws Exception {
        CorduroyResourceAdapter other = new CorduroyResourceAdapter();
        other.setUrl(URL);
        other.start(server);
        activate(failingOnce());
        activate(failingOnce());

        assertThat(JMX.queryNames(name("*"), null))
                .contains(
                        name("type=ResourceAdapter,name=\"corduroy:embedded:\""),
                        name("type=ResourceAdapter,name=\"corduroy:embedded:\",number=2"),
                        name("type=MessageDrivenBean,name=\"bean\""),
                        name("type=MessageDrivenBean,name=\"bean\",number=2"));

        other.stop();
        adapter.stop();

        assertThat(JMX.queryNames(name("type=ResourceAdapter,*"), null)).isEmpty();
        assertThat(JMX.queryNames(name("type=MessageDrivenBean,*"), null)).isEqualTo(Set.of());
    }
}
