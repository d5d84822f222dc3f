package io.corduroy.load;

import jakarta.jms.BytesMessage;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.QueueBrowser;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;

/** Another application, which uses a queue of its own at a fixed rate while the latency of the main load is measured. */
public enum Neighbour {
    DOCUMENTS(10 << 20, 1, 2, "sends and receives two messages of 10 MiB a second"),
    BATCHES(1 << 10, 5_000, 1, "sends and receives a transaction of 5,000 messages each second"),
    BACKLOG(4 << 10, 100, 50, "adds 20 MB a second to a backlog"),
    BROWSER(4 << 10, 500, 1, "searches a backlog of 100,000 messages with a selector each second");

    /** Begins each line of the process. */
    public static final String RESPONSE = "neighbour ";

    private static final int BROWSED_MESSAGES = 100_000;

    private final int bodyBytes;
    private final int perCommit;
    private final int stepsPerSecond;
    private final String description;

    Neighbour(int bodyBytes, int perCommit, int stepsPerSecond, String description) {
        this.bodyBytes = bodyBytes;
        this.perCommit = perCommit;
        this.stepsPerSecond = stepsPerSecond;
        this.description = description;
    }

    /** The scenario that runs beside it. */
    public String scenario() {
        return "beside-" + name().toLowerCase(Locale.ROOT);
    }

    /** What it does. */
    public String description() {
        return description;
    }

    /** Takes the arguments of {@link Driver}. A line of input names a neighbour to start, and the next one stops it. */
    public static void main(String[] args) throws Exception {
        Driver.exitOnFailure();
        ConnectionFactory factory = Driver.factory(Driver.provider(args[0], args[1]));
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        boolean filled = false;
        for (String name = input.readLine(); name != null; name = input.readLine()) {
            Neighbour neighbour = valueOf(name);
            if (neighbour == BROWSER && !filled) {
                neighbour.fill(factory);
                filled = true;
            }
            System.out.println(RESPONSE + "started");
            double share = neighbour.run(factory, input::ready);
            input.readLine();
            System.out.println(RESPONSE + "reached " + Math.round(100 * share) + "% of its rate");
        }
        System.exit(0); // a provider may have left threads running
    }

    private void fill(ConnectionFactory factory) throws JMSException {
        try (JMSContext context = factory.createContext(JMSContext.SESSION_TRANSACTED)) {
            for (int sent = 0; sent < BROWSED_MESSAGES; sent += perCommit) {
                commit(context, body());
            }
        }
    }

    /** Returns the share of its rate that it has reached, once its consumer has caught up. */
    double run(ConnectionFactory factory, Callable<Boolean> ends) throws Exception {
        AtomicLong total = new AtomicLong(Long.MAX_VALUE);
        FutureTask<Boolean> consumer = new FutureTask<>(() -> {
            if (this == DOCUMENTS || this == BATCHES) {
                consume(factory, total);
            }
            return true;
        });
        new Thread(consumer, scenario()).start();
        try (JMSContext context = factory.createContext(JMSContext.SESSION_TRANSACTED)) {
            context.start();
            byte[] body = body();
            long startNs = System.nanoTime();
            SendSchedule schedule = new SendSchedule(startNs, stepsPerSecond, 0, 1);
            long steps = 0;
            do {
                if (this == BROWSER) {
                    search(context);
                } else {
                    commit(context, body);
                }
                schedule.await(++steps);
            } while (!ends.call());
            total.set(steps * perCommit);
            consumer.get();
            return steps * 1e9 / stepsPerSecond / (System.nanoTime() - startNs);
        }
    }

    private byte[] body() {
        byte[] body = new byte[bodyBytes];
        new Random(1).nextBytes(body);
        return body;
    }

    String queue() {
        return "load." + scenario();
    }

    private void commit(JMSContext context, byte[] body) throws JMSException {
        for (int i = 0; i < perCommit; i++) {
            BytesMessage message = context.createBytesMessage();
            message.writeBytes(body);
            context.createProducer().send(context.createQueue(queue()), message);
        }
        context.commit();
    }

    private void search(JMSContext context) throws JMSException {
        try (QueueBrowser browser = context.createBrowser(context.createQueue(queue()), "customer LIKE '%x'")) {
            if (browser.getEnumeration().hasMoreElements()) {
                throw new IllegalStateException(queue() + " has messages of another application");
            }
        }
    }

    private void consume(ConnectionFactory factory, AtomicLong total) throws JMSException {
        try (JMSContext context = factory.createContext(JMSContext.SESSION_TRANSACTED)) {
            JMSConsumer consumer = context.createConsumer(context.createQueue(queue()));
            byte[] body = new byte[bodyBytes];
            for (long received = 0; received < total.get(); ) {
                if (consumer.receive(100) instanceof BytesMessage message) {
                    message.readBytes(body);
                    if (++received % perCommit == 0) {
                        context.commit();
                    }
                }
            }
        }
    }
}
