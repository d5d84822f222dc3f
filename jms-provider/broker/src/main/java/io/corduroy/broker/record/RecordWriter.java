package io.corduroy.broker.record;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame.Send;
import io.corduroy.protocol.value.BranchId;
import io.corduroy.protocol.value.BranchState;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.protocol.value.LaneRange;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntSupplier;

/** Encodes records into a reused buffer. Each result is valid until the next call. */
public final class RecordWriter {
    private ByteBuffer buffer = ByteBuffer.allocate(512);

    private final IntSupplier level;

    /** A writer for the newest cluster level. */
    public RecordWriter() {
        this(() -> ClusterLevel.NEWEST);
    }

    /**
     * A writer for the log's current level. It omits a newer destination setting that has its default value, and throws
     * {@link IllegalStateException} for any other value.
     */
    public RecordWriter(IntSupplier level) {
        this.level = level;
    }

    /** Records of this cluster level may follow. */
    public ByteBuffer levelRaised(int newLevel) {
        return numbers(RecordType.LEVEL_RAISED, newLevel);
    }

    /** Sets how many duplicate IDs the partition keeps. */
    public ByteBuffer duplicateIdLimit(int count) {
        return numbers(RecordType.DUPLICATE_ID_LIMIT, count);
    }

    /** Marks a restore from a backup: records that once followed this point may be lost. */
    public ByteBuffer restored(long timeMs) {
        return numbers(RecordType.RESTORED, timeMs);
    }

    public ByteBuffer split(SplitRecord split) {
        return numbers(RecordType.SPLIT, split.partition(), split.count(), split.position());
    }

    public ByteBuffer mirrorPosition(long mirror, long position) {
        return numbers(RecordType.MIRROR_POSITION, mirror, position);
    }

    public ByteBuffer fenceChanged(long expected, long next) {
        return numbers(RecordType.FENCE_CHANGED, expected, next);
    }

    public ByteBuffer promoted() {
        return numbers(RecordType.PROMOTED);
    }

    /** A MESSAGE record without the message's bytes. */
    public ByteBuffer messageHead(
            Send send, long transaction, boolean repeated, boolean hasDuplicateId, long baseTimestampMs) {
        ByteBuffer out = room(MessageRecord.headBound(send));
        MessageRecord.putHead(out, send, transaction, repeated, hasDuplicateId, baseTimestampMs);
        return out.flip();
    }

    /** A CHUNK record without the chunk's bytes. */
    public ByteBuffer chunkHead(long producer, long sequence, int chunk) {
        ByteBuffer out = room(BodyChunkRecord.MAX_HEAD_BYTES);
        BodyChunkRecord.putHead(out, producer, sequence, chunk);
        return out.flip();
    }

    /** Discards the chunks of an abandoned send. */
    public ByteBuffer chunksDropped(long producer, long sequence) {
        return numbers(RecordType.CHUNKS_DROPPED, producer, sequence);
    }

    public ByteBuffer partitionCreated(long logId) {
        return begin(RecordType.PARTITION_CREATED, 0).putLong(logId).flip();
    }

    public ByteBuffer epochStarted(long epoch) {
        return numbers(RecordType.EPOCH_STARTED, epoch);
    }

    public ByteBuffer clientAttached(ClientInstanceId instance, boolean resumable, String clientId) {
        ByteBuffer out = begin(RecordType.CLIENT_ATTACHED, clientId.length());
        out.putLong(instance.high()).putLong(instance.low());
        Varints.put(out, resumable ? 1 : 0);
        Varints.putString(out, clientId);
        return out.flip();
    }

    public ByteBuffer accessPolicy(long version, String text) {
        ByteBuffer out = begin(RecordType.ACCESS_POLICY, text.length());
        Varints.put(out, version);
        Varints.putString(out, text);
        return out.flip();
    }

    public ByteBuffer clientOwner(ClientInstanceId instance, String user) {
        ByteBuffer out = begin(RecordType.CLIENT_OWNER, user.length());
        out.putLong(instance.high()).putLong(instance.low());
        Varints.putString(out, user);
        return out.flip();
    }

    public ByteBuffer subscriptionOwner(String clientId, String name, String user) {
        ByteBuffer out = begin(RecordType.SUBSCRIPTION_OWNER, clientId.length() + name.length() + user.length());
        Varints.putString(out, clientId);
        Varints.putString(out, name);
        Varints.putString(out, user);
        return out.flip();
    }

    public ByteBuffer selectorChanged(int subscription, String selector) {
        ByteBuffer out = begin(RecordType.SELECTOR_CHANGED, selector.length());
        Varints.put(out, subscription);
        Varints.putString(out, selector);
        return out.flip();
    }

    public ByteBuffer clientDetached(long client) {
        return numbers(RecordType.CLIENT_DETACHED, client);
    }

    public ByteBuffer producerOpened(long client, int session) {
        return numbers(RecordType.PRODUCER_OPENED, client, session);
    }

    /** The producer keeps its previous number if that was skipped. */
    public ByteBuffer producerOpened(long client, int session, long previous) {
        return numbers(RecordType.PRODUCER_OPENED, client, session, previous);
    }

    public ByteBuffer sessionClosed(long client, int session) {
        return numbers(RecordType.SESSION_CLOSED, client, session);
    }

    /** The owner is a client's number, or 0 unless the destination is temporary. The settings are those that differ from the defaults. */
    public ByteBuffer destinationCreated(DestinationName name, long owner, Map<String, String> settings) {
        return created(RecordType.DESTINATION_CREATED, name, owner, settings);
    }

    public ByteBuffer movableTopicCreated(DestinationName name, Map<String, String> settings) {
        return created(RecordType.MOVABLE_TOPIC_CREATED, name, 0, settings);
    }

    public ByteBuffer topicFixed(int topic) {
        return numbers(RecordType.TOPIC_FIXED, topic);
    }

    public ByteBuffer topicGathered(int topic) {
        return numbers(RecordType.TOPIC_GATHERED, topic);
    }

    private ByteBuffer created(int type, DestinationName name, long owner, Map<String, String> settings) {
        ByteBuffer out = begin(type, name.name().length() + SettingsText.characters(settings));
        NameFields.put(out, name);
        Varints.put(out, owner);
        if (!settings.isEmpty()) {
            putSettings(out, settings);
        }
        return out.flip();
    }

    /** The map holds only the changed settings. */
    public ByteBuffer destinationAltered(int destination, Map<String, String> settings) {
        ByteBuffer out = begin(RecordType.DESTINATION_ALTERED, SettingsText.characters(settings));
        Varints.put(out, destination);
        putSettings(out, settings);
        return out.flip();
    }

    /** Enqueues up to {@code atMost} delayed messages that are due at the given time. */
    public ByteBuffer due(long timeMs, int atMost) {
        return numbers(RecordType.DUE, timeMs, atMost);
    }

    /** Moves messages to the end of a queue. */
    public ByteBuffer moved(MoveReason reason, int subscription, DestinationName target, List<LaneRange> ranges) {
        ByteBuffer out = room(128 + 3 * target.name().length() + ranges.size() * 3 * Varints.MAX_BYTES);
        out.put((byte) RecordType.MOVED);
        Varints.put(out, reason.number());
        Varints.put(out, subscription);
        NameFields.put(out, target);
        putRanges(out, ranges);
        return out.flip();
    }

    /** Deletes a destination and creates one of the same name in one step. */
    public ByteBuffer destinationReplaced(int destination, DestinationName name, Map<String, String> settings) {
        ByteBuffer out =
                begin(RecordType.DESTINATION_REPLACED, name.name().length() + SettingsText.characters(settings));
        Varints.put(out, destination);
        NameFields.put(out, name);
        Varints.put(out, 0);
        putSettings(out, settings);
        return out.flip();
    }

    public ByteBuffer destinationDeleted(int destination) {
        return numbers(RecordType.DESTINATION_DELETED, destination);
    }

    @SuppressWarnings("EnumOrdinal") // the ordinal is the stored value
    public ByteBuffer subscriptionCreated(int destination, SubscriptionSpec spec, String selector) {
        int characters = spec.clientId().length() + spec.name().length() + selector.length();
        ByteBuffer out = begin(RecordType.SUBSCRIPTION_CREATED, characters);
        Varints.put(out, destination);
        Varints.put(out, spec.kind().ordinal());
        Varints.putString(out, spec.clientId());
        Varints.putString(out, spec.name());
        Varints.put(out, spec.noLocal() ? 1 : 0);
        Varints.putString(out, selector);
        return out.flip();
    }

    public ByteBuffer subscriptionDeleted(int subscription) {
        return numbers(RecordType.SUBSCRIPTION_DELETED, subscription);
    }

    public ByteBuffer dispatchMark(int subscription, int lane, long sequence) {
        return numbers(RecordType.DISPATCH_MARK, subscription, lane, sequence);
    }

    /** A client may hold messages of a subscription from now on. */
    public ByteBuffer consumerRegistered(int subscription, long client) {
        return numbers(RecordType.CONSUMER_REGISTERED, subscription, client);
    }

    /** A client holds no messages of a subscription any more. */
    public ByteBuffer consumerUnregistered(int subscription, long client) {
        return numbers(RecordType.CONSUMER_UNREGISTERED, subscription, client);
    }

    /** Dispatch has stopped, and nothing is in flight from a sequence on. */
    public ByteBuffer dispatchMarkLowered(int subscription, int lane, long sequence) {
        return numbers(RecordType.DISPATCH_MARK_LOWERED, subscription, lane, sequence);
    }

    /** Messages below a sequence may have been delivered. */
    public ByteBuffer redeliveryMarkRaised(int subscription, int lane, long sequence) {
        return numbers(RecordType.REDELIVERY_MARK_RAISED, subscription, lane, sequence);
    }

    /** Messages from a sequence on no longer count as delivered in an earlier epoch. */
    public ByteBuffer redeliveryMarkLowered(int subscription, int lane, long sequence) {
        return numbers(RecordType.REDELIVERY_MARK_LOWERED, subscription, lane, sequence);
    }

    /** The leader shuts down or transfers leadership. */
    public ByteBuffer epochEnding() {
        return numbers(RecordType.EPOCH_ENDING);
    }

    public ByteBuffer acknowledged(int subscription, long transaction, List<LaneRange> ranges) {
        return ranges(RecordType.ACKNOWLEDGED, subscription, transaction, ranges);
    }

    /** Returns messages and counts their deliveries. A due time delays the redelivery. */
    public ByteBuffer released(int subscription, long dueTimeMs, List<LaneRange> ranges) {
        return ranges(RecordType.RELEASED, subscription, dueTimeMs, ranges);
    }

    /** Like {@link #released(int, long, List)}, and names the releasing session unless that is 0. */
    public ByteBuffer released(int subscription, long dueTimeMs, List<LaneRange> ranges, long releaser) {
        ByteBuffer record = released(subscription, dueTimeMs, ranges);
        if (releaser == 0) {
            return record;
        }
        return ByteBuffer.allocate(record.remaining() + Long.BYTES)
                .put(record)
                .putLong(releaser)
                .flip();
    }

    /** Counts the delivery of messages that a transaction has acknowledged, in case it rolls back. */
    public ByteBuffer deliveryCounted(int subscription, long transaction, List<LaneRange> ranges) {
        return ranges(RecordType.DELIVERY_COUNTED, subscription, transaction, ranges);
    }

    /** Ends the redelivery delay of messages that are due at or before the given time. */
    public ByteBuffer redeliveryDue(int subscription, long timeMs, List<LaneRange> ranges) {
        return ranges(RecordType.REDELIVERY_DUE, subscription, timeMs, ranges);
    }

    /** Discards unacknowledged messages. */
    public ByteBuffer removed(MoveReason reason, int subscription, List<LaneRange> ranges) {
        return ranges(RecordType.REMOVED, subscription, reason.number(), ranges);
    }

    public ByteBuffer transactionBegun(long transaction, long client, int session, long number) {
        return numbers(RecordType.TRANSACTION_BEGUN, transaction, client, session, number);
    }

    /** Advances the start of retention in the given lanes. */
    public ByteBuffer letGo(int destination, int[] lanes, long[] sequences) {
        ByteBuffer out = room(1 + (2 + 2 * lanes.length) * Varints.MAX_BYTES);
        out.put((byte) RecordType.RETENTION_ADVANCED);
        Varints.put(out, destination);
        Varints.put(out, lanes.length);
        for (int i = 0; i < lanes.length; i++) {
            Varints.put(out, lanes[i]);
            Varints.put(out, sequences[i]);
        }
        return out.flip();
    }

    /** Removes entries of the durable log from retention and from every subscription. */
    public ByteBuffer discarded(int destination, List<LaneRange> ranges) {
        ByteBuffer out = room(1 + (2 + 3 * ranges.size()) * Varints.MAX_BYTES);
        out.put((byte) RecordType.DISCARDED);
        Varints.put(out, destination);
        putRanges(out, ranges);
        return out.flip();
    }

    /** Records the lengths of retained messages. */
    public ByteBuffer measured(int destination, List<RetainedLength> lengths) {
        ByteBuffer out = room(1 + (2 + 3 * lengths.size()) * Varints.MAX_BYTES);
        out.put((byte) RecordType.MEASURED);
        Varints.put(out, destination);
        Varints.put(out, lengths.size());
        for (RetainedLength each : lengths) {
            Varints.put(out, each.lane());
            Varints.put(out, each.sequence());
            Varints.put(out, each.lengthBytes());
        }
        return out.flip();
    }

    /** Prepares a transaction. {@code coordinator} is the coordinator partition, or 0 for this one. */
    public ByteBuffer transactionPrepared(long transaction, int coordinator, List<Integer> others) {
        ByteBuffer out = room(1 + (3 + others.size()) * Varints.MAX_BYTES);
        out.put((byte) RecordType.TRANSACTION_PREPARED);
        Varints.put(out, transaction);
        Varints.put(out, coordinator);
        Varints.put(out, others.size());
        others.forEach(partition -> Varints.put(out, partition));
        return out.flip();
    }

    /** Prepares a transaction under an XA branch that this partition coordinates. */
    public ByteBuffer branchPrepared(long transaction, long timeMs, List<Integer> others, BranchId branch) {
        ByteBuffer out = room(1 + (3 + others.size()) * Varints.MAX_BYTES + BranchFields.MAX_BYTES);
        out.put((byte) RecordType.BRANCH_PREPARED);
        Varints.put(out, transaction);
        Varints.put(out, timeMs);
        Varints.put(out, others.size());
        others.forEach(partition -> Varints.put(out, partition));
        BranchFields.put(out, branch);
        return out.flip();
    }

    /** Like {@link #branchPrepared}, for a transaction that is not the last of its branch. */
    public ByteBuffer branchPartlyPrepared(long transaction, long timeMs, List<Integer> others, BranchId branch) {
        ByteBuffer record = branchPrepared(transaction, timeMs, others, branch);
        return ByteBuffer.allocate(record.remaining() + 1)
                .put(record)
                .put((byte) 1)
                .flip();
    }

    /**
     * Ends all transactions prepared under an XA branch.
     *
     * @param transaction the unprepared transaction of a one-phase commit, otherwise 0
     */
    public ByteBuffer branchDecided(BranchState state, long transaction, BranchId branch) {
        ByteBuffer out = room(1 + 2 * Varints.MAX_BYTES + BranchFields.MAX_BYTES);
        out.put((byte) RecordType.BRANCH_DECIDED);
        BranchFields.put(out, state);
        Varints.put(out, transaction);
        BranchFields.put(out, branch);
        return out.flip();
    }

    /** Forgets the heuristic outcome of an XA branch. */
    public ByteBuffer branchForgotten(BranchId branch) {
        ByteBuffer out = room(1 + BranchFields.MAX_BYTES);
        out.put((byte) RecordType.BRANCH_FORGOTTEN);
        BranchFields.put(out, branch);
        return out.flip();
    }

    /** Forgets commits that this partition coordinated. */
    public ByteBuffer transactionsForgotten(List<Long> transactions) {
        ByteBuffer out = room(1 + (1 + transactions.size()) * Varints.MAX_BYTES);
        out.put((byte) RecordType.TRANSACTIONS_FORGOTTEN);
        Varints.put(out, transactions.size());
        transactions.forEach(transaction -> Varints.put(out, transaction));
        return out.flip();
    }

    /** Forbids the commit of a transaction that this partition does not know. */
    public ByteBuffer transactionDenied(ClientInstanceId instance, int session, long number) {
        ByteBuffer out = begin(RecordType.TRANSACTION_DENIED, 0);
        out.putLong(instance.high()).putLong(instance.low());
        Varints.put(out, session);
        Varints.put(out, number);
        return out.flip();
    }

    public ByteBuffer transactionCommitted(long transaction) {
        return numbers(RecordType.TRANSACTION_COMMITTED, transaction);
    }

    public ByteBuffer transactionAborted(long transaction) {
        return numbers(RecordType.TRANSACTION_ABORTED, transaction);
    }

    /** The header of a RELOCATED record, which precedes the copied record. */
    public ByteBuffer relocatedHead(int holder, long owner, int part, long item, long baseShiftMs) {
        ByteBuffer out = room(RelocatedRecord.MAX_HEAD_BYTES);
        RelocatedRecord.putHead(out, holder, owner, part, item, baseShiftMs);
        return out.flip();
    }

    /**
     * Shows a message to the selectors of a later record in the same batch.
     *
     * @param address see {@link RelocatedRecord#address}
     * @param header the MESSAGE record up to the message's body
     */
    public ByteBuffer headerCopied(long address, long baseTimestampMs, ByteBuffer header) {
        ByteBuffer out = room(1 + 2 * Varints.MAX_BYTES + header.remaining()).put((byte) RecordType.HEADER_COPIED);
        Varints.put(out, address);
        Varints.putZigzag(out, baseTimestampMs);
        return out.put(header.duplicate()).flip();
    }

    private ByteBuffer ranges(int type, int subscription, long number, List<LaneRange> ranges) {
        ByteBuffer out = room(1 + 3 * Varints.MAX_BYTES + ranges.size() * 3 * Varints.MAX_BYTES);
        out.put((byte) type);
        Varints.put(out, subscription);
        Varints.put(out, number);
        putRanges(out, ranges);
        return out.flip();
    }

    private void putSettings(ByteBuffer out, Map<String, String> settings) {
        int current = level.getAsInt();
        ClusterLevel.problemOf(settings, current).ifPresent(problem -> {
            throw new IllegalStateException(problem);
        });
        Map<String, String> known = new LinkedHashMap<>(settings);
        ClusterLevel.removeNewerDefaults(known, current);
        SettingsText.put(out, known);
    }

    private static void putRanges(ByteBuffer out, List<LaneRange> ranges) {
        Varints.put(out, ranges.size());
        for (LaneRange range : ranges) {
            Varints.put(out, range.lane());
            Varints.put(out, range.firstSequence());
            Varints.put(out, range.count());
        }
    }

    private ByteBuffer numbers(int type, long... numbers) {
        ByteBuffer out = begin(type, 0);
        for (long number : numbers) {
            Varints.put(out, number);
        }
        return out.flip();
    }

    private ByteBuffer begin(int type, int characters) {
        return room(128 + 3 * characters).put((byte) type);
    }

    private ByteBuffer room(int bytes) {
        if (buffer.capacity() < bytes) {
            buffer = ByteBuffer.allocate(Math.max(bytes, 2 * buffer.capacity()));
        }
        return buffer.clear();
    }
}
