package io.corduroy.server.cluster;

import io.corduroy.metadata.ClusterImage;
import io.corduroy.metadata.ClusterImage.Partition;
import io.corduroy.metadata.MetadataRecord.Leads;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The leaders that other nodes announce and this node's metadata lacks. A node whose disk hangs or is full cannot apply
 * metadata, and would go on directing its clients to itself. Owned by the loop of partition 0.
 */
final class MissedLeaders {
    static final int LOOK_MS = 500;

    private final Map<Integer, Leads> missed = new TreeMap<>();
    private List<Leads> lastLook = List.of();

    /** Returns whether there is another one. The metadata has until the next look to record a leader. */
    boolean look(ClusterImage image, Function<Partition, Optional<Leads>> announced) {
        List<Leads> unknown = image.partitions().values().stream()
                .flatMap(partition -> announced.apply(partition).stream())
                .filter(leads -> isMissingFrom(image, leads))
                .toList();
        boolean changed = false;
        for (Leads leads : unknown) {
            if (lastLook.contains(leads)) {
                changed |= !leads.equals(missed.put(leads.partition(), leads));
            }
        }
        lastLook = unknown;
        return changed;
    }

    /** The image with those that it still lacks. */
    ClusterImage addTo(ClusterImage image) {
        missed.values().removeIf(leads -> !isMissingFrom(image, leads));
        return missed.isEmpty() ? image : image.withLeaders(missed.values());
    }

    /** A leader is of no use to clients without its address and the ID of its log. */
    private static boolean isMissingFrom(ClusterImage image, Leads leads) {
        Partition known = image.partitions().get(leads.partition());
        return known != null && leads.epoch() > known.epoch() && leads.logId() != 0 && image.isPresent(leads.node());
    }
}
