package io.corduroy.load;

import com.sun.management.ThreadMXBean;
import io.corduroy.load.BenchCallbacks.Request;
import jakarta.jms.BytesMessage;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.HdrHistogram.Histogram;

/**
 * Counts what a message costs any provider's client in a fresh JVM, on Linux. Blocking producers fill a new queue with
 * persistent messages; then AUTO_ACKNOWLEDGE listeners drain it. Each has its own connection.
 */
final class ClientCost {
    private final ConnectionFactory factory;
    private final Workload workload;
    private final BenchCallbacks bench;
    private final int bodyBytes;
    private final String queue = "load.cost-" + UUID.randomUUID();
    private final List<Connection> connections = new ArrayList<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();

    ClientCost(ConnectionFactory factory, Workload workload, BenchCallbacks bench) {
        this.factory = factory;
        this.workload = workload;
        this.bench = bench;
        this.bodyBytes = workload.bodyBytes();
    }

    /** Sends the workload's messages, or as many as its time allows. */
    Result run() throws Exception {
        try {
            bench.ask(Request.BEGIN);
            long startNs = System.nanoTime();
            long sent = send(workload.producers(), workload.messages(), workload.measureMs() * 1_000_000L);
            receive(workload.consumers(), sent);
            double seconds = (System.nanoTime() - startNs) / 1e9;
            bench.ask(Request.END);
            Usage total = Usage.whenCompiled();
            bench.ask(
                    Request.PRINT,
                    "compiler: " + (total.c1Ns + total.c2Ns) / 1_000_000 + " ms since the JVM started, "
                            + total.c2Ns / 1_000_000 + " ms of them in C2");
            return new Result(sent, seconds, 0, 0, 0, new Histogram(3));
        } finally {
            threads.shutdownNow();
            for (Connection connection : connections) {
                connection.close();
            }
        }
    }

    private Session newSession() throws JMSException {
        Connection connection = factory.createConnection();
        connections.add(connection);
        return connection.createSession(false, Session.AUTO_ACKNOWLEDGE);
    }

    private long send(int producers, long mostMessages, long mostNs) throws Exception {
        byte[] body = new byte[bodyBytes];
        List<Callable<Long>> senders = new ArrayList<>();
        for (int i = 0; i < producers; i++) {
            Session session = newSession();
            MessageProducer producer = session.createProducer(session.createQueue(queue));
            senders.add(() -> {
                long startNs = System.nanoTime();
                long count = 0;
                for (; count < mostMessages / producers && System.nanoTime() - startNs < mostNs; count++) {
                    BytesMessage message = session.createBytesMessage();
                    message.writeBytes(body);
                    producer.send(message);
                }
                return count;
            });
        }
        Usage before = Usage.whenCompiled();
        long sent = 0;
        for (Future<Long> count : threads.invokeAll(senders)) {
            sent += count.get();
        }
        print("send", sent, before);
        return sent;
    }

    private void receive(int listeners, long messages) throws Exception {
        AtomicLong left = new AtomicLong(messages);
        CompletableFuture<Long> received = new CompletableFuture<>();
        List<Session> sessions = new ArrayList<>();
        for (int i = 0; i < listeners; i++) {
            sessions.add(newSession());
        }
        Usage before = Usage.whenCompiled();
        for (Session session : sessions) {
            byte[] body = new byte[bodyBytes];
            session.createConsumer(session.createQueue(queue)).setMessageListener(message -> {
                try {
                    ((BytesMessage) message).readBytes(body);
                } catch (JMSException e) {
                    received.completeExceptionally(e);
                }
                if (left.decrementAndGet() == 0) {
                    received.complete(messages);
                }
            });
        }
        for (Connection connection : connections) {
            connection.start();
        }
        print("receive", received.get(5, TimeUnit.MINUTES), before);
    }

    private void print(String phase, long messages, Usage before) throws IOException, InterruptedException {
        Usage after = Usage.now();
        Usage compiled = Usage.whenCompiled();
        double count = messages;
        bench.ask(
                Request.PRINT,
                String.format(
                        Locale.ROOT,
                        "%s: %d messages, %.0f/s; each %.0f bytes besides the body, %.2f wake-ups, %.2f writes, %.1f us of CPU"
                                + " besides the compiler; C1 %d ms, C2 %d ms",
                        phase,
                        messages,
                        count * 1e9 / (after.timeNs - before.timeNs),
                        (after.bytes - before.bytes) / count - bodyBytes,
                        (after.wakeUps - before.wakeUps) / count,
                        (after.writes - before.writes) / count,
                        (after.otherNs - before.otherNs) / count / 1000,
                        (compiled.c1Ns - before.c1Ns) / 1_000_000,
                        (compiled.c2Ns - before.c2Ns) / 1_000_000));
    }

    /**
     * Sums over the live threads. On more than three cores, {@code -XX:-UseDynamicNumberOfCompilerThreads} keeps the
     * compiler's threads alive.
     *
     * @param writes calls of write and writev, also those that wake a selector
     */
    private record Usage(long timeNs, long bytes, long wakeUps, long writes, long c1Ns, long c2Ns, long otherNs) {
        /** Lets the compiler finish its queue, so that its time does not depend on its share of the CPU. */
        static Usage whenCompiled() throws IOException, InterruptedException {
            Usage later = now();
            Usage earlier;
            do {
                earlier = later;
                Thread.sleep(300);
                later = now();
            } while (later.c2Ns - earlier.c2Ns > TimeUnit.MILLISECONDS.toNanos(5));
            return later;
        }

        static Usage now() throws IOException {
            long wakeUps = 0;
            long[] cpuNs = new long[3];
            try (DirectoryStream<Path> tasks = Files.newDirectoryStream(Path.of("/proc/self/task"))) {
                for (Path task : tasks) {
                    try {
                        String status = Files.readString(task.resolve("status"));
                        int kind = status.contains("C1 Compiler") ? 0 : status.contains("C2 Compiler") ? 1 : 2;
                        cpuNs[kind] += numberAfter("", Files.readString(task.resolve("schedstat")));
                        wakeUps += numberAfter("\nvoluntary_ctxt_switches:\t", status);
                    } catch (NoSuchFileException e) {
                        // The thread has ended.
                    }
                }
            }
            long writes = numberAfter("syscw: ", Files.readString(Path.of("/proc/self/io")));
            ThreadMXBean jvm = (ThreadMXBean) ManagementFactory.getThreadMXBean();
            long bytes = Arrays.stream(jvm.getThreadAllocatedBytes(jvm.getAllThreadIds()))
                    .sum();
            return new Usage(System.nanoTime(), bytes, wakeUps, writes, cpuNs[0], cpuNs[1], cpuNs[2]);
        }

        private static long numberAfter(String label, String text) {
            int start = text.indexOf(label) + label.length();
            int end = start;
            while (Character.isDigit(text.charAt(end))) {
                end++;
            }
            return Long.parseLong(text, start, end, 10);
        }
    }
}
