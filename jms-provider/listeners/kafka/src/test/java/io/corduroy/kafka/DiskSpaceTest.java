package io.corduroy.kafka;

import static io.corduroy.kafka.Clients.utf8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The log's files grow by little more than the batches that producers send, which is what Kafka stores. */
@Tag("slow")
class DiskSpaceTest {
    private static final double MAX_RATIO = 1.3;

    @TempDir
    static Path directory;

    private static TestBroker broker;

    private final Random random = new Random(1);

    @BeforeAll
    static void start() throws IOException {
        broker = TestBroker.start(directory, Map.of());
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    @ParameterizedTest
    @EnumSource(CompressionType.class)
    void forJson(CompressionType codec) throws Exception {
        assertStaysSmall("json-" + codec, codec, () -> """
                {"level":"INFO","service":"checkout","message":"request completed","path":"/orders/%d","trace":"%x"}\
                """.formatted(random.nextInt(1_000_000), random.nextLong()));
    }

    @ParameterizedTest
    @EnumSource(CompressionType.class)
    void forEqualRecords(CompressionType codec) throws Exception {
        assertStaysSmall("equal-" + codec, codec, () -> "x".repeat(100));
    }

    private static void assertStaysSmall(String topic, CompressionType codec, Supplier<String> values)
            throws Exception {
        try (var admin = broker.admin();
                RawClient client = new RawClient(broker.bootstrap())) {
            Clients.create(admin, topic, 1);
            for (int count : List.of(1_000, 5_000)) {
                MemoryRecords batch = MemoryRecords.withRecords(
                        Compression.of(codec).build(),
                        Stream.generate(() -> new SimpleRecord(1, utf8(values.get())))
                                .limit(count)
                                .toArray(SimpleRecord[]::new));
                long before = writtenBytes();

                client.send(RawClient.produce(topic, 0, batch), 9).produced();

                assertThat((double) (writtenBytes() - before) / batch.sizeInBytes())
                        .as(count + " records")
                        .isBetween(1.0, MAX_RATIO);
            }
        }
    }

    /** The length of all segments, without the zeros that they end in. */
    private static long writtenBytes() throws IOException {
        long total = 0;
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path segment : files.filter(file -> file.toString().matches(".*partition-\\d+.[\\d-]+\\.log"))
                    .toList()) {
                byte[] bytes = Files.readAllBytes(segment);
                int end = bytes.length;
                while (end > 0 && bytes[end - 1] == 0) {
                    end--;
                }
                total += end;
            }
        }
        return total;
    }
}
