package io.corduroy.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class SuccessionTest {
    private static final Membership THREE = Membership.of(1, 2, 3);

    private static Succession of(int node, Integer... view) {
        Succession succession = new Succession(node, 100, 0);
        succession.onView(List.of(view));
        return succession;
    }

    @Test
    void theOldestVoterLeadsAtOnce() {
        assertThat(of(2, 4, 2, 1, 3).isDue(-1, THREE, 0)).isTrue();
        assertThat(of(1, 4, 2, 1, 3).isDue(-1, THREE, 0)).isFalse();
        assertThat(of(4, 4, 2, 1, 3).isDue(-1, THREE, 1_000))
                .as("it has no vote")
                .isFalse();
    }

    @Test
    void theNextOneTriesWhenItDoesNot() {
        Succession second = of(1, 2, 1, 3);

        assertThat(second.isDue(-1, THREE, 99)).isFalse();
        assertThat(second.isDue(-1, THREE, 100)).isTrue();
        assertThat(second.isDue(-1, THREE, 150)).as("the others first").isFalse();
        assertThat(second.isDue(-1, THREE, 400)).isTrue();
    }

    @Test
    void noNodeIsNominatedWhileTheLeaderIsThere() {
        Succession first = of(2, 2, 1, 3);

        assertThat(first.isDue(3, THREE, 1_000)).isFalse();
        first.onView(List.of(2, 1));
        assertThat(first.isDue(3, THREE, 1_001)).isTrue();
    }

    @Test
    void aNodeThatWasPausedFirstListensForTheLeader() {
        Succession first = of(2, 2, 1, 3);
        first.isDue(3, THREE, 0);

        assertThat(first.isDue(-1, THREE, 1_000)).isFalse();
        assertThat(first.isDue(-1, THREE, 1_100)).isTrue();
    }

    @Test
    void aMinorityDoesNotTry() {
        assertThat(of(2, 2).isDue(-1, THREE, 1_000)).isFalse();
    }
}
