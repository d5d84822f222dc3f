package io.corduroy.kafka.topic;

import io.corduroy.kafka.api.Call;
import io.corduroy.kafka.api.KafkaErrors;
import io.corduroy.protocol.destination.MetadataImage;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.server.listener.RequestFailure;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;

/**
 * The names for the topic IDs of one request. A name may have passed to another topic since, so its caller compares the ID
 * again, as {@link #find} does.
 */
public final class TopicIds {

    private final Call call;
    private final Map<Uuid, String> names = new HashMap<>();
    private final Set<Uuid> missing = new HashSet<>();
    private final Set<Long> unreachableHomes = new HashSet<>();

    private TopicIds(Call call) {
        this.call = call;
    }

    /** Lists the homes of the IDs that this node has not seen. Never fails. */
    public static CompletableFuture<TopicIds> resolve(Call call, Collection<Uuid> ids) {
        TopicIds resolved = new TopicIds(call);
        KnownNames known = KnownNames.of(call);
        Set<Long> homes = new HashSet<>();
        for (Uuid id : ids) {
            known.nameOf(id).ifPresentOrElse(name -> resolved.names.put(id, name), () -> {
                resolved.missing.add(id);
                homes.add(id.getMostSignificantBits());
            });
        }
        return homes.isEmpty() ? CompletableFuture.completedFuture(resolved) : resolved.list(homes);
    }

    private CompletableFuture<TopicIds> list(Set<Long> homes) {
        List<Integer> logs = call.session().image().partitions().stream()
                .filter(log -> homes.contains(Topic.highBitsOf(log.logId())))
                .map(MetadataImage.PartitionInfo::partition)
                .toList();
        return TopicList.of(call, logs).handle((list, failure) -> {
            if (failure == null) {
                list.topics().stream()
                        .filter(topic -> missing.contains(topic.uuid()))
                        .forEach(topic -> names.put(topic.uuid(), topic.name()));
            }
            for (int log : failure == null ? list.offlineHomes() : logs) {
                unreachableHomes.add(
                        Topic.highBitsOf(LayoutQueries.infoOf(call, log).logId()));
            }
            return this;
        });
    }

    /** Empty if there is no such topic, or its home is offline. */
    public Optional<String> nameOf(Uuid id) {
        return Optional.ofNullable(names.get(id));
    }

    /** The topic with an ID; fails as {@link TopicResolver#find} does, or with {@code UNKNOWN_TOPIC_ID}. */
    public CompletableFuture<Topic> find(Uuid id) {
        String name = names.get(id);
        if (name == null) {
            return CompletableFuture.failedFuture(
                    unreachableHomes.contains(id.getMostSignificantBits())
                            ? new RequestFailure(ErrorCode.NOT_LEADER, "the topic's log partition has no leader")
                            : unknown(id));
        }
        return TopicResolver.find(call, name)
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(
                        KafkaErrors.is(failure, ErrorCode.DESTINATION_UNKNOWN)
                                        || KafkaErrors.is(failure, ErrorCode.DESTINATION_CONFLICT)
                                ? unknown(id)
                                : failure))
                .thenApply(topic -> {
                    if (!topic.uuid().equals(id)) {
                        throw unknown(id);
                    }
                    return topic;
                });
    }

    private static RuntimeException unknown(Uuid id) {
        return Errors.UNKNOWN_TOPIC_ID.exception("there is no topic with the ID " + id);
    }
}
