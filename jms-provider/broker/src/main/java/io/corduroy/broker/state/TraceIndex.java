package io.corduroy.broker.state;

import io.corduroy.broker.index.BatchSpan;
import io.corduroy.broker.index.RemovedEntries;
import io.corduroy.broker.index.ZoneMap;
import io.corduroy.broker.record.KafkaBatchRecord;
import io.corduroy.broker.record.MessageRecord;
import io.corduroy.broker.record.RecordType;
import io.corduroy.broker.record.SettlementRecord;
import io.corduroy.broker.record.Varints;
import io.corduroy.broker.state.checkpoint.ItemType;
import io.corduroy.broker.state.checkpoint.ItemWriter;
import io.corduroy.broker.state.duplicate.SenderId;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.broker.tuning.Tuning;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.protocol.value.MessageIdentity;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Locates the records about a message, a lane entry or a transaction. Every replica keeps one, and checkpoints hold it.
 * It depends on the replica's memory and segments, so the state hash omits it and applying a record never reads it.
 */
public final class TraceIndex {
    private static final int MIN_ZONES = 64;
    private static final int MAX_ZONES = 32_768;
    private static final int LANE_BYTES_PER_ZONE = 512;
    private static final int TRANSACTIONS = 0;
    private static final int FIRST_FOREIGN_MESSAGES = 1;
    /** The first messages of all producers share keys, or a producer per message would take a zone per message. */
    private static final int FIRST_MESSAGES = 16;

    private final ZoneMap zones;
    private final RemovedEntries removed;
    private final MessageRecord relocated = new MessageRecord();
    private long position;

    TraceIndex(long laneMemoryBytes, Tuning tuning) {
        int capacity = (int) Math.max(MIN_ZONES, Math.min(MAX_ZONES, laneMemoryBytes / LANE_BYTES_PER_ZONE));
        zones = new ZoneMap(capacity, tuning);
        removed = new RemovedEntries(capacity / 2);
    }

    public ZoneMap zones() {
        return zones;
    }

    public RemovedEntries removed() {
        return removed;
    }

    /** Where a message's records may be. */
    public List<BatchSpan> ofMessage(MessageIdentity id) {
        return zones.find(keyOf(id.logId(), id.producer(), id.sequence()), numberOf(id.producer(), id.sequence()));
    }

    /** Where the records of a JMSMessageID may be, which is either ours or a sender's own. */
    public List<BatchSpan> ofMessage(String id) {
        SenderId foreign = SenderId.of(id);
        return MessageIdentity.parse(id)
                .map(this::ofMessage)
                .orElseGet(() -> zones.find(keyOf(foreign), foreign.sequence()));
    }

    /** Where a subscription's records about an entry may be. */
    public List<BatchSpan> ofEntry(int subscription, int lane, long sequence) {
        return zones.find(hash(subscription, lane), sequence);
    }

    /** Where a transaction may begin, be prepared or end. */
    public List<BatchSpan> ofTransaction(long id) {
        return zones.find(TRANSACTIONS, id);
    }

    private static int keyOf(long logId, long producer, long sequence) {
        return hash(logId, sequence < FIRST_MESSAGES ? -1 - sequence : producer);
    }

    private static int keyOf(SenderId id) {
        return id.sequence() < FIRST_MESSAGES ? FIRST_FOREIGN_MESSAGES : id.producer();
    }

    private static long numberOf(long producer, long sequence) {
        return sequence < FIRST_MESSAGES ? producer : sequence;
    }

    private static int hash(long owner, long part) {
        return Long.hashCode(owner * 0x9E3779B97F4A7C15L) + (int) part;
    }

    void onBatch(long batchPosition) {
        position = batchPosition;
        if (zones.size() == 0) {
            zones.startAt(position);
        }
    }

    void onMessage(MessageRecord message, long logId) {
        MessageIdentity forwarded = message.origin().identity().orElse(null);
        long producer = forwarded == null ? message.producer() : forwarded.producer();
        long sequence = forwarded == null ? message.sequence() : forwarded.sequence();
        long number = numberOf(producer, sequence);
        zones.add(keyOf(forwarded == null ? logId : forwarded.logId(), producer, sequence), number, number, position);
        SenderId foreign = message.senderId().map(SenderId::of).orElse(null);
        if (foreign != null) {
            zones.add(keyOf(foreign), foreign.sequence(), foreign.sequence(), position);
        }
    }

    void onMessages(KafkaBatchRecord record, long logId) {
        long first = record.firstSequence(); // a log position, so not among a producer's first messages
        zones.add(keyOf(logId, record.producer(), first), first, first + record.count() - 1, position);
    }

    /** Indexes the record that follows a relocation header. */
    void onRelocated(ByteBuffer record, long logId) {
        if (record.hasRemaining() && record.get(record.position()) == RecordType.MESSAGE) {
            relocated.read(record.slice(), 0);
            onMessage(relocated, logId);
        }
    }

    /** Indexes any other record, given without its type; the buffer's position is unchanged. */
    void onRecord(int type, ByteBuffer body) {
        int start = body.position();
        if (SettlementRecord.isSettlement(type)) {
            SettlementRecord settlement = SettlementRecord.read(type, body);
            for (LaneRange range : settlement.ranges()) {
                zones.add(
                        hash(settlement.subscription(), range.lane()),
                        range.firstSequence(),
                        range.lastSequence(),
                        position);
            }
        } else if (type == RecordType.TRANSACTION_BEGUN
                || type == RecordType.TRANSACTION_PREPARED
                || type == RecordType.BRANCH_PREPARED) {
            onTransaction(Varints.get(body));
        }
        body.position(start);
    }

    void onTransaction(long id) {
        zones.add(TRANSACTIONS, id, id, position);
    }

    void write(ItemWriter writer) {
        zones.dropDeleted();
        for (int from = 0; from == 0 || from < zones.size(); from += writer.tuning.get(Threshold.TRACE_ROWS_PER_ITEM)) {
            int count = Math.min(writer.tuning.get(Threshold.TRACE_ROWS_PER_ITEM), zones.size() - from);
            writer.begin(ItemType.ZONES, count * ZoneMap.ZONE_BYTES);
            zones.write(writer.out, from, from + count);
        }
        for (int from = 0; from < removed.size(); from += writer.tuning.get(Threshold.TRACE_ROWS_PER_ITEM)) {
            int count = Math.min(writer.tuning.get(Threshold.TRACE_ROWS_PER_ITEM), removed.size() - from);
            writer.begin(ItemType.REMOVED_ENTRIES, count * RemovedEntries.ENTRY_BYTES);
            removed.write(writer.out, from, from + count);
        }
    }
}
