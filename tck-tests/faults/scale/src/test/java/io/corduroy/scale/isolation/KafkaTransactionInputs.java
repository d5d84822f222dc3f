package io.corduroy.scale.isolation;

import static io.corduroy.scale.isolation.KafkaInputs.LONGEST_NAME;
import static io.corduroy.scale.isolation.KafkaInputs.MAX_ENTRIES;
import static io.corduroy.scale.isolation.KafkaInputs.MAX_KEYED_ENTRIES;
import static io.corduroy.scale.isolation.KafkaInputs.ask;
import static io.corduroy.scale.isolation.KafkaInputs.input;
import static io.corduroy.scale.isolation.KafkaInputs.list;
import static io.corduroy.scale.isolation.Target.size;

import io.corduroy.kafka.api.KeyedLists;
import io.corduroy.scale.isolation.KafkaPeer.Request;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.DescribeProducersRequestData.TopicRequest;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/** The Kafka APIs of transactions. */
final class KafkaTransactionInputs {
    private static final int PARTITIONS = 64;

    private KafkaTransactionInputs() {}

    static List<CostlyInput> all() {
        return List.of(
                input(
                        "AddPartitionsToTxn DescribeProducers",
                        "the most partitions",
                        KafkaTransactionInputs::partitions),
                input("AddOffsetsToTxn TxnOffsetCommit", "the most offsets", KafkaTransactionInputs::offsets),
                input("EndTxn", "the abort of a large transaction", KafkaTransactionInputs::largeAbort),
                input("ListTransactions DescribeTransactions", "the most IDs", KafkaTransactionInputs::ids));
    }

    /** Returns the producer ID; each transactional ID is new, so the epoch is 0. */
    private static long init(KafkaPeer peer, String id) throws IOException {
        return ((InitProducerIdResponseData)
                        peer.call(Request.of(initRequest(id), 4)).orElseThrow().data())
                .producerId();
    }

    private static InitProducerIdRequestData initRequest(String id) {
        return new InitProducerIdRequestData().setTransactionalId(id).setTransactionTimeoutMs(600_000);
    }

    private static AddPartitionsToTxnRequestData add(String id, long producer, List<String> topics, int partitions) {
        AddPartitionsToTxnRequestData request = new AddPartitionsToTxnRequestData()
                .setV3AndBelowTransactionalId(id)
                .setV3AndBelowProducerId(producer);
        KeyedLists.fill(
                request.v3AndBelowTopics(),
                topics.stream()
                        .map(name ->
                                new AddPartitionsToTxnTopic().setName(name).setPartitions(list(partitions, i -> i)))
                        .toList(),
                AddPartitionsToTxnTopic::name,
                AddPartitionsToTxnTopic::setName);
        return request;
    }

    private static Tally end(KafkaPeer peer, String id, long producer, boolean commit) throws IOException {
        return peer.ask(
                        new EndTxnRequestData()
                                .setTransactionalId(id)
                                .setProducerId(producer)
                                .setCommitted(commit),
                        3)
                .is("NONE");
    }

    private static String partitions(Target target) throws Exception {
        String topic = KafkaInputs.create(target, "added", PARTITIONS);
        List<String> repeated = Collections.nCopies(size(10, MAX_ENTRIES / (PARTITIONS + 1)), topic);
        try (KafkaPeer peer = new KafkaPeer(target.kafkaAddress())) {
            long producer = init(peer, "partitions");
            peer.ask(add("partitions", producer, list(size(200, MAX_KEYED_ENTRIES), KafkaInputs::colliding), 6), 3)
                    .is("UNKNOWN_TOPIC_OR_PARTITION");
            peer.ask(add("partitions", producer, repeated, PARTITIONS), 3).is("NONE");
            end(peer, "partitions", producer, false);
        }
        DescribeProducersRequestData describe = new DescribeProducersRequestData();
        KeyedLists.fill(
                describe.topics(),
                repeated.stream()
                        .map(name -> new TopicRequest().setName(name).setPartitionIndexes(list(PARTITIONS, i -> i)))
                        .toList(),
                TopicRequest::name,
                TopicRequest::setName);
        return ask(target, describe, 0).is("NONE").toString();
    }

    private static String offsets(Target target) throws Exception {
        String topic = KafkaInputs.create(target, "pending", PARTITIONS);
        List<TxnOffsetCommitRequestPartition> offsets = list(
                size(1_000, MAX_ENTRIES - 1),
                i -> new TxnOffsetCommitRequestPartition()
                        .setPartitionIndex(i % PARTITIONS)
                        .setCommittedMetadata("m".repeat(100)));
        try (KafkaPeer peer = new KafkaPeer(target.kafkaAddress())) {
            long producer = init(peer, "offsets");
            AddOffsetsToTxnRequestData add = new AddOffsetsToTxnRequestData()
                    .setTransactionalId("offsets")
                    .setProducerId(producer);
            peer.ask(add.setGroupId(LONGEST_NAME), 3).is("NONE");
            peer.ask(add.setGroupId("pending"), 3).is("NONE");
            TxnOffsetCommitRequestData commit = new TxnOffsetCommitRequestData()
                    .setTransactionalId("offsets")
                    .setProducerId(producer)
                    .setGroupId("pending")
                    .setTopics(List.of(
                            new TxnOffsetCommitRequestTopic().setName(topic).setPartitions(offsets)));
            peer.ask(commit, 3).is("NONE");
            return end(peer, "offsets", producer, false).toString();
        }
    }

    private static String largeAbort(Target target) throws Exception {
        String topic = KafkaInputs.create(target, "aborted", 1);
        SimpleRecord[] records = Collections.nCopies(10_000, new SimpleRecord(System.currentTimeMillis(), new byte[1]))
                .toArray(SimpleRecord[]::new);
        try (KafkaPeer peer = new KafkaPeer(target.kafkaAddress())) {
            long producer = init(peer, "large");
            peer.ask(add("large", producer, List.of(topic), 1), 3).is("NONE");
            for (int i = 0; i < size(2, 200); i++) {
                MemoryRecords batch = MemoryRecords.withTransactionalRecords(
                        Compression.NONE, producer, (short) 0, i * records.length, records);
                peer.ask(KafkaInputs.produce(topic, 1, batch).setTransactionalId("large"), 8)
                        .is("NONE");
            }
            return end(peer, "large", producer, false).toString();
        }
    }

    private static String ids(Target target) throws Exception {
        List<String> ids = list(size(50, 2_000), KafkaInputs::colliding);
        try (KafkaPeer peer = new KafkaPeer(target.kafkaAddress())) {
            peer.ask(initRequest(LONGEST_NAME), 4).is("INVALID_REQUEST");
            for (String id : ids) {
                peer.ask(initRequest(id), 4).isAmong("NONE", "COORDINATOR_NOT_AVAILABLE");
            }
        }
        ask(target, new ListTransactionsRequestData(), 1).is("NONE");
        ask(target, new ListTransactionsRequestData().setStateFilters(list(MAX_ENTRIES, KafkaInputs::colliding)), 1)
                .is("NONE");
        return ask(
                        target,
                        new DescribeTransactionsRequestData()
                                .setTransactionalIds(list(size(1_000, MAX_ENTRIES), KafkaInputs::colliding)),
                        0)
                .isAmong("NONE", "TRANSACTIONAL_ID_NOT_FOUND")
                .toString();
    }
}
