package io.corduroy.server.metrics;

import java.util.List;

/**
 * A snapshot of a log partition's metrics.
 *
 * @param partition its number
 * @param failed whether it has stopped
 * @param epoch the leader epoch
 * @param endPosition where its log ends
 * @param commitPosition everything below is confirmed
 * @param pendingBytes appended and not yet written
 * @param segments files of its log
 * @param destinationCount queues and topics
 * @param clients attached
 * @param messages not yet acknowledged
 * @param rates of all destinations together
 * @param recoveryMs how long the last recovery took
 * @param flushes flush counters and latencies; keeps counting
 * @param destinations the deepest, and the sum of the others last
 * @param leader whether this node leads it
 * @param traffic of all destinations, while this node was the leader
 * @param sendLatency from receiving a message to confirming it; keeps counting
 * @param subscriptions the deepest named subscriptions of topics
 * @param kafkaTransactions those that it coordinates
 */
public record PartitionSnapshot(
        int partition,
        boolean failed,
        long epoch,
        long endPosition,
        long commitPosition,
        long pendingBytes,
        int segments,
        int destinationCount,
        int clients,
        long messages,
        MessageRates rates,
        long recoveryMs,
        FlushMeter flushes,
        List<DestinationSnapshot> destinations,
        boolean leader,
        TrafficCounts traffic,
        LatencyHistogram sendLatency,
        List<SubscriptionSnapshot> subscriptions,
        KafkaTransactionSnapshot kafkaTransactions) {

    public PartitionSnapshot {
        destinations = List.copyOf(destinations);
        subscriptions = List.copyOf(subscriptions);
    }

    /** The age of the oldest known message; 0 for none. */
    public long oldestMessageAgeMs() {
        return destinations.stream()
                .mapToLong(DestinationSnapshot::oldestMessageAgeMs)
                .max()
                .orElse(0);
    }
}
