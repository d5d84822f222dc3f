package io.corduroy.kafka.transaction;

import io.corduroy.broker.access.Right;
import io.corduroy.kafka.api.Call;
import io.corduroy.kafka.api.Futures;
import io.corduroy.kafka.api.KafkaErrors;
import io.corduroy.kafka.api.KeyedLists;
import io.corduroy.kafka.topic.Topic;
import io.corduroy.kafka.topic.TopicResolver;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.transaction.Caller;
import io.corduroy.protocol.transaction.TopicPartitions;
import io.corduroy.protocol.transaction.TransactionRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnPartitionResult;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnTopicResult;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** AddPartitionsToTxn. It adds all partitions or none; a coordinator knows them by their log partitions. */
final class AddPartitions {

    /** The partitions of a topic that a request names. The topic is null if there is an error. */
    private record Wanted(
            TopicPartitions requested, @Nullable Topic topic, Errors error) {
        Errors errorOf(int partition) {
            return topic != null && (partition < 0 || partition >= topic.partitionCount())
                    ? Errors.UNKNOWN_TOPIC_OR_PARTITION
                    : error;
        }

        boolean isValid() {
            return requested.partitions().stream().allMatch(partition -> errorOf(partition) == Errors.NONE);
        }
    }

    private AddPartitions() {}

    static CompletableFuture<AddPartitionsToTxnResponseData> handle(Call call, AddPartitionsToTxnRequestData request) {
        List<TopicPartitions> requested = request.v3AndBelowTopics().stream()
                .filter(topic -> !topic.partitions().isEmpty())
                .map(topic -> new TopicPartitions(topic.name(), List.copyOf(new TreeSet<>(topic.partitions()))))
                .toList();
        Caller caller = TransactionCalls.caller(
                call,
                request.v3AndBelowTransactionalId(),
                request.v3AndBelowProducerId(),
                request.v3AndBelowProducerEpoch());
        return Futures.throttled(call, requested, each -> lookUp(call, each)).thenCompose(wanted -> {
            if (wanted.isEmpty() || !wanted.stream().allMatch(Wanted::isValid)) {
                return CompletableFuture.completedFuture(response(call, wanted, Errors.OPERATION_NOT_ATTEMPTED));
            }
            return TransactionCalls.askCoordinator(
                            call,
                            caller.transactionalId(),
                            new TransactionRequest.Add(caller, logsOf(wanted), requested))
                    .thenApply(added -> response(
                            call,
                            wanted,
                            TransactionCalls.errorOf(added, call.version() >= ProducerApis.FIRST_FENCED_VERSION)));
        });
    }

    private static CompletableFuture<Wanted> lookUp(Call call, TopicPartitions requested) {
        return TopicResolver.find(call, requested.topic())
                .thenApply(topic -> new Wanted(requested, topic, Errors.NONE))
                .exceptionally(failure -> new Wanted(
                        requested,
                        null,
                        switch (KafkaErrors.of(failure).error()) {
                            case UNKNOWN_TOPIC_OR_PARTITION, INVALID_TOPIC_EXCEPTION ->
                                Errors.UNKNOWN_TOPIC_OR_PARTITION;
                            case TOPIC_AUTHORIZATION_FAILED -> Errors.TOPIC_AUTHORIZATION_FAILED;
                            default -> Errors.COORDINATOR_LOAD_IN_PROGRESS;
                        }));
    }

    private static List<Integer> logsOf(List<Wanted> wanted) {
        Set<Integer> logs = new TreeSet<>();
        for (Wanted each : wanted) {
            Topic topic = Objects.requireNonNull(each.topic);
            each.requested
                    .partitions()
                    .forEach(partition -> logs.add(topic.layout().partitionOf(partition)));
        }
        return List.copyOf(logs);
    }

    /** @param outcome for the partitions that have no error of their own */
    private static AddPartitionsToTxnResponseData response(Call call, List<Wanted> wanted, Errors outcome) {
        boolean someDenied =
                outcome == Errors.TOPIC_AUTHORIZATION_FAILED && !wanted.stream().allMatch(each -> maySend(call, each));
        List<AddPartitionsToTxnTopicResult> topics = new ArrayList<>();
        for (Wanted each : wanted) {
            Errors ofTopic = someDenied && maySend(call, each) ? Errors.OPERATION_NOT_ATTEMPTED : outcome;
            AddPartitionsToTxnTopicResult result = new AddPartitionsToTxnTopicResult().setName(each.requested.topic());
            List<AddPartitionsToTxnPartitionResult> entries = new ArrayList<>();
            for (int partition : each.requested.partitions()) {
                Errors own = each.errorOf(partition);
                entries.add(new AddPartitionsToTxnPartitionResult()
                        .setPartitionIndex(partition)
                        .setPartitionErrorCode((own == Errors.NONE ? ofTopic : own).code()));
            }
            KeyedLists.fillByNumber(
                    result.resultsByPartition(),
                    entries,
                    AddPartitionsToTxnPartitionResult::partitionIndex,
                    AddPartitionsToTxnPartitionResult::setPartitionIndex);
            topics.add(result);
        }
        AddPartitionsToTxnResponseData data = new AddPartitionsToTxnResponseData();
        KeyedLists.fill(
                data.resultsByTopicV3AndBelow(),
                topics,
                AddPartitionsToTxnTopicResult::name,
                AddPartitionsToTxnTopicResult::setName);
        return data;
    }

    private static boolean maySend(Call call, Wanted wanted) {
        return call.session()
                .permissions()
                .has(Right.SEND, new DestinationName(DestinationName.Kind.TOPIC, wanted.requested.topic()));
    }
}
