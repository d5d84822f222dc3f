package io.corduroy.cli.protocols;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Also creates the stream. */
final class KafkaEndpoint implements Endpoint {
    private final KafkaProducer<String, String> producer;
    private final KafkaConsumer<String, String> consumer;

    KafkaEndpoint(String address) {
        Map<String, Object> settings = Map.of("bootstrap.servers", address, "max.poll.records", 1, "linger.ms", 0);
        producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
        consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        assertThat(producer.partitionsFor(STREAM)).hasSize(1);
        consumer.assign(List.of(new TopicPartition(STREAM, 0)));
        consumer.seekToBeginning(consumer.assignment());
    }

    @Override
    public String column() {
        return "Kafka";
    }

    @Override
    public void publish(Map<String, String> fields) throws Exception {
        Map<String, String> headers = new HashMap<>(fields);
        ProducerRecord<String, String> record =
                new ProducerRecord<>(STREAM, headers.remove("key"), headers.remove("value"));
        headers.forEach((name, value) -> record.headers().add(name, value.getBytes(UTF_8)));
        producer.send(record).get();
    }

    @Override
    public Map<String, String> next() {
        ConsumerRecord<String, String> record =
                consumer.poll(Duration.ofMillis(WAIT_MS)).iterator().next();
        Map<String, String> fields = new HashMap<>();
        Endpoint.put(fields, "key", record.key());
        Endpoint.put(fields, "value", record.value());
        for (Header header : record.headers()) {
            Endpoint.put(fields, header.key(), new String(header.value(), UTF_8));
        }
        return fields;
    }

    @Override
    public void close() {
        producer.close();
        consumer.close();
    }
}
