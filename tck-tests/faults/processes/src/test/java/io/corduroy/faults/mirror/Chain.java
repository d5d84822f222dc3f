package io.corduroy.faults.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.client.CorduroyXAConnectionFactory;
import io.corduroy.faults.Branch;
import io.corduroy.faults.QueuesByPartition;
import io.corduroy.faults.Workers;
import io.corduroy.harness.Await;
import io.corduroy.harness.Delay;
import io.corduroy.harness.Sizes;
import jakarta.jms.BytesMessage;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import jakarta.jms.TransactionRolledBackException;
import jakarta.jms.XAConnection;
import jakarta.jms.XASession;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.IntStream;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import org.jspecify.annotations.Nullable;

/**
 * One session that takes numbered steps on a queue in each partition. A step sends to some of the queues, and consumes
 * what the step {@link #WINDOW} before it sent. So the queues' contents say which step was the last, and whether all
 * sends and acknowledgments up to it took effect, and none after it.
 */
final class Chain {
    /** Odd, so that the steps of a {@link Kind#PLAIN} chain either send or consume. */
    static final int WINDOW = 41;

    private static final long WAIT_MS = 240_000;
    private static final long LISTENER_MS = 60_000;
    private static final long PAUSE_MS = Sizes.of(25, 5);
    private static final int MAX_BODY_BYTES = 8_192;
    private static final int LARGE_BODY_BYTES = 1_200_000;
    private static final int STEPS_PER_LARGE_BODY = 499;

    enum Kind {
        /** No transactions: each step is one blocking call, so a cut must not have a later one without it. */
        PLAIN,
        TRANSACTED,
        XA_ONE_PHASE,
        XA_TWO_PHASE
    }

    /** A message. The attempt tells a committed one from those that were rolled back. */
    record Entry(long step, long attempt) {
        static Entry of(Message message) throws JMSException {
            return new Entry(message.getLongProperty("step"), message.getLongProperty("attempt"));
        }
    }

    private final String name;
    private final Kind kind;
    private final List<String> queues;
    private final Random random;

    /** The latest attempt at each step. */
    private final Map<Long, Long> attempts = new ConcurrentHashMap<>();

    /** The transaction manager's log. */
    private final Set<Long> decidedAttempts = ConcurrentHashMap.newKeySet();

    private final NavigableMap<Long, Long> confirmedByTimeMs = new ConcurrentSkipListMap<>();
    private volatile @Nullable JMSException connectionFailure;
    private long attempt;

    Chain(String name, Kind kind, int partitions, long seed) {
        this.name = name;
        this.kind = kind;
        queues = new QueuesByPartition(partitions).onEach(name);
        random = new Random(seed);
    }

    // What a copy of the queues must hold

    String name() {
        return name;
    }

    List<String> queues() {
        return queues;
    }

    /** The last step that was committed, or prepared and then decided, before a time; 0 if none. */
    long confirmedBefore(long timeMs) {
        Map.Entry<Long, Long> last = confirmedByTimeMs.lowerEntry(timeMs);
        return last == null ? 0 : last.getValue();
    }

    boolean isDecided(Branch branch) {
        return decidedAttempts.contains(branch.attempt());
    }

    /** The contents of each queue after a step. */
    List<List<Entry>> contentsAfter(long last) {
        List<List<Entry>> contents = new ArrayList<>();
        queues.forEach(queue -> contents.add(new ArrayList<>()));
        for (long step = Math.max(1, last - WINDOW + 1); step <= last; step++) {
            for (int queue : queuesOf(step)) {
                contents.get(queue).add(entryOf(step));
            }
        }
        return contents;
    }

    void requireIntact(@Nullable Message message, Entry expected) throws JMSException {
        if (message == null) {
            throw new AssertionError(name + " did not receive " + expected);
        }
        assertThat(Entry.of(message)).as("the next message of %s", name).isEqualTo(expected);
        assertThat(message.getBody(byte[].class))
                .as("the body of %s in %s", expected, name)
                .isEqualTo(bodyOf(expected.step()));
    }

    /** What the connection's {@code ExceptionListener} was told. */
    Optional<JMSException> connectionFailure() {
        return Optional.ofNullable(connectionFailure);
    }

    private Entry entryOf(long step) {
        return new Entry(step, attempts.getOrDefault(step, 0L));
    }

    /** Most transactions use several queues, and often others than those that they consume from. */
    private List<Integer> queuesOf(long step) {
        if (step < 1 || (kind == Kind.PLAIN && step % 2 == 0)) {
            return List.of();
        } else if (kind == Kind.PLAIN) {
            return List.of((int) (step / 2 % queues.size()));
        }
        int chosen = new SplittableRandom(step).nextInt(1, 1 << queues.size());
        return IntStream.range(0, queues.size())
                .filter(queue -> (chosen >> queue & 1) == 1)
                .boxed()
                .toList();
    }

    private static byte[] bodyOf(long step) {
        SplittableRandom bytes = new SplittableRandom(step);
        byte[] body = new byte[step % STEPS_PER_LARGE_BODY == 0 ? LARGE_BODY_BYTES : bytes.nextInt(1, MAX_BODY_BYTES)];
        bytes.nextBytes(body);
        return body;
    }

    // The application

    /** Takes steps on one connection and session until the workers finish. */
    void run(String url, Workers workers) throws JMSException, XAException {
        boolean isXa = kind == Kind.XA_ONE_PHASE || kind == Kind.XA_TWO_PHASE;
        try (Connection connection = isXa
                ? new CorduroyXAConnectionFactory(url).createXAConnection()
                : new CorduroyConnectionFactory(url).createConnection()) {
            connection.setExceptionListener(failure -> connectionFailure = failure);
            Steps steps = new Steps(
                    isXa
                            ? ((XAConnection) connection).createXASession()
                            : connection.createSession(
                                    kind == Kind.PLAIN ? Session.CLIENT_ACKNOWLEDGE : Session.SESSION_TRANSACTED));
            connection.start();
            try {
                takeSteps(steps, workers);
            } catch (JMSException | XAException e) { // a closed connection no longer calls its listener
                Await.atMost(LISTENER_MS, () -> connectionFailure != null);
                throw e;
            }
        }
    }

    private void takeSteps(Steps steps, Workers workers) throws JMSException, XAException {
        for (long step = 1; workers.isRunning(); ) {
            attempts.put(step, ++attempt);
            if (steps.take(step)) {
                confirm(step++);
            }
            Delay.forMs(PAUSE_MS);
        }
    }

    private void confirm(long step) {
        confirmedByTimeMs.merge(System.currentTimeMillis(), step, Math::max);
    }

    private final class Steps {
        private final Session session;
        private final MessageProducer producer;
        private final List<MessageConsumer> consumers = new ArrayList<>();

        Steps(Session session) throws JMSException {
            this.session = session;
            producer = session.createProducer(null);
            for (String queue : queues) {
                consumers.add(session.createConsumer(session.createQueue(queue)));
            }
        }

        /** Returns false if the step was rolled back, by chance or by a failover. */
        boolean take(long step) throws JMSException, XAException {
            if (kind == Kind.PLAIN) {
                work(step);
                return true;
            }
            return kind == Kind.TRANSACTED
                    ? inTransaction(step)
                    : inBranch(step, ((XASession) session).getXAResource());
        }

        private boolean inTransaction(long step) throws JMSException {
            work(step);
            if (random.nextInt(20) == 0) {
                session.rollback();
                return false;
            }
            try {
                session.commit();
                return true;
            } catch (TransactionRolledBackException e) {
                return false;
            }
        }

        private boolean inBranch(long step, XAResource resource) throws JMSException, XAException {
            Branch branch = new Branch(name, attempt);
            resource.start(branch, XAResource.TMNOFLAGS);
            work(step);
            resource.end(branch, XAResource.TMSUCCESS);
            boolean rollsBack = random.nextInt(20) == 0;
            try {
                if (kind == Kind.XA_TWO_PHASE) {
                    assertThat(resource.prepare(branch)).isEqualTo(XAResource.XA_OK);
                } else if (!rollsBack) {
                    resource.commit(branch, true);
                    return true;
                }
            } catch (XAException e) {
                Branch.requireRolledBack(e);
                return false;
            }
            if (rollsBack) {
                resource.rollback(branch);
                return false;
            }
            decidedAttempts.add(branch.attempt());
            confirm(step);
            Delay.forMs(PAUSE_MS); // so that many cuts have a prepared branch
            resource.commit(branch, false);
            return true;
        }

        private void work(long step) throws JMSException {
            for (int queue : queuesOf(step - WINDOW)) {
                Message oldest = consumers.get(queue).receive(WAIT_MS);
                requireIntact(oldest, entryOf(step - WINDOW));
                if (kind == Kind.PLAIN) {
                    oldest.acknowledge();
                }
            }
            for (int queue : queuesOf(step)) {
                BytesMessage message = session.createBytesMessage();
                message.setLongProperty("step", step);
                message.setLongProperty("attempt", attempt);
                message.writeBytes(bodyOf(step));
                producer.send(session.createQueue(queues.get(queue)), message);
            }
        }
    }
}
