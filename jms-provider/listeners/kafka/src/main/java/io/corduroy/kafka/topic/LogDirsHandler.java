package io.corduroy.kafka.topic;

import io.corduroy.broker.access.Right;
import io.corduroy.kafka.api.ApiHandler;
import io.corduroy.kafka.api.Call;
import io.corduroy.kafka.api.Futures;
import io.corduroy.kafka.api.KafkaErrors;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.server.cluster.Topology;
import io.corduroy.server.config.NodeConfig;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiPredicate;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
import org.apache.kafka.common.message.DescribeLogDirsResponseData.DescribeLogDirsPartition;
import org.apache.kafka.common.message.DescribeLogDirsResponseData.DescribeLogDirsResult;
import org.apache.kafka.common.message.DescribeLogDirsResponseData.DescribeLogDirsTopic;
import org.apache.kafka.common.protocol.Errors;

/** Describes the node's data directory: the stream partitions that have a replica here, with their retained bytes. */
record LogDirsHandler(NodeConfig config, Topology topology) implements ApiHandler<DescribeLogDirsRequestData> {

    private static final String IN_MEMORY = "memory";
    private static final int PARALLEL_TOPICS = 4;

    @Override
    public CompletableFuture<DescribeLogDirsResponseData> handle(Call call, DescribeLogDirsRequestData request) {
        if (!call.session().permissions().has(Right.MONITOR)) {
            throw Errors.CLUSTER_AUTHORIZATION_FAILED.exception();
        }
        Map<String, Set<Integer>> wanted = new HashMap<>();
        if (request.topics() != null) {
            request.topics()
                    .forEach(topic -> wanted.computeIfAbsent(topic.topic(), name -> new HashSet<>())
                            .addAll(topic.partitions()));
        }
        BiPredicate<String, Integer> isWanted = (topic, partition) ->
                request.topics() == null || wanted.getOrDefault(topic, Set.of()).contains(partition);
        Set<Integer> local = topology.partitions().stream()
                .filter(log -> log.replicas().contains(call.session().node()))
                .map(Topology.PartitionReplicas::partition)
                .collect(Collectors.toSet());
        return TopicList.of(call)
                .thenCompose(list -> Futures.throttled(
                        call,
                        PARALLEL_TOPICS,
                        list.topics(),
                        topic -> describe(
                                call,
                                topic,
                                partition -> local.contains(topic.layout().partitionOf(partition))
                                        && isWanted.test(topic.name(), partition))))
                .thenApply(topics -> new DescribeLogDirsResponseData()
                        .setResults(List.of(directory()
                                .setTopics(topics.stream()
                                        .filter(topic -> !topic.partitions().isEmpty())
                                        .toList()))));
    }

    /** The sizes come from the leaders, so a topic with an offline log is left out. */
    private static CompletableFuture<DescribeLogDirsTopic> describe(Call call, Topic topic, IntPredicate included) {
        DescribeLogDirsTopic described = new DescribeLogDirsTopic().setName(topic.name());
        LayoutQueries logs = LayoutQueries.of(call);
        if (IntStream.range(0, topic.partitionCount()).noneMatch(included)
                || !logs.isOnline(call, LayoutRows.homeOf(call.session().image(), topic.name()))
                || !topic.layout().partitions().stream().allMatch(log -> logs.isOnline(call, log))) {
            return CompletableFuture.completedFuture(described);
        }
        return call.session()
                .admin(AdminVerb.STREAM_OFFSETS, TopicResolver.named(topic.name()))
                .exceptionallyCompose(failure -> KafkaErrors.is(failure, ErrorCode.DESTINATION_UNKNOWN)
                        ? CompletableFuture.completedFuture(List.of())
                        : CompletableFuture.failedFuture(failure))
                .thenApply(rows -> described.setPartitions(rows.stream()
                        .map(row -> new DescribeLogDirsPartition()
                                .setPartitionIndex((int) AdminColumn.STREAM_PARTITION.numberIn(row))
                                .setPartitionSize(AdminColumn.RETAINED_BYTES.numberIn(row)))
                        .filter(each ->
                                each.partitionIndex() < topic.partitionCount() && included.test(each.partitionIndex()))
                        .toList()));
    }

    private DescribeLogDirsResult directory() {
        return config.dataDirectory()
                .map(path -> new DescribeLogDirsResult()
                        .setLogDir(path.toAbsolutePath().toString())
                        .setTotalBytes(path.toFile().getTotalSpace())
                        .setUsableBytes(path.toFile().getUsableSpace()))
                .orElseGet(() -> new DescribeLogDirsResult().setLogDir(IN_MEMORY));
    }
}
