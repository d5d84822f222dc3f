package io.corduroy.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.metadata.ClusterImage.Partition;
import io.corduroy.metadata.MetadataRecord.Leaving;
import io.corduroy.metadata.MetadataRecord.Rebalancing;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.LongRange;

/** Nodes come, die, are told to leave and may stay after all, in any order and several at once, whether or not it makes sense. */
@Tag("slow")
class RelocationPropertyTest {
    private static final int WISHES = 15;
    private static final int MOST_ROUNDS = 120;

    private static long staying(ClusterImage image) {
        return image.nodes().values().stream().filter(node -> !node.leaving()).count();
    }

    private static boolean isDone(ClusterImage image) {
        return staying(image) == image.nodes().size()
                && image.partitions().values().stream().noneMatch(Partition::isMoving);
    }

    private static void requireAllReplicas(ClusterImage image) {
        assertThat(image.partitions().values())
                .allMatch(partition -> partition.replicas().size() == ReplicaPlacement.COPIES)
                .allMatch(partition -> partition.copies().position() == 0
                        || partition.copies().voters().size() == ReplicaPlacement.COPIES);
    }

    @Property(tries = 100, shrinking = ShrinkingMode.OFF)
    void noReplicaIsLostAndANodeLeavesWhenEnoughOthersAreOnline(@ForAll @LongRange(min = 0, max = 1L << 40) long seed) {
        Random random = new Random(seed);
        int last = ReplicaPlacement.COPIES + random.nextInt(3);
        ClusterTwin cluster = new ClusterTwin(last, 1 + random.nextInt(6));
        cluster.run(1_000);

        for (int wish = 0; wish < WISHES; wish++) {
            int node = 1 + random.nextInt(last);
            switch (random.nextInt(7)) {
                case 0, 1, 2 -> cluster.tell(new Leaving(node, random.nextInt(4) > 0));
                case 3 -> cluster.tell(new Rebalancing(true));
                case 4 -> cluster.kill(node);
                case 5 -> cluster.start(node);
                default -> cluster.start(++last);
            }
            cluster.run(random.nextInt(1_000));
            requireAllReplicas(cluster.image);
        }

        int lost = 1 + random.nextInt(last); // for ever, and perhaps on its way to a copy
        for (int node = 1; node <= last; node++) {
            cluster.start(node);
        }
        cluster.kill(lost);
        cluster.run(1_000);
        cluster.tell(new Leaving(lost, true));
        while (staying(cluster.image) < ReplicaPlacement.COPIES) {
            cluster.start(++last);
            cluster.run(1_000);
        }
        for (int round = 0; round < MOST_ROUNDS && !isDone(cluster.image); round++) {
            cluster.run(500);
        }

        assertThat(isDone(cluster.image)).as("%s", cluster.image).isTrue();
        requireAllReplicas(cluster.image);
        assertThat(cluster.image.nodes()).doesNotContainKey(lost);
        assertThat(cluster.image.partitions().values())
                .allMatch(partition -> cluster.image.nodes().keySet().containsAll(partition.replicas()));
    }
}
