package io.corduroy.faults.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.client.CorduroyXAConnectionFactory;
import io.corduroy.faults.Branch;
import io.corduroy.faults.Workers;
import io.corduroy.faults.mirror.Chain.Entry;
import io.corduroy.harness.Await;
import io.corduroy.protocol.AdminVerb;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.QueueBrowser;
import jakarta.jms.Session;
import jakarta.jms.XAConnection;
import java.util.ArrayList;
import java.util.Enumeration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;

/** A running {@link Chain} of every kind, and the check that a server holds a consistent prefix of each. */
final class Chains implements AutoCloseable {
    private static final long WAIT_MS = 120_000;
    private static final int FURTHER_STEPS = 5;

    private final List<Chain> chains = new ArrayList<>();
    private final Workers workers = new Workers();

    /** Starts them, on queues whose names begin with the prefix. */
    Chains(String prefix, String url, int partitions, long seed) {
        for (Chain.Kind kind : Chain.Kind.values()) {
            String name = prefix + "." + kind.name().toLowerCase(Locale.ROOT);
            Chain chain = new Chain(name, kind, partitions, seed + chains.size());
            chains.add(chain);
            workers.start(name, () -> chain.run(url, workers));
        }
    }

    /** Waits until every chain has taken further steps, and has come to consume. */
    void awaitProgress() {
        List<Long> before = chains.stream()
                .map(chain -> chain.confirmedBefore(Long.MAX_VALUE))
                .toList();
        for (int i = 0; i < chains.size(); i++) {
            Chain chain = chains.get(i);
            long enough = Math.max(before.get(i), Chain.WINDOW) + FURTHER_STEPS;
            workers.await(chain.name() + " goes on", () -> chain.confirmedBefore(Long.MAX_VALUE) >= enough);
        }
    }

    void finish() {
        workers.finish();
    }

    /** Waits until all connections have failed, and returns why. */
    List<String> awaitFailures() {
        Await.until(
                "the connections have failed",
                () -> workers.haveEnded()
                        && chains.stream()
                                .allMatch(chain -> chain.connectionFailure().isPresent()));
        return chains.stream()
                .map(chain ->
                        String.valueOf(chain.connectionFailure().orElseThrow().getMessage()))
                .toList();
    }

    /**
     * Recovers the XA branches at a server, and consumes the chains' queues there.
     *
     * @param cutMs what was confirmed before this time must be there
     * @return a summary
     */
    String requirePrefixAt(String url, long cutMs) throws JMSException, XAException {
        String summary = "recovered branches: " + recover(url) + "; last steps, confirmed and found:";
        try (Connection connection = new CorduroyConnectionFactory(url).createConnection()) {
            AdminConnection admin = (AdminConnection) connection;
            Await.atMost(
                    WAIT_MS,
                    () -> admin.administer(AdminVerb.TRANSACTION_LIST, Map.of()).isEmpty());
            assertThat(admin.administer(AdminVerb.TRANSACTION_LIST, Map.of()))
                    .as("transactions that are left after the recovery")
                    .isEmpty();
            Session session = connection.createSession(Session.SESSION_TRANSACTED);
            connection.start();
            for (Chain chain : chains) {
                long last = lastStep(chain, session);
                assertThat(last)
                        .as("the last step of %s, against the last one confirmed before the cut", chain.name())
                        .isGreaterThanOrEqualTo(chain.confirmedBefore(cutMs));
                consume(chain, last, session);
                summary += " " + chain.confirmedBefore(cutMs) + "/" + last;
            }
            session.commit();
        }
        return summary;
    }

    /** Like a transaction manager that has survived: it commits what it has decided to, and rolls back the rest. */
    private int recover(String url) throws JMSException, XAException {
        try (XAConnection connection = new CorduroyXAConnectionFactory(url).createXAConnection()) {
            XAResource resource = connection.createXASession().getXAResource();
            Xid[] inDoubt = resource.recover(XAResource.TMSTARTRSCAN | XAResource.TMENDRSCAN);
            for (Xid xid : inDoubt) {
                Branch branch = Branch.of(xid);
                if (chains.stream()
                        .anyMatch(chain -> chain.name().equals(branch.application()) && chain.isDecided(branch))) {
                    resource.commit(xid, false);
                } else {
                    resource.rollback(xid);
                }
            }
            return inDoubt.length;
        }
    }

    private static long lastStep(Chain chain, Session session) throws JMSException {
        List<List<Entry>> found = new ArrayList<>();
        for (String queue : chain.queues()) {
            found.add(browse(queue, session));
        }
        long newest = found.stream()
                .flatMap(List::stream)
                .mapToLong(Entry::step)
                .max()
                .orElse(0);
        OptionalLong last = LongStream.of(newest, newest + 1) // a step may only consume
                .filter(step -> chain.contentsAfter(step).equals(found))
                .max();
        return last.orElseThrow(() -> new AssertionError(chain.name() + " is not in the state after any step: found "
                + found + ", and after step " + newest + " it had " + chain.contentsAfter(newest)));
    }

    private static List<Entry> browse(String queue, Session session) throws JMSException {
        List<Entry> entries = new ArrayList<>();
        try (QueueBrowser browser = session.createBrowser(session.createQueue(queue))) {
            for (Enumeration<?> messages = browser.getEnumeration(); messages.hasMoreElements(); ) {
                entries.add(Entry.of((Message) messages.nextElement()));
            }
        }
        return entries;
    }

    /** A further message, sent now, shows that the server works and that nothing else is before it. */
    private static void consume(Chain chain, long last, Session session) throws JMSException {
        List<List<Entry>> contents = chain.contentsAfter(last);
        MessageProducer producer = session.createProducer(null);
        for (String queue : chain.queues()) {
            producer.send(session.createQueue(queue), session.createTextMessage("end"));
        }
        session.commit();
        for (int i = 0; i < contents.size(); i++) {
            String queue = chain.queues().get(i);
            MessageConsumer consumer = session.createConsumer(session.createQueue(queue));
            for (Entry entry : contents.get(i)) {
                chain.requireIntact(consumer.receive(WAIT_MS), entry);
            }
            assertThat(consumer.receive(WAIT_MS).getBody(Object.class))
                    .as("what follows step %d in %s", last, queue)
                    .isEqualTo("end");
        }
    }

    @Override
    public void close() {
        workers.close();
    }
}
