package io.corduroy.cli.cluster;

import io.corduroy.cli.command.Action;
import io.corduroy.cli.command.ExitCode;
import io.corduroy.cli.command.OfflineDirectoryOptions;
import java.io.PrintWriter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code corduroy cluster found}. */
@Command(
        name = "found",
        description = {
            "Convert a stopped standalone server into the first node of a cluster, keeping its data.",
            "Run this on one server only. Start the others with empty directories, then assign replicas to them"
                    + " with \"corduroy cluster join\"."
        },
        footer = {
            "  corduroy cluster found --data /var/lib/corduroy",
            "  corduroy server start --data /var/lib/corduroy --set node.id=1 --set cluster.secret-file=secret \\",
            "      --set \"cluster.nodes=1=10.0.0.1:9760, 2=10.0.0.2:9760, 3=10.0.0.3:9760\"",
            "  corduroy cluster join 2    # when the servers 2 and 3 have been started; both get replicas"
        })
final class ClusterFound extends Action {

    @Mixin
    private final OfflineDirectoryOptions directory = new OfflineDirectoryOptions();

    @Option(
            names = "--replace",
            description =
                    "For a backup: take the place of the cluster that wrote it, whose nodes then stop when they reach the new one. Do not use it for a rehearsal.")
    private boolean replace;

    @Override
    public Integer call() {
        directory.with(node -> {
            boolean leavesFormer = node.foundCluster(replace);
            PrintWriter out = out();
            out.println(
                    "Node " + node.node() + " is now a single-node cluster with all its data. Start it with"
                            + " cluster.nodes, then the others with empty directories; \"corduroy cluster join\" assigns replicas to them.");
            if (leavesFormer) {
                out.println(
                        "Without --replace, the cluster that wrote this backup keeps running. Its nodes serve clients whenever a majority of them runs.");
            }
            out.flush();
        });
        return ExitCode.OK;
    }
}
