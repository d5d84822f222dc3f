package io.corduroy.model;

import io.corduroy.model.History.Client;
import io.corduroy.model.History.Mode;
import io.corduroy.model.History.Redelivery;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.qpid.jms.JmsConnectionFactory;

/** Qpid JMS on the AMQP listener of a broker. */
record QpidClient(Provider broker, String address, String urlOptions) implements Provider {
    private static final int INDIVIDUAL_ACKNOWLEDGE = 101;

    /** What the client causes on any broker. */
    private static final Set<Deviation> OWN = Deviation.unlessStrict(
            Deviation.PREFETCH_WHILE_STOPPED,
            Deviation.ROLLBACK_RACES_STOP,
            Deviation.ROLLBACK_STARTS,
            Deviation.INDIVIDUAL_UNCOUNTED,
            Deviation.RECOVERS_LOCALLY,
            Deviation.EXCEPTION_RELEASES,
            Deviation.CLOSE_DEFERRED);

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

    /** One history in three has a prefetch of 0 to 9, so that messages also wait for credit. */
    @Override
    public Connection connect(History history, boolean xa) throws JMSException {
        String prefetch = history.seed() % 3 == 0 ? "&jms.prefetchPolicy.all=" + Math.floorMod(history.seed(), 10) : "";
        return new JmsConnectionFactory(
                        "amqp://" + address + "?jms.connectTimeout=" + Driver.TIMEOUT_MS + prefetch + urlOptions)
                .createConnection();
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
