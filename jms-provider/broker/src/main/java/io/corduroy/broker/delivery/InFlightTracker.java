package io.corduroy.broker.delivery;

import io.corduroy.broker.collection.MessageKey;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.protocol.value.LaneRangeSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tracks a subscription's in-flight messages, which determine what each consumer may take next. A message is settled
 * only when the partition state shows it as acknowledged, removed or available again.
 */
final class InFlightTracker implements GroupReader.Learner {
    private final InFlightTable inFlight = new InFlightTable();
    private final MessageGroupTable groups;
    /** The dispatched messages that close their group with a negative JMSXGroupSeq; null before the first. */
    private @Nullable LaneRangeSet closing;

    private final DeliveryBudget budget;
    private final GroupReader reader;
    private final Listener listener;
    /** Null unless the subscription has an exclusive consumer. */
    private @Nullable ExclusiveConsumerElection exclusivity;

    private int withConsumers;
    private int delayed;
    private long chargedBytes;
    private int chargedMessages;
    private boolean deleted;

    /** Receives events that unblock dispatch. */
    interface Listener {
        /** Blocked consumers may now proceed. */
        void onFreed();

        /** The holders of a group, or the consumer that it sticks to, may have changed. */
        void onGroupChanged(long group);

        /** A consumer that had to wait for a holder, of its group or as the exclusive one, may be able to go on. */
        void onGroupFreed();

        /** Some groups may no longer stick to their consumers. */
        void onOwnersDropped();

        /** {@link #knowsGroups} would be true now. */
        void onGroupsKnown();
    }

    InFlightTracker(Dispatcher dispatcher, Subscription subscription, Listener listener) {
        this.listener = listener;
        budget = dispatcher.budget;
        groups = new MessageGroupTable(dispatcher.groupOwners, subscription.id(), listener);
        reader = new GroupReader(dispatcher, subscription, inFlight, this);
    }

    // Queries

    @Nullable
    MessageHolder holder(int lane, long sequence) {
        return inFlight.holder(MessageKey.of(lane, sequence));
    }

    boolean areGroupsUsed() {
        return groups.areUsed();
    }

    /** Whether the group of every in-flight message is known. If not, a read is pending. */
    boolean knowsGroups() {
        return reader.findAll();
    }

    /** Whether a consumer may get the next message of a group. */
    boolean mayTake(Consumer consumer, long group) {
        return groups.mayTake(consumer, group);
    }

    /** Whether a message of this group, or of none, could go to any consumer. */
    boolean isFree(long group) {
        return group == MessageGroupTable.NONE || !groups.isAssigned(group);
    }

    /** See {@link MessageGroupTable#takerOf}. */
    @Nullable
    Consumer takerOf(long group, boolean exclusive) {
        return groups.takerOf(group, exclusive);
    }

    /** See {@link MessageGroupTable#holderOf}. */
    @Nullable
    MessageHolder holderOf(long group) {
        return groups.holderOf(group);
    }

    boolean isDelayed(long group) {
        return groups.isDelayed(group);
    }

    boolean isReturning(long group) {
        return groups.isReturning(group);
    }

    /** Whether a message was dispatched in an earlier epoch and its group is not read yet. */
    boolean isOfUnknownGroup(int lane, long sequence) {
        return inFlight.group(MessageKey.of(lane, sequence)) == MessageGroupTable.UNKNOWN;
    }

    /** The consumers that hold messages of an in-flight message's group. */
    List<Consumer> inGroupOf(int lane, long sequence) {
        return groups.holders(inFlight.group(MessageKey.of(lane, sequence)));
    }

    /** How many messages wait for their redelivery delay. */
    int delayedCount() {
        return delayed;
    }

    /** Whether the memory budget allows another delivery. Messages that no consumer holds count for every consumer. */
    boolean hasRoomFor(Consumer consumer) {
        return budget.allowsMoreThan((long) consumer.heldCount() + inFlight.size() - withConsumers);
    }

    /** The sequence after the last message of a lane that may have been seen and whose delivery is not counted yet. */
    long inFlightEnd(int lane) {
        LaneEnds ends = new LaneEnds();
        inFlight.forEach((key, holder, group) -> {
            if (holder != MessageHolder.Nobody.DELAYED) {
                ends.raise(MessageKey.laneOf(key), MessageKey.sequenceOf(key) + 1);
            }
        });
        return ends.of(lane);
    }

    // Updates

    private void charge() {
        long bytes = deleted
                ? 0
                : (long) inFlight.size() * DeliveryBudget.MESSAGE_BYTES
                        + (long) groups.inFlightCount() * DeliveryBudget.GROUP_BYTES
                        + (long) delayed * DeliveryBudget.DELAY_BYTES;
        budget.use(bytes - chargedBytes);
        chargedBytes = bytes;
        int messages = deleted ? 0 : inFlight.size();
        budget.count(messages - chargedMessages);
        chargedMessages = messages;
    }

    void onDeleted() {
        deleted = true;
        charge();
    }

    /** A consumer's application has seen a message that it holds. */
    void onSeen(Consumer consumer, int lane, long sequence) {
        if (groups.areUsed()) {
            long group = inFlight.group(MessageKey.of(lane, sequence));
            if (closing != null && closing.contains(lane, sequence)) {
                groups.close(group);
            } else {
                groups.prefer(group, consumer);
            }
        }
    }

    /** A group goes to the consumer that its next message is reserved for, unless it has a consumer already. */
    void reserveGroup(long group, Consumer consumer) {
        if (!groups.isAssigned(group)) {
            groups.prefer(group, consumer);
        }
    }

    /** Reports the present and future holders of all messages; null stops that. */
    void reportTo(@Nullable ExclusiveConsumerElection counting) {
        exclusivity = counting;
        if (counting != null) {
            inFlight.forEach((key, holder, group) -> counting.add(holder));
        }
    }

    /** Records a dispatched message. */
    void onDispatched(Consumer consumer, int lane, long sequence, long group, boolean closesGroup) {
        if (closesGroup) {
            addClosing(lane, sequence);
        }
        assign(MessageKey.of(lane, sequence), consumer, group);
    }

    private void addClosing(int lane, long sequence) {
        closing = closing == null ? new LaneRangeSet() : closing;
        closing.add(lane, sequence);
    }

    /** Assigns a taken message to a holder, which may hold it already. */
    void assign(int lane, long sequence, MessageHolder to) {
        long key = MessageKey.of(lane, sequence);
        assign(key, to, inFlight.holder(key) == null ? MessageGroupTable.UNKNOWN : inFlight.group(key));
    }

    private void assign(long key, MessageHolder to, long group) {
        MessageHolder from = inFlight.holder(key);
        if (to.equals(from)) {
            return;
        }
        inFlight.put(key, to, group);
        groups.add(group, to);
        if (to instanceof Consumer consumer) {
            consumer.order.held.add(MessageKey.laneOf(key), MessageKey.sequenceOf(key));
            withConsumers++;
        }
        delayed += to == MessageHolder.Nobody.DELAYED ? 1 : 0;
        if (exclusivity != null) {
            exclusivity.add(to);
        }
        if (from != null) {
            leave(key, from, group);
        }
        charge();
    }

    private void leave(long key, MessageHolder from, long group) {
        groups.remove(group, from);
        if (from instanceof Consumer consumer) {
            long sequence = MessageKey.sequenceOf(key);
            consumer.order.held.remove(MessageKey.laneOf(key), sequence, sequence);
            withConsumers--;
        }
        delayed -= from == MessageHolder.Nobody.DELAYED ? 1 : 0;
        if (exclusivity != null && exclusivity.remove(from)) {
            listener.onGroupFreed();
        }
    }

    /** Removes a message from the in-flight table. */
    void settle(int lane, long sequence) {
        long key = MessageKey.of(lane, sequence);
        MessageHolder from = inFlight.holder(key);
        if (from != null) {
            long group = inFlight.group(key);
            inFlight.remove(key);
            if (closing != null) {
                closing.remove(lane, sequence, sequence);
            }
            leave(key, from, group);
            charge();
        }
    }

    @Override
    public void onGroup(long key, long group, boolean closesGroup) {
        MessageHolder holder = inFlight.holder(key);
        if (holder == null) {
            throw new IllegalStateException("message " + key + " is not dispatched");
        }
        inFlight.put(key, holder, group);
        groups.add(group, holder);
        charge();
        if (closesGroup) {
            addClosing(MessageKey.laneOf(key), MessageKey.sequenceOf(key));
        }
        if (holder instanceof Consumer consumer) {
            groups.prefer(group, consumer);
        }
    }

    @Override
    public void onGroupsKnown() {
        listener.onGroupsKnown();
    }
}
