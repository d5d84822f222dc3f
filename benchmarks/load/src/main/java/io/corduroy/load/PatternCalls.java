package io.corduroy.load;

import static io.corduroy.load.PatternPass.numberOf;
import static io.corduroy.load.PatternPass.receive;

import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSException;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import jakarta.jms.TemporaryQueue;
import jakarta.jms.XAConnection;
import jakarta.jms.XASession;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;

/** The JMS calls of each {@link CallPattern}, on a started connection and the queue with this name. */
record PatternCalls(Connection connection, PatternPass pass, String queue) {
    private static final int WORKERS = 4;
    private static final int GROUPS = 200;
    private static final int ROLLBACK_EVERY = 10;
    private static final int POLL_MS = 100;
    private static final int WORKERS_TIMEOUT_S = 120;

    void run(CallPattern pattern) throws Exception {
        switch (pattern) {
            case PRODUCER_PER_SEND -> producerPerSend();
            case SESSION_PER_SEND -> sessionPerSend();
            case CONNECTION_PER_SEND -> throw new IllegalArgumentException(pattern + " opens its own connections");
            case CONSUMER_PER_RECEIVE -> consumerPerReceive();
            case EMPTY_POLL -> emptyPoll();
            case TRANSACTED_FORWARD -> transactedForward();
            case XA_FORWARD -> xaForward();
            case CLIENT_ACKNOWLEDGE_EACH -> acknowledgeEach();
            case TEMPORARY_QUEUE_PER_REQUEST -> temporaryQueuePerRequest();
            case SELECTOR_PER_REQUEST -> selectorPerRequest();
            case WORKERS_WITH_GROUPS -> workers(GROUPS, false);
            case WORKERS_ROLLING_BACK -> workers(0, true);
        }
    }

    private Session session(int mode) throws JMSException {
        return connection.createSession(mode == Session.SESSION_TRANSACTED, mode);
    }

    private static void send(Session session, String queue, Message message) throws JMSException {
        try (MessageProducer producer = session.createProducer(session.createQueue(queue))) {
            producer.send(message);
        }
    }

    private MessageConsumer consumer(Session session) throws JMSException {
        return session.createConsumer(session.createQueue(queue));
    }

    private void producerPerSend() throws Exception {
        Session session = session(Session.AUTO_ACKNOWLEDGE);
        pass.repeat(number -> send(session, queue, pass.message(session, number)));
        pass.drain(List.of(queue));
    }

    private void sessionPerSend() throws Exception {
        pass.repeat(number -> {
            try (Session session = session(Session.SESSION_TRANSACTED)) {
                send(session, queue, pass.message(session, number));
                session.commit();
            }
        });
        pass.drain(List.of(queue));
    }

    static void connectionPerSend(ConnectionFactory factory, PatternPass pass) throws Exception {
        String queue = CallPattern.CONNECTION_PER_SEND.scenario();
        pass.repeat(number -> {
            try (Connection connection = factory.createConnection();
                    Session session = connection.createSession(false, Session.AUTO_ACKNOWLEDGE)) {
                send(session, queue, pass.message(session, number));
            }
        });
        pass.drain(List.of(queue));
    }

    private void consumerPerReceive() throws Exception {
        pass.fill(queue, 0);
        Session session = session(Session.SESSION_TRANSACTED);
        pass.repeat(number -> {
            try (MessageConsumer consumer = consumer(session)) {
                pass.onArrived(numberOf(receive(consumer)), number);
                session.commit();
            }
        });
    }

    private void emptyPoll() throws Exception {
        Session session = session(Session.AUTO_ACKNOWLEDGE);
        pass.repeat(number -> {
            try (MessageConsumer consumer = consumer(session)) {
                if (consumer.receiveNoWait() == null) {
                    pass.onArrived(number, number);
                }
            }
        });
    }

    private void transactedForward() throws Exception {
        pass.fill(queue, 0);
        Session session = session(Session.SESSION_TRANSACTED);
        MessageConsumer consumer = consumer(session);
        List<String> targets = List.of(queue + "-a", queue + "-b", queue + "-c", queue + "-d");
        List<MessageProducer> producers = new ArrayList<>();
        for (String target : targets) {
            producers.add(session.createProducer(session.createQueue(target)));
        }
        pass.repeat(number -> {
            producers.get(number % targets.size()).send(pass.message(session, numberOf(receive(consumer))));
            session.commit();
        });
        pass.drain(targets);
    }

    private void xaForward() throws Exception {
        pass.fill(queue, 0);
        XASession session = ((XAConnection) connection).createXASession();
        XAResource resource = session.getXAResource();
        MessageConsumer consumer = consumer(session);
        String target = queue + "-a";
        MessageProducer producer = session.createProducer(session.createQueue(target));
        String manager = UUID.randomUUID().toString();
        pass.repeat(number -> {
            Xid xid = new TextXid(manager + number);
            resource.start(xid, XAResource.TMNOFLAGS);
            producer.send(pass.message(session, numberOf(receive(consumer))));
            resource.end(xid, XAResource.TMSUCCESS);
            resource.prepare(xid);
            resource.commit(xid, false);
        });
        pass.drain(List.of(target));
    }

    private void acknowledgeEach() throws Exception {
        pass.fill(queue, 0);
        MessageConsumer consumer = consumer(session(Session.CLIENT_ACKNOWLEDGE));
        pass.repeat(number -> {
            Message message = receive(consumer);
            message.acknowledge();
            pass.onArrived(numberOf(message), number);
        });
    }

    private void temporaryQueuePerRequest() throws Exception {
        startResponder(DeliveryMode.NON_PERSISTENT); // the peers store nothing in a temporary queue
        Session session = session(Session.AUTO_ACKNOWLEDGE);
        MessageProducer producer = session.createProducer(session.createQueue(queue));
        pass.repeat(number -> {
            TemporaryQueue replyTo = session.createTemporaryQueue();
            try (MessageConsumer consumer = session.createConsumer(replyTo)) {
                producer.send(request(session, number, replyTo));
                pass.onArrived(numberOf(receive(consumer)), number);
            }
            replyTo.delete();
        });
    }

    private void selectorPerRequest() throws Exception {
        startResponder(DeliveryMode.PERSISTENT);
        Session session = session(Session.AUTO_ACKNOWLEDGE);
        MessageProducer producer = session.createProducer(session.createQueue(queue));
        Queue replyTo = session.createQueue(queue + "-replies");
        pass.repeat(number -> {
            Message request = request(session, number, replyTo);
            producer.send(request);
            String selector = "JMSCorrelationID = '" + request.getJMSMessageID() + "'";
            try (MessageConsumer consumer = session.createConsumer(replyTo, selector)) {
                pass.onArrived(numberOf(receive(consumer)), number);
            }
        });
    }

    private Message request(Session session, int number, Queue replyTo) throws JMSException {
        Message request = pass.message(session, number);
        request.setJMSReplyTo(replyTo);
        return request;
    }

    private void startResponder(int deliveryMode) throws JMSException {
        Session session = session(Session.AUTO_ACKNOWLEDGE);
        MessageProducer producer = session.createProducer(null);
        producer.setDeliveryMode(deliveryMode);
        consumer(session).setMessageListener(request -> {
            try {
                Message reply = pass.message(session, numberOf(request));
                reply.setJMSCorrelationID(request.getJMSMessageID());
                producer.send(request.getJMSReplyTo(), reply);
            } catch (JMSException e) {
                throw new JMSRuntimeException("cannot reply", null, e);
            }
        });
    }

    /** The consumers exist before the backlog, so that the first one's prefetch does not take all of it. */
    private void workers(int groups, boolean rollsBack) throws Exception {
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        List<Thread> threads = new ArrayList<>();
        for (int i = 0; i < WORKERS; i++) {
            Session session = session(Session.SESSION_TRANSACTED);
            MessageConsumer consumer = consumer(session);
            threads.add(new Thread(() -> work(session, consumer, rollsBack, done), "worker-" + i));
        }
        pass.fill(queue, groups);
        pass.measure(() -> {
            threads.forEach(Thread::start);
            done.orTimeout(WORKERS_TIMEOUT_S, TimeUnit.SECONDS).get();
        });
        for (Thread thread : threads) {
            thread.join();
        }
    }

    private void work(Session session, MessageConsumer consumer, boolean rollsBack, CompletableFuture<Boolean> done) {
        try {
            while (!done.isDone()) {
                long startNs = System.nanoTime();
                Message message = consumer.receive(POLL_MS);
                if (message == null) {
                    continue;
                }
                int number = numberOf(message);
                if (rollsBack && number % ROLLBACK_EVERY == 0 && !message.getJMSRedelivered()) {
                    session.rollback();
                    continue;
                }
                session.commit();
                pass.onArrived(number, number); // competing consumers have no common order
                pass.onCompleted(startNs);
                if (pass.isComplete()) {
                    done.complete(true);
                }
            }
        } catch (JMSException | RuntimeException e) {
            done.completeExceptionally(e);
        }
    }

    private record TextXid(String text) implements Xid {
        @Override
        public int getFormatId() {
            return 1;
        }

        @Override
        public byte[] getGlobalTransactionId() {
            return text.getBytes(StandardCharsets.US_ASCII);
        }

        @Override
        public byte[] getBranchQualifier() {
            return new byte[] {1};
        }
    }
}
