package io.corduroy.kafka;

import static io.corduroy.kafka.Clients.utf8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.protocol.AdminVerb;
import jakarta.jms.Connection;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListTransactionsOptions;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.InvalidProducerEpochException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class TransactionTest extends SharedBroker {
    private static final String COMMITTED = "isolation.level=read_committed";

    private static KafkaProducer<byte[], byte[]> producer(String id) {
        KafkaProducer<byte[], byte[]> producer = broker.producer("transactional.id=" + id, "linger.ms=0");
        producer.initTransactions();
        return producer;
    }

    private static void begin(KafkaProducer<byte[], byte[]> producer, String topic, String text) throws Exception {
        producer.beginTransaction();
        send(producer, topic, 0, text);
    }

    private static void send(KafkaProducer<byte[], byte[]> producer, String topic, int partition, String text)
            throws Exception {
        producer.send(new ProducerRecord<>(topic, partition, null, utf8(text))).get();
    }

    /** Reads all partitions up to their ends for the isolation level. */
    private static List<String> readToEnd(String topic, String... options) {
        try (var consumer = broker.consumer(options)) {
            Clients.read(consumer, topic, 0);
            Map<TopicPartition, Long> ends = consumer.endOffsets(consumer.assignment());
            List<String> texts = new ArrayList<>();
            while (ends.entrySet().stream().anyMatch(end -> consumer.position(end.getKey()) < end.getValue())) {
                consumer.poll(Duration.ofMillis(20)).forEach(record -> texts.add(Clients.text(record.value())));
            }
            return texts;
        }
    }

    private static long endOffset(TopicPartition partition, IsolationLevel level) throws Exception {
        return admin.listOffsets(Map.of(partition, OffsetSpec.latest()), new ListOffsetsOptions(level))
                .partitionResult(partition)
                .get()
                .offset();
    }

    @Test
    void aTransactionIsAtomicAcrossPartitionsAlsoIfTheTopicIsWidened() throws Exception {
        Clients.create(admin, "atomic", 3);
        try (var producer = producer("atomic")) {
            begin(producer, "atomic", "aborted");
            send(producer, "atomic", 1, "aborted");
            producer.abortTransaction();
            begin(producer, "atomic", "a");
            admin.createPartitions(Map.of("atomic", NewPartitions.increaseTo(5)))
                    .all()
                    .get();
            send(producer, "atomic", 4, "b");
            assertThat(readToEnd("atomic", COMMITTED)).isEmpty();
            assertThat(readToEnd("atomic")).containsExactlyInAnyOrder("a", "b");
            assertThat(endOffset(new TopicPartition("atomic", 0), IsolationLevel.READ_COMMITTED))
                    .isEqualTo(1);
            assertThat(endOffset(new TopicPartition("atomic", 0), IsolationLevel.READ_UNCOMMITTED))
                    .isEqualTo(2);

            producer.commitTransaction();

            assertThat(readToEnd("atomic", COMMITTED)).containsExactlyInAnyOrder("a", "b");
        }
    }

    @Test
    void aWaitingFetchEndsWithTheCommit() throws Exception {
        Clients.create(admin, "waiting", 1);
        try (var producer = producer("waiting");
                RawClient client = new RawClient(broker.bootstrap())) {
            begin(producer, "waiting", "a");
            var open = client.send(
                            RawClient.fetch("waiting", 1_000, 0)
                                    .setIsolationLevel((byte) 1)
                                    .setMaxWaitMs(0),
                            11)
                    .fetched()
                    .get(0);
            assertThat(List.of(open.lastStableOffset(), open.highWatermark())).containsExactly(0L, 1L);
            assertThat(open.records().sizeInBytes()).isZero();
            client.send(RawClient.fetch("waiting", 1_000, 0).setIsolationLevel((byte) 1), 11);

            producer.commitTransaction();

            assertThat(client.fetched().get(0).records().sizeInBytes()).isPositive();
        }
    }

    @Test
    @SuppressWarnings("removal") // only a consumer's own metadata is meant to be used
    void offsetsCommitWithTheirTransaction() throws Exception {
        Clients.create(admin, "input", 1);
        TopicPartition input = new TopicPartition("input", 0);
        try (var producer = producer("offsets");
                var consumer = broker.consumer("group.id=offsets", COMMITTED);
                RawClient client = new RawClient(broker.bootstrap())) {
            consumer.subscribe(List.of("input"));
            while (consumer.assignment().isEmpty()) {
                consumer.poll(Duration.ofMillis(20));
            }
            ConsumerGroupMetadata member = consumer.groupMetadata();
            producer.beginTransaction();
            producer.sendOffsetsToTransaction(Map.of(input, new OffsetAndMetadata(5, "m")), member);
            var stable = new OffsetFetchRequestData()
                    .setGroupId("offsets")
                    .setTopics(null)
                    .setRequireStable(true);
            assertThat(client.send(stable, 7).receive().errorCounts()).containsKey(Errors.UNSTABLE_OFFSET_COMMIT);
            producer.commitTransaction();

            producer.beginTransaction();
            producer.sendOffsetsToTransaction(Map.of(input, new OffsetAndMetadata(6)), member);
            var zombie = new ConsumerGroupMetadata(
                    "offsets", member.generationId() - 1, member.memberId(), member.groupInstanceId());
            assertThatThrownBy(() -> producer.sendOffsetsToTransaction(Map.of(input, new OffsetAndMetadata(7)), zombie))
                    .isInstanceOf(CommitFailedException.class);
            producer.abortTransaction();

            assertThat(admin.listConsumerGroupOffsets("offsets")
                            .partitionsToOffsetAndMetadata()
                            .get())
                    .containsEntry(input, new OffsetAndMetadata(5, "m"));
        }
    }

    @Test
    void aNewProducerFencesTheOldOne() throws Exception {
        Clients.create(admin, "fenced", 1);
        try (var old = producer("fenced")) {
            begin(old, "fenced", "old");
            try (var successor = producer("fenced")) {
                begin(successor, "fenced", "new");
                assertThatThrownBy(old::commitTransaction).isInstanceOf(ProducerFencedException.class);
                successor.commitTransaction();
            }
        }

        assertThat(readToEnd("fenced", COMMITTED)).containsExactly("new");
    }

    /** As Connect does with the producers of its earlier tasks. The admin client's connection is the older one. */
    @Test
    void anAdminClientFencesAProducer() throws Exception {
        Clients.create(admin, "task", 1);
        try (var producer = producer("task")) {
            begin(producer, "task", "a");

            admin.fenceProducers(List.of("task")).all().get();

            assertThatThrownBy(producer::commitTransaction).isInstanceOf(ProducerFencedException.class);
        }
    }

    @Test
    void aTransactionTimesOutAndItsProducerContinuesAfterTheAbort() throws Exception {
        Clients.create(admin, "slow", 1);
        try (var slow = broker.producer("transactional.id=slow", "transaction.timeout.ms=1500");
                var plain = broker.producer();
                var consumer = broker.consumer(COMMITTED)) {
            slow.initTransactions();
            slow.beginTransaction();
            var unused = slow.send(new ProducerRecord<>("slow", utf8("late")));
            slow.flush();
            send(plain, "slow", 0, "plain");

            assertThat(Clients.text(Clients.read(consumer, "slow", 1).get(0).value()))
                    .isEqualTo("plain");
            assertThat(admin.describeTransactions(List.of("slow"))
                            .description("slow")
                            .get()
                            .state())
                    .isIn(TransactionState.PREPARE_ABORT, TransactionState.COMPLETE_ABORT);

            assertThatThrownBy(() -> send(slow, "slow", 0, "later"))
                    .hasCauseInstanceOf(InvalidProducerEpochException.class);
            // The client reports a failed send before it notes that the abort must get a new epoch. The next one fails
            // after that.
            assertThatThrownBy(() -> send(slow, "slow", 0, "last"))
                    .hasRootCauseInstanceOf(InvalidProducerEpochException.class);
            slow.abortTransaction();
            begin(slow, "slow", "again");
        }
    }

    /** Flink finds open transactions with the admin client, and commits them from a connection of its own. */
    @Test
    void anOpenTransactionCanBeFoundAndCommittedElsewhere() throws Exception {
        Clients.create(admin, "flink", 1);
        TopicPartition partition = new TopicPartition("flink", 0);
        try (var producer = producer("flink")) {
            begin(producer, "flink", "a");
            ProducerState found = admin.describeProducers(List.of(partition))
                    .partitionResult(partition)
                    .get()
                    .activeProducers()
                    .get(0);
            assertThat(found.currentTransactionStartOffset()).hasValue(0);
            assertThat(admin.listTransactions(new ListTransactionsOptions()
                                    .filterProducerIds(List.of(found.producerId()))
                                    .filterStates(List.of(TransactionState.ONGOING)))
                            .all()
                            .get())
                    .extracting(TransactionListing::transactionalId)
                    .containsExactly("flink");
            TransactionDescription open = admin.describeTransactions(List.of("flink"))
                    .description("flink")
                    .get();
            assertThat(open.topicPartitions()).containsExactly(partition);
            assertThat(open.producerEpoch()).isZero();

            try (RawClient client = new RawClient(broker.bootstrap())) {
                assertThat(commit(client, open, "flink").receive().errorCounts())
                        .containsOnlyKeys(Errors.NONE);
                assertThat(commit(client, open, "flink").receive().errorCounts())
                        .containsOnlyKeys(Errors.NONE);
            }
            producer.commitTransaction(); // its connection is now the older one, so it reconnects
        }
        assertThat(readToEnd("flink", COMMITTED)).containsExactly("a");
    }

    /** librdkafka skips the sequences of a rejected batch. It must not retry the next one until the transaction times out. */
    @Test
    void aTransactionalBatchOfLibrdkafkaWithoutItsPredecessorIsStoredOnItsRetry() throws Exception {
        Clients.create(admin, "skipped", 1);
        Clients.create(admin, "skipped-log", 3);
        try (var producer = producer("skipped");
                RawClient client = new RawClient(broker.bootstrap()).identifyAs("librdkafka")) {
            producer.beginTransaction();
            for (int partition = 0; partition < 3; partition++) {
                send(producer, "skipped-log", partition, "joins every log partition");
            }
            long id = admin.describeTransactions(List.of("skipped"))
                    .description("skipped")
                    .get()
                    .producerId();
            List<Errors> errors = new ArrayList<>();

            for (int sequence : new int[] {1, 2, 3, 2, 3}) {
                MemoryRecords batch = MemoryRecords.withTransactionalRecords(
                        Compression.NONE, id, (short) 0, sequence, new SimpleRecord(utf8("a")));
                errors.add(Errors.forCode(
                        client.send(RawClient.produce("skipped", 0, batch).setTransactionalId("skipped"), 8)
                                .produced()
                                .errorCode()));
            }

            assertThat(errors.subList(0, 3)).containsOnly(Errors.KAFKA_STORAGE_ERROR);
            assertThat(errors.subList(3, 5)).containsOnly(Errors.NONE);
        }
    }

    private static RawClient commit(RawClient client, TransactionDescription open, String id) throws IOException {
        return client.send(
                new EndTxnRequestData()
                        .setTransactionalId(id)
                        .setProducerId(open.producerId())
                        .setProducerEpoch((short) open.producerEpoch())
                        .setCommitted(true),
                3);
    }

    @Test
    void aDelayedCommitDoesNotEndTheNextTransaction() throws Exception {
        Clients.create(admin, "delayed", 1);
        try (RawClient abandoned = new RawClient(broker.bootstrap()).identifyAs("java");
                var producer = producer("delayed")) {
            begin(producer, "delayed", "a");
            producer.commitTransaction();
            begin(producer, "delayed", "aborted");

            commit(
                    abandoned,
                    admin.describeTransactions(List.of("delayed"))
                            .description("delayed")
                            .get(),
                    "delayed");

            assertThat(abandoned.isClosedByServer()).isTrue();
            producer.abortTransaction();
        }
        assertThat(readToEnd("delayed", COMMITTED)).containsExactly("a");
    }

    @Test
    void jmsConsumersGetOnlyCommittedRecordsOnEveryRoute() throws Exception {
        String topic = "VirtualTopic.t";
        Clients.create(admin, topic, 1);
        try (Connection connection =
                        new CorduroyConnectionFactory(broker.jmsUrl() + "&routing=true").createConnection();
                var producer = producer("jms")) {
            ((AdminConnection) connection).administer(AdminVerb.QUEUE_CREATE, Map.of("name", "Consumer.A." + topic));
            connection.start();
            Session session = connection.createSession();
            List<MessageConsumer> consumers = List.of(
                    session.createConsumer(session.createTopic(topic)),
                    session.createConsumer(session.createTopic("VirtualTopic.>")),
                    session.createSharedDurableConsumer(session.createTopic(topic), "s"),
                    session.createConsumer(session.createQueue("Consumer.A." + topic)));
            begin(producer, topic, "aborted");
            producer.abortTransaction();
            begin(producer, topic, "a");
            for (MessageConsumer each : consumers) {
                assertThat(each.receiveNoWait()).isNull();
            }

            producer.commitTransaction();

            for (MessageConsumer each : consumers) {
                assertThat(each.receive().getBody(byte[].class)).isEqualTo(utf8("a"));
            }
        }
    }

    @Test
    void anOpenTransactionDoesNotLookLikeATruncation() throws Exception {
        Clients.create(admin, "validated", 1);
        try (var producer = producer("validated");
                RawClient client = new RawClient(broker.bootstrap())) {
            begin(producer, "validated", "a");

            // A read_uncommitted consumer that resumes at offset 1 would otherwise go back to 0.
            assertThat(client.endOfEpoch("validated", client.leaderEpoch("validated")))
                    .isEqualTo(1);
            producer.abortTransaction();
        }
    }
}
