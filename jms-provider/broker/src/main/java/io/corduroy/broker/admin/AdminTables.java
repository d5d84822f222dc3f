package io.corduroy.broker.admin;

import io.corduroy.broker.delivery.Dispatcher;
import io.corduroy.broker.delivery.QueueDiagnosis;
import io.corduroy.broker.destination.Backlog;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.client.ClientState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.DestinationCounters;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.SegmentInfo;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.admin.ReplayPoint;
import io.corduroy.protocol.destination.DestinationSetting;
import io.corduroy.protocol.frame.Row;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Formats the metrics of destinations, subscriptions and the partition as rows. A row takes only the columns of its verb. */
public final class AdminTables {
    private final int partition;
    private final PartitionState state;
    private final Dispatcher dispatcher;
    private final PartitionLog log;
    private final RuleDifferences rules;
    private long batches;
    private long fsyncs;

    public AdminTables(
            int partition, PartitionState state, Dispatcher dispatcher, PartitionLog log, RuleDifferences rules) {
        this.rules = rules;
        this.partition = partition;
        this.state = state;
        this.dispatcher = dispatcher;
        this.log = log;
    }

    /** Counts a flush. */
    public void onFlushed(boolean fsynced) {
        batches++;
        fsyncs += fsynced ? 1 : 0;
    }

    /** With the totals of all its subscriptions. */
    Map<String, String> destination(
            AdminVerb verb, Destination destination, SubscriptionTotals totals, long oldestMs, long wallClockMs) {
        Row row = new Row(verb);
        row.set(AdminColumn.NAME, destination.name().name());
        row.set(AdminColumn.KIND, kind(destination.name().kind()));
        row.set(AdminColumn.PARTITION, destination.isOnlyLayoutOn(partition) ? "" : Integer.toString(partition));
        row.set(AdminColumn.MESSAGES, destination.scheduledCount() + totals.messages);
        row.set(AdminColumn.BYTES, destination.hasCountedBytes() ? Long.toString(destination.waitingBytes()) : "");
        row.set(AdminColumn.IN_FLIGHT, totals.inFlight);
        row.set(AdminColumn.DELAYED, destination.scheduledCount() + totals.delayed);
        row.set(AdminColumn.CONSUMERS, totals.consumers);
        row.set(AdminColumn.SUBSCRIPTIONS, destination.subscriptionCount());
        row.set(AdminColumn.OLDEST_MS, age(oldestMs, wallClockMs));
        row.set(AdminColumn.RETAINED, destination.retainedCount());
        row.set(AdminColumn.RETAINED_BYTES, destination.retainedBytes());
        DestinationCounters traffic = destination.traffic();
        row.set(AdminColumn.SENT, traffic.sent());
        row.set(AdminColumn.ACKNOWLEDGED, traffic.acknowledged());
        row.set(AdminColumn.REDELIVERED, traffic.redelivered());
        row.set(AdminColumn.EXPIRED, traffic.expired());
        row.set(AdminColumn.DEAD_LETTERED, traffic.deadLettered());
        row.set(AdminColumn.DROPPED, traffic.dropped());
        row.set(AdminColumn.BLOCKED_PRODUCERS, destination.blockedProducerCount());
        row.set(AdminColumn.FULL, !verb.isList() && Backlog.of(destination).isFull());
        putUse(verb, row, destination.usedMs(), totals.consumers > 0, wallClockMs);
        row.set(AdminColumn.PAUSED, destination.settings().paused());
        if (row.containsKey(DestinationSetting.MAX_DELIVERIES.key())) { // lists have no other setting
            destination.settings().toMap().forEach(row::set);
            rules.describe(destination, row);
        }
        return row;
    }

    Row subscription(AdminVerb verb, Subscription subscription, long oldestMs, long wallClockMs) {
        Row row = new Row(verb);
        row.set(AdminColumn.TOPIC, subscription.destination().name().name());
        row.set(AdminColumn.SUBSCRIPTION, subscription.spec().name());
        row.set(AdminColumn.CLIENT_ID, subscription.spec().clientId());
        row.set(AdminColumn.KIND, words(subscription.spec().kind().name()));
        row.set(AdminColumn.SELECTOR, subscription.selectorText());
        row.set(AdminColumn.NO_LOCAL, subscription.spec().noLocal());
        row.set(AdminColumn.PARTITION, partition);
        SubscriptionTotals totals = SubscriptionTotals.of(List.of(subscription), wallClockMs);
        Destination inbox = subscription.inbox();
        row.set(AdminColumn.MESSAGES, totals.messages + (inbox == null ? 0 : inbox.waitingCount()));
        row.set(AdminColumn.DELAYED, totals.delayed + (inbox == null ? 0 : inbox.delayedCount()));
        row.set(AdminColumn.PAUSED, subscription.isPaused());
        row.set(AdminColumn.IN_FLIGHT, totals.inFlight);
        row.set(AdminColumn.CONSUMERS, totals.consumers);
        row.set(AdminColumn.OLDEST_MS, age(oldestMs, wallClockMs));
        putUse(verb, row, subscription.usedMs(), totals.consumers > 0, wallClockMs);
        return row;
    }

    private void putUse(AdminVerb verb, Row row, long usedMs, boolean hasConsumers, long wallClockMs) {
        row.set(AdminColumn.IDLE_MS, hasConsumers ? 0 : state.uses().idleMs(usedMs));
        if (!verb.isList() && (hasConsumers || state.uses().isKnown(usedMs))) {
            row.set(
                    AdminColumn.LAST_USED,
                    ReplayPoint.textOf(
                            hasConsumers
                                    ? wallClockMs
                                    : wallClockMs - state.uses().idleMs(usedMs)));
        }
    }

    List<Map<String, String>> diagnosis(Subscription subscription, long nowMs) {
        return QueueDiagnosis.of(dispatcher.of(subscription), nowMs).stream()
                .<Map<String, String>>map(finding -> new Row(AdminVerb.QUEUE_DIAGNOSE)
                        .set(AdminColumn.PARTITION, partition)
                        .set(AdminColumn.REASON, finding.reason())
                        .set(AdminColumn.MESSAGES, finding.messages())
                        .set(AdminColumn.DETAIL, finding.detail()))
                .toList();
    }

    Map<String, String> affected(AdminVerb verb, long count) {
        return new Row(verb).set(AdminColumn.AFFECTED, count);
    }

    Map<String, String> moved(AdminVerb verb, long count, long skipped, String detail) {
        return new Row(verb)
                .set(AdminColumn.AFFECTED, count)
                .set(AdminColumn.SKIPPED, skipped)
                .set(AdminColumn.DETAIL, detail);
    }

    /** The shell supplies the busy times and the node's number. */
    Map<String, String> partition(AdminVerb verb, Map<AdminColumn, String> busyTimes) {
        List<SegmentInfo> segments = log.segments();
        double liveBytes = 0;
        for (SegmentInfo each : segments) {
            liveBytes += each.liveShare() * (each.endPosition() - each.basePosition());
        }
        long[] messages = new long[1];
        Map<DestinationName, Long> consumers = new LinkedHashMap<>();
        state.subscriptions().forEach(subscription -> {
            messages[0] += subscription.depth();
            long open = SubscriptionTotals.consumersOf(subscription);
            if (open > 0) {
                consumers.merge(subscription.destination().name(), open, Long::sum);
            }
        });
        Row row = new Row(verb);
        busyTimes.forEach(row::set);
        row.set(AdminColumn.PARTITION, partition);
        row.set(AdminColumn.EPOCH, state.epoch());
        row.set(
                AdminColumn.START_POSITION,
                segments.isEmpty() ? 0 : segments.get(0).basePosition());
        row.set(AdminColumn.COMMIT_POSITION, log.appliedPosition());
        row.set(AdminColumn.END_POSITION, log.endPosition());
        row.set(AdminColumn.SEGMENTS, segments.size());
        row.set(AdminColumn.LIVE_BYTES, (long) liveBytes);
        row.set(AdminColumn.BATCHES, batches);
        row.set(AdminColumn.FSYNCS, fsyncs);
        row.set(AdminColumn.SENT, state.traffic().sent());
        row.set(AdminColumn.ACKNOWLEDGED, state.traffic().acknowledged());
        row.set(AdminColumn.DESTINATIONS, queuePartitionCount());
        row.set(AdminColumn.MESSAGES, messages[0]);
        row.set(AdminColumn.CLIENTS, externalClients());
        row.set(AdminColumn.CONSUMERS, distinctConsumers(consumers));
        row.set(AdminColumn.TRANSACTIONS, state.transactions().size());
        return row;
    }

    /** A consumer is open on every partition of its destination, and counts once. */
    private static long distinctConsumers(Map<DestinationName, Long> byQueuePartition) {
        Map<DestinationName, Long> byDestination = new LinkedHashMap<>();
        byQueuePartition.forEach(
                (queuePartition, count) -> byDestination.merge(queuePartition.withQueuePartition(0), count, Math::max));
        return byDestination.values().stream().mapToLong(Long::longValue).sum();
    }

    private int queuePartitionCount() {
        int[] count = new int[1];
        state.destinations().forEach(each -> count[0] += each.isOnlyLayoutOn(partition) ? 0 : 1);
        return count[0];
    }

    /** A subscription's row, with everything needed to copy it to another stream partition. */
    Map<String, String> subscriptionToCopy(Subscription subscription, long wallClockMs) {
        Map<String, String> row = new LinkedHashMap<>(
                subscription(AdminVerb.SUBSCRIPTION_STAT, subscription, OldestMessageSearch.NONE, wallClockMs));
        row.put(AdminColumn.USER.key(), subscription.user());
        return row;
    }

    private static String age(long oldestMs, long wallClockMs) {
        return oldestMs == OldestMessageSearch.NONE ? "" : Long.toString(Math.max(0, wallClockMs - oldestMs));
    }

    static String kind(DestinationName.Kind kind) {
        return words(kind.name());
    }

    static String words(String constant) {
        return constant.toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private long externalClients() {
        List<ClientState> all = new ArrayList<>();
        state.clients().forEach(all::add);
        return all.stream().filter(each -> !each.instance().isInternal()).count();
    }
}
