package io.corduroy.metadata;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.metadata.MetadataRecord.Draining;
import io.corduroy.metadata.MetadataRecord.Founded;
import io.corduroy.metadata.MetadataRecord.Held;
import io.corduroy.metadata.MetadataRecord.Leads;
import io.corduroy.metadata.MetadataRecord.Leaving;
import io.corduroy.metadata.MetadataRecord.NodeCame;
import io.corduroy.metadata.MetadataRecord.NodeLeft;
import io.corduroy.metadata.MetadataRecord.NodeWent;
import io.corduroy.metadata.MetadataRecord.Nominated;
import io.corduroy.metadata.MetadataRecord.Nomination;
import io.corduroy.metadata.MetadataRecord.Placed;
import io.corduroy.metadata.MetadataRecord.Rebalancing;
import io.corduroy.metadata.MetadataRecord.Recovered;
import io.corduroy.metadata.MetadataRecord.Runs;
import io.corduroy.metadata.MetadataRecord.Upgraded;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ClusterImageTest {
    private static final ClusterImage EMPTY = ClusterImage.EMPTY;

    private static final List<MetadataRecord> HISTORY = List.of(
            new Founded(4711),
            new Placed(1, List.of(1, 2, 3)),
            new Placed(2, List.of(2, 3, 1)),
            new NodeCame(1, 11, "a:1", "a:2"),
            new NodeCame(2, 21, "b:1", "b:2"),
            new NodeCame(3, 31, "", ""),
            new NodeCame(5, 51, "c:1", "c:2"),
            new Nominated(List.of(new Nomination(1, 1, 1), new Nomination(2, 1, 2))),
            new Leads(1, 1, 1, 77),
            new Leads(2, 1, 2, 88),
            new Draining(3, true),
            new Held(2, new ActualReplicas(99, List.of(2, 3, 1), List.of(4), 40, List.of(3))),
            new Placed(2, List.of(4, 2, 3)),
            new Leaving(1, true),
            new NodeLeft(5),
            new Rebalancing(true),
            new Upgraded(2),
            new Runs(1, ClusterTwin.release(3)),
            new Runs(2, ClusterTwin.release(2)),
            new NodeWent(2),
            new Nominated(List.of(new Nomination(2, 2, 3))));

    static Stream<MetadataRecord> metadataRecords() {
        return HISTORY.stream();
    }

    @Test
    void aRecoveryIsReadAsItWasWritten() {
        assertThat(MetadataRecordCodec.decode(MetadataRecordCodec.encode(new Recovered(4712))))
                .isEqualTo(new Recovered(4712));
    }

    @ParameterizedTest
    @MethodSource("metadataRecords")
    void aRecordIsReadAsItWasWritten(MetadataRecord record) {
        assertThat(MetadataRecordCodec.decode(MetadataRecordCodec.encode(record)))
                .isEqualTo(record);
    }

    @Test
    void refusesWhatIsNoRecord() {
        ByteBuffer whole = MetadataRecordCodec.encode(new NodeCame(1, 2, "host:9750", "host:9760"));

        for (int length = 0; length < whole.limit(); length++) {
            ByteBuffer cut = whole.duplicate().limit(length);
            assertThatThrownBy(() -> MetadataRecordCodec.decode(cut)).isInstanceOf(IllegalArgumentException.class);
        }
        assertThatThrownBy(() -> MetadataRecordCodec.decode(ByteBuffer.wrap(new byte[] {99})))
                .hasMessageContaining("type 99")
                .hasMessageContaining("later release");
    }

    @Test
    void aCheckpointMakesTheSameImage() {
        ClusterImage image = EMPTY.with(HISTORY, 400);

        assertThat(EMPTY.with(image.records(), 400)).isEqualTo(image);
    }

    @Test
    void aRecoveredClusterForgetsItsFormerNodes() {
        ClusterImage image = EMPTY.with(HISTORY, 400);

        ClusterImage after = image.with(List.of(new Recovered(4712), new Placed(1, List.of(3))), 500);

        assertThat(ClusterImage.isSuccessor(after.id(), image.id())).isTrue();
        assertThat(after.nodes()).isEmpty();
        assertThat(after.left()).containsEntry(1, 11L).containsEntry(3, 31L).containsEntry(5, 51L);
        assertThat(ClusterTwin.partition(after, 1).founders()).containsExactly(3);
        assertThat(after.partitions()).hasSize(1);
        assertThat(EMPTY.with(after.records(), 500)).isEqualTo(after);
    }

    @Test
    void whoIsToBeginAPartitionIsNeededUntilItHasBegun() {
        ClusterImage placed = EMPTY.with(List.of(new Placed(1, List.of(1, 2, 3)), new Placed(1, List.of(1, 2, 4))), 1);
        assertThat(placed.isNeeded(3)).isTrue();
        assertThat(placed.isNeeded(5)).isFalse();

        ClusterImage begun = placed.with(
                List.of(
                        new Nominated(List.of(new Nomination(1, 1, 1))),
                        new Leads(1, 1, 1, 77),
                        new Held(1, new ActualReplicas(99, List.of(1, 2, 4), List.of(), 100))),
                2);

        assertThat(begun.isNeeded(3)).isFalse();
        assertThat(begun.isNeeded(4)).isTrue();
    }

    @Test
    void aNodeThatIsGoneOrNewLeadsNothing() {
        ClusterImage image = EMPTY.with(HISTORY, 400);
        assertThat(ClusterTwin.partition(image, 2).leader()).isEqualTo(ClusterImage.NOBODY);
        assertThat(ClusterTwin.partition(image, 2).logId()).isEqualTo(88);

        ClusterImage restarted = image.with(List.of(new NodeCame(1, 12, "a:1", "a:2")), 500);

        assertThat(ClusterTwin.partition(restarted, 1).leader()).isEqualTo(ClusterImage.NOBODY);
    }

    @Test
    void aLateRecordTakesNothingBack() {
        ClusterImage image = EMPTY.with(HISTORY, 400).with(List.of(new Leads(1, 5, 2, 77)), 500);

        ClusterImage after =
                image.with(List.of(new Leads(1, 4, 3, 77), new Nominated(List.of(new Nomination(2, 1, 1)))), 600);

        assertThat(after.partitions()).isEqualTo(image.partitions());
    }

    @Test
    void aReportIsReadAsItWasWritten() {
        Report report = new Report(
                3,
                -5,
                true,
                "höst:1",
                "höst:2",
                List.of(
                        new Report.OfReplica(1, 9, 0, 0, 2, ActualReplicas.UNKNOWN),
                        new Report.OfReplica(
                                2, 9, 9, 7, -1, new ActualReplicas(5, List.of(3), List.of(1, 2), 7, List.of(3)))),
                ClusterTwin.release(2),
                Map.of(),
                "",
                DiskCondition.HEALTHY,
                true);
        ByteBuffer encoded = report.encode();
        ByteBuffer longer = ByteBuffer.allocate(encoded.remaining() + 20)
                .put(encoded.duplicate())
                .rewind();

        assertThat(Report.decode(encoded)).isEqualTo(report);
        assertThat(Report.decode(longer)).as("of a later version").isEqualTo(report);
    }

    @Test
    void readsNodesOfEarlierVersions() {
        ByteBuffer record =
                ByteBuffer.allocate(18).put((byte) 1).putInt(7).putLong(5).putShort((short) 3);
        record.put(new byte[] {'h', ':', '1'}).flip();

        assertThat(MetadataRecordCodec.decode(record)).isEqualTo(new NodeCame(7, 5, "h:1", ""));
    }

    @Test
    void whoBeganAPartitionStaysKnownWhereverItGoes() {
        ClusterImage.Partition moved = ClusterTwin.partition(EMPTY.with(HISTORY, 400), 2);

        assertThat(moved.founders()).containsExactly(2, 3, 1);
        assertThat(moved.replicas()).containsExactly(4, 2, 3);
        assertThat(moved.candidates()).as("4 has no vote yet").containsExactly(2, 3, 1);
        assertThat(moved.isMoving()).isTrue();
    }

    @Test
    void theFirstLeaderIsAFoundingReplica() {
        ClusterImage moved = EMPTY.with(List.of(new Placed(1, List.of(1, 2, 3)), new Placed(1, List.of(4, 3, 1))), 10);

        assertThat(ClusterTwin.partition(moved, 1).candidates())
                .as("4 has no vote yet")
                .containsExactly(3, 1, 2);
    }

    /** The ID is stored, and a node of an earlier release recognizes its replacement by it. */
    @Test
    void theIdOfAReplacementKeepsItsDerivation() {
        long golden = 0x4770824b09abcdefL;

        assertThat(ClusterImage.replacementOf(4711, 0x0123456789abcdeeL)).isEqualTo(golden);
        assertThat(ClusterImage.hasReplaced(golden, 4711)).isTrue();
        assertThat(ClusterImage.hasReplaced(golden, 4712)).isFalse();
    }
}
