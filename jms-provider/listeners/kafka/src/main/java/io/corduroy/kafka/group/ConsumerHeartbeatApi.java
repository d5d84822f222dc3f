package io.corduroy.kafka.group;

import io.corduroy.kafka.api.ApiHandler;
import io.corduroy.kafka.api.Call;
import io.corduroy.kafka.api.Futures;
import io.corduroy.kafka.api.KafkaErrors;
import io.corduroy.kafka.topic.TopicResolver;
import io.corduroy.protocol.group.ConsumerHeartbeat;
import io.corduroy.protocol.group.ConsumerMember;
import io.corduroy.protocol.group.GroupError;
import io.corduroy.protocol.group.GroupMember;
import io.corduroy.protocol.group.GroupResponse;
import io.corduroy.protocol.group.GroupState;
import io.corduroy.protocol.group.MemberAssignment;
import io.corduroy.protocol.group.MemberPartition;
import io.corduroy.protocol.group.MemberSubscription;
import io.corduroy.server.config.KafkaSettings;
import io.corduroy.server.config.NodeConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData.Assignment;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData.TopicPartitions;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;

/** ConsumerGroupHeartbeat, with which a member of the consumer protocol joins, learns its partitions and leaves. */
record ConsumerHeartbeatApi(int intervalMs, int sessionTimeoutMs)
        implements ApiHandler<ConsumerGroupHeartbeatRequestData> {
    /** Partitions that wait for a member's next heartbeat are not read, so a member that expects some returns sooner. */
    private static final int WAITING_INTERVAL_MS = 500;

    private static final int MAX_TOPICS = 10_000;
    private static final List<String> ASSIGNORS = List.of(MemberSubscription.UNIFORM, MemberSubscription.RANGE);

    static ConsumerHeartbeatApi of(NodeConfig config) {
        int sessionMs = Math.toIntExact(config.get(KafkaSettings.GROUP_SESSION_TIMEOUT));
        return new ConsumerHeartbeatApi(
                (int) Math.min(sessionMs / 3, config.get(KafkaSettings.GROUP_HEARTBEAT_INTERVAL)), sessionMs);
    }

    /** The library's error response would drop the text. */
    @Override
    public CompletableFuture<ConsumerGroupHeartbeatResponseData> handle(
            Call call, ConsumerGroupHeartbeatRequestData request) {
        return Futures.attempt(() -> ask(call, request)).exceptionally(failure -> {
            ApiError error = KafkaErrors.of(failure);
            return new ConsumerGroupHeartbeatResponseData()
                    .setErrorCode(error.error().code())
                    .setErrorMessage(error.messageWithFallback());
        });
    }

    private CompletableFuture<ConsumerGroupHeartbeatResponseData> ask(
            Call call, ConsumerGroupHeartbeatRequestData request) {
        check(call, request);
        GroupMember member = new GroupMember(
                request.memberId(),
                Objects.requireNonNullElse(request.instanceId(), ""),
                call.clientId(),
                MembershipApis.hostOf(call),
                "",
                sessionTimeoutMs,
                request.rebalanceTimeoutMs(),
                List.of(),
                GroupMember.NO_BYTES);
        Function<ConsumerHeartbeat, CompletableFuture<GroupResponse>> coordinator =
                each -> CoordinatorClient.ask(call, each.request(request.groupId(), request.memberEpoch(), member));
        ConsumerHeartbeat heartbeat = heartbeatOf(request);
        return coordinator
                .apply(heartbeat)
                .thenCompose(first -> first.error() == GroupError.TOPICS_REQUIRED
                        ? SubscribedTopics.lookUp(call, memberIn(first).subscription())
                                .thenApply(heartbeat::withTopics)
                                .thenCompose(coordinator)
                        : CompletableFuture.completedFuture(first))
                .thenApply(response -> respond(call, request, heartbeat, response));
    }

    private static void check(Call call, ConsumerGroupHeartbeatRequestData request) {
        int epoch = request.memberEpoch();
        require(!request.groupId().isBlank(), "the group ID is empty");
        require(epoch >= ConsumerHeartbeat.AWAY, "the member epoch is below -2");
        require(
                isId(request.memberId())
                        || (request.memberId().isEmpty() && call.version() == 0 && epoch == ConsumerHeartbeat.JOIN),
                "a member ID has 1 to 255 characters");
        require(
                request.instanceId() == null ? epoch != ConsumerHeartbeat.AWAY : isId(request.instanceId()),
                "a static member needs an instance ID of 1 to 255 characters");
        require(request.rackId() == null || !request.rackId().isBlank(), "the rack ID is empty");
        require(
                request.subscribedTopicNames() == null
                        || request.subscribedTopicNames().size() <= MAX_TOPICS,
                "a member subscribes to at most " + MAX_TOPICS + " names");
        if (epoch == ConsumerHeartbeat.JOIN) {
            require(request.rebalanceTimeoutMs() >= 0, "a joining member needs a rebalance timeout");
            require(
                    request.topicPartitions() != null
                            && request.topicPartitions().isEmpty(),
                    "a joining member needs an empty list of partitions");
            require(
                    request.subscribedTopicNames() != null || request.subscribedTopicRegex() != null,
                    "a joining member needs topics or a pattern");
        }
        if (request.serverAssignor() != null && !ASSIGNORS.contains(request.serverAssignor())) {
            throw Errors.UNSUPPORTED_ASSIGNOR.exception("group.remote.assignor must be one of " + ASSIGNORS);
        }
    }

    private static boolean isId(String text) {
        return !text.isBlank() && text.length() <= ConsumerHeartbeat.MAX_ID_LENGTH;
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw Errors.INVALID_REQUEST.exception(problem);
        }
    }

    /** As in Kafka, a client learns of an illegal topic name from its metadata. */
    private static ConsumerHeartbeat heartbeatOf(ConsumerGroupHeartbeatRequestData request) {
        return new ConsumerHeartbeat(
                Optional.ofNullable(request.subscribedTopicNames())
                        .map(names ->
                                names.stream().filter(TopicResolver::isLegal).toList()),
                Optional.ofNullable(request.subscribedTopicRegex()),
                Optional.ofNullable(request.serverAssignor()),
                Optional.ofNullable(request.topicPartitions()).map(ConsumerHeartbeatApi::owned),
                Optional.empty());
    }

    private static List<MemberPartition> owned(List<ConsumerGroupHeartbeatRequestData.TopicPartitions> topics) {
        List<MemberPartition> all = new ArrayList<>();
        for (ConsumerGroupHeartbeatRequestData.TopicPartitions topic : topics) {
            String id = topic.topicId().toString();
            topic.partitions().forEach(index -> all.add(new MemberPartition("", id, index)));
        }
        return all;
    }

    private static ConsumerMember memberIn(GroupResponse response) {
        return ConsumerMember.of(response.group().members().get(0));
    }

    private ConsumerGroupHeartbeatResponseData respond(
            Call call, ConsumerGroupHeartbeatRequestData request, ConsumerHeartbeat heartbeat, GroupResponse response) {
        if (response.error() == GroupError.COORDINATOR_LOAD_IN_PROGRESS) {
            throw Errors.COORDINATOR_LOAD_IN_PROGRESS.exception(
                    "waiting until the members with group.protocol=classic have left");
        }
        CoordinatorClient.errorOf(response).maybeThrow();
        ConsumerGroupHeartbeatResponseData data = new ConsumerGroupHeartbeatResponseData();
        if (request.memberEpoch() < 0) {
            return data.setMemberId(request.memberId()).setMemberEpoch(request.memberEpoch());
        }
        MemberAssignment own = memberIn(response).assignment();
        // A client sends all fields after a failure, and may have missed a response.
        boolean full = request.rebalanceTimeoutMs() >= 0 && heartbeat.owned().isPresent();
        if (full || own.epoch() != request.memberEpoch() || !own.revoking().isEmpty()) {
            data.setAssignment(new Assignment()
                    .setTopicPartitions(byTopic(
                            own.assigned(),
                            (first, indexes) -> new TopicPartitions()
                                    .setTopicId(uuidOf(first))
                                    .setPartitions(indexes))));
        }
        // librdkafka also takes the interval for its timeout, so on a slow link it would never get a response again.
        boolean hurries = response.group().state() != GroupState.STABLE
                && !call.connection().isLibrdkafka();
        return data.setMemberId(response.memberId())
                .setMemberEpoch(own.epoch())
                .setHeartbeatIntervalMs(hurries ? Math.min(intervalMs, WAITING_INTERVAL_MS) : intervalMs);
    }

    static Uuid uuidOf(MemberPartition partition) {
        return Uuid.fromString(partition.topicId());
    }

    /** One entry for each topic, made from its first partition and all indexes. */
    static <T> List<T> byTopic(List<MemberPartition> partitions, BiFunction<MemberPartition, List<Integer>, T> entry) {
        return partitions.stream()
                .collect(Collectors.groupingBy(MemberPartition::topic, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(all -> entry.apply(
                        all.get(0), all.stream().map(MemberPartition::index).toList()))
                .toList();
    }
}
