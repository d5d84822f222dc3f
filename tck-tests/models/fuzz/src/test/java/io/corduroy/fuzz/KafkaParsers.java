package io.corduroy.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.kafka.record.BatchReader;
import io.corduroy.kafka.record.BatchWriter;
import io.corduroy.kafka.wire.KafkaRequest;
import io.corduroy.protocol.message.EncodedMessage;
import io.corduroy.protocol.message.MessageBatch;
import io.corduroy.transport.codec.MalformedFrameException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Records;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.utils.internals.Crc32C;

/** The Kafka listener's parsers, and seeds for them. */
final class KafkaParsers {

    private static final int MAX_BYTES = 128 * 1024;

    private KafkaParsers() {}

    static boolean request(byte[] input) {
        try {
            KafkaRequest.parse(ByteBuffer.wrap(input));
            return true;
        } catch (MalformedFrameException e) {
            return false;
        }
    }

    /** Corrects length and checksum first, or no mutation would pass. An accepted batch must be fetched as Kafka reads it. */
    static boolean batch(byte[] input) {
        ByteBuffer bytes = ByteBuffer.wrap(input.clone());
        int checkedAt = DefaultRecordBatch.CRC_OFFSET + Integer.BYTES;
        if (input.length >= checkedAt) {
            bytes.putInt(Records.SIZE_OFFSET, input.length - Records.LOG_OVERHEAD);
            bytes.putInt(
                    DefaultRecordBatch.CRC_OFFSET, (int) Crc32C.compute(bytes, checkedAt, input.length - checkedAt));
        }
        MemoryRecords sent = MemoryRecords.readableRecords(bytes);
        MessageBatch stored;
        try {
            BatchReader reader = new BatchReader(MAX_BYTES, MAX_BYTES, MAX_BYTES, "");
            reader.begin(sent, Integer.MAX_VALUE);
            stored = new MessageBatch(reader.convert(() -> false).orElseThrow().messages());
        } catch (ApiException e) {
            return false;
        }
        BatchWriter fetched = new BatchWriter(0, false);
        while (stored.next()) {
            ByteBuffer message = stored.message();
            EncodedMessage.of(message).validate();
            fetched.add(
                    fetched.nextOffset(),
                    stored.timestampMs(),
                    message.array(),
                    message.arrayOffset() + message.position(),
                    message.remaining(),
                    Integer.MAX_VALUE);
        }
        assertThat(contents(fetched.build())).isEqualTo(contents(sent));
        return true;
    }

    private static List<SimpleRecord> contents(MemoryRecords batch) {
        List<SimpleRecord> records = new ArrayList<>();
        batch.records().forEach(each -> records.add(new SimpleRecord(each)));
        return records;
    }

    static List<ByteBuffer> requestSeeds() {
        List<ByteBuffer> seeds = new ArrayList<>();
        for (ApiKeys key : ApiKeys.clientApis()) {
            for (short version : key.allVersions()) {
                RequestHeader header = new RequestHeader(key, version, "seed", 1);
                seeds.add(RequestUtils.serialize(
                        header.data(), header.headerVersion(), key.messageType.newRequest(), version));
            }
        }
        return seeds;
    }

    static List<ByteBuffer> batchSeeds() {
        byte[] text = "queue://text".getBytes(UTF_8);
        Header[] headers = {
            new RecordHeader("a", text), new RecordHeader("JMSReplyTo", text), new RecordHeader("b", new byte[] {-1})
        };
        return Arrays.stream(CompressionType.values())
                .map(type -> MemoryRecords.withRecords(
                                Compression.of(type).build(),
                                new SimpleRecord(1, text, text),
                                new SimpleRecord(2, null, text, headers))
                        .buffer())
                .toList();
    }
}
