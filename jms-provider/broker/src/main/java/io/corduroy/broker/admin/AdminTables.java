package io.corduroy.broker.admin;

import io.corduroy.broker.delivery.Dispatcher;
import io.corduroy.broker.delivery.QueueDiagnosis;
import io.corduroy.broker.delivery.SubscriptionDelivery;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.client.ClientState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.DestinationCounters;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.SegmentInfo;
import io.corduroy.protocol.AdminColumn;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.DestinationSetting;
import io.corduroy.protocol.ReplayPoint;
import io.corduroy.protocol.frame.Row;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Formats metrics as rows for administrators. Nothing is counted twice; depth is what subscriptions still need. */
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

    /** A row with exactly the columns of the verb; what is not known here is empty. */
    static Row row(AdminVerb verb, Map<AdminColumn, String> cells) {
        Row row = new Row(verb);
        cells.forEach((column, text) -> row.set(column.key(), text));
        return row;
    }

    /** With the totals of all its subscriptions. */
    Map<String, String> destination(
            AdminVerb verb, Destination destination, SubscriptionTotals totals, long oldestMs, long wallClockMs) {
        Map<AdminColumn, String> cells = new LinkedHashMap<>();
        cells.put(AdminColumn.NAME, destination.name().name());
        cells.put(AdminColumn.KIND, kind(destination.name().kind()));
        cells.put(AdminColumn.PARTITION, destination.isOnlyLayoutOn(partition) ? "" : Integer.toString(partition));
        cells.put(AdminColumn.MESSAGES, text(destination.scheduledCount() + totals.messages));
        cells.put(AdminColumn.BYTES, destination.hasCountedBytes() ? Long.toString(destination.waitingBytes()) : "");
        cells.put(AdminColumn.IN_FLIGHT, text(totals.inFlight));
        cells.put(AdminColumn.DELAYED, text(destination.scheduledCount() + totals.delayed));
        cells.put(AdminColumn.CONSUMERS, text(totals.consumers));
        cells.put(AdminColumn.SUBSCRIPTIONS, Integer.toString(destination.subscriptionCount()));
        cells.put(AdminColumn.OLDEST_MS, age(oldestMs, wallClockMs));
        cells.put(AdminColumn.RETAINED, Long.toString(destination.retainedCount()));
        cells.put(AdminColumn.RETAINED_BYTES, Long.toString(destination.retainedBytes()));
        DestinationCounters traffic = destination.traffic();
        cells.put(AdminColumn.SENT, Long.toString(traffic.sent()));
        cells.put(AdminColumn.ACKNOWLEDGED, Long.toString(traffic.acknowledged()));
        cells.put(AdminColumn.REDELIVERED, Long.toString(traffic.redelivered()));
        cells.put(AdminColumn.EXPIRED, Long.toString(traffic.expired()));
        cells.put(AdminColumn.DEAD_LETTERED, Long.toString(traffic.deadLettered()));
        cells.put(AdminColumn.DROPPED, Long.toString(traffic.dropped()));
        cells.put(AdminColumn.BLOCKED_PRODUCERS, Integer.toString(destination.blockedProducerCount()));
        putUse(verb, cells, destination.usedMs(), totals.consumers > 0, wallClockMs);
        Row row = row(verb, cells);
        row.set(AdminColumn.PAUSED.key(), String.valueOf(destination.settings().paused()));
        if (row.containsKey(DestinationSetting.MAX_DELIVERIES.key())) { // lists have no other setting
            destination.settings().toMap().forEach(row::set);
            rules.describe(destination, row);
        }
        return row;
    }

    Map<String, String> subscription(AdminVerb verb, Subscription subscription, long oldestMs, long wallClockMs) {
        Map<AdminColumn, String> cells = new LinkedHashMap<>();
        cells.put(AdminColumn.TOPIC, subscription.destination().name().name());
        cells.put(AdminColumn.SUBSCRIPTION, subscription.spec().name());
        cells.put(AdminColumn.CLIENT_ID, subscription.spec().clientId());
        cells.put(AdminColumn.KIND, words(subscription.spec().kind().name()));
        cells.put(AdminColumn.SELECTOR, subscription.selectorText());
        cells.put(AdminColumn.NO_LOCAL, String.valueOf(subscription.spec().noLocal()));
        cells.put(AdminColumn.PARTITION, Integer.toString(partition));
        SubscriptionTotals totals = SubscriptionTotals.of(List.of(subscription), wallClockMs);
        cells.put(AdminColumn.MESSAGES, text(totals.messages));
        cells.put(AdminColumn.DELAYED, text(totals.delayed));
        cells.put(AdminColumn.IN_FLIGHT, text(totals.inFlight));
        cells.put(AdminColumn.CONSUMERS, text(totals.consumers));
        cells.put(AdminColumn.OLDEST_MS, age(oldestMs, wallClockMs));
        putUse(verb, cells, subscription.usedMs(), totals.consumers > 0, wallClockMs);
        return row(verb, cells);
    }

    private void putUse(
            AdminVerb verb, Map<AdminColumn, String> cells, long usedMs, boolean hasConsumers, long wallClockMs) {
        cells.put(AdminColumn.IDLE_MS, text(hasConsumers ? 0 : state.uses().idleMs(usedMs)));
        if (!verb.isList() && (hasConsumers || state.uses().isKnown(usedMs))) {
            cells.put(
                    AdminColumn.LAST_USED,
                    ReplayPoint.textOf(
                            hasConsumers
                                    ? wallClockMs
                                    : wallClockMs - state.uses().idleMs(usedMs)));
        }
    }

    List<Map<String, String>> diagnosis(Destination queue, long nowMs) {
        return QueueDiagnosis.of(delivery(queue.subscriptions().get(0)), nowMs).stream()
                .<Map<String, String>>map(finding -> {
                    Map<AdminColumn, String> cells = new LinkedHashMap<>();
                    cells.put(AdminColumn.PARTITION, Integer.toString(partition));
                    cells.put(AdminColumn.REASON, finding.reason());
                    cells.put(AdminColumn.MESSAGES, Long.toString(finding.messages()));
                    cells.put(AdminColumn.DETAIL, finding.detail());
                    return row(AdminVerb.QUEUE_DIAGNOSE, cells);
                })
                .toList();
    }

    Map<String, String> affected(AdminVerb verb, long count) {
        return row(verb, Map.of(AdminColumn.AFFECTED, Long.toString(count)));
    }

    Map<String, String> moved(AdminVerb verb, long count, long skipped, String detail) {
        return row(
                verb,
                Map.of(
                        AdminColumn.AFFECTED,
                        Long.toString(count),
                        AdminColumn.SKIPPED,
                        text(skipped),
                        AdminColumn.DETAIL,
                        detail));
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
        Map<AdminColumn, String> cells = new LinkedHashMap<>(busyTimes);
        cells.put(AdminColumn.PARTITION, Integer.toString(partition));
        cells.put(AdminColumn.EPOCH, Long.toString(state.epoch()));
        cells.put(
                AdminColumn.START_POSITION,
                Long.toString(segments.isEmpty() ? 0 : segments.get(0).basePosition()));
        cells.put(AdminColumn.COMMIT_POSITION, Long.toString(log.appliedPosition()));
        cells.put(AdminColumn.END_POSITION, Long.toString(log.endPosition()));
        cells.put(AdminColumn.SEGMENTS, Integer.toString(segments.size()));
        cells.put(AdminColumn.LIVE_BYTES, Long.toString((long) liveBytes));
        cells.put(AdminColumn.BATCHES, Long.toString(batches));
        cells.put(AdminColumn.FSYNCS, Long.toString(fsyncs));
        cells.put(AdminColumn.SENT, Long.toString(state.traffic().sent()));
        cells.put(AdminColumn.ACKNOWLEDGED, Long.toString(state.traffic().acknowledged()));
        cells.put(AdminColumn.DESTINATIONS, Integer.toString(queuePartitionCount()));
        cells.put(AdminColumn.MESSAGES, Long.toString(messages[0]));
        cells.put(AdminColumn.CLIENTS, Long.toString(externalClients()));
        cells.put(AdminColumn.CONSUMERS, Long.toString(distinctConsumers(consumers)));
        cells.put(
                AdminColumn.TRANSACTIONS, Integer.toString(state.transactions().size()));
        return row(verb, cells);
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

    /** Most cells of a long list are zero, and share one string. */
    static String text(long number) {
        return number == 0 ? "0" : Long.toString(number);
    }

    private SubscriptionDelivery delivery(Subscription subscription) {
        return dispatcher.of(subscription);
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
