package io.corduroy.http;

import static io.corduroy.server.health.ProblemKind.CERTIFICATE_EXPIRED;
import static io.corduroy.server.health.ProblemKind.DISK_FAILING;
import static io.corduroy.server.health.ProblemKind.DISK_FULL;
import static io.corduroy.server.health.ProblemKind.DISK_LOW;
import static io.corduroy.server.health.ProblemKind.DISK_SLOW;
import static io.corduroy.server.health.ProblemKind.DISK_STALLED;
import static io.corduroy.server.health.ProblemKind.FENCE_PENDING;
import static io.corduroy.server.health.ProblemKind.FEW_REPLICAS;
import static io.corduroy.server.health.ProblemKind.NODE_UNREACHABLE;
import static io.corduroy.server.health.ProblemKind.OUT_OF_SYNC;
import static io.corduroy.server.health.ProblemKind.PARTITION_OFFLINE;
import static io.corduroy.server.health.ProblemKind.PARTITION_STOPPED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.harness.ClusterBuilder;
import io.corduroy.server.Node;
import io.corduroy.server.health.ProblemKind;
import io.corduroy.server.login.Authenticator;
import io.corduroy.server.mirror.StoredSource;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSRuntimeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Following a problem's remedy ends it. The kinds that need a mirror, a stalled loop or a file limit are in those tests. */
@Tag("slow")
class RemediesTest {
    private static final Path KEY_STORES = Path.of("../../../cluster/transport/src/test/resources/tls");
    private static final int MIB = 1 << 20;

    private final List<TestNode> nodes = new ArrayList<>();
    private final Path directory;
    private final FaultyDisk disk;

    RemediesTest(@TempDir Path directory) {
        this.directory = directory;
        disk = new FaultyDisk(directory);
    }

    @AfterEach
    void close() {
        disk.fsyncMs = 0;
        nodes.forEach(TestNode::close);
    }

    @Test
    void aPurgeEndsALowDisk() throws IOException {
        TestNode node = standalone();
        send(node, 30);
        long lowBytes = Math.min(2048L * MIB, directory.toFile().getTotalSpace() / 4);
        disk.capacityBytes = disk.usedBytes() + lowBytes - 4 * MIB;
        await(node, DISK_LOW);

        node.ok("message/purge", "name", "orders");

        await(node);
    }

    @Test
    void replacingAnExpiredCertificateNeedsNoRestart() throws IOException {
        Path keyStore = Files.copy(KEY_STORES.resolve("expired.p12"), directory.resolve("server.p12"));
        TestNode node = own(new TestNode(
                "tls.enabled=true", "http.tls=false", "tls.key-store=" + keyStore, "tls.key-store-password=changeit"));
        await(node, CERTIFICATE_EXPIRED);

        Files.copy(KEY_STORES.resolve("listener.p12"), keyStore, StandardCopyOption.REPLACE_EXISTING);

        await(node);
    }

    @Test
    void deletingItsFileEndsAPendingFence() throws IOException {
        TestNode node = standalone();
        Path file = Files.createFile(directory.resolve(StoredSource.TO_FENCE));
        await(node, FENCE_PENDING);

        Files.delete(file);

        await(node);
    }

    @Test
    @Tag("full")
    void spaceEndsAFullDisk() throws IOException {
        TestNode node = standalone();
        disk.capacityBytes = 0;
        assertThatThrownBy(() -> send(node, 100)).isInstanceOf(JMSRuntimeException.class);
        await(node, DISK_FULL);

        disk.capacityBytes = 1L << 50;

        await(node);
    }

    @Test
    @Tag("full")
    void aDiskThatRespondsAgainIsNeitherStalledNorSlow() throws IOException {
        TestNode node = standalone();
        disk.fsyncMs = Long.MAX_VALUE;
        CompletableFuture<Void> sent = CompletableFuture.runAsync(() -> send(node, 1));
        await(node, DISK_STALLED);

        disk.fsyncMs = 1_500;
        await(node, DISK_SLOW);
        disk.fsyncMs = 0;

        await(node);
        sent.join();
    }

    @Test
    @Tag("full")
    void aRestartOnARepairedDiskEndsItsFailure() throws IOException {
        TestNode node = standalone();
        disk.failing = true;
        assertThat(node.post("queue/create", "name", "orders").status()).isNotEqualTo(200);
        await(node, DISK_FAILING, PARTITION_STOPPED);

        disk.failing = false;
        node.close();

        TestNode restarted = standalone();
        send(restarted, 1);
        await(restarted);
    }

    @Test
    @Tag("full")
    void startingNodesAndLoweringTheFactorEndTheProblemsOfReplication() throws IOException {
        ClusterBuilder cluster = new ClusterBuilder(directory, 3);
        TestNode first = own(new TestNode(cluster.settings(1)));
        TestNode second = own(new TestNode(cluster.settings(2)));
        TestNode third = own(new TestNode(cluster.settings(3)));
        await(first);

        third.close();
        await(first, NODE_UNREACHABLE, OUT_OF_SYNC);
        second.close();
        await(first, PARTITION_OFFLINE);
        own(new TestNode(cluster.settings(2)));
        own(new TestNode(cluster.settings(3)));
        await(first);

        first.ok("cluster/replication-factor", "factor", 3);
        first.ok("cluster/leave", "node", 3, "force", true);
        await(first, FEW_REPLICAS);
        first.ok("cluster/replication-factor", "factor", 2, "force", true);
        await(first);
    }

    private TestNode standalone() throws IOException {
        return own(new TestNode(Node.start(
                TestNode.config("node.data=" + directory, "node.partitions=1", "log.segment-size=8MiB"),
                Authenticator.ANYBODY,
                disk.open())));
    }

    private TestNode own(TestNode node) {
        nodes.add(node);
        return node;
    }

    private static void send(TestNode node, int mib) {
        try (JMSContext context = node.jms("")) {
            for (int i = 0; i < 2 * mib; i++) {
                context.createProducer().send(context.createQueue("orders"), new byte[MIB / 2]);
            }
        }
    }

    /** Waits until the node lists these problems, or none if there are none. */
    private static void await(TestNode node, ProblemKind... kinds) {
        List<String> keys = Stream.of(kinds).map(ProblemKind::key).toList();
        TestNode.await(() -> keys + ": " + node.post("cluster/problems").text(), () -> {
            List<String> listed = node.ok("cluster/problems").column("problem");
            return keys.isEmpty() ? listed.isEmpty() : listed.containsAll(keys);
        });
    }
}
