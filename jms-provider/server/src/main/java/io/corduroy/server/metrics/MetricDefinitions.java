package io.corduroy.server.metrics;

import static io.corduroy.server.metrics.Metric.counter;
import static io.corduroy.server.metrics.Metric.gauge;

import io.corduroy.server.health.Problem;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;

/** All metric definitions. */
final class MetricDefinitions {

    static final List<Metric<NodeSnapshot>> OF_NODE = List.of(
            gauge("connections", "Open client connections.", NodeSnapshot::connections),
            counter("connections.accepted", "Client connections accepted.", NodeSnapshot::accepted),
            counter(
                    "connections.refused",
                    "Connections that the server rejected or closed with an error.",
                    NodeSnapshot::refused),
            counter("connections.lost", "Connections lost without a clean close.", NodeSnapshot::lost),
            gauge(
                    "disk.free.bytes",
                    "Free space on the file system of the data directory.",
                    NodeSnapshot::diskFreeBytes),
            gauge(
                    "problems",
                    "Problems of all nodes, as this node sees the cluster.",
                    node -> node.problems().size()),
            gauge(
                    "offline.partitions",
                    "Partitions without a working leader, as this node sees the cluster.",
                    node -> node.availability().offline()),
            gauge(
                    "under.replicated.partitions",
                    "Partitions with a replica that is not in sync, as this node sees the cluster.",
                    node -> node.availability().underReplicated()),
            gauge(
                    "zone.risk.partitions",
                    "Partitions that would have no quorum after the loss of one zone; 0 if no node has a zone.",
                    node -> node.availability().zoneRisk()),
            gauge(
                    "stale.ms",
                    "Age of what the node knows while it has no quorum; otherwise 0.",
                    node -> node.availability().staleMs()),
            gauge("uptime.ms", "Time since the node started.", NodeSnapshot::uptimeMs));

    static final List<Metric<PartitionSnapshot>> OF_PARTITION = List.of(
            gauge(
                    "failed",
                    "1 if the partition is offline on this node after a failure.",
                    partition -> partition.failed() ? 1 : 0),
            gauge("leader", "1 if this node leads the partition.", partition -> partition.leader() ? 1 : 0),
            counter(
                    "sent",
                    "Messages sent to all destinations.",
                    partition -> partition.traffic().sent()),
            counter(
                    "acknowledged",
                    "Messages acknowledged in all destinations.",
                    partition -> partition.traffic().acknowledged()),
            counter(
                    "dead.lettered",
                    "Messages of all destinations that a consumer rejected or that reached their delivery limit.",
                    partition -> partition.traffic().deadLettered()),
            gauge("epoch", "Leader epoch.", PartitionSnapshot::epoch),
            gauge("end.position", "End position of the log, in bytes.", PartitionSnapshot::endPosition),
            gauge("commit.position", "Position up to which the log is committed.", PartitionSnapshot::commitPosition),
            gauge("pending.bytes", "Bytes appended but not yet written to disk.", PartitionSnapshot::pendingBytes),
            gauge("segments", "Log segment files.", PartitionSnapshot::segments),
            gauge("destinations", "Queues and topics.", PartitionSnapshot::destinationCount),
            gauge("clients", "Attached clients.", PartitionSnapshot::clients),
            gauge(
                    "messages",
                    "Messages not yet acknowledged, without delayed ones. A topic's message counts once per subscription.",
                    PartitionSnapshot::messages),
            gauge(
                    "oldest.message.age.ms",
                    "Age of the oldest queued message among the destinations that have their own metrics.",
                    PartitionSnapshot::oldestMessageAgeMs),
            gauge(
                    "sent.per.second",
                    "Messages sent per second, between the last two samples.",
                    partition -> partition.rates().sentPerSecond()),
            gauge(
                    "acknowledged.per.second",
                    "Messages acknowledged per second, between the last two samples.",
                    partition -> partition.rates().acknowledgedPerSecond()),
            gauge(
                    "kafka.transactions",
                    "Unfinished Kafka transactions that the partition coordinates.",
                    partition -> partition.kafkaTransactions().open()),
            gauge(
                    "kafka.transaction.oldest.age.ms",
                    "Age of the oldest unfinished Kafka transaction; 0 for none.",
                    partition -> partition.kafkaTransactions().oldestAgeMs()),
            counter(
                    "kafka.transaction.commits",
                    "Kafka transactions committed.",
                    partition -> partition.kafkaTransactions().commits()),
            counter(
                    "kafka.transaction.aborts",
                    "Kafka transactions aborted by a producer, a timeout or an operator.",
                    partition -> partition.kafkaTransactions().aborts()),
            gauge("recovery.ms", "Duration of the last log recovery.", PartitionSnapshot::recoveryMs),
            counter(
                    "flushes",
                    "Writes of one or more batches.",
                    partition -> partition.flushes().flushes()),
            counter(
                    "forces",
                    "Flushes that included an fsync.",
                    partition -> partition.flushes().fsyncs()),
            counter(
                    "written.bytes",
                    "Bytes written to the log.",
                    partition -> partition.flushes().bytesWritten()),
            counter(
                    "batches",
                    "Batches written to the log.",
                    partition -> partition.flushes().batches()),
            counter(
                    "records",
                    "Records written to the log, of all types.",
                    partition -> partition.flushes().records()),
            gauge(
                    "batch.mean.records",
                    "Mean records per batch since startup.",
                    partition -> mean(
                            partition.flushes().records(), partition.flushes().batches())),
            gauge(
                    "batch.mean.bytes",
                    "Mean bytes per batch since startup.",
                    partition -> mean(
                            partition.flushes().bytesWritten(),
                            partition.flushes().batches())),
            counter(
                    "flush.time.ns",
                    "Time spent in flushes.",
                    partition -> partition.flushes().totalNs()),
            gauge(
                    "flush.p50.micros",
                    "Median flush latency since startup.",
                    partition -> partition.flushes().latencyMicros(0.5)),
            gauge(
                    "flush.p99.micros",
                    "99th percentile of flush latency since startup.",
                    partition -> partition.flushes().latencyMicros(0.99)),
            gauge(
                    "flush.max.micros",
                    "Maximum flush latency since startup.",
                    partition -> partition.flushes().latencyMicros(1)));

    static final List<Metric<DestinationSnapshot>> OF_DESTINATION = List.of(
            gauge(
                    "messages",
                    "Messages not yet acknowledged, without delayed ones. A topic's message counts once per subscription.",
                    DestinationSnapshot::messages),
            gauge(
                    "consumers",
                    "Open consumers; 0 on a follower.",
                    each -> each.dispatch().consumers()),
            gauge(
                    "in.flight.messages",
                    "Messages that consumers hold; 0 on a follower.",
                    each -> each.dispatch().inFlight()),
            gauge(
                    "scheduled.messages",
                    "Messages waiting for their delivery time.",
                    each -> each.dispatch().scheduled()),
            gauge("paused", "1 if dispatch is paused.", each -> each.dispatch().paused()),
            gauge("subscriptions", "Subscriptions; 1 for a queue.", DestinationSnapshot::subscriptions),
            gauge(
                    "oldest.message.age.ms",
                    "Age of the oldest queued message, without its delivery delay; 0 for an empty destination and for the sum named others.",
                    DestinationSnapshot::oldestMessageAgeMs),
            gauge(
                    "backlog.bytes",
                    "Bytes of the queued messages; 0 for a destination without max-bytes.",
                    DestinationSnapshot::bytes),
            gauge("retained.messages", "Consumed messages that are kept for replay.", DestinationSnapshot::retained),
            gauge("retained.bytes", "Bytes of retained messages.", DestinationSnapshot::retainedBytes),
            gauge(
                    "sent.per.second",
                    "Messages sent per second, between the last two samples.",
                    destination -> destination.rates().sentPerSecond()),
            gauge(
                    "acknowledged.per.second",
                    "Messages acknowledged per second, between the last two samples.",
                    destination -> destination.rates().acknowledgedPerSecond()),
            counter(
                    "sent",
                    "Messages sent to the destination.",
                    each -> each.traffic().sent()),
            counter(
                    "acknowledged",
                    "Messages acknowledged.",
                    each -> each.traffic().acknowledged()),
            counter(
                    "redelivered",
                    "Deliveries marked as redelivered.",
                    each -> each.traffic().redelivered()),
            counter("expired", "Messages expired.", each -> each.traffic().expired()),
            counter(
                    "dead.lettered",
                    "Messages that a consumer rejected or that reached their delivery limit.",
                    each -> each.traffic().deadLettered()),
            counter(
                    "dropped",
                    "Messages discarded by the overflow policy drop-oldest.",
                    each -> each.traffic().dropped()),
            counter(
                    "compacted",
                    "Messages removed by compaction.",
                    each -> each.traffic().compacted()),
            gauge(
                    "uncompacted.messages",
                    "Offsets of a compacted stream that no compaction pass has covered yet.",
                    DestinationSnapshot::uncompacted),
            gauge(
                    "blocked.producers",
                    "Sessions that wait for room because of the overflow policy block.",
                    destination -> destination.dispatch().blockedProducers()));

    static final List<Metric<SubscriptionSnapshot>> OF_SUBSCRIPTION = List.of(
            gauge("messages", "Messages not yet acknowledged.", SubscriptionSnapshot::messages),
            gauge(
                    "consumers",
                    "Open consumers; 0 on a follower.",
                    each -> each.dispatch().consumers()),
            gauge(
                    "in.flight.messages",
                    "Messages that consumers hold; 0 on a follower.",
                    each -> each.dispatch().inFlight()));

    static final List<Metric<Availability.Replica>> OF_REPLICA = List.of(
            gauge("in.sync", "1 if the replica is in sync.", replica -> replica.inSync() ? 1 : 0),
            gauge(
                    "lag.bytes",
                    "Committed bytes that the replica has not acknowledged; -1 if unknown.",
                    Availability.Replica::lagBytes));

    static final List<Metric<GroupSnapshot>> OF_GROUP = List.of(
            gauge(
                    "lag",
                    "Retained offsets of the stream, including gaps, from the consumer group's committed offsets on.",
                    GroupSnapshot::lag),
            gauge("members", "Members of the consumer group.", GroupSnapshot::members));

    static final List<Metric<Integer>> OF_PROTOCOL = List.of(gauge(
            "protocol.connections",
            "Open client connections of one protocol; absent while there are none.",
            Integer::intValue));

    static final List<Metric<StallSnapshot>> OF_STALL = List.of(
            counter("events", "Delays above 10 ms in this stage.", StallSnapshot::count),
            counter("time.ms", "Time spent in these delays.", StallSnapshot::totalMs),
            gauge(
                    "longest.ms",
                    "Longest of them in the last one to two minutes; 0 for none.",
                    StallSnapshot::longestMs));

    static final List<Metric<Instant>> OF_CERTIFICATE = List.of(gauge(
            "expiry.timestamp.seconds",
            "Earliest expiry in the certificate chain that the node presents, in seconds since 1970.",
            Instant::getEpochSecond));

    static final List<Metric<Problem>> OF_PROBLEM =
            List.of(gauge("active", "1 while a node has the problem; otherwise there is no series.", problem -> 1));

    static final List<Metric<MirrorMetrics.Snapshot>> OF_MIRROR = List.of(
            gauge(
                    "cut.age.ms",
                    "Age of the last recovery point: what a promotion may lose. Before the first, the time since the start.",
                    MirrorMetrics.Snapshot::cutAgeMs),
            gauge("promotable", "1 once the mirror has a recovery point.", mirror -> mirror.hasCut() ? 1 : 0),
            gauge(
                    "connected",
                    "1 unless the mirror is trying to connect to its source.",
                    mirror -> mirror.connected() ? 1 : 0),
            gauge(
                    "remaining.bytes",
                    "Bytes that the mirror lacks of the recovery point that it is fetching.",
                    MirrorMetrics.Snapshot::remainingBytes),
            counter("copies", "Copies of whole logs that the mirror has begun.", MirrorMetrics.Snapshot::copies));

    static final List<Latency> LATENCIES = List.of(
            new Latency(
                    "fsync",
                    "Duration of log writes that include an fsync.",
                    partition -> partition.flushes().fsyncLatency),
            new Latency(
                    "send",
                    "Time from a message's arrival at the leader to its confirmation. Kafka batches are not timed.",
                    PartitionSnapshot::sendLatency));

    /** A histogram that each partition has. */
    record Latency(String name, String description, Function<PartitionSnapshot, LatencyHistogram> histogram) {
        String prometheusName() {
            return "corduroy_partition_" + name + "_seconds";
        }
    }

    private MetricDefinitions() {}

    private static double mean(long sum, long count) {
        return count == 0 ? 0 : (double) sum / count;
    }
}
