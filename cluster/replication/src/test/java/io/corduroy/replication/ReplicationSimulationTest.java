package io.corduroy.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The real replica and the real log on disks that lose, networks that cut and clocks that differ, with nominations that make no sense.
 *
 * <p>{@code -Dseeds=20000} runs more of them, {@code -Dseed=N} one.
 */
@Tag("slow")
class ReplicationSimulationTest {
    private static final long SEEDS = Long.getLong("seeds", 250L * Integer.getInteger("test.scale", 1));
    private static final int MUTANT_SEEDS = 3_000;

    @Test
    void losesNothingThatWasCommittedWhateverHappens() {
        long first = Long.getLong("seed", 0);
        long last = Long.getLong("seed", SEEDS - 1);
        long batches = 0;
        long epochs = 0;
        long copies = 0;
        for (long seed = first; seed <= last; seed++) {
            SimulatedCluster cluster = new SimulatedCluster(seed, new SafetyRules());
            try {
                cluster.run(600);
            } catch (RuntimeException e) {
                throw new AssertionError("seed " + seed + ": " + e.getMessage() + cluster.describe(), e);
            }
            batches += cluster.judge().committedBatches();
            epochs += cluster.judge().epochs();
            copies += cluster.nodes().stream().mapToInt(SimulatedNode::copies).sum();
        }

        long seeds = last - first + 1;
        assertThat(batches).as("committed batches").isGreaterThan(10 * seeds);
        assertThat(epochs).as("reigns").isGreaterThanOrEqualTo(seeds);
        assertThat(copies).as("logs copied as a whole").isGreaterThanOrEqualTo(seeds / 50);
    }

    /** A replica restarts while catching up, and its next batches are deleted. The leader must not probe it forever. */
    @Test
    void copiesTheLogToAReplicaWhoseMissingPartWasDeletedDuringItsStart() {
        new SimulatedCluster(2040, new SafetyRules()).run(600);
        SimulatedCluster.acknowledgingWritten(2443, new SafetyRules()).run(600);
    }

    @Test
    void losesNoUnsyncedWriteIfAPowerLossChangesTheReplicasIdentity() {
        long first = Long.getLong("seed", 0);
        long last = Long.getLong("seed", SEEDS - 1);
        long batches = 0;
        for (long seed = first; seed <= last; seed++) {
            SimulatedCluster cluster = SimulatedCluster.acknowledgingWritten(seed, new SafetyRules());
            try {
                cluster.run(600);
            } catch (RuntimeException e) {
                throw new AssertionError("seed " + seed + ": " + e.getMessage() + cluster.describe(), e);
            }
            batches += cluster.judge().committedBatches();
        }

        assertThat(batches).as("committed batches").isGreaterThan(10 * (last - first + 1));
    }

    @Test
    void detectsAReplicaThatKeepsItsIdentityAfterAPowerLoss() {
        SafetyRules mistaken = new SafetyRules() {
            @Override
            boolean isVoter(Membership membership, int node, long disk) {
                return membership.isVoter(node);
            }
        };

        assertThatThrownBy(() -> {
                    for (long seed = 0; seed < MUTANT_SEEDS; seed++) {
                        SimulatedCluster.acknowledgingWritten(seed, mistaken).run(600);
                    }
                })
                .isInstanceOf(RuntimeException.class);
    }
}
