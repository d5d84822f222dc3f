package io.corduroy.scale.isolation;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.Delay;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * An ordinary application: sends a persistent message to its own queue, receives it, and repeats. It fails when a send
 * is refused or a message is lost, repeated or out of order.
 */
final class Bystander implements RoundTrips {
    private static final long PAUSE_MS = Target.size(50, 2);
    private static final long TIMEOUT_MS = 120_000;

    /**
     * The worst round trips of a period.
     *
     * @param delayNs the longest time from the start of a send to the receipt
     * @param stolenNs the CPU time that the host withheld from this machine during that round trip
     * @param loopCpuNs the most CPU time that the server's event loops used during one round trip
     */
    record Worst(long delayNs, long stolenNs, long loopCpuNs) {
        static final Worst NONE = new Worst(0, 0, 0);

        Worst max(Worst other) {
            Worst longer = delayNs >= other.delayNs ? this : other;
            return new Worst(longer.delayNs, longer.stolenNs, Math.max(loopCpuNs, other.loopCpuNs));
        }
    }

    private final Connection connection;
    private final Session session;
    private final MessageProducer producer;
    private final MessageConsumer consumer;
    private final LoopClock loops;
    private final Thread thread = new Thread(this::run, "bystander");

    // Guarded by this.
    private long roundTrips;
    private Worst worst = Worst.NONE;
    private @Nullable Throwable failure;

    Bystander(String url, long serverPid) throws JMSException, IOException {
        connection = new CorduroyConnectionFactory(url).createConnection();
        session = connection.createSession(Session.AUTO_ACKNOWLEDGE);
        Queue queue = session.createQueue("bystander");
        producer = session.createProducer(queue);
        consumer = session.createConsumer(queue);
        connection.start();
        loops = new LoopClock(serverPid);
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public synchronized Worst await(int count) throws InterruptedException {
        long wanted = roundTrips + count;
        while (roundTrips < wanted && failure == null) {
            wait();
        }
        if (failure != null) {
            throw new AssertionError("the bystander failed after " + roundTrips + " round trips", failure);
        }
        Worst found = worst;
        worst = Worst.NONE;
        return found;
    }

    /** Its thread ends with the next call on the closed connection. */
    @Override
    public void close() {
        try {
            connection.close();
        } catch (JMSException e) {
            System.out.println("the bystander could not close: " + e); // the input has failed already
        }
    }

    private void run() {
        try {
            for (long number = 0; ; number++) {
                roundTrip(number);
                Delay.forMs(PAUSE_MS);
            }
        } catch (JMSException | RuntimeException | AssertionError e) {
            synchronized (this) {
                failure = e;
                notifyAll();
            }
        }
    }

    private void roundTrip(long number) throws JMSException {
        long cpuBeforeNs = loops.cpuNs();
        long stolenBeforeNs = LoopClock.stolenNs();
        long startNs = System.nanoTime();
        producer.send(session.createTextMessage(Long.toString(number)));
        Message received = consumer.receive(TIMEOUT_MS);
        long delayNs = System.nanoTime() - startNs;
        long cpuNs = loops.cpuNs() - cpuBeforeNs;
        long stolenNs = LoopClock.stolenNs() - stolenBeforeNs;
        String body = received == null ? "nothing" : received.getBody(String.class);
        if (!body.equals(Long.toString(number))) {
            throw new AssertionError("sent " + number + " and received " + body);
        }
        synchronized (this) {
            roundTrips++;
            worst = worst.max(new Worst(delayNs, stolenNs, cpuNs));
            notifyAll();
        }
    }
}
