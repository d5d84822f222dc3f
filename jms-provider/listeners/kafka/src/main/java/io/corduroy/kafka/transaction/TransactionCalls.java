package io.corduroy.kafka.transaction;

import io.corduroy.kafka.api.Acceptance;
import io.corduroy.kafka.api.Call;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.group.GroupRequest;
import io.corduroy.protocol.transaction.Caller;
import io.corduroy.protocol.transaction.TransactionCodec;
import io.corduroy.protocol.transaction.TransactionError;
import io.corduroy.protocol.transaction.TransactionRequest;
import io.corduroy.protocol.transaction.TransactionResponse;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.server.listener.RequestFailure;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.Errors;

/** Sends transaction requests to the log partitions that this node leads. */
final class TransactionCalls {
    private TransactionCalls() {}

    static Caller caller(Call call, String transactionalId, long producerId, short epoch) {
        Acceptance arrival = Acceptance.of(call);
        return new Caller(transactionalId, producerId, epoch, arrival.number(), arrival.timeMs());
    }

    static int logOfGroup(Call call, String group) {
        return call.session().image().partitionOf(GroupRequest.placementName(group));
    }

    static CompletableFuture<TransactionResponse> askCoordinator(
            Call call, String transactionalId, TransactionRequest request) {
        return ask(
                call, call.session().image().partitionOf(TransactionRequest.placementName(transactionalId)), request);
    }

    /** Closes the connection if the broker finds it outdated. Clients then repeat the request on a new one. */
    static CompletableFuture<TransactionResponse> ask(Call call, int partition, TransactionRequest request) {
        return call.session()
                .request(
                        partition,
                        id -> new ClientFrame.TransactionCall(partition, id, TransactionCodec.encode(request)))
                .thenApply(frame -> {
                    TransactionResponse response = responseOf(frame);
                    if (response.error() == TransactionError.STALE_CONNECTION) {
                        call.session().close("its producer has a newer connection, or the coordinator has changed");
                    }
                    return response;
                });
    }

    private static TransactionResponse responseOf(ServerFrame frame) {
        if (!(frame instanceof ServerFrame.Failed failed)) {
            return TransactionCodec.response(
                    ((ServerFrame.TransactionReply) frame).response().slice());
        }
        if (failed.code().passes()) {
            return TransactionResponse.of(TransactionError.NOT_COORDINATOR);
        }
        if (failed.code() == ErrorCode.RESOURCE_EXHAUSTED) {
            return TransactionResponse.of(TransactionError.COORDINATOR_NOT_AVAILABLE);
        }
        throw new RequestFailure(failed.code(), failed.text());
    }

    /** @param knowsFenced whether the request's version has {@code PRODUCER_FENCED} */
    static Errors errorOf(TransactionResponse response, boolean knowsFenced) {
        return switch (response.error()) {
            case PRODUCER_FENCED -> knowsFenced ? Errors.PRODUCER_FENCED : Errors.INVALID_PRODUCER_EPOCH;
            case STALE_CONNECTION -> Errors.NOT_COORDINATOR;
            case GROUP_ERROR -> Errors.valueOf(response.groupError().name());
            default -> Errors.valueOf(response.error().name());
        };
    }
}
