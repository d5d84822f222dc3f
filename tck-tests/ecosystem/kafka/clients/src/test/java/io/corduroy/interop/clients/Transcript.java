package io.corduroy.interop.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import java.util.zip.CRC32;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;

/** Java clients for one broker, and the outcome of each named call made with them. */
final class Transcript implements AutoCloseable {
    final Admin admin;
    private final Map<String, Object> connection;
    private final Map<String, String> outcomes = new LinkedHashMap<>();

    Transcript(String bootstrap) {
        this(Map.of("bootstrap.servers", bootstrap));
    }

    /** @param connection the settings that all clients share */
    Transcript(Map<String, Object> connection) {
        this.connection = connection;
        this.admin = Admin.create(config(Map.of("default.api.timeout.ms", 180_000)));
    }

    Map<String, String> outcomes() {
        return outcomes;
    }

    /** Records a call's result, or else the class of its Kafka exception. Error texts may differ. */
    void call(String name, Callable<?> call) throws Exception {
        String outcome;
        try {
            outcome = describe(call.call());
        } catch (ExecutionException | KafkaException e) {
            Throwable cause = e;
            while (cause.getCause() instanceof KafkaException inner) {
                cause = inner;
            }
            outcome = cause.getClass().getSimpleName();
        }
        assertThat(outcomes.put(name, outcome))
                .as("an earlier call named %s", name)
                .isNull();
    }

    void run(String name, Runnable call) throws Exception {
        call(name, Executors.callable(call));
    }

    KafkaProducer<byte[], byte[]> producer(Map<String, Object> settings) {
        return new KafkaProducer<>(config(settings), new ByteArraySerializer(), new ByteArraySerializer());
    }

    KafkaConsumer<byte[], byte[]> consumer(Map<String, Object> settings) {
        Map<String, Object> config = config(settings);
        config.putAll(Map.of("fetch.max.wait.ms", 10, "enable.auto.commit", false));
        if (!config.containsKey("session.timeout.ms") && !config.containsKey("partition.assignment.strategy")) {
            config.putIfAbsent("group.protocol", System.getProperty("kafka.protocol", "classic"));
        }
        return new KafkaConsumer<>(config, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    /** Creates a topic that retains records of any age. */
    void create(String topic, int partitions) throws Exception {
        create(topic, partitions, Map.of("retention.ms", "-1"));
    }

    void create(String topic, int partitions, Map<String, String> configs) throws Exception {
        admin.createTopics(List.of(new NewTopic(topic, partitions, (short) 1).configs(configs)))
                .all()
                .get();
        awaitLeaders(topic, partitions);
    }

    /** Kafka confirms a change of a topic before its broker has applied it. */
    void awaitLeaders(String topic, int partitions) {
        try (var consumer = consumer(Map.of("allow.auto.create.topics", false))) {
            consumer.endOffsets(IntStream.range(0, partitions)
                    .mapToObj(index -> new TopicPartition(topic, index))
                    .toList());
        }
    }

    static List<ConsumerRecord<byte[], byte[]>> take(KafkaConsumer<byte[], byte[]> consumer, int count)
            throws Exception {
        List<ConsumerRecord<byte[], byte[]>> records = new ArrayList<>();
        Await.until(count + " records arrive from " + consumer.assignment(), () -> {
            consumer.poll(Duration.ofMillis(200)).forEach(records::add);
            return records.size() >= count;
        });
        return records.subList(0, count);
    }

    /** Reads from the offset to the end that the consumer's isolation level allows. */
    static List<ConsumerRecord<byte[], byte[]>> readToEnd(
            KafkaConsumer<byte[], byte[]> consumer, TopicPartition partition, long offset) {
        long end = Collections.max(consumer.endOffsets(List.of(partition)).values());
        List<ConsumerRecord<byte[], byte[]>> records = new ArrayList<>();
        consumer.assign(List.of(partition));
        consumer.seek(partition, offset);
        try {
            Await.until(partition + " is read to " + end, () -> {
                if (consumer.position(partition) < end) {
                    consumer.poll(Duration.ofMillis(20)).forEach(records::add);
                }
                return consumer.position(partition) >= end;
            });
            return records;
        } finally {
            consumer.unsubscribe(); // Discards prefetched records and errors.
        }
    }

    /** Deletes the records below the offset, and returns the partition's new start. */
    long deleteRecords(TopicPartition partition, long offset) throws Exception {
        var results = admin.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(offset)));
        return results.lowWatermarks().values().iterator().next().get().lowWatermark();
    }

    private Map<String, Object> config(Map<String, Object> settings) {
        Map<String, Object> config = new HashMap<>(settings);
        config.putAll(connection);
        return config;
    }

    private static String describe(@Nullable Object result) {
        if (result instanceof List<?> list) {
            return list.stream().map(Transcript::describe).toList().toString();
        } else if (result instanceof Map<?, ?> map) {
            return map.entrySet().stream()
                    .map(Object::toString)
                    .sorted()
                    .toList()
                    .toString();
        } else if (result instanceof ConsumerRecord<?, ?> record) {
            List<String> headers = Arrays.stream(record.headers().toArray())
                    .map(header -> header.key() + "=" + bytes(header.value()))
                    .toList();
            return List.of(
                            record.offset(),
                            record.timestampType(),
                            record.timestamp(),
                            bytes((byte[]) record.key()),
                            bytes((byte[]) record.value()),
                            headers)
                    .toString();
        }
        return Objects.toString(result, "ok");
    }

    private static String bytes(byte @Nullable [] bytes) {
        if (bytes == null) {
            return "null";
        }
        CRC32 checksum = new CRC32();
        checksum.update(bytes);
        return bytes.length + ":" + Long.toHexString(checksum.getValue());
    }

    @Override
    public void close() {
        admin.close();
    }
}
