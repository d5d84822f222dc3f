package io.corduroy.faults.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.faults.Workers;
import io.corduroy.faults.cluster.Leaders;
import io.corduroy.harness.Await;
import io.corduroy.harness.CommandProcess;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Follows docs/mirroring.md under load: a planned switch, a fail-back, a disaster, and another fail-back. */
@Timeout(value = 30, unit = TimeUnit.MINUTES)
class RunbookTest {
    private static final long WAIT_MS = 120_000;
    private static final int CONFLICT = 4;

    private final Path directory = Site.workDirectory("runbook-");

    RunbookTest() throws IOException {}

    @Test
    @Tag("full")
    void aStandaloneServerMovesToTheOtherSiteAndBack() throws Exception {
        followTheRunbook(1, 3);
    }

    /** With two log partitions, one of the three nodes leads none, and has to learn of the fence from the others. */
    @Test
    @Tag("full")
    void aClusterMovesToTheOtherSiteAndIsFoundedAgain() throws Exception {
        followTheRunbook(3, 2);
    }

    private void followTheRunbook(int nodes, int partitions) throws Exception {
        try (Site east = new Site(directory.resolve("east"), nodes, partitions);
                Site west = new Site(directory.resolve("west"), 1, partitions)) {
            String bothSites = Site.urlOf(east, west);
            east.start();
            try (Applications applications = new Applications("planned", bothSites, partitions)) {
                switchTo(west, east, applications);
                failBack(east, west, applications);
                applications.finish();
            }

            loseAndPromote(east, west);

            recoverLateMessage(east, west);
            try (Applications applications = new Applications("recovered", bothSites, partitions)) {
                failBack(east, west, applications);
                applications.finish();
            }
            requireOrders(east, "early", "late");
        } catch (AssertionError e) {
            throw new AssertionError(e.getMessage() + "\nlogs and data in " + directory, e);
        }
    }

    /** The section "Planned switch". */
    private static void switchTo(Site next, Site source, Applications applications) throws Exception {
        MirrorProcess mirror = next.startMirror(source.url());
        if (source.isCluster()) {
            assertThat(Leaders.byPartition(source.urls()).tailMap(1).values())
                    .as("leaders of log partitions")
                    .hasSizeLessThan(source.urls().size());
            continueFromEveryNode(source, next, () -> applications.continueThrough(mirror::takeOver));
        } else {
            applications.continueThrough(mirror::takeOver);
        }

        requireFenced(source);
        source.stop();
    }

    /** Clients move on from each node, also from the one that leads nothing. */
    private static void continueFromEveryNode(Site source, Site next, Applications.Change change) throws Exception {
        try (Workers workers = new Workers()) {
            List<Flow> flows = new ArrayList<>();
            for (String node : source.urls()) {
                String url = node + "," + next.url().substring("corduroy://".length());
                String name = "via-" + flows.size();
                flows.add(new Flow(name, url, Flow.Sending.BLOCKING, Flow.Receiving.CLIENT_ACKNOWLEDGE, 40, workers));
            }
            Flow.awaitProgress(flows);

            change.make();

            Flow.awaitProgress(flows);
            workers.finish();
            for (Flow flow : flows) {
                flow.requireNothingLeft();
            }
        }
    }

    private static void requireFenced(Site site) {
        for (String url : site.urls()) {
            assertThatThrownBy(() -> new CorduroyConnectionFactory(url)
                            .createConnection()
                            .close())
                    .as("a connection to %s", url)
                    .hasMessageContaining("this site is fenced");
        }
    }

    /** Steps 2 to 4 of the section "Fail back". */
    private static void failBack(Site old, Site current, Applications applications) throws Exception {
        MirrorProcess mirror = old.startMirror(current.url());
        mirror.awaitState("mirroring");
        applications.continueThrough(mirror::takeOver);

        requireFenced(current);
        current.stop();
        if (old.isCluster()) {
            old.foundCluster();
            applications.awaitProgress();
        }
    }

    /** The section "Disaster". The source confirms one order before the mirror's last cut, and one after it. */
    private static void loseAndPromote(Site source, Site other) throws Exception {
        MirrorProcess mirror = other.startMirror(source.url());
        String url = Site.urlOf(source, other) + "?reconnectTimeoutMs=-1";
        try (Chains chains = new Chains("disaster", url, source.partitions(), Long.getLong("seed", 1))) {
            CommandProcess tooEarly = mirror.run("promote");
            assertThat(tooEarly.status()).as(tooEarly.errors()).isEqualTo(CONFLICT);
            chains.awaitProgress();
            sendOrder(source, "early");
            long earlyMs = System.currentTimeMillis();
            mirror.awaitNewCut();
            mirror.process().signal("STOP");
            sendOrder(source, "late");

            source.kill();
            mirror.process().signal("CONT");
            long cutMs = mirror.awaitState("connecting").cutMs();
            assertThat(mirror.promote()).as("the cut that is promoted").isEqualTo(cutMs);
            mirror.awaitServing();

            assertThat(cutMs).isGreaterThanOrEqualTo(earlyMs);
            assertThat(chains.awaitFailures())
                    .allSatisfy(failure -> assertThat(failure).contains("restored to an earlier state"));
            chains.requirePrefixAt(Site.urlOf(source, other), cutMs);
        }
    }

    /** Step 1 of the section "Fail back", after the old site has returned. */
    private void recoverLateMessage(Site old, Site current) throws Exception {
        old.startProcesses();
        Await.until(
                "the old site is fenced", () -> Files.notExists(current.data(1).resolve("source-to-fence")));
        requireFenced(old);
        old.kill();
        List<String> export = new ArrayList<>(
                List.of("mirror", "export", directory + "/stranded", "--cut", current.data(1) + "/promoted-cut"));
        for (int node = 1; node <= old.urls().size(); node++) {
            export.addAll(
                    List.of(node == 1 ? "--data" : "--also", old.data(node).toString()));
        }
        String file = CommandProcess.run(export.toArray(String[]::new))
                .succeeded()
                .lines()
                .filter(row -> row.startsWith("queue:orders "))
                .findFirst()
                .orElseThrow()
                .split("  +", -1)[1];
        CommandProcess.run("message", "import", "orders", file, "--url", current.url())
                .succeeded();
    }

    private static void sendOrder(Site site, String sent) {
        try (JMSContext context = new CorduroyConnectionFactory(site.url()).createContext()) {
            context.createProducer().setProperty("sent", sent).send(context.createQueue("orders"), sent);
        }
    }

    private static void requireOrders(Site site, String... expected) {
        sendOrder(site, "end");
        try (JMSContext context = new CorduroyConnectionFactory(site.url()).createContext()) {
            JMSConsumer consumer = context.createConsumer(context.createQueue("orders"));
            for (String order : expected) {
                assertThat(consumer.receiveBody(String.class, WAIT_MS)).isEqualTo(order);
            }
            assertThat(consumer.receiveBody(String.class, WAIT_MS)).isEqualTo("end");
        }
    }
}
