package io.corduroy.broker.destination;

import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.journal.PartitionContext;
import io.corduroy.broker.port.LeaderTask;
import io.corduroy.broker.port.PartitionEffects;
import io.corduroy.broker.record.ClusterLevel;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.protocol.destination.DestinationSettings;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Copies the durable wildcard subscriptions from partition 1 to a partition that is being added. That partition becomes
 * active only when it has them all, so an offline subscriber misses no topic that is placed there.
 */
public final class WildcardReplication implements LeaderTask {
    private static final int ORIGIN = 1;
    private static final int RETRY_MS = 100;

    private final int partition;
    private final PartitionState state;
    private final Journal journal;
    private final PartitionEffects shell;
    private final Sender sender;

    /** On partition 1: the versions that each new partition has confirmed. */
    private final Map<Integer, Set<Long>> confirmed = new TreeMap<>();

    /** On partition 1: the subscriptions seen during this growth, including those deleted since. */
    private final Set<Subscription> known = new LinkedHashSet<>();

    /** On a new partition: the highest version by client ID and name, because messages can overtake each other. */
    private final Map<List<String>, Long> received = new HashMap<>();

    private long nextRoundMs;

    /** Sends a copy, or its confirmation, to another partition. */
    public interface Sender {
        void send(int to, long version, Optional<SubscriptionCopy> copy);
    }

    public WildcardReplication(PartitionContext context, Sender sender) {
        this.partition = context.partition();
        this.state = context.state();
        this.journal = context.journal();
        this.shell = context.shell();
        this.sender = sender;
    }

    /** Sends the wildcard subscriptions to added partitions until they confirm them. */
    @Override
    public boolean run(Conditions conditions) {
        if (partition != ORIGIN) {
            return false;
        }
        for (int added = shell.partitionCount() + 1; added <= shell.createdPartitionCount(); added++) {
            confirmed.computeIfAbsent(added, any -> new HashSet<>());
        }
        if (journal.nowMs() < nextDueMs()) {
            return false;
        }
        nextRoundMs = journal.nowMs() + RETRY_MS;
        for (int added : List.copyOf(confirmed.keySet())) {
            List<Subscription> missing = missingOn(added);
            missing.forEach(each -> sender.send(added, versionOf(each), Optional.of(SubscriptionCopy.of(each))));
            if (missing.isEmpty() && added <= shell.partitionCount()) {
                confirmed.remove(added);
            }
        }
        if (confirmed.isEmpty()) {
            known.clear();
        }
        return false;
    }

    @Override
    public long nextDueMs() {
        return confirmed.isEmpty() ? Long.MAX_VALUE : nextRoundMs;
    }

    /** The highest n such that partitions 1 to n have all subscriptions. */
    public int preparedPartitionCount() {
        int prepared = shell.partitionCount();
        while (prepared < shell.createdPartitionCount()
                && missingOn(prepared + 1).isEmpty()) {
            prepared++;
        }
        return prepared;
    }

    private List<Subscription> missingOn(int added) {
        for (Destination topic : state.routes().wildcards()) {
            topic.subscriptions().stream().filter(Subscription::isDurable).forEach(known::add);
        }
        Set<Long> versions = confirmed.getOrDefault(added, Set.of());
        return known.stream()
                .filter(each -> !versions.contains(versionOf(each)))
                .limit(state.tuning().get(Threshold.WILDCARD_COPIES_PER_ROUND))
                .toList();
    }

    private static long versionOf(Subscription subscription) {
        return 2L * subscription.id() + (subscription.isDeleted() ? 1 : 0);
    }

    public void onMessage(int from, long version, Optional<SubscriptionCopy> content) {
        if (content.isEmpty()) {
            Optional.ofNullable(confirmed.get(from)).ifPresent(versions -> versions.add(version));
            return;
        }
        SubscriptionCopy copy = content.get();
        if (ClusterLevel.problemOf(copy.settings().toMap(), journal.level()).isPresent()) {
            return; // partition 1 repeats the copy until this log has recorded its level
        }
        boolean outdated =
                received.merge(List.of(copy.spec().clientId(), copy.spec().name()), version, Math::max) > version;
        journal.whenApplied(() -> {
            if (outdated || step(copy)) {
                sender.send(from, version, Optional.empty());
            }
        });
    }

    /** Appends the next missing record; returns true if there is none. Partition 1 repeats the copy until then. */
    private boolean step(SubscriptionCopy copy) {
        Subscription existing = state.subscription(copy.spec());
        Destination topic = state.destination(copy.topic());
        if (existing != null) {
            boolean same = !copy.deleted()
                    && existing.destination() == topic
                    && existing.spec().equals(copy.spec())
                    && existing.selectorText().equals(copy.selector());
            if (!same && partition > shell.partitionCount()) { // once it is active, clients keep it up to date
                journal.append(journal.write.subscriptionDeleted(existing.id()));
            } else if (same && existing.user().isEmpty() && !copy.owner().isEmpty()) {
                journal.append(journal.write.subscriptionOwner(
                        copy.spec().clientId(), copy.spec().name(), copy.owner()));
            } else {
                return true;
            }
        } else if (copy.deleted()) {
            return true;
        } else if (topic == null) {
            journal.append(journal.write.destinationCreated(
                    copy.topic(), 0, copy.settings().differencesFrom(DestinationSettings.DEFAULTS)));
        } else {
            journal.append(journal.write.subscriptionCreated(topic.id(), copy.spec(), copy.selector()));
        }
        journal.requestFlush();
        return false;
    }
}
