package io.corduroy.kafka.topic;

import io.corduroy.kafka.api.ApiHandler;
import io.corduroy.kafka.api.Broker;
import io.corduroy.kafka.api.Brokers;
import io.corduroy.kafka.api.Call;
import io.corduroy.kafka.api.FailureLog;
import io.corduroy.kafka.api.Futures;
import io.corduroy.kafka.api.KafkaErrors;
import io.corduroy.kafka.api.KeyedLists;
import io.corduroy.protocol.ErrorCode;
import io.corduroy.server.cluster.Topology;
import io.corduroy.server.config.KafkaSettings;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.config.Settings;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseBroker;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;

/** Tells clients the nodes and the leader of each partition, and creates missing topics if that is enabled. */
final class MetadataHandler implements ApiHandler<MetadataRequestData> {

    private final NodeConfig config;
    private final Topology topology;
    private final Brokers brokers;

    MetadataHandler(NodeConfig config, Topology topology, Brokers brokers) {
        this.config = config;
        this.topology = topology;
        this.brokers = brokers;
    }

    @Override
    public CompletableFuture<MetadataResponseData> handle(Call call, MetadataRequestData request) {
        if (request.topics() == null || (call.version() == 0 && request.topics().isEmpty())) {
            return Topics.list(call)
                    .whenComplete((topics, failure) -> {
                        if (failure != null) {
                            FailureLog.report(call, "metadata", KafkaErrors.of(failure));
                        }
                    })
                    .thenApply(topics -> respond(call, topics, List.of()));
        }
        boolean create = request.allowAutoTopicCreation() && config.get(Settings.AUTO_CREATE);
        List<String> names = request.topics().stream()
                .map(MetadataRequestTopic::name)
                .distinct()
                .toList();
        List<Topic> found = new ArrayList<>();
        List<MetadataResponseTopic> failed = new ArrayList<>();
        return Futures.throttled(
                        call,
                        names,
                        name -> (create ? findOrCreate(call, name) : Topics.find(call, name))
                                .handle((topic, failure) ->
                                        failure == null ? found.add(topic) : failed.add(failed(call, name, failure))))
                .thenApply(done -> respond(call, found, failed));
    }

    private CompletableFuture<Topic> findOrCreate(Call call, String name) {
        return Topics.find(call, name)
                .exceptionallyCompose(failure -> KafkaErrors.is(failure, ErrorCode.DESTINATION_UNKNOWN)
                        ? createUnlessPresent(call, name).thenCompose(created -> Topics.find(call, name))
                        : CompletableFuture.failedFuture(failure));
    }

    private CompletableFuture<Void> createUnlessPresent(Call call, String name) {
        return Topics.create(call, name, config.get(KafkaSettings.DEFAULT_PARTITIONS), Map.of())
                .exceptionallyCompose(failure -> KafkaErrors.is(failure, ErrorCode.DESTINATION_CONFLICT)
                        ? Futures.done()
                        : CompletableFuture.failedFuture(failure));
    }

    private static MetadataResponseTopic failed(Call call, String name, Throwable failure) {
        ApiError error = KafkaErrors.of(failure);
        FailureLog.report(call, "metadata", error);
        boolean temporary = error.is(Errors.NOT_LEADER_OR_FOLLOWER) || error.is(Errors.KAFKA_STORAGE_ERROR);
        return new MetadataResponseTopic()
                .setName(name)
                .setErrorCode((temporary ? Errors.LEADER_NOT_AVAILABLE : error.error()).code());
    }

    /** Every node serves administrative requests, so each names itself as the controller. */
    private MetadataResponseData respond(Call call, List<Topic> topics, List<MetadataResponseTopic> failed) {
        MetadataResponseData response = new MetadataResponseData()
                .setClusterId(HexFormat.of().toHexDigits(topology.clusterId()))
                .setControllerId(call.session().node());
        Set<Integer> live = new HashSet<>();
        for (Broker broker : brokers.all()) {
            live.add(broker.id());
            response.brokers()
                    .add(new MetadataResponseBroker()
                            .setNodeId(broker.id())
                            .setHost(broker.host())
                            .setPort(broker.port()));
        }
        List<Topology.PartitionReplicas> logs = topology.partitions();
        List<MetadataResponseTopic> all = new ArrayList<>();
        for (Topic topic : topics) {
            MetadataResponseTopic described = new MetadataResponseTopic().setName(topic.name());
            for (int index = 0; index < topic.partitionCount(); index++) {
                described
                        .partitions()
                        .add(describe(logs, topic.layout().partitionOf(index), live)
                                .setPartitionIndex(index));
            }
            all.add(described);
        }
        all.addAll(failed);
        KeyedLists.fill(response.topics(), all, MetadataResponseTopic::name, MetadataResponseTopic::setName);
        return response;
    }

    /** Without a leader epoch: clients read only committed records, so there is no truncation for them to detect. */
    private static MetadataResponsePartition describe(
            List<Topology.PartitionReplicas> logs, int number, Set<Integer> live) {
        MetadataResponsePartition partition =
                new MetadataResponsePartition().setLeaderId(-1).setErrorCode(Errors.LEADER_NOT_AVAILABLE.code());
        if (number > logs.size()) {
            return partition;
        }
        Topology.PartitionReplicas log = logs.get(number - 1);
        partition
                .setReplicaNodes(log.replicas())
                .setIsrNodes(log.inSync())
                .setOfflineReplicas(log.replicas().stream()
                        .filter(node -> !live.contains(node))
                        .toList());
        return live.contains(log.leader())
                ? partition.setLeaderId(log.leader()).setErrorCode(Errors.NONE.code())
                : partition;
    }
}
