package io.corduroy.model;

import io.corduroy.model.History.Action;
import io.corduroy.model.History.Mode;
import io.corduroy.model.History.Selector;
import io.corduroy.model.History.Source;
import io.corduroy.model.History.Step;
import io.corduroy.model.Options.Effect;
import jakarta.jms.Connection;
import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Runs one history with any of a client's options, and lets the {@link Ledger} judge it. */
final class LedgerDriver extends Run {
    private static final int TIME_TO_LIVE_MS = 30;

    /** How long a step waits for each message, at most. Only the end of a history insists. */
    private static final List<Integer> WAITS_MS = List.of(0, 5, 25, 100);

    /** Only a message that is late is looked for among the dead letters. */
    private static final int LATE_MS = 50;

    /** Stopping a listener races with its rollback, so only a history that is idle for this long tries it. */
    private static final int STALLED_MS = 3_000;

    /** A history meets one fault, which interrupts a call or two of each connection. */
    private static final int MAX_INTERRUPTIONS = 10;

    /** Returns whether a message came. */
    interface Poll {
        boolean receive(int timeoutMs) throws JMSException;
    }

    final ForeignClient client;
    final Ledger ledger = new Ledger();
    private final boolean failsOver;
    private final List<LedgerClient> clients = new ArrayList<>();
    private final List<Connection> connections = new ArrayList<>();
    private @Nullable MessageConsumer deadLetters;
    private int nextId;
    private int interruptions;
    private boolean faulting;

    /** Listeners no longer fail. */
    volatile boolean finishing;

    LedgerDriver(History history, ForeignClient client, boolean failsOver) {
        super(history, client, optionsOf(history, client, failsOver));
        this.client = client;
        this.failsOver = failsOver;
    }

    private static Options optionsOf(History history, ForeignClient client, boolean failsOver) {
        Options drawn = Options.draw(history.seed(), client.optionGroups());
        return failsOver ? drawn.withFailover() : drawn;
    }

    @Override
    Run with(History other) {
        return new LedgerDriver(other, client, failsOver);
    }

    @Override
    void run(Runnable atFault) {
        try {
            trace.add("destinations: " + names.prefix());
            // A restart loses the asynchronous sends that are not confirmed, and only a commit tells which.
            boolean transacted =
                    history.producers().get(0) != Mode.AUTO || (failsOver && options.has(Effect.ASYNCHRONOUS_SEND));
            Session sending = openSession(transacted ? Session.SESSION_TRANSACTED : Session.AUTO_ACKNOWLEDGE);
            MessageProducer producer = sending.createProducer(null);
            for (History.Client each : history.clients()) {
                clients.add(new LedgerClient(this, "c" + clients.size(), each));
                clients.get(clients.size() - 1).open(); // durable subscriptions exist from the start
            }
            for (Step step : history.steps()) {
                if (step.action() == Action.FAULT) {
                    atFault.run();
                } else if (!hasFailed()) {
                    trace.add(step.toString());
                    perform(step, sending, producer);
                }
            }
            finish();
        } catch (JMSException | RuntimeException | Violation e) {
            fail(e);
        }
        for (Connection connection : connections) {
            try {
                connection.close();
            } catch (JMSException e) {
                tolerate(e);
            }
        }
    }

    private Session openSession(int mode) throws JMSException {
        while (true) {
            try {
                return connect(options, null).createSession(mode == Session.SESSION_TRANSACTED, mode);
            } catch (JMSException e) {
                requireInterrupted(e);
            }
        }
    }

    @Override
    synchronized void onFault(boolean crash) {
        super.onFault(crash);
        faulting = true;
        ledger.stopping();
        if (crash) { // what was dispatched may then count as delivered (3.5.11)
            history.targets().forEach(target -> ledger.waiveCharges(target.get(0)));
        }
    }

    @Override
    synchronized void onFaultEnded() {
        faulting = false;
        super.onFaultEnded();
    }

    /** Makes a call that a fault must not overlap. Returns false without it during a fault. */
    synchronized boolean unlessFaulting(Poll poll, int timeoutMs) throws JMSException {
        return !faulting && poll.receive(timeoutMs);
    }

    private void perform(Step step, Session sending, MessageProducer producer) throws JMSException {
        LedgerClient actor = clients.get(step.actor());
        switch (step.action()) {
            case SEND -> send(step, sending, producer);
            case RECEIVE -> receive(actor, step.count());
            case COMMIT, ROLL_BACK -> actor.settleFromOutside(step.action() == Action.COMMIT);
            case OPEN -> actor.open();
            case CLOSE -> actor.closeConnection();
            case CLOSE_CONSUMERS -> actor.closeConsumers(step.seed() % 2 == 0);
            default -> throw new IllegalArgumentException(step + " is not a step of these histories");
        }
    }

    private void send(Step step, Session session, MessageProducer producer) throws JMSException {
        List<Sent> messages = Generator.messages(history, step, nextId);
        nextId += step.count();
        trace.add(messages.stream()
                .map(sent -> "#" + sent.id() + " " + sent.addresses().get(0) + "/" + sent.priority())
                .toList()
                .toString());
        try {
            for (Sent sent : messages) {
                boolean expires = history.seed() % 4 == 0 && sent.id() % 5 == 2;
                Message message = session.createTextMessage("#" + sent.id());
                message.setIntProperty("id", sent.id());
                message.setStringProperty("run", names.prefix());
                ledger.sending(sent.id(), sent.addresses().get(0), expires);
                producer.send(
                        names.target(session, sent.addresses()),
                        message,
                        DeliveryMode.PERSISTENT,
                        sent.priority(),
                        expires ? TIME_TO_LIVE_MS : 0);
                trace.touch();
            }
            if (session.getTransacted()) {
                session.commit();
            }
            messages.forEach(sent -> ledger.sent(sent.id()));
        } catch (JMSException e) {
            tolerate(e);
        }
    }

    private void receive(LedgerClient actor, int count) throws JMSException {
        for (int received = 0, waits = 0; received < count && waits < WAITS_MS.size(); ) {
            if (actor.receive(WAITS_MS.get(waits))) {
                received++;
                waits = 0;
            } else if (waits++ > 0 && !actor.mayGetUnseen()) {
                return;
            }
        }
    }

    /** The history's own consumers must get all that is unseen. A client with default options then gets all that is left. */
    private void finish() throws JMSException {
        finishing = true;
        trace.add("all consumers go on");
        for (LedgerClient each : clients) {
            each.open();
        }
        await("stuck", "arrive", ledger::unseen, timeoutMs -> {
            boolean received = false;
            for (LedgerClient each : clients) {
                received |= each.receive(received ? 0 : timeoutMs);
                if (isDisrupted() && trace.idleMs() > STALLED_MS) {
                    each.resumeIfStalled();
                }
            }
            return received;
        });
        for (LedgerClient each : clients) {
            each.closeConnection();
        }
        trace.add("final drain");
        for (int number = 0; number < clients.size() && !hasFailed(); number++) {
            for (Source source : history.clients().get(number).sources()) {
                if (!ledger.unsettled(source.name()).isEmpty()) {
                    drain(source, clients.get(number).clientId);
                }
            }
        }
    }

    private void drain(Source source, @Nullable String clientId) throws JMSException {
        Connection connection = connect(plain(), clientId);
        MessageConsumer consumer = names.consumer(connection.createSession(), source, Selector.NONE, 0);
        Function<String, List<Integer>> due =
                address -> address.equals(source.name()) ? ledger.unsettled(address) : List.of();
        await("lost", "come back", due, timeoutMs -> {
            Message message = consumer.receive(Math.max(1, timeoutMs));
            if (message != null) {
                ledger.acknowledging(List.of(judge("the last consumer", message)));
            }
            return message != null;
        });
        connection.close();
    }

    private void await(String rule, String verb, Function<String, List<Integer>> due, Poll poll) throws JMSException {
        for (int idle = 0; !hasFailed(); ) {
            List<Integer> missing = history.targets().stream()
                    .flatMap(target -> due.apply(target.get(0)).stream())
                    .toList();
            if (missing.isEmpty()) {
                return;
            } else if (trace.idleMs() > TIMEOUT_MS) {
                throw new Violation(rule, missing + " did not " + verb + " within " + TIMEOUT_MS + " ms");
            }
            idle = poll.receive(Math.min(idle, LATE_MS)) ? 0 : 2 * idle + 1;
            if (idle > LATE_MS) {
                idle = LATE_MS;
                readDeadLetters();
            }
        }
    }

    private void readDeadLetters() throws JMSException {
        if (deadLetters == null) {
            Session session = connect(plain(), null).createSession();
            deadLetters = session.createConsumer(
                    session.createQueue(provider.deadLetterQueue()), "run = '" + names.prefix() + "'");
        }
        boolean hasCause = options.has(Effect.LIMITED_DELIVERIES) || isDisrupted();
        for (Message dead = deadLetters.receive(LATE_MS); dead != null; dead = deadLetters.receiveNoWait()) {
            trace.add("dead letter #" + dead.getIntProperty("id") + " "
                    + dead.getStringProperty("dlqDeliveryFailureCause"));
            ledger.deadLetter(dead.getIntProperty("id"), hasCause);
        }
    }

    /** Reports a delivery, and returns the message's number. */
    int judge(String receiver, Message message) throws JMSException {
        int id = message.getIntProperty("id");
        int count = message.getIntProperty("JMSXDeliveryCount");
        trace.delivered(receiver, id, count);
        ledger.delivered(id, count);
        return id;
    }

    private Options plain() {
        return failsOver ? Options.NONE.withFailover() : Options.NONE;
    }

    Connection connect(Options with, @Nullable String clientId) throws JMSException {
        Connection connection = client.connect(with);
        connections.add(connection);
        try {
            if (clientId != null) {
                connection.setClientID(clientId);
            }
            connection.start();
        } catch (JMSException e) {
            connection.close();
            throw e;
        }
        return connection;
    }

    /** Throws the exception unless a failover explains it. */
    void requireInterrupted(JMSException cause) throws JMSException {
        if (!isDisrupted()
                || !provider.deviations().contains(Deviation.FAILOVER_FAILS_CALLS)
                || ++interruptions > MAX_INTERRUPTIONS) {
            throw cause;
        }
        trace.add("the call fails, and is repeated: " + cause);
    }

    /** A restart may fail a send, an acknowledgment or a commit, whose outcome is then unknown. */
    void tolerate(JMSException cause) {
        if (isDisrupted()) {
            trace.add("the call fails: " + cause);
        } else {
            fail(cause);
        }
    }
}
