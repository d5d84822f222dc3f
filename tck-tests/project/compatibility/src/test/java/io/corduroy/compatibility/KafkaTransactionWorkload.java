package io.corduroy.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/** Leaves a committed, an aborted and an open Kafka transaction, each with a record and a group's offset. */
record KafkaTransactionWorkload(String name) {
    /** The longest that a server allows by default, so that the open transaction outlasts the upgrade. */
    private static final int TRANSACTION_TIMEOUT_MS = 900_000;

    void write(KafkaClients kafka) throws Exception {
        KafkaProducer<String, String> producer = producer(kafka);
        try (KafkaConsumer<String, String> member = member(kafka)) {
            producer.initTransactions();
            begin(producer, "committed", member.groupMetadata());
            producer.commitTransaction();
            begin(producer, "aborted", member.groupMetadata());
            producer.abortTransaction();
            begin(producer, "open", member.groupMetadata());
        } finally {
            producer.close(Duration.ZERO); // an orderly close would abort the transaction
        }
    }

    /** The producer's next instance aborts the open transaction. */
    void check(KafkaClients kafka) throws Exception {
        try (KafkaProducer<String, String> producer = producer(kafka);
                KafkaConsumer<String, String> member = member(kafka);
                KafkaConsumer<String, String> reader = kafka.readerOf(name)) {
            assertThat(KafkaClients.take(reader, 1)).containsExactly("committed");

            producer.initTransactions();
            producer.beginTransaction();
            producer.send(record("later")).get();
            producer.commitTransaction();

            assertThat(KafkaClients.take(reader, 1)).containsExactly("later");
            assertThat(member.committed(Set.of(partition())).values())
                    .extracting(OffsetAndMetadata::metadata)
                    .containsExactly("committed");
        }
    }

    private void begin(KafkaProducer<String, String> producer, String fate, ConsumerGroupMetadata group)
            throws Exception {
        producer.beginTransaction();
        long offset = producer.send(record(fate)).get().offset();
        producer.sendOffsetsToTransaction(Map.of(partition(), new OffsetAndMetadata(offset, fate)), group);
    }

    private KafkaProducer<String, String> producer(KafkaClients kafka) {
        return kafka.producer(Map.of("transactional.id", name, "transaction.timeout.ms", TRANSACTION_TIMEOUT_MS));
    }

    private KafkaConsumer<String, String> member(KafkaClients kafka) {
        return kafka.consumer(Map.of("group.id", name, "enable.auto.commit", false));
    }

    private ProducerRecord<String, String> record(String value) {
        return new ProducerRecord<>(name, 0, null, value);
    }

    private TopicPartition partition() {
        return new TopicPartition(name, 0);
    }
}
