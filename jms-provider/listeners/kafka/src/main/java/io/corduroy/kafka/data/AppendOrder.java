package io.corduroy.kafka.data;

import io.corduroy.kafka.api.Call;
import io.corduroy.kafka.api.Futures;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Submits the batches of one connection in the order of their arrival, although each may have to wait for its stream
 * partition to open. A batch that meets a deleted stream partition goes to the topic that has taken the name, and no
 * later batch overtakes it.
 */
final class AppendOrder {

    /** A batch that is in progress, or whose predecessors on its partition are. */
    private record Sent(CompletableFuture<PartitionAddress> opening, CompletableFuture<?> done) {}

    private final Map<String, Sent> latestByPartition = new HashMap<>();
    private CompletableFuture<?> submitted = Futures.done();

    private AppendOrder() {}

    static AppendOrder of(Call call) {
        return call.connection().get(AppendOrder.class, AppendOrder::new);
    }

    /** Calls {@code submit} when it is the batch's turn, and completes with its response. */
    @SuppressWarnings({"FutureReturnValueIgnored", "ReferenceEquality"}) // the outer future is the submission
    <T> CompletableFuture<T> add(
            Call call, String topic, int partition, Function<PartitionAddress, CompletableFuture<T>> submit) {
        String key = partition + " " + topic;
        Sent previous = latestByPartition.get(key);
        CompletableFuture<?> earlier = previous == null ? Futures.done() : previous.done();
        CompletableFuture<PartitionAddress> opening = OpenStreamPartitions.open(call, topic, partition);
        boolean sameQueuePartition = previous == null || previous.opening() == opening;
        Function<Throwable, CompletableFuture<T>> repeat = failure -> OpenStreamPartitions.isDeleted(failure)
                ? repeat(earlier, OpenStreamPartitions.reopen(call, topic, partition, opening), submit)
                : CompletableFuture.failedFuture(failure);
        CompletableFuture<CompletableFuture<T>> submission = CompletableFuture.allOf(
                        submitted, opening, sameQueuePartition ? Futures.done() : earlier)
                .handle((ready, failure) -> opening.thenCompose(
                        queuePartition -> submit.apply(queuePartition).exceptionallyCompose(repeat)));
        submitted = submission;
        CompletableFuture<T> response = submission.thenCompose(Function.identity());
        Sent sent = new Sent(opening, CompletableFuture.allOf(earlier, response).exceptionally(failure -> null));
        latestByPartition.put(key, sent);
        sent.done().thenRun(() -> latestByPartition.remove(key, sent));
        return response;
    }

    private static <T> CompletableFuture<T> repeat(
            CompletableFuture<?> earlier,
            CompletableFuture<PartitionAddress> reopening,
            Function<PartitionAddress, CompletableFuture<T>> submit) {
        return earlier.thenCompose(done -> reopening).thenCompose(submit);
    }
}
