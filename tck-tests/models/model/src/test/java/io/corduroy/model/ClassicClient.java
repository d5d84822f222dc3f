package io.corduroy.model;

import io.corduroy.model.History.Kind;
import io.corduroy.model.History.Redelivery;
import io.corduroy.model.History.Trait;
import io.corduroy.model.Options.Effect;
import io.corduroy.model.Options.Group;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.apache.activemq.ActiveMQSession;
import org.apache.activemq.command.ActiveMQMessage;

/** Classic's client on a broker's OpenWire listeners. Without failover it uses the first. */
record ClassicClient(Provider broker, List<String> addresses) implements ForeignClient {
    /** From ActiveMQConnectionFactory, ActiveMQPrefetchPolicy, RedeliveryPolicy and FailoverTransport. */
    private static final List<Group> OPTIONS = List.of(
            Group.of(3, Effect.PRIORITIES, "jms.messagePrioritySupported=true"),
            Group.of(4, Effect.LATE_REDELIVERY, "jms.nonBlockingRedelivery=true"),
            Group.of(
                    3,
                    Effect.LAZY_ACKNOWLEDGMENT,
                    "jms.optimizeAcknowledge=true",
                    "jms.optimizeAcknowledge=true&jms.optimizeAcknowledgeTimeOut=0",
                    "jms.optimizeAcknowledge=true&jms.optimizedAckScheduledAckInterval=10"),
            Group.of(
                            2,
                            Effect.SMALL_PREFETCH,
                            "jms.prefetchPolicy.all=1",
                            "jms.prefetchPolicy.all=2",
                            "jms.prefetchPolicy.all=7")
                    .or(Effect.NONE, "jms.prefetchPolicy.all=32766")
                    .or(Effect.PULLS, "jms.prefetchPolicy.all=0"),
            Group.of(
                    2,
                    Effect.LIMITED_DELIVERIES,
                    "jms.redeliveryPolicy.maximumRedeliveries=0",
                    "jms.redeliveryPolicy.maximumRedeliveries=0",
                    "jms.redeliveryPolicy.maximumRedeliveries=1",
                    "jms.redeliveryPolicy.maximumRedeliveries=1&jms.redeliveryPolicy.preDispatchCheck=false"),
            Group.of(
                    3,
                    Effect.TIMING,
                    "jms.redeliveryPolicy.initialRedeliveryDelay=10&jms.redeliveryPolicy.redeliveryDelay=10",
                    "jms.redeliveryPolicy.initialRedeliveryDelay=5&jms.redeliveryPolicy.useExponentialBackOff=true"
                            + "&jms.redeliveryPolicy.maximumRedeliveryDelay=40"),
            Group.of(
                            4,
                            Effect.ASYNCHRONOUS_SEND,
                            "jms.useAsyncSend=true",
                            "jms.useAsyncSend=true&jms.producerWindowSize=4096")
                    .or(Effect.NONE, "jms.alwaysSyncSend=true"),
            Group.of(4, Effect.TRANSACTED_INDIVIDUALLY, "jms.transactedIndividualAck=true"),
            // Together, or with a listener that commits, these two make the client wait for itself.
            Group.of(2, Effect.NONE, "jms.sendAcksAsync=false").or(Effect.NO_LISTENERS, "jms.alwaysSessionAsync=false"),
            Group.of(4, Effect.NONE, "jms.dispatchAsync=false"),
            Group.of(6, Effect.NONE, "jms.optimizedMessageDispatch=false"),
            Group.of(6, Effect.NONE, "jms.consumerExpiryCheckEnabled=false"),
            Group.of(6, Effect.NONE, "jms.checkForDuplicates=false"),
            Group.of(6, Effect.NONE, "jms.watchTopicAdvisories=false"),
            Group.of(6, Effect.NONE, "jms.useCompression=true"),
            Group.of(4, Effect.FAILOVER, "randomize=false", "trackMessages=true"));

    /** The client has no shared subscriptions and no delivery delay, and its redelivery delay blocks. */
    static boolean runs(History history) {
        return history.redelivery() != Redelivery.DELAYED
                && !history.traits().contains(Trait.DELAYS)
                && history.sources().stream()
                        .noneMatch(source -> source.kind().isShared() || source.kind() == Kind.READER);
    }

    @Override
    public List<Group> optionGroups() {
        return OPTIONS;
    }

    @Override
    public Connection connect(History history, boolean xa) throws JMSException {
        return Classic.connect(urlOf(options(history)), history, xa);
    }

    /** Unless the options say otherwise, the client redelivers at once and without limit. */
    @Override
    public Connection connect(Options options) throws JMSException {
        String url = urlOf(options);
        String limit = url.contains("maximumRedeliveries") ? "" : "&jms.redeliveryPolicy.maximumRedeliveries=-1";
        String delay = url.contains("initialRedeliveryDelay")
                ? ""
                : "&jms.redeliveryPolicy.initialRedeliveryDelay=0&jms.redeliveryPolicy.redeliveryDelay=0";
        return new ActiveMQConnectionFactory(url + limit + delay).createConnection();
    }

    private String urlOf(Options options) {
        String start = options.has(Effect.FAILOVER)
                ? addresses.stream()
                        .map("tcp://"::concat)
                        .collect(Collectors.joining(",", "failover:(", ")?maxReconnectDelay=500&"))
                : "tcp://" + addresses.get(0) + "?";
        return start + "jms.closeTimeout=" + Run.TIMEOUT_MS + options.query();
    }

    @Override
    public long dispatchOrder(Message message) {
        return ((ActiveMQMessage) message).getMessageId().getBrokerSequenceId();
    }

    @Override
    public String deadLetterQueue() {
        return broker.deadLetterQueue();
    }

    @Override
    public void prepare(History history, String prefix) throws JMSException {
        broker.prepare(history, prefix);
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
    public int individualMode(History history) {
        return ActiveMQSession.INDIVIDUAL_ACKNOWLEDGE;
    }

    @Override
    public boolean logsInLazily() {
        return true;
    }

    @Override
    public boolean sendsAsynchronously(Options options) {
        return false;
    }

    /** Those of Classic that its client causes. */
    @Override
    public Set<Deviation> deviations() {
        return Deviation.unlessStrict(
                Deviation.PREFETCH_WHILE_STOPPED,
                Deviation.CLOSE_FORGETS_ROLLBACKS,
                Deviation.ROLLBACK_RACES_STOP,
                Deviation.START_ENDS_DELAY,
                Deviation.DUPS_OK_DROPS_FAILED,
                Deviation.CONSUMER_CLOSE_RECOVERS,
                Deviation.RANGE_FITS_BY_CHANCE,
                Deviation.CLOSE_CHARGES_PASSED,
                Deviation.FAILOVER_ROLLBACK_CONSUMES,
                Deviation.RECOVER_HIDES_DELIVERIES,
                Deviation.FIRST_PULL_RACES_FAILOVER,
                Deviation.DELAY_BURIES_PREFETCH,
                Deviation.UNCHECKED_COPY_REPEATS,
                Deviation.TIMER_ACKNOWLEDGES_CURRENT);
    }

    @Override
    public void close() {
        broker.close();
    }
}
