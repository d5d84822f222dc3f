package io.corduroy.kafka.record;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.message.BatchSummary;
import io.corduroy.protocol.message.EncodedMessage;
import io.corduroy.protocol.message.MessageBatch;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.Random;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.internals.Crc32C;
import org.junit.jupiter.api.Test;

/** A batch has a summary only if its conversion succeeds, and the two agree. */
class PlainRecordsTest {

    private static final int LIMIT = 1 << 20;

    private final Random random = new Random(5);

    private MemoryRecords batch(Compression codec, int longestField) {
        SimpleRecord[] records = new SimpleRecord[32];
        Arrays.setAll(
                records,
                i -> new SimpleRecord(
                        random.nextInt(200) - 1,
                        random.nextBoolean()
                                ? null
                                : "k".repeat(1 + random.nextInt(longestField)).getBytes(UTF_8),
                        new byte[random.nextInt(longestField)]));
        return MemoryRecords.withRecords(codec, records);
    }

    private static boolean hasRightSummary(MemoryRecords records, int maxBatchBytes, int maxRecordBytes) {
        BatchReader reader = new BatchReader(LIMIT, maxBatchBytes, maxRecordBytes, "");
        reader.begin(records, LIMIT);
        Optional<ProducedBatch> summarized = reader.summarize();
        if (summarized.isEmpty()) {
            return false;
        }
        reader.begin(records, LIMIT);
        ProducedBatch converted = reader.convert(() -> false).orElseThrow();
        Arrays.fill(records.buffer().array(), (byte) -1);
        assertThat(summarized.get().stored()).isEqualTo(converted.stored());
        assertThat(summarized.get().converted()).isEqualTo(converted.messages());
        assertDescribes(summarized.get().summary().orElseThrow(), converted.messages());
        return true;
    }

    private static void assertDescribes(BatchSummary summary, ByteBuffer entries) {
        LongSummaryStatistics times = new LongSummaryStatistics();
        int keyed = 0;
        int keyChars = 0;
        int longest = 0;
        for (MessageBatch messages = new MessageBatch(entries); messages.next(); ) {
            int chars =
                    EncodedMessage.of(messages.message()).groupId().orElse("").length();
            keyed += Integer.signum(chars);
            keyChars += chars;
            longest = Math.max(
                    longest, BatchSummary.chargedBytes(messages.message().remaining(), chars));
            if (messages.timestampMs() >= 0) {
                times.accept(messages.timestampMs());
            }
        }
        assertThat(summary)
                .isEqualTo(new BatchSummary(
                        MessageBatch.count(entries),
                        entries.remaining(),
                        keyed,
                        keyChars,
                        longest,
                        times.getMin(),
                        times.getMax(),
                        summary.messages()));
    }

    @Test
    void summarizesPlainBatches() {
        for (int i = 0; i < 100; i++) {
            assertThat(hasRightSummary(
                            batch(
                                    i % 2 == 0
                                            ? Compression.NONE
                                            : Compression.gzip().build(),
                                    200),
                            LIMIT,
                            LIMIT))
                    .isTrue();
        }
    }

    @Test
    void leavesBatchesBeyondALimitToTheConversion() {
        MemoryRecords records = batch(Compression.NONE, 200);

        assertThat(hasRightSummary(records, records.sizeInBytes(), LIMIT)).isFalse();
        assertThat(hasRightSummary(records, LIMIT, 100)).isFalse();
        assertThat(hasRightSummary(batch(Compression.NONE, 4_000), LIMIT, LIMIT))
                .isFalse();
    }

    @Test
    void acceptsNoChangedBatchThatTheConversionRejects() {
        int summarized = 0;
        int checkedAt = DefaultRecordBatch.CRC_OFFSET + Integer.BYTES;
        for (int i = 0; i < 5_000; i++) {
            MemoryRecords records = batch(Compression.NONE, 3);
            ByteBuffer bytes = records.buffer();
            bytes.put(random.nextInt(DefaultRecordBatch.RECORD_BATCH_OVERHEAD, bytes.limit()), (byte)
                    random.nextInt(i % 2 == 0 ? 8 : 256));
            bytes.putInt(
                    DefaultRecordBatch.CRC_OFFSET, (int) Crc32C.compute(bytes, checkedAt, bytes.limit() - checkedAt));

            summarized += hasRightSummary(records, LIMIT, LIMIT) ? 1 : 0;
        }

        assertThat(summarized).isBetween(500, 4_500);
    }
}
