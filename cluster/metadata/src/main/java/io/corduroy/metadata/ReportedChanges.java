package io.corduroy.metadata;

import io.corduroy.metadata.ClusterImage.Node;
import io.corduroy.metadata.ClusterImage.Partition;
import io.corduroy.metadata.Controller.NodeReport;
import io.corduroy.metadata.MetadataRecord.Held;
import io.corduroy.metadata.MetadataRecord.Leads;
import io.corduroy.metadata.MetadataRecord.Listens;
import io.corduroy.metadata.MetadataRecord.NodeZone;
import io.corduroy.metadata.MetadataRecord.Runs;
import io.corduroy.metadata.MetadataRecord.Upgraded;
import io.corduroy.metadata.Report.OfReplica;
import io.corduroy.replication.Release;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Finds what the nodes report about themselves and their replicas that the metadata does not say yet. */
record ReportedChanges(Collection<NodeReport> heard) {
    /** The smallest increase in copy progress that is recorded. */
    private static final int NOTICEABLE_PERCENT = 5;

    /** Adds a record for each difference between the reports and the image with the records so far. */
    void addTo(List<MetadataRecord> records, ClusterImage image) {
        compareReleases(image.with(records, image.position()), records);
        compareListeners(image.with(records, image.position()), records);
        compareZones(image.with(records, image.position()), records);
        compareLeaders(image.with(records, image.position()), records);
    }

    private void compareReleases(ClusterImage image, List<MetadataRecord> records) {
        List<MetadataRecord> news = new ArrayList<>();
        for (NodeReport from : heard) {
            Report report = from.report();
            Node known = image.node(report.node());
            boolean isKnown = report.release().equals(image.releases().byNode().get(report.node()));
            if (!isKnown && known != null && known.incarnation() == report.incarnation()) {
                news.add(new Runs(report.node(), report.release()));
            }
        }
        if (image.releases().level() == 0) {
            beginAtALevel(image.with(news, image.position()), news);
        }
        records.addAll(news);
    }

    private void compareListeners(ClusterImage image, List<MetadataRecord> records) {
        for (NodeReport from : heard) {
            Report report = from.report();
            if (isAsReported(image.node(report.node()), report)
                    && !report.listeners().equals(image.settings().listenersOf(report.node()))) {
                records.add(new Listens(report.node(), report.listeners()));
            }
        }
    }

    private void compareZones(ClusterImage image, List<MetadataRecord> records) {
        for (NodeReport from : heard) {
            Report report = from.report();
            if (isAsReported(image.node(report.node()), report)
                    && !report.zone().equals(image.zones().of(report.node()))) {
                records.add(new NodeZone(report.node(), report.zone()));
            }
        }
    }

    /**
     * A new cluster starts at the highest level that all its nodes support. A node that joined and is down again counts with the
     * release it reported, so that it cannot delay the start.
     */
    private static void beginAtALevel(ClusterImage image, List<MetadataRecord> records) {
        boolean areFoundersThere = image.partitions().values().stream()
                .allMatch(partition -> partition.founders().stream().allMatch(image::isPresent));
        Map<Integer, Release> releases = image.releases().byNode();
        boolean allReported =
                image.nodes().keySet().stream().filter(image::isPresent).allMatch(releases::containsKey);
        if (areFoundersThere && allReported) {
            releases.values().stream()
                    .mapToInt(release -> release.levels().newest())
                    .min()
                    .ifPresent(level -> records.add(new Upgraded(Math.max(level, Release.LEVEL_FLOOR))));
        }
    }

    private void compareLeaders(ClusterImage image, List<MetadataRecord> records) {
        for (NodeReport from : heard) {
            int node = from.report().node();
            for (OfReplica replica : from.replicas().values()) {
                Partition known = image.partitions().get(replica.partition());
                if (known != null
                        && image.isPresent(node)
                        && replica.leadingEpoch() > 0
                        && (replica.leadingEpoch() > known.epoch()
                                || (replica.leadingEpoch() == known.epoch() && known.leader() != node))) {
                    records.add(new Leads(replica.partition(), replica.leadingEpoch(), node, replica.logId()));
                }
                if (known != null && isNews(known.copies(), replica.copies())) {
                    records.add(new Held(replica.partition(), replica.copies()));
                }
            }
        }
    }

    private static boolean isNews(ActualReplicas known, ActualReplicas reported) {
        // A higher position counts even with the same nodes: a node may have had a replica in between, unknown to the
        // controller, and must learn that it was removed.
        boolean others = reported.position() > known.position()
                || !reported.voters().equals(known.voters())
                || !reported.learners().equals(known.learners())
                || !reported.behind().equals(known.behind());
        return reported.position() > 0
                && reported.position() >= known.position()
                && (others || reported.percent() >= known.percent() + NOTICEABLE_PERCENT);
    }

    static boolean isAsReported(@Nullable Node known, Report report) {
        return known != null
                && known.present()
                && known.incarnation() == report.incarnation()
                && known.clientAddress().equals(report.clientAddress())
                && known.peerAddress().equals(report.peerAddress());
    }
}
