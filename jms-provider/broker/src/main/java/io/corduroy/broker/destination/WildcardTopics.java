package io.corduroy.broker.destination;

import io.corduroy.broker.attachment.AttachedClient;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.port.LeaderTask;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.DestinationType;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.routing.TopicPattern;
import io.corduroy.protocol.value.ErrorCode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Creates this partition's wildcard topics on demand, and deletes those that have long been without a subscription. */
public final class WildcardTopics implements LeaderTask {
    public static final String RESERVED =
            "topic names that start with \"" + TopicPattern.PREFIX + "\" are reserved for wildcard subscriptions";

    /** A message is matched against all of them, and may enter all. */
    private static final int MAX_PATTERNS = 4_096;

    /** Beyond that limit there is a reserve for users with few patterns, so that one user cannot use up all. */
    private static final int RESERVE = 2_048;

    private static final int FEW_PATTERNS = 256;

    private static final int IDLE_MS = 600_000;

    private final int partition;

    private final PartitionState state;
    private final Journal journal;

    /** Without a subscription at the last sweep, and not opened since. */
    private final Set<DestinationName> idle = new HashSet<>();

    /** The user who made this leader create each pattern; for look-ups only. */
    private final Map<DestinationName, String> creators = new HashMap<>();

    /** The users of the creations that are appended and not yet applied. */
    private final List<String> unapplied = new ArrayList<>();

    private long nextSweepMs;

    public WildcardTopics(int partition, PartitionState state, Journal journal) {
        this.partition = partition;

        this.state = state;
        this.journal = journal;
    }

    /** Handles OpenDestination for a wildcard topic. */
    public void onOpen(AttachedClient client, ClientFrame.OpenDestination command) {
        AttachedClient.LinkSide link = client.link;
        String user = client.info.user();
        DestinationName name = command.destination();
        long requestId = command.requestId();
        if (TopicPattern.of(name).isEmpty()) {
            link.failed(requestId, ErrorCode.INVALID_ARGUMENT, name + " has an invalid pattern");
            return;
        }
        idle.remove(name);
        if (state.destination(name) == null && command.create()) {
            if (!hasRoomFor(user)) {
                link.failed(
                        requestId,
                        ErrorCode.RESOURCE_EXHAUSTED,
                        "the limit of " + MAX_PATTERNS
                                + " different wildcard patterns is reached; delete unused ones, or share a pattern and use selectors");
                return;
            }
            journal.creator.create(name, 0, Map.of());
            creators.put(name, user);
            unapplied.add(user);
            journal.onceApplied(() -> unapplied.remove(user));
        }
        journal.whenApplied(() -> {
            Destination topic = state.destination(name);
            if (topic == null) {
                link.failed(requestId, ErrorCode.DESTINATION_UNKNOWN, name + " does not exist");
            } else {
                link.send(new ServerFrame.DestinationOpened(partition, requestId, topic.id(), Map.of()));
            }
        });
    }

    private boolean hasRoomFor(String user) {
        Set<Destination> existing = state.routes().wildcards();
        int total = existing.size() + unapplied.size();
        return total < MAX_PATTERNS
                || (total < MAX_PATTERNS + RESERVE
                        && existing.stream().filter(topic -> isOf(user, topic)).count()
                                        + Collections.frequency(unapplied, user)
                                < FEW_PATTERNS);
    }

    /** A pattern from before this leader counts for the owner of its oldest subscription. */
    private boolean isOf(String user, Destination topic) {
        String creator = creators.get(topic.name());
        return creator != null
                ? creator.equals(user)
                : !topic.subscriptions().isEmpty()
                        && topic.subscriptions().get(0).user().equals(user);
    }

    /** Deletes the wildcard topics that were unused in two consecutive sweeps, unless an operator has altered them. */
    @Override
    public boolean run(Conditions conditions) {
        if (journal.nowMs() < nextSweepMs) {
            return false;
        }
        nextSweepMs = journal.nowMs() + IDLE_MS;
        if (unapplied.isEmpty()) {
            creators.keySet().removeIf(name -> state.destination(name) == null);
        }
        Set<DestinationName> idleBefore = Set.copyOf(idle);
        idle.clear();
        for (Destination topic : state.routes().wildcards()) {
            boolean unused = topic.subscriptions().isEmpty()
                    && topic.settings().equals(journal.settings.resolve(topic.name(), DestinationType.WILDCARD));
            if (unused && idleBefore.contains(topic.name())) {
                journal.append(journal.write.destinationDeleted(topic.id()));
            } else if (unused) {
                idle.add(topic.name());
            }
        }
        return false;
    }
}
