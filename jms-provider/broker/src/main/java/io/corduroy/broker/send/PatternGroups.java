package io.corduroy.broker.send;

import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.QueueLayout;
import io.corduroy.protocol.frame.ClientFrame.Send;
import io.corduroy.protocol.routing.TopicPattern;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Grouped messages that reach a pattern's subscriptions, where those of several topics meet. */
final class PatternGroups {
    private static final Logger LOG = LoggerFactory.getLogger(PatternGroups.class);

    /** Per leader; bounds memory and log volume. */
    private static final int MAX_WARNINGS = 1_000;

    private final int partition;
    private final PartitionState state;
    private final Journal journal;

    /** IDs of the topics already warned about. */
    private final Set<Integer> reported = new HashSet<>();

    PatternGroups(int partition, PartitionState state, Journal journal) {
        this.partition = partition;
        this.state = state;
        this.journal = journal;
    }

    /** Whether a message has a group and a pattern with subscriptions matches its topic. */
    boolean includes(Send send, Destination topic) {
        if (send.groupId().isEmpty()) {
            return false;
        }
        for (Destination wildcard : state.routes().wildcardsOf(topic)) {
            if (!wildcard.subscriptions().isEmpty()) {
                return true;
            }
        }
        return false;
    }

    /** Warns once per topic if the pattern's other topics are expected on another partition. */
    void warnIfApart(Send send, Destination topic) {
        if (!includes(send, topic) || reported.size() >= MAX_WARNINGS || reported.contains(topic.id())) {
            return;
        }
        for (Destination wildcard : state.routes().wildcardsOf(topic)) {
            String pattern = wildcard.name().name().substring(TopicPattern.PREFIX.length());
            int expected = partitionOf(pattern);
            if (expected != partition && !wildcard.subscriptions().isEmpty() && reported.add(topic.id())) {
                LOG.warn(
                        "message groups can be reordered or split between consumers, because a topic is not on its"
                                + " pattern's partition: topic={} partition={} pattern={} patternPartition={}; {}",
                        topic.name().name(),
                        partition,
                        pattern,
                        expected,
                        remedy(topic, expected));
            }
        }
    }

    private int partitionOf(String pattern) {
        DestinationName name = new DestinationName(DestinationName.Kind.TOPIC, pattern);
        List<Integer> configured =
                QueueLayout.partitionsIn(journal.settings.configured(name).layout());
        return configured.isEmpty() ? QueueLayout.GATHERING_PARTITION : configured.get(0);
    }

    private static String remedy(Destination topic, int expected) {
        if (topic.settings().stream()) {
            return "a stream cannot be moved; keep each group within one stream";
        }
        return "stop its publishers, remove its own subscriptions, and run \"corduroy topic alter "
                + topic.name().name() + " --layout " + expected
                + "\"";
    }
}
