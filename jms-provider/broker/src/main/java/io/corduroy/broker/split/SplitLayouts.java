package io.corduroy.broker.split;

import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.DestinationSetting;
import io.corduroy.protocol.destination.DestinationSettings;
import io.corduroy.protocol.destination.MetadataImage;
import io.corduroy.protocol.destination.QueueLayout;
import io.corduroy.protocol.routing.TopicPattern;
import io.corduroy.protocol.routing.VirtualQueue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Chooses the settings that place each destination after a split.
 *
 * @param count the number of log partitions
 * @param named the topics that the operator wants gathered
 * @param configured the settings that the configuration gives a new destination
 */
public record SplitLayouts(
        int count, List<TopicPattern> named, Function<DestinationName, DestinationSettings> configured) {
    static final String LAYOUT = DestinationSetting.LAYOUT.key();

    /** The settings to change; empty if there are none. */
    Map<String, String> changesOf(Destination destination, PartitionState state, long nowMs) {
        DestinationSettings settings = destination.settings();
        int home = MetadataImage.partitionOf(destination.name(), count);
        int queuePartitions = QueueLayout.partitionsIn(settings.layout()).size();
        boolean gathered = isGathered(destination, state);
        Map<String, String> changes = new TreeMap<>();
        if (queuePartitions > 0 && !gathered) {
            List<Integer> spread = IntStream.range(0, queuePartitions)
                    .mapToObj(queuePartition -> 1 + (home - 1 + queuePartition) % count)
                    .toList();
            changes.put(LAYOUT, new QueueLayout(spread, queuePartitions, QueueLayout.idIn(settings.layout())).text());
        } else if (queuePartitions == 0 && gathered && home != QueueLayout.GATHERING_PARTITION) {
            // With this form of layout ID, a stream keeps its Kafka topic ID.
            String id =
                    settings.stream() ? QueueLayout.idWithHome(nowMs, destination.id()) : QueueLayout.OF_GATHERED.id();
            changes.put(LAYOUT, new QueueLayout(QueueLayout.OF_GATHERED.partitions(), 1, id).text());
        }
        if (queuePartitions == 0 && settings.partitions() > 1) {
            // One log has capped the count. More would let a group's new messages overtake its backlog.
            changes.put(DestinationSetting.PARTITIONS.key(), "1");
            if (destination.deleteAfterIdleMs() == 0) { // the count has kept it from applying
                changes.put(DestinationSetting.DELETE_AFTER_IDLE.key(), "never");
            }
        }
        return changes;
    }

    /** The named patterns that match no topic. They are probably mistyped, and would leave their topics spread. */
    List<TopicPattern> unmatchedIn(PartitionState state) {
        List<TopicPattern> unmatched = new ArrayList<>(named);
        state.destinations().forEach(each -> {
            if (!each.isQueue() && !TopicPattern.isWildcardTopic(each.name())) {
                unmatched.removeIf(pattern -> pattern.matches(each.name().name()));
            }
        });
        return unmatched;
    }

    /** Only one log orders the messages of several topics, and a pattern's new messages must follow its backlog. */
    boolean isGathered(Destination topic, PartitionState state) {
        DestinationName name = topic.name().withQueuePartition(0);
        if (topic.isQueue() || TopicPattern.isWildcardTopic(name)) {
            return false;
        }
        boolean stream = topic.settings().stream();
        List<Destination> patterns = state.routes().wildcardsOf(topic);
        if ((topic.hasLayout() && !stream)
                || named.stream().anyMatch(pattern -> pattern.matches(name.name()))
                || patterns.stream().anyMatch(pattern -> pattern.waitingCount() > 0)) {
            return true;
        }
        String requested = configured.apply(name).layout();
        boolean feedsOthers =
                name.name().startsWith(VirtualQueue.TOPIC_PREFIX) || requested.equals(QueueLayout.GATHERED);
        return !requested.equals(QueueLayout.HASHED) && (!patterns.isEmpty() || (feedsOthers && !stream));
    }
}
