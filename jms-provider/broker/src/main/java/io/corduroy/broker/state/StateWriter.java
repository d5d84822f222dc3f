package io.corduroy.broker.state;

import io.corduroy.broker.collection.CountMap;
import io.corduroy.broker.collection.MessageKey;
import io.corduroy.broker.index.LaneEntry;
import io.corduroy.broker.lane.Lane;
import io.corduroy.broker.lane.LaneBytes;
import io.corduroy.broker.lane.LaneProgress;
import io.corduroy.broker.record.BranchFields;
import io.corduroy.broker.record.CompactionMark;
import io.corduroy.broker.record.Feature;
import io.corduroy.broker.record.NameFields;
import io.corduroy.broker.record.SettingsText;
import io.corduroy.broker.record.Varints;
import io.corduroy.broker.schedule.Schedule;
import io.corduroy.broker.state.checkpoint.ItemType;
import io.corduroy.broker.state.checkpoint.ItemWriter;
import io.corduroy.broker.state.checkpoint.LaneWriter;
import io.corduroy.broker.state.checkpoint.LanesPart;
import io.corduroy.broker.state.checkpoint.ScheduleWriter;
import io.corduroy.broker.state.checkpoint.SnapshotPart;
import io.corduroy.broker.state.client.ClientState;
import io.corduroy.broker.state.client.ProducerSequences;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.broker.state.duplicate.DuplicateId;
import io.corduroy.broker.state.kafka.ProducerRow;
import io.corduroy.broker.state.kafka.StoredGroup;
import io.corduroy.broker.state.message.LargeMessage;
import io.corduroy.broker.state.message.LargeMessages;
import io.corduroy.broker.state.transaction.CommitDecision;
import io.corduroy.broker.state.transaction.PreparedTransaction;
import io.corduroy.broker.state.transaction.Transaction;
import io.corduroy.broker.state.transaction.TransactionName;
import io.corduroy.broker.state.transaction.XaBranchTable;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.protocol.value.BranchId;
import io.corduroy.protocol.value.LaneRange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Writes a state as a sequence of items, packed into entries of a checkpoint. Equal durable states give equal bytes,
 * so the bytes also serve to compare replicas. Non-durable subscriptions and the transient log are omitted.
 * {@link ItemType} gives the format.
 */
final class StateWriter extends ItemWriter {

    private final PartitionState state;
    private final boolean pages;
    private final List<SnapshotPart> parts = new ArrayList<>();
    private final List<LaneWriter.FrozenLane> lanes = new ArrayList<>();
    private final List<LaneWriter.PagedLane> pagedLanes = new ArrayList<>();

    /** @param pages whether lanes may be written as pages, which makes the bytes depend on more than the state */
    StateWriter(PartitionState state, boolean pages) {
        super(state.level, state.tuning()); // each cluster level has the state version of the same number
        this.state = state;
        this.pages = pages;
    }

    /** Encodes the small parts at once; lanes, transactions and the schedule are frozen and streamed later. */
    StateSnapshot snapshot() {
        state.releaseAllLeftovers();
        state.destinations.all.forEach(this::lanes);
        header();
        if (state.attachments.restoreNumber != 0) {
            item(ItemType.RESTORED, state.attachments.restoreNumber);
        }
        if (state.lanes.hasHadKafkaBatches) {
            item(ItemType.KAFKA_BATCHES);
        }
        state.split().write(this);
        state.mirrors().write(this);
        state.attachments.clientNumbers.write(this, ItemType.SKIPPED_CLIENTS);
        state.attachments.producerNumbers.write(this, ItemType.SKIPPED_PRODUCERS);
        state.attachments.clients.forEach(this::client);
        state.attachments.producers.forEach(this::producer);
        state.destinations.all.forEach(this::destination);
        state.destinations.subscriptions.forEach(this::subscription);
        state.dispatchHistory().write(this);
        defer(new LanesPart(lanes, pagedLanes, version, tuning));
        state.preparations.departed.forEach(this::departed);
        state.transactions.open.forEach(this::transaction);
        state.preparations.decisions().forEach(this::decision);
        state.preparations.forEachDenied(denied -> {
            begin(ItemType.DENIED, 0);
            name(denied);
        });
        state.preparations.branches().forEachOutcome(this::outcome);
        schedule();
        state.largeMessages(false).forEach(this::large);
        state.duplicates.durable.forEach((destination, ids) -> duplicates(ItemType.DUPLICATES, destination, ids));
        state.duplicates.resends.durable.forEach((producer, ids) -> duplicates(ItemType.RESEND_IDS, producer, ids));
        if (state.duplicates.limit > 0) {
            item(ItemType.DUPLICATE_ID_LIMIT, state.duplicates.limit);
        }
        state.access().write(this);
        state.batches().producers().write(this);
        if (Feature.PACKED_KAFKA_STATE.isAt(state.level)) {
            defer(later(state.batches().producers().rows(), ProducerRow::write));
            defer(later(state.groups().all(), StoredGroup::write));
        } else {
            state.groups().all().forEach(group -> group.writeUnpacked(this));
        }
        state.transactionalIds().write(this);
        state.joinedProducers().write(this);
        state.operations().write(this);
        state.replays().write(this);
        state.horizons().write(this);
        if (pages && !isVersion1()) {
            state.traceIndex().write(this);
        }
        if (pages && Feature.LOG_HISTORY.isAt(state.level)) {
            state.epochs().write(this);
            state.deletedSources().write(this);
        }
        item(ItemType.END);
        parts.add(SnapshotPart.of(takeEntries()));
        return new StateSnapshot(parts);
    }

    private void defer(SnapshotPart part) {
        parts.add(SnapshotPart.of(takeEntries()));
        parts.add(part);
    }

    private void schedule() {
        Schedule schedule = state.schedules.of(false);
        if (!pages || isVersion1() || schedule.runCount() == 0) {
            defer(ScheduleWriter.whole(schedule.image()));
            return;
        }
        defer(new ScheduleWriter.Paged(schedule.image(), version));
        state.destinations.all.forEach(destination -> {
            long count = destination.durableDelayedCount();
            if (count > 0 && Feature.DELAYED_BYTES.isAt(state.level)) {
                item(ItemType.DELAYED_COUNT, destination.id(), count, destination.durableDelayedBytes());
            } else if (count > 0) {
                item(ItemType.DELAYED_COUNT, destination.id(), count);
            }
        });
    }

    private void header() {
        begin(ItemType.HEADER, 0);
        Varints.put(out, version);
        out.putLong(state.logId);
        Varints.put(out, state.epoch);
        Varints.put(out, state.attachments.clientNumbers.next);
        Varints.put(out, state.attachments.producerNumbers.next);
        Varints.put(out, state.destinations.nextDestination);
        Varints.put(out, state.destinations.nextSubscription);
        Varints.put(out, state.transactions.nextTransaction);
        if (!isVersion1()) {
            Varints.put(out, state.level);
        }
    }

    private void client(ClientState client) {
        begin(ItemType.CLIENT, 3 * client.clientId().length() + 30 * client.outcomesBySession.size());
        Varints.put(out, client.number());
        out.putLong(client.instance().high()).putLong(client.instance().low());
        Varints.put(out, client.resumable() ? 1 : 0);
        Varints.putString(out, client.clientId());
        Varints.put(out, client.outcomesBySession.size());
        client.outcomesBySession.forEach(outcome -> {
            Varints.put(out, outcome.session());
            Varints.put(out, outcome.number());
            Varints.put(out, (outcome.committed() ? 1 : 0) + (outcome.closed() ? 2 : 0));
        });
    }

    private void producer(ProducerSequences producer) {
        long[] gaps = producer.gaps();
        begin(ItemType.PRODUCER, Varints.MAX_BYTES * gaps.length);
        Varints.put(out, producer.number());
        Varints.put(out, producer.client().number());
        Varints.put(out, producer.session());
        Varints.put(out, producer.lastSequence());
        Varints.put(out, gaps.length);
        for (long bound : gaps) {
            Varints.put(out, bound);
        }
    }

    private void destination(Destination destination) {
        begin(ItemType.DESTINATION, 3 * destination.name().name().length());
        Varints.put(out, destination.id());
        NameFields.put(out, destination.name());
        Varints.put(out, destination.owner());
        Varints.put(out, destination.hasHadGroups() ? 1 : 0);
        Map<String, String> settings = destination.storedSettings();
        if (!settings.isEmpty()) {
            begin(ItemType.SETTINGS, 3 * SettingsText.characters(settings));
            Varints.put(out, destination.id());
            SettingsText.put(out, settings);
        }
        if (destination.settings().stream()) {
            destination.streamIndex().write(this, destination.id());
        }
        if (!destination.compactionMark().equals(CompactionMark.NONE)) {
            item(ItemType.COMPACTED, destination.compactionMark().fields(destination.id()));
        }
        state.movableTopics().write(this, destination);
    }

    @SuppressWarnings("EnumOrdinal") // the ordinal is the stored value
    private void subscription(Subscription subscription) {
        if (!subscription.isDurable()) {
            return;
        }
        int characters = subscription.spec().clientId().length()
                + subscription.spec().name().length()
                + subscription.selectorText().length();
        CountMap counts = subscription.deliveryCounts();
        boolean defersCounts = pages && !isVersion1() && counts.size() > elementsPerItem();
        long[] keys = defersCounts ? new long[0] : CountsWriter.durableKeys(counts);
        int first = firstItemCount(keys.length);
        begin(ItemType.SUBSCRIPTION, 3 * characters + 2 * Varints.MAX_BYTES * first);
        Varints.put(out, subscription.id());
        Varints.put(out, subscription.destination().id());
        Varints.put(out, subscription.spec().kind().ordinal());
        Varints.putString(out, subscription.spec().clientId());
        Varints.putString(out, subscription.spec().name());
        Varints.put(out, subscription.spec().noLocal() ? 1 : 0);
        Varints.putString(out, subscription.selectorText());
        Varints.put(out, subscription.unfiltered() ? 1 : 0);
        CountsWriter.write(this, counts, keys, 0, first);
        CountsWriter.writeMore(this, subscription.id(), counts, keys, first);
        if (defersCounts) {
            defer(CountsWriter.frozen(subscription.id(), counts.copy(), version, tuning));
        }
        delayed(subscription);
        if (!pagedLanes.isEmpty()) {
            item(ItemType.SLOT, subscription.id(), subscription.slot());
        }
    }

    private void delayed(Subscription subscription) {
        subscription.forEachDelayedRedelivery(0, (key, untilMs) -> {
            if (MessageKey.laneOf(key) < LaneRange.FIRST_TRANSIENT) {
                begin(ItemType.REDELIVERY_DELAY, 0);
                Varints.put(out, subscription.id());
                Varints.put(out, key);
                Varints.putZigzag(out, untilMs);
            }
        });
    }

    private void lanes(Destination destination) {
        for (int number = 0; number < LaneRange.FIRST_TRANSIENT; number++) {
            Lane lane = destination.laneIfPresent(number);
            if (lane == null || lane.nextSequence() == 0) {
                continue;
            }
            if (pages
                    && (lane.isToBePaged()
                            || (destination.slotCount() > tuning.get(Threshold.MAX_UNPAGED_SLOTS)
                                    && lane.liveCount() > 0))) {
                pagedLanes.add(paged(destination, number, lane));
            } else {
                lanes.add(frozen(destination, number, lane.frozen()));
            }
        }
    }

    private LaneWriter.PagedLane paged(Destination destination, int number, Lane lane) {
        List<LaneWriter.PagedProgress> durable = new ArrayList<>(1);
        List<LaneProgress> transientNeeds = new ArrayList<>(0);
        for (Subscription each : destination.subscriptions()) {
            LaneProgress progress = state.lanes.progress(each, number);
            if (each.isDurable()) {
                durable.add(LaneWriter.PagedProgress.of(each.id(), progress));
            } else if (progress.pendingCount() > 0) {
                transientNeeds.add(progress);
            }
        }
        LaneBytes bytes = lane.bytes();
        boolean withBytes = bytes != null && bytes.countsAll() && Feature.BYTE_TOTALS.isAt(state.level);
        return new LaneWriter.PagedLane(destination.id(), number, lane.image(transientNeeds), durable, withBytes);
    }

    private LaneWriter.FrozenLane frozen(Destination destination, int number, Lane frozenLane) {
        List<LaneWriter.FrozenProgress> durable = new ArrayList<>(1);
        for (Subscription each : destination.subscriptions()) {
            if (each.isDurable()) {
                LaneProgress progress = state.lanes.progress(each, number);
                durable.add(new LaneWriter.FrozenProgress(each.id(), progress.frozen(frozenLane)));
            }
        }
        return new LaneWriter.FrozenLane(destination.id(), number, frozenLane, durable);
    }

    private void transaction(Transaction transaction) {
        defer(TransactionWriter.frozen(transaction, version, tuning));
        prepared(transaction);
    }

    private void departed(ClientState client) {
        begin(ItemType.DEPARTED, 3 * client.clientId().length());
        Varints.put(out, client.number());
        out.putLong(client.instance().high()).putLong(client.instance().low());
        Varints.putString(out, client.clientId());
    }

    private void prepared(Transaction transaction) {
        PreparedTransaction prepared = transaction.prepared();
        BranchId branch = prepared == null ? null : prepared.branch();
        if (prepared != null && branch != null) {
            begin(
                    prepared.isPartial() ? ItemType.BRANCH_PART : ItemType.BRANCH,
                    Varints.MAX_BYTES * prepared.others().size() + BranchFields.MAX_BYTES);
            Varints.put(out, transaction.id());
            Varints.put(out, prepared.timeMs());
            partitions(prepared.others());
            BranchFields.put(out, branch);
        } else if (prepared != null) {
            begin(ItemType.PREPARED, Varints.MAX_BYTES * prepared.others().size());
            Varints.put(out, transaction.id());
            Varints.put(out, prepared.coordinator());
            partitions(prepared.others());
        }
    }

    private void outcome(XaBranchTable.Outcome outcome) {
        begin(ItemType.BRANCH_OUTCOME, BranchFields.MAX_BYTES);
        BranchFields.put(out, outcome.state());
        Varints.put(out, outcome.number());
        BranchFields.put(out, outcome.branch());
    }

    private void decision(CommitDecision decision) {
        begin(ItemType.DECISION, Varints.MAX_BYTES * decision.others().size());
        Varints.put(out, decision.transaction());
        name(decision.name());
        partitions(decision.others());
    }

    private void name(TransactionName name) {
        out.putLong(name.instance().high()).putLong(name.instance().low());
        Varints.put(out, name.session());
        Varints.put(out, name.number());
    }

    private void partitions(List<Integer> partitions) {
        Varints.put(out, partitions.size());
        partitions.forEach(partition -> Varints.put(out, partition));
    }

    private void duplicates(int type, int key, Set<DuplicateId> ids) {
        int left = ids.size();
        int room = 0;
        for (DuplicateId id : ids) {
            if (room == 0) {
                room = Math.min(left, elementsPerItem());
                begin(type, 2 * Long.BYTES * room);
                Varints.put(out, key);
                Varints.put(out, room);
            }
            out.putLong(id.high()).putLong(id.low());
            room--;
            left--;
        }
    }

    /** Omits a large message that only non-durable subscriptions need. */
    private void large(LargeMessage message) {
        List<LargeMessages.Reference> references = new ArrayList<>(1);
        int entries = 0;
        for (LargeMessages.Reference each : message.references) {
            int durable = durableEntries(each).size();
            if (each.others + durable > 0) {
                references.add(each);
                entries += durable;
            }
        }
        if (references.isEmpty() && !message.open) {
            return;
        }
        references.sort(Comparator.comparingLong((LargeMessages.Reference each) -> each.address.position())
                .thenComparingInt(each -> each.address.recordIndex()));
        begin(ItemType.LARGE, Varints.MAX_BYTES * (4 * references.size() + 3 * entries));
        Varints.put(out, message.producer());
        Varints.put(out, message.sequence());
        Varints.put(out, message.bodyBytes());
        Varints.put(out, references.size());
        references.forEach(this::reference);
        for (int from = 0; from < message.chunks(); from += elementsPerItem()) {
            chunks(message, from, Math.min(message.chunks(), from + elementsPerItem()));
        }
    }

    private List<LaneEntry> durableEntries(LargeMessages.Reference reference) {
        return reference.entries.stream()
                .filter(this::isNeededDurably)
                .sorted(Comparator.comparingInt(LaneEntry::destination)
                        .thenComparingInt(LaneEntry::lane)
                        .thenComparingLong(LaneEntry::sequence))
                .toList();
    }

    /** Whether a durable subscription or retention needs the entry. */
    private boolean isNeededDurably(LaneEntry entry) {
        Destination destination = state.destinations.get(entry.destination());
        if (destination != null) {
            Lane lane = destination.laneIfPresent(entry.lane());
            if (lane != null && (lane.isOnPage(entry.sequence()) || lane.isRetained(entry.sequence()))) {
                return true;
            }
            for (Subscription each : destination.subscriptions()) {
                LaneProgress progress = each.isDurable() ? each.lane(entry.lane()) : null;
                if (progress != null && progress.isPending(entry.sequence())) {
                    return true;
                }
            }
        }
        return false;
    }

    private void reference(LargeMessages.Reference reference) {
        List<LaneEntry> entries = durableEntries(reference);
        Varints.put(out, reference.address.position());
        Varints.put(out, reference.address.recordIndex());
        Varints.put(out, reference.others);
        Varints.put(out, entries.size());
        for (LaneEntry entry : entries) {
            Varints.put(out, entry.destination());
            Varints.put(out, entry.lane());
            Varints.put(out, entry.sequence());
        }
    }

    private void chunks(LargeMessage message, int from, int end) {
        begin(ItemType.CHUNKS, 2 * Varints.MAX_BYTES * (end - from));
        Varints.put(out, end - from);
        long lastPosition = 0;
        for (int chunk = from; chunk < end; chunk++) {
            long position = message.positionOf(chunk);
            Varints.putZigzag(out, position - lastPosition);
            Varints.put(out, message.recordIndexOf(chunk));
            lastPosition = position;
        }
    }
}
