package io.corduroy.faults.openwire;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.faults.Stored;
import io.corduroy.faults.openwire.FrameCutter.Loss;
import io.corduroy.server.EmbeddedBroker;
import java.net.URI;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Cuts a failover client's connection at each frame of an exchange. What it replays must take effect once. */
@Tag("slow")
class LostFramesTest {
    private interface Application {
        void run(Exchange exchange) throws Exception;
    }

    @Test
    void aResentMessageIsStoredOnce() throws Exception {
        cutEach(2, exchange -> exchange.send("q"));
    }

    @Test
    void aResentMessageIsStoredOnceInEachMemberOfAComposite() throws Exception {
        cutEach(2, exchange -> exchange.send("q", "r"));
    }

    @Test
    @Tag("full")
    void aDurableSubscriberContinues() throws Exception {
        cutEach(6, Exchange::subscribe);
    }

    @Test
    @Tag("full")
    void aTemporaryQueueReturns() throws Exception {
        cutEach(4, Exchange::useTemporary);
    }

    @Test
    @Tag("full")
    void localTransactionsForwardOnce() throws Exception {
        cutEach(9, Exchange::forward);
    }

    @Test
    @Tag("full")
    void branchesForwardOnceInOnePhase() throws Exception {
        cutEach(8, exchange -> exchange.forwardInBranches(true));
    }

    @Test
    void branchesForwardOnceInTwoPhases() throws Exception {
        cutEach(9, exchange -> exchange.forwardInBranches(false));
    }

    @Test
    void branchesThatOnlyReceiveCommitEachMessageOnce() throws Exception {
        cutEach(6, Exchange::consumeInBranches);
    }

    @Test
    @Tag("full")
    void aReplayedBranchSendsOnceOrNotAtAll() throws Exception {
        cutEach(10, Exchange::sendInBranches);
    }

    private static void cutEach(int frames, Application application) throws Exception {
        try (EmbeddedBroker broker =
                EmbeddedBroker.inMemory(Map.of("openwire.address", "127.0.0.1:0", "node.partitions", "4"))) {
            int port = URI.create("tcp://" + broker.openWireAddress().orElseThrow())
                    .getPort();
            Map<String, FutureTask<Boolean>> runs = new TreeMap<>();
            for (Loss loss : Loss.values()) {
                for (int frame = 1; frame <= frames; frame++) {
                    Exchange exchange = new Exchange(
                            loss + "-" + frame,
                            broker.url(),
                            new FrameCutter(port, loss),
                            frame,
                            new CopyOnWriteArrayList<>());
                    runs.put(exchange.name(), start(application, exchange));
                }
            }
            Map<String, String> failures = new TreeMap<>();
            int cuts = 0;
            long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(2 * Stored.WAIT_MS);
            for (Map.Entry<String, FutureTask<Boolean>> run : runs.entrySet()) {
                try {
                    cuts += run.getValue().get(deadlineNs - System.nanoTime(), TimeUnit.NANOSECONDS) ? 1 : 0;
                } catch (TimeoutException e) {
                    failures.put(run.getKey(), "blocked in " + stackOf(run.getKey()));
                } catch (ExecutionException e) {
                    failures.put(run.getKey(), e.toString().replaceAll("\\s+", " "));
                }
            }
            assertThat(failures).isEmpty();
            assertThat(cuts).as("connections that were cut").isGreaterThan(2 * frames);
        }
    }

    private static List<String> stackOf(String name) {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().equals(name))
                .map(thread -> Arrays.toString(thread.getStackTrace()))
                .toList();
    }

    private static FutureTask<Boolean> start(Application application, Exchange exchange) {
        FutureTask<Boolean> run = new FutureTask<>(() -> {
            try (FrameCutter proxy = exchange.proxy()) {
                application.run(exchange);
                assertThat(exchange.reported()).isEmpty();
                return proxy.hasCut();
            }
        });
        Thread thread = new Thread(run, exchange.name());
        thread.setDaemon(true);
        thread.start();
        return run;
    }
}
