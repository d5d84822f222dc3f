package io.corduroy.model;

import io.corduroy.model.History.Action;
import io.corduroy.model.History.Client;
import io.corduroy.model.History.Mode;
import io.corduroy.model.History.Selector;
import io.corduroy.model.History.Step;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import javax.transaction.xa.XAException;
import org.jspecify.annotations.Nullable;

/** Runs one history on a provider. It waits only while the model says that a message is due. */
final class Driver extends Run {
    private static final long RECONNECT_BACKOFF_MS = 100;

    final Model model;
    private final List<Connection> connections = new ArrayList<>();
    private final List<Sender> senders = new ArrayList<>();
    private final Map<Integer, Receiver> receivers = new ConcurrentSkipListMap<>();
    private volatile boolean reconnected;
    private volatile boolean hasSentinels;
    private int nextId;

    Driver(History history, Provider provider) {
        super(history, provider, provider.options(history));
        model = new Model(history, provider.partitions(), provider.deviations(), provider::elections);
    }

    @Override
    Run with(History other) {
        return new Driver(other, provider);
    }

    @Override
    void run(Runnable atFault) {
        try {
            trace.add("destinations: " + names.prefix());
            provider.prepare(history, names.prefix());
            if (provider.hasBindings() && history.layout() == History.Layout.VIRTUAL_TOPIC) {
                history.sources().forEach(model::onBound);
            }
            for (Mode mode : history.producers()) {
                senders.add(new Sender(this, mode));
            }
            for (Step step : history.steps()) {
                if (step.action() == Action.FAULT) {
                    atFault.run();
                }
                perform(step);
            }
            finish();
        } catch (JMSException | XAException | InterruptedException | RuntimeException | Violation e) {
            fail(e);
        }
        for (Connection connection : connections) {
            try {
                connection.close();
            } catch (JMSException e) {
                fail(e);
            }
        }
    }

    private void perform(Step step) throws JMSException, XAException, InterruptedException {
        if (hasFailed()) {
            return;
        }
        findDisconnections();
        reconnect();
        Action action = portable(step.action());
        Receiver receiver = receivers.get(step.actor());
        if (action == Action.SEND || action == Action.SEND_AND_ROLL_BACK) {
            List<Sent> messages = Generator.messages(history, step, nextId);
            trace.add(step + ": " + (step.count() <= 12 ? messages : "#" + nextId + " and on"));
            nextId += step.count();
            senders.get(step.actor()).send(messages, action == Action.SEND);
        } else if (action == Action.OPEN || action == Action.OPEN_STOPPED) {
            trace.add(step.toString());
            open(step.actor(), history.clients().get(step.actor()), step.seed(), action == Action.OPEN);
        } else if (action == Action.DRAIN) {
            trace.add(step.toString());
            receive(receivers.values(), null, Integer.MAX_VALUE);
        } else if (receiver != null && action != Action.FAULT) {
            trace.add(step.toString());
            call(receiver, action, step);
        }
    }

    private void call(Receiver receiver, Action action, Step step)
            throws JMSException, XAException, InterruptedException {
        try {
            switch (action) {
                case CLOSE -> {
                    receiver.close(true);
                    receivers.remove(step.actor());
                }
                case CLOSE_CONSUMERS -> receiver.close(false);
                case STOP -> receiver.stop();
                case START -> receiver.start();
                case RECEIVE -> receive(List.of(receiver), receiver.session, step.count());
                case PREPARE -> receiver.prepare();
                default -> receiver.settleFromOutside(action == Action.COMMIT);
            }
        } catch (JMSException | XAException e) {
            onCallFailed(receiver, e);
            perform(step);
        }
    }

    /** Only a call on a connection that the provider has ended may fail. */
    void onCallFailed(Receiver receiver, Exception cause) {
        try {
            if (!receiver.disconnection.hasHappened()) {
                fail(cause);
            }
        } catch (Violation violation) {
            fail(violation);
        }
    }

    /** Asks every connection, and returns whether the provider has ended any of this history. */
    boolean findDisconnections() {
        boolean found = false;
        for (Receiver each : receivers.values()) {
            found |= each.disconnection.hasHappened();
        }
        return found || reconnected;
    }

    /** Replaces the connections that are known to have ended. */
    private void reconnect() throws JMSException, XAException, InterruptedException {
        for (Map.Entry<Integer, Receiver> each : List.copyOf(receivers.entrySet())) {
            Receiver old = each.getValue();
            if (old.disconnection.isReported() && old.disconnection.hasHappened()) {
                reconnected = true;
                old.discard();
                receivers.remove(each.getKey());
                open(each.getKey(), history.clients().get(each.getKey()), history.seed(), old.isStarted());
            }
        }
    }

    /** Replaces an action that a peer is known to get wrong. */
    private Action portable(Action action) {
        boolean keepsRunning =
                deviates(Deviation.START_ENDS_DELAY) && history.redelivery() == History.Redelivery.BLOCKING;
        return switch (action) {
            case CLOSE_CONSUMERS -> deviates(Deviation.CONSUMER_CLOSE_RECOVERS) ? Action.CLOSE : action;
            case STOP, START, OPEN_STOPPED -> keepsRunning ? Action.OPEN : action;
            default -> action;
        };
    }

    private void open(int number, Client client, long seed, boolean start) throws JMSException, InterruptedException {
        Receiver known = receivers.get(number);
        Receiver receiver = known != null ? known : new Receiver(this, "c" + number, client, seed);
        receivers.put(number, receiver);
        try {
            receiver.open();
            if (start && known == null) {
                receiver.start();
            }
        } catch (JMSException e) {
            onCallFailed(receiver, e);
        }
    }

    /** Receives until the limit, or until nothing is due at the session, or at any session for null. */
    private void receive(Collection<Receiver> all, Model.@Nullable Session at, int limit)
            throws JMSException, XAException, InterruptedException {
        int before = trace.deliveries();
        int idleRounds = 0;
        while (trace.deliveries() - before < limit && !hasFailed()) {
            reconnect();
            List<Receiver> asked = all.stream().filter(Receiver::receives).toList();
            boolean received = false;
            long timeoutMs = Math.min(idleRounds, 50);
            for (Receiver receiver : asked) {
                // A stopped consumer is asked once, and must have nothing.
                if (receiver.isStarted() || idleRounds == 0) {
                    try {
                        received |= receiver.receive(received ? 0 : timeoutMs);
                    } catch (JMSException | XAException e) {
                        onCallFailed(receiver, e);
                    }
                }
            }
            idleRounds = received ? 0 : idleRounds + 1;
            if (!received) {
                Optional<String> due = model.due(at);
                if (due.isEmpty()) {
                    return;
                }
                if (trace.idleMs() > TIMEOUT_MS) {
                    throw new Violation("stuck", due.get() + " did not arrive within " + TIMEOUT_MS + " ms");
                }
                if (asked.stream().noneMatch(Receiver::isStarted)) {
                    Thread.sleep(timeoutMs + 1); // the polling interval while only listeners can take it
                }
            }
        }
    }

    /**
     * Lets the open consumers take everything, then closes them and drains each queue and durable subscription with a
     * new consumer. A message that should be gone would arrive before the sentinels, so absence needs no timeout.
     */
    private void finish() throws JMSException, XAException, InterruptedException {
        List<Integer> open = List.copyOf(receivers.keySet());
        for (int number : open) {
            perform(new Step(Action.START, number, 0, 0));
        }
        drainWithSentinels();
        for (int number : open) {
            perform(new Step(Action.COMMIT, number, 0, 0));
            perform(new Step(Action.CLOSE, number, 0, 0));
        }
        trace.add("final drain");
        for (History.Source source : history.sources()) {
            if (source.kind().outlivesConsumers() && !hasFailed()) {
                int number = 0; // the first client of an unshared subscription has its client ID
                while (!history.clients().get(number).sources().contains(source)) {
                    number++;
                }
                open(number, new Client(Mode.AUTO, false, List.of(source), Selector.NONE), 0, true);
                drainWithSentinels();
                perform(new Step(Action.CLOSE, number, 0, 0));
            }
        }
    }

    private void drainWithSentinels() throws JMSException, XAException, InterruptedException {
        if (hasFailed()) {
            return;
        }
        List<Sent> sentinels = new ArrayList<>();
        history.targets().forEach(target -> sentinels.add(Generator.sentinel(nextId++, 0, target)));
        hasSentinels = true;
        trace.add("sentinels from #" + sentinels.get(0).id());
        senders.get(0).send(sentinels, true);
        receive(receivers.values(), null, Integer.MAX_VALUE);
    }

    /** A sentinel has the lowest priority. */
    boolean mixesPriorities() {
        return hasSentinels || history.traits().contains(History.Trait.PRIORITIES);
    }

    /** A first connect does not wait for a broker that is down, so the application repeats it. */
    Connection connect(Mode mode, @Nullable String clientId) throws JMSException, InterruptedException {
        while (true) {
            try {
                Connection connection = provider.connect(history, mode == Mode.XA);
                connections.add(connection);
                if (clientId != null) {
                    setClientId(connection, clientId);
                } else if (isDisrupted() && provider.logsInLazily()) {
                    setClientId(connection, names.prefix() + "-" + connections.size());
                }
                return connection;
            } catch (JMSException e) {
                if (!isDisrupted() || trace.idleMs() > TIMEOUT_MS) {
                    throw e;
                }
                Thread.sleep(RECONNECT_BACKOFF_MS);
            }
        }
    }

    private static void setClientId(Connection connection, String clientId) throws JMSException {
        try {
            connection.setClientID(clientId);
        } catch (JMSException e) {
            connection.close();
            throw e;
        }
    }

    @Override
    void onFault(boolean crash) {
        super.onFault(crash);
        model.fault(crash);
    }

    @Override
    void onFaultEnded() {
        model.faultEnded();
        super.onFaultEnded();
    }

    boolean deviates(Deviation deviation) {
        return model.deviations.contains(deviation);
    }
}
