package io.corduroy.broker.state;

import io.corduroy.broker.record.BatchRecord;
import io.corduroy.broker.record.KafkaBatchRecord;
import io.corduroy.broker.record.MalformedRecordException;
import io.corduroy.broker.record.MessageRecord;
import io.corduroy.broker.record.Varints;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.kafka.JoinedProducer;
import io.corduroy.broker.state.kafka.ProducerStates;
import io.corduroy.log.RecordBatch;
import io.corduroy.protocol.stream.Streams;
import io.corduroy.protocol.transaction.ProducerView;
import io.corduroy.protocol.value.AppendStatus;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Applies batches of stream messages. Sequences are checked here, so the leader need not track unapplied batches. */
public final class AppendedBatches {
    private final PartitionState state;
    private final ProducerStates producers;
    private final MessageRecord message = new MessageRecord();
    private Listener listener = (status, baseOffset) -> {};

    /** Receives the outcome of every batch, in log order. */
    @FunctionalInterface
    public interface Listener {
        /** The status is null if the stream was deleted, or there was no room for the producer's state. */
        void onApplied(@Nullable AppendStatus status, long baseOffset);
    }

    AppendedBatches(PartitionState state) {
        this.state = state;
        this.producers =
                new ProducerStates(producerId -> state.joinedProducers().open(producerId) != null);
    }

    public void listen(Listener newListener) {
        listener = newListener;
    }

    /** Whether reading this log may need the decoder of the Kafka module. */
    public boolean hasHadKafkaBatches() {
        return state.lanes.hasHadKafkaBatches;
    }

    public ProducerStates producers() {
        return producers;
    }

    /** The most recent producers of a stream partition, those with an open transaction last. */
    public List<ProducerView> describeProducers(Destination stream) {
        return producers.describe(stream.name(), producerId -> {
            JoinedProducer open = state.joinedProducers().open(producerId);
            return open == null ? -1 : open.firstOffsetIn(stream);
        });
    }

    /** Applies a BATCH_APPENDED record with its messages, and returns their count. */
    int apply(RecordBatch records, int index, ByteBuffer record) {
        BatchRecord batch = BatchRecord.read(record.position(1));
        if (batch.count() >= records.recordCount() - index) {
            throw new MalformedRecordException(batch.count() + " appended messages do not fit their log batch");
        }
        Destination stream = state.destination(batch.destination());
        if (stream == null || !producers.hasRoomFor(stream.name(), batch, records.baseTimestampMs())) {
            listener.onApplied(null, -1);
            return batch.count();
        }
        AppendStatus status = check(stream, batch);
        listener.onApplied(
                status,
                status == AppendStatus.STORED
                        ? store(stream, batch, records, index + 1)
                        : status == AppendStatus.DUPLICATE ? producers.offsetOf(stream.name(), batch) : -1);
        return batch.count();
    }

    private AppendStatus check(Destination stream, BatchRecord batch) {
        AppendStatus joined = batch.transactional()
                ? state.joinedProducers().check(batch.producerId(), batch.producerEpoch())
                : AppendStatus.STORED;
        return joined == AppendStatus.STORED ? producers.check(stream.name(), batch) : joined;
    }

    private long store(Destination stream, BatchRecord batch, RecordBatch records, int firstIndex) {
        long baseOffset = stream.endOffset();
        if (KafkaBatchRecord.isIn(records)) {
            store(stream, records.position(), KafkaBatchRecord.of(records), batch.transactional());
        } else {
            for (int i = firstIndex; i < firstIndex + batch.count(); i++) {
                store(stream, records, i, batch.transactional());
            }
        }
        if (batch.transactional()) {
            state.joinedProducers().onStored(batch.producerId(), stream, baseOffset);
        }
        producers.onStored(stream.name(), batch, baseOffset, records.baseTimestampMs());
        return baseOffset;
    }

    private void store(Destination stream, long position, KafkaBatchRecord record, boolean undecided) {
        state.lanes.hasHadKafkaBatches = true;
        state.traceIndex().onMessages(record, state.logId);
        if (record.hasGroups()) {
            stream.onGroup();
        }
        state.lanes.enqueuer.enqueueKafkaBatch(stream, position, record, undecided);
    }

    /** Applies a KAFKA_BATCH_RELOCATED record with the batch that follows it, and returns the number of its messages. */
    int applyRelocation(RecordBatch records, ByteBuffer head) {
        if (!KafkaBatchRecord.isIn(records)) {
            throw new MalformedRecordException("no Kafka batch follows its relocation");
        }
        long firstOffset = Varints.get(head.position(1));
        KafkaBatchRecord record = KafkaBatchRecord.of(records);
        state.traceIndex().onMessages(record, state.logId);
        for (int i = 0; i < record.count(); i++) {
            state.holders()
                    .relocateEntry(
                            record.destination(),
                            Streams.LANE,
                            firstOffset + i,
                            records.position(),
                            KafkaBatchRecord.INDEX + i);
        }
        return record.count();
    }

    private void store(Destination stream, RecordBatch records, int index, boolean undecided) {
        message.read(records.record(index), records.baseTimestampMs());
        state.traceIndex().onMessage(message, state.logId);
        if (!message.groupId().isEmpty()) {
            stream.onGroup();
        }
        if (undecided) {
            state.lanes.enqueuer.enqueueUndecided(stream, records.position(), index, message);
        } else {
            state.lanes.enqueuer.enqueue(stream, Streams.LANE, records.position(), index, null, message);
        }
    }
}
