package io.corduroy.spring;

import static io.corduroy.spring.Start.file;
import static io.corduroy.spring.Start.variables;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UnknownVariablesTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "CORDUROY_BROKER_URL",
                "CORDUROY_BROKERURL",
                "corduroy_uri",
                "CORDUROY_HOST",
                "CORDUROY_PORT",
                "CORDUROY_EMBEDDED_DATA_DIR"
            })
    void anUnknownVariableIsRefusedWithoutAUrlAndDrawsAWarningWithOne(String name) {
        assertThat(Start.with(variables(name + "=secret")).text())
                .startsWith("REFUSED environment variable " + name)
                .contains("CORDUROY_URL")
                .doesNotContain("secret");
        assertThat(Start.with(variables(name + "=secret", "CORDUROY_URL=corduroy://localhost:9750"))
                        .text())
                .startsWith("WARN environment variable " + name);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "CORDUROY_USER=alice",
                "CORDUROY_POOL_MAX_CONNECTIONS=2",
                "CORDUROY_EMBEDDED_DATADIRECTORY=data",
                "CORDUROY_OPTIONS_PREFETCH=1",
                "CORDUROY_EMBEDDED_SETTINGS_NODE_PARTITIONS=1",
                "CORDUROY_LOG_SEGMENT_SIZE=8MiB",
                "CORDUROY_CLUSTER_SECRET_FILE=secret",
                "CORDUROY_LOG=debug",
                "CORDUROY_PORT=tcp://127.0.0.1:9750",
                "CORDUROY_PORT_9750_TCP_ADDR=127.0.0.1",
                "CORDUROY_HEADLESS_SERVICE_HOST=127.0.0.1",
                "CORDUROY_SERVICE_PORT_JMS=9750"
            })
    void theVariablesOfTheStarterTheServerAndKubernetesPass(String assignment) {
        assertThat(Start.with(variables(assignment)).lines()).isEmpty();
    }

    @Test
    void aVariableOfTheApplicationOnlyDrawsAWarning() {
        assertThat(Start.with(variables("CORDUROY_QUEUE=orders")).text())
                .startsWith("WARN environment variable CORDUROY_QUEUE");
    }

    @Test
    void aVariableThatAPlaceholderReadsPasses() {
        assertThat(Start.with(
                                variables("CORDUROY_DIR=data"),
                                file("corduroy.embedded.data-directory=${CORDUROY_DIR:x}"))
                        .lines())
                .isEmpty();
    }
}
