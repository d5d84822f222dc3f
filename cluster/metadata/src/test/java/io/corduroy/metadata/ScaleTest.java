package io.corduroy.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.metadata.MetadataRecord.Leads;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Measures the cost of cluster size and the failover time of a large cluster. The build uses a small one. This command
 * prints the results for {@code jms-provider/server/bounds.md}:
 *
 * <pre>
 * mvn verify -pl cluster/metadata -am -Dtest=ScaleTest -Dsurefire.failIfNoSpecifiedTests=false -Dscale.nodes=100 -Dscale.partitions=1000
 * </pre>
 */
class ScaleTest {
    private static final int NODES = Integer.getInteger("scale.nodes", 20);
    private static final int PARTITIONS = Integer.getInteger("scale.partitions", 200);
    private static final int ROUNDS = 400;
    private static final int IMAGES = 20;
    private static final String SIZE = NODES + " nodes, " + PARTITIONS + " partitions: ";

    private final ClusterTwin cluster = settled();

    private static ClusterTwin settled() {
        ClusterTwin cluster = new ClusterTwin(NODES, PARTITIONS);
        cluster.run(1_000);
        assertThat(cluster.isServed()).isTrue();
        return cluster;
    }

    /** The nodes stay in the view, so the controller must first notice their silence. */
    @Test
    void servesAgainSoonAfterNodesAreSilent() {
        cluster.stop(NODES);
        int afterOneMs = cluster.run(4_000);

        for (int node = 1; node <= NODES; node += 3) {
            cluster.stop(node);
        }
        cluster.changeController(); // who decides is among them
        int afterManyMs = cluster.run(11_000);

        System.out.println(SIZE + "led again " + afterOneMs + " ms after one is silent, " + afterManyMs
                + " ms after a third of them is");
        assertThat(afterOneMs).isBetween(1, 3_000);
        assertThat(afterManyMs).isBetween(1, 10_000);
    }

    @Test
    void keepsLittleOfEachPartition() {
        List<ByteBuffer> kept =
                cluster.image.records().stream().map(MetadataRecord::encode).toList();
        long checkpointBytes = kept.stream().mapToLong(ByteBuffer::remaining).sum();
        List<ClusterImage> images = new ArrayList<>();

        long before = usedBytes();
        for (int i = 0; i < IMAGES; i++) {
            images.add(imageOf(kept));
        }
        long imageBytes = (usedBytes() - before) / images.size();

        System.out.println(SIZE + imageBytes + " bytes in memory, " + checkpointBytes + " in a checkpoint");
        assertThat(images.get(0).records()).isEqualTo(cluster.image.records());
        assertThat(checkpointBytes / PARTITIONS).isLessThan(200);
        assertThat(imageBytes / PARTITIONS).isLessThan(1_000);
    }

    private static ClusterImage imageOf(List<ByteBuffer> kept) {
        List<MetadataRecord> records = kept.stream()
                .map(each -> MetadataRecord.decode(each.duplicate()))
                .toList();
        return ClusterImage.EMPTY.with(records, 1);
    }

    private static long usedBytes() {
        for (int i = 0; i < 3; i++) {
            System.gc();
        }
        Runtime runtime = Runtime.getRuntime();
        return runtime.totalMemory() - runtime.freeMemory();
    }

    /** How long that takes is printed and decides nothing. */
    @Test
    void decidesNothingAsLongAsNothingHappensAndOnceWhenManyAreGone() {
        long[] recordNs = new long[ROUNDS];
        long[] quietNs = new long[ROUNDS];
        ByteBuffer record = new Leads(1, 99, 2, 1).encode();
        List<MetadataRecord> decided = new ArrayList<>();
        for (int round = 0; round < ROUNDS; round++) {
            long begunNs = System.nanoTime();
            ClusterImage newer = cluster.image.with(List.of(MetadataRecord.decode(record.duplicate())), round);
            long appliedNs = System.nanoTime();
            decided.addAll(cluster.decide());
            quietNs[round] = System.nanoTime() - appliedNs;
            recordNs[round] = appliedNs - begunNs;
            assertThat(newer.position()).isEqualTo(round);
        }
        for (int node = 1; node <= NODES; node += 3) {
            cluster.kill(node);
        }
        long begunNs = System.nanoTime();
        List<MetadataRecord> afterLoss = cluster.decide();
        long lossNs = System.nanoTime() - begunNs;

        System.out.println(SIZE + median(recordNs) + " µs to fold a fact, " + median(quietNs) + " to decide nothing, "
                + lossNs / 1_000 + " to decide about the loss of a third");
        assertThat(decided).isEmpty();
        assertThat(afterLoss)
                .filteredOn(MetadataRecord.Nominated.class::isInstance)
                .hasSize(1);
    }

    private static long median(long[] values) {
        long[] sorted = values.clone();
        Arrays.sort(sorted);
        return sorted[sorted.length / 2] / 1_000;
    }
}
