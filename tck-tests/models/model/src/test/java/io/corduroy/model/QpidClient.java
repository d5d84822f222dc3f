package io.corduroy.model;

import io.corduroy.model.History.Client;
import io.corduroy.model.History.Mode;
import io.corduroy.model.History.Redelivery;
import io.corduroy.model.Options.Effect;
import io.corduroy.model.Options.Group;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.qpid.jms.JmsConnectionFactory;

/** Qpid JMS on a broker's AMQP listeners. Without failover it uses the first. */
record QpidClient(Provider broker, List<String> addresses, String amqpOptions) implements ForeignClient {
    private static final int INDIVIDUAL_ACKNOWLEDGE = 101;

    /** From JmsConnectionFactory and its policies. Presettled messages and the outcome ACCEPTED discard on purpose. */
    private static final List<Group> OPTIONS = List.of(
            Group.of(3, Effect.PRIORITIES, "jms.localMessagePriority=true"),
            Group.of(
                    2,
                    Effect.NONE,
                    "jms.prefetchPolicy.all=0",
                    "jms.prefetchPolicy.all=1",
                    "jms.prefetchPolicy.all=2",
                    "jms.prefetchPolicy.all=7",
                    "jms.prefetchPolicy.all=32766"),
            Group.of(
                    2,
                    Effect.LIMITED_DELIVERIES,
                    "jms.redeliveryPolicy.maxRedeliveries=1&jms.redeliveryPolicy.outcome=REJECTED",
                    "jms.redeliveryPolicy.maxRedeliveries=1",
                    "jms.redeliveryPolicy.maxRedeliveries=2&jms.redeliveryPolicy.outcome=REJECTED"),
            Group.of(
                            4,
                            Effect.ASYNCHRONOUS_SEND,
                            "jms.forceAsyncSend=true",
                            "jms.presettlePolicy.presettleProducers=true")
                    .or(Effect.NONE, "jms.forceSyncSend=true", "jms.presettlePolicy.presettleTransactedProducers=true"),
            Group.of(4, Effect.NONE, "jms.forceAsyncAcks=true"),
            Group.of(4, Effect.NONE, "jms.localMessageExpiry=false"),
            Group.of(4, Effect.TIMING, "jms.receiveLocalOnly=true&jms.receiveNoWaitLocalOnly=true"),
            Group.of(
                    4,
                    Effect.NONE,
                    "jms.messageIDPolicy.messageIDType=UUID",
                    "jms.messageIDPolicy.messageIDType=UUID_STRING",
                    "jms.messageIDPolicy.messageIDType=PREFIXED_UUID_STRING"),
            Group.of(4, Effect.FAILOVER, "failover.randomize=true"));

    /** What the client causes on any broker. */
    private static final Set<Deviation> OWN = Deviation.unlessStrict(
            Deviation.PREFETCH_WHILE_STOPPED,
            Deviation.ROLLBACK_RACES_STOP,
            Deviation.ROLLBACK_STARTS,
            Deviation.INDIVIDUAL_UNCOUNTED,
            Deviation.RECOVERS_LOCALLY,
            Deviation.EXCEPTION_RELEASES,
            Deviation.CLOSE_DEFERRED,
            Deviation.FAILOVER_SPLITS_PREFETCH);

    static List<History> histories(long offset, int count, Predicate<History> supported) {
        return Findings.histories(offset, count, supported).stream()
                .map(QpidClient::adapt)
                .toList();
    }

    /** The client has no XA, and a redelivery delay has to be a setting of the destination. */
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
                history.producers().stream().map(QpidClient::local).toList(),
                history.clients().stream().map(QpidClient::adapt).toList(),
                history.steps());
    }

    /** After a stop or a recovery, the client may call two listeners of one session at once. */
    private static Client adapt(Client client) {
        boolean listens = client.listens() && client.sources().size() == 1;
        return new Client(local(client.mode()), listens, client.sources(), client.selector());
    }

    private static Mode local(Mode mode) {
        return mode == Mode.XA ? Mode.TRANSACTED : mode;
    }

    @Override
    public List<Group> optionGroups() {
        return OPTIONS;
    }

    @Override
    public Connection connect(History history, boolean xa) throws JMSException {
        return connect(options(history));
    }

    @Override
    public Connection connect(Options options) throws JMSException {
        List<String> urls = addresses.stream()
                .map(address -> "amqp://" + address + "?amqp.drainTimeout=" + Run.TIMEOUT_MS + amqpOptions)
                .toList();
        String start = options.has(Effect.FAILOVER)
                ? "failover:(" + String.join(",", urls) + ")?failover.maxReconnectDelay=500"
                : urls.get(0);
        return new JmsConnectionFactory(start + "&jms.connectTimeout=" + Run.TIMEOUT_MS + options.query())
                .createConnection();
    }

    @Override
    public boolean serializesListeners() {
        return false;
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

    @Override
    public Optional<String> gapNotice() {
        return Optional.of("may have been missed");
    }

    @Override
    public String anyWords() {
        return broker.anyWords();
    }

    @Override
    public int individualMode(History history) {
        return INDIVIDUAL_ACKNOWLEDGE;
    }

    @Override
    public Set<Deviation> deviations() {
        Set<Deviation> all = new HashSet<>(broker.deviations());
        all.addAll(OWN);
        return all;
    }

    @Override
    public void close() {
        broker.close();
    }
}
