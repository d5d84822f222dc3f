package io.corduroy.broker.port;

import io.corduroy.broker.record.KafkaBatchExpansion;
import io.corduroy.broker.record.KafkaBatchRecord;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.ReadTask;
import io.corduroy.log.RecordBatch;
import io.corduroy.protocol.message.KafkaBatchDecoder;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A log as readers of messages see it: with a record for each message. A stored Kafka batch counts as missing until a reader
 * thread has decoded it, so it may take two reads to get one.
 */
public final class MessageLog {
    private static final int MAX_BATCHES_AHEAD = 256;

    /** One task fills no more than this part of the cache. */
    private static final int CACHE_PART = 4;

    private static final int DECODE_AHEAD_BYTES = 1 << 20;

    private MessageLog() {}

    /** The error of a node that cannot decode the Kafka batches in a partition's log. */
    public static IOException missingKafkaDecoder(int partition) {
        return new IOException("partition " + partition + " has stored record batches of Kafka producers;"
                + " add io.corduroy:corduroy-kafka to the class path to read them");
    }

    /** The batch at a position; null if it has to be {@link #read}. */
    public static @Nullable RecordBatch cached(PartitionLog log, long position) {
        RecordBatch stored = log.reader().cached(position);
        return stored == null || KafkaBatchRecord.isIn(stored) ? log.reader().decoded(position) : stored;
    }

    /** The next task that brings an applied batch into the cache: a read from the disk, or its decoding. */
    public static ReadTask read(
            PartitionLog log, long position, int readAheadBytes, int partition, PartitionEffects shell) {
        RecordBatch stored = log.reader().peek(position);
        if (stored == null || !KafkaBatchRecord.isIn(stored)) {
            return log.reader().read(position, readAheadBytes);
        }
        KafkaBatchDecoder decoder = shell.kafkaDecoder().orElse(batch -> {
            throw missingKafkaDecoder(partition);
        });
        return log.reader().decode(withFollowing(log, stored), new KafkaBatchExpansion(decoder));
    }

    /** A Kafka batch, and those of its stream that follow it in the cache. */
    private static List<RecordBatch> withFollowing(PartitionLog log, RecordBatch first) {
        KafkaBatchRecord wanted = KafkaBatchRecord.of(first);
        long left = Math.min(DECODE_AHEAD_BYTES, log.config().decodedCacheBytes() / CACHE_PART)
                - KafkaBatchExpansion.bytesOf(wanted);
        List<RecordBatch> batches = new ArrayList<>(List.of(first));
        RecordBatch next = first;
        for (int i = 0; i < MAX_BATCHES_AHEAD && left > 0 && next.endPosition() < log.appliedPosition(); i++) {
            next = log.reader().peek(next.endPosition());
            if (next == null || log.reader().isDecoded(next.position())) {
                break;
            }
            KafkaBatchRecord record = KafkaBatchRecord.isIn(next) ? KafkaBatchRecord.of(next) : null;
            if (record != null && record.destination() == wanted.destination()) {
                left -= KafkaBatchExpansion.bytesOf(record);
                if (left >= 0) {
                    batches.add(next);
                }
            }
        }
        return batches;
    }
}
