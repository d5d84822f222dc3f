package io.corduroy.cli.cluster;

import io.corduroy.cli.command.Action;
import io.corduroy.cli.command.ExitCode;
import io.corduroy.cli.command.OfflineDirectoryOptions;
import io.corduroy.cli.output.OutputOption;
import io.corduroy.cli.output.TypedCells;
import io.corduroy.server.cluster.OfflineReplicas.Copy;
import io.corduroy.server.offline.OfflineNode;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code corduroy cluster recover}: offline recovery after the loss of a quorum. */
@Command(
        name = "recover",
        description = {
            "Rebuild a cluster from one server after permanent loss of the quorum.",
            "Without --yes this is a dry run that lists the local replicas. Confirmed messages that they lack are lost.",
            "If several servers survive, pass their directories (or local copies) with --also. For each partition"
                    + " the replica with the highest epoch, then the highest end position, is used.",
            "Recovery raises the cluster to this release's level, and open connections fail when they reach it.",
            "Stop the server first. Never restart the lost nodes with their old data: the recovered cluster rejects"
                    + " them, but if they cannot reach it they may serve clients on their own (split brain). They can"
                    + " rejoin with empty directories."
        },
        footer = {
            "  corduroy cluster recover --data /var/lib/corduroy          # what is there?",
            "  corduroy cluster recover --data /var/lib/corduroy --also /tmp/node2 --yes    # of two that are left",
            "  corduroy cluster recover --data /var/lib/corduroy --yes    # then start it as before, and new ones for the lost",
            "  corduroy cluster recover --data /var/lib/corduroy --alone --yes    # then start it without cluster.nodes"
        })
final class ClusterRecover extends Action {
    private static final List<String> COLUMNS = List.of("partition", "epoch", "end", "last", "copies");
    private static final List<String> COLUMNS_OF_SEVERAL =
            List.of("partition", "epoch", "end", "last", "copies", "directory", "taken");

    @Mixin
    private final OfflineDirectoryOptions directory = new OfflineDirectoryOptions();

    @Mixin
    private final OutputOption output = new OutputOption();

    @Option(
            names = "--also",
            paramLabel = "DIR",
            description = "Data directory of another surviving server; repeatable.")
    private List<String> others = List.of();

    @Option(names = "--yes", description = "Perform the recovery instead of a dry run.")
    private boolean yes;

    @Option(names = "--alone", description = "Recover as a standalone server.")
    private boolean standalone;

    /** A replica and the directory that holds it. */
    private record Found(OfflineNode node, Copy copy) {}

    @Override
    public Integer call() {
        directory.with(others, nodes -> {
            OfflineNode node = nodes.get(0);
            List<OfflineNode> rest = nodes.subList(1, nodes.size());
            node.requireOfCluster(rest);
            List<List<Found>> partitions = look(nodes);
            List<Found> best = partitions.stream().map(found -> found.get(0)).toList();
            output.print(
                    rest.isEmpty() ? COLUMNS : COLUMNS_OF_SEVERAL,
                    partitions.stream()
                            .flatMap(List::stream)
                            .map(found -> row(found, best.contains(found)))
                            .toList(),
                    spec);
            PrintWriter err = err();
            best.forEach(found -> explain(found, err));
            if (yes) {
                recover(node, rest);
                err.println(done(node));
            } else {
                askForOthers(nodes, best, err);
                err.println("Nothing was changed. Add --yes to perform the recovery.");
            }
            err.flush();
        });
        return ExitCode.OK;
    }

    /** The replicas of each partition, the most up-to-date first. */
    private static List<List<Found>> look(List<OfflineNode> nodes) throws IOException {
        Map<Integer, List<Found>> partitions = new TreeMap<>();
        for (OfflineNode node : nodes) {
            for (Copy copy : node.look()) {
                partitions
                        .computeIfAbsent(copy.partition(), key -> new ArrayList<>())
                        .add(new Found(node, copy));
            }
        }
        partitions.values().forEach(found -> found.sort(Comparator.comparing(Found::copy, Copy.BY_CONTENT.reversed())));
        return List.copyOf(partitions.values());
    }

    private void recover(OfflineNode node, List<OfflineNode> rest) throws IOException {
        if (standalone) {
            node.leaveCluster(rest);
        } else {
            node.recoverCluster(rest);
        }
    }

    private String done(OfflineNode node) {
        return "Node " + node.node()
                + (standalone
                        ? " is now standalone. Start it without cluster.nodes."
                        : " is now the cluster's only node. Start it as before, and start replacement nodes with empty"
                                + " directories; \"corduroy cluster join\" assigns replicas to them.");
    }

    private static Map<String, Object> row(Found found, boolean taken) {
        Copy copy = found.copy();
        Map<String, Object> row = new LinkedHashMap<>();
        row.put("partition", copy.partition());
        row.put("epoch", copy.epoch());
        row.put("end", copy.endPosition());
        row.put(
                "last",
                copy.lastTimestampMs() == 0
                        ? ""
                        : Instant.ofEpochMilli(copy.lastTimestampMs()).toString());
        row.put("copies", TypedCells.number(numbers(copy.voters())));
        row.put("directory", found.node().location());
        row.put("taken", taken ? "yes" : "");
        return row;
    }

    private static String numbers(Collection<Integer> nodes) {
        return nodes.stream().map(String::valueOf).collect(Collectors.joining(" "));
    }

    /** Prints what recovery from this replica may lose. */
    private static void explain(Found found, PrintWriter err) {
        Copy copy = found.copy();
        boolean hadVote = copy.voters().contains(found.node().node());
        if (copy.endPosition() == 0) {
            err.println("Partition " + copy.partition() + ": no local replica. ALL ITS DATA WOULD BE LOST.");
        } else if (!hadVote && !copy.voters().isEmpty()) {
            err.println("Partition " + copy.partition()
                    + ": this replica had not finished its initial sync. MUCH DATA MAY BE MISSING.");
        } else if (copy.voters().size() > 1) {
            err.println("Partition " + copy.partition()
                    + ": anything confirmed after this replica's last batch would be lost; "
                    + (copy.voters().size() / 2 + 1) + " of "
                    + copy.voters().size()
                    + " nodes formed a quorum.");
        }
    }

    /** Names the voters whose directories were not given, since they may have newer data. */
    private static void askForOthers(List<OfflineNode> nodes, List<Found> best, PrintWriter err) {
        TreeSet<Integer> missing = new TreeSet<>();
        best.forEach(found -> missing.addAll(found.copy().voters()));
        nodes.forEach(node -> missing.remove(node.node()));
        if (!missing.isEmpty()) {
            err.println("These nodes may have newer data: " + numbers(missing)
                    + ". If a disk survives, pass its directory with \"--also\".");
        }
    }
}
