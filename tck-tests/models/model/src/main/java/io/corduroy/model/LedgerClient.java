package io.corduroy.model;

import io.corduroy.model.History.Kind;
import io.corduroy.model.History.Mode;
import io.corduroy.model.History.Selector;
import io.corduroy.model.History.Source;
import io.corduroy.model.Options.Effect;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import javax.transaction.xa.XAException;
import org.jspecify.annotations.Nullable;

/** A consuming connection of a {@link LedgerDriver}. Its session has a consumer on each source. */
final class LedgerClient {
    private record Held(int id, Message message) {}

    /** @param batch the dispatch order of what it has delivered since its last acknowledgment */
    private record Consumer(Source source, MessageConsumer jms, TreeSet<Long> batch) {}

    final @Nullable String clientId;
    private final LedgerDriver driver;
    private final Ledger ledger;
    private final String name;
    private final Mode mode;
    private final List<Source> sources;
    private final boolean listens;
    private final SplittableRandom script;
    private final List<Consumer> consumers = new ArrayList<>();
    private final Set<MessageConsumer> asked = new HashSet<>();
    private final List<Held> held = new CopyOnWriteArrayList<>();
    private @Nullable Connection connection;
    private @Nullable Work work;
    private int turn;

    private volatile boolean mayHavePrefetchDropped;
    private volatile boolean mayHavePrefetchReleased;

    LedgerClient(LedgerDriver driver, String name, History.Client client) {
        this.driver = driver;
        this.name = name;
        ledger = driver.ledger;
        mode = client.mode();
        sources = client.sources();
        // After a failover, a commit or an acknowledgment rolls back by itself.
        boolean blocks = sources.size() > 1
                && !mode.isAutomatic()
                && driver.options.has(Effect.FAILOVER)
                && deviates(Deviation.ROLLBACK_BLOCKS_SESSION);
        listens = client.listens()
                && !blocks
                && !driver.options.has(Effect.NO_LISTENERS)
                && !driver.options.has(Effect.PULLS)
                && (sources.size() == 1 || driver.client.serializesListeners());
        script = new SplittableRandom(driver.history.seed() + name.hashCode());
        boolean named = sources.stream().anyMatch(source -> source.kind() == Kind.DURABLE);
        clientId = named ? driver.names.prefix() + "-" + name : null;
        if (driver.options.has(Effect.PRIORITIES)
                && (mode == Mode.CLIENT || mode == Mode.INDIVIDUAL)
                && deviates(Deviation.CLOSE_CHARGES_PASSED)) {
            sources.forEach(source -> ledger.waiveCharges(source.name()));
        }
        if (driver.options.has(Effect.FAILOVER)
                && driver.options.query().contains("checkForDuplicates=false")
                && deviates(Deviation.UNCHECKED_COPY_REPEATS)) {
            ledger.waiveCopies();
        }
    }

    /** Opens what is not open. */
    void open() throws JMSException {
        while (true) {
            try {
                tryToOpen();
                return;
            } catch (JMSException e) {
                driver.requireInterrupted(e);
                closeConnection();
            }
        }
    }

    private void tryToOpen() throws JMSException {
        if (!consumers.isEmpty()) {
            return;
        }
        mayHavePrefetchDropped = false;
        mayHavePrefetchReleased = false;
        connection = connection == null ? driver.connect(driver.options, clientId) : connection;
        work = work == null ? new Work(connection, mode, driver.provider.individualMode(driver.history)) : work;
        if (listens) {
            connection.stop(); // 6.2.5: a running listener's session belongs to its thread
        }
        for (Source source : sources) {
            Consumer consumer = new Consumer(
                    source, driver.names.consumer(work.session, source, Selector.NONE, 0), new TreeSet<>());
            consumers.add(consumer);
            if (listens) {
                consumer.jms().setMessageListener(message -> onMessage(consumer, message));
            }
        }
        connection.start();
    }

    /** Closes the consumers or their session. The clients disagree on what only the former does to unacknowledged messages. */
    void closeConsumers(boolean withSession) throws JMSException {
        Work open = work;
        if (open == null || consumers.isEmpty()) {
            return;
        }
        if (listens && !stop(open.connection)) {
            closeConnection();
            return;
        }
        boolean forgetsClose = mode == Mode.TRANSACTED && driver.isDisrupted() && transactsIndividually();
        try {
            if (withSession || forgetsClose || mode == Mode.CLIENT || mode == Mode.INDIVIDUAL) {
                work = null;
                open.session.close();
            } else {
                for (Consumer consumer : consumers) {
                    consumer.jms().close();
                }
                if (mode == Mode.TRANSACTED) {
                    settle(script.nextBoolean());
                }
                open.connection.createSession().close(); // a deferred close does not wait for the broker
            }
        } catch (JMSException e) {
            driver.tolerate(e);
        }
        consumers.clear();
        held.clear();
    }

    private boolean stop(Connection running) {
        try {
            running.stop();
            return true;
        } catch (JMSException e) {
            driver.tolerate(e);
            return false;
        }
    }

    void closeConnection() {
        try {
            if (connection != null && listens) {
                stop(connection);
            }
            if (connection != null) {
                connection.close();
            }
        } catch (JMSException e) {
            driver.tolerate(e);
        }
        connection = null;
        work = null;
        consumers.clear();
        held.clear();
    }

    boolean mayGetUnseen() {
        return !listens
                && consumers.stream()
                        .anyMatch(each -> !ledger.unseen(each.source().name()).isEmpty());
    }

    /** Asks each consumer in turn until one has a message, and returns whether one had. */
    boolean receive(int timeoutMs) {
        try {
            for (int tries = listens ? 0 : consumers.size(); tries > 0; tries--) {
                turn = (turn + 1) % consumers.size();
                Consumer consumer = consumers.get(turn);
                boolean races = driver.options.has(Effect.PULLS)
                        && !asked.contains(consumer.jms())
                        && deviates(Deviation.FIRST_PULL_RACES_FAILOVER);
                if (races
                        ? driver.unlessFaulting(ms -> receive(consumer, ms), timeoutMs)
                        : receive(consumer, timeoutMs)) {
                    return true;
                }
            }
        } catch (JMSException e) {
            driver.tolerate(e);
        }
        return false;
    }

    private boolean receive(Consumer consumer, int timeoutMs) throws JMSException {
        asked.add(consumer.jms());
        Message message = timeoutMs == 0
                ? consumer.jms().receiveNoWait()
                : consumer.jms().receive(Math.max(1, timeoutMs / consumers.size()));
        if (message != null) {
            take(consumer, message);
            if (mode.isAutomatic() || (driver.finishing && script.nextInt(3) == 0)) {
                settle(true);
            }
        }
        return message != null;
    }

    private void take(Consumer consumer, Message message) throws JMSException {
        held.add(new Held(driver.judge(name, message), message));
        Objects.requireNonNull(work).received(message);
        boolean inBatches = mode == Mode.CLIENT
                || (mode == Mode.DUPS_OK && !consumer.source().kind().isQueue())
                || (mode == Mode.AUTO && driver.options.has(Effect.LAZY_ACKNOWLEDGMENT));
        boolean reorders = driver.options.has(Effect.PRIORITIES) || driver.options.has(Effect.LATE_REDELIVERY);
        if (inBatches && reorders && deviates(Deviation.RANGE_FITS_BY_CHANCE)) {
            // Each message outside the range of its batch can stand for one inside it.
            long order = driver.client.dispatchOrder(message);
            int later = consumer.batch().tailSet(order, false).size();
            ledger.waiveLosses(consumer.source().name(), later);
            consumer.batch().add(order);
        }
    }

    void resumeIfStalled() throws JMSException {
        if (mayHavePrefetchDropped) {
            closeConsumers(true);
            open();
        }
        Work open = work;
        if (open != null
                && !held.isEmpty()
                && driver.options.has(Effect.SMALL_PREFETCH)
                && deviates(Deviation.RECOVER_HIDES_DELIVERIES)) {
            open.connection.stop();
            settle(true);
            open.connection.start();
        }
    }

    void settleFromOutside(boolean commit) {
        if (!listens && !mode.isAutomatic() && work != null) {
            settle(commit);
        }
    }

    private void settle(boolean commit) {
        Work open = Objects.requireNonNull(work);
        List<Held> settled = commit && mode == Mode.INDIVIDUAL
                ? held.stream().filter(any -> script.nextInt(4) > 0).toList()
                : List.copyOf(held);
        List<Integer> ids = settled.stream().map(Held::id).toList();
        held.removeIf(settled::contains);
        if (!mode.isAutomatic()) {
            driver.trace.add(name + (commit ? " acknowledges " : " returns ") + ids);
            consumers.forEach(each -> each.batch().clear());
        }
        try {
            if (!commit) {
                if (mode == Mode.TRANSACTED && driver.isDisrupted() && transactsIndividually()) {
                    ledger.acknowledging(ids);
                }
                mayHavePrefetchDropped |= !ids.isEmpty() && splitsPrefetch();
                if (mode != Mode.TRANSACTED) {
                    waiveChargesOfRecovery();
                }
                open.rollBack();
                return;
            }
            ledger.acknowledging(ids);
            for (Held each : mode == Mode.INDIVIDUAL ? settled : List.<Held>of()) {
                each.message().acknowledge();
            }
            open.commit();
            if (mode == Mode.TRANSACTED && !mayHavePrefetchReleased) {
                ledger.committed(ids);
            }
        } catch (JMSException e) {
            mayHavePrefetchReleased |= splitsPrefetch();
            driver.tolerate(e);
        } catch (XAException e) {
            throw new IllegalStateException("these histories have no XA", e);
        }
    }

    private void waiveChargesOfRecovery() {
        if (deviates(Deviation.RECOVER_COUNTS_PREFETCH)) {
            sources.forEach(source -> ledger.waiveCharges(source.name()));
        }
    }

    private boolean splitsPrefetch() {
        return mode == Mode.TRANSACTED && driver.isDisrupted() && deviates(Deviation.FAILOVER_SPLITS_PREFETCH);
    }

    private boolean transactsIndividually() {
        return deviates(Deviation.FAILOVER_ROLLBACK_CONSUMES)
                && Stream.of(Effect.TRANSACTED_INDIVIDUALLY, Effect.PRIORITIES, Effect.LATE_REDELIVERY)
                        .anyMatch(driver.options::has);
    }

    private void onMessage(Consumer consumer, Message message) {
        boolean fails = !driver.finishing
                && script.nextInt(6) == 0
                && !driver.stallsAfterRecovery(mode)
                && !(sources.size() > 1 && deviates(Deviation.ROLLBACK_BLOCKS_SESSION));
        if (fails
                && driver.options.has(Effect.FAILOVER)
                && driver.options.has(Effect.TIMING)
                && !driver.options.has(Effect.LATE_REDELIVERY)
                && deviates(Deviation.DELAY_BURIES_PREFETCH)) {
            sources.forEach(source -> ledger.waiveBurials(source.name()));
        }
        try {
            take(consumer, message);
            if (fails && mode.isAutomatic()) {
                driver.trace.add(name + " throws");
                if (driver.history.traits().contains(History.Trait.PRIORITIES)) {
                    waiveChargesOfRecovery();
                }
                if (driver.options.query().contains("ScheduledAckInterval")
                        && deviates(Deviation.TIMER_ACKNOWLEDGES_CURRENT)) {
                    ledger.acknowledging(held.stream().map(Held::id).toList());
                }
                held.clear();
            } else if (fails || mode.isAutomatic() || script.nextInt(3) == 0) {
                settle(!fails);
            }
        } catch (JMSException | RuntimeException | Violation e) {
            driver.fail(e);
        }
        if (fails && mode.isAutomatic()) {
            throw new Receiver.ListenerFailure();
        }
    }

    private boolean deviates(Deviation deviation) {
        return driver.provider.deviations().contains(deviation);
    }
}
