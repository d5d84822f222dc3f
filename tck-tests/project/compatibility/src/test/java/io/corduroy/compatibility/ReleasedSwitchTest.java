package io.corduroy.compatibility;

import static io.corduroy.compatibility.Traffic.BACKLOG;
import static io.corduroy.compatibility.Traffic.expect;
import static io.corduroy.compatibility.Traffic.send;

import io.corduroy.harness.Await;
import io.corduroy.harness.BrokerProcess;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.TransactionRolledBackRuntimeException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The previous release's client, whose URL lists both sites, keeps its sessions through a planned switch to a mirror. */
@Tag("full")
@Timeout(1800)
final class ReleasedSwitchTest {
    private final Build current = Build.current();

    @TempDir
    Path directory;

    @Test
    void aReleasedClientContinuesAtTheOtherSite() throws Exception {
        Release release = Release.newest();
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
                    JMSContext transacted = factory.createContext(JMSContext.SESSION_TRANSACTED);
                    Traffic traffic = new Traffic(factory)) {
                send(holding, "held", 0, 2 * BACKLOG);
                JMSConsumer held = holding.createConsumer(holding.createQueue("held"));
                expect(held, 0, BACKLOG);
                send(transacted, "open", 0, BACKLOG);
                traffic.awaitProgress();
                Await.until(
                        "the mirror has a cut",
                        () -> current.corduroy("mirror", "status", "--data", mirrored, "--max-age", "1h")
                                        .status()
                                == 0);

                current.corduroy("mirror", "switch", "--data", mirrored, "--timeout", "5m")
                        .succeeded();

                traffic.finish();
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
            }
            try (JMSContext fresh = factory.createContext()) {
                expectOnly(fresh, "open", BACKLOG);
                expectOnly(fresh, "held", 0);
                expectOnly(fresh, Traffic.QUEUE, 0);
            }
            stored.check(released, url);
        }
    }

    /** A further message, sent now, shows that nothing else is before it. */
    private static void expectOnly(JMSContext context, String queue, int count) {
        send(context, queue, count, count + 1);
        expect(context.createConsumer(context.createQueue(queue)), 0, count + 1);
    }
}
