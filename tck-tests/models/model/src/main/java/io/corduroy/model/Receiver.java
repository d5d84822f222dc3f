package io.corduroy.model;

import io.corduroy.model.History.Client;
import io.corduroy.model.History.Kind;
import io.corduroy.model.History.Mode;
import io.corduroy.model.History.Source;
import jakarta.jms.BytesMessage;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.XAConnection;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import javax.transaction.xa.XAException;

/** A consuming connection, from its creation to its close. It reports each call and each delivery to the model. */
final class Receiver {
    /** What a listener throws on purpose. */
    static final class ListenerFailure extends RuntimeException {
        ListenerFailure() {
            super("a listener fails on purpose", null, false, false);
        }
    }

    /** A message that individual acknowledgment has not settled. */
    private record Held(Model.Consumer consumer, int id, Message message) {}

    /** In this mode, an exception in a listener returns only what its own consumer has received. */
    private static final int CLASSIC_INDIVIDUAL = 4;

    final Model.Session session;
    final Disconnection disconnection;
    private final Driver driver;
    private final Model model;
    private final Client client;
    private final Work work;
    private final SplittableRandom script;
    private final List<MessageConsumer> consumers = new ArrayList<>();
    private final List<Model.Consumer> modelled = new ArrayList<>();
    private final Queue<Held> held = new ConcurrentLinkedQueue<>();
    private boolean started;
    private int heard;
    private int turn;

    /** Held from a listener's decision to fail until its rollback is known to be over. */
    private final Semaphore failing = new Semaphore(1);

    private boolean thrown;

    Receiver(Driver driver, String name, Client client, long seed) throws JMSException, InterruptedException {
        this.driver = driver;
        this.client = client;
        model = driver.model;
        script = new SplittableRandom(seed);
        session = model.connect(name);
        session.uncounted = client.mode() == Mode.INDIVIDUAL && driver.deviates(Deviation.INDIVIDUAL_UNCOUNTED);
        session.mayChargeUnseen = (client.mode() == Mode.CLIENT || client.mode() == Mode.INDIVIDUAL)
                && driver.deviates(Deviation.RECOVER_COUNTS_PREFETCH);
        session.recoversLocally = client.mode() != Mode.TRANSACTED && driver.deviates(Deviation.RECOVERS_LOCALLY);
        boolean named = client.sources().stream().anyMatch(source -> source.kind() == Kind.DURABLE);
        String clientId = named ? driver.names.prefix() + "-" + name : null;
        work = new Work(
                driver.connect(client.mode(), clientId), client.mode(), driver.provider.individualMode(driver.history));
        session.acknowledgesAtOnce = client.mode().isAutomatic() && !client.listens();
        session.learnsOfGaps = driver.isDisrupted()
                && driver.provider.gapNotice().isPresent()
                && client.sources().stream()
                        .anyMatch(source -> source.kind() == Kind.NON_DURABLE || source.kind() == Kind.SHARED);
        disconnection = new Disconnection(driver, session, work.connection);
    }

    void open() throws JMSException, InterruptedException {
        if (!consumers.isEmpty()) {
            return;
        }
        boolean pause = started && client.listens(); // 6.2.5: a running listener's session belongs to its thread
        if (pause) {
            stop();
        }
        for (Source source : client.sources()) {
            Model.Consumer judged = model.open(session, source, client.selector());
            modelled.add(judged);
            long generation = driver.deviates(Deviation.SHARED_ENDS_LATE) ? judged.backlog.createdAt : 0;
            MessageConsumer consumer = driver.names.consumer(work.session, source, client.selector(), generation);
            consumers.add(consumer);
            if (client.listens()) {
                consumer.setMessageListener(message -> onMessage(judged, message));
            }
        }
        if (pause) {
            start();
        }
    }

    void start() throws JMSException, InterruptedException {
        boolean excluded = excludeFailures();
        model.start(session);
        work.connection.start();
        failing.release(excluded ? 1 : 0);
        started = true;
    }

    void stop() throws JMSException, InterruptedException {
        boolean excluded = excludeFailures();
        work.connection.stop();
        failing.release(excluded ? 1 : 0);
        model.stopped(session);
        started = false;
    }

    void close(boolean withConnection) throws JMSException, XAException, InterruptedException {
        if (withConnection && session.learnsOfGaps) {
            stop();
        }
        boolean excluded = excludeFailures();
        if (withConnection && client.mode() == Mode.XA) { // a branch outlives its connection
            settle(work.isPrepared());
        }
        if (withConnection) {
            disconnection.beforeClose();
        }
        model.closing(session, modelled, withConnection);
        if (withConnection) {
            disconnection.closeConnection();
        } else if (driver.deviates(Deviation.CLOSE_DEFERRED)) {
            closeAndSettle();
        } else if (client.mode() == Mode.INDIVIDUAL) {
            closeAndReturn();
        } else {
            for (MessageConsumer consumer : consumers) {
                consumer.close();
            }
        }
        model.closed(session, modelled);
        consumers.clear();
        modelled.clear();
        failing.release(excluded ? 1 : 0);
    }

    /** Closes a connection that the provider has ended, and recovers its branch as a transaction manager would. */
    void discard() throws JMSException, XAException, InterruptedException {
        disconnection.closeConnection();
        if (work.isInDoubt()) {
            try (Connection recovering = driver.connect(Mode.XA, null)) {
                work.rollBackThrough((XAConnection) recovering);
            }
        }
        model.closed(session, modelled);
        consumers.clear();
    }

    /** The client does not wait for the broker to end the consumers, so a round trip follows. */
    private void closeAndSettle() throws JMSException, XAException {
        for (MessageConsumer consumer : consumers) {
            consumer.close();
        }
        if (!client.mode().isAutomatic()) {
            // The client's recover fails on several closed consumers.
            boolean commit = script.nextBoolean() || (consumers.size() > 1 && client.mode() != Mode.TRANSACTED);
            do {
                settle(commit);
            } while (!held.isEmpty());
        }
        work.connection.createSession().close();
    }

    /** In individual mode, closing a consumer returns what it has received. Listeners pause, because they acknowledge. */
    private void closeAndReturn() throws JMSException {
        boolean pause = started && client.listens();
        if (pause) {
            work.connection.stop();
        }
        held.clear();
        model.rollBack(session, 0);
        for (MessageConsumer consumer : consumers) {
            consumer.close();
        }
        if (pause) {
            work.connection.start();
        }
    }

    /** The rollback after an exception is invisible if its message goes to a competitor, hence the timeout. */
    private boolean excludeFailures() throws InterruptedException {
        return driver.deviates(Deviation.ROLLBACK_RACES_STOP) && failing.tryAcquire(2, TimeUnit.SECONDS);
    }

    private boolean mayFail() {
        return !(driver.deviates(Deviation.ROLLBACK_BLOCKS_SESSION)
                        && client.sources().size() > 1)
                && !(driver.deviates(Deviation.DUPS_OK_DROPS_FAILED) && client.mode() == Mode.DUPS_OK)
                && !(driver.deviates(Deviation.RECOVER_COUNTS_PREFETCH)
                        && client.mode().isAutomatic()
                        && driver.mixesPriorities())
                && !driver.stallsAfterRecovery(client.mode())
                && failing.tryAcquire();
    }

    boolean receives() {
        return !client.listens() && !consumers.isEmpty();
    }

    boolean isStarted() {
        return started;
    }

    /** Asks each consumer in turn until one has a message, and returns whether one had. */
    boolean receive(long timeoutMs) throws JMSException, XAException {
        if (work.isPrepared()) {
            settle(true);
        }
        work.begin();
        for (int tries = consumers.size(); tries > 0; tries--) {
            turn = (turn + 1) % consumers.size();
            MessageConsumer consumer = consumers.get(turn);
            Message message = timeoutMs == 0 ? consumer.receiveNoWait() : consumer.receive(timeoutMs);
            if (message != null) {
                judge(modelled.get(turn), message);
                if (client.mode().isAutomatic()) {
                    model.acknowledge(session);
                }
                return true;
            }
        }
        return false;
    }

    void prepare() throws XAException {
        work.prepare();
    }

    /** Ends the unit of work, unless a running listener or the acknowledgment mode does that. */
    void settleFromOutside(boolean commit) throws JMSException, XAException {
        boolean starts =
                !commit && !started && client.mode() == Mode.TRANSACTED && driver.deviates(Deviation.ROLLBACK_STARTS);
        boolean stalls = !commit
                && driver.deviates(Deviation.STOPPED_ROLLBACK_STALLS)
                && driver.options.query().contains("consumerWindowSize=0");
        if (!client.mode().isAutomatic() && !(client.listens() && (started || starts || stalls))) {
            settle(commit);
            if (starts) {
                work.connection.start();
                work.connection.stop();
            }
        }
    }

    private void settle(boolean commit) throws JMSException, XAException {
        if (commit && client.mode() == Mode.INDIVIDUAL) {
            acknowledgeSome();
        } else if (commit) {
            model.acknowledge(session);
            work.commit();
            if (client.mode() == Mode.TRANSACTED) {
                model.committed(session);
            }
        } else {
            announceRollback();
            work.rollBack();
        }
    }

    private void acknowledgeSome() throws JMSException {
        List<Held> shuffled = new ArrayList<>(held);
        Collections.shuffle(shuffled, new Random(script.nextLong()));
        int kept = Math.min(script.nextInt(4), shuffled.size());
        held.clear();
        held.addAll(shuffled.subList(0, kept));
        for (Held each : shuffled.subList(kept, shuffled.size())) {
            model.acknowledge(each.consumer(), each.id());
            each.message().acknowledge();
            driver.trace.touch(); // the watchdog times one call, not thousands
        }
    }

    private void announceRollback() {
        held.clear();
        model.rollBack(session, System.currentTimeMillis());
    }

    private void onMessage(Model.Consumer consumer, Message message) {
        if (driver.hasFailed()) {
            return;
        }
        boolean automatic = client.mode().isAutomatic();
        failing.release(thrown ? 1 : 0);
        boolean fails = script.nextInt(heard++ < 20 ? 5 : 100) == 0 && mayFail();
        boolean throwing = fails && script.nextBoolean();
        boolean releases = throwing && driver.deviates(Deviation.EXCEPTION_RELEASES);
        boolean recoversOnReturn =
                fails && !releases && (automatic || (throwing && client.mode() == Mode.INDIVIDUAL)); // 8.7
        try {
            judge(consumer, message);
            if (throwing) {
                driver.trace.add(session.name + " throws");
                if (client.mode() == Mode.INDIVIDUAL
                        && driver.provider.individualMode(driver.history) == CLASSIC_INDIVIDUAL) {
                    held.removeIf(each -> each.consumer() == consumer);
                    model.rollBack(consumer, System.currentTimeMillis());
                } else if (releases && automatic) {
                    model.releaseUnseen(consumer);
                } else if (recoversOnReturn) {
                    announceRollback();
                }
            } else if (automatic && !fails) {
                model.acknowledge(session);
            } else if (fails || script.nextInt(heard < 20 ? 2 : 10) == 0) {
                driver.trace.add(session.name + (fails ? " rolls back" : " commits"));
                settle(!fails);
            }
        } catch (JMSException e) {
            driver.onCallFailed(this, e);
        } catch (XAException | RuntimeException | Violation e) {
            driver.fail(e);
        }
        thrown = recoversOnReturn;
        failing.release(fails && !recoversOnReturn ? 1 : 0);
        if (throwing) {
            throw new ListenerFailure();
        }
    }

    private void judge(Model.Consumer consumer, Message message) throws JMSException {
        int id = message.getIntProperty("id");
        int count = message.getIntProperty("JMSXDeliveryCount");
        driver.trace.delivered(consumer, id, count);
        long nowMs = System.currentTimeMillis();
        Sent sent;
        try {
            sent = model.deliver(consumer, id, message.getJMSRedelivered(), count, nowMs);
        } catch (Violation violation) { // a connection's messages can reach others before its client learns of its end
            if (consumer.backlog.source.kind() == Kind.NON_DURABLE || !driver.findDisconnections()) {
                throw violation;
            }
            sent = model.deliver(consumer, id, message.getJMSRedelivered(), count, nowMs);
        }
        work.received(message);
        if (client.mode() == Mode.INDIVIDUAL) {
            held.add(new Held(consumer, id, message));
        }
        BytesMessage bytes = (BytesMessage) message;
        bytes.reset();
        byte[] body = new byte[(int) bytes.getBodyLength()];
        bytes.readBytes(body);
        if (!Arrays.equals(body, Sender.body(sent)) || message.getJMSPriority() != sent.priority()) {
            throw new Violation("content", consumer + " got " + sent + " with another body or priority");
        }
    }
}
