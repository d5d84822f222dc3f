package io.corduroy.kafka.topic;

import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.destination.DestinationSetting;
import io.corduroy.protocol.destination.MetadataImage;
import io.corduroy.protocol.destination.QueueLayout;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Makes topics of the rows of {@link AdminVerb#TOPIC_LAYOUT}. */
final class LayoutRows {

    private LayoutRows() {}

    static String nameIn(Map<String, String> row) {
        return AdminColumn.NAME.textIn(row);
    }

    static boolean isStream(Map<String, String> row) {
        return "true".equals(row.get(DestinationSetting.STREAM.key()));
    }

    static int homeOf(MetadataImage image, String name) {
        return image.partitionOf(new DestinationName(DestinationName.Kind.TOPIC, name));
    }

    /** From the row of a stream's home. */
    static Topic ofHome(MetadataImage image, Map<String, String> row) {
        return topic(image, row, QueueLayout.of(row, homeOf(image, nameIn(row)), image.hashModulus()));
    }

    /**
     * From the rows of a stream's other partitions. Each knows the layout that it was created with, and from cluster level 3 the
     * current count. Partitions beyond the longest layout are on logs that did not respond, and are shown on the offline home.
     *
     * @return empty if the rows do not tell the partition count: a widening is incomplete, or they are of different streams
     */
    static Optional<Topic> ofQueuePartitions(MetadataImage image, List<Map<String, String>> rows) {
        List<String> layouts = rows.stream().map(QueueLayout::textIn).toList();
        if (layouts.stream().map(QueueLayout::idIn).distinct().count() != 1) {
            return Optional.empty();
        }
        String longest = Collections.max(layouts, Comparator.comparingInt(String::length));
        List<Integer> logs = new ArrayList<>(QueueLayout.partitionsIn(longest));
        int count = rows.stream()
                .mapToInt(row -> Integer.parseInt(row.getOrDefault(DestinationSetting.PARTITIONS.key(), "1")))
                .max()
                .orElseThrow();
        if (count < logs.size()) {
            return Optional.empty();
        }
        logs.addAll(Collections.nCopies(count - logs.size(), homeOf(image, nameIn(rows.get(0)))));
        return Optional.of(topic(image, rows.get(0), new QueueLayout(logs, count, QueueLayout.idIn(longest))));
    }

    private static Topic topic(MetadataImage image, Map<String, String> row, QueueLayout layout) {
        int home = homeOf(image, nameIn(row));
        long logId = image.partitions().get(home - 1).logId();
        if (logId == 0) { // the image is older than the first leader of the log
            throw LayoutQueries.offline(home);
        }
        return Topic.of(nameIn(row), AdminColumn.TOPIC_ID.textIn(row), layout, logId);
    }
}
