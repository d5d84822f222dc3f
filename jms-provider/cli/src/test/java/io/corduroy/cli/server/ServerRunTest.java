package io.corduroy.cli.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.cli.Main;
import io.corduroy.cli.command.ConfigSources;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class ServerRunTest {

    @Test
    void understandsAPlainStartAsPicocliDoes() {
        String line =
                "server start --config c.yaml --set log.durability=os --data /d --set node.id=7 --listen 127.0.0.1:0";
        String[] plain = line.split(" ", -1);

        ServerRun run = ServerRun.ofPlain(List.of(plain)).orElseThrow();

        assertThat(run.inMemory()).isFalse();
        assertThat(run.sources())
                .isEqualTo(new ConfigSources(
                        Optional.of(Path.of("c.yaml")),
                        Optional.of("/d"),
                        Optional.of("127.0.0.1:0"),
                        List.of("log.durability=os", "node.id=7")))
                .isEqualTo(sourcesByPicocli(plain));
        assertThat(ServerRun.ofPlain(List.of("server", "start", "--in-memory"))
                        .orElseThrow()
                        .inMemory())
                .isTrue();
    }

    private static ConfigSources sourcesByPicocli(String... arguments) {
        CommandLine.ParseResult start =
                Main.commandLine().parseArgs(arguments).subcommand().subcommand();
        return ((ServerStart) start.commandSpec().userObject()).sources();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "server",
                "server config",
                "queue list",
                "server start --help",
                "server start --data",
                "server start --data=/d",
                "server start --data @file",
                "server start --data --in-memory",
                "server start --data a --data b",
                "server start --in-memory --in-memory",
                "server start --dta /d",
                "server start /d"
            })
    void leavesWhatIsUnusualToPicocli(String line) {
        assertThat(ServerRun.ofPlain(List.of(line.split(" ", -1)))).isEmpty();
    }
}
