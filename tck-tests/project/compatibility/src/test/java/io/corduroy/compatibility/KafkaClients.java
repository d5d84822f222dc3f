package io.corduroy.compatibility;

import io.corduroy.harness.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Creates the Kafka clients of one listener, with strings as keys and values. */
record KafkaClients(int port) {
    KafkaProducer<String, String> producer(Map<String, Object> settings) {
        return new KafkaProducer<>(withAddress(settings), new StringSerializer(), new StringSerializer());
    }

    KafkaConsumer<String, String> consumer(Map<String, Object> settings) {
        return new KafkaConsumer<>(withAddress(settings), new StringDeserializer(), new StringDeserializer());
    }

    /** A consumer without a group, which reads the committed records of a topic's first partition from the beginning. */
    KafkaConsumer<String, String> readerOf(String topic) {
        KafkaConsumer<String, String> consumer = consumer(
                Map.of("isolation.level", "read_committed", "auto.offset.reset", "earliest", "fetch.max.wait.ms", 50));
        consumer.assign(List.of(new TopicPartition(topic, 0)));
        return consumer;
    }

    /** Polls until it has at least that many values. */
    static List<String> take(KafkaConsumer<String, String> consumer, int count) {
        List<String> values = new ArrayList<>();
        Await.until(count + " records of " + consumer.assignment(), () -> {
            consumer.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
            return values.size() >= count;
        });
        return values;
    }

    Map<String, Object> withAddress(Map<String, Object> settings) {
        Map<String, Object> all = new HashMap<>(settings);
        all.put("bootstrap.servers", "127.0.0.1:" + port);
        return all;
    }
}
