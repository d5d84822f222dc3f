package io.corduroy.cli.cluster;

import io.corduroy.cli.command.Action;
import io.corduroy.cli.command.CommandGroup;
import io.corduroy.cli.command.ExitCode;
import io.corduroy.cli.setup.ClusterInit;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.commons.io.file.PathUtils;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code corduroy cluster}. */
@Command(
        name = "cluster",
        description = "Set up, inspect, resize and recover a cluster.",
        subcommands = {
            ClusterInit.class,
            ClusterCommand.Demo.class,
            ClusterAdvise.class,
            ClusterFound.class,
            ClusterRecover.class
        })
public final class ClusterCommand extends CommandGroup {

    /** {@code corduroy cluster demo}. */
    @Command(
            name = "demo",
            description = {
                "Run a local failover demo: start three servers, send and receive, kill and restart the leader,"
                        + " and verify every message.",
                "Exits with status 1 if a message is lost, or duplicated without JMSRedelivered."
            },
            footer = {"  corduroy cluster demo", "  corduroy cluster demo --seconds 60 --kills 5 --directory /tmp/three"
            })
    static final class Demo extends Action {

        @Option(
                names = "--seconds",
                paramLabel = "N",
                defaultValue = "15",
                description = "Duration in seconds (default: ${DEFAULT-VALUE}).")
        private int seconds;

        @Option(
                names = "--kills",
                paramLabel = "N",
                defaultValue = "2",
                description = "Number of leader kills (default: ${DEFAULT-VALUE}).")
        private int kills;

        @Option(
                names = "--directory",
                paramLabel = "DIR",
                description = "Keep the servers' data and logs here. Default: a temporary directory.")
        private Optional<Path> directory = Optional.empty();

        @Override
        public Integer call() throws Exception {
            if (seconds < 1 || kills < 0) {
                throw usageError("--seconds must be at least 1, --kills at least 0");
            }
            PrintWriter out = out();
            Path place = directory.isPresent()
                    ? Files.createDirectories(directory.get())
                    : Files.createTempDirectory("corduroy-cluster-");
            try (LocalCluster servers = new LocalCluster(place)) {
                return new ClusterDemo(servers, out).run(seconds, kills) ? ExitCode.OK : ExitCode.FAILED;
            } finally {
                if (directory.isEmpty()) {
                    PathUtils.deleteDirectory(place);
                }
            }
        }
    }
}
