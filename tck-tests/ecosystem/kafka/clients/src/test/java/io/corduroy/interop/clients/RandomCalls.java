package io.corduroy.interop.clients;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** The seeded part of the script: sends, seeks, offset lookups, commits, deletions and added partitions. */
final class RandomCalls {
    private static final String TOPIC = "random";
    private static final long EPOCH_MS = 1_700_000_000_000L;
    private static final List<String> HEADERS = List.of(
            "a",
            "a",
            "trace-id",
            "",
            "größe",
            "JMSType",
            "JMSCorrelationID",
            "JMSReplyTo",
            "JMSXGroupID",
            "JMSXUserID",
            "JMSXDeliveryCount",
            "JMS_CORDUROY_BodyType",
            "JMS_CORDUROY_Compression",
            "_AMQ_DUPL_ID");
    private static final List<String> TEXTS = List.of("", "text", "map", "lz4", "7", "queue://replies", "日本語", "a\0b");

    private final Transcript transcript;
    private final Random random;
    private final List<KafkaProducer<byte[], byte[]>> producers = new ArrayList<>();
    private final List<Integer> sent = new ArrayList<>(List.of(0, 0, 0));

    RandomCalls(Transcript transcript, long seed) {
        this.transcript = transcript;
        this.random = new Random(seed);
    }

    void run(int steps) throws Exception {
        transcript.create(TOPIC, sent.size());
        for (String codec : List.of("none", "gzip", "snappy", "lz4", "zstd")) {
            producers.add(transcript.producer(Map.of("compression.type", codec)));
        }
        producers.add(transcript.producer(Map.of("acks", "1")));
        try (var consumer = transcript.consumer(Map.of("group.id", TOPIC, "auto.offset.reset", "none"))) {
            for (int step = 0; step < steps; step++) {
                if (step == steps / 2) {
                    sent.add(0);
                    transcript.call(
                            "add a partition",
                            () -> transcript
                                    .admin
                                    .createPartitions(Map.of(TOPIC, NewPartitions.increaseTo(sent.size())))
                                    .all()
                                    .get());
                    transcript.awaitLeaders(TOPIC, sent.size());
                }
                step(step, consumer);
            }
            for (int index = 0; index < sent.size(); index++) {
                TopicPartition partition = new TopicPartition(TOPIC, index);
                long start = Collections.max(
                        consumer.beginningOffsets(Set.of(partition)).values());
                for (var record : Transcript.readToEnd(consumer, partition, start)) {
                    transcript.call("record " + index + "@" + record.offset(), () -> record);
                }
            }
        } finally {
            producers.forEach(KafkaProducer::close);
        }
    }

    private void step(int step, KafkaConsumer<byte[], byte[]> consumer) throws Exception {
        TopicPartition partition = new TopicPartition(TOPIC, random.nextInt(sent.size()));
        Set<TopicPartition> only = Set.of(partition);
        int end = sent.get(partition.partition());
        int offset = random.nextInt(end + 1);
        long time = EPOCH_MS + random.nextInt(step * 10 + 500);
        String name = "step " + step + " on " + partition + ": ";
        switch (random.nextInt(11)) {
            case 0 ->
                transcript.call(
                        name + "read at " + offset, () -> read(consumer, partition, offset, Math.min(5, end - offset)));
            case 1 -> transcript.call(name + "read past the end", () -> read(consumer, partition, end + 1 + offset, 1));
            case 2 ->
                transcript.call(
                        name + "range", () -> List.of(consumer.beginningOffsets(only), consumer.endOffsets(only)));
            case 3 ->
                transcript.call(
                        name + "offset for time " + time,
                        () -> Optional.ofNullable(consumer.offsetsForTimes(Map.of(partition, time))
                                        .get(partition))
                                .map(found -> found.offset() + " at " + found.timestamp()));
            case 4 ->
                transcript.run(
                        name + "commit",
                        () -> consumer.commitSync(Map.of(partition, new OffsetAndMetadata(offset * 2L, pick(TEXTS)))));
            case 5 -> transcript.call(name + "committed", () -> consumer.committed(only));
            case 6 ->
                transcript.call(
                        name + "group offsets",
                        () -> transcript
                                .admin
                                .listConsumerGroupOffsets(TOPIC)
                                .partitionsToOffsetAndMetadata()
                                .get());
            case 7 -> {
                int below = random.nextInt(8) == 0 ? end + 1 : offset / 4;
                transcript.call(name + "delete below " + below, () -> transcript.deleteRecords(partition, below));
            }
            default -> transcript.call(name + "send", () -> send(partition.partition(), step));
        }
    }

    private List<String> send(int partition, int step) throws Exception {
        var producer = pick(producers);
        List<Future<RecordMetadata>> sends = new ArrayList<>();
        for (int left = 1 + random.nextInt(30); left > 0; left--) {
            long timestamp = random.nextInt(50) == 0 ? 0 : EPOCH_MS + step * 10L + random.nextInt(300);
            ProducerRecord<byte[], byte[]> record =
                    new ProducerRecord<>(TOPIC, partition, timestamp, bytes(2000), bytes(100_000));
            for (int headers = random.nextInt(5); headers > 0; headers--) {
                record.headers().add(pick(HEADERS), bytes(70_000));
            }
            sends.add(producer.send(record));
        }
        List<String> results = new ArrayList<>();
        for (Future<RecordMetadata> send : sends) {
            results.add(send.get().offset() + " at " + send.get().timestamp());
            sent.set(partition, sent.get(partition) + 1);
        }
        return results;
    }

    private static List<ConsumerRecord<byte[], byte[]>> read(
            KafkaConsumer<byte[], byte[]> consumer, TopicPartition partition, int offset, int count) throws Exception {
        consumer.assign(List.of(partition));
        consumer.seek(partition, offset);
        try {
            return Transcript.take(consumer, count);
        } finally {
            consumer.unsubscribe(); // Discards prefetched records and errors.
        }
    }

    private byte @Nullable [] bytes(int maxLength) {
        byte[] binary = new byte[random.nextInt(random.nextInt(10) == 0 ? maxLength : 20)];
        random.nextBytes(binary);
        return switch (random.nextInt(6)) {
            case 0 -> null;
            case 1 -> binary;
            case 2 -> "x".repeat(binary.length).getBytes(UTF_8);
            default -> pick(TEXTS).getBytes(UTF_8);
        };
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
