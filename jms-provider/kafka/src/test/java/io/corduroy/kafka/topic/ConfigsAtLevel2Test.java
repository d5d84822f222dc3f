package io.corduroy.kafka.topic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.broker.record.ClusterLevel;
import io.corduroy.protocol.MetadataImage;
import io.corduroy.server.cluster.Topology;
import io.corduroy.server.config.NodeConfig;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.junit.jupiter.api.Test;

class ConfigsAtLevel2Test {

    private static final ConfigDefaults SERVER = new ConfigDefaults(
            NodeConfig.defaults(),
            new Topology(1, "", () -> new MetadataImage(0, List.of()), Optional.empty()),
            () -> ClusterLevel.L2);

    private static Map<String, String> settingsFor(Map<String, String> given) {
        TopicConfigs configs = TopicConfigs.ofNew(SERVER, "t");
        given.forEach((name, value) -> configs.change(name, OpType.SET, value));
        return configs.toSettings();
    }

    @Test
    void writesOnlyRetentionAndAcceptsValuesThatAlreadyHold() {
        assertThat(settingsFor(Map.of("retention.ms", "-1", "cleanup.policy", "delete", "min.insync.replicas", "1")))
                .isEqualTo(Map.of("retention-time", "none"));
    }

    @Test
    void refusesWhatItCouldNotStore() {
        for (Map<String, String> given :
                List.of(Map.of("cleanup.policy", "compact"), Map.of("cleanup.policy", ""), Map.of("segment.ms", "5"))) {
            assertThatThrownBy(() -> settingsFor(given))
                    .isInstanceOf(InvalidConfigurationException.class)
                    .hasMessageContaining("requires cluster level 3");
        }
    }

    @Test
    void readsTheRowOfAnOlderLeader() {
        TopicConfigs configs = TopicConfigs.of(SERVER, "t", Map.of("retention-time", "1h", "retention-size", "none"));

        assertThat(configs.entries())
                .filteredOn(TopicConfigs.Entry::isOverride)
                .extracting(each -> each.config().key() + "=" + each.value())
                .containsExactly("retention.ms=3600000");
    }
}
