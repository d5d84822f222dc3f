package io.corduroy.server.cluster;

import io.corduroy.metadata.ClusterImage;
import io.corduroy.metadata.ClusterImage.Node;
import io.corduroy.metadata.ClusterImage.Partition;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.frame.Row;
import io.corduroy.protocol.value.ZoneName;
import io.corduroy.replication.Release;
import io.corduroy.server.cluster.ClusterHealth.PartitionHealth;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/** Formats cluster metadata as the rows of administrative results. */
final class ClusterTables {
    private ClusterTables() {}

    static List<Map<String, String>> nodes(ClusterImage known, ClusterHealth health) {
        List<Map<String, String>> rows = new ArrayList<>();
        for (Node node : known.nodes().values()) {
            Row row = new Row(AdminVerb.CLUSTER_STATUS);
            row.set(AdminColumn.NODE, node.number());
            row.set(
                    AdminColumn.PRESENCE,
                    (node.present() ? "here" : "gone")
                            + (node.draining() ? ", draining" : "")
                            + (node.leaving() ? ", leaving" : ""));
            row.set(AdminColumn.ADDRESS, node.clientAddress());
            row.set(
                    AdminColumn.LEADS,
                    known.partitions().values().stream()
                            .filter(partition -> partition.leader() == node.number())
                            .map(partition -> Integer.toString(partition.number()))
                            .collect(Collectors.joining(" ")));
            row.set(
                    AdminColumn.BEHIND,
                    known.partitions().values().stream()
                            .filter(partition -> partition.copies().isCatchingUp(node.number()))
                            .map(partition -> Integer.toString(partition.number()))
                            .collect(Collectors.joining(" ")));
            Release release = known.releases().byNode().get(node.number());
            row.set(AdminColumn.RELEASE, release == null ? "" : release.product());
            row.set(AdminColumn.LEVEL, known.releases().level());
            row.set(
                    AdminColumn.NEWEST_LEVEL,
                    release == null ? "" : Integer.toString(release.levels().newest()));
            row.set(AdminColumn.OFFLINE, numbers(health.offlineOn(node.number())));
            row.set(AdminColumn.UNDER_REPLICATED, numbers(health.outOfSyncOn(node.number())));
            String zone = known.zones().of(node.number());
            row.set(AdminColumn.ZONE, zone);
            row.set(
                    AdminColumn.ZONE_RISK,
                    numbers(health.numbers(
                            each -> health.criticalZonesOf(each.partition()).contains(zone))));
            rows.add(row);
        }
        return rows;
    }

    static List<Map<String, String>> partitions(ClusterImage known, ClusterHealth health) {
        List<Map<String, String>> rows = new ArrayList<>();
        for (Partition partition : known.partitions().values()) {
            Row row = new Row(AdminVerb.CLUSTER_PARTITIONS);
            row.set(AdminColumn.PARTITION, partition.number());
            row.set(AdminColumn.LEADER, partition.leader() < 0 ? "" : Integer.toString(partition.leader()));
            row.set(AdminColumn.EPOCH, partition.epoch());
            row.set(AdminColumn.REPLICAS, numbers(partition.candidates()));
            row.set(AdminColumn.MOVE, partition.isMoving() ? "to " + numbers(partition.replicas()) : "");
            row.set(AdminColumn.PROGRESS, progress(partition));
            health.partitions().stream()
                    .filter(each -> each.partition() == partition.number())
                    .forEach(each -> addHealth(each, row));
            List<String> zones =
                    partition.candidates().stream().map(known.zones()::of).toList();
            row.set(AdminColumn.ZONES, known.zones().areConfigured() ? names(zones) : "");
            row.set(AdminColumn.CRITICAL_ZONES, names(health.criticalZonesOf(partition.number())));
            rows.add(row);
        }
        return rows;
    }

    private static void addHealth(PartitionHealth health, Row row) {
        row.set(
                AdminColumn.HEALTH,
                health.isOffline() ? "offline" : health.isUnderReplicated() ? "under-replicated" : "ok");
        row.set(
                AdminColumn.OUT_OF_SYNC,
                health.replicas().stream()
                        .filter(replica -> !replica.isInSync())
                        .map(replica ->
                                replica.node() + ":" + replica.state().name().toLowerCase(Locale.ROOT))
                        .collect(Collectors.joining(" ")));
        OptionalLong lagBytes = health.maxLagBytes();
        row.set(AdminColumn.LAG_BYTES, lagBytes.isPresent() ? Long.toString(lagBytes.getAsLong()) : "");
    }

    /** A row per requested change that is still in progress. */
    static List<Map<String, String>> moves(ClusterImage known) {
        List<Map<String, String>> rows = new ArrayList<>();
        for (Partition partition : known.partitions().values()) {
            if (partition.isMoving()) {
                String from = numbers(partition.candidates());
                rows.add(row(
                        "partition " + partition.number() + " from " + from + " to " + numbers(partition.replicas()),
                        progress(partition)));
            }
        }
        for (Node node : known.nodes().values()) {
            if (node.leaving()) {
                List<Integer> stuck = known.withoutTaker(node.number());
                rows.add(row(
                        "node " + node.number() + " leaves"
                                + (stuck.isEmpty()
                                        ? ""
                                        : ", and no other node is available to take its replica of partition "
                                                + numbers(stuck)
                                                + ": start one, or run \"corduroy cluster leave " + node.number()
                                                + " --force\""),
                        ""));
            }
        }
        known.counts().ifPresent(counts -> rows.addAll(GrowthRequests.moves(counts)));
        for (Partition partition : known.partitions().values()) {
            List<Integer> offline = partition.founders().stream()
                    .filter(node -> !known.isPresent(node))
                    .toList();
            if (known.settings().counts().isPresent() && partition.logId() == 0 && !offline.isEmpty()) {
                rows.add(row(
                        "the first election of partition " + partition.number() + " waits for node " + numbers(offline)
                                + ": start it, with an empty directory if its disk is lost",
                        ""));
            }
        }
        List<Integer> awaiting = known.awaitingReplicationFactor();
        if (known.rebalancing() && !awaiting.isEmpty()) {
            rows.add(row(
                    "replication factor " + known.replicationFactor() + " is pending for partition "
                            + numbers(awaiting),
                    ""));
        }
        if (known.rebalancing()) {
            rows.add(row("rebalancing replicas and leaders", ""));
        }
        return rows;
    }

    static Map<String, String> row(String move, String progress) {
        return new Row(AdminVerb.CLUSTER_MOVES).set(AdminColumn.MOVE, move).set(AdminColumn.PROGRESS, progress);
    }

    private static String progress(Partition partition) {
        boolean copying = partition.isMoving() && !partition.copies().learners().isEmpty();
        return copying ? Integer.toString(partition.copies().percent()) : "";
    }

    private static String names(List<String> zones) {
        return zones.stream().map(ZoneName::orNone).collect(Collectors.joining(" "));
    }

    private static String numbers(List<Integer> nodes) {
        return nodes.stream().map(String::valueOf).collect(Collectors.joining(" "));
    }

    /** The addresses of the online nodes, in the format of {@code cluster.nodes}. */
    static String addresses(ClusterImage known) {
        return known.nodes().values().stream()
                .filter(node -> node.present() && !node.leaving())
                .map(node -> node.number() + "=" + node.peerAddress())
                .collect(Collectors.joining(", "));
    }
}
