package io.corduroy.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.faults.cluster.Leaders;
import io.corduroy.harness.Await;
import io.corduroy.harness.ClusterBuilder;
import io.corduroy.harness.CommandProcess;
import io.corduroy.harness.Delay;
import io.corduroy.harness.DeliveryHistory;
import io.corduroy.harness.Servers;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminColumn;
import jakarta.jms.Session;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** While applications work, a fourth server joins three others, a partition moves to it, and another server leaves and is switched off, all with the commands that an operator types. */
@Tag("full")
@Tag("alone")
class GrowingClusterTest {
    private static final int PARTITIONS = 3;
    private static final long LONGEST_PAUSE_MS = 3_000L * Integer.getInteger("patience", 1);

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void applicationsNoticeNothingWhenServersComeAndGo() throws Exception {
        Path directory = Files.createTempDirectory(Path.of(System.getProperty("work.dir", "target")), "growing-");
        DeliveryHistory history = new DeliveryHistory();
        String queue = new QueuesByPartition(PARTITIONS).on(1, "moving");
        try (Servers servers = new ClusterBuilder(directory, 4)
                .founders(3)
                .set("node.partitions=" + PARTITIONS, "log.segment-size=8MiB")
                .processes(List.of("-Xmx256m"))) {
            for (int founder = 1; founder <= 3; founder++) {
                servers.start(founder);
            }
            CorduroyConnectionFactory factory = new CorduroyConnectionFactory(servers.url());
            try (Workload work = new Workload(factory, queue, history, TimeUnit.MILLISECONDS.toNanos(5))) {
                work.startProducer("p1");
                work.startProducer("p2");
                work.startTransactedProducer("t1");
                work.startConsumer("auto", Session.AUTO_ACKNOWLEDGE);
                work.startConsumer("transacted", Session.SESSION_TRANSACTED);
                work(history, 500);
                Pauses pauses = Pauses.of(history);

                servers.start(4);
                List<String> fourth = servers.urls().subList(3, 4);
                await(() -> column(fourth, AdminVerb.CLUSTER_STATUS, AdminColumn.NODE), List.of("1", "2", "3", "4"));
                corduroy(fourth.get(0), "cluster", "move", "1", "--to", "4,2,3");
                assertThat(column(fourth, AdminVerb.CLUSTER_PARTITIONS, AdminColumn.REPLICAS))
                        .startsWith("4 2 3");
                work(history, 500);

                corduroy(fourth.get(0), "cluster", "leave", "2");
                servers.kill(2);
                assertThat(column(fourth, AdminVerb.CLUSTER_STATUS, AdminColumn.NODE))
                        .containsExactly("1", "3", "4");
                assertThat(column(fourth, AdminVerb.CLUSTER_PARTITIONS, AdminColumn.REPLICAS))
                        .allMatch(nodes -> nodes.length() == 5 && !nodes.contains("2"), "three copies, none on node 2");
                work(history, 1_000);

                System.out.printf("longest pause: %d ms; %s%n", pauses.end(), history.summary());
                assertThat(pauses.end()).isLessThan(LONGEST_PAUSE_MS);
                work.stopProducing();
                UnderFire.drain(history);
                assertThat(work.exceptions()).as("calls that threw").isZero();
            }
        }
        assertThat(history.violations()).as("logs in %s", directory).isEmpty();
    }

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void growsToSixPartitionsAndFiveNodesWithoutAClientError() throws Exception {
        Path directory = Files.createTempDirectory(Path.of(System.getProperty("work.dir", "target")), "growing-");
        DeliveryHistory old = new DeliveryHistory();
        DeliveryHistory added = new DeliveryHistory();
        try (Servers servers = new ClusterBuilder(directory, 5)
                .founders(3)
                .set("node.partitions=" + PARTITIONS, "log.segment-size=8MiB")
                .processes(List.of("-Xmx256m"))) {
            for (int founder = 1; founder <= 3; founder++) {
                servers.start(founder);
            }
            String url = servers.url();
            List<String> first = servers.urls().subList(0, 1);
            await(() -> column(first, AdminVerb.CLUSTER_PARTITIONS, AdminColumn.HEALTH), Collections.nCopies(3, "ok"));
            corduroy(url, "queue", "create", "old", "--partitions", "3");
            try (Workload onOld = load(url, "old", old)) {
                work(old, 300);
                servers.start(4);
                servers.start(5);
                await(
                        () -> column(first, AdminVerb.CLUSTER_STATUS, AdminColumn.NODE),
                        List.of("1", "2", "3", "4", "5"));
                corduroy(url, "cluster", "grow", "6", "--yes");
                corduroy(url, "queue", "create", "added", "--partitions", "3", "--layout", "4,5,6");
                try (Workload onAdded = load(url, "added", added)) {
                    work(added, 300);
                    corduroy(url, "cluster", "replication-factor", "5");
                    await(() -> replicaCounts(first), Collections.nCopies(6, "5"));
                    await(
                            () -> column(first, AdminVerb.CLUSTER_PARTITIONS, AdminColumn.HEALTH),
                            Collections.nCopies(6, "ok"));

                    servers.kill(2); // five replicas tolerate two failures
                    servers.kill(4);
                    work(old, 300);
                    work(added, 300);
                    servers.start(2);
                    servers.start(4);
                    await(
                            () -> column(first, AdminVerb.CLUSTER_PARTITIONS, AdminColumn.HEALTH),
                            Collections.nCopies(6, "ok"));
                    corduroy(url, "cluster", "replication-factor", "3", "--force");
                    await(() -> replicaCounts(first), Collections.nCopies(6, "3"));
                    work(added, 300);

                    onOld.stopProducing();
                    onAdded.stopProducing();
                    UnderFire.drain(old);
                    UnderFire.drain(added);
                    assertThat(onOld.exceptions() + onAdded.exceptions())
                            .as("calls that threw; logs in %s", directory)
                            .isZero();
                }
            }
        }
        System.out.printf("original partitions: %s%nadded partitions: %s%n", old.summary(), added.summary());
        assertThat(old.violations()).as("logs in %s", directory).isEmpty();
        assertThat(added.violations()).as("logs in %s", directory).isEmpty();
    }

    private static Workload load(String url, String queue, DeliveryHistory history) {
        Workload work =
                new Workload(new CorduroyConnectionFactory(url), queue, history, TimeUnit.MILLISECONDS.toNanos(20));
        work.startProducer("p1");
        work.startProducer("p2");
        work.startTransactedProducer("t1");
        work.startConsumer("auto", Session.AUTO_ACKNOWLEDGE);
        work.startConsumer("transacted", Session.SESSION_TRANSACTED);
        return work;
    }

    private static List<String> replicaCounts(List<String> urls) {
        return column(urls, AdminVerb.CLUSTER_PARTITIONS, AdminColumn.REPLICAS).stream()
                .map(nodes -> String.valueOf(nodes.split(" ", -1).length))
                .toList();
    }

    /** Until so many more messages have come. */
    private static void work(DeliveryHistory history, int count) {
        long enough = history.deliveries() + count;
        Await.until(count + " more messages are delivered", () -> history.deliveries() >= enough);
    }

    private static void await(Supplier<List<String>> asked, List<String> expected) {
        Await.until("the cluster reports " + expected, () -> asked.get().equals(expected));
    }

    private static List<String> column(List<String> urls, AdminVerb verb, AdminColumn column) {
        return Leaders.ask(urls, verb).stream()
                .map(row -> row.getOrDefault(column.key(), ""))
                .toList();
    }

    /** Runs the command as an operator does. */
    private static void corduroy(String url, String... words) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(words));
        command.addAll(List.of("--url", url));
        String output = CommandProcess.run(command.toArray(String[]::new)).succeeded();
        System.out.println("corduroy " + String.join(" ", words) + "\n" + output);
    }

    /** How long no message came, at most. */
    private static final class Pauses {
        private final DeliveryHistory history;
        private final Thread watch = new Thread(this::watch, "pauses");
        private volatile boolean over;
        private long longestNs;

        static Pauses of(DeliveryHistory history) {
            Pauses pauses = new Pauses(history);
            pauses.watch.start();
            return pauses;
        }

        private Pauses(DeliveryHistory history) {
            this.history = history;
        }

        private void watch() {
            long seen = history.deliveries();
            long seenNs = System.nanoTime();
            while (!over) {
                Delay.forMs(5); // the sampling interval
                long nowNs = System.nanoTime();
                longestNs = Math.max(longestNs, nowNs - seenNs);
                if (history.deliveries() != seen) {
                    seen = history.deliveries();
                    seenNs = nowNs;
                }
            }
        }

        /** In milliseconds. */
        long end() throws InterruptedException {
            over = true;
            watch.join();
            return TimeUnit.NANOSECONDS.toMillis(longestNs);
        }
    }
}
