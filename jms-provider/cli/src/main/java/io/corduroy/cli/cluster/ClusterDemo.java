package io.corduroy.cli.cluster;

import io.corduroy.client.CorduroyConnectionFactory;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import jakarta.jms.TextMessage;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.BitSet;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** The failover demo: a plain JMS producer and consumer run while leaders are killed. */
final class ClusterDemo {
    private static final String QUEUE = "demo";
    private static final long DRAIN_S = 20;
    private static final long RESTART_AFTER_MS = 2_000;

    private final LocalCluster servers;
    private final PrintWriter out;

    // Guarded by this: what the listener has seen.
    private final BitSet received = new BitSet();
    private int repeatedMarked;
    private int repeatedUnmarked;

    private long longestSendNs;

    ClusterDemo(LocalCluster servers, PrintWriter out) {
        this.servers = servers;
        this.out = out;
    }

    /** Sends, kills and counts; returns whether every message is accounted for. */
    boolean run(int seconds, int kills) throws JMSException, IOException, InterruptedException {
        say("three servers; node %d leads the partition of queue %s", servers.awaitLeader(QUEUE), QUEUE);
        say("clients connect to %s", servers.url());
        try (Connection connection = new CorduroyConnectionFactory(servers.url()).createConnection()) {
            Session receiving = connection.createSession(false, Session.AUTO_ACKNOWLEDGE);
            receiving.createConsumer(receiving.createQueue(QUEUE)).setMessageListener(this::onMessage);
            connection.start();
            int sent = send(connection, seconds, kills);
            return account(sent);
        }
    }

    private int send(Connection connection, int seconds, int kills)
            throws JMSException, IOException, InterruptedException {
        Session session = connection.createSession(false, Session.AUTO_ACKNOWLEDGE);
        Queue queue = session.createQueue(QUEUE);
        MessageProducer producer = session.createProducer(queue);
        long beginNs = System.nanoTime();
        long lengthNs = TimeUnit.SECONDS.toNanos(seconds);
        int killed = 0;
        int sent = 0;
        int atLastSecond = 0;
        long second = 1;
        int dead = 0;
        long deadSinceNs = 0;
        int sentAtKill = -1;
        // On a slow machine the run takes longer, so that every kill happens and a send follows it.
        for (long nowNs = beginNs;
                nowNs - beginNs < lengthNs || killed < kills || sent == sentAtKill;
                nowNs = System.nanoTime()) {
            producer.send(session.createTextMessage(Integer.toString(sent)));
            sent++;
            longestSendNs = Math.max(longestSendNs, System.nanoTime() - nowNs);
            if (nowNs - beginNs >= TimeUnit.SECONDS.toNanos(second)) {
                say("%3d s  %,7d messages confirmed, %,d in this second", second, sent, sent - atLastSecond);
                atLastSecond = sent;
                second = TimeUnit.NANOSECONDS.toSeconds(nowNs - beginNs) + 1;
            }
            if (dead > 0 && nowNs - deadSinceNs >= TimeUnit.MILLISECONDS.toNanos(RESTART_AFTER_MS)) {
                servers.startAgain(dead);
                say("       node %d restarted", dead);
                dead = 0;
            }
            if (dead == 0 && killed < kills && nowNs - beginNs >= lengthNs * (killed + 1) / (kills + 1)) {
                dead = servers.awaitLeader(QUEUE);
                deadSinceNs = nowNs;
                sentAtKill = sent;
                killed++;
                say("       kill -9 %d: node %d, the leader", servers.pid(dead), dead);
                servers.kill(dead);
            }
        }
        return sent;
    }

    private synchronized void onMessage(Message message) {
        try {
            int number = Integer.parseInt(((TextMessage) message).getText());
            if (received.get(number) && message.getJMSRedelivered()) {
                repeatedMarked++;
            } else if (received.get(number)) {
                repeatedUnmarked++;
            }
            received.set(number);
        } catch (JMSException e) {
            throw new IllegalStateException("cannot read a received message", e);
        }
    }

    private boolean account(int sent) {
        long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(DRAIN_S);
        while (receivedCount() < sent && System.nanoTime() < deadlineNs) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
        }
        synchronized (this) {
            int lost = sent - received.cardinality();
            say("");
            say("sent and confirmed         %,9d", sent);
            say("received                   %,9d", received.cardinality());
            say("lost                       %,9d", lost);
            say("received twice, marked     %,9d", repeatedMarked);
            say("received twice, unmarked   %,9d", repeatedUnmarked);
            say("longest wait of a send     %,9d ms", TimeUnit.NANOSECONDS.toMillis(longestSendNs));
            return lost == 0 && repeatedUnmarked == 0;
        }
    }

    private synchronized int receivedCount() {
        return received.cardinality();
    }

    private void say(String format, Object... arguments) {
        out.println(String.format(Locale.ROOT, format, arguments));
        out.flush();
    }
}
