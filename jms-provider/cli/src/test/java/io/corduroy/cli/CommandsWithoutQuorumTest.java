package io.corduroy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.cli.command.ExitCode;
import io.corduroy.harness.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command against a node that is cut off from its cluster. */
@Tag("full")
class CommandsWithoutQuorumTest {
    @Test
    void readOnlyCommandsRespondOrSayWhyNotBeforeAndAfterARestart(@TempDir Path directory) throws IOException {
        try (UserNodes nodes = new UserNodes(directory, 3)) {
            nodes.stop(2);
            Await.until(
                    "the user is stored",
                    () -> nodes.run("user add ada --password ada").status() == 0
                            || nodes.run("user list").out().contains("ada"));
            nodes.stop(1);
            assertAlone(nodes);

            nodes.stop(3);
            nodes.start(3);
            assertAlone(nodes);
        }
    }

    private static void assertAlone(UserNodes nodes) {
        Await.until(
                "the quorum is lost", () -> nodes.run("cluster problems").out().contains("no-quorum"));
        assertThat(nodes.run("cluster partitions").out()).contains("1:unreachable", "2:unreachable");
        for (String command : List.of(
                "cluster status", "cluster moves", "cluster settings", "user list", "acl list", "node log-levels")) {
            CommandRun run = asAda(nodes, command);
            assertThat(run.err()).as(command).containsPattern("warning from node 3: .* no quorum.* old");
            assertThat(run.status()).as(command).isEqualTo(ExitCode.UNREACHABLE);
        }
        for (String command : List.of(
                "cluster status --check", "queue list", "node stat", "message peek orders", "stream read events")) {
            CommandRun run = asAda(nodes, command);
            assertThat(run.err()).as(command).contains("this node has no quorum");
            assertThat(run.status()).as(run.err()).isEqualTo(ExitCode.UNREACHABLE);
        }
    }

    private static CommandRun asAda(UserNodes nodes, String command) {
        return CommandRun.of((command + " --url " + nodes.url() + "?user=ada&password=ada").split(" ", -1));
    }

    @Test
    void leaveEndsThroughTheLeavingNodeAndLaterCommandsPreferTheOthers(@TempDir Path directory) throws IOException {
        try (UserNodes nodes = new UserNodes(directory, 3)) {
            String first = "--url=" + nodes.layout.url(1) + "?user=admin&password=admin";

            assertThat(CommandRun.of("cluster", "leave", "1", "--force", first).status())
                    .isZero();

            Await.until(
                    "node 1 says so",
                    () -> CommandRun.of("cluster", "status", first).err().contains("was removed from the cluster"));
            Await.until("the others respond", () -> nodes.run("queue list").status() == 0);
        }
    }
}
