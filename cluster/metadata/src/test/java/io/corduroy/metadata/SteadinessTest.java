package io.corduroy.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class SteadinessTest {
    private final ClusterTwin cluster = new ClusterTwin(3, 3);

    @BeforeEach
    void form() {
        cluster.run(15_000);
        cluster.records.clear();
    }

    @Test
    void theWaitDoublesWithEachRelapseUntilItIsForgotten() {
        List<Integer> waits = new ArrayList<>();

        for (int relapse = 0; relapse < 7; relapse++) {
            pause(1);
            waits.add(secondsUntilItLeads(1));
        }
        cluster.run(650_000);
        pause(1);
        waits.add(secondsUntilItLeads(1));

        assertThat(waits).containsExactly(10, 20, 40, 80, 160, 320, 320, 10);
    }

    @Test
    void announcedRestartsDoNotLengthenTheWait() {
        for (int restart = 0; restart < 3; restart++) {
            cluster.leaving.add(1);
            cluster.run(1_000);
            cluster.kill(1);
            cluster.run(1_000);
            cluster.leaving.clear();
            cluster.start(1);

            assertThat(secondsUntilItLeads(1)).isEqualTo(10);
        }
    }

    @Test
    void theWaitBeginsWhenTheNodeIsReady() {
        cluster.kill(1);
        cluster.run(1_000);
        cluster.notReady.add(1);
        cluster.start(1);

        cluster.run(60_000);
        assertThat(cluster.loads()).doesNotContainKey(1);

        cluster.notReady.clear();
        assertThat(secondsUntilItLeads(1)).isEqualTo(10);
    }

    @Test
    void theWaitBeginsWhenTheNodeListensForClients() {
        cluster.kill(1);
        cluster.run(1_000);
        cluster.notListening.add(1);
        cluster.start(1);

        cluster.run(60_000);
        assertThat(cluster.loads()).doesNotContainKey(1);

        cluster.notListening.clear();
        assertThat(secondsUntilItLeads(1)).isEqualTo(10);
    }

    @Test
    void leadershipReturnsWhereNoNodeListensForClients() {
        cluster.notListening.addAll(List.of(1, 2, 3));

        pause(1);

        assertThat(secondsUntilItLeads(1)).isEqualTo(10);
    }

    @Test
    void aNodeOnProbationSucceedsNoLeaderWhileAnotherCan() {
        pause(1);

        cluster.tell(new MetadataRecord.Draining(2, true));
        cluster.run(1_000);

        assertThat(cluster.loads()).isEqualTo(Map.of(3, 3));
    }

    @Test
    void aNodeOnProbationLeadsIfNoOtherCan() {
        pause(1);

        cluster.behind.add(3);
        cluster.kill(2);

        assertThat(cluster.run(3_000)).isPositive();
    }

    @Test
    void aPauseOfTheControllerIsNoSilenceOfTheOthers() {
        cluster.applyLate(List.of(), 6_000);

        assertThat(cluster.decide()).isEmpty();
    }

    @Test
    void theReportKeepsItsFormat() throws IOException {
        Report report = new Report(
                7, 9, false, "", "", List.of(), ClusterTwin.release(3), Map.of(), "eu-1", DiskCondition.HEALTHY, false);

        assertThat(report.encode()).isEqualTo(ZonesTest.golden("Report-not-ready"));
        assertThat(Report.decode(ZonesTest.golden("Report-not-ready"))).isEqualTo(report);
    }

    private void pause(int node) {
        cluster.stop(node);
        cluster.run(2_600);
        cluster.resume(node);
        cluster.run(200);
        assertThat(cluster.loads()).doesNotContainKey(node);
    }

    /** Rounded to the nearest five. */
    private int secondsUntilItLeads(int node) {
        int seconds = 0;
        while (!cluster.loads().containsKey(node) && seconds < 1_000) {
            cluster.run(1_000);
            seconds++;
        }
        return (seconds + 2) / 5 * 5;
    }
}
