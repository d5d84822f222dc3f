package io.corduroy.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.cli.CommandRun;
import io.corduroy.cli.command.ExitCode;
import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.transport.LocalPorts;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterCheckTest {
    @Test
    void aHealthyStandaloneServerPasses() throws IOException {
        NodeConfig config = NodeConfig.defaults()
                .withAssignment("listen.address=127.0.0.1:0")
                .withAssignment("node.partitions=2");
        try (Node node = Node.start(config)) {
            String url = node.listen();

            CommandRun check = CommandRun.of("cluster", "status", "--check", "--output", "json", "--url", url);

            assertThat(check.out()).contains("\"leads\": \"1 2\"", "\"problems\": \"\"");
            assertThat(check.status()).isZero();
            assertThat(CommandRun.of("cluster", "problems", "--output", "json", "--url", url)
                            .out()
                            .strip())
                    .isEqualTo("[]");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"--ignore disk-low", "--check --ignore disk-lwo", "--check --ignore disk-low,out-of-sync"})
    void rejectsWhatItCannotIgnore(String options) {
        CommandRun run = CommandRun.of(
                ("cluster status --url corduroy://127.0.0.1:" + LocalPorts.reserve() + " " + options).split(" ", -1));

        assertThat(run.status()).isEqualTo(ExitCode.USAGE);
        assertThat(run.err()).containsAnyOf("--ignore needs --check", "--ignore cannot take");
    }
}
