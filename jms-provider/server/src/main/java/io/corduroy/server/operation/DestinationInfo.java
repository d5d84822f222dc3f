package io.corduroy.server.operation;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.destination.DestinationSetting;
import io.corduroy.protocol.destination.QueueLayout;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A queue or topic as its partitions describe it.
 *
 * @param rows the home's, then those of the other queue partitions that were asked and exist
 */
record DestinationInfo(DestinationName name, int homePartition, QueueLayout layout, List<Map<String, String>> rows) {

    /** The entry that records the layout; usually queue partition 0. */
    Recipient home() {
        return queuePartition(homePartition, 0);
    }

    List<Recipient> queuePartitions() {
        return IntStream.range(0, layout.size())
                .mapToObj(queuePartition -> queuePartition(layout.partitionOf(queuePartition), queuePartition))
                .toList();
    }

    List<Recipient> others() {
        return queuePartitions().stream().filter(each -> !each.equals(home())).toList();
    }

    private Recipient queuePartition(int partition, int number) {
        return new Recipient(partition, layout.isExplicit() ? number + "@" + layout.id() : "");
    }

    Map<String, String> settings() {
        Map<String, String> settings = new LinkedHashMap<>(rows.get(0));
        settings.keySet().retainAll(DestinationSetting.keys());
        return settings;
    }

    /** Whether it has {@code max-messages} or {@code max-bytes}. */
    boolean isLimited() {
        return Stream.of(DestinationSetting.MAX_MESSAGES, DestinationSetting.MAX_BYTES)
                .anyMatch(limit ->
                        !rows.get(0).getOrDefault(limit.key(), "unlimited").equals("unlimited"));
    }

    boolean isStream() {
        return "true".equals(rows.get(0).get(DestinationSetting.STREAM.key()));
    }

    /** Whether every queue partition was asked and exists. */
    boolean hasAllRows() {
        return rows.size() > others().size();
    }

    /** The home's settings, apart from the layout and count, for which some queue partition has another value. */
    Map<String, String> missedSettings() {
        Map<String, String> missed = settings();
        missed.remove(DestinationSetting.PARTITIONS.key());
        missed.remove(DestinationSetting.LAYOUT.key());
        missed.entrySet()
                .removeIf(each -> rows.stream().allMatch(row -> each.getValue().equals(row.get(each.getKey()))));
        return missed;
    }

    long count(AdminColumn column) {
        return column.numberIn(PartitionedRows.merge(rows));
    }
}
