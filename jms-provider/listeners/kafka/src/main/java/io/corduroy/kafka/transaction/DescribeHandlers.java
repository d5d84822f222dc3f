package io.corduroy.kafka.transaction;

import io.corduroy.kafka.api.Call;
import io.corduroy.kafka.api.Futures;
import io.corduroy.kafka.api.KafkaErrors;
import io.corduroy.kafka.api.KeyedLists;
import io.corduroy.kafka.topic.Topic;
import io.corduroy.kafka.topic.TopicResolver;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.transaction.ProducerView;
import io.corduroy.protocol.transaction.TransactionError;
import io.corduroy.protocol.transaction.TransactionRequest;
import io.corduroy.protocol.transaction.TransactionState;
import io.corduroy.protocol.transaction.TransactionView;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.DescribeProducersResponseData;
import org.apache.kafka.common.message.DescribeProducersResponseData.PartitionResponse;
import org.apache.kafka.common.message.DescribeProducersResponseData.ProducerState;
import org.apache.kafka.common.message.DescribeProducersResponseData.TopicResponse;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData.TopicData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;

/** DescribeTransactions and DescribeProducers. */
final class DescribeHandlers {
    /** For the producers, or the partitions of transactions, in one response. */
    private static final int MAX_ENTRIES = 100_000;

    /** Each step can return 128 KiB or more. */
    private static final int PARALLEL = 4;

    /** Counts the entries of a response. */
    private static final class Size {
        private int entries;

        void add(int count) {
            entries += count;
            if (entries > MAX_ENTRIES) {
                throw Errors.INVALID_REQUEST.exception(
                        "the response would have more than " + MAX_ENTRIES + " entries; ask for fewer at once");
            }
        }
    }

    private DescribeHandlers() {}

    static CompletableFuture<DescribeTransactionsResponseData> transactions(
            Call call, DescribeTransactionsRequestData request) {
        Size size = new Size();
        return Futures.throttled(
                        call,
                        PARALLEL,
                        new LinkedHashSet<>(request.transactionalIds()),
                        id -> TransactionCalls.askCoordinator(call, id, new TransactionRequest.Describe(id))
                                .thenApply(response -> response.succeeded()
                                        ? described(response.id(), size)
                                        : new DescribeTransactionsResponseData.TransactionState()
                                                .setTransactionalId(id)
                                                .setErrorCode(TransactionCalls.errorOf(response, true)
                                                        .code())))
                .thenApply(new DescribeTransactionsResponseData()::setTransactionStates);
    }

    private static DescribeTransactionsResponseData.TransactionState described(TransactionView view, Size size) {
        view.topics().forEach(each -> size.add(1 + each.partitions().size()));
        DescribeTransactionsResponseData.TransactionState state =
                new DescribeTransactionsResponseData.TransactionState()
                        .setTransactionalId(view.transactionalId())
                        .setTransactionState(ListTransactionsHandler.labelOf(view.state()))
                        .setTransactionTimeoutMs(view.producer().timeoutMs())
                        .setTransactionStartTimeMs(view.state() == TransactionState.EMPTY ? -1 : view.startedMs())
                        .setProducerId(view.producer().id())
                        .setProducerEpoch((short) view.producer().epoch());
        List<TopicData> topics = view.topics().stream()
                .map(each -> new TopicData().setTopic(each.topic()).setPartitions(each.partitions()))
                .toList();
        KeyedLists.fill(state.topics(), topics, TopicData::topic, TopicData::setTopic);
        return state;
    }

    static CompletableFuture<DescribeProducersResponseData> producers(Call call, DescribeProducersRequestData request) {
        Size size = new Size();
        return Futures.throttled(call, 1, request.topics(), requested -> {
                    CompletableFuture<Topic> topic = TopicResolver.find(call, requested.name());
                    return Futures.throttled(
                                    call,
                                    PARALLEL,
                                    requested.partitionIndexes(),
                                    partition -> topic.thenCompose(found -> producers(call, found, partition))
                                            .handle((producers, failure) -> failure == null
                                                    ? described(producers, size)
                                                    : failed(KafkaErrors.of(failure)))
                                            .thenApply(result -> result.setPartitionIndex(partition)))
                            .thenApply(new TopicResponse().setName(requested.name())::setPartitions);
                })
                .thenApply(new DescribeProducersResponseData()::setTopics);
    }

    private static CompletableFuture<List<ProducerView>> producers(Call call, Topic topic, int partition) {
        if (partition < 0 || partition >= topic.partitionCount()) {
            throw Errors.UNKNOWN_TOPIC_OR_PARTITION.exception();
        }
        int log = topic.layout().partitionOf(partition);
        return call.session()
                .request(
                        log,
                        ServerFrame.DestinationOpened.class,
                        id -> new ClientFrame.OpenDestination(log, id, topic.queuePartitionName(partition), false))
                .thenCompose(opened ->
                        TransactionCalls.ask(call, log, new TransactionRequest.ListProducers(opened.destinationId())))
                .thenApply(response -> {
                    if (response.error() == TransactionError.TOPIC_AUTHORIZATION_FAILED) {
                        throw Errors.TOPIC_AUTHORIZATION_FAILED.exception();
                    } else if (!response.succeeded()) {
                        throw Errors.NOT_LEADER_OR_FOLLOWER.exception();
                    }
                    return response.producers();
                });
    }

    private static PartitionResponse described(List<ProducerView> producers, Size size) {
        size.add(producers.size());
        return new PartitionResponse()
                .setActiveProducers(producers.stream()
                        .map(each -> new ProducerState()
                                .setProducerId(each.producerId())
                                .setProducerEpoch(each.epoch())
                                .setLastSequence(each.lastSequence())
                                .setLastTimestamp(each.lastMs())
                                .setCoordinatorEpoch(-1)
                                .setCurrentTxnStartOffset(each.firstUndecidedOffset()))
                        .toList());
    }

    private static PartitionResponse failed(ApiError error) {
        return new PartitionResponse().setErrorCode(error.error().code()).setErrorMessage(error.message());
    }
}
