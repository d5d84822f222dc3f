package io.corduroy.kafka.transaction;

import io.corduroy.kafka.api.Call;
import io.corduroy.kafka.api.Futures;
import io.corduroy.protocol.transaction.TransactionRequest;
import io.corduroy.protocol.transaction.TransactionState;
import io.corduroy.protocol.transaction.TransactionView;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.ListTransactionsResponseData;
import org.apache.kafka.common.protocol.Errors;

/** ListTransactions: the transactional IDs of the log partitions that this node leads. */
final class ListTransactionsHandler {
    /** Kafka has these states too. They never occur here. */
    private static final Set<String> OTHER_STATES = Set.of("PrepareEpochFence", "Dead");

    private ListTransactionsHandler() {}

    static String labelOf(TransactionState state) {
        return switch (state) {
            case EMPTY -> "Empty";
            case ONGOING -> "Ongoing";
            case PREPARE_COMMIT -> "PrepareCommit";
            case PREPARE_ABORT -> "PrepareAbort";
            case COMPLETE_COMMIT -> "CompleteCommit";
            case COMPLETE_ABORT -> "CompleteAbort";
        };
    }

    static CompletableFuture<ListTransactionsResponseData> list(
            Call call, ListTransactionsRequestData request, long nowMs) {
        Set<String> states = new TreeSet<>(request.stateFilters());
        Set<Long> producers = new TreeSet<>(request.producerIdFilters());
        Predicate<TransactionView> wanted = view -> (states.isEmpty() || states.contains(labelOf(view.state())))
                && (producers.isEmpty() || producers.contains(view.producer().id()))
                && (request.durationFilter() < 0 || nowMs - view.startedMs() > request.durationFilter());
        Set<String> unknown = new TreeSet<>(states);
        unknown.removeAll(OTHER_STATES);
        Arrays.stream(TransactionState.values())
                .map(ListTransactionsHandler::labelOf)
                .forEach(unknown::remove);
        ListTransactionsResponseData response =
                new ListTransactionsResponseData().setUnknownStateFilters(List.copyOf(unknown));
        List<Integer> led = IntStream.rangeClosed(1, call.session().image().hashModulus())
                .filter(call.session()::leads)
                .boxed()
                .toList();
        return Futures.throttled(call, 1, led, log -> listAfter(call, log, "", wanted, response))
                .thenApply(all -> response);
    }

    private static CompletableFuture<ListTransactionsResponseData> listAfter(
            Call call,
            int log,
            String after,
            Predicate<TransactionView> wanted,
            ListTransactionsResponseData response) {
        return TransactionCalls.ask(call, log, new TransactionRequest.ListIds(after))
                .thenCompose(page -> {
                    if (!page.succeeded()) {
                        throw Errors.COORDINATOR_LOAD_IN_PROGRESS.exception();
                    }
                    page.ids().stream()
                            .filter(wanted)
                            .forEach(view -> response.transactionStates()
                                    .add(new ListTransactionsResponseData.TransactionState()
                                            .setTransactionalId(view.transactionalId())
                                            .setProducerId(view.producer().id())
                                            .setTransactionState(labelOf(view.state()))));
                    return page.ids().isEmpty()
                            ? CompletableFuture.completedFuture(response)
                            : listAfter(
                                    call,
                                    log,
                                    page.ids().get(page.ids().size() - 1).transactionalId(),
                                    wanted,
                                    response);
                });
    }
}
