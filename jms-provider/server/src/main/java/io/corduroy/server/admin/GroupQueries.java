package io.corduroy.server.admin;

import io.corduroy.client.engine.ClientEngine;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.destination.DestinationSetting;
import io.corduroy.protocol.group.GroupOffset;
import io.corduroy.protocol.group.GroupReader;
import io.corduroy.protocol.group.GroupRequest;
import io.corduroy.protocol.group.GroupRequest.Operation;
import io.corduroy.protocol.group.GroupResponse;
import io.corduroy.protocol.group.GroupView;
import io.corduroy.protocol.group.GroupWriter;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.server.operation.AdminOperation;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;

/** The requests of one administrative operation to coordinators and streams. Runs on the loop of its client. */
final class GroupQueries {
    private final ClientEngine engine;
    private final Map<String, CompletableFuture<List<QueuePartition>>> streams = new HashMap<>();

    /** A partition of a stream; {@code offset} is that of the position that was asked for. */
    record QueuePartition(GroupOffset.Key key, String topicId, long startOffset, long endOffset, long offset) {}

    /** Carries a failure through futures. */
    static final class Rejected extends RuntimeException {
        final transient Failure failure;

        Rejected(Failure failure) {
            super(failure.text());
            this.failure = failure;
        }

        Rejected(ErrorCode code, String text) {
            this(Failure.refused(code, text));
        }
    }

    private GroupQueries(ClientEngine engine) {
        this.engine = engine;
    }

    /** Runs an operation on the node's shared client. Any thread. */
    static <T> void run(
            InternalClients clients, Function<GroupQueries, CompletableFuture<T>> operation, Completion<T> completion) {
        clients.withEngine(
                (engine, done) -> {
                    var unused = operation.apply(new GroupQueries(engine)).whenComplete((result, thrown) -> {
                        if (thrown == null) {
                            done.onDone(result);
                        } else {
                            done.onFailed(failureOf(thrown));
                        }
                    });
                },
                completion);
    }

    private static Failure failureOf(Throwable thrown) {
        Throwable cause = thrown instanceof CompletionException ? thrown.getCause() : thrown;
        return cause instanceof Rejected rejected
                ? rejected.failure
                : Failure.refused(ErrorCode.INTERNAL, String.valueOf(cause));
    }

    List<Integer> partitions() {
        return engine.partitions();
    }

    int homeOf(String group) {
        return engine.partitionOfName(group);
    }

    CompletableFuture<GroupResponse> ask(GroupRequest request) {
        return ask(homeOf(request.group()), request);
    }

    private CompletableFuture<GroupResponse> ask(int partition, GroupRequest request) {
        CompletableFuture<ByteBuffer> reply = new CompletableFuture<>();
        engine.groupCall(partition, GroupWriter.encode(request), completing(reply));
        return reply.thenApply(bytes -> new GroupReader(bytes).response());
    }

    /**
     * Runs a query for each group that some partitions coordinate, and concatenates the results. Only one page of groups is
     * held at a time: unpacked, all their offsets may not fit into the heap.
     */
    <T> CompletableFuture<List<T>> eachGroup(
            List<Integer> partitions, Function<GroupView, CompletableFuture<List<T>>> query) {
        return concat(partitions, partition -> eachGroupAfter(partition, "", query, new ArrayList<>()));
    }

    private <T> CompletableFuture<List<T>> eachGroupAfter(
            int partition, String after, Function<GroupView, CompletableFuture<List<T>>> query, List<T> found) {
        return ask(partition, GroupRequest.of(Operation.LIST, after)).thenCompose(page -> {
            if (page.groups().isEmpty()) {
                return CompletableFuture.completedFuture(found);
            }
            String last = page.groups().get(page.groups().size() - 1).name();
            return concat(page.groups(), query)
                    .thenAccept(found::addAll)
                    .thenCompose(done -> eachGroupAfter(partition, last, query, found));
        });
    }

    CompletableFuture<GroupProgress> progress(GroupView group) {
        return queuePartitionsOf(group).thenApply(queuePartitions -> GroupProgress.of(group, queuePartitions));
    }

    /** The partitions of the streams that a group subscribes to or has offsets for. */
    private CompletableFuture<List<QueuePartition>> queuePartitionsOf(GroupView group) {
        return concat(
                group.topics(), topic -> streams.computeIfAbsent(topic, first -> queuePartitions(topic, "latest")));
    }

    /** The partitions of a stream; none if there is no such stream. */
    CompletableFuture<List<QueuePartition>> queuePartitions(String topic, String position) {
        if (topic.isEmpty() || topic.length() > DestinationName.MAX_NAME_LENGTH) {
            return CompletableFuture.completedFuture(List.of()); // a member can subscribe to any name
        }
        String name = AdminArgument.NAME.key();
        return admin(AdminVerb.TOPIC_LAYOUT, Map.of(name, topic)).thenCompose(layout -> {
            if (layout.isEmpty() || !"true".equals(layout.get(0).get(DestinationSetting.STREAM.key()))) {
                return CompletableFuture.completedFuture(List.of());
            }
            String id = AdminColumn.TOPIC_ID.textIn(layout.get(0));
            return admin(AdminVerb.STREAM_OFFSETS, Map.of(name, topic, AdminArgument.AT.key(), position))
                    .thenApply(rows -> rows.stream()
                            .map(row -> queuePartition(topic, id, row))
                            .toList());
        });
    }

    private static QueuePartition queuePartition(String topic, String id, Map<String, String> row) {
        return new QueuePartition(
                new GroupOffset.Key(topic, (int) AdminColumn.STREAM_PARTITION.numberIn(row)),
                id,
                AdminColumn.START_OFFSET.numberIn(row),
                AdminColumn.END_OFFSET.numberIn(row),
                AdminColumn.OFFSET.numberIn(row));
    }

    private CompletableFuture<List<Map<String, String>>> admin(AdminVerb verb, Map<String, String> arguments) {
        CompletableFuture<List<Map<String, String>>> rows = new CompletableFuture<>();
        new AdminOperation(engine, completing(rows)).execute(new AdminRequest(verb, arguments));
        return rows;
    }

    private static <T> Completion<T> completing(CompletableFuture<T> future) {
        return Completion.of(future::complete, failure -> future.completeExceptionally(new Rejected(failure)));
    }

    /** Runs a query for one item after another, and concatenates the results. */
    static <I, T> CompletableFuture<List<T>> concat(
            Collection<I> items, Function<I, CompletableFuture<List<T>>> query) {
        List<T> all = new ArrayList<>();
        CompletableFuture<?> chain = CompletableFuture.completedFuture(all);
        for (I item : items) {
            chain = chain.thenCompose(done -> query.apply(item)).thenAccept(all::addAll);
        }
        return chain.thenApply(done -> all);
    }
}
