package io.corduroy.kafka.record;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.message.BodyType;
import io.corduroy.protocol.message.EncodedMessage;
import io.corduroy.protocol.message.ForeignHeader;
import io.corduroy.protocol.message.MessageBatch;
import io.corduroy.protocol.message.MessageEncoder;
import io.corduroy.protocol.message.MessageFields;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RecordMappingTest {

    private static final int LIMIT = 1 << 20;
    private static final List<String> NAMES = List.of(
            "a",
            "b",
            "c-d",
            "ü",
            "",
            "JMSType",
            "JMSReplyTo",
            "JMSCorrelationID",
            "JMSXUserID",
            "JMSXGroupID",
            "_AMQ_DUPL_ID",
            JmsHeaders.BODY_TYPE);

    private static byte @Nullable [] field(Random random) {
        byte[] binary = new byte[random.nextInt(200)];
        random.nextBytes(binary);
        List<String> texts = List.of("", "text", "queue://q", "é\uFFFD\0", "k".repeat(200), "k".repeat(2_000));
        return switch (random.nextInt(6)) {
            case 0 -> null;
            case 1 -> binary;
            case 2 -> HexFormat.of().parseHex("eda080"); // a lone surrogate
            default -> texts.get(random.nextInt(texts.size())).getBytes(UTF_8);
        };
    }

    private static SimpleRecord record(Random random) {
        Header[] headers = Stream.generate(
                        () -> new RecordHeader(NAMES.get(random.nextInt(NAMES.size())), field(random)))
                .limit(random.nextInt(4))
                .toArray(Header[]::new);
        return new SimpleRecord(
                random.nextBoolean() ? random.nextLong() >>> 1 : random.nextInt(3) - 1,
                field(random),
                field(random),
                headers);
    }

    private static MessageBatch store(MemoryRecords records) {
        return new MessageBatch(
                read(new BatchReader(LIMIT, 2 * LIMIT, LIMIT, ""), records).messages());
    }

    /** Stops wherever the reader can. */
    private static ProducedBatch read(BatchReader reader, MemoryRecords records) {
        assertThat(reader.begin(records, Integer.MAX_VALUE)).isTrue();
        Optional<ProducedBatch> batch = reader.convert(() -> true);
        while (batch.isEmpty()) {
            batch = reader.convert(() -> true);
        }
        return batch.get();
    }

    private static List<SimpleRecord> contents(BatchWriter writer) {
        MemoryRecords built = writer.build();
        built.firstBatch().ensureValid();
        List<SimpleRecord> records = new ArrayList<>();
        built.records().forEach(each -> records.add(new SimpleRecord(each)));
        return records;
    }

    private static SimpleRecord fetch(ByteBuffer message) {
        BatchWriter writer = new BatchWriter(0, false);
        writer.add(0, 0, Buffers.toArray(message), 0, message.remaining(), LIMIT);
        return contents(writer).get(0);
    }

    @Test
    void everyRecordComesBackExactly() {
        Random random = new Random(Long.getLong("property.seed", 1));
        for (int round = 0; round < 100; round++) {
            SimpleRecord[] sent = Stream.generate(() -> record(random))
                    .limit(1 + random.nextInt(40))
                    .toArray(SimpleRecord[]::new);
            MessageBatch stored = store(MemoryRecords.withRecords(
                    Compression.of(CompressionType.forId(round % 5)).build(), sent));

            BatchWriter writer = new BatchWriter(round, false);
            while (stored.next()) {
                ByteBuffer message = stored.message();
                EncodedMessage.of(message).validate();
                assertThat(EncodedMessage.of(message).properties().keySet()).isSubsetOf("a", "b", "c-d", "ü");
                writer.add(
                        writer.nextOffset(),
                        stored.timestampMs(),
                        message.array(),
                        message.arrayOffset() + message.position(),
                        message.remaining(),
                        LIMIT);
            }
            assertThat(contents(writer)).isEqualTo(List.of(sent));
        }
    }

    @Test
    void theStoredFormIsFixed() {
        MessageBatch stored = store(MemoryRecords.withRecords(
                Compression.NONE, new SimpleRecord(0, new byte[] {-1}, new byte[] {9}, new Header[] {
                    new RecordHeader("h", new byte[] {-2})
                })));

        assertThat(stored.next()).isTrue();
        assertThat(HexFormat.of().formatHex(Buffers.toArray(stored.message())))
                .isEqualTo("82100b03010b01ff0a01680b01fe09");
    }

    @Test
    void jmsHeadersSurviveAKafkaApplicationThatForwardsThem() {
        DestinationName replyTo = new DestinationName(DestinationName.Kind.TEMPORARY_QUEUE, "r");
        MessageFields fields = new MessageFields()
                .correlationId("c")
                .type("t")
                .replyTo(replyTo)
                .groupId("g")
                .property("p", "v");
        ByteBuffer original = MessageEncoder.encode(fields);

        SimpleRecord record = fetch(original);
        MessageBatch stored = store(MemoryRecords.withRecords(Compression.NONE, record));

        assertThat(record.value()).isNull();
        assertThat(record.headers()).contains(JmsHeaders.of("JMSReplyTo", "temp-queue://r"));
        assertThat(stored.next()).isTrue();
        EncodedMessage.of(stored.message()).opaque().ifPresent(fields::opaque);
        assertThat(stored.message()).isEqualTo(MessageEncoder.encode(fields));
    }

    @Test
    void aForeignHeaderShowsOnlyAsTheMessageId() {
        ByteBuffer header = new ForeignHeader("ID:h-1:1:1:1", true, UTF_8.encode("data")).encode();

        SimpleRecord record = fetch(MessageEncoder.encode(
                new MessageFields().text("x").property("p", "v").opaque(header)));

        assertThat(record.key()).isNull();
        assertThat(record.headers())
                .containsExactly(JmsHeaders.of("p", "v"), JmsHeaders.of("JMSMessageID", "ID:h-1:1:1:1"));
    }

    @Test
    void aHeaderSelectsATextMessageButNeverAnObjectMessage() {
        Function<String, BodyType> typeFor = type -> EncodedMessage.of(RecordToMessage.encode(
                        new KafkaRecord(null, UTF_8.encode("x"), List.of(JmsHeaders.of(JmsHeaders.BODY_TYPE, type))),
                        ""))
                .bodyType();

        assertThat(Stream.of("text", "object").map(typeFor)).containsExactly(BodyType.TEXT, BodyType.BYTES);
    }

    @Test
    void labelsBodiesThatArePassedOnAsStored() {
        assertThat(fetch(MessageEncoder.encode(new MessageFields().body(BodyType.MAP)))
                        .headers())
                .containsExactly(JmsHeaders.of(JmsHeaders.BODY_TYPE, "map"));
        assertThat(fetch(MessageEncoder.encode(new MessageFields().text("x").compression(9)))
                        .headers())
                .containsExactly(JmsHeaders.of(JmsHeaders.COMPRESSION, 9));
        assertThat(fetch(ByteBuffer.wrap(new byte[] {-1})).headers())
                .containsExactly(JmsHeaders.of(JmsHeaders.BODY_TYPE, "malformed"));
    }

    @Test
    void eachBatchOfARequestHasItsOwnDecompressionLimit() {
        for (String codec : List.of("gzip", "snappy", "lz4", "zstd")) {
            MemoryRecords records =
                    MemoryRecords.withRecords(Compression.of(codec).build(), new SimpleRecord(new byte[LIMIT / 2]));
            BatchReader reader = new BatchReader(LIMIT, 2 * LIMIT, LIMIT, "");
            SimpleRecord half = new SimpleRecord(new byte[LIMIT / 2]);
            MemoryRecords large =
                    MemoryRecords.withRecords(Compression.of(codec).build(), half, half);

            assertThatThrownBy(() -> read(reader, large)).as(codec).isInstanceOf(RecordTooLargeException.class);
            for (int i = 0; i < 5; i++) {
                assertThat(read(reader, records).count()).isOne();
            }
        }
    }

    @Test
    void aBatchThatWaitsForMemoryDoesNotUseUpTheLimit() {
        for (String codec : List.of("none", "gzip", "snappy", "lz4", "zstd")) {
            MemoryRecords records =
                    MemoryRecords.withRecords(Compression.of(codec).build(), new SimpleRecord(new byte[LIMIT * 3 / 4]));
            BatchReader reader = new BatchReader(LIMIT, 2 * LIMIT, LIMIT, "");

            assertThat(reader.begin(records, LIMIT / 2)).as(codec).isFalse();

            assertThat(MessageBatch.count(read(reader, records).messages())).isEqualTo(1);
        }
    }

    @Test
    void aConversionContinuesAfterTheRequestsBufferIsReused() {
        SimpleRecord[] many = new SimpleRecord[200];
        Arrays.setAll(many, i -> new SimpleRecord(new byte[] {(byte) i}));
        MemoryRecords records = MemoryRecords.withRecords(Compression.NONE, many);
        ProducedBatch whole = read(new BatchReader(LIMIT, LIMIT, LIMIT, ""), records);
        BatchReader reader = new BatchReader(LIMIT, LIMIT, LIMIT, "");
        reader.begin(records, LIMIT);
        assertThat(reader.convert(() -> true)).isEmpty();

        reader.copyInput();
        Arrays.fill(records.buffer().array(), (byte) -1);

        assertThat(reader.convert(() -> false)).contains(whole);
    }

    @Test
    void rejectsASnappyBlockByItsDeclaredLength() {
        ByteBuffer block = ByteBuffer.wrap(HexFormat.of().parseHex("f0ffffff0700"));

        assertThatThrownBy(() -> new Decompression(LIMIT, LIMIT).apply(CompressionType.SNAPPY, block, LIMIT))
                .isInstanceOf(RecordTooLargeException.class);
    }

    @Test
    void rejectsCorruptControlAndOldBatches() {
        SimpleRecord record = new SimpleRecord(new byte[10]);
        MemoryRecords corrupt = MemoryRecords.withRecords(Compression.NONE, record);
        corrupt.buffer().put(corrupt.sizeInBytes() - 3, (byte) 1);

        assertThatThrownBy(() -> store(corrupt)).isInstanceOf(CorruptRecordException.class);
        assertThatThrownBy(() -> store(MemoryRecords.withEndTransactionMarker(
                        1, (short) 0, new EndTransactionMarker(ControlRecordType.COMMIT, 0))))
                .hasMessageContaining("control");
        assertThatThrownBy(() -> store(MemoryRecords.withRecords((byte) 1, Compression.NONE, record)))
                .hasMessageContaining("format version 2");
    }
}
