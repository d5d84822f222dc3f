package io.corduroy.interop.clients;

import io.corduroy.harness.Delay;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Copies the topic "in" to "out" exactly once, as a member with {@code group.protocol=consumer}. Arguments: bootstrap servers, name. */
final class Copier {
    private Copier() {}

    public static void main(String[] args) {
        while (true) {
            try {
                copy(args[0], args[1]);
            } catch (KafkaException e) {
                System.out.println("starting again after " + e);
            }
        }
    }

    private static void copy(String bootstrap, String name) {
        Map<String, Object> reading = Map.of(
                "bootstrap.servers",
                bootstrap,
                "group.id",
                "copier",
                "group.protocol",
                "consumer",
                "enable.auto.commit",
                false,
                "auto.offset.reset",
                "earliest",
                "isolation.level",
                "read_committed");
        Map<String, Object> writing = Map.of("bootstrap.servers", bootstrap, "transactional.id", name);
        try (var consumer = new KafkaConsumer<>(reading, new StringDeserializer(), new StringDeserializer());
                var producer = new KafkaProducer<>(writing, new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            consumer.subscribe(List.of("in"));
            while (true) {
                var records = consumer.poll(Duration.ofSeconds(1));
                if (!records.isEmpty()) {
                    producer.beginTransaction();
                    for (var record : records) {
                        var unused = producer.send(
                                new ProducerRecord<>("out", record.partition(), record.key(), record.value()));
                    }
                    producer.sendOffsetsToTransaction(records.nextOffsets(), consumer.groupMetadata());
                    Delay.forMs(200); // so that most kills meet an open transaction
                    producer.commitTransaction();
                }
            }
        }
    }
}
