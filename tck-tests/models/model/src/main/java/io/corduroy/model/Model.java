package io.corduroy.model;

import io.corduroy.model.History.Kind;
import io.corduroy.model.History.Layout;
import io.corduroy.model.History.Selector;
import io.corduroy.model.History.Source;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Follows the calls of an application, and knows which subscription is owed which message. {@link Backlog} judges the
 * deliveries. Listeners run concurrently, so a call is reported before it is made if it allows deliveries, and after
 * it has returned if it forbids them.
 */
final class Model {
    /** A session with a connection of its own. */
    static final class Session {
        final String name;
        final long bit;
        /** Set where {@link Deviation#INDIVIDUAL_UNCOUNTED} applies. */
        boolean uncounted;

        /** Set where {@link Deviation#RECOVER_COUNTS_PREFETCH} applies. */
        boolean mayChargeUnseen;

        /** Set where {@link Deviation#RECOVERS_LOCALLY} applies. */
        boolean recoversLocally;

        /** Whether it has a non-durable subscription, and is disconnected if that may have missed messages. */
        boolean learnsOfGaps;

        /** Whether the client acknowledges a message before the application gets it. */
        boolean acknowledgesAtOnce;

        boolean disconnected;
        long acknowledgedAt;

        /** Earlier acknowledgments have reached the provider. */
        long confirmedAt;

        boolean running;
        boolean closing;
        long stoppedAt;

        private Session(String name, int number) {
            this.name = name;
            bit = 1L << number;
        }
    }

    static final class Consumer {
        final Session session;
        final Backlog backlog;
        final Selector selector;
        final long openedAt;
        boolean closing;
        boolean closesWithOthers;

        private Consumer(Session session, Backlog backlog, Selector selector, long openedAt) {
            this.session = session;
            this.backlog = backlog;
            this.selector = selector;
            this.openedAt = openedAt;
        }

        @Override
        public String toString() {
            return session.name + " on s" + backlog.source.number();
        }
    }

    /** A published message, and whether it may still be on its way to the topic. */
    private record Publication(Sent sent, long notBeforeMs, boolean inTransit) {}

    final History history;
    final boolean partitioned;
    final Set<Deviation> deviations;

    /** Set by a restart or failover, which may lose what is not persistent and durable. */
    boolean restarted;

    /** Set by a crash, after which a message may be counted as delivered although no application saw it. */
    boolean overcounts;

    private final int partitions;
    private final Map<Source, Backlog> backlogs = new LinkedHashMap<>();
    private final List<Publication> published = new ArrayList<>();
    private final BitSet delivered = new BitSet();
    private final LongSupplier elections;
    private long knownElections;
    private int sessions;
    private long clock;
    private long faultEndedAt;

    Model(History history, int partitions, Set<Deviation> deviations, LongSupplier elections) {
        this.elections = elections;
        this.knownElections = elections.getAsLong();
        this.history = history;
        this.partitions = partitions;
        this.deviations = deviations;
        partitioned = history.partitioned() && partitions > 1;
        overcounts = deviations.contains(Deviation.RECOVER_COUNTS_PREFETCH)
                && history.clients().stream()
                        .anyMatch(client ->
                                client.mode() == History.Mode.CLIENT || client.mode() == History.Mode.INDIVIDUAL);
        history.sources().stream().filter(s -> s.kind() == Kind.QUEUE).forEach(this::backlog);
    }

    /** A queue is owed its topic's messages from now on, also before its first consumer. */
    synchronized void onBound(Source queue) {
        backlog(queue);
    }

    /** Logical time: orders the events of the model. */
    long tick() {
        noticeElections();
        return ++clock;
    }

    /** Before a send, or before the commit of its transaction. */
    synchronized void send(Sent sent, long sentAtMs, boolean transacted) {
        boolean inTransit = !sent.persistent()
                || (partitions > 1 && (transacted || sent.addresses().size() > 1))
                || (sent.delayMs() > 0 && history.layout() == Layout.STREAM);
        long notBeforeMs = sent.delayMs() == 0 ? 0 : sentAtMs + sent.delayMs();
        published.add(new Publication(sent, notBeforeMs, inTransit));
        backlogs.values().forEach(backlog -> backlog.add(sent, notBeforeMs, true));
    }

    /** After a commit has failed with a rollback. */
    synchronized void withdraw(List<Sent> messages) {
        Set<Sent> withdrawn = Set.copyOf(messages);
        published.removeIf(publication -> withdrawn.contains(publication.sent()));
        for (Sent sent : messages) {
            if (delivered.get(sent.id())) {
                throw new Violation("atomicity", sent + " was delivered, but its transaction is rolled back");
            }
            backlogs.values().forEach(backlog -> backlog.withdraw(sent));
        }
    }

    synchronized Session connect(String name) {
        if (sessions == Long.SIZE) {
            throw new IllegalStateException("a history has at most " + Long.SIZE + " sessions");
        }
        return new Session(name, sessions++);
    }

    /** Before a consumer is created. */
    synchronized Consumer open(Session session, Source source, Selector selector) {
        Backlog backlog = backlog(source);
        Consumer consumer = new Consumer(session, backlog, source.kind().isQueue() ? selector : Selector.NONE, tick());
        backlog.open(consumer);
        return consumer;
    }

    private Backlog backlog(Source source) {
        return backlogs.computeIfAbsent(source, absent -> {
            Backlog backlog = new Backlog(this, source);
            boolean reader = source.kind() == Kind.READER;
            for (Publication earlier : published) {
                if (reader || earlier.inTransit()) { // 4.2.3: a subscription takes effect with some latency
                    backlog.add(earlier.sent(), earlier.notBeforeMs(), reader);
                }
            }
            return backlog;
        });
    }

    /** Before a connection is started. */
    synchronized void start(Session session) {
        session.running = true;
    }

    /** After a connection has stopped. */
    synchronized void stopped(Session session) {
        session.stoppedAt = session.running ? tick() : session.stoppedAt;
        session.running = false;
    }

    /** Called before consumers are closed, individually or with their session. */
    synchronized void closing(Session session, List<Consumer> consumers, boolean withSession) {
        session.closing |= withSession;
        for (Consumer consumer : consumers) {
            consumer.closing = true;
            consumer.closesWithOthers = consumers.size() > 1;
        }
    }

    /** After that call. */
    synchronized void closed(Session session, List<Consumer> consumers) {
        if (session.closing) {
            backlogs.values().forEach(backlog -> backlog.release(session, 0));
            session.running = false;
        }
        for (Consumer consumer : consumers) {
            Backlog backlog = consumer.backlog;
            if (backlog.close(consumer) && !backlog.source.kind().outlivesConsumers()) {
                backlogs.remove(backlog.source);
            }
        }
    }

    /** The provider has ended the connection. A leader change is the only excuse. */
    synchronized void disconnected(Session session) {
        noticeElections();
        if (!restarted || !session.learnsOfGaps) {
            throw new Violation("disconnected", session.name + " cannot have missed messages");
        }
        List<Consumer> consumers = new ArrayList<>();
        backlogs.values().forEach(backlog -> consumers.addAll(backlog.disconnect(session)));
        closing(session, consumers, true);
        session.disconnected = true;
    }

    synchronized long lastAcknowledgment(Session session) {
        return session.acknowledgedAt;
    }

    /** After a round trip. A listener's latest acknowledgment is reported before it is sent, so it stays in doubt. */
    synchronized void confirmBefore(Session session, long time) {
        session.confirmedAt = Math.max(session.confirmedAt, time);
    }

    /** After a commit has returned. */
    synchronized void committed(Session session) {
        confirmBefore(session, tick());
    }

    /** Judges a delivery, and returns the message as it was sent. */
    synchronized Sent deliver(Consumer consumer, int id, boolean redelivered, int count, long nowMs) {
        noticeElections();
        delivered.set(id);
        if (consumer.session.disconnected) { // from the client's buffer, while others may have it already
            return consumer.backlog.deliverLate(consumer, id);
        }
        return consumer.backlog.deliver(consumer, id, redelivered, count, nowMs);
    }

    /** Before a commit or an acknowledgment, also an automatic one. */
    synchronized void acknowledge(Session session) {
        session.acknowledgedAt = tick();
        backlogs.values().forEach(backlog -> backlog.acknowledge(session));
    }

    /** Before the individual acknowledgment of a message. */
    synchronized void acknowledge(Consumer consumer, int id) {
        consumer.session.acknowledgedAt = tick();
        consumer.backlog.acknowledge(consumer.session, id);
    }

    /** Before a rollback, a recovery, or an exception in a listener that acknowledges automatically. */
    synchronized void rollBack(Session session, long nowMs) {
        backlogs.values().forEach(backlog -> backlog.release(session, nowMs));
    }

    /** Before an exception in a listener that returns only the messages of its consumer. */
    synchronized void rollBack(Consumer consumer, long nowMs) {
        consumer.backlog.release(consumer, nowMs);
    }

    /** Before an exception in a listener, where {@link Deviation#EXCEPTION_RELEASES} applies. */
    synchronized void releaseUnseen(Consumer consumer) {
        consumer.backlog.releaseUnseen(consumer);
    }

    /** Before a broker is stopped or killed. */
    synchronized void fault(boolean crash) {
        restarted = true;
        overcounts |= crash;
        faultEndedAt = Long.MAX_VALUE;
    }

    /** After that broker has gone. */
    synchronized void faultEnded() {
        faultEndedAt = tick();
    }

    /** A new leader counts as a crash that has just ended. Called before anything is timed or judged. */
    private void noticeElections() {
        long count = elections.getAsLong();
        if (count != knownElections) {
            knownElections = count;
            restarted = true;
            overcounts = true;
            faultEndedAt = Math.max(faultEndedAt, tick());
        }
    }

    /** Whether a broker that has failed since may have known what happened at a logical time. */
    boolean precedesFault(long time) {
        return time < faultEndedAt;
    }

    /** Names a message that must arrive without a further step: at the given session, or else at any. */
    synchronized Optional<String> due(@Nullable Session session) {
        noticeElections();
        return backlogs.values().stream()
                .flatMap(backlog -> backlog.due(session).stream().map(sent -> sent + " of " + backlog.source))
                .findFirst();
    }
}
