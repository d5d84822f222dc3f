package io.corduroy.interop;

import io.corduroy.harness.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Follows a topic from its start with {@code read_committed}, and keeps what it has read. The topic may appear later. */
public final class CommittedRecords implements AutoCloseable {
    private final String topic;
    private final KafkaConsumer<String, String> consumer;
    private final List<ConsumerRecord<String, String>> records = new ArrayList<>();
    private final Set<String> keys = new HashSet<>();

    /** Prepares to read the topic. */
    public CommittedRecords(String bootstrap, String topic) {
        this.topic = topic;
        this.consumer = new KafkaConsumer<>(
                Map.of(
                        "bootstrap.servers",
                        bootstrap,
                        "isolation.level",
                        "read_committed",
                        "auto.offset.reset",
                        "earliest",
                        "allow.auto.create.topics",
                        false,
                        "max.poll.records",
                        100_000),
                new StringDeserializer(),
                new StringDeserializer());
    }

    /** Reads to the last stable offsets, and returns all records so far. */
    public List<ConsumerRecord<String, String>> read() {
        if (consumer.assignment().isEmpty()) {
            consumer.assign(consumer.partitionsFor(topic).stream()
                    .map(info -> new TopicPartition(topic, info.partition()))
                    .toList());
        }
        Map<TopicPartition, Long> ends = consumer.endOffsets(partitions());
        Await.until(topic + " is read to " + ends, () -> {
            if (!reached(ends)) {
                for (var record : consumer.poll(Duration.ofMillis(200))) {
                    records.add(record);
                    keys.add(record.key());
                }
            }
            return reached(ends);
        });
        return records;
    }

    /** Reads to the last stable offsets, and counts the distinct keys so far. */
    public int countKeys() {
        read();
        return keys.size();
    }

    /** Returns the topic's partitions, once a read has found the topic. */
    public Set<TopicPartition> partitions() {
        return consumer.assignment();
    }

    private boolean reached(Map<TopicPartition, Long> ends) {
        return ends.entrySet().stream().allMatch(end -> consumer.position(end.getKey()) >= end.getValue());
    }

    @Override
    public void close() {
        consumer.close();
    }
}
