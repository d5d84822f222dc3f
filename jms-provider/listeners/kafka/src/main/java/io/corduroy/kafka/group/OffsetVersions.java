package io.corduroy.kafka.group;

import io.corduroy.kafka.api.Call;
import io.corduroy.kafka.api.Futures;
import io.corduroy.kafka.api.KafkaErrors;
import io.corduroy.kafka.topic.TopicIds;
import io.corduroy.kafka.topic.TopicResolver;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartitions;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseTopic;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseTopics;
import org.apache.kafka.common.protocol.Errors;

/**
 * Translates the newer forms of OffsetCommit and OffsetFetch, with several groups or with topic IDs, to those that
 * {@link OffsetApis} serves.
 */
final class OffsetVersions {

    private static final int FIRST_BATCH_FETCH_VERSION = 8;
    private static final int FIRST_ID_VERSION = 10;

    /** The groups after this much of a response get a retriable error, and clients ask for them again. */
    private static final long MAX_RESPONSE_HEAP_BYTES = 8 << 20;

    private static final int ENTRY_HEAP_BYTES = 80;

    /** The name of a topic ID, or why it has none. */
    private record Named(Uuid id, String name, Errors error) {}

    private OffsetVersions() {}

    static CompletableFuture<OffsetCommitResponseData> commit(Call call, OffsetCommitRequestData request) {
        if (call.version() < FIRST_ID_VERSION) {
            return OffsetApis.commit(call, request);
        }
        return namesOf(call, request.topics().stream().map(OffsetCommitRequestTopic::topicId))
                .thenCompose(names -> {
                    request.topics()
                            .forEach(topic ->
                                    topic.setName(names.apply(topic.topicId()).name()));
                    return OffsetApis.commit(call, request).thenApply(response -> {
                        for (int i = 0; i < request.topics().size(); i++) {
                            Named named = names.apply(request.topics().get(i).topicId());
                            response.topics().get(i).setTopicId(named.id());
                            if (named.error() != Errors.NONE) {
                                response.topics()
                                        .get(i)
                                        .partitions()
                                        .forEach(each ->
                                                each.setErrorCode(named.error().code()));
                            }
                        }
                        return response;
                    });
                });
    }

    /** Groups are read one after the other, and a repeated one only once, because each can have a large response. */
    static CompletableFuture<OffsetFetchResponseData> fetch(Call call, OffsetFetchRequestData request) {
        if (call.version() < FIRST_BATCH_FETCH_VERSION) {
            return OffsetApis.fetch(call, request);
        }
        Map<String, OffsetFetchRequestGroup> groups = new LinkedHashMap<>();
        request.groups().forEach(group -> groups.putIfAbsent(group.groupId(), group));
        Stream<Uuid> ids = groups.values().stream()
                .filter(group -> call.version() >= FIRST_ID_VERSION && group.topics() != null)
                .flatMap(group -> group.topics().stream().map(OffsetFetchRequestTopics::topicId));
        AtomicLong heapBytes = new AtomicLong();
        return namesOf(call, ids)
                .thenCompose(names -> Futures.throttled(
                        call,
                        1,
                        groups.values(),
                        group -> ifRoom(heapBytes, () -> fetchGroup(call, group, request.requireStable(), names))
                                .handle((topics, failure) -> failure == null
                                        ? new OffsetFetchResponseGroup().setTopics(topics)
                                        : new OffsetFetchResponseGroup()
                                                .setErrorCode(KafkaErrors.of(failure)
                                                        .error()
                                                        .code()))
                                .thenApply(result -> result.setGroupId(group.groupId()))))
                .thenApply(new OffsetFetchResponseData()::setGroups);
    }

    private static CompletableFuture<List<OffsetFetchResponseTopics>> ifRoom(
            AtomicLong heapBytes, Supplier<CompletableFuture<List<OffsetFetchResponseTopics>>> fetch) {
        if (heapBytes.get() >= MAX_RESPONSE_HEAP_BYTES) {
            return CompletableFuture.failedFuture(Errors.COORDINATOR_LOAD_IN_PROGRESS.exception());
        }
        return fetch.get().thenApply(topics -> {
            for (OffsetFetchResponseTopics topic : topics) {
                heapBytes.addAndGet(ENTRY_HEAP_BYTES + 2L * topic.name().length());
                topic.partitions()
                        .forEach(each -> heapBytes.addAndGet(
                                ENTRY_HEAP_BYTES + 2L * each.metadata().length()));
            }
            return topics;
        });
    }

    private static CompletableFuture<List<OffsetFetchResponseTopics>> fetchGroup(
            Call call, OffsetFetchRequestGroup group, boolean requireStable, Function<Uuid, Named> names) {
        boolean byId = call.version() >= FIRST_ID_VERSION;
        List<OffsetFetchRequestTopic> requested = new ArrayList<>();
        List<OffsetFetchResponseTopics> unknown = new ArrayList<>();
        for (OffsetFetchRequestTopics topic :
                Objects.requireNonNullElse(group.topics(), List.<OffsetFetchRequestTopics>of())) {
            Named named = byId ? names.apply(topic.topicId()) : new Named(Uuid.ZERO_UUID, topic.name(), Errors.NONE);
            if (named.error() == Errors.NONE) {
                requested.add(new OffsetFetchRequestTopic()
                        .setName(named.name())
                        .setPartitionIndexes(topic.partitionIndexes()));
            } else {
                unknown.add(failed(topic, named.error()));
            }
        }
        OffsetFetchRequestData single = new OffsetFetchRequestData()
                .setGroupId(group.groupId())
                .setTopics(group.topics() == null ? null : requested)
                .setRequireStable(requireStable);
        return OffsetApis.fetch(call, single)
                .thenCompose(response -> Futures.throttled(
                        call,
                        response.topics(),
                        topic -> byId
                                ? TopicResolver.find(call, topic.name()).handle((found, failure) -> {
                                    if (failure != null) { // it has been found just before
                                        throw Errors.COORDINATOR_LOAD_IN_PROGRESS.exception();
                                    }
                                    return converted(topic).setTopicId(found.uuid());
                                })
                                : CompletableFuture.completedFuture(converted(topic))))
                .thenApply(topics ->
                        Stream.concat(topics.stream(), unknown.stream()).toList());
    }

    private static OffsetFetchResponseTopics converted(OffsetFetchResponseTopic topic) {
        return new OffsetFetchResponseTopics()
                .setName(topic.name())
                .setPartitions(topic.partitions().stream()
                        .map(each -> new OffsetFetchResponsePartitions()
                                .setPartitionIndex(each.partitionIndex())
                                .setCommittedOffset(each.committedOffset())
                                .setCommittedLeaderEpoch(each.committedLeaderEpoch())
                                .setMetadata(each.metadata())
                                .setErrorCode(each.errorCode()))
                        .toList());
    }

    private static OffsetFetchResponseTopics failed(OffsetFetchRequestTopics topic, Errors error) {
        return new OffsetFetchResponseTopics()
                .setTopicId(topic.topicId())
                .setPartitions(topic.partitionIndexes().stream()
                        .map(index -> new OffsetFetchResponsePartitions()
                                .setPartitionIndex(index)
                                .setCommittedOffset(-1)
                                .setErrorCode(error.code()))
                        .toList());
    }

    private static CompletableFuture<Function<Uuid, Named>> namesOf(Call call, Stream<Uuid> ids) {
        Set<Uuid> distinct = ids.collect(Collectors.toSet());
        return TopicIds.resolve(call, distinct)
                .thenCompose(resolved -> CoordinatorClient.each(
                        call,
                        distinct,
                        id -> resolved.find(id)
                                .thenApply(topic -> new Named(id, topic.name(), Errors.NONE))
                                .exceptionally(failure -> new Named(id, "", OffsetApis.whyMissing(failure)))))
                .thenApply(found -> {
                    Map<Uuid, Named> byId = found.stream().collect(Collectors.toMap(Named::id, each -> each));
                    return id -> Objects.requireNonNull(byId.get(id));
                });
    }
}
