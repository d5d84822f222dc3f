package io.corduroy.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.server.Node;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SecretsTest {
    private static final String SECRET = "jdbc:h2:mem:?password=0123456789";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "cluster.secret",
                "cluster.discovery",
                "cluster.tls.key-password",
                "cluster.tls.key-store-password",
                "tls.key-password",
                "tls.key-store-password"
            })
    void aMaskedFileStartsNoNodeUnlessOverridden(String key) {
        Setting<?> setting = Settings.find(key).orElseThrow();
        String printed = NodeConfig.defaults().with(key, SECRET, "test").toMaskedYaml();
        NodeConfig masked = NodeConfig.parse("printed.yaml", printed);

        assertThat(printed).doesNotContain("0123456789");
        assertThatThrownBy(() -> masked.get(setting)).isInstanceOf(ConfigException.class);
        assertThatThrownBy(() -> Node.start(masked)).hasMessageContainingAll("printed.yaml:", key, "--show-secrets");
        assertThat(masked.withEnvironment(Map.of(setting.environmentVariable(), SECRET))
                        .toYaml())
                .contains(SECRET);
    }

    @Test
    void defaultsNeedNoMask() {
        assertThat(NodeConfig.defaults().toMaskedYaml())
                .isEqualTo(NodeConfig.defaults().toYaml());
    }

    @Test
    void everySourceCanNameAFileAndPrintingKeepsTheReference(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("secret"), SECRET + "\r\n");
        Map<String, String> environment = Map.of("CORDUROY_CLUSTER_SECRET_FILE", file.toString());

        for (NodeConfig config : List.of(
                NodeConfig.parse("c", "cluster:\n  secret-file: " + file),
                NodeConfig.defaults().withAssignment("cluster.secret-file=" + file),
                NodeConfig.defaults().withEnvironment(environment))) {
            assertThat(config.get(Settings.CLUSTER_SECRET)).isEqualTo(SECRET);
            assertThat(config.toMaskedYaml()).doesNotContain(SECRET);
            assertThat(NodeConfig.parse("c", config.toMaskedYaml()).get(Settings.CLUSTER_SECRET))
                    .isEqualTo(SECRET);
        }
    }

    @Test
    void rejectsAValueTogetherWithAFile() {
        assertThatThrownBy(() -> NodeConfig.parse("c", "cluster:\n  secret: a\n  secret-file: b"))
                .hasMessageContaining("already set in line 2");
        assertThatThrownBy(() -> NodeConfig.defaults()
                        .withEnvironment(Map.of("CORDUROY_CLUSTER_SECRET", "a", "CORDUROY_CLUSTER_SECRET_FILE", "b")))
                .hasMessageContaining("only one");
    }

    @Test
    void rejectsMissingEmptyAndBinaryFiles(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("secret");
        String assignment = "cluster.secret-file=" + file;

        assertThatThrownBy(() -> NodeConfig.defaults().withAssignment(assignment))
                .hasMessageContaining("cannot read");
        Files.writeString(file, "\n");
        assertThatThrownBy(() -> NodeConfig.defaults().withAssignment(assignment))
                .hasMessageContaining("no secret");
        for (byte[] binary : List.of(new byte[] {-1, -3}, new byte[] {-1, -2, 'a'}, new byte[] {'a', 0, 'b', 0})) {
            Files.write(file, binary);
            assertThatThrownBy(() -> NodeConfig.defaults().withAssignment(assignment))
                    .hasMessageContaining("UTF-8");
        }
    }

    @Test
    void readsFilesAsWindowsSavesThem(@TempDir Path directory) throws IOException {
        for (String charset : List.of("UTF-8", "UTF-16LE", "UTF-16BE")) {
            Path file = Files.write(directory.resolve("secret"), "\uFEFFsé\r\ncret\r\n".getBytes(charset));

            assertThat(SecretSettings.read(file.toString(), "test")).isEqualTo("sé\r\ncret");
        }
    }
}
