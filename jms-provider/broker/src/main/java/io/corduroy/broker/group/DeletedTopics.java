package io.corduroy.broker.group;

import io.corduroy.broker.destination.DestinationPlacement;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.tuning.Threshold;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;

/**
 * Finds out which streams are deleted. A home tells every coordinator once, and coordinators ask again about the streams
 * that they have offsets for. A home reports only IDs that its committed log has assigned and removed. That stays true, so
 * neither a late notice nor a deposed leader can remove the offsets of a stream that exists.
 */
public final class DeletedTopics {

    private final PartitionState state;
    private final DestinationPlacement placement;
    private final IntSupplier coordinatorCount;
    private final TopicNotice.Sender sender;
    private final List<TopicRef> unannounced = new ArrayList<>();
    private Set<TopicRef> learned = new HashSet<>();

    public DeletedTopics(
            PartitionState state,
            DestinationPlacement placement,
            IntSupplier coordinatorCount,
            TopicNotice.Sender sender) {
        this.state = state;
        this.placement = placement;
        this.coordinatorCount = coordinatorCount;
        this.sender = sender;
    }

    void onEpochStarted() {
        state.topicHistory().watchDeletions(deleted -> {
            if (deleted.settings().stream() && placement.isHome(deleted.name())) {
                unannounced.add(new TopicRef(deleted.name().name(), Integer.toString(deleted.id())));
            }
        });
    }

    public void onNotice(int from, TopicNotice notice) {
        if (notice.deleted()) {
            learned.addAll(notice.topics());
        } else {
            send(
                    from,
                    true,
                    notice.topics().stream().filter(this::wasDeletedHere).toList());
        }
    }

    private boolean wasDeletedHere(TopicRef topic) {
        return topic.isWellFormed()
                && placement.isHere(topic.destination())
                && state.topicHistory().isDeleted(Long.parseLong(topic.id()));
    }

    /** Tells the coordinators about the deletions that were applied since the last call. */
    void announce() {
        if (!unannounced.isEmpty()) {
            for (int to = 1; to <= coordinatorCount.getAsInt(); to++) {
                send(to, true, unannounced);
            }
            unannounced.clear();
        }
    }

    /** Asks the homes of some streams. */
    void ask(Collection<TopicRef> topics) {
        topics.stream()
                .filter(TopicRef::isWellFormed)
                .collect(Collectors.groupingBy(
                        topic -> placement.partitionOf(topic.destination()), TreeMap::new, Collectors.toList()))
                .forEach((home, ofHome) -> send(home, false, ofHome));
    }

    private void send(int to, boolean deleted, List<TopicRef> topics) {
        for (int from = 0; from < topics.size(); from += state.tuning().get(Threshold.TOPICS_PER_NOTICE)) {
            TopicNotice notice = new TopicNotice(
                    deleted,
                    topics.subList(
                            from, Math.min(topics.size(), from + state.tuning().get(Threshold.TOPICS_PER_NOTICE))));
            if (to == placement.partition()) {
                onNotice(to, notice);
            } else {
                sender.send(to, notice);
            }
        }
    }

    boolean hasNews() {
        return !learned.isEmpty();
    }

    /** The streams that were reported deleted since the last call. For look-ups only. */
    Set<TopicRef> takeNews() {
        Set<TopicRef> news = learned;
        learned = new HashSet<>();
        return news;
    }
}
