package io.corduroy.model;

import io.corduroy.model.History.Client;
import io.corduroy.model.History.Layout;
import io.corduroy.model.History.Redelivery;
import io.corduroy.model.History.Trait;
import io.corduroy.transport.LocalPorts;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.activemq.artemis.api.core.QueueConfiguration;
import org.apache.activemq.artemis.api.core.RoutingType;
import org.apache.activemq.artemis.api.core.SimpleString;
import org.apache.activemq.artemis.api.jms.ActiveMQJMSConstants;
import org.apache.activemq.artemis.core.config.impl.ConfigurationImpl;
import org.apache.activemq.artemis.core.server.JournalType;
import org.apache.activemq.artemis.core.server.ServerConsumer;
import org.apache.activemq.artemis.core.server.ServerSession;
import org.apache.activemq.artemis.core.server.embedded.EmbeddedActiveMQ;
import org.apache.activemq.artemis.core.settings.impl.AddressSettings;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.apache.activemq.artemis.protocol.amqp.proton.ProtonServerSenderContext;

/** An embedded Artemis, and clients with default settings. */
final class Artemis implements Provider {
    private static final int FRAME_BYTES = 2 << 20;

    private final EmbeddedActiveMQ server;
    private final ActiveMQConnectionFactory factory = new ActiveMQConnectionFactory("vm://0");
    private String address = "";

    /** Only a broker that {@code stores} can restart. */
    Artemis(Path directory, boolean stores) throws Exception {
        ConfigurationImpl configuration = new ConfigurationImpl();
        configuration.setBrokerInstance(directory.toFile());
        configuration
                .setSecurityEnabled(false)
                .setPersistenceEnabled(stores)
                .setJournalType(JournalType.NIO)
                .setJournalDatasync(false)
                .setJMXManagementEnabled(false)
                .addAcceptorConfiguration("vm", "vm://0")
                .addAddressSetting(
                        "#",
                        new AddressSettings().setMaxDeliveryAttempts(-1).setDeadLetterAddress(SimpleString.of("DLQ")))
                .addQueueConfiguration(QueueConfiguration.of("DLQ").setRoutingType(RoutingType.ANYCAST));
        server = new EmbeddedActiveMQ().setConfiguration(configuration).start();
    }

    /**
     * Starts an AMQP acceptor, and returns a client for it. Every message fits into a frame, because Artemis can end a drain between
     * two frames of a message and then never sends the rest (seed 65).
     */
    QpidClient withQpidClient() throws Exception {
        address = "127.0.0.1:" + LocalPorts.reserve();
        listen();
        return new QpidClient(this, List.of(address), "&amqp.maxFrameSize=" + FRAME_BYTES);
    }

    /** Starts the acceptor, and returns Artemis' own client for it. */
    CoreClient withCoreClient() throws Exception {
        address = "127.0.0.1:" + LocalPorts.reserve();
        listen();
        return new CoreClient(this, List.of(address));
    }

    void restart() throws Exception {
        server.getActiveMQServer().stop();
        server.getActiveMQServer().start();
        listen();
    }

    private void listen() throws Exception {
        server.getActiveMQServer()
                .getRemotingService()
                .createAcceptor(
                        "amqp",
                        "tcp://" + address + "?protocols=AMQP,CORE&amqpMinLargeMessageSize=-1&maxFrameSize="
                                + FRAME_BYTES)
                .start();
        Future<?> unused = server.getActiveMQServer() // ends with the server
                .getScheduledPool()
                .scheduleWithFixedDelay(this::repeatDrains, 100, 100, TimeUnit.MILLISECONDS);
    }

    /** Artemis ignores a drain that arrives just after its response to the previous one, until the next flow frame. */
    private void repeatDrains() {
        for (ServerSession session : server.getActiveMQServer().getSessions()) {
            for (ServerConsumer consumer : session.getServerConsumers()) {
                if (consumer.getProtocolContext() instanceof ProtonServerSenderContext link) {
                    link.getSessionContext().getAMQPConnectionContext().runLater(() -> repeatDrain(link));
                }
            }
        }
    }

    private static void repeatDrain(ProtonServerSenderContext link) {
        if (link.getSender().getDrain() && link.getSender().getCredit() > 0) {
            link.onFlow(link.getSender().getCredit(), true);
        }
    }

    static boolean runs(History history) {
        return Set.of(Layout.QUEUE, Layout.TOPIC, Layout.WILDCARD).contains(history.layout())
                && history.redelivery() != Redelivery.BLOCKING
                // Closing a listener fails while a large message arrives.
                && !(history.traits().contains(Trait.LARGE_BODIES)
                        && history.clients().stream().anyMatch(Client::listens));
    }

    @Override
    public Connection connect(History history, boolean xa) throws JMSException {
        return xa ? factory.createXAConnection() : factory.createConnection();
    }

    @Override
    public void prepare(History history, String prefix) {
        if (history.redelivery() == Redelivery.DELAYED) {
            AddressSettings delayed = new AddressSettings().setRedeliveryDelay(History.REDELIVERY_DELAY_MS);
            server.getActiveMQServer().getAddressSettingsRepository().addMatch(prefix + ".#", delayed);
        }
    }

    @Override
    public String anyWords() {
        return "#";
    }

    @Override
    public int individualMode(History history) {
        return ActiveMQJMSConstants.INDIVIDUAL_ACKNOWLEDGE;
    }

    @Override
    public Set<Deviation> deviations() {
        return Deviation.unlessStrict(
                Deviation.ROLLBACK_RELEASES_PREFETCH,
                Deviation.GROUP_MOVES_EARLY,
                Deviation.GROUP_PASSES_OTHERS,
                Deviation.GROUP_BLOCKS_OTHERS,
                Deviation.SHARED_ENDS_LATE,
                Deviation.RECOVER_COUNTS_PREFETCH,
                Deviation.INDIVIDUAL_UNCOUNTED,
                Deviation.DELAY_HOLDS_PREFETCH,
                Deviation.ROLLBACK_RACES_STOP,
                Deviation.ROLLBACK_BLOCKS_SESSION);
    }

    @Override
    public void close() {
        factory.close();
        try {
            server.stop();
        } catch (Exception e) {
            throw new IllegalStateException("Artemis does not stop", e);
        }
    }
}
