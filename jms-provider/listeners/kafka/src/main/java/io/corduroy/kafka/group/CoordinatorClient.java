package io.corduroy.kafka.group;

import io.corduroy.kafka.api.BrokerList;
import io.corduroy.kafka.api.Call;
import io.corduroy.kafka.api.Futures;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.group.GroupError;
import io.corduroy.protocol.group.GroupReader;
import io.corduroy.protocol.group.GroupRequest;
import io.corduroy.protocol.group.GroupResponse;
import io.corduroy.protocol.group.GroupWriter;
import io.corduroy.protocol.transaction.TransactionRequest;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.server.listener.RequestFailure;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FindCoordinatorRequest;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;

/** Finds coordinators, and calls those of groups. */
public final class CoordinatorClient {
    private static final int MAX_ITEMS = 10_000;

    private CoordinatorClient() {}

    static FindCoordinatorResponseData find(BrokerList brokers, Call call, FindCoordinatorRequestData request) {
        boolean ofTransaction = request.keyType() == CoordinatorType.TRANSACTION.id();
        if (!ofTransaction && request.keyType() != CoordinatorType.GROUP.id()) {
            return notFound(Errors.UNSUPPORTED_VERSION, "Corduroy has coordinators for groups and transactions only");
        }

        int home = ofTransaction
                ? call.session().image().partitionOf(TransactionRequest.placementName(request.key()))
                : homeOf(call, request.key());
        return brokers.leaderOf(call.session().image(), home)
                .map(broker -> new FindCoordinatorResponseData()
                        .setNodeId(broker.id())
                        .setHost(broker.host())
                        .setPort(broker.port()))
                .orElseGet(() -> notFound(
                        Errors.COORDINATOR_NOT_AVAILABLE,
                        "partition " + home + " has no leader with a Kafka listener"));
    }

    /** From version 4, a request has several keys. */
    static CompletableFuture<FindCoordinatorResponseData> findAll(
            BrokerList brokers, Call call, FindCoordinatorRequestData request) {
        if (call.version() < FindCoordinatorRequest.MIN_BATCHED_VERSION) {
            return CompletableFuture.completedFuture(find(brokers, call, request));
        }
        return each(call, request.coordinatorKeys(), key -> {
                    FindCoordinatorResponseData found = find(
                            brokers,
                            call,
                            new FindCoordinatorRequestData()
                                    .setKeyType(request.keyType())
                                    .setKey(key));
                    return CompletableFuture.completedFuture(new FindCoordinatorResponseData.Coordinator()
                            .setKey(key)
                            .setNodeId(found.nodeId())
                            .setHost(found.host())
                            .setPort(found.port())
                            .setErrorCode(found.errorCode())
                            .setErrorMessage(found.errorMessage()));
                })
                .thenApply(new FindCoordinatorResponseData()::setCoordinators);
    }

    private static FindCoordinatorResponseData notFound(Errors error, String text) {
        return new FindCoordinatorResponseData()
                .setErrorCode(error.code())
                .setErrorMessage(text)
                .setNodeId(-1)
                .setPort(-1);
    }

    private static int homeOf(Call call, String group) {
        return call.session().image().partitionOf(GroupRequest.placementName(group));
    }

    static CompletableFuture<GroupResponse> ask(Call call, GroupRequest request) {
        return ask(call, homeOf(call, request.group()), request);
    }

    /** Copies the request's buffers before it returns. */
    static CompletableFuture<GroupResponse> ask(Call call, int partition, GroupRequest request) {
        return call.session()
                .request(partition, id -> new ClientFrame.GroupCall(partition, id, GroupWriter.encode(request)))
                .thenApply(CoordinatorClient::responseOf);
    }

    private static GroupResponse responseOf(ServerFrame frame) {
        if (!(frame instanceof ServerFrame.Failed failed)) {
            return new GroupReader(((ServerFrame.GroupReply) frame).response().slice()).response();
        }
        if (failed.code().passes()) {
            return GroupResponse.of(GroupError.NOT_COORDINATOR);
        }
        if (failed.code() == ErrorCode.RESOURCE_EXHAUSTED) {
            return GroupResponse.of(GroupError.COORDINATOR_NOT_AVAILABLE);
        }
        throw new RequestFailure(failed.code(), failed.text());
    }

    static Errors errorOf(GroupResponse response) {
        return Errors.valueOf(response.error().name());
    }

    /** Starts an action for each group, member or topic of a request. */
    public static <I, T> CompletableFuture<List<T>> each(
            Call call, Collection<I> items, Function<I, CompletableFuture<T>> action) {
        if (items.size() > MAX_ITEMS) {
            throw new InvalidRequestException(
                    "the request has " + items.size() + " groups, members or topics; the limit is " + MAX_ITEMS);
        }
        return Futures.throttled(call, items, action);
    }
}
