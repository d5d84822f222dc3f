package io.corduroy.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;

/** A consumer gets all its partitions even if each of its fetches lists them in the same order, as librdkafka's can. */
class FetchFairnessTest extends SharedBroker {
    private static final int MIB = 1 << 20;

    /** Creates a topic whose partitions each have that many batches of one record. */
    private static void create(RawClient client, String topic, int partitions, int batches, int recordBytes)
            throws Exception {
        admin.createTopics(List.of(new NewTopic(topic, partitions, (short) 1)))
                .all()
                .get();
        for (int partition = 0; partition < partitions; partition++) {
            for (int i = 0; i < batches; i++) {
                produce(client, topic, partition, recordBytes);
            }
        }
    }

    private static void produce(RawClient client, String topic, int partition, int recordBytes) throws IOException {
        MemoryRecords batch = MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[recordBytes]));
        assertThat(client.send(RawClient.produce(topic, partition, batch), 9)
                        .produced()
                        .errorCode())
                .isZero();
    }

    /** The partitions that have records in the response. The offsets stay the same, so a backlog never ends. */
    private static List<String> served(RawClient client, FetchRequestData request) throws IOException {
        List<String> served = new ArrayList<>();
        for (var topic : ((FetchResponseData) client.send(request, 11).receive().data()).responses()) {
            topic.partitions().stream()
                    .filter(partition -> partition.records().sizeInBytes() > 0)
                    .forEach(partition -> served.add(topic.topic() + "-" + partition.partitionIndex()));
        }
        return served;
    }

    @Test
    void aQuietTopicBehindABacklogIsInTheNextResponse() throws Exception {
        try (RawClient client = new RawClient(broker.bootstrap())) {
            create(client, "clicks", 8, 4, 250_000);
            create(client, "payments", 1, 0, 0);
            FetchRequestData request = RawClient.fetch("clicks", MIB, new long[8]);
            request.setTopics(Stream.of(request, RawClient.fetch("payments", MIB, 0))
                    .flatMap(each -> each.topics().stream())
                    .toList());
            Set<String> backlog = new HashSet<>();
            for (int i = 0; i < 8; i++) {
                backlog.addAll(served(client, request));
            }

            produce(client, "payments", 0, 10);

            assertThat(served(client, request)).contains("payments-0");
            assertThat(backlog).hasSize(8);
        }
    }

    @Test
    void partitionsTakeTurnsToExceedTheClientsLimit() throws Exception {
        try (RawClient client = new RawClient(broker.bootstrap())) {
            create(client, "large", 3, 1, 5_000);
            FetchRequestData request = RawClient.fetch("large", 100, 0, 0, 0).setMaxBytes(100);

            for (int i = 0; i < 6; i++) {
                assertThat(served(client, request)).containsExactly("large-" + i % 3);
            }
        }
    }

    @Test
    void aRecordAboveTheLimitIsNotPassedOverForSmallOnes() throws Exception {
        try (RawClient client = new RawClient(broker.bootstrap())) {
            create(client, "mixed", 2, 0, 0);
            produce(client, "mixed", 0, 10);
            produce(client, "mixed", 1, 5_000);
            FetchRequestData request = RawClient.fetch("mixed", 1_000, 0, 0).setMaxBytes(1_000);

            assertThat(served(client, request)).containsExactly("mixed-0");
            assertThat(served(client, request)).containsExactly("mixed-1");
        }
    }
}
