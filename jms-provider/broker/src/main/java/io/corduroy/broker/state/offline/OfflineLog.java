package io.corduroy.broker.state.offline;

import io.corduroy.broker.record.BodyChunkRecord;
import io.corduroy.broker.record.KafkaBatchExpansion;
import io.corduroy.broker.record.KafkaBatchRecord;
import io.corduroy.broker.record.MessageRecord;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.message.LargeMessage;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.ReadTask;
import io.corduroy.log.RecordBatch;
import io.corduroy.protocol.message.KafkaBatchDecoder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A partition's state and log while nothing changes them. Reads block on the disk. */
public final class OfflineLog {
    final PartitionState state;
    private final PartitionLog log;
    private final Optional<KafkaBatchExpansion> kafka;
    private @Nullable RecordBatch last;

    public OfflineLog(PartitionState state, PartitionLog log, Optional<KafkaBatchDecoder> decoder) {
        this.state = state;
        this.log = log;
        kafka = decoder.map(KafkaBatchExpansion::new);
    }

    public PartitionState state() {
        return state;
    }

    long endPosition() {
        return log.appliedPosition();
    }

    MessageRecord message(long position, int index) throws IOException {
        RecordBatch batch = batch(position);
        MessageRecord message = new MessageRecord();
        message.read(batch.record(index), batch.baseTimestampMs());
        return message;
    }

    /** A part of a large message's body. */
    public ByteBuffer chunk(MessageRecord message, int number) throws IOException {
        LargeMessage large =
                Objects.requireNonNull(state.largeMessages(false).of(message.producer(), message.sequence()));
        BodyChunkRecord chunk = new BodyChunkRecord();
        chunk.read(batch(large.positionOf(number)).record(large.recordIndexOf(number)));
        return chunk.bytes();
    }

    private RecordBatch batch(long position) throws IOException {
        if (last == null || last.position() != position) {
            ReadTask.Result read = log.reader().read(position, 0).run();
            log.reader().onRead(read);
            RecordBatch stored = read.batches().get(0);
            last = KafkaBatchRecord.isIn(stored)
                    ? kafka.orElseThrow(() -> new IOException("reading this log needs the Kafka module"))
                            .decode(stored)
                    : stored;
        }
        return last;
    }
}
