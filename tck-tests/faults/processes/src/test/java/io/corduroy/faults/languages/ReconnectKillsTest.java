package io.corduroy.faults.languages;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.faults.cluster.Leaders;
import io.corduroy.faults.languages.Pipeline.Library;
import io.corduroy.harness.Await;
import io.corduroy.harness.ClusterBuilder;
import io.corduroy.harness.Servers;
import io.corduroy.harness.Tools;
import io.corduroy.transport.LocalPorts;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Kills the nodes of a cluster under Python and Node clients of AMQP and STOMP: first each in turn, then random leaders. */
@Tag("full")
class ReconnectKillsTest {
    private static final int KILLS = Integer.getInteger("kills", 3);
    private static final int NODES = 3;

    private final List<Integer> amqp =
            Stream.generate(LocalPorts::reserve).limit(NODES).toList();
    private final List<Integer> stomp =
            Stream.generate(LocalPorts::reserve).limit(NODES).toList();
    private final List<Pipeline> pipelines = new ArrayList<>();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @Test
    @Timeout(value = 90, unit = TimeUnit.MINUTES)
    void nothingConfirmedIsLostAndNothingStalls() throws Exception {
        long seed = Long.getLong("seed", System.nanoTime());
        System.out.println("seed " + seed + ", logs in " + directory);
        Random random = new Random(seed);
        try (Servers servers = new ClusterBuilder(directory, NODES)
                .setEach(node -> List.of(
                        "node.partitions=3",
                        "log.segment-size=8MiB",
                        "amqp.address=127.0.0.1:" + amqp.get(node - 1),
                        "stomp.address=127.0.0.1:" + stomp.get(node - 1)))
                .processes(List.of("-Xmx256m"))) {
            servers.start();
            new CorduroyConnectionFactory(servers.url() + "?connectAttempts=100")
                    .createConnection()
                    .close();
            startClients();
            for (int kill = 1; kill <= KILLS; kill++) {
                int victim = kill <= NODES ? kill : Leaders.any(servers, random);
                awaitProgress();
                servers.kill(victim);
                long killedNs = System.nanoTime();
                awaitProgress();
                System.out.println("kill " + kill + ", node " + victim + ": all go on after "
                        + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - killedNs) + " ms");
                if (kill < KILLS) {
                    servers.start(victim);
                    Await.until("each node sees all others", servers::areTogether);
                }
            }
            for (Pipeline each : pipelines) {
                each.finishAndCheck();
            }
        } finally {
            pipelines.forEach(Pipeline::close);
        }
    }

    /** Each library consumes from a queue and a durable subscription, which other libraries fill. */
    private void startClients() throws Exception {
        List<String> proton = Tools.python(script("client.py"), "proton");
        List<String> stompPy = Tools.python(script("client.py"), "stomp");
        List<String> node = Tools.node(script("client.js"));
        List<Library> consumers = List.of(
                new Library("proton", proton, "amqp", amqp),
                new Library("rhea", node, "amqp", amqp),
                new Library("stomppy", stompPy, "stomp", stomp),
                new Library("stompit", node, "stomp", stomp));
        List<Library> producers = new ArrayList<>(consumers);
        for (String kind : List.of("queue", "topic")) {
            Collections.rotate(producers, 1);
            for (int i = 0; i < consumers.size(); i++) {
                pipelines.add(new Pipeline(directory, kind, producers.get(i), consumers.get(i), pipelines.size()));
            }
        }
        for (Pipeline each : pipelines) {
            each.begin();
        }
    }

    private static Path script(String name) {
        return Path.of("src/test/resources/io/corduroy/faults/languages", name).toAbsolutePath();
    }

    private void awaitProgress() throws Exception {
        for (Pipeline each : pipelines) {
            each.mark();
        }
        for (Pipeline each : pipelines) {
            each.awaitProgress();
        }
    }
}
