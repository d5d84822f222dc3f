package io.corduroy.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicCollection;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.InvalidPartitionsException;
import org.apache.kafka.common.errors.UnknownTopicIdException;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;

/** What a connection sees when a topic that it has used is widened, or deleted and created again. */
class ChangedTopicTest extends SharedBroker {

    private static FetchRequestData fetchById(Uuid id) {
        FetchRequestData request = RawClient.fetch("", 1 << 20, 0);
        request.topics().get(0).setTopicId(id);
        return request;
    }

    private static RawClient produce(RawClient client, String topic, int partition, int value) throws IOException {
        SimpleRecord record = new SimpleRecord(Clients.utf8(String.valueOf(value)));
        return client.send(
                RawClient.produce(topic, partition, MemoryRecords.withRecords(Compression.NONE, record)), 11);
    }

    private static Uuid recreate(String topic, int partitions) throws Exception {
        admin.deleteTopics(List.of(topic)).all().get();
        Clients.create(admin, topic, partitions);
        return Clients.idOf(admin, topic);
    }

    @Test
    void theFirstBatchForAnAddedPartitionIsStored() throws Exception {
        Clients.create(admin, "widened", 1);
        try (RawClient client = new RawClient(broker.bootstrap())) {
            assertThat(produce(client, "widened", 0, 0).produced().errorCode()).isZero();
            admin.createPartitions(Map.of("widened", NewPartitions.increaseTo(3)))
                    .all()
                    .get();

            assertThat(produce(client, "widened", 2, 0).produced().errorCode()).isZero();
            assertThat(client.send(RawClient.fetch("widened", 1_000, 0, 0), 12).fetched())
                    .extracting(PartitionData::errorCode)
                    .containsOnly(Errors.NONE.code());
        }
    }

    @Test
    void pipelinedBatchesReachARecreatedTopicInTheirOrder() throws Exception {
        Clients.create(admin, "replaced", 2);
        try (RawClient client = new RawClient(broker.bootstrap())) {
            for (int round = 0; round < 5; round++) {
                for (int i = 0; i < 300; i++) {
                    produce(client, "replaced", i % 2, i);
                }
                for (int i = 0; i < 300; i++) {
                    assertThat(client.produced().baseOffset()).isEqualTo(i / 2);
                }
                recreate("replaced", 2 + round);
            }
        }
    }

    @Test
    void theIdSurvivesAWideningAndChangesWithARecreation() throws Exception {
        Uuid created = admin.createTopics(List.of(new NewTopic("identified", 1, (short) 1)))
                .topicId("identified")
                .get();
        admin.createPartitions(Map.of("identified", NewPartitions.increaseTo(2)))
                .all()
                .get();

        assertThat(Clients.idOf(admin, "identified")).isEqualTo(created);
        assertThat(List.of(Uuid.ZERO_UUID, created, recreate("identified", 2), recreate("identified", 1)))
                .doesNotHaveDuplicates();
    }

    @Test
    void theIdOfADeletedTopicDoesNotReachItsSuccessor() throws Exception {
        Clients.create(admin, "succeeded", 1);
        Uuid old = Clients.idOf(admin, "succeeded");
        try (RawClient client = new RawClient(broker.bootstrap())) {
            produce(client, "succeeded", 0, 0).produced();
            assertThat(client.send(fetchById(old), 18).fetched().get(0).highWatermark())
                    .isEqualTo(1);
            Uuid current = recreate("succeeded", 1);

            assertThat(client.send(fetchById(current).setMaxWaitMs(0), 18)
                            .fetched()
                            .get(0)
                            .highWatermark())
                    .isZero();
            assertThat(client.send(fetchById(old), 18).fetched().get(0).errorCode())
                    .isEqualTo(Errors.UNKNOWN_TOPIC_ID.code());
            assertThatThrownBy(admin.deleteTopics(TopicCollection.ofTopicIds(List.of(old)))
                            .all()::get)
                    .hasCauseInstanceOf(UnknownTopicIdException.class);
            assertThatThrownBy(admin.describeTopics(TopicCollection.ofTopicIds(List.of(old)))
                            .allTopicIds()::get)
                    .hasCauseInstanceOf(UnknownTopicIdException.class);
            assertThat(admin.describeTopics(TopicCollection.ofTopicIds(List.of(current)))
                            .allTopicIds()
                            .get()
                            .values())
                    .extracting(TopicDescription::name)
                    .containsExactly("succeeded");
            admin.deleteTopics(TopicCollection.ofTopicIds(List.of(current)))
                    .all()
                    .get();
            assertThat(admin.listTopics().names().get()).doesNotContain("succeeded");
        }
    }

    @Test
    void anEpochOfADeletedTopicReportsNoTruncation() throws Exception {
        Clients.create(admin, "epochs", 1);
        try (RawClient client = new RawClient(broker.bootstrap())) {
            produce(client, "epochs", 0, 0).produced();
            int old = client.leaderEpoch("epochs");
            MemoryRecords records = (MemoryRecords) client.send(RawClient.fetch("epochs", 1_000, 0), 12)
                    .fetched()
                    .get(0)
                    .records();
            assertThat(records.batches())
                    .extracting(RecordBatch::partitionLeaderEpoch)
                    .containsExactly(old);
            assertThat(records.batches()).allMatch(RecordBatch::isValid);
            assertThat(client.endOfEpoch("epochs", old)).isEqualTo(1);

            recreate("epochs", 3);

            assertThat(client.leaderEpoch("epochs")).isGreaterThan(old);
            assertThat(client.endOfEpoch("epochs", old)).isEqualTo(Long.MAX_VALUE);
            assertThat(client.endOfEpoch("epochs", client.leaderEpoch("epochs")))
                    .isZero();
        }
    }

    @Test
    void aRestartedStaticLeaderGetsAddedPartitions() throws Exception {
        Clients.create(admin, "static", 1);
        String[] options = {
            "group.id=static", "group.instance.id=pod", "metadata.max.age.ms=50", "heartbeat.interval.ms=50"
        };
        PollingMember first = new PollingMember(broker.consumer(options), "static", value -> {});
        PollingMember.awaitBalance(1, first);
        first.stop();
        PollingMember restarted = new PollingMember(broker.consumer(options), "static", value -> {});
        PollingMember.awaitBalance(1, restarted);

        admin.createPartitions(Map.of("static", NewPartitions.increaseTo(2)))
                .all()
                .get();

        PollingMember.awaitBalance(2, restarted);
        restarted.stop();
        assertThat(admin.describeConsumerGroups(List.of("static")).all().get().values())
                .flatExtracting(group -> group.members())
                .singleElement()
                .matches(member -> member.assignment().topicPartitions().size() == 2);
    }

    @Test
    void aStreamHasUpTo256Partitions() throws Exception {
        Clients.create(admin, "wide", 60);
        admin.createPartitions(Map.of("wide", NewPartitions.increaseTo(256)))
                .all()
                .get();
        try (var producer = broker.producer("linger.ms=60000");
                var consumer = broker.consumer()) {
            IntStream.range(0, 256).forEach(i -> {
                var unused = producer.send(new ProducerRecord<>("wide", i, null, new byte[1]));
            });
            producer.flush();

            assertThat(Clients.read(consumer, "wide", 256))
                    .extracting(ConsumerRecord::partition)
                    .doesNotHaveDuplicates();
        }
        assertThatThrownBy(admin.createPartitions(Map.of("wide", NewPartitions.increaseTo(257)))
                        .all()::get)
                .hasCauseInstanceOf(InvalidPartitionsException.class);
        admin.deleteTopics(List.of("wide")).all().get();
    }

    @Test
    void aTransactionalProducerContinuesInOrderOnARecreatedTopic() throws Exception {
        Clients.create(admin, "again", 2);
        admin.createPartitions(Map.of("again", NewPartitions.increaseTo(8)))
                .all()
                .get();
        try (var producer = broker.producer("transactional.id=again", "batch.size=0");
                var consumer = broker.consumer()) {
            producer.initTransactions();
            transact(producer, "again");

            recreate("again", 8);
            transact(producer, "again");

            assertThat(Clients.read(consumer, "again", 80))
                    .hasSize(80)
                    .allMatch(each -> each.value()[0] == each.offset());
        }
    }

    /** Commits the values 0 to 9 on each of eight partitions. */
    private static void transact(KafkaProducer<byte[], byte[]> producer, String topic) {
        producer.beginTransaction();
        for (int i = 0; i < 80; i++) {
            var unused = producer.send(new ProducerRecord<>(topic, i % 8, null, new byte[] {(byte) (i / 8)}));
        }
        producer.commitTransaction();
    }
}
