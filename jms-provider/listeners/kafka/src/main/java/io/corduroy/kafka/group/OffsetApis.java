package io.corduroy.kafka.group;

import io.corduroy.broker.access.Permissions;
import io.corduroy.broker.access.Right;
import io.corduroy.kafka.api.Call;
import io.corduroy.kafka.api.Futures;
import io.corduroy.kafka.api.KafkaErrors;
import io.corduroy.kafka.api.KeyedLists;
import io.corduroy.kafka.topic.TopicResolver;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.group.GroupMember;
import io.corduroy.protocol.group.GroupOffset;
import io.corduroy.protocol.group.GroupRequest;
import io.corduroy.protocol.group.GroupRequest.Operation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponsePartition;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponseTopic;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestPartition;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestTopic;
import org.apache.kafka.common.message.OffsetDeleteResponseData;
import org.apache.kafka.common.message.OffsetDeleteResponseData.OffsetDeleteResponsePartition;
import org.apache.kafka.common.message.OffsetDeleteResponseData.OffsetDeleteResponseTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopic;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartition;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseTopic;
import org.apache.kafka.common.protocol.Errors;

/** OffsetCommit, OffsetFetch and OffsetDelete. An offset is stored with its topic's ID, and applies to that topic only. */
public final class OffsetApis {
    /** As Kafka's default {@code offset.metadata.max.bytes}. */
    private static final int MAX_METADATA_LENGTH = 4_096;

    /** A topic, or why it was not found. */
    private record Lookup(String name, String id, int partitionCount, Errors error) {
        Errors errorOf(int partition) {
            return error == Errors.NONE && (partition < 0 || partition >= partitionCount)
                    ? Errors.UNKNOWN_TOPIC_OR_PARTITION
                    : error;
        }

        boolean owns(GroupOffset offset) {
            return error == Errors.NONE && id.equals(offset.topicId());
        }
    }

    private OffsetApis() {}

    static CompletableFuture<OffsetCommitResponseData> commit(Call call, OffsetCommitRequestData request) {
        return commit(call, request, valid -> CoordinatorClient.ask(call, valid).thenApply(CoordinatorClient::errorOf));
    }

    /** Checks the offsets of a request, and passes the valid ones to a coordinator. */
    public static CompletableFuture<OffsetCommitResponseData> commit(
            Call call, OffsetCommitRequestData request, Function<GroupRequest, CompletableFuture<Errors>> coordinator) {
        return lookUp(
                        call,
                        mayConsume(call),
                        request.topics().stream()
                                .map(OffsetCommitRequestTopic::name)
                                .toList())
                .thenCompose(found -> commitFound(request, found, coordinator));
    }

    private static CompletableFuture<OffsetCommitResponseData> commitFound(
            OffsetCommitRequestData request,
            Function<String, Lookup> found,
            Function<GroupRequest, CompletableFuture<Errors>> coordinator) {
        OffsetCommitResponseData data = new OffsetCommitResponseData();
        List<OffsetCommitResponsePartition> valid = new ArrayList<>();
        Map<GroupOffset.Key, GroupOffset> offsets = new TreeMap<>();
        for (OffsetCommitRequestTopic requested : request.topics()) {
            Lookup topic = found.apply(requested.name());
            OffsetCommitResponseTopic results = new OffsetCommitResponseTopic().setName(topic.name);
            data.topics().add(results);
            for (OffsetCommitRequestPartition each : requested.partitions()) {
                GroupOffset offset = new GroupOffset(
                        topic.name,
                        each.partitionIndex(),
                        topic.id,
                        Math.max(GroupOffset.UNSTABLE + 1, each.committedOffset()),
                        Objects.requireNonNullElse(each.committedMetadata(), ""),
                        0,
                        each.committedLeaderEpoch());
                OffsetCommitResponsePartition result =
                        new OffsetCommitResponsePartition().setPartitionIndex(offset.partition());
                results.partitions().add(result);
                if (topic.errorOf(offset.partition()) != Errors.NONE) {
                    result.setErrorCode(topic.errorOf(offset.partition()).code());
                } else if (offset.metadata().length() > MAX_METADATA_LENGTH) {
                    result.setErrorCode(Errors.OFFSET_METADATA_TOO_LARGE.code());
                } else {
                    valid.add(result);
                    offsets.put(offset.key(), offset);
                }
            }
        }
        GroupMember member = MembershipApis.member(request.memberId(), request.groupInstanceId());
        GroupRequest commit = GroupRequest.of(
                        Operation.COMMIT, request.groupId(), request.generationIdOrMemberEpoch(), member)
                .withOffsets(List.copyOf(offsets.values()));
        return coordinator.apply(commit).thenApply(error -> {
            valid.forEach(result -> result.setErrorCode(error.code()));
            if (error == Errors.GROUP_AUTHORIZATION_FAILED) { // as in Kafka, it hides the errors of topics
                data.topics().forEach(topic -> topic.partitions().forEach(result -> result.setErrorCode(error.code())));
            }
            return data;
        });
    }

    static CompletableFuture<OffsetFetchResponseData> fetch(Call call, OffsetFetchRequestData request) {
        Operation operation = request.requireStable() ? Operation.FETCH_STABLE_OFFSETS : Operation.FETCH_OFFSETS;
        Permissions user = call.session().permissions();
        return expectedTopics(call, user, request)
                .thenCompose(topics -> CoordinatorClient.ask(
                        call, GroupRequest.of(operation, request.groupId()).withOffsets(topics)))
                .thenCompose(response -> {
                    CoordinatorClient.errorOf(response).maybeThrow();
                    Map<GroupOffset.Key, GroupOffset> stored = new TreeMap<>();
                    response.group().offsets().forEach(offset -> stored.put(offset.key(), offset));
                    boolean all = request.topics() == null;
                    Set<GroupOffset.Key> keys = all ? stored.keySet() : keysOf(request.topics());
                    return lookUp(
                                    call,
                                    user::sees,
                                    keys.stream()
                                            .map(GroupOffset.Key::topic)
                                            .distinct()
                                            .toList())
                            .thenApply(found -> fetched(keys, stored, found, all));
                });
    }

    /**
     * The coordinator leaves out the offsets of hidden topics, and its rules may lag behind the node's. It denies a request
     * that names such a topic, so that no consumer takes a hidden offset for a missing one and resets its position.
     */
    private static CompletableFuture<List<GroupOffset>> expectedTopics(
            Call call, Permissions user, OffsetFetchRequestData request) {
        List<OffsetFetchRequestTopic> requested = Objects.requireNonNullElse(request.topics(), List.of());
        return CoordinatorClient.each(
                        call,
                        requested,
                        topic -> CompletableFuture.completedFuture(Optional.of(topic.name())
                                .filter(name ->
                                        TopicResolver.isLegal(name) && user.sees(TopicResolver.destination(name)))))
                .thenApply(names -> names.stream()
                        .flatMap(Optional::stream)
                        .map(name -> new GroupOffset(name, 0, "", -1, "", 0))
                        .toList());
    }

    private static Set<GroupOffset.Key> keysOf(List<OffsetFetchRequestTopic> requested) {
        Set<GroupOffset.Key> keys = new LinkedHashSet<>();
        requested.forEach(topic ->
                topic.partitionIndexes().forEach(index -> keys.add(new GroupOffset.Key(topic.name(), index))));
        return keys;
    }

    private static OffsetFetchResponseData fetched(
            Set<GroupOffset.Key> keys,
            Map<GroupOffset.Key, GroupOffset> stored,
            Function<String, Lookup> found,
            boolean omitMissing) {
        Map<String, OffsetFetchResponseTopic> byName = new LinkedHashMap<>();
        for (GroupOffset.Key key : keys) {
            Lookup topic = found.apply(key.topic());
            GroupOffset offset = stored.get(key);
            OffsetFetchResponsePartition result = new OffsetFetchResponsePartition()
                    .setPartitionIndex(key.partition())
                    .setCommittedOffset(-1);
            if (offset != null && offset.offset() == GroupOffset.UNSTABLE && topic.error == Errors.NONE) {
                result.setErrorCode(Errors.UNSTABLE_OFFSET_COMMIT.code());
            } else if (offset != null && topic.owns(offset)) {
                result.setCommittedOffset(offset.offset())
                        .setCommittedLeaderEpoch(offset.leaderEpoch())
                        .setMetadata(offset.metadata());
            } else if (omitMissing) {
                continue;
            } else if (topic.error == Errors.TOPIC_AUTHORIZATION_FAILED) {
                result.setErrorCode(topic.error.code());
            }
            byName.computeIfAbsent(key.topic(), name -> new OffsetFetchResponseTopic().setName(name))
                    .partitions()
                    .add(result);
        }
        return new OffsetFetchResponseData().setTopics(List.copyOf(byName.values()));
    }

    static CompletableFuture<OffsetDeleteResponseData> delete(Call call, OffsetDeleteRequestData request) {
        return lookUp(
                        call,
                        mayConsume(call),
                        request.topics().stream()
                                .map(OffsetDeleteRequestTopic::name)
                                .toList())
                .thenCompose(found -> Futures.throttled(
                        call,
                        request.topics(),
                        requested -> deleteOfTopic(call, request.groupId(), requested, found.apply(requested.name()))))
                .thenApply(results -> {
                    OffsetDeleteResponseData data = new OffsetDeleteResponseData();
                    KeyedLists.fill(
                            data.topics(),
                            results,
                            OffsetDeleteResponseTopic::name,
                            OffsetDeleteResponseTopic::setName);
                    return data;
                });
    }

    private static CompletableFuture<OffsetDeleteResponseTopic> deleteOfTopic(
            Call call, String group, OffsetDeleteRequestTopic requested, Lookup topic) {
        List<Integer> partitions = requested.partitions().stream()
                .map(OffsetDeleteRequestPartition::partitionIndex)
                .distinct()
                .toList();
        List<GroupOffset> valid = partitions.stream()
                .filter(index -> topic.errorOf(index) == Errors.NONE)
                .map(index -> new GroupOffset(topic.name, index, topic.id, -1, "", 0))
                .toList();
        return CoordinatorClient.ask(
                        call, GroupRequest.of(Operation.DELETE_OFFSETS, group).withOffsets(valid))
                .thenApply(response -> {
                    Errors outcome = CoordinatorClient.errorOf(response);
                    if (outcome != Errors.GROUP_SUBSCRIBED_TO_TOPIC) {
                        outcome.maybeThrow();
                    }
                    OffsetDeleteResponseTopic result = new OffsetDeleteResponseTopic().setName(topic.name);
                    List<OffsetDeleteResponsePartition> entries = new ArrayList<>();
                    for (int index : partitions) {
                        Errors error = topic.errorOf(index) == Errors.NONE ? outcome : topic.errorOf(index);
                        entries.add(new OffsetDeleteResponsePartition()
                                .setPartitionIndex(index)
                                .setErrorCode(error.code()));
                    }
                    KeyedLists.fillByNumber(
                            result.partitions(),
                            entries,
                            OffsetDeleteResponsePartition::partitionIndex,
                            OffsetDeleteResponsePartition::setPartitionIndex);
                    return result;
                });
    }

    private static Predicate<DestinationName> mayConsume(Call call) {
        Permissions user = call.session().permissions();
        return topic -> user.has(Right.CONSUME, topic);
    }

    private static CompletableFuture<Function<String, Lookup>> lookUp(
            Call call, Predicate<DestinationName> permitted, List<String> names) {
        return CoordinatorClient.each(call, new LinkedHashSet<>(names), name -> lookUpOne(call, permitted, name))
                .thenApply(found -> {
                    Map<String, Lookup> byName = found.stream().collect(Collectors.toMap(Lookup::name, each -> each));
                    return name -> Objects.requireNonNull(byName.get(name));
                });
    }

    private static CompletableFuture<Lookup> lookUpOne(Call call, Predicate<DestinationName> permitted, String name) {
        return TopicResolver.find(call, name)
                .thenApply(topic -> {
                    if (!permitted.test(TopicResolver.destination(name))) {
                        throw Errors.TOPIC_AUTHORIZATION_FAILED.exception();
                    }
                    if (topic.id().isEmpty()) {
                        throw Errors.COORDINATOR_LOAD_IN_PROGRESS.exception();
                    }
                    return new Lookup(name, topic.id(), topic.partitionCount(), Errors.NONE);
                })
                .exceptionally(failure -> new Lookup(name, "", 0, whyMissing(failure)));
    }

    /** An unreachable topic must not pass for a deleted one: the consumer would get no offset and reset its position. */
    static Errors whyMissing(Throwable failure) {
        return switch (KafkaErrors.of(failure).error()) {
            case UNKNOWN_TOPIC_OR_PARTITION, INVALID_TOPIC_EXCEPTION -> Errors.UNKNOWN_TOPIC_OR_PARTITION;
            case UNKNOWN_TOPIC_ID -> Errors.UNKNOWN_TOPIC_ID;
            case TOPIC_AUTHORIZATION_FAILED -> Errors.TOPIC_AUTHORIZATION_FAILED;
            default -> throw Errors.COORDINATOR_LOAD_IN_PROGRESS.exception();
        };
    }
}
