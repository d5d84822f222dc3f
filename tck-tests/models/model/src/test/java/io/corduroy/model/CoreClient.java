package io.corduroy.model;

import io.corduroy.model.History.Redelivery;
import io.corduroy.model.Options.Effect;
import io.corduroy.model.Options.Group;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.apache.activemq.artemis.api.jms.ActiveMQJMSConstants;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;

/** Artemis' client on a broker's Core listeners. Without failover it uses the first. */
final class CoreClient implements ForeignClient {
    /** From ServerLocator. {@code preAcknowledge} discards on purpose. */
    private static final List<Group> OPTIONS = List.of(
            Group.of(
                    2,
                    Effect.NONE,
                    "consumerWindowSize=0",
                    "consumerWindowSize=1",
                    "consumerWindowSize=700",
                    "consumerWindowSize=5000",
                    "consumerWindowSize=-1"),
            Group.of(3, Effect.NONE, "transactionBatchSize=0", "transactionBatchSize=1", "transactionBatchSize=1500"),
            Group.of(3, Effect.NONE, "dupsOKBatchSize=0", "dupsOKBatchSize=1", "dupsOKBatchSize=1500"),
            Group.of(4, Effect.NONE, "ackBatchSize=0", "ackBatchSize=1500"),
            Group.of(4, Effect.NONE, "blockOnAcknowledge=true"),
            Group.of(
                    2,
                    Effect.NONE,
                    "confirmationWindowSize=1",
                    "confirmationWindowSize=2000",
                    "confirmationWindowSize=1048576"),
            Group.of(3, Effect.NONE, "producerWindowSize=-1", "producerWindowSize=1", "producerWindowSize=2000"),
            Group.of(3, Effect.NONE, "minLargeMessageSize=1024", "minLargeMessageSize=20000"),
            Group.of(4, Effect.NONE, "compressLargeMessages=true"),
            Group.of(4, Effect.NONE, "cacheDestinations=true"),
            Group.of(4, Effect.NONE, "blockOnNonDurableSend=true")
                    .or(Effect.ASYNCHRONOUS_SEND, "blockOnDurableSend=false"),
            Group.of(4, Effect.FAILOVER, "useTopologyForLoadBalancing=true"));

    /** What the client causes on any broker. */
    private static final Set<Deviation> OWN = Deviation.unlessStrict(
            Deviation.ROLLBACK_RELEASES_PREFETCH,
            Deviation.RECOVER_COUNTS_PREFETCH,
            Deviation.INDIVIDUAL_UNCOUNTED,
            Deviation.INDIVIDUAL_UNSEEN,
            Deviation.ROLLBACK_RACES_STOP,
            Deviation.STOPPED_ROLLBACK_STALLS,
            Deviation.ROLLBACK_BLOCKS_SESSION,
            Deviation.FAILOVER_FAILS_CALLS);

    private final Provider broker;
    private final List<String> addresses;
    private final Map<String, ActiveMQConnectionFactory> factories = new ConcurrentHashMap<>();

    CoreClient(Provider broker, List<String> addresses) {
        this.broker = broker;
        this.addresses = List.copyOf(addresses);
    }

    /** Those that also run on Artemis. */
    static List<History> histories(long offset, int count) {
        return Findings.histories(offset, count, Artemis::runs).stream()
                .map(CoreClient::adapt)
                .toList();
    }

    /** A redelivery delay has to be a setting of the destination. */
    private static History adapt(History history) {
        return new History(
                history.seed(),
                history.layout(),
                history.partitioned(),
                history.layout().isRouted() ? Redelivery.IMMEDIATE : history.redelivery(),
                history.groups(),
                history.traits(),
                history.targets(),
                history.sources(),
                history.producers(),
                history.clients(),
                history.steps());
    }

    @Override
    public List<Group> optionGroups() {
        return OPTIONS;
    }

    @Override
    public Connection connect(History history, boolean xa) throws JMSException {
        ActiveMQConnectionFactory factory = factoryOf(options(history));
        return xa ? factory.createXAConnection() : factory.createConnection();
    }

    @Override
    public Connection connect(Options options) throws JMSException {
        return factoryOf(options).createConnection();
    }

    private ActiveMQConnectionFactory factoryOf(Options options) {
        String start = options.has(Effect.FAILOVER)
                ? addresses.stream().map("tcp://"::concat).collect(Collectors.joining(",", "(", ")"))
                        + "?ha=true&reconnectAttempts=-1&initialConnectAttempts=-1&retryInterval=200"
                : "tcp://" + addresses.get(0) + "?useTopologyForLoadBalancing=false";
        return factories.computeIfAbsent(
                start + "&callTimeout=" + Run.TIMEOUT_MS + options.query(), url -> new ActiveMQConnectionFactory(url));
    }

    /** Without a confirmation window, the client reports a send as complete before the broker has it. */
    @Override
    public boolean sendsAsynchronously(Options options) {
        return options.query().contains("confirmationWindowSize");
    }

    @Override
    public void prepare(History history, String prefix) throws JMSException {
        broker.prepare(history, prefix);
        if (history.redelivery() != Redelivery.IMMEDIATE && broker instanceof Corduroy servers) {
            servers.delayRedeliveries(history, prefix);
        }
    }

    @Override
    public int partitions() {
        return broker.partitions();
    }

    @Override
    public long elections() {
        return broker.elections();
    }

    /** Core cannot tell a client why it is disconnected. */
    @Override
    public Optional<String> gapNotice() {
        return Optional.of("");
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
        Set<Deviation> all = new HashSet<>(broker.deviations());
        all.addAll(OWN);
        return all;
    }

    @Override
    public void close() {
        factories.values().forEach(ActiveMQConnectionFactory::close);
        broker.close();
    }
}
