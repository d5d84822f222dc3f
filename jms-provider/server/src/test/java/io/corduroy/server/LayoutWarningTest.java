package io.corduroy.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.directory.NodeLogs;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LayoutWarningTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | {defaults: {layout: even}}
            true  | {rules: [{match: "*", layout: even}]}
            false | {rules: [{match: "queue:*", layout: even}]}
            false | {defaults: {layout: hashed}}
            """)
    void warnsOnlyIfAllTopicsArePartitioned(boolean warns, String destinations) {
        NodeConfig config = NodeConfig.parse("test", "destinations: " + destinations);

        assertThat(NodeLogs.layoutWarning(config).isPresent()).isEqualTo(warns);
    }
}
