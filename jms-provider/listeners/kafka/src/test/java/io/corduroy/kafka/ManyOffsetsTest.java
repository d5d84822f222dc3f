package io.corduroy.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ManyOffsetsTest {

    private static Map<TopicPartition, OffsetAndMetadata> offsets(String topic, int partitions) {
        return IntStream.range(0, partitions)
                .boxed()
                .collect(Collectors.toMap(
                        i -> new TopicPartition(topic, i), i -> new OffsetAndMetadata(i, "m".repeat(4_000))));
    }

    /** The group has room for the offsets of twelve topics. */
    @Test
    void aGroupWorksThroughShortLivedTopicsOnAllLogPartitions() throws Exception {
        try (TestBroker broker = TestBroker.start(Map.of("node.partitions", "3"));
                Admin admin = broker.admin()) {
            Clients.create(admin, "kept", 1);
            admin.alterConsumerGroupOffsets("jobs", offsets("kept", 1)).all().get();

            for (int job = 0; job < 30; job++) {
                Clients.create(admin, "job-" + job, 16);
                admin.alterConsumerGroupOffsets("jobs", offsets("job-" + job, 16))
                        .all()
                        .get();
                admin.deleteTopics(List.of("job-" + job)).all().get();
            }

            assertThat(admin.listConsumerGroupOffsets("jobs")
                            .partitionsToOffsetAndMetadata()
                            .get())
                    .isEqualTo(offsets("kept", 1));
        }
    }

    @Test
    void oneCallFetchesMoreGroupsThanFitIntoAResponse() throws Exception {
        try (TestBroker broker = TestBroker.start(Map.of("node.partitions", "1"));
                Admin admin = broker.admin()) {
            Clients.create(admin, "wide", 40);
            Map<String, ListConsumerGroupOffsetsSpec> groups = new HashMap<>();
            for (int i = 0; i < 32; i++) {
                admin.alterConsumerGroupOffsets("g" + i, offsets("wide", 40))
                        .all()
                        .get();
                groups.put("g" + i, new ListConsumerGroupOffsetsSpec());
            }

            assertThat(admin.listConsumerGroupOffsets(groups).all().get().values())
                    .hasSize(32)
                    .allMatch(offsets("wide", 40)::equals);
        }
    }
}
