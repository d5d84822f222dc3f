package io.corduroy.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.config.Settings;
import org.junit.jupiter.api.Test;

class HeapSharesTest {
    private static final long MIB = 1L << 20;

    @Test
    void aSmallHeapLowersDefaultsButNoOtherValues() {
        NodeConfig config = HeapShares.fit(NodeConfig.defaults().withAssignment("log.max-pending=20MiB"), 2, 128 * MIB);

        assertThat(NodeLogs.broker(config).memoryBytes()).isEqualTo(64 * MIB);
        assertThat(config.get(Settings.LOG_READ_CACHE)).isEqualTo(2 * MIB);
        assertThat(config.get(Settings.LISTEN_MAX_CONNECTIONS)).isEqualTo(5_461);
        assertThat(config.get(Settings.LOG_MAX_PENDING)).isEqualTo(20 * MIB);
    }

    @Test
    void anUnlimitedHeapKeepsTheDefaults() {
        NodeConfig config = HeapShares.fit(NodeConfig.defaults(), 1, Long.MAX_VALUE);

        assertThat(config.get(Settings.LOG_READ_CACHE)).isEqualTo(Settings.LOG_READ_CACHE.defaultValue());
        assertThat(config.get(Settings.LISTEN_MAX_CONNECTIONS)).isEqualTo(10_000);
    }

    @Test
    void rejectsAShareBelowTheMinimum() {
        NodeConfig given = NodeConfig.defaults().withAssignment("node.partition-memory=1MiB");

        assertThatThrownBy(() -> HeapShares.fit(given, 1, 256 * MIB)).hasMessageContaining("32MiB or more");
    }

    @Test
    void anExplicitDefaultStaysButAGeneratedFileIsFitted() {
        NodeConfig generated =
                NodeConfig.parse("generated", NodeConfig.defaults().toYaml());
        long asked = Settings.LOG_READ_CACHE.defaultValue();

        assertThat(HeapShares.fit(generated.with(Settings.LOG_READ_CACHE, asked), 2, 128 * MIB)
                        .get(Settings.LOG_READ_CACHE))
                .isEqualTo(asked);
        assertThat(HeapShares.fit(generated, 2, 128 * MIB).toYaml())
                .isEqualTo(HeapShares.fit(NodeConfig.defaults(), 2, 128 * MIB).toYaml());
    }
}
