package io.corduroy.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class QuorumWitnessTest {
    private final QuorumWitness witness = new QuorumWitness(ReplicaConfig.standard());

    private void heartbeats(long epoch, long fromMs, long toMs) {
        for (long ms = fromMs; ms <= toMs; ms += 100) {
            witness.onMessage(new PeerMessage.AppendRequest(epoch, 0, 0, List.of(), 0, 0, ms * 1_000_000));
        }
    }

    @Test
    void aLeaderThatOutlastsThreeLeasesHasAQuorum() {
        heartbeats(1, -1_000, 1_400);

        assertThat(witness.hasSeenQuorum()).isTrue();
    }

    @Test
    void pausesRepetitionsAndShortEpochsProveNothing() {
        heartbeats(1, 0, 1_600);
        heartbeats(2, 2_000, 3_600);
        heartbeats(2, 2_000, 3_600);
        heartbeats(1, 4_000, 9_000);
        heartbeats(2, 60_000, 60_000);

        assertThat(witness.hasSeenQuorum()).isFalse();
    }
}
