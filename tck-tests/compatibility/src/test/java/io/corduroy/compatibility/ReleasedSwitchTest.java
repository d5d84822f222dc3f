package io.corduroy.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.Await;
import io.corduroy.harness.BrokerProcess;
import io.corduroy.harness.Delay;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.TransactionRolledBackRuntimeException;
import java.nio.file.Path;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A released client whose URL lists both sites keeps its sessions through a planned switch to a mirror. */
@Tag("full")
@Timeout(1800)
final class ReleasedSwitchTest {
    private static final long WAIT_MS = 120_000;

    /** More than a consumer prefetches. */
    private static final int BACKLOG = 300;

    private final Build current = Build.current();
    private final AtomicInteger received = new AtomicInteger();
    private volatile boolean sending = true;

    @TempDir
    Path directory;

    @ParameterizedTest
    @MethodSource(Release.TESTED)
    void aReleasedClientContinuesAtTheOtherSite(Release release) throws Exception {
        Build released = release.build();
        String mirrored = directory.resolve("west").toString();
        try (BrokerProcess east = current.server(directory.resolve("east"));
                BrokerProcess west = current.server(Path.of(mirrored), "delivery.grace-period=5m")) {
            east.start();
            west.startMirror(east.url());
            String url = east.url() + "," + west.url().substring("corduroy://".length());
            ConnectionFactory factory = released.client(url);
            Workload stored = new Workload("stored", release);
            stored.write(released, url);
            try (JMSContext holding = factory.createContext(JMSContext.CLIENT_ACKNOWLEDGE);
                    JMSContext transacted = factory.createContext(JMSContext.SESSION_TRANSACTED)) {
                send(holding, "held", 0, 2 * BACKLOG);
                JMSConsumer held = holding.createConsumer(holding.createQueue("held"));
                expect(held, 0, BACKLOG);
                send(transacted, "open", 0, BACKLOG);
                Future<?> traffic = startTraffic(factory);
                awaitTraffic(traffic);
                Await.until(
                        "the mirror has a cut",
                        () -> current.corduroy("mirror", "status", "--data", mirrored, "--max-age", "1h")
                                        .status()
                                == 0);

                current.corduroy("mirror", "switch", "--data", mirrored, "--timeout", "5m")
                        .succeeded();

                awaitTraffic(traffic);
                sending = false;
                traffic.get();
                east.kill();
                expect(held, BACKLOG, 2 * BACKLOG);
                holding.acknowledge();
                held.close();
                try {
                    transacted.commit();
                } catch (TransactionRolledBackRuntimeException e) { // as after any failover
                    send(transacted, "open", 0, BACKLOG);
                    transacted.commit();
                }
            } finally {
                sending = false;
            }
            try (JMSContext fresh = factory.createContext()) {
                expectOnly(fresh, "open", BACKLOG);
                expectOnly(fresh, "held", 0);
                expectOnly(fresh, "traffic", 0);
            }
            stored.check(released, url);
        }
    }

    /** Sends and receives in turn, with a backlog between the two. */
    private Future<?> startTraffic(ConnectionFactory factory) {
        FutureTask<?> traffic = new FutureTask<>(() -> {
            try (JMSContext context = factory.createContext()) {
                JMSConsumer consumer = context.createConsumer(context.createQueue("traffic"));
                send(context, "traffic", 0, BACKLOG);
                int next = 0;
                for (; sending; next = received.incrementAndGet()) {
                    send(context, "traffic", next + BACKLOG, next + BACKLOG + 1);
                    expect(consumer, next, next + 1);
                    Delay.forMs(2);
                }
                expect(consumer, next, next + BACKLOG);
                return next;
            }
        });
        new Thread(traffic, "traffic").start();
        return traffic;
    }

    private void awaitTraffic(Future<?> traffic) throws Exception {
        int enough = received.get() + BACKLOG + 1;
        Await.until("the traffic goes on", () -> traffic.isDone() || received.get() >= enough);
        if (traffic.isDone()) {
            traffic.get();
        }
    }

    private static void send(JMSContext context, String queue, int first, int end) {
        for (int number = first; number < end; number++) {
            context.createProducer().send(context.createQueue(queue), "text " + number);
        }
    }

    private static void expect(JMSConsumer consumer, int first, int end) {
        for (int number = first; number < end; number++) {
            assertThat(consumer.receiveBody(String.class, WAIT_MS)).isEqualTo("text " + number);
        }
    }

    /** A further message, sent now, shows that nothing else is before it. */
    private static void expectOnly(JMSContext context, String queue, int count) {
        send(context, queue, count, count + 1);
        expect(context.createConsumer(context.createQueue(queue)), 0, count + 1);
    }
}
