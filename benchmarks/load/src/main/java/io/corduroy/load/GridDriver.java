package io.corduroy.load;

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
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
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

/**
 * The client process of the cost grid. Its arguments are a connection factory's class and a URL. Each line of its input has a
 * {@link Phase}, a cell's name, its size and the name of its destination.
 */
public final class GridDriver implements CompletionListener {
    /** The output after each phase. */
    public static final String DONE = "done";

    /** The parts of a cell's run, in order. */
    public enum Phase {
        SUBSCRIBE,
        FILL,
        DRAIN,
        UNSUBSCRIBE
    }

    private static final byte[] BODY = new byte[200];
    private static final int SENDERS = 4;
    private static final int CONSUMING_SESSIONS = 30;
    private static final int STALL_MS = 120_000;

    private final ConnectionFactory factory;
    private final GridCell cell;
    private final String name;
    private final int messages;
    private final AtomicIntegerArray arrivals;
    private final AtomicLong received = new AtomicLong();
    private final AtomicReference<Exception> failure = new AtomicReference<>();

    GridDriver(ConnectionFactory factory, GridCell cell, int size, String name) {
        this.factory = factory;
        this.cell = cell;
        this.name = name;
        messages = cell.messages(size);
        arrivals = new AtomicIntegerArray(messages);
    }

    /** Runs until its input ends or a phase fails. */
    public static void main(String[] args) throws Exception {
        Driver.exitOnFailure();
        ConnectionFactory factory =
                Driver.jms(Driver.provider(args[0], args[1])).factory();
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            String[] words = line.split(" ", -1);
            new GridDriver(factory, GridCell.named(words[1]), Integer.parseInt(words[2]), words[3])
                    .run(Phase.valueOf(words[0]));
            System.out.println(DONE);
        }
        System.exit(0);
    }

    void run(Phase phase) throws JMSException, InterruptedException, ExecutionException {
        try (Connection connection = factory.createConnection()) {
            connection.setClientID(name);
            connection.setExceptionListener(failure::set);
            if (phase == Phase.DRAIN) {
                drain(connection);
            } else if (phase == Phase.FILL && cell.backlog() != Depth.NO_BACKLOG) {
                send(connection);
            } else if (phase != Phase.FILL && cell.kind() == Kind.TOPIC) {
                Session session = connection.createSession();
                for (int number = 0; number < cell.consumers(); number++) {
                    if (phase == Phase.SUBSCRIBE) {
                        open(session, number).close();
                    } else {
                        session.unsubscribe("s" + number);
                    }
                }
            }
        }
        requireNoFailure();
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
        for (int message = 0; message < messages; message++) {
            if (arrivals.get(message) != cell.deliveriesOf(message)) {
                throw new IllegalStateException("message " + message + " arrived " + arrivals.get(message)
                        + " times instead of " + cell.deliveriesOf(message));
            }
        }
    }

    private void onMessage(Message message) {
        try {
            arrivals.incrementAndGet(message.getIntProperty("number"));
            received.incrementAndGet();
        } catch (JMSException e) {
            failure.set(e);
        }
    }

    private void awaitReceived(long count) throws InterruptedException, ExecutionException {
        for (long seen = 0, stalledMs = 0; received.get() < count; stalledMs += 10) {
            requireNoFailure();
            if (received.get() > seen) {
                seen = received.get();
                stalledMs = 0;
            } else if (stalledMs > STALL_MS) {
                throw new IllegalStateException(
                        "the delivery has stalled after " + seen + " of " + count + " messages");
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
