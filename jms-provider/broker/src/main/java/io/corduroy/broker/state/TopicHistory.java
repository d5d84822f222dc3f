package io.corduroy.broker.state;

import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.routing.TopicPattern;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The topics that a partition has or has had. Deletions are not checkpointed and few names are kept, so an unaccounted
 * deletion is assumed to match any pattern.
 */
public final class TopicHistory {

    private final DestinationTable destinations;
    private final Set<String> deletedNames = new HashSet<>();
    private long knownDeletions;
    private Consumer<Destination> watcher = deleted -> {};

    TopicHistory(DestinationTable destinations) {
        this.destinations = destinations;
    }

    /** Sets what is called while the deletion of a destination is applied. */
    public void watchDeletions(Consumer<Destination> newWatcher) {
        watcher = newWatcher;
    }

    /** Whether a destination had this ID, and is gone. */
    public boolean isDeleted(long id) {
        return id < destinations.nextDestination && destinations.get(id) == null;
    }

    void onDeleted(Destination deleted) {
        watcher.accept(deleted);
        DestinationName name = deleted.name();
        if (!isMatchable(name) || deletedNames.contains(name.name())) {
            knownDeletions++;
        } else if (deletedNames.size() < deleted.tuning().get(Threshold.DELETED_TOPIC_NAMES)) {
            deletedNames.add(name.name());
            knownDeletions++;
        }
    }

    /** Whether a topic that matches a pattern may ever have been here. */
    public boolean mayInclude(TopicPattern pattern) {
        long created = destinations.nextDestination - 1;
        if (created > destinations.all.size() + knownDeletions
                || deletedNames.stream().anyMatch(pattern::matches)) {
            return true;
        }
        for (long id : destinations.all.sortedKeys()) {
            Destination each = destinations.get(id);
            if (each != null
                    && isMatchable(each.name())
                    && pattern.matches(each.name().name())) {
                return true;
            }
        }
        return false;
    }

    private static boolean isMatchable(DestinationName name) {
        return name.kind() == DestinationName.Kind.TOPIC && !TopicPattern.isWildcardTopic(name);
    }
}
