package io.corduroy.broker.destination;

import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.DestinationSetting;
import io.corduroy.protocol.destination.QueueLayout;
import io.corduroy.protocol.routing.VirtualQueue;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Decides which new topics get the layout {@link QueueLayout#GATHERED}. Only a partition orders messages and assigns groups
 * to consumers, so the topics of a pattern have to share one. {@link TopicMoves} gathers those that are older than their
 * pattern.
 */
public final class TopicGathering {
    private static final String LAYOUT = DestinationSetting.LAYOUT.key();

    private TopicGathering() {}

    /**
     * The settings to create a destination with.
     *
     * @param given the creator's settings
     */
    public static Map<String, String> settingsFor(
            DestinationName name, Map<String, String> given, PartitionState state, Journal journal) {
        if (given.containsKey(LAYOUT)) {
            return given;
        }
        Map<String, String> settings = new LinkedHashMap<>(given);
        if (name.kind() != DestinationName.Kind.TOPIC
                || !journal.settings.configured(name).layout().isEmpty()) {
            return settings;
        }
        if (name.name().startsWith(VirtualQueue.TOPIC_PREFIX) || state.routes().hasPatternFor(name)) {
            settings.put(LAYOUT, QueueLayout.GATHERED);
        }
        return settings;
    }
}
