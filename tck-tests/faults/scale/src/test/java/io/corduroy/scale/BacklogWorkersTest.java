package io.corduroy.scale;

import static io.corduroy.scale.Stage.say;
import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.AmqpClient;
import io.corduroy.harness.Await;
import io.corduroy.harness.Delay;
import io.corduroy.harness.Sizes;
import io.corduroy.harness.StompClient;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Session;
import jakarta.jms.TextMessage;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.stream.IntStream;
import org.apache.qpid.protonj2.types.messaging.Accepted;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Many workers with the default prefetch start on a deep backlog. Their jobs take from 1 ms to 30 s at first, and no time afterwards.
 * None is disconnected, each job runs once, and another queue is served meanwhile. The AMQP and STOMP workers do not read their sockets
 * while they work.
 */
@Tag("full")
class BacklogWorkersTest {
    private static final int WORKERS = Sizes.of(80, 1_000);
    private static final int LISTENERS_PER_CONNECTION = 10;
    private static final int LONGEST_JOB_MS = 30_000;
    private static final int AMQP_CREDIT = 1_000;

    enum Protocol {
        CORDUROY,
        OPENWIRE,
        AMQP,
        STOMP,
        STOMP_AUTO
    }

    private interface Work {
        void run(String job) throws InterruptedException;
    }

    private final List<String> problems = new CopyOnWriteArrayList<>();
    private final CountDownLatch started = new CountDownLatch(1);
    private final CountDownLatch hurry = new CountDownLatch(1);

    @ParameterizedTest
    @EnumSource
    void smallJobs(Protocol protocol) throws Exception {
        run(protocol, Sizes.of(80_000, 1_000_000), 100);
    }

    @ParameterizedTest
    @EnumSource
    void largeJobs(Protocol protocol) throws Exception {
        run(protocol, Sizes.of(4_000, 20_000), 100_000);
    }

    private void run(Protocol protocol, int jobs, int bytes) throws Exception {
        AtomicIntegerArray runs = new AtomicIntegerArray(jobs);
        AtomicInteger done = new AtomicInteger();
        AtomicInteger others = new AtomicInteger();
        Random random = new Random(1);
        try (JobServer server = new JobServer(Sizes.of(96, 256))) {
            server.fill("jobs", jobs, bytes);
            try {
                start(server, protocol, "jobs", WORKERS, job -> {
                    started.await();
                    // Half of the backlog stays until the other queue is served, however slow the machine is.
                    long workMs = done.get() > jobs / 2
                            ? Long.MAX_VALUE
                            : (long) Math.pow(LONGEST_JOB_MS, random.nextDouble());
                    boolean unused = hurry.await(workMs, TimeUnit.MILLISECONDS);
                    runs.incrementAndGet(JobServer.numberOf(job));
                    done.incrementAndGet();
                });
                started.countDown();
                Delay.forMs(Sizes.of(7_000, 35_000));
                start(server, protocol, "other", 1, job -> others.incrementAndGet());
                server.fill("other", 100, 1_000);
                Await.until("another queue is served", () -> others.get() == 100 || !problems.isEmpty());
                say(
                        "%s, %d bytes: %d jobs done, %d in flight, heap %d MiB",
                        protocol,
                        bytes,
                        done.get(),
                        server.stat("jobs", "in-flight"),
                        Stage.mib(server.stage.heapBytes()));

            } finally {
                started.countDown();
                hurry.countDown();
            }
            while (done.get() < jobs && problems.isEmpty()) {
                int next = Math.min(jobs, done.get() + jobs / 20);
                Await.until(next + " jobs are done", () -> done.get() >= next || !problems.isEmpty());
            }
            Await.until("all are acknowledged", () -> server.stat("jobs", "messages") == 0 || !problems.isEmpty());

            assertThat(problems).isEmpty();
            assertThat(IntStream.range(0, jobs)
                            .filter(job -> runs.get(job) != 1)
                            .limit(10))
                    .as("jobs that are lost or repeated")
                    .isEmpty();
            assertThat(server.log()).doesNotContain("closing a connection"); // Corduroy's client would hide that
            server.stage.passed();
        }
    }

    private void start(JobServer server, Protocol protocol, String queue, int workers, Work work) throws Exception {
        boolean listens = protocol == Protocol.CORDUROY || protocol == Protocol.OPENWIRE;
        for (int left = workers; left > 0; left -= listens ? LISTENERS_PER_CONNECTION : 1) {
            if (listens) {
                listen(
                        protocol == Protocol.CORDUROY ? server.own() : server.classic(""),
                        queue,
                        Math.min(left, LISTENERS_PER_CONNECTION),
                        work);
            } else if (protocol == Protocol.AMQP) {
                consume(server.amqp(), queue, work);
            } else {
                consume(server.stomp(), queue, protocol == Protocol.STOMP, work);
            }
        }
    }

    private void listen(Connection connection, String queue, int listeners, Work work) throws JMSException {
        connection.setExceptionListener(e -> problems.add(e.toString()));
        connection.start();
        for (int i = 0; i < listeners; i++) {
            Session session = connection.createSession();
            session.createConsumer(session.createQueue(queue)).setMessageListener(job -> {
                try {
                    work.run(((TextMessage) job).getText());
                } catch (JMSException | InterruptedException e) {
                    problems.add(e.toString());
                }
            });
        }
    }

    private void consume(AmqpClient client, String queue, Work work) throws IOException {
        client.attach(AmqpClient.receiver(0, queue));
        client.send(client.flow(0, AMQP_CREDIT));
        repeat(() -> {
            AmqpClient.Delivery job = client.receive();
            work.run(job.show());
            client.send(AmqpClient.settled(job, Accepted.getInstance()), client.flow(0, AMQP_CREDIT));
        });
    }

    private void consume(StompClient client, String queue, boolean acknowledges, Work work) throws IOException {
        client.write(
                "SUBSCRIBE",
                "id:1",
                "destination:/queue/" + queue,
                acknowledges ? "ack:client-individual" : "ack:auto");
        client.socket().setSoTimeout(0);
        repeat(() -> {
            StompClient.Frame job = client.receive();
            work.run(job.text());
            if (acknowledges) {
                client.write("ACK", "id:" + job.header("ack"));
            }
        });
    }

    /** The thread ends with its socket. */
    private void repeat(Executable step) {
        new Thread(() -> {
                    while (problems.isEmpty()) {
                        try {
                            step.execute();
                        } catch (SocketTimeoutException idle) {
                            // it has had no job for a while
                        } catch (Throwable e) {
                            problems.add(e.toString());
                        }
                    }
                })
                .start();
    }
}
