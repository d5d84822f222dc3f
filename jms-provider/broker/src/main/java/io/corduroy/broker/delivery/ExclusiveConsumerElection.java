package io.corduroy.broker.delivery;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Elects the exclusive consumer of a subscription, and decides when it waits for messages that others have yet to settle. A turn costs
 * the same however many standbys and open transactions there are.
 */
final class ExclusiveConsumerElection {
    private final ConsumerList consumers;
    private final Runnable countVisit;

    /** How many messages each holder has, apart from delayed ones. */
    private final Map<MessageHolder, Integer> counts = new LinkedHashMap<>();

    /** The holders, except those that {@link #mustWait} has found to be of an open standby since the last {@link #review}. */
    private final Set<MessageHolder> undecided = new LinkedHashSet<>();

    private final Map<SessionName, List<Consumer>> openBySession = new HashMap<>();
    private Consumer active;
    private boolean waits;

    ExclusiveConsumerElection(ConsumerList consumers, Consumer first, Runnable countVisit) {
        this.consumers = consumers;
        this.active = first;
        this.countVisit = countVisit;
    }

    Consumer active() {
        return active;
    }

    /** Counts a message for its holder. */
    void add(MessageHolder holder) {
        if (holder != MessageHolder.Nobody.DELAYED && counts.merge(holder, 1, Integer::sum) == 1) {
            undecided.add(holder);
        }
    }

    /** Undoes {@link #add}. Returns whether the exclusive consumer may be able to go on now, or a standby may be {@linkplain #elect elected}. */
    boolean remove(MessageHolder holder) {
        if (holder == MessageHolder.Nobody.DELAYED
                || counts.computeIfPresent(holder, (any, count) -> count == 1 ? null : count - 1) != null) {
            return false;
        }
        undecided.remove(holder);
        return waits || !followsAll(active);
    }

    /**
     * Consumers have opened or closed.
     *
     * @param first see {@link ConsumerList#exclusive}
     */
    void review(Consumer first) {
        active = first;
        undecided.addAll(counts.keySet());
        openBySession.clear();
        for (Consumer each : consumers.all()) {
            if (!each.isClosed()) {
                openBySession
                        .computeIfAbsent(each.sessionName(), any -> new ArrayList<>(1))
                        .add(each);
            }
        }
    }

    /**
     * A standby that holds all unsettled messages becomes the exclusive consumer. After a crash the order is that of reconnecting,
     * and an application that acknowledges in batches would wait for the rest of its batch.
     */
    void elect() {
        if (followsAll(active)) {
            return;
        }
        followersOf(counts.keySet().iterator().next())
                .filter(each -> each.asksToBeExclusive() == active.asksToBeExclusive() && followsAll(each))
                .findFirst()
                .ifPresent(standby -> {
                    consumers.moveToFront(standby);
                    review(standby);
                });
    }

    private boolean followsAll(Consumer consumer) {
        for (MessageHolder each : counts.keySet()) {
            if (!each.isFollowedBy(consumer)) {
                return false;
            }
        }
        return true;
    }

    private Stream<Consumer> followersOf(MessageHolder holder) {
        return holder.sessions()
                .flatMap(session -> openBySession.getOrDefault(session, List.of()).stream())
                .filter(holder::isFollowedBy);
    }

    /**
     * Whether the exclusive consumer must wait until others have settled their messages. When the destination's setting is
     * turned on, it does not wait for open consumers: each might need more messages to complete a batch.
     */
    boolean mustWait() {
        waits = false;
        for (Iterator<MessageHolder> holders = undecided.iterator(); holders.hasNext() && !waits; ) {
            MessageHolder each = holders.next();
            if (!each.isFollowedBy(active)) {
                countVisit.run();
                waits = active.asksToBeExclusive()
                        || followersOf(each).findAny().isEmpty();
                if (!waits) {
                    holders.remove();
                }
            }
        }
        return waits;
    }
}
