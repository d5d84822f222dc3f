package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.record.ClusterLevel;
import io.corduroy.broker.record.RecordType;
import io.corduroy.broker.record.RecordWriter;
import io.corduroy.protocol.destination.DestinationSettings;
import java.lang.reflect.Field;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterLevelTest {
    // The header of a new partition's state (item, version, log ID, six counters, from version 2 the level), then the
    // end.
    private static final String STATE_VERSION_1 = "01010000000000c0ffee0101010101010b";
    private static final String STATE_VERSION_2 = "01020000000000c0ffee010101010101020b";
    private static final String STATE_VERSION_3 = "01030000000000c0ffee01eeff83861001010101030b";
    private static final String STATE_VERSION_4 = "01040000000000c0ffee01eeff83861001010101040b";
    private static final String STATE_VERSION_5 = "01050000000000c0ffee01eeff83861001010101050b";
    private static final String STATE_VERSION_6 = "01060000000000c0ffee01eeff83861001010101060b";
    private static final String STATE_VERSION_7 = "01070000000000c0ffee01eeff83861001010101070b";
    private static final String STATE_VERSION_8 = "01080000000000c0ffee01eeff83861001010101080b";
    private static final String STATE_VERSION_9 = "01090000000000c0ffee01eeff83861001010101090b";

    private final TestPartition partition = TestPartition.atLevel(ClusterLevel.L1);

    /** The length and checksum of the bytes, as the state hash has them. */
    private static long hashOf(String hex) {
        byte[] bytes = HexFormat.of().parseHex(hex);
        CRC32C crc = new CRC32C();
        crc.update(bytes);
        return (long) bytes.length << 32 | crc.getValue();
    }

    @Test
    void theStateVersionFollowsTheLevel() {
        assertThat(partition.engine.state().stateHash()).isEqualTo(hashOf(STATE_VERSION_1));
        partition.assertRebuilt();

        partition.level = ClusterLevel.L2;
        partition.settle();

        assertThat(partition.engine.state().stateHash()).isEqualTo(hashOf(STATE_VERSION_2));
        partition.assertRebuilt();

        partition.level = ClusterLevel.L3;
        partition.settle();

        assertThat(partition.engine.state().stateHash()).isEqualTo(hashOf(STATE_VERSION_3));
        partition.assertRebuilt();

        partition.level = ClusterLevel.L4;
        partition.settle();

        assertThat(partition.engine.state().stateHash()).isEqualTo(hashOf(STATE_VERSION_4));
        partition.assertRebuilt();

        partition.level = ClusterLevel.L5;
        partition.settle();

        assertThat(partition.engine.state().stateHash()).isEqualTo(hashOf(STATE_VERSION_5));
        partition.assertRebuilt();

        partition.level = ClusterLevel.L6;
        partition.settle();

        assertThat(partition.engine.state().stateHash()).isEqualTo(hashOf(STATE_VERSION_6));
        partition.assertRebuilt();

        partition.level = ClusterLevel.L7;
        partition.settle();

        assertThat(partition.engine.state().stateHash()).isEqualTo(hashOf(STATE_VERSION_7));
        partition.assertRebuilt();

        partition.level = ClusterLevel.L8;
        partition.settle();

        assertThat(partition.engine.state().stateHash()).isEqualTo(hashOf(STATE_VERSION_8));
        partition.assertRebuilt();

        partition.level = ClusterLevel.L9;
        partition.settle();

        assertThat(partition.engine.state().stateHash()).isEqualTo(hashOf(STATE_VERSION_9));
        partition.assertRebuilt();
    }

    @Test
    void everyRecordTypeDeclaresItsLevel() throws IllegalAccessException {
        for (Field type : RecordType.class.getFields()) {
            assertThat(ClusterLevel.ofRecord(type.getInt(null)))
                    .as(type.getName())
                    .isLessThanOrEqualTo(ClusterLevel.NEWEST);
        }
    }

    @Test
    void nothingIsAddedToAReleasedLevel() {
        assertThat(IntStream.range(1, 128).filter(type -> ClusterLevel.ofRecord(type) == ClusterLevel.L1))
                .hasSize(RecordType.REDELIVERY_DUE)
                .endsWith(RecordType.REDELIVERY_DUE);
        assertThat(IntStream.range(1, 128).filter(type -> ClusterLevel.ofRecord(type) == ClusterLevel.L2))
                .containsExactly(34, 35, 40, 41, 42, 43, 60, 61, 62, 70, 71, 72, 73, 74, 80, 81, 82);
        assertThat(IntStream.range(1, 128).filter(type -> ClusterLevel.ofRecord(type) == ClusterLevel.L3))
                .containsExactly(
                        90, 96, 97, 98, 100, 101, 102, 103, 104, 106, 107, 108, 109, 110, 113, 114, 117, 118, 119, 120,
                        121, 122, 123, 125, 126);
        assertThat(IntStream.range(1, 128).filter(type -> ClusterLevel.ofRecord(type) == ClusterLevel.L4))
                .containsExactly(75, 76);
        assertThat(IntStream.range(1, 128).filter(type -> ClusterLevel.ofRecord(type) == ClusterLevel.L5))
                .containsExactly(79);
        assertThat(IntStream.range(1, 128).filter(type -> ClusterLevel.ofRecord(type) == ClusterLevel.L6))
                .containsExactly(50, 91);
        assertThat(IntStream.range(1, 128).filter(type -> ClusterLevel.ofRecord(type) == ClusterLevel.L7))
                .containsExactly(51);
        assertThat(IntStream.range(1, 128).filter(type -> ClusterLevel.ofRecord(type) == ClusterLevel.L8))
                .containsExactly(52);
        assertThat(ClusterLevel.ofRecord(127)).isGreaterThan(ClusterLevel.NEWEST);
        assertThat(ClusterLevel.ofSetting("partitions")).isEqualTo(ClusterLevel.L1);
        assertThat(ClusterLevel.ofSetting("paused")).isEqualTo(ClusterLevel.L2);
        assertThat(ClusterLevel.ofSetting("origins")).isEqualTo(ClusterLevel.L7);
        assertThat(ClusterLevel.ofSetting("a-later-setting")).isEqualTo(ClusterLevel.NEWEST);
    }

    @ParameterizedTest
    @ValueSource(
            ints = {
                ClusterLevel.L1,
                ClusterLevel.L2,
                ClusterLevel.L3,
                ClusterLevel.L4,
                ClusterLevel.L5,
                ClusterLevel.L6,
                ClusterLevel.L7,
                ClusterLevel.L8
            })
    void aRecordLeavesOutNewerSettingsThatHaveTheirDefaults(int level) {
        Map<String, String> known = DestinationSettings.DEFAULTS.toMap();
        known.keySet().removeIf(key -> ClusterLevel.ofSetting(key) > level);

        assertThat(new RecordWriter(() -> level).destinationAltered(1, DestinationSettings.DEFAULTS.toMap()))
                .isEqualTo(new RecordWriter().destinationAltered(1, known));
        assertThat(ClusterLevel.problemOf(Map.of("a-later-setting", "1"), level).orElseThrow())
                .startsWith("setting a-later-setting requires cluster level " + ClusterLevel.NEWEST);
    }

    @Test
    void aLeaderThatHasNotHeardOfTheUpgradeKeepsTheRecordedLevel() {
        partition.level = ClusterLevel.L2;
        partition.settle();

        partition.level = ClusterLevel.L1;
        partition.crash();

        assertThat(partition.engine.state().level()).isEqualTo(ClusterLevel.L2);
    }

    @Test
    void newerRecordsAndSettingsCannotBeWrittenAtLevel1() {
        Journal journal = new Journal(
                partition.log,
                partition.log,
                partition.engine.state(),
                partition.config,
                new ReplicationStatus() {
                    @Override
                    public long commitPosition() {
                        return 0;
                    }

                    @Override
                    public boolean mayDispatch() {
                        return true;
                    }

                    @Override
                    public Optional<ByteBuffer> history(long appliedPosition, long firstPosition) {
                        return Optional.empty();
                    }
                },
                partition);

        assertThatThrownBy(() -> journal.append(journal.write.destinationReplaced(1, TestClient.ORDERS, Map.of())))
                .hasMessageContaining("requires cluster level 2");
        assertThatThrownBy(() -> journal.write.destinationAltered(1, Map.of("a-later-setting", "1")))
                .hasMessageContaining("requires cluster level " + ClusterLevel.NEWEST);
    }
}
