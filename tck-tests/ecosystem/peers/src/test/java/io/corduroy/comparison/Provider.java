package io.corduroy.comparison;

import io.corduroy.features.Broker;
import io.corduroy.harness.Await;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import jakarta.jms.XAConnectionFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/** One broker and its client, on which calls run one at a time. */
final class Provider implements AutoCloseable {
    final ConnectionFactory factory;
    final XAConnectionFactory xaFactory;
    final Connection sharedConnection;
    final JMSContext sharedContext;

    /** Creates messages and destinations, and sends what a call needs. */
    final Session session;

    final MessageProducer producer;
    final ExecutorService threads = Executors.newCachedThreadPool();
    private final Queue echoQueue;
    private final MessageConsumer echoes;
    private int callCount;

    Provider(
            Broker broker,
            Function<String, ConnectionFactory> factories,
            Function<String, XAConnectionFactory> xaFactories)
            throws JMSException {
        String url = "tcp://127.0.0.1:" + broker.port();
        factory = factories.apply(url);
        xaFactory = xaFactories.apply(url);
        sharedConnection = factory.createConnection();
        sharedConnection.setClientID("fresh0");
        sharedConnection.start();
        sharedContext = factory.createContext();
        sharedContext.setClientID("fresh00");
        session = sharedConnection.createSession();
        producer = session.createProducer(null);
        echoQueue = session.createQueue("fresh0");
        echoes = session.createConsumer(echoQueue);
        SelectorCalls.fill(session);
    }

    /** Sends a message and returns it as received. */
    Message echo(Message message) throws JMSException {
        producer.send(echoQueue, message);
        return Objects.requireNonNull(echoes.receive(Await.LIMIT_MS), "a message was lost");
    }

    /** Starts to collect the outcomes of calls. One that may block counts as blocked after {@code waitMs}. */
    Future<List<String>> start(List<Call> calls, long waitMs) {
        return threads.submit(() -> {
            List<String> outcomes = new ArrayList<>();
            for (Call call : calls) {
                outcomes.add(run(call, waitMs));
            }
            return outcomes;
        });
    }

    private String run(Call call, long waitMs) throws InterruptedException {
        Fixture fixture = new Fixture(this, "fresh" + ++callCount, call.ownConnection(), waitMs);
        Future<String> outcome = threads.submit(() -> {
            try (fixture) {
                return Outcomes.of(() -> call.action().in(fixture));
            }
        });
        try {
            return outcome.get(Await.LIMIT_MS, TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new AssertionError(
                    call.name() + " has no outcome on " + factory.getClass().getName(), e);
        }
    }

    @Override
    public void close() throws JMSException {
        threads.shutdownNow();
        sharedContext.close();
        sharedConnection.close();
    }
}
