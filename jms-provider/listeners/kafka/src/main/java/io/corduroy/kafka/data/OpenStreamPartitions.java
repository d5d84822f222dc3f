package io.corduroy.kafka.data;

import io.corduroy.kafka.api.Call;
import io.corduroy.kafka.api.KafkaErrors;
import io.corduroy.kafka.topic.LeaderEpochs;
import io.corduroy.kafka.topic.Topic;
import io.corduroy.kafka.topic.TopicResolver;
import io.corduroy.protocol.destination.DestinationSetting;
import io.corduroy.protocol.destination.MetadataImage;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.ErrorCode;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.jspecify.annotations.Nullable;

/** The stream partitions that one connection has opened. */
final class OpenStreamPartitions {

    private static final int MAX_TOPICS = 10_000;
    private static final int DELETION_GRACE_MS = 3_000;

    private static final class OpenTopic {
        final Map<Integer, CompletableFuture<PartitionAddress>> queuePartitions = new HashMap<>();
        private @Nullable Call lookedUpFor;
        private @Nullable CompletableFuture<Topic> topic;

        /**
         * Once per request that opens stream partitions: since an earlier one, the topic may have been widened or
         * re-created.
         */
        @SuppressWarnings("ReferenceEquality") // the calls of a connection are equal
        CompletableFuture<Topic> lookUp(Call call, String name) {
            if (topic == null || lookedUpFor != call) {
                lookedUpFor = call;
                topic = TopicResolver.find(call, name);
            }
            return topic;
        }
    }

    private final Map<String, OpenTopic> topics = new HashMap<>();

    private OpenStreamPartitions() {}

    private static Map<String, OpenTopic> of(Call call) {
        return call.connection().get(OpenStreamPartitions.class, OpenStreamPartitions::new).topics;
    }

    /** The caller passes a failure, of this or of a request to the stream partition, to {@link #onFailure}. */
    static CompletableFuture<PartitionAddress> open(Call call, String name, int partition) {
        return open(call, name, partition, LeaderEpochs.NONE);
    }

    private static CompletableFuture<PartitionAddress> open(Call call, String name, int partition, int clientEpoch) {
        Map<String, OpenTopic> topics = of(call);
        if (topics.size() > MAX_TOPICS) {
            topics.clear();
        }
        OpenTopic open = topics.computeIfAbsent(name, missing -> new OpenTopic());
        return open.queuePartitions.computeIfAbsent(
                partition,
                missing -> open.lookUp(call, name)
                        .thenCompose(topic -> openQueuePartition(call, topic, partition, clientEpoch)));
    }

    /**
     * Sends a request to a stream partition, and once more to its successor if the topic has been re-created.
     *
     * @param clientEpoch the leader epoch in the client's metadata
     */
    static <T> CompletableFuture<T> use(
            Call call,
            String name,
            int partition,
            int clientEpoch,
            Function<PartitionAddress, CompletableFuture<T>> request) {
        CompletableFuture<PartitionAddress> opening = open(call, name, partition, clientEpoch);
        return opening.thenCompose(queuePartition -> request.apply(queuePartition)
                .exceptionallyCompose(failure -> isDeleted(failure)
                        ? reopen(call, name, partition, opening).thenCompose(request)
                        : CompletableFuture.failedFuture(failure)));
    }

    /** Whether a request to an open stream partition has failed because the stream partition no longer exists. */
    static boolean isDeleted(Throwable failure) {
        return KafkaErrors.is(failure, ErrorCode.DESTINATION_UNKNOWN);
    }

    /** Opens a partition whose stream partition, an earlier result of {@link #open}, has been deleted. */
    static CompletableFuture<PartitionAddress> reopen(
            Call call, String name, int partition, CompletableFuture<PartitionAddress> deleted) {
        OpenTopic open = of(call).get(name);
        if (open != null) {
            open.queuePartitions.remove(partition, deleted);
        }
        return open(call, name, partition);
    }

    /** Forgets the topic's stream partitions, which may have failed to open, and returns the error for the client. */
    static ApiError onFailure(Call call, String name, Throwable failure) {
        of(call).remove(name);
        return KafkaErrors.of(failure);
    }

    private static CompletableFuture<PartitionAddress> openQueuePartition(
            Call call, Topic topic, int partition, int clientEpoch) {
        if (partition < 0 || partition >= topic.partitionCount()) {
            throw Errors.UNKNOWN_TOPIC_OR_PARTITION.exception(
                    "topic \"" + topic.name() + "\" has no partition " + partition);
        }
        if (meansAnotherNode(call, topic, partition, clientEpoch)) {
            call.connection().onMisrouted();
        }
        return request(call, topic, partition, Map.of())
                .exceptionallyCompose(
                        failure -> topic.layout().isExplicit() && KafkaErrors.is(failure, ErrorCode.DESTINATION_UNKNOWN)
                                ? createMissing(call, topic, partition)
                                : CompletableFuture.failedFuture(failure));
    }

    /**
     * A client with the current epoch knows the leader, so it asks a follower only if the leader's name has led it there, as
     * an outdated DNS record does. It would repeat the request forever, because only a new connection resolves the name again.
     * KIP-1242 does not prevent that: a Java consumer that is bootstrapping again connects without saying which node it expects.
     */
    private static boolean meansAnotherNode(Call call, Topic topic, int partition, int clientEpoch) {
        MetadataImage image = call.session().image();
        int log = topic.layout().partitionOf(partition);
        if (clientEpoch == LeaderEpochs.NONE
                || clientEpoch != LeaderEpochs.of(image, topic.firstEpoch())
                || log > image.partitions().size()) {
            return false;
        }
        int leader = image.partitions().get(log - 1).leaderNode();
        return leader >= 0 && leader != call.session().node();
    }

    /**
     * A failover can interrupt the creation of a topic before all stream partitions exist. Given the layout, the log
     * partition confirms it with the home and creates the stream partition. That would cancel a deletion in progress,
     * which gets time to finish first.
     */
    private static CompletableFuture<PartitionAddress> createMissing(Call call, Topic topic, int partition) {
        CompletableFuture<Map<String, String>> layout = new CompletableFuture<>();
        call.session()
                .loop()
                .schedule(
                        DELETION_GRACE_MS,
                        () -> layout.complete(Map.of(
                                DestinationSetting.LAYOUT.key(), topic.layout().text())));
        return layout.thenCompose(settings -> request(call, topic, partition, settings));
    }

    private static CompletableFuture<PartitionAddress> request(
            Call call, Topic topic, int partition, Map<String, String> settings) {
        int log = topic.layout().partitionOf(partition);
        return call.session()
                .request(
                        log,
                        ServerFrame.DestinationOpened.class,
                        id -> new ClientFrame.OpenDestination(
                                log, id, topic.queuePartitionName(partition), false, settings, false))
                .thenApply(
                        opened -> new PartitionAddress(log, opened.destinationId(), topic.uuid(), topic.firstEpoch()));
    }
}
