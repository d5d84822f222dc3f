package io.corduroy.broker.state;

import io.corduroy.broker.lane.Lane;
import io.corduroy.broker.lane.LaneMemory;
import io.corduroy.broker.lane.LaneProgress;
import io.corduroy.broker.record.Feature;
import io.corduroy.broker.schedule.Schedule;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.broker.state.message.LaneStore;
import io.corduroy.broker.state.message.LargeMessage;
import io.corduroy.broker.state.transaction.Transaction;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.value.LaneRange;

/**
 * Estimates the heap that a state takes, by kind. The estimates include the leader's dispatch state and the snapshots
 * that exist while a checkpoint is written.
 */
public record HeapFootprint(PartitionState state) {
    public static final int TRANSACTION_BYTES = 2_000;
    public static final int LARGE_MESSAGE_BYTES = 600;
    public static final int BODY_CHUNK_BYTES = 24;
    public static final int DUPLICATE_ID_BYTES = 40;
    public static final int DELIVERY_COUNT_BYTES = 88;

    /** With its first lane and, for a queue, its subscription. */
    private static final int DESTINATION_BYTES = 2_000;

    private static final int SUBSCRIPTION_BYTES = 1_000;

    /** The dispatch state that the leader creates for a subscription's first consumer, and then keeps. */
    private static final int DISPATCH_BYTES = 1_000;

    private static final int CHUNK_BYTES = 32 << 10;
    private static final int LANE_BYTES = 400;
    private static final int PROGRESS_BYTES = 150;
    private static final int NAME_BYTES_PER_CHAR = 4;
    private static final int SELECTOR_BYTES_PER_CHAR = 24;
    private static final int SEND_BYTES = 56;
    private static final int RANGE_BYTES = 100;
    private static final int REDELIVERY_DELAY_BYTES = 150;

    /** A sum of bytes, and how many objects were visited for it. */
    public static final class Usage {
        private long bytes;
        private long objects;

        public Usage() {}

        /** Counts one object. */
        public void add(long objectBytes) {
            bytes += objectBytes;
            objects++;
        }

        public long bytes() {
            return bytes;
        }

        public long objects() {
            return objects;
        }
    }

    /** Heap size of a destination with this name. */
    public static long destinationBytes(String name) {
        return DESTINATION_BYTES + (long) NAME_BYTES_PER_CHAR * name.length();
    }

    /** Heap size of a topic subscription. */
    public static long subscriptionBytes(SubscriptionSpec spec, String selector) {
        long characters = (long) spec.name().length() + spec.clientId().length();
        return SUBSCRIPTION_BYTES + NAME_BYTES_PER_CHAR * characters + selectorBytes(selector);
    }

    /** Heap size of a parsed selector. */
    public static long selectorBytes(String selector) {
        return (long) SELECTOR_BYTES_PER_CHAR * selector.length();
    }

    /** Heap size of an additional empty lane. */
    public static long laneBytes(Destination destination) {
        return LANE_BYTES + (long) PROGRESS_BYTES * destination.subscriptions().size();
    }

    /** Heap size of a send in an open transaction. */
    public static long sendBytes(boolean hasDuplicateId) {
        return SEND_BYTES + (hasDuplicateId ? DUPLICATE_ID_BYTES : 0L);
    }

    /** How many lanes a destination has used. */
    public static int laneCount(Destination destination) {
        int count = 0;
        for (int number = 0; number < LaneRange.LANES; number++) {
            count += destination.laneIfPresent(number) == null ? 0 : 1;
        }
        return count;
    }

    /** Destinations, subscriptions and lanes, without their messages. */
    public Usage destinations() {
        Usage usage = new Usage();
        state.destinations.all.forEach(destination -> {
            usage.add(destinationBytes(destination.name().name())
                    + destination.settings().kafkaConfigs().text().length()
                    + Math.max(0, laneCount(destination) - 1) * laneBytes(destination));
            if (!destination.isQueue()) {
                for (Subscription each : destination.subscriptions()) {
                    usage.add(subscriptionBytes(each.spec(), each.selectorText())
                            + (each.watcher() == null ? 0 : DISPATCH_BYTES));
                }
            }
        });
        return usage;
    }

    /** The message index, excluding the chunks that the lane memory covers and {@link #unpagedBacklogs}. */
    public Usage messageIndex() {
        Usage usage = new Usage();
        state.destinations.all.forEach(destination -> {
            for (int number = 0; number < LaneRange.LANES; number++) {
                Lane lane = destination.laneIfPresent(number);
                if (lane != null && lane.liveCount() > 0) {
                    usage.add(lane.footprintBytes() - unpagedBytes(destination, number));
                }
            }
            for (Subscription each : destination.subscriptions()) {
                usage.add((long) DELIVERY_COUNT_BYTES * each.deliveryCounts().size()
                        + (long) REDELIVERY_DELAY_BYTES * each.delayedRedeliveryCount());
            }
        });
        LaneMemory memory = state.laneMemory; // it exceeds its allowance until a checkpoint is complete
        usage.add(-2 * Math.min(memory.usedBytes() / 2, memory.allowedBytes()));
        state.largeMessages(false).forEach(message -> usage.add(bytesOf(message)));
        state.largeMessages(true).forEach(message -> usage.add(bytesOf(message)));
        return usage;
    }

    /** The index of messages that no checkpoint holds: non-persistent ones, and those that non-durable subscriptions need. */
    public Usage unpagedBacklogs() {
        Usage usage = new Usage();
        state.destinations.all.forEach(destination -> usage.add(unpagedBytes(destination)));
        usage.objects += usage.bytes / CHUNK_BYTES;
        return usage;
    }

    /** One destination's part of {@link #unpagedBacklogs}. */
    public static long unpagedBytes(Destination destination) {
        long bytes = 0;
        for (int number = 0; number < LaneRange.LANES; number++) {
            bytes += unpagedBytes(destination, number);
        }
        return bytes;
    }

    private static long unpagedBytes(Destination destination, int number) {
        Lane lane = destination.laneIfPresent(number);
        if (lane == null || lane.liveCount() == 0) {
            return 0;
        }
        if (LaneStore.isTransient(number)) {
            return lane.footprintBytes();
        }
        long oldest = Long.MAX_VALUE;
        for (Subscription each : destination.subscriptions()) {
            LaneProgress progress = each.isDurable() ? null : each.lane(number);
            long waiting = progress == null ? -1 : progress.nextUntaken(0);
            oldest = waiting < 0 ? oldest : Math.min(oldest, waiting);
        }
        return oldest == Long.MAX_VALUE ? 0 : lane.footprintBytesFrom(oldest);
    }

    private static long bytesOf(LargeMessage message) {
        return LARGE_MESSAGE_BYTES + (long) BODY_CHUNK_BYTES * message.chunks();
    }

    /** Open and prepared transactions. */
    public Usage transactions() {
        Usage usage = new Usage();
        state.transactions.open.forEach(transaction -> {
            usage.add(TRANSACTION_BYTES + bytesOf(transaction.durableSends()));
            transaction
                    .acknowledgments()
                    .forEach(each -> usage.add(RANGE_BYTES * (1L + each.ranges().size())));
        });
        state.transactions.transientSends.forEach(sends -> usage.add(bytesOf(sends)));
        state.joinedProducers().measure(usage);
        return usage;
    }

    private static long bytesOf(Transaction.Sends sends) {
        return sends.count * sendBytes(sends.hasDuplicateIds());
    }

    /** Delayed messages, beyond the two buffers of fixed size. */
    public Usage delayed() {
        Usage usage = new Usage();
        state.schedules.of(false).forEachRunFootprint(usage::add);
        state.schedules.of(true).forEachRunFootprint(usage::add);
        return usage;
    }

    /** The part of {@link #delayed} that the next checkpoint frees. */
    public long pageableDelayedBytes() {
        Schedule schedule = state.schedules.of(false);
        return Feature.LARGE_BACKLOGS.isAt(state.level) ? schedule.unkeptBytes() : 0;
    }

    /** The duplicate detection caches. */
    public Usage duplicateIds() {
        Usage usage = new Usage();
        usage.add((long) DUPLICATE_ID_BYTES * state.duplicates.count());
        return usage;
    }
}
