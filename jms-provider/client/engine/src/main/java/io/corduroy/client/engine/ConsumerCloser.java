package io.corduroy.client.engine;

import io.corduroy.client.engine.PendingRequest.Repetition;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.protocol.value.LaneRangeSet;
import java.util.List;

/** Closes consumers at the broker, on request or because a partition has closed one of their queue partitions. */
record ConsumerCloser(EngineOutbox outbox, PendingRequests requests, ResourceRegistry registry) {

    /**
     * Closes a consumer on one partition.
     *
     * @param unseen messages that the application never saw, as plain lane sequences
     */
    void close(ConsumerState consumer, List<LaneRange> unseen, Completion<Nothing> completion) {
        consumer.state = ConsumerState.State.CLOSING;
        LaneRangeSet returned = consumer.beginRelease(false, consumer.isBrowser() ? List.of() : unseen);
        consumer.closedEmpty = consumer.claimsExcept(returned.toList()).isEmpty();
        registry.onReleasing(consumer);
        Runnable closed = () -> {
            consumer.state = ConsumerState.State.CLOSED;
            consumer.endRelease(returned);
            registry.onReleasing(consumer);
            registry.removeIfDone(consumer);
        };
        requests.submit(PendingRequest.of(
                consumer.partition(),
                Repetition.REPEATED_UNLESS_EXPIRED,
                id -> new ClientFrame.CloseConsumer(
                        consumer.partition(), id, consumer.wireId(), consumer.claimsExcept(returned.toList())),
                completion.precededBy(closed)));
    }

    /** Handles the loss of a consumer on one partition: closes it on all and notifies the session. */
    void onLost(ConsumerState consumer, Failure failure) {
        registry.remove(consumer);
        if (consumer.hasClaims() && failure.code() != ErrorCode.DESTINATION_UNKNOWN) {
            registry.onConsumerLost(consumer);
        }
        onFailed(consumer, failure);
    }

    /** Closes a consumer on all queue partitions and reports the cause to the session. */
    void onFailed(ConsumerState consumer, Failure failure) {
        consumer.window.end();
        closeAll(consumer.id());
        outbox.onConsumerClosed(consumer.id(), failure);
    }

    /** Closes a consumer on all open queue partitions and releases its prefetched messages. */
    void closeAll(int consumerId) {
        for (ConsumerState queuePartition : registry.queuePartitions(consumerId)) {
            if (queuePartition.takesDeliveries()) {
                List<LaneRange> unseen =
                        PartitionedSequence.inLanes(outbox.drop(consumerId, queuePartition::isFromHere));
                close(queuePartition, unseen, Completion.ignored());
            }
        }
    }
}
