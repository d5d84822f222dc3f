package io.corduroy.server.metrics;

import java.util.List;

/**
 * The metrics of a destination, or the sum of those not reported individually.
 *
 * @param kind queue, topic, or destinations for a sum
 * @param name of the destination, or others
 * @param messages not yet acknowledged; of a topic, summed over its subscriptions
 * @param subscriptions of a topic; 1 for a queue
 * @param oldestMessageAgeMs age of the oldest known message; 0 for none and for a sum
 * @param retained consumed messages that are kept for replay
 * @param retainedBytes their size
 * @param rates between the last two samples
 * @param traffic since the leader took over
 * @param uncompacted offsets of a compacted stream that no pass has covered yet
 * @param dispatch its consumers and in-flight messages
 * @param bytes size of the messages that are not yet acknowledged; 0 without max-bytes
 */
public record DestinationSnapshot(
        String kind,
        String name,
        long messages,
        long subscriptions,
        long oldestMessageAgeMs,
        long retained,
        long retainedBytes,
        MessageRates rates,
        TrafficCounts traffic,
        long uncompacted,
        DispatchSnapshot dispatch,
        long bytes) {

    /** The sum of the destinations that are not reported individually. */
    public static DestinationSnapshot others(Iterable<DestinationSnapshot> destinations) {
        DestinationSnapshot sum = new DestinationSnapshot(
                "destinations",
                "others",
                0,
                0,
                0,
                0,
                0,
                MessageRates.NONE,
                TrafficCounts.NONE,
                0,
                DispatchSnapshot.NONE,
                0);
        for (DestinationSnapshot each : destinations) {
            sum = new DestinationSnapshot(
                    sum.kind,
                    sum.name,
                    sum.messages + each.messages,
                    sum.subscriptions + each.subscriptions,
                    0,
                    sum.retained + each.retained,
                    sum.retainedBytes + each.retainedBytes,
                    sum.rates.plus(each.rates),
                    sum.traffic.plus(each.traffic),
                    sum.uncompacted + each.uncompacted,
                    sum.dispatch.plus(each.dispatch),
                    sum.bytes + each.bytes);
        }
        return sum;
    }

    /** Adds another queue or stream partition of the same destination. */
    public DestinationSnapshot plusQueuePartition(DestinationSnapshot other) {
        DestinationSnapshot sum = others(List.of(this, other));
        return new DestinationSnapshot(
                kind,
                name,
                sum.messages,
                Math.max(subscriptions, other.subscriptions),
                Math.max(oldestMessageAgeMs, other.oldestMessageAgeMs),
                sum.retained,
                sum.retainedBytes,
                sum.rates,
                sum.traffic,
                sum.uncompacted,
                dispatch.plusQueuePartition(other.dispatch),
                sum.bytes);
    }

    /** The same with the age of its oldest message. */
    public DestinationSnapshot withOldestMessageAgeMs(long ageMs) {
        return new DestinationSnapshot(
                kind,
                name,
                messages,
                subscriptions,
                ageMs,
                retained,
                retainedBytes,
                rates,
                traffic,
                uncompacted,
                dispatch,
                bytes);
    }

    /** The same with other counters. */
    public DestinationSnapshot withCounts(TrafficCounts counts) {
        return new DestinationSnapshot(
                kind,
                name,
                messages,
                subscriptions,
                oldestMessageAgeMs,
                retained,
                retainedBytes,
                rates,
                counts,
                uncompacted,
                dispatch,
                bytes);
    }
}
