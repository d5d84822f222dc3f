package io.corduroy.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Leaves a KIP-848 group with an offset and a static member, which keeps its assignment while it is away. */
record KafkaGroupWorkload(String name, int port) {
    void write() throws Exception {
        try (var producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", address()), new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>(name, "first")).get();
            producer.send(new ProducerRecord<>(name, "second")).get();
        }
        consume("first");
    }

    void check() throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", address()))) {
            assertThat(admin.describeConsumerGroups(List.of(name))
                            .all()
                            .get()
                            .get(name)
                            .members())
                    .singleElement()
                    .satisfies(member -> {
                        assertThat(member.groupInstanceId()).hasValue("instance");
                        assertThat(member.assignment().topicPartitions()).containsExactly(new TopicPartition(name, 0));
                    });
        }
        consume("second");
    }

    private void consume(String expected) {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers", address(),
                "group.protocol", "consumer",
                "group.id", name,
                "group.instance.id", "instance",
                "auto.offset.reset", "earliest",
                "max.poll.records", "1");
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(name));
            assertThat(consumer.poll(Duration.ofMinutes(2)))
                    .extracting(ConsumerRecord::value)
                    .containsExactly(expected);
            consumer.commitSync();
        }
    }

    private String address() {
        return "127.0.0.1:" + port;
    }
}
