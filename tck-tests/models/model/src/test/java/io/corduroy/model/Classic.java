package io.corduroy.model;

import io.corduroy.model.History.Layout;
import io.corduroy.model.History.Redelivery;
import io.corduroy.model.History.Trait;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import java.nio.file.Path;
import java.util.Set;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.apache.activemq.ActiveMQSession;
import org.apache.activemq.ActiveMQXAConnectionFactory;
import org.apache.activemq.broker.BrokerService;
import org.apache.activemq.broker.region.policy.PolicyEntry;
import org.apache.activemq.broker.region.policy.PolicyMap;

/** An embedded ActiveMQ Classic, for its destination syntax and its blocking redelivery delay. */
final class Classic implements Provider {
    private static final String URL = "vm://model?create=false";

    private final Path directory;

    /** Empty without a listener. With one, messages are stored, so that the broker can restart. */
    private final String address;

    private BrokerService broker;

    Classic(Path directory, String address) throws Exception {
        this.directory = directory;
        this.address = address;
        broker = start(directory, address);
    }

    private static BrokerService start(Path directory, String address) throws Exception {
        BrokerService broker = new BrokerService();
        PolicyEntry policy = new PolicyEntry();
        policy.setMaxPageSize(100_000); // by default, selectors and groups see only the first 200 messages
        policy.setPrioritizedMessages(address.isEmpty());
        PolicyMap policies = new PolicyMap();
        policies.setDefaultEntry(policy);
        broker.setDestinationPolicy(policies);
        broker.setBrokerName("model");
        broker.setPersistent(!address.isEmpty());
        broker.setUseJmx(false);
        broker.setUseShutdownHook(false);
        broker.setDataDirectoryFile(directory.toFile());
        if (!address.isEmpty()) {
            broker.addConnector("tcp://" + address + "?transport.reuseAddress=true");
        }
        broker.start();
        return broker;
    }

    void restart() throws Exception {
        broker.stop();
        broker = start(directory, address);
    }

    @Override
    public String deadLetterQueue() {
        return "ActiveMQ.DLQ";
    }

    static boolean runs(History history) {
        boolean durable = history.sources().stream().anyMatch(source -> source.kind() == History.Kind.DURABLE);
        return (history.layout().isRouted()
                        || (history.layout() == Layout.QUEUE && history.redelivery() == Redelivery.BLOCKING))
                && history.redelivery() != Redelivery.DELAYED
                && !history.traits().contains(Trait.DELAYS)
                // A durable subscription to a pattern reads its topics one after the other.
                && !(history.layout() == Layout.WILDCARD && history.groups() > 0 && durable)
                // A consumer stalls after it has rolled back more than its prefetch.
                && history.steps().stream().allMatch(step -> step.count() < (durable ? 100 : 1000))
                && history.sources().stream().noneMatch(source -> source.kind().isShared());
    }

    @Override
    public Connection connect(History history, boolean xa) throws JMSException {
        return connect(URL, history, xa);
    }

    static Connection connect(String url, History history, boolean xa) throws JMSException {
        ActiveMQConnectionFactory factory =
                xa ? new ActiveMQXAConnectionFactory(url) : new ActiveMQConnectionFactory(url);
        long delayMs = history.redelivery() == Redelivery.BLOCKING ? History.REDELIVERY_DELAY_MS : 0;
        factory.getRedeliveryPolicy().setInitialRedeliveryDelay(delayMs);
        factory.getRedeliveryPolicy().setRedeliveryDelay(delayMs);
        factory.getRedeliveryPolicy().setMaximumRedeliveries(-1);
        return factory.createConnection();
    }

    @Override
    public boolean sendsAsynchronously(Options options) {
        return false;
    }

    @Override
    public int individualMode(History history) {
        return ActiveMQSession.INDIVIDUAL_ACKNOWLEDGE;
    }

    @Override
    public Set<Deviation> deviations() {
        return Deviation.unlessStrict(
                Deviation.PREFETCH_WHILE_STOPPED,
                Deviation.GROUP_MOVES_EARLY,
                Deviation.CLOSE_FORGETS,
                Deviation.ROLLBACK_RACES_STOP,
                Deviation.START_ENDS_DELAY,
                Deviation.DUPS_OK_DROPS_FAILED,
                Deviation.CONSUMER_CLOSE_RECOVERS);
    }

    @Override
    public void close() {
        try {
            broker.stop();
        } catch (Exception e) {
            throw new IllegalStateException("Classic does not stop", e);
        }
    }
}
