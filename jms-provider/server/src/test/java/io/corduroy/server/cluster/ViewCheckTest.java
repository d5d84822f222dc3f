package io.corduroy.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.server.health.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ViewCheckTest {
    private final ViewCheck check = new ViewCheck(2);
    private int second;

    /** Returns the seconds at which the node rejoins. */
    private List<Integer> pass(int seconds, Set<Integer> linked, Set<Integer> unreached) {
        List<Integer> rejoins = new ArrayList<>();
        for (int end = second + seconds; second < end; second++) {
            check.compare(linked, unreached, TimeUnit.SECONDS.toNanos(second));
            if (check.takeRejoin(TimeUnit.SECONDS.toNanos(second))) {
                rejoins.add(second);
            }
        }
        return rejoins;
    }

    @Test
    void aViewWithAllLinkedNodesGivesTheOrder() {
        check.onView(List.of(3, 2, 1));

        assertThat(check.compare(Set.of(3), Set.of(1), 0)).containsExactly(3, 2, 1);
    }

    @Test
    void aLinkedNodeIsLiveWhateverTheViewSays() {
        assertThat(check.compare(Set.of(3), Set.of(1), 0)).containsExactly(2, 3);

        check.onView(List.of(3, 2));

        assertThat(check.compare(Set.of(1, 3), Set.of(), 0)).containsExactly(1, 2, 3);
        assertThat(check.compare(Set.of(3), Set.of(1), 0)).containsExactly(3, 2);
    }

    @Test
    void reportsADifferenceWhileItLasts() {
        check.onView(List.of(2, 3));

        pass(20, Set.of(1), Set.of(3));
        assertThat(check.problem()).isEmpty();
        pass(1, Set.of(1), Set.of(3));
        assertThat(check.problem().map(Problem::detail))
                .contains("nodes [1] are connected for replication but missing from the membership view, and nodes [3]"
                        + " are in the membership view but not connected for replication");
        check.onView(List.of(2, 1));
        pass(1, Set.of(1), Set.of(3));
        assertThat(check.problem()).isEmpty();
    }

    @Test
    void aMinorityRejoinsEverMoreRarely() {
        check.onView(List.of(2));

        assertThat(pass(1_000, Set.of(1, 3), Set.of())).containsExactly(20, 60, 140, 300, 620, 940);

        check.onView(List.of(1, 3, 2));
        assertThat(pass(1_000, Set.of(1, 3), Set.of())).isEmpty();

        check.onView(List.of(2));
        assertThat(pass(30, Set.of(1, 3), Set.of())).containsExactly(2_020);
    }

    @Test
    void aMajorityLetsTheOthersTryFirst() {
        check.onView(List.of(1, 2));

        assertThat(pass(100, Set.of(1, 3), Set.of())).containsExactly(60);
    }
}
