package io.corduroy.model;

import io.corduroy.model.History.Kind;
import io.corduroy.model.History.Redelivery;
import io.corduroy.model.History.Trait;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import java.util.Set;
import org.apache.activemq.ActiveMQSession;

/** Classic's client on the OpenWire listener of one Corduroy node. */
record ClassicClient(Corduroy servers, String address) implements Provider {

    /** The client has no shared subscriptions and no delivery delay, and its redelivery delay blocks. */
    static boolean runs(History history) {
        return history.redelivery() != Redelivery.DELAYED
                && !history.traits().contains(Trait.DELAYS)
                && history.sources().stream()
                        .noneMatch(source -> source.kind().isShared() || source.kind() == Kind.READER);
    }

    @Override
    public Connection connect(History history, boolean xa) throws JMSException {
        return Classic.connect("tcp://" + address + "?jms.closeTimeout=" + Driver.TIMEOUT_MS, history, xa);
    }

    @Override
    public void prepare(History history, String prefix) throws JMSException {
        servers.prepare(history, prefix);
    }

    @Override
    public int partitions() {
        return servers.partitions();
    }

    @Override
    public long elections() {
        return servers.elections();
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
    public boolean sendsAsynchronously() {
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
                Deviation.CONSUMER_CLOSE_RECOVERS);
    }

    @Override
    public void close() {
        servers.close();
    }
}
