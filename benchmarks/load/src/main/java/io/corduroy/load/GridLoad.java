package io.corduroy.load;

import io.corduroy.load.BenchCallbacks.Request;
import io.corduroy.load.GridCell.Activity;
import io.corduroy.load.GridCell.Depth;
import io.corduroy.load.GridCell.Event;
import io.corduroy.load.GridCell.Kind;
import io.corduroy.load.GridCell.Senders;
import io.corduroy.load.GridCell.Sends;
import jakarta.jms.BytesMessage;
import jakarta.jms.CompletionListener;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;

/**
 * Runs a {@link GridCell} on a new destination. The measurement lasts from the first send to the last acknowledgment, without the
 * start of a restarted server. The result counts sent messages.
 */
final class GridLoad implements CompletionListener {
    private static final byte[] BODY = new byte[200];
    private static final int SENDERS = 4;
    private static final int CONSUMING_SESSIONS = 30;
    private static final int STALL_MS = 120_000;

    private final ConnectionFactory factory;
    private final BenchCallbacks bench;
    private final boolean peer;
    private final GridCell cell;
    private final String name = "grid" + StandingLoad.LAST_NAME.incrementAndGet();
    private final int messages;
    private final AtomicIntegerArray arrivals;
    private final AtomicLong received = new AtomicLong();
    private final AtomicReference<Exception> failure = new AtomicReference<>();

    private interface Phase {
        void run(Connection connection) throws Exception;
    }

    GridLoad(ConnectionFactory factory, Workload workload, BenchCallbacks bench) {
        this.factory = factory;
        this.bench = bench;
        peer = workload.peer();
        cell = peer ? GridCell.named(workload.cell()).forPeer() : GridCell.named(workload.cell());
        messages = cell.messages(workload.messages());
        arrivals = new AtomicIntegerArray(messages);
    }

    Result run() throws Exception {
        if (!peer) {
            create();
        }
        connected(connection -> subscriptions(connection, true));
        long startNs = System.nanoTime();
        bench.ask(Request.BEGIN);
        if (cell.backlog() != Depth.NO_BACKLOG) {
            connected(this::send);
        }
        if (cell.event() == Event.RESTART) {
            bench.ask(Request.END);
            bench.ask(Request.RESTART_SERVER);
            bench.ask(Request.BEGIN);
        }
        connected(this::drain);
        bench.ask(Request.END);
        double seconds = (System.nanoTime() - startNs) / 1e9;
        if (peer) {
            connected(connection -> subscriptions(connection, false));
        } else {
            for (String kind : kinds()) {
                bench.administer(kind + "/delete", "\"name\": \"" + name + "\", \"force\": true");
            }
        }
        long lost = 0;
        long duplicates = 0;
        for (int message = 0; message < messages; message++) {
            lost += Math.max(0, cell.deliveriesOf(message) - arrivals.get(message));
            duplicates += Math.max(0, arrivals.get(message) - cell.deliveriesOf(message));
        }
        return new Result(messages, seconds, lost, duplicates, 0, new Histogram(3));
    }

    private List<String> kinds() {
        return cell.kind() == Kind.BOUND_TOPIC
                ? List.of("queue", "topic")
                : List.of(cell.kind() == Kind.TOPIC ? "topic" : "queue");
    }

    private void create() throws IOException {
        String limits = switch (cell.limits()) {
            case NO_LIMIT -> "";
            case MAX_BYTES -> ", \"max-bytes\": \"1000000000000\"";
            case SUBSCRIPTION_LIMITS -> ", \"subscription-limits\": \"durable=100000000:reject\"";
        };
        String partitions = cell.kind() == Kind.PARTITIONED_QUEUE ? ", \"partitions\": 4" : "";
        for (String kind : kinds()) {
            bench.administer(kind + "/create", "\"name\": \"" + name + "\"" + limits + partitions);
        }
        if (cell.kind() == Kind.BOUND_TOPIC) {
            bench.administer("topic/bind", "\"topic\": \"" + name + "\", \"queue\": \"" + name + "\"");
        }
    }

    private void connected(Phase phase) throws Exception {
        try (Connection connection = factory.createConnection()) {
            connection.setClientID(name);
            connection.setExceptionListener(failure::set);
            phase.run(connection);
        }
        requireNoFailure();
    }

    /** Creates or deletes the subscriptions of a topic. */
    private void subscriptions(Connection connection, boolean create) throws JMSException {
        Session session = connection.createSession();
        for (int number = 0; cell.kind() == Kind.TOPIC && number < cell.consumers(); number++) {
            if (create) {
                open(session, number).close();
            } else {
                session.unsubscribe("s" + number);
            }
        }
    }

    private void requireNoFailure() throws ExecutionException {
        Exception why = failure.get();
        if (why != null) {
            throw new ExecutionException(why);
        }
    }

    private Destination sourceOf(Session session) throws JMSException {
        return cell.kind() == Kind.TOPIC ? session.createTopic(name) : session.createQueue(name);
    }

    private MessageConsumer open(Session session, int number) throws JMSException {
        String selector = cell.selectorOf(number).isEmpty() ? null : cell.selectorOf(number);
        return cell.kind() == Kind.TOPIC
                ? session.createDurableSubscriber(session.createTopic(name), "s" + number, selector, false)
                : session.createConsumer(sourceOf(session), selector);
    }

    private void drain(Connection connection) throws JMSException, InterruptedException, ExecutionException {
        long expected =
                IntStream.range(0, messages).mapToLong(cell::deliveriesOf).sum();
        int first = cell.event() == Event.JOIN && cell.online() > 2 ? cell.online() - 1 : cell.online();
        List<Session> sessions = new ArrayList<>();
        for (int number = 0; number < first; number++) {
            if (number < CONSUMING_SESSIONS) {
                sessions.add(connection.createSession(Session.DUPS_OK_ACKNOWLEDGE));
            }
            open(sessions.get(number % CONSUMING_SESSIONS), number).setMessageListener(this::onMessage);
        }
        if (cell.activity() == Activity.ONE_IDLE) {
            Session idle = connection.createSession();
            idle.createConsumer(sourceOf(idle), "device = 'nobody'").setMessageListener(this::onMessage);
        }
        connection.start();
        ExecutorService joiner = Executors.newSingleThreadExecutor();
        try {
            Future<?> joined = joiner.submit(() -> {
                if (first < cell.online()) {
                    awaitReceived(expected / 10);
                    open(connection.createSession(Session.DUPS_OK_ACKNOWLEDGE), first)
                            .setMessageListener(this::onMessage);
                }
                return null;
            });
            if (cell.backlog() == Depth.NO_BACKLOG) {
                send(connection);
            }
            joined.get();
        } finally {
            joiner.shutdownNow();
        }
        awaitReceived(expected);
    }

    private void onMessage(Message message) {
        try {
            arrivals.incrementAndGet(message.getIntProperty("number"));
            received.incrementAndGet();
        } catch (JMSException e) {
            failure.set(e);
        }
    }

    /** Waits until this many messages have arrived or the delivery stalls. */
    private void awaitReceived(long count) throws InterruptedException, ExecutionException {
        for (long seen = 0, stalledMs = 0; received.get() < count && stalledMs < STALL_MS; stalledMs += 10) {
            requireNoFailure();
            if (received.get() > seen) {
                seen = received.get();
                stalledMs = 0;
            }
            Thread.sleep(10);
        }
    }

    private void send(Connection shared) throws InterruptedException, ExecutionException {
        ExecutorService threads = Executors.newFixedThreadPool(SENDERS);
        try {
            for (Future<Void> sender : threads.invokeAll(IntStream.range(0, SENDERS)
                    .<Callable<Void>>mapToObj(number -> () -> send(shared, number))
                    .toList())) {
                sender.get();
            }
        } finally {
            threads.shutdownNow();
        }
    }

    private Void send(Connection shared, int sender) throws JMSException {
        int perCommit = cell.sends() == Sends.SMALL_COMMITS ? 5 : cell.sends() == Sends.LARGE_COMMITS ? 500 : 0;
        try (Connection own = cell.senders() == Senders.OWN_CONNECTIONS ? factory.createConnection() : null;
                Session session = (own == null ? shared : own)
                        .createSession(perCommit > 0 ? Session.SESSION_TRANSACTED : Session.AUTO_ACKNOWLEDGE)) {
            MessageProducer producer = session.createProducer(
                    cell.kind() == Kind.BOUND_TOPIC ? session.createTopic(name) : sourceOf(session));
            producer.setDeliveryDelay(cell.sends() == Sends.DELAYED ? 100 : 0);
            for (int number = sender; number < messages; number += SENDERS) {
                BytesMessage message = session.createBytesMessage();
                message.writeBytes(BODY);
                message.setIntProperty("number", number);
                message.setStringProperty("device", "d" + cell.addresseeOf(number) + ".");
                if (cell.groups() > 0) {
                    message.setStringProperty("JMSXGroupID", "g" + number % cell.groups());
                }
                if (perCommit > 0 || cell.sends() == Sends.BLOCKING) {
                    producer.send(message);
                } else {
                    producer.send(message, this);
                }
                if (perCommit > 0 && ((number / SENDERS + 1) % perCommit == 0 || number + SENDERS >= messages)) {
                    session.commit();
                }
            }
        }
        return null;
    }

    @Override
    public void onCompletion(Message message) {}

    @Override
    public void onException(Message message, Exception why) {
        failure.set(why);
    }
}
