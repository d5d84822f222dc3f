package io.corduroy.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/** Leaves a KIP-848 group with an offset and a static member, which keeps its assignment while it is away. */
record KafkaGroupWorkload(String name, KafkaClients kafka) {
    void write() throws Exception {
        try (var producer = kafka.producer(Map.of())) {
            producer.send(new ProducerRecord<>(name, "first")).get();
            producer.send(new ProducerRecord<>(name, "second")).get();
        }
        consume("first");
    }

    void check() throws Exception {
        try (Admin admin = Admin.create(kafka.withAddress(Map.of()))) {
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
                "group.protocol", "consumer",
                "group.id", name,
                "group.instance.id", "instance",
                "auto.offset.reset", "earliest",
                "max.poll.records", "1");
        try (var consumer = kafka.consumer(settings)) {
            consumer.subscribe(List.of(name));
            assertThat(consumer.poll(Duration.ofMinutes(2)))
                    .extracting(ConsumerRecord::value)
                    .containsExactly(expected);
            consumer.commitSync();
        }
    }
}
