package io.corduroy.kafka.transaction;

import io.corduroy.kafka.api.Call;
import io.corduroy.kafka.group.OffsetApis;
import io.corduroy.protocol.transaction.Caller;
import io.corduroy.protocol.transaction.TransactionError;
import io.corduroy.protocol.transaction.TransactionRequest;
import io.corduroy.protocol.transaction.TransactionResponse;
import io.corduroy.protocol.transaction.TransactionView;
import java.security.SecureRandom;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddOffsetsToTxnResponseData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponseTopic;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData.TxnOffsetCommitResponsePartition;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData.TxnOffsetCommitResponseTopic;
import org.apache.kafka.common.protocol.Errors;

/** InitProducerId, AddOffsetsToTxn, TxnOffsetCommit and EndTxn. */
final class ProducerApis {
    /** Of AddPartitionsToTxn, AddOffsetsToTxn and EndTxn. */
    static final int FIRST_FENCED_VERSION = 2;

    private static final int FIRST_FENCED_INIT_VERSION = 4;

    private final SecureRandom random = new SecureRandom();

    /** A random ID needs no coordinator, so an idempotent producer can start whenever its partitions are available. */
    CompletableFuture<InitProducerIdResponseData> init(Call call, InitProducerIdRequestData request) {
        String id = request.transactionalId();
        if (id == null) {
            return CompletableFuture.completedFuture(
                    new InitProducerIdResponseData().setProducerId(random.nextLong() >>> 1));
        }
        Caller caller = TransactionCalls.caller(call, id, request.producerId(), request.producerEpoch());
        return TransactionCalls.askCoordinator(
                        call, id, new TransactionRequest.Init(caller, request.transactionTimeoutMs()))
                .thenApply(response -> {
                    TransactionCalls.errorOf(response, call.version() >= FIRST_FENCED_INIT_VERSION)
                            .maybeThrow();
                    TransactionView.Producer producer = response.id().producer();
                    return new InitProducerIdResponseData()
                            .setProducerId(producer.id())
                            .setProducerEpoch((short) producer.epoch());
                });
    }

    static CompletableFuture<AddOffsetsToTxnResponseData> addOffsets(Call call, AddOffsetsToTxnRequestData request) {
        Caller caller =
                TransactionCalls.caller(call, request.transactionalId(), request.producerId(), request.producerEpoch());
        List<Integer> log = List.of(TransactionCalls.logOfGroup(call, request.groupId()));
        return TransactionCalls.askCoordinator(
                        call, caller.transactionalId(), new TransactionRequest.Add(caller, log, List.of()))
                .thenApply(response -> new AddOffsetsToTxnResponseData().setErrorCode(codeOf(call, response)));
    }

    static CompletableFuture<EndTxnResponseData> end(Call call, EndTxnRequestData request) {
        Caller caller =
                TransactionCalls.caller(call, request.transactionalId(), request.producerId(), request.producerEpoch());
        return TransactionCalls.askCoordinator(
                        call, caller.transactionalId(), new TransactionRequest.End(caller, request.committed()))
                .thenApply(response -> new EndTxnResponseData().setErrorCode(codeOf(call, response)));
    }

    private static short codeOf(Call call, TransactionResponse response) {
        return TransactionCalls.errorOf(response, call.version() >= FIRST_FENCED_VERSION)
                .code();
    }

    static CompletableFuture<TxnOffsetCommitResponseData> commitOffsets(Call call, TxnOffsetCommitRequestData request) {
        Caller caller =
                TransactionCalls.caller(call, request.transactionalId(), request.producerId(), request.producerEpoch());
        int log = TransactionCalls.logOfGroup(call, request.groupId());
        return OffsetApis.commit(
                        call,
                        plain(request),
                        valid -> TransactionCalls.ask(call, log, new TransactionRequest.CommitOffsets(caller, valid))
                                // Clients do not expect CONCURRENT_TRANSACTIONS from a group's coordinator.
                                .thenApply(response -> response.error() == TransactionError.CONCURRENT_TRANSACTIONS
                                        ? Errors.COORDINATOR_LOAD_IN_PROGRESS
                                        : TransactionCalls.errorOf(response, false)))
                .thenApply(response -> new TxnOffsetCommitResponseData()
                        .setTopics(response.topics().stream()
                                .map(ProducerApis::transactional)
                                .toList()));
    }

    private static OffsetCommitRequestData plain(TxnOffsetCommitRequestData request) {
        return new OffsetCommitRequestData()
                .setGroupId(request.groupId())
                .setGenerationIdOrMemberEpoch(request.generationIdOrMemberEpoch())
                .setMemberId(request.memberId())
                .setGroupInstanceId(request.groupInstanceId())
                .setTopics(request.topics().stream().map(ProducerApis::plain).toList());
    }

    private static OffsetCommitRequestTopic plain(TxnOffsetCommitRequestTopic topic) {
        return new OffsetCommitRequestTopic()
                .setName(topic.name())
                .setPartitions(topic.partitions().stream()
                        .map(each -> new OffsetCommitRequestPartition()
                                .setPartitionIndex(each.partitionIndex())
                                .setCommittedOffset(each.committedOffset())
                                .setCommittedLeaderEpoch(each.committedLeaderEpoch())
                                .setCommittedMetadata(each.committedMetadata()))
                        .toList());
    }

    private static TxnOffsetCommitResponseTopic transactional(OffsetCommitResponseTopic topic) {
        return new TxnOffsetCommitResponseTopic()
                .setName(topic.name())
                .setPartitions(topic.partitions().stream()
                        .map(each -> new TxnOffsetCommitResponsePartition()
                                .setPartitionIndex(each.partitionIndex())
                                .setErrorCode(each.errorCode()))
                        .toList());
    }
}
