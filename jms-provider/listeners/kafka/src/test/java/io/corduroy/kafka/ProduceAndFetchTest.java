package io.corduroy.kafka;

import static io.corduroy.kafka.Clients.utf8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.client.CorduroyConnectionFactory;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndTimestamp;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.CompressionType;
import org.junit.jupiter.api.Test;

class ProduceAndFetchTest extends SharedBroker {

    @Test
    void createsTheTopicAndKeepsOrderWithEveryCodec() throws Exception {
        List<String> sent = new ArrayList<>();
        for (CompressionType codec : CompressionType.values()) {
            try (var producer = broker.producer("compression.type=" + codec, "batch.size=1000")) {
                for (int i = 0; i < 300; i++) {
                    sent.add(codec + "-" + i);
                    var unused = producer.send(new ProducerRecord<>("codecs", utf8(codec + "-" + i)));
                }
            }
        }

        try (var consumer = broker.consumer("isolation.level=read_committed")) {
            assertThat(Clients.read(consumer, "codecs", sent.size()))
                    .map(record -> Clients.text(record.value()))
                    .isEqualTo(sent);
        }
    }

    @Test
    void keepsTimestampsAndFindsOffsetsByThem() throws Exception {
        TopicPartition partition = new TopicPartition("times", 0);
        List<Long> times = List.of(0L, 3_000L, 2_000L, Long.MAX_VALUE - 1);
        try (var producer = broker.producer();
                var consumer = broker.consumer()) {
            for (long time : times) {
                producer.send(new ProducerRecord<>("times", 0, time, null, utf8("x")))
                        .get();
            }

            assertThat(Clients.read(consumer, "times", 4))
                    .map(ConsumerRecord::timestamp)
                    .isEqualTo(times);
            assertThat(consumer.offsetsForTimes(Map.of(partition, 1_500L)).values())
                    .singleElement()
                    .returns(1L, OffsetAndTimestamp::offset)
                    .returns(3_000L, OffsetAndTimestamp::timestamp);
            assertThat(consumer.offsetsForTimes(Map.of(partition, Long.MAX_VALUE))
                            .get(partition))
                    .isNull();
            assertThat(consumer.endOffsets(List.of(partition))).containsEntry(partition, 4L);
        }
    }

    @Test
    void acceptsTheLargestDefaultRecordAndRejectsOneAboveTheLimit() throws Exception {
        try (var producer = broker.producer("max.request.size=5000000");
                var consumer = broker.consumer()) {
            assertThatThrownBy(producer.send(new ProducerRecord<>("large", new byte[1_100_000]))::get)
                    .hasCauseInstanceOf(RecordTooLargeException.class);
            producer.send(new ProducerRecord<>("large", new byte[1_048_000])).get();

            assertThat(Clients.read(consumer, "large", 1))
                    .map(ConsumerRecord::serializedValueSize)
                    .containsExactly(1_048_000);
        }
    }

    @Test
    void aProducerContinuesOnARecreatedTopic() throws Exception {
        try (var producer = broker.producer()) {
            producer.send(new ProducerRecord<>("again", utf8("old"))).get();
            admin.deleteTopics(List.of("again")).all().get();
            Clients.create(admin, "again", 4);

            assertThat(producer.send(new ProducerRecord<>("again", 0, null, utf8("new")))
                            .get()
                            .offset())
                    .isZero();
        }
    }

    @Test
    void selectorsSeeKafkaHeaders() throws Exception {
        Clients.create(admin, "to-jms", 4);
        try (JMSContext jms = new CorduroyConnectionFactory(broker.jmsUrl()).createContext();
                var producer = broker.producer()) {
            JMSConsumer consumer = jms.createConsumer(jms.createTopic("to-jms"), "region = 'eu' AND JMSType = 'Order'");
            for (String region : List.of("us", "eu")) {
                ProducerRecord<byte[], byte[]> record =
                        new ProducerRecord<>("to-jms", 3, 1_234L, utf8("k"), utf8(region));
                record.headers()
                        .add("region", utf8(region))
                        .add("JMSType", utf8("Order"))
                        .add("content-type", utf8("a/b"))
                        .add("binary", new byte[] {-1});
                producer.send(record).get();
            }

            Message message = consumer.receive(30_000);
            assertThat(message.getBody(byte[].class)).isEqualTo(utf8("eu"));
            assertThat(message.getStringProperty("JMSXGroupID")).isEqualTo("k");
            assertThat(message.getStringProperty("content-type")).isEqualTo("a/b");
            assertThat(message.propertyExists("binary")).isFalse();
            assertThat(message.getJMSTimestamp()).isEqualTo(1_234);
        }
    }

    @Test
    void kafkaReadsOnlyCommittedJmsMessagesFromThePartitionOfTheirKey() throws Exception {
        Clients.create(admin, "from-jms", 5);
        String text = "größe ".repeat(2_000);
        try (JMSContext jms = new CorduroyConnectionFactory(broker.jmsUrl() + "&compression=lz4")
                        .createContext(JMSContext.SESSION_TRANSACTED);
                var producer = broker.producer();
                var consumer = broker.consumer()) {
            var sender = jms.createProducer().setProperty("JMSXGroupID", "key").setProperty("count", 3);
            sender.send(jms.createTopic("from-jms"), "rolled back");
            jms.rollback();
            sender.send(jms.createTopic("from-jms"), text);
            jms.commit();
            sender.send(jms.createTopic("from-jms"), "undecided");
            assertThat(producer.send(new ProducerRecord<>("from-jms", utf8("key"), utf8("last")))
                            .get()
                            .offset())
                    .isEqualTo(1);

            var records = Clients.read(consumer, "from-jms", 2);
            assertThat(records).map(record -> Clients.text(record.value())).containsExactly(text, "last");
            assertThat(records.get(0).key()).isEqualTo(utf8("key"));
            assertThat(records.get(0).headers()).containsExactly(new RecordHeader("count", utf8("3")));
        }
    }
}
