package io.corduroy.kafka.topic;

import io.corduroy.kafka.api.Call;
import io.corduroy.kafka.api.Futures;
import io.corduroy.kafka.api.KafkaErrors;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;

/** Runs the entries of an administrative request, each of which succeeds or fails by itself. */
final class EntryOutcomes {

    private EntryOutcomes() {}

    static <I, R> CompletableFuture<List<R>> of(
            Call call,
            Collection<I> entries,
            Function<I, CompletableFuture<Void>> action,
            BiFunction<I, ApiError, R> result) {
        return of(call, Futures.PARALLEL, entries, action, result);
    }

    static <I, R> CompletableFuture<List<R>> of(
            Call call,
            int parallel,
            Collection<I> entries,
            Function<I, CompletableFuture<Void>> action,
            BiFunction<I, ApiError, R> result) {
        return Futures.throttled(
                call,
                parallel,
                entries,
                entry -> Futures.attempt(() -> action.apply(entry))
                        .handle((done, failure) ->
                                result.apply(entry, failure == null ? ApiError.NONE : errorOf(failure))));
    }

    static ApiError errorOf(Throwable failure) {
        ApiError error = KafkaErrors.of(failure);
        return switch (error.error()) {
            case NOT_LEADER_OR_FOLLOWER -> new ApiError(Errors.REQUEST_TIMED_OUT, error.message());
            case KAFKA_STORAGE_ERROR -> new ApiError(Errors.POLICY_VIOLATION, error.message());
            default -> error;
        };
    }
}
