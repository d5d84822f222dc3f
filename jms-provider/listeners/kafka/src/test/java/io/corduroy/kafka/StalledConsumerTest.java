package io.corduroy.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.FetchResponse;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Responses wait in pooled buffers for consumers that do not read their sockets. */
@Tag("slow")
class StalledConsumerTest {
    private static final int RECORD_BYTES = 10_000;
    private static final int BATCH_RECORDS = 50;
    private static final int MIB = 1 << 20;

    /** A value that repeats its number, so that bytes of another response would show. */
    private static byte[] value(int number) {
        ByteBuffer value = ByteBuffer.allocate(RECORD_BYTES);
        while (value.hasRemaining()) {
            value.putInt(number);
        }
        return value.array();
    }

    private static Errors produceBatch(RawClient client, String topic, int first) throws IOException {
        SimpleRecord[] records = IntStream.range(first, first + BATCH_RECORDS)
                .mapToObj(number -> new SimpleRecord(value(number)))
                .toArray(SimpleRecord[]::new);
        MemoryRecords batch = MemoryRecords.withIdempotentRecords(Compression.NONE, 7, (short) 0, first, records);
        return Errors.forCode(
                client.send(RawClient.produce(topic, 0, batch), 8).produced().errorCode());
    }

    /** Checks the next response, and returns the offset after it. */
    private static int receiveFrom(RawClient client, int offset) throws IOException {
        int next = offset;
        for (var record : FetchResponse.recordsOrFail(client.fetched().get(0)).records()) {
            assertThat(record.offset()).isEqualTo(next);
            assertThat(record.value().mismatch(ByteBuffer.wrap(value(next++)))).isNegative();
        }
        assertThat(next).isGreaterThan(offset);
        return next;
    }

    private static void assertHolds(TestBroker broker, String topic, int count) throws IOException {
        try (RawClient client = new RawClient(broker.bootstrap())) {
            int offset = 0;
            while (offset < count) {
                offset = receiveFrom(client.send(RawClient.fetch(topic, MIB, offset), 11), offset);
            }
            assertThat(offset).isEqualTo(count);
        }
    }

    @Test
    void consumersThatStopReadingHoldUpNeitherOthersNorTheirOwnLaterResponses() throws Exception {
        int count = 20 * BATCH_RECORDS;
        int fetches = 12; // more than the sockets' buffers take
        List<RawClient> stalled = new ArrayList<>();
        try (TestBroker broker = TestBroker.start(Map.of());
                Admin admin = broker.admin();
                RawClient producer = new RawClient(broker.bootstrap())) {
            Clients.create(admin, "events", 1);
            for (int first = 0; first < count; first += BATCH_RECORDS) {
                produceBatch(producer, "events", first);
            }
            for (int i = 0; i < 3; i++) {
                RawClient client = new RawClient(broker.bootstrap());
                stalled.add(client);
                for (int fetch = 0; fetch < fetches; fetch++) {
                    client.send(RawClient.fetch("events", MIB, fetch), 11);
                }
            }

            assertHolds(broker, "events", count);
            stalled.remove(0).close();
            assertThat(produceBatch(producer, "events", count)).isEqualTo(Errors.NONE);
            assertHolds(broker, "events", count + BATCH_RECORDS);

            for (RawClient client : stalled) {
                for (int fetch = 0; fetch < fetches; fetch++) {
                    receiveFrom(client, fetch);
                }
            }
        } finally {
            for (RawClient client : stalled) {
                client.close();
            }
        }
    }
}
