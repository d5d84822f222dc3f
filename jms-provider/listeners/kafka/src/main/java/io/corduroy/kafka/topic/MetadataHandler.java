package io.corduroy.kafka.topic;

import io.corduroy.broker.access.Permissions;
import io.corduroy.kafka.api.ApiHandler;
import io.corduroy.kafka.api.AuthorizedOperations;
import io.corduroy.kafka.api.Broker;
import io.corduroy.kafka.api.BrokerList;
import io.corduroy.kafka.api.Call;
import io.corduroy.kafka.api.FailureLog;
import io.corduroy.kafka.api.Futures;
import io.corduroy.kafka.api.KafkaErrors;
import io.corduroy.kafka.api.KeyedLists;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.server.cluster.Topology;
import io.corduroy.server.config.KafkaSettings;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.config.Settings;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.admin.EndpointType;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.message.DescribeClusterResponseData.DescribeClusterBroker;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseBroker;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;

/** Tells clients the nodes and the leader of each partition, and creates missing topics if that is enabled. */
record MetadataHandler(NodeConfig config, Topology topology, BrokerList brokers)
        implements ApiHandler<MetadataRequestData> {

    private static final int FIRST_ID_VERSION = 12;

    /** Kafka keeps its own state under these names. A monitor would read an empty stream and report nothing. */
    private static final Set<String> INTERNAL_TOPICS =
            Set.of("__consumer_offsets", "__transaction_state", "__share_group_state");

    @Override
    public CompletableFuture<MetadataResponseData> handle(Call call, MetadataRequestData request) {
        if (request.topics() == null || (call.version() == 0 && request.topics().isEmpty())) {
            return TopicList.of(call)
                    .thenApply(list -> respond(
                            call,
                            request,
                            list.topics(),
                            list.unavailable().stream()
                                    .map(name -> new MetadataResponseTopic()
                                            .setName(name)
                                            .setErrorCode(Errors.LEADER_NOT_AVAILABLE.code()))
                                    .toList()));
        }
        Set<String> names = new LinkedHashSet<>();
        Set<Uuid> ids = new LinkedHashSet<>();
        for (MetadataRequestTopic topic : request.topics()) {
            if (topic.name() != null && topic.topicId().equals(Uuid.ZERO_UUID)) {
                names.add(topic.name());
            } else if (call.version() >= FIRST_ID_VERSION) {
                ids.add(topic.topicId());
            } else {
                throw Errors.INVALID_REQUEST.exception("topic IDs need Metadata version " + FIRST_ID_VERSION);
            }
        }
        boolean create = request.allowAutoTopicCreation() && config.get(Settings.AUTO_CREATE);
        List<Topic> found = new ArrayList<>();
        List<MetadataResponseTopic> failed = new ArrayList<>();
        return Futures.throttled(
                        call,
                        names,
                        name -> (create && !INTERNAL_TOPICS.contains(name)
                                        ? findOrCreate(call, name)
                                        : TopicResolver.find(call, name))
                                .handle((topic, failure) -> failure == null
                                        ? found.add(topic)
                                        : failed.add(failed(call, failure).setName(name))))
                .thenCompose(done -> TopicIds.resolve(call, ids))
                .thenCompose(resolved -> Futures.throttled(
                        call,
                        ids,
                        id -> resolved.find(id)
                                .handle((topic, failure) -> failure == null
                                        ? found.add(topic)
                                        : failed.addAll(failedById(call, id, resolved, failure)))))
                .thenApply(done -> respond(call, request, found, failed));
    }

    /** The same nodes as in the metadata. There are no separate controllers. */
    CompletableFuture<DescribeClusterResponseData> describeCluster(Call call, DescribeClusterRequestData request) {
        if (request.endpointType() != EndpointType.BROKER.id()) {
            throw Errors.MISMATCHED_ENDPOINT_TYPE.exception("this is a broker; use bootstrap.servers");
        }
        DescribeClusterResponseData response = new DescribeClusterResponseData()
                .setClusterId(BrokerList.clusterId(topology))
                .setControllerId(call.session().node());
        for (Broker broker : brokers.all()) {
            response.brokers()
                    .add(new DescribeClusterBroker()
                            .setBrokerId(broker.id())
                            .setRack(topology.zoneOf(broker.id()).orElse(null))
                            .setHost(broker.host())
                            .setPort(broker.port()));
        }
        if (request.includeClusterAuthorizedOperations()) {
            response.setClusterAuthorizedOperations(
                    AuthorizedOperations.ofCluster(call.session().permissions()));
        }
        return CompletableFuture.completedFuture(response);
    }

    private CompletableFuture<Topic> findOrCreate(Call call, String name) {
        return TopicResolver.find(call, name)
                .exceptionallyCompose(failure -> KafkaErrors.is(failure, ErrorCode.DESTINATION_UNKNOWN)
                        ? createUnlessPresent(call, name).thenCompose(created -> TopicResolver.find(call, name))
                        : CompletableFuture.failedFuture(failure));
    }

    private CompletableFuture<Void> createUnlessPresent(Call call, String name) {
        return TopicResolver.create(call, name, config.get(KafkaSettings.DEFAULT_PARTITIONS), Map.of())
                .exceptionallyCompose(failure -> KafkaErrors.is(failure, ErrorCode.DESTINATION_CONFLICT)
                        ? Futures.done()
                        : CompletableFuture.failedFuture(failure));
    }

    private static MetadataResponseTopic failed(Call call, Throwable failure) {
        ApiError error = KafkaErrors.of(failure);
        FailureLog.report(call, "metadata", error);
        boolean temporary = error.is(Errors.NOT_LEADER_OR_FOLLOWER) || error.is(Errors.KAFKA_STORAGE_ERROR);
        return new MetadataResponseTopic()
                .setErrorCode((temporary ? Errors.LEADER_NOT_AVAILABLE : error.error()).code());
    }

    /**
     * A topic without a name ends the metadata updates of a Java consumer for good, and it would take an empty name for the real
     * one. So that client gets no entry unless the topic can be named. It treats a missing ID as unknown, and asks again.
     */
    private static List<MetadataResponseTopic> failedById(Call call, Uuid id, TopicIds resolved, Throwable failure) {
        MetadataResponseTopic topic = failed(call, failure).setTopicId(id);
        topic.setName(resolved.nameOf(id)
                .filter(name -> topic.errorCode() == Errors.LEADER_NOT_AVAILABLE.code()
                        && call.session().permissions().sees(TopicResolver.destination(name)))
                .orElse(null));
        return topic.name() == null && call.connection().isJavaClient() ? List.of() : List.of(topic);
    }

    /** Every node serves administrative requests, so each names itself as the controller. */
    private MetadataResponseData respond(
            Call call, MetadataRequestData request, List<Topic> topics, List<MetadataResponseTopic> failed) {
        MetadataResponseData response = new MetadataResponseData()
                .setClusterId(BrokerList.clusterId(topology))
                .setControllerId(call.session().node());
        Permissions user = call.session().permissions();
        if (request.includeClusterAuthorizedOperations()) {
            response.setClusterAuthorizedOperations(AuthorizedOperations.ofCluster(user));
        }
        Set<Integer> live = new HashSet<>();
        for (Broker broker : brokers.all()) {
            live.add(broker.id());
            response.brokers()
                    .add(new MetadataResponseBroker()
                            .setNodeId(broker.id())
                            .setRack(topology.zoneOf(broker.id()).orElse(null))
                            .setHost(broker.host())
                            .setPort(broker.port()));
        }
        List<Topology.PartitionReplicas> logs = topology.partitions();
        List<MetadataResponseTopic> all = new ArrayList<>();
        for (Topic topic : topics) {
            MetadataResponseTopic described =
                    new MetadataResponseTopic().setName(topic.name()).setTopicId(topic.uuid());
            if (request.includeTopicAuthorizedOperations()) {
                described.setTopicAuthorizedOperations(AuthorizedOperations.ofTopic(user, topic.name()));
            }
            int epoch = LeaderEpochs.of(
                    logs.stream().mapToLong(Topology.PartitionReplicas::epoch).sum(), topic.firstEpoch());
            for (int index = 0; index < topic.partitionCount(); index++) {
                described
                        .partitions()
                        .add(describe(logs, topic.layout().partitionOf(index), live)
                                .setPartitionIndex(index)
                                .setLeaderEpoch(epoch));
            }
            all.add(described);
        }
        all.addAll(failed);
        KeyedLists.fill(response.topics(), all, MetadataResponseTopic::name, MetadataResponseTopic::setName);
        return response;
    }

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
