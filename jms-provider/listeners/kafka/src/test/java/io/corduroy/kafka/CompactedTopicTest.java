package io.corduroy.kafka;

import static io.corduroy.kafka.Clients.text;
import static io.corduroy.kafka.Clients.utf8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.client.CorduroyConnectionFactory;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.Topic;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.OffsetOutOfRangeException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compaction and DeleteRecords as Kafka's clients see them. */
@Tag("slow")
class CompactedTopicTest extends SharedBroker {

    private static void create(String topic, int partitions, String policy) throws Exception {
        admin.createTopics(
                        List.of(new NewTopic(topic, partitions, (short) 1).configs(Map.of("cleanup.policy", policy))))
                .all()
                .get();
    }

    private static long deleteBefore(TopicPartition partition, long offset) throws Exception {
        return admin.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(offset)))
                .lowWatermarks()
                .values()
                .iterator()
                .next()
                .get()
                .lowWatermark();
    }

    private static List<String> readAll(KafkaConsumer<byte[], byte[]> consumer, TopicPartition partition, long end) {
        consumer.assign(List.of(partition));
        consumer.seekToBeginning(List.of(partition));
        List<String> records = new ArrayList<>();
        while (consumer.position(partition) < end) {
            for (ConsumerRecord<byte[], byte[]> each : consumer.poll(Duration.ofSeconds(1))) {
                records.add(each.offset() + ":" + (each.value() == null ? "null" : text(each.value())));
            }
        }
        return records;
    }

    @Test
    void kafkaAndJmsSupersedeEachOther() throws Exception {
        create("prices", 1, "compact");
        byte[] binary = {(byte) 0xff};
        try (var producer = broker.producer();
                var consumer = broker.consumer("fetch.max.wait.ms=200");
                JMSContext jms = new CorduroyConnectionFactory(broker.jmsUrl()).createContext()) {
            Topic topic = jms.createTopic("prices");
            producer.send(new ProducerRecord<>("prices", utf8("a"), utf8("a1"))).get();
            producer.send(new ProducerRecord<>("prices", binary, utf8("x1"))).get();
            jms.createProducer().setProperty("JMSXGroupID", "a").send(topic, "a2");
            jms.createProducer().setProperty("JMSXGroupID", "b").send(topic, "b1");
            producer.send(new ProducerRecord<>("prices", binary, utf8("x2"))).get();
            producer.send(new ProducerRecord<>("prices", utf8("b"), null)).get();

            TopicPartition partition = new TopicPartition("prices", 0);
            List<String> records = readAll(consumer, partition, 6);
            while (records.size() > 3) {
                assertThat(consumer.poll(Duration.ofMillis(200))).isEmpty();
                records = readAll(consumer, partition, 6);
            }

            assertThat(records).containsExactly("2:a2", "4:x2", "5:null");
            JMSConsumer late = jms.createSharedDurableConsumer(jms.createTopic("prices?stream.start=earliest"), "late");
            for (long offset : List.of(2, 4, 5)) {
                assertThat(late.receive().getLongProperty("JMS_CORDUROY_Offset"))
                        .isEqualTo(offset);
            }
            assertThatThrownBy(() -> jms.createProducer().send(topic, "no key"))
                    .isInstanceOf(JMSRuntimeException.class)
                    .hasMessageContaining("set JMSXGroupID");
        }
    }

    /** kafka-python 2.0 passes a control record to the application, and fails on an empty batch. */
    @Test
    void anExpiredTombstoneLeavesNoControlRecord() throws Exception {
        admin.createTopics(List.of(new NewTopic("ended", 1, (short) 1)
                        .configs(Map.of("cleanup.policy", "compact", "delete.retention.ms", "0"))))
                .all()
                .get();
        MemoryRecords records = MemoryRecords.withRecords(
                Compression.NONE,
                new SimpleRecord(utf8("tea"), utf8("420")),
                new SimpleRecord(utf8("milk"), null),
                new SimpleRecord(utf8("cocoa"), null));
        try (RawClient client = new RawClient(broker.bootstrap())) {
            client.send(RawClient.produce("ended", 0, records), 11).produced();

            PollingMember.await(() -> fetchFrom(client, 1).firstBatch().baseOffset() == 2);

            for (int offset = 0; offset < 3; offset++) {
                assertThat(fetchFrom(client, offset).batches())
                        .singleElement()
                        .matches(batch -> !batch.isControlBatch() && batch.lastOffset() == 2);
            }
        }
    }

    private static MemoryRecords fetchFrom(RawClient client, long offset) {
        try {
            return (MemoryRecords) client.send(RawClient.fetch("ended", 1_000, offset), 11)
                    .fetched()
                    .get(0)
                    .records();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void aRecordWithoutAKeyFailsItsBatchAndIsNamed() throws Exception {
        create("keyed", 1, "compact,delete");
        try (var producer = broker.producer("linger.ms=60000")) {
            Future<?> keyed = producer.send(new ProducerRecord<>("keyed", 0, utf8("a"), utf8("1")));
            Future<?> keyless = producer.send(new ProducerRecord<>("keyed", 0, null, utf8("2")));
            producer.flush();
            var next = producer.send(new ProducerRecord<>("keyed", 0, new byte[0], utf8("3")));
            producer.flush();

            assertThatThrownBy(keyless::get).hasCauseInstanceOf(InvalidRecordException.class);
            assertThatThrownBy(keyed::get).cause().isNotInstanceOf(InvalidRecordException.class);
            assertThat(next.get().offset()).isZero();
        }
    }

    @Test
    void deleteRecordsAdvancesTheStartOfOnePartition() throws Exception {
        create("trimmed", 2, "delete");
        create("state", 1, "compact");
        TopicPartition second = new TopicPartition("trimmed", 1);
        try (var producer = broker.producer();
                var consumer = broker.consumer()) {
            for (int i = 0; i < 6; i++) {
                producer.send(new ProducerRecord<>("trimmed", i % 2, null, utf8("m" + i)))
                        .get();
            }

            assertThat(deleteBefore(second, 2)).isEqualTo(2);
            assertThat(deleteBefore(second, 1)).isEqualTo(2);
            assertThat(readAll(consumer, second, 3)).containsExactly("2:m5");
            assertThat(readAll(consumer, new TopicPartition("trimmed", 0), 3)).hasSize(3);
            for (long offset : List.of(4L, -2L, Long.MAX_VALUE)) {
                assertThatThrownBy(() -> deleteBefore(second, offset))
                        .hasCauseInstanceOf(OffsetOutOfRangeException.class);
            }
            assertThat(deleteBefore(second, -1)).isEqualTo(3);
            assertThatThrownBy(() -> deleteBefore(new TopicPartition("state", 0), -1))
                    .hasCauseInstanceOf(PolicyViolationException.class);
        }
    }
}
