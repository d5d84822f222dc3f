package io.corduroy.kafka.topic;

import io.corduroy.kafka.api.Call;
import io.corduroy.kafka.api.Futures;
import io.corduroy.kafka.api.KafkaErrors;
import io.corduroy.kafka.api.KeyedLists;
import io.corduroy.protocol.destination.DestinationSetting;
import io.corduroy.protocol.destination.QueueLayout;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.server.config.KafkaSettings;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableReplicaAssignment;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicConfigs;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;

/** Serves CreateTopics. */
record TopicCreation(ConfigDefaults defaults) {

    private static final int DEFAULT = -1;
    private static final int FIRST_ID_VERSION = 7;

    CompletableFuture<CreateTopicsResponseData> createTopics(Call call, CreateTopicsRequestData request) {
        boolean layouts = request.topics().stream().anyMatch(topic -> partitionsOf(topic) > 1);
        return EntryOutcomes.of(
                        call,
                        layouts ? TopicAdministration.PARALLEL_LAYOUTS : Futures.PARALLEL,
                        request.topics(),
                        topic -> create(call, topic, request.validateOnly()),
                        this::created)
                .thenCompose(results -> call.version() < FIRST_ID_VERSION || request.validateOnly()
                        ? CompletableFuture.completedFuture(results)
                        : Futures.throttled(call, results, result -> withId(call, result)))
                .thenApply(results -> {
                    CreateTopicsResponseData response = new CreateTopicsResponseData();
                    KeyedLists.fill(
                            response.topics(), results, CreatableTopicResult::name, CreatableTopicResult::setName);
                    return response;
                });
    }

    /** That the topic exists is reported before any other mistake: code that creates missing topics relies on it. */
    private CompletableFuture<Void> create(Call call, CreatableTopic topic, boolean validateOnly) {
        Map<String, String> settings;
        try {
            settings = settingsOf(topic);
        } catch (ApiException invalid) {
            return requireMissing(call, topic.name()).thenCompose(missing -> CompletableFuture.failedFuture(invalid));
        }
        return validateOnly
                ? requireMissing(call, topic.name())
                : TopicResolver.create(call, topic.name(), partitionsOf(topic), settings)
                        .exceptionallyCompose(failure -> CompletableFuture.failedFuture(
                                KafkaErrors.is(failure, ErrorCode.DESTINATION_CONFLICT)
                                        ? exists(topic.name())
                                        : failure));
    }

    private static CompletableFuture<Void> requireMissing(Call call, String name) {
        return TopicResolver.find(call, name).handle((found, failure) -> {
            if (failure == null || KafkaErrors.is(failure, ErrorCode.DESTINATION_CONFLICT)) {
                throw exists(name);
            }
            if (!KafkaErrors.is(failure, ErrorCode.DESTINATION_UNKNOWN)) {
                throw KafkaErrors.of(failure).exception();
            }
            return null;
        });
    }

    private static ApiException exists(String name) {
        return Errors.TOPIC_ALREADY_EXISTS.exception("topic \"" + name + "\" already exists");
    }

    private Map<String, String> settingsOf(CreatableTopic topic) {
        Map<String, String> settings = configsOf(topic).toSettings();
        TopicAdministration.requirePartitions(partitionsOf(topic), 1);
        int replicas = defaults.replicationFactor();
        if (!topic.assignments().isEmpty()) {
            settings.put(DestinationSetting.LAYOUT.key(), layoutOf(topic));
        } else if (topic.replicationFactor() != DEFAULT
                && (topic.replicationFactor() < 1 || topic.replicationFactor() > replicas)) {
            throw Errors.INVALID_REPLICATION_FACTOR.exception("replication factor " + topic.replicationFactor()
                    + " is not available: every partition here has " + replicas);
        }
        return settings;
    }

    private TopicConfigs configsOf(CreatableTopic topic) {
        TopicConfigs configs = TopicConfigs.ofNew(defaults, topic.name());
        topic.configs().forEach(each -> configs.change(each.name(), OpType.SET, each.value()));
        return configs;
    }

    private String layoutOf(CreatableTopic topic) {
        if (topic.numPartitions() != DEFAULT || topic.replicationFactor() != DEFAULT) {
            throw Errors.INVALID_REQUEST.exception(
                    "with replica assignments, the number of partitions and the replication factor must be -1");
        }
        List<CreatableReplicaAssignment> sorted = topic.assignments().stream()
                .sorted(Comparator.comparingInt(CreatableReplicaAssignment::partitionIndex))
                .toList();
        for (int index = 0; index < sorted.size(); index++) {
            if (sorted.get(index).partitionIndex() != index) {
                throw ReplicaAssignments.refusal("the partitions must be numbered from 0 without gaps");
            }
        }
        List<Integer> logs = ReplicaAssignments.place(
                sorted.stream().map(CreatableReplicaAssignment::brokerIds).toList(),
                defaults.topology().partitions());
        return new QueueLayout(logs, logs.size(), "").text();
    }

    private CreatableTopicResult created(CreatableTopic topic, ApiError error) {
        CreatableTopicResult result = new CreatableTopicResult()
                .setName(topic.name())
                .setErrorCode(error.error().code())
                .setErrorMessage(error.message());
        if (error.isSuccess()) {
            result.setNumPartitions(partitionsOf(topic)).setReplicationFactor((short) defaults.replicationFactor());
            for (TopicConfigs.Entry entry : configsOf(topic).entries()) {
                result.configs()
                        .add(new CreatableTopicConfigs()
                                .setName(entry.config().key())
                                .setValue(entry.value())
                                .setConfigSource(ConfigHandlers.sourceOf(entry)));
            }
        }
        return result;
    }

    /** A topic that has been created counts as such, even if it cannot be read back. */
    private static CompletableFuture<CreatableTopicResult> withId(Call call, CreatableTopicResult result) {
        return result.errorCode() != Errors.NONE.code()
                ? CompletableFuture.completedFuture(result)
                : TopicResolver.find(call, result.name())
                        .handle((topic, failure) -> failure == null ? result.setTopicId(topic.uuid()) : result);
    }

    private int partitionsOf(CreatableTopic topic) {
        if (!topic.assignments().isEmpty()) {
            return topic.assignments().size();
        }
        return topic.numPartitions() == DEFAULT
                ? defaults.config().get(KafkaSettings.DEFAULT_PARTITIONS)
                : topic.numPartitions();
    }
}
