package io.corduroy.broker.destination;

import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.state.Destination;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.DestinationSetting;
import io.corduroy.protocol.ShareLayout;
import io.corduroy.protocol.WireFeature;
import io.corduroy.protocol.routing.VirtualQueue;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Decides which new topics get the layout {@link ShareLayout#GATHERED}. Only a partition orders messages and assigns groups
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
     * @param protocolVersion the creator's. Version 1 needs a relay to use a gathered topic, and may rely on those that version 2
     *     creates
     */
    public static Map<String, String> settingsFor(
            DestinationName name,
            Map<String, String> given,
            int protocolVersion,
            PartitionState state,
            Journal journal) {
        if (given.containsKey(LAYOUT)) {
            return given;
        }
        Map<String, String> settings = new LinkedHashMap<>(given);
        if (name.kind() != DestinationName.Kind.TOPIC
                || !journal.configured(name).layout().isEmpty()) {
            return settings;
        }
        if (!WireFeature.GATHERING.isIn(protocolVersion)) {
            settings.put(LAYOUT, ShareLayout.HASHED);
        } else if (name.name().startsWith(VirtualQueue.TOPIC_PREFIX)
                || state.routes().hasPatternFor(name)) {
            settings.put(LAYOUT, ShareLayout.GATHERED);
        }
        return settings;
    }

    /** Whether a topic is not gathered although neither its creator nor the configuration has chosen a layout for it. */
    public static boolean isLeftApart(Destination topic, PartitionState state, Journal journal) {
        return state.movableTopics().contains(topic)
                && journal.configured(topic.name()).layout().isEmpty();
    }

    /** The error text for a subscription or send that would let a pattern get the groups of such a topic. */
    public static String groupsApart(Destination topic, String pattern) {
        return "the pattern " + pattern + " could get the message groups of " + topic.name()
                + " out of order, because that topic is in use on"
                + " another log partition than the pattern's other topics. Move it with \"corduroy topic alter "
                + topic.name().name()
                + " --layout gathered\" or, if no group spans several topics, configure \"layout: hashed\" for it";
    }
}
