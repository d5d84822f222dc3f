package io.corduroy.endurance;

import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.corduroy.harness.Delay;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Five protocols churn connections and destinations on a secured cluster, with a fault after every third sample. */
@Tag("full")
@EnabledOnOs(value = OS.LINUX, disabledReason = "SKIPPED: needs /proc")
class EnduranceTest {
    private static final int MINUTES = Integer.getInteger("endurance.minutes", 2);

    /** A shorter run is still filling its caches and logs in the second half. */
    private static final int MINUTES_TO_LEVEL = 60;

    private static final long SAMPLE_NS = TimeUnit.SECONDS.toNanos(Math.min(60, 4L * MINUTES));
    private static final int SAMPLES_PER_FAULT = 3;
    private static final List<Fault> FAULTS = List.of(Fault.values());
    private static final int LEAST_SAMPLES = 4;

    private final Ledger ledger = new Ledger();
    private final Load load = new Load();
    private final Map<Integer, List<Sample>> samplesByNode = new TreeMap<>();
    private final SoftAssertions verdict = new SoftAssertions();

    @Test
    void nothingIsLostAndResourcesStayLevel(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) {
        ((Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME)).setLevel(Level.ERROR); // of the clients
        System.out.println("logs and class histograms are in " + directory);

        assertTimeoutPreemptively(Duration.ofMinutes(MINUTES + 20L), () -> run(directory));

        System.out.println(ledger.history().summary());
        verdict.assertThat(ledger.history().violations()).isEmpty();
        verdict.assertAll();
    }

    private void run(Path directory) throws Exception {
        try (SecuredCluster cluster = new SecuredCluster(directory)) {
            cluster.start();
            startApplications(cluster);
            int faults = endure(cluster);
            samplesByNode.forEach(this::judgeResources);
            load.finish(ledger.history());
            verdict.assertThat(load.failing(faults))
                    .as("applications that fail too often")
                    .isEmpty();
            for (int node : SecuredCluster.NODES) {
                verdict.assertThat(Files.readAllLines(cluster.process(node).log()).stream()
                                .filter(line -> line.contains("LEAK:")))
                        .as("buffers that Netty reports as leaked on node " + node)
                        .isEmpty();
            }
        } finally {
            load.abort();
        }
    }

    private void startApplications(SecuredCluster cluster) throws Exception {
        load.start(JmsApplication.corduroy(cluster, ledger), 3);
        load.start(JmsApplication.openWire(cluster, ledger), 3);
        load.start(JmsApplication.amqp(cluster, ledger), 3);
        load.start(new StompApplication(cluster, ledger), 5);
        load.start(new KafkaApplication(cluster, ledger), 12);
        load.start(new BulkApplication(cluster, ledger), 2);
        load.start(new Operator(cluster), 12);
    }

    /** Returns the number of faults. */
    private int endure(SecuredCluster cluster) throws Exception {
        System.out.println("each sample has " + List.of(Resource.values()) + " for each node");
        long startNs = System.nanoTime();
        long lengthNs = TimeUnit.MINUTES.toNanos(MINUTES);
        int faults = 0;
        int recoveries = 0;
        for (int samples = 0; samples < LEAST_SAMPLES || System.nanoTime() - startNs < lengthNs; samples++) {
            long dueNs = System.nanoTime() + SAMPLE_NS;
            if (samples % SAMPLES_PER_FAULT == 1) {
                Fault fault = FAULTS.get(faults++ % FAULTS.size());
                System.out.println("fault: " + fault);
                recoveries += fault.inject(cluster) ? 1 : 0;
            }
            load.awaitProgress();
            Delay.forNs(dueNs - System.nanoTime());
            sample(cluster, TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNs));
        }
        verdict.assertThat(recoveries)
                .as("faults after which each node has led again")
                .isGreaterThanOrEqualTo(faults / 3);
        return faults;
    }

    private void sample(SecuredCluster cluster, long seconds) throws Exception {
        StringBuilder line = new StringBuilder(String.format(Locale.ROOT, "sample at %5d s", seconds));
        for (int node : SecuredCluster.NODES) {
            Sample sample = Sample.take(cluster.process(node).pid(), cluster.data(node));
            samplesByNode.computeIfAbsent(node, absent -> new ArrayList<>()).add(sample);
            line.append(" |");
            for (Resource resource : Resource.values()) {
                line.append(String.format(Locale.ROOT, " %6d", resource.of(sample)));
            }
        }
        System.out.println(line);
    }

    private void judgeResources(int node, List<Sample> samples) {
        for (Resource resource : Resource.values()) {
            String subject = "rise of " + resource + " on node " + node + " from the third quarter to the fourth";
            boolean judged = MINUTES >= MINUTES_TO_LEVEL && (resource == Resource.DISK_KIB || !Fault.restarts(node));
            System.out.println(subject + ": " + resource.rise(samples) + (judged ? "" : " (not judged)"));
            if (judged) {
                verdict.assertThat(resource.rise(samples)).as(subject).isLessThanOrEqualTo(resource.allowedRise);
            }
        }
        if (!Fault.restarts(node)) {
            System.out.println("growth of the heap of node " + node + " in the second half:");
            samples.get(samples.size() - 1)
                    .growthSince(samples.get(samples.size() / 2))
                    .forEach(System.out::println);
        }
    }
}
