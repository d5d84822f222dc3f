package io.corduroy.demo;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.BrokerProcess;
import jakarta.jms.JMSException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.Histogram;

/**
 * Runs {@link DemoClient} against a broker process. It warms up and measures latency, then kills the broker with −9 under load,
 * restarts it and accounts for every message. The exit status is 1 if a message was lost, duplicated or reordered.
 */
public final class Demo {

    /** In a run this short, the optimizing compiler would take the CPU from the messages and never finish. */
    static final List<String> BROKER_JVM_OPTIONS = List.of("-Xmx512m", "-XX:TieredStopAtLevel=1");

    private static final int WARM_UP_LINES = 1_000;
    private static final int MEASURED_LINES = 3_000;
    private static final int LINES_AROUND_KILL = 1_000;
    private static final long DRAIN_S = 30;

    private Demo() {}

    /**
     * Runs the demo.
     *
     * @param args a file to send line by line; none or an empty one for the bundled text
     * @throws Exception if the broker cannot be started or the file not be read
     */
    public static void main(String[] args) throws Exception {
        List<String> lines = args.length == 0 || args[0].isEmpty() ? bundled() : Files.readAllLines(Path.of(args[0]));
        if (lines.isEmpty()) {
            System.err.println(args[0] + " has no lines to send");
            System.exit(2);
        }
        Path parent = Files.createDirectories(Path.of(System.getProperty("demo.directory", "target/demo")));
        Path directory = Files.createTempDirectory(parent, "run-");

        boolean accounted = killInTheMiddle(directory, lines);
        DiskBytes.measureAndPrint(directory, lines);
        System.exit(accounted ? 0 : 1);
    }

    private static boolean killInTheMiddle(Path directory, List<String> lines) throws Exception {
        try (BrokerProcess broker = new BrokerProcess(directory.resolve("data"), BROKER_JVM_OPTIONS, List.of())) {
            say("broker started in %d ms at %s", broker.start(), broker.url());
            try (DemoClient post = new DemoClient(new CorduroyConnectionFactory(broker.url()), lines)) {
                post.openConsumers();
                say("4 producers send each line to a queue with 3 consumers and to a topic with a durable subscriber");
                say("warming up with %,d lines", WARM_UP_LINES);
                send(post, WARM_UP_LINES, () -> {});
                say("measuring with %,d lines", MEASURED_LINES);
                send(post, MEASURED_LINES, () -> {});
                printLatencies(post);
                int count = Math.max(LINES_AROUND_KILL, lines.size());
                say("sending %,d lines, and killing the broker halfway", count);
                send(post, count, () -> killAndRestart(broker));
                say("the longest send waited for %,d ms", TimeUnit.NANOSECONDS.toMillis(post.sendNs.getMaxValue()));
                return account(post);
            }
        }
    }

    private static void killAndRestart(BrokerProcess broker) {
        try {
            long pid = broker.pid();
            broker.kill();
            long readyMs = broker.start();
            say("kill -9 %d; started again, ready after %d ms; the application saw only a pause", pid, readyMs);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while the broker was killed", e);
        }
    }

    /** Sends lines and waits for their receipts. The histograms then have only these. */
    private static void send(DemoClient post, int count, Runnable halfTime) throws JMSException, InterruptedException {
        List.of(post.sendNs, post.queueNs, post.topicNs).forEach(Histogram::reset);
        post.send(count, halfTime);
        long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(DRAIN_S);
        while (post.outstanding() > 0 && System.nanoTime() < deadlineNs) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
        }
    }

    private static boolean account(DemoClient post) throws JMSException {
        List<String> violations = new ArrayList<>(post.queueHistory.violations());
        violations.addAll(post.topicHistory.violations());
        say("queue: %s", post.queueHistory.summary());
        say("topic: %s", post.topicHistory.summary());
        violations.stream().limit(20).forEach(violation -> say("VIOLATION %s", violation));
        say(
                violations.isEmpty()
                        ? "every message accounted for: none lost, no unflagged duplicates, all in order"
                        : violations.size() + " violations");
        return violations.isEmpty();
    }

    private static void printLatencies(DemoClient post) {
        System.out.printf("%n%-34s %10s %10s %10s %10s%n", "latency, microseconds", "p50", "p99", "p99.9", "max");
        printRow("persistent send with fsync", post.sendNs);
        printRow("send to receive, queue", post.queueNs);
        printRow("send to receive, durable topic", post.topicNs);
        System.out.println("(at full load, without the optimizing JIT; benchmarks/latency compares warm brokers)\n");
    }

    private static void printRow(String what, Histogram ns) {
        System.out.printf(
                Locale.ROOT,
                "%-34s %,10d %,10d %,10d %,10d%n",
                what,
                TimeUnit.NANOSECONDS.toMicros(ns.getValueAtPercentile(50)),
                TimeUnit.NANOSECONDS.toMicros(ns.getValueAtPercentile(99)),
                TimeUnit.NANOSECONDS.toMicros(ns.getValueAtPercentile(99.9)),
                TimeUnit.NANOSECONDS.toMicros(ns.getMaxValue()));
    }

    private static List<String> bundled() throws IOException {
        try (InputStream text = Demo.class.getResourceAsStream("loomings.txt")) {
            if (text == null) {
                throw new IOException("loomings.txt is missing from the demo's jar");
            }
            return new BufferedReader(new InputStreamReader(text, StandardCharsets.UTF_8))
                    .lines()
                    .toList();
        }
    }

    static void say(String format, Object... arguments) {
        System.out.printf(Locale.ROOT, format + "%n", arguments);
    }
}
