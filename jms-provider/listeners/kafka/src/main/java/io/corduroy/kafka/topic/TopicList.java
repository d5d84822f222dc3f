package io.corduroy.kafka.topic;

import io.corduroy.broker.access.Permissions;
import io.corduroy.broker.access.Right;
import io.corduroy.kafka.api.Call;
import io.corduroy.kafka.api.Futures;
import io.corduroy.kafka.api.KafkaErrors;
import io.corduroy.protocol.destination.MetadataImage;
import io.corduroy.protocol.value.ErrorCode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The streams that a caller may see and Kafka can name.
 *
 * @param unavailable names of streams that are known to exist, but cannot be described because their homes are offline
 * @param offlineHomes the log partitions that could not be asked
 */
public record TopicList(List<Topic> topics, Set<String> unavailable, List<Integer> offlineHomes) {

    /** Lists all streams. */
    public static CompletableFuture<TopicList> of(Call call) {
        return of(
                call,
                IntStream.rangeClosed(1, call.session().image().hashModulus())
                        .boxed()
                        .toList());
    }

    /** Lists the streams of some homes. Fails if none of the cluster's logs is online. */
    static CompletableFuture<TopicList> of(Call call, Collection<Integer> homes) {
        TopicList list = new TopicList(new ArrayList<>(), new TreeSet<>(), new ArrayList<>());
        return Futures.throttled(call, 1, homes, home -> list.addHome(call, home))
                .thenCompose(done -> list.offlineHomes.isEmpty() ? Futures.done() : list.addOffline(call))
                .thenApply(done -> {
                    list.topics.forEach(KnownNames.of(call)::add);
                    return list;
                });
    }

    private CompletableFuture<Boolean> addHome(Call call, int home) {
        return LayoutQueries.of(call)
                .ask(call, home, Map.of())
                .thenApply(rows -> {
                    List<Topic> found = rows.stream()
                            .filter(row -> LayoutRows.isStream(row) && TopicResolver.isLegal(LayoutRows.nameIn(row)))
                            .map(row -> LayoutRows.ofHome(call.session().image(), row))
                            .toList();
                    if (call.session().permissions().has(Right.MONITOR)) {
                        KnownNames.of(call).retain(call.session().image(), home, found);
                    }
                    return topics.addAll(found);
                })
                .exceptionallyCompose(failure -> KafkaErrors.is(failure, ErrorCode.NOT_LEADER)
                        ? CompletableFuture.completedFuture(offlineHomes.add(home))
                        : CompletableFuture.failedFuture(failure));
    }

    private CompletableFuture<Void> addOffline(Call call) {
        MetadataImage image = call.session().image();
        if (image.partitions().stream().noneMatch(log -> LayoutQueries.of(call).isOnline(call, log.partition()))) {
            throw LayoutQueries.offline(offlineHomes.get(0));
        }
        return TopicResolver.heldRows(call, offlineHomes, Map.of()).thenAccept(rows -> {
            Permissions user = call.session().permissions();
            for (int home : offlineHomes) {
                KnownNames.of(call).namesOn(image, home).stream()
                        .filter(name -> user.sees(TopicResolver.destination(name)))
                        .forEach(unavailable::add);
            }
            rows.stream()
                    .filter(row -> TopicResolver.isLegal(LayoutRows.nameIn(row)))
                    .collect(Collectors.groupingBy(LayoutRows::nameIn))
                    .forEach((name, queuePartitions) -> {
                        unavailable.add(name);
                        LayoutRows.ofQueuePartitions(image, queuePartitions).ifPresent(topics::add);
                    });
            topics.forEach(topic -> unavailable.remove(topic.name()));
        });
    }
}
