package io.corduroy.kafka.group;

import io.corduroy.kafka.api.Call;
import io.corduroy.kafka.api.KafkaErrors;
import io.corduroy.kafka.topic.Topic;
import io.corduroy.kafka.topic.TopicList;
import io.corduroy.kafka.topic.TopicResolver;
import io.corduroy.protocol.group.ConsumerHeartbeat.TopicSize;
import io.corduroy.protocol.group.MemberSubscription;
import io.corduroy.protocol.value.ErrorCode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Looks up a subscription's topics for the coordinator. A topic that cannot be reached must not pass for a deleted one. */
final class SubscribedTopics {
    private SubscribedTopics() {}

    static CompletableFuture<List<TopicSize>> lookUp(Call call, MemberSubscription subscription) {
        return CoordinatorClient.each(call, subscription.names(), name -> named(call, name))
                .thenCompose(named -> subscription.pattern().isEmpty()
                        ? CompletableFuture.completedFuture(named)
                        : matching(call, subscription)
                                .thenApply(matched -> Stream.concat(matched.stream(), named.stream())
                                        .toList()));
    }

    private static CompletableFuture<TopicSize> named(Call call, String name) {
        return TopicResolver.find(call, name)
                .thenApply(SubscribedTopics::sizeOf)
                .exceptionally(failure -> KafkaErrors.is(failure, ErrorCode.DESTINATION_UNKNOWN)
                                || KafkaErrors.is(failure, ErrorCode.DESTINATION_CONFLICT)
                        ? TopicSize.missing(name)
                        : TopicSize.unknown(name));
    }

    private static CompletableFuture<List<TopicSize>> matching(Call call, MemberSubscription subscription) {
        NamePattern pattern = new NamePattern(subscription.pattern());
        Map<String, TopicSize> candidates = new HashMap<>();
        return TopicList.of(call)
                .handle((list, failure) -> {
                    if (failure != null || !list.offlineHomes().isEmpty()) {
                        subscription.matched().forEach(name -> candidates.put(name, TopicSize.unknown(name)));
                    }
                    if (failure == null) {
                        list.topics().forEach(topic -> candidates.put(topic.name(), sizeOf(topic)));
                    }
                    return candidates.keySet();
                })
                .thenCompose(names -> pattern.select(call, names))
                .thenApply(names -> names.stream()
                        .map(name -> Objects.requireNonNull(candidates.get(name)))
                        .toList());
    }

    private static TopicSize sizeOf(Topic topic) {
        return new TopicSize(topic.name(), topic.uuid().toString(), topic.partitionCount());
    }
}
