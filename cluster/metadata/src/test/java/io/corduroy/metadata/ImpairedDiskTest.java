package io.corduroy.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.metadata.DiskCondition.State;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ImpairedDiskTest {
    private final ClusterTwin cluster = new ClusterTwin(3, 6);

    @BeforeEach
    void form() {
        cluster.run(1_000);
        cluster.records.clear();
    }

    @ParameterizedTest
    @EnumSource(names = {"SLOW", "STALLED", "FULL", "FAILING"})
    void aNodeLeadsNothingUntilItsDiskHasRecovered(State state) {
        cluster.disks.put(1, new DiskCondition(state, 5_000));
        cluster.run(500);
        assertThat(cluster.loads()).isEqualTo(Map.of(2, 3, 3, 3));

        cluster.records.clear();
        cluster.run(20_000);
        cluster.disks.put(1, new DiskCondition(State.PROBATION, 0));
        cluster.run(20_000);
        assertThat(cluster.records).isEmpty();

        cluster.disks.clear();
        cluster.run(1_000);
        assertThat(cluster.loads()).isEqualTo(Map.of(1, 2, 2, 2, 3, 2));
    }

    @ParameterizedTest
    @EnumSource(names = {"SLOW", "STALLED", "FULL", "FAILING"})
    void nothingMovesWithoutAHealthyMajority(State state) {
        cluster.disks.put(1, new DiskCondition(state, 5_000));
        cluster.disks.put(2, new DiskCondition(state, 5_000));

        cluster.run(20_000);

        assertThat(cluster.records).isEmpty();
    }

    @Test
    void aDiskThatIsOnlyALittleSlowerKeepsItsLeaders() {
        cluster.disks.put(1, new DiskCondition(State.SLOW, 1_100));
        cluster.disks.put(2, new DiskCondition(State.OK, 900));

        cluster.run(20_000);

        assertThat(cluster.records).isEmpty();
    }

    @Test
    void fullNodesAreNominatedWhenThereIsNoBetterOne() {
        List.of(1, 2, 3).forEach(node -> cluster.disks.put(node, new DiskCondition(State.FULL, 0)));

        cluster.kill(1);
        cluster.run(1_000);

        assertThat(cluster.loads()).isEqualTo(Map.of(2, 3, 3, 3));
    }

    @Test
    void aNomineeGetsMoreTimeWhenRecordsAreSlowToApply() {
        cluster.kill(1);
        List<MetadataRecord> first = cluster.decide();
        assertThat(first).anyMatch(MetadataRecord.Nominated.class::isInstance);

        cluster.applyLate(first, 600);

        assertThat(cluster.decide()).isEmpty();
    }

    @Test
    void theReportKeepsItsFormat() throws IOException {
        Report report = new Report(
                7,
                9,
                false,
                "",
                "",
                List.of(),
                ClusterTwin.release(3),
                Map.of(),
                "eu-1",
                new DiskCondition(State.STALLED, 5_000),
                true);

        assertThat(report.encode()).isEqualTo(ZonesTest.golden("Report-disk"));
        assertThat(Report.decode(ZonesTest.golden("Report-disk"))).isEqualTo(report);
    }
}
