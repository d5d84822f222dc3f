package io.corduroy.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;

/** Leaves a stored Kafka batch of each codec, and from cluster level 7 one that expands beyond 2 MiB. */
final class KafkaBatchWorkload {
    private static final List<String> CODECS = List.of("gzip", "snappy", "lz4", "zstd");
    private static final int RECORDS = 50;
    private static final int LARGE_BATCH_RECORDS = 3_000;
    private static final int VALUE_CHARS = 1_000;

    private final String topic;
    private final int largeBatchRecords;

    KafkaBatchWorkload(String topic, Release release) {
        this.topic = topic;
        this.largeBatchRecords = release.level() >= 7 ? LARGE_BATCH_RECORDS : 0;
    }

    void write(KafkaClients kafka) throws Exception {
        int next = 0;
        for (String codec : CODECS) {
            sendBatch(kafka, codec, next, next + RECORDS);
            next += RECORDS;
        }
        if (largeBatchRecords > 0) {
            sendBatch(kafka, "zstd", next, next + largeBatchRecords);
        }
    }

    void check(KafkaClients kafka) {
        int count = CODECS.size() * RECORDS + largeBatchRecords;
        try (KafkaConsumer<String, String> consumer = kafka.readerOf(topic)) {
            List<String> values = KafkaClients.take(consumer, count);

            assertThat(values)
                    .isEqualTo(IntStream.range(0, count)
                            .mapToObj(KafkaBatchWorkload::value)
                            .toList());
            assertThat(receivedBytes(consumer))
                    .as("the bytes of batches that are still compressed")
                    .isBetween(1.0, count * VALUE_CHARS / 4.0);
        }
    }

    private void sendBatch(KafkaClients kafka, String codec, int first, int end) throws Exception {
        Map<String, Object> oneBatch = Map.of(
                "compression.type", codec, "linger.ms", 60_000, "batch.size", 4 << 20, "max.request.size", 8 << 20);
        try (KafkaProducer<String, String> producer = kafka.producer(oneBatch)) {
            List<Future<RecordMetadata>> sends = new ArrayList<>();
            for (int number = first; number < end; number++) {
                sends.add(producer.send(new ProducerRecord<>(topic, 0, null, value(number))));
            }
            producer.flush();
            for (int number = first; number < end; number++) {
                assertThat(sends.get(number - first).get().offset()).isEqualTo(number);
            }
        }
    }

    private static String value(int number) {
        return number + "x".repeat(VALUE_CHARS);
    }

    private static double receivedBytes(KafkaConsumer<String, String> consumer) {
        return consumer.metrics().entrySet().stream()
                .filter(metric -> metric.getKey().group().equals("consumer-metrics")
                        && metric.getKey().name().equals("incoming-byte-total"))
                .mapToDouble(metric -> (Double) metric.getValue().metricValue())
                .sum();
    }
}
