package io.corduroy.ra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.log.storage.FileStorage;
import io.corduroy.ra.inbound.CorduroyActivationSpec;
import io.corduroy.ra.outbound.CorduroyManagedConnectionFactory;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Queue;
import jakarta.resource.spi.ActivationSpec;
import jakarta.resource.spi.ManagedConnection;
import jakarta.resource.spi.ResourceAdapterInternalException;
import java.nio.file.Path;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A broker that belongs to the resource adapter: its URL is said there, and nowhere else. */
@Tag("slow")
class EmbeddedTest {

    @TempDir
    private Path directory;

    private final TestServer server = new TestServer();

    @AfterEach
    void stop() {
        server.close();
    }

    private CorduroyResourceAdapter deploy(String url) throws Exception {
        CorduroyResourceAdapter adapter = new CorduroyResourceAdapter();
        adapter.setUrl(url);
        adapter.start(server);
        return adapter;
    }

    private ConnectionFactory pool(CorduroyResourceAdapter adapter) throws Exception {
        CorduroyManagedConnectionFactory configuration = new CorduroyManagedConnectionFactory();
        configuration.setResourceAdapter(adapter);
        return (ConnectionFactory) configuration.createConnectionFactory(server.new Pool());
    }

    /** As a server does with its pools before it stops the adapter. */
    private void undeploy(CorduroyResourceAdapter adapter) throws Exception {
        for (ManagedConnection each : server.idle) {
            each.destroy();
        }
        server.idle.clear();
        adapter.stop();
    }

    private void send(ConnectionFactory factory, String text) {
        try (JMSContext context = factory.createContext()) {
            context.createProducer().send(context.createQueue("orders"), text);
        }
    }

    @Test
    void aRedeploymentGoesOnWithTheSameDirectory() throws Exception {
        String url = "corduroy:embedded:" + directory;
        CorduroyResourceAdapter first = deploy(url);
        send(pool(first), "kept");
        undeploy(first);
        assertThat(FileStorage.isLocked(directory)).isFalse();

        CorduroyResourceAdapter second = deploy(url);

        try (JMSContext context = pool(second).createContext()) {
            assertThat(context.createConsumer(context.createQueue("orders")).receiveBody(String.class, 10_000))
                    .isEqualTo("kept");
        }
        undeploy(second);
    }

    @Test
    void beansPoolsAndRecoveryShareABrokerThatOutlivesItsConnections() throws Exception {
        CorduroyResourceAdapter adapter = deploy("corduroy:embedded:?node.name=shared");
        send(pool(adapter), "in memory");
        for (ManagedConnection each : server.idle) {
            each.destroy();
        }
        server.idle.clear();
        BlockingQueue<String> seen = new LinkedBlockingQueue<>();
        CorduroyActivationSpec spec = new CorduroyActivationSpec();
        spec.setDestination("orders");
        spec.setDestinationType(Queue.class.getName());

        adapter.endpointActivation(
                new TestServer.Bean(true, message -> {
                    try {
                        seen.add(message.getBody(String.class));
                    } catch (JMSException e) {
                        throw new IllegalStateException(e);
                    }
                }),
                spec);

        assertThat(seen.poll(30, TimeUnit.SECONDS)).isEqualTo("in memory");
        CorduroyManagedConnectionFactory configuration = new CorduroyManagedConnectionFactory();
        configuration.setResourceAdapter(adapter);
        ManagedConnection pooled = configuration.createManagedConnection(null, null);
        assertThat(adapter.getXAResources(new ActivationSpec[] {spec})[0].isSameRM(pooled.getXAResource()))
                .isTrue();
        pooled.destroy();
        undeploy(adapter);
    }

    @Test
    void aDirectoryThatIsInUseIsSaidWhenTheAdapterStarts() throws Exception {
        try (FileStorage other = FileStorage.open(directory)) {
            assertThatThrownBy(() -> deploy("corduroy:embedded:" + other.location()))
                    .isInstanceOf(ResourceAdapterInternalException.class)
                    .hasMessageContaining("in use");
        }
    }
}
