package io.corduroy.client.engine;

import io.corduroy.client.engine.PendingRequest.Repetition;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.protocol.value.LaneRangeSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Releases deliveries that were rolled back, expired, recalled or arrived too late. */
record DeliveryReleaser(
        EngineOutbox outbox,
        ResourceRegistry registry,
        ResourceOpener opener,
        CreditController credits,
        AcknowledgmentBatcher acknowledgments) {

    enum Reason {
        SEEN,
        /** Seen, but returned by closing the consumer and not by a failure. */
        CLOSED,
        /** Seen, and not to be delivered again. */
        DEAD,
        /** Not counted, and free for any consumer, also out of order. */
        DECLINED,
        RECALLED,
        UNWANTED;

        boolean isSeen() {
            return this == SEEN || this == CLOSED || this == DEAD;
        }
    }

    void release(int consumerId, Reason reason, List<LaneRange> ranges, Completion<Nothing> completion) {
        if (PartitionedSequence.isFromHome(ranges)) {
            releaseQueuePartition(consumerId, 0, reason, ranges, completion);
            return;
        }
        Map<Integer, List<LaneRange>> queuePartitions = PartitionedSequence.byQueuePartition(ranges);
        Countdown all = Countdown.awaitingAll(queuePartitions.size(), completion);
        queuePartitions.forEach(
                (queuePartition, each) -> releaseQueuePartition(consumerId, queuePartition, reason, each, all));
    }

    private void releaseQueuePartition(
            int consumerId, int queuePartition, Reason reason, List<LaneRange> ranges, Completion<Nothing> completion) {
        Optional<ConsumerState> found = registry.queuePartition(consumerId, queuePartition);
        if (found.isEmpty() || ranges.isEmpty()) {
            completion.onDone(Nothing.NOTHING);
            return;
        }
        ConsumerState consumer = found.get();
        acknowledgments.sendOf(consumer.spec.sessionId());
        submit(consumer, reason, ranges, completion);
        if (!reason.isSeen()) {
            consumer.window.onTaken(ranges.stream().mapToLong(LaneRange::count).sum());
            credits.grantAll(consumer.id(), false);
        } else if (acknowledgments.dropSecondCopies(consumer, ranges)) { // the broker has taken those back too
            credits.grantAll(consumer.id(), false);
        }
    }

    /** Makes a frame that says something about messages, which the consumer goes on holding. */
    interface Note {
        ClientFrame.Release of(int partition, long requestId, int consumerId, List<LaneRange> ranges);
    }

    void note(Note note, int consumerId, List<LaneRange> ranges, Completion<Nothing> completion) {
        Map<Integer, List<LaneRange>> queuePartitions = PartitionedSequence.byQueuePartition(ranges);
        Countdown all = Countdown.awaitingAll(queuePartitions.size(), completion);
        queuePartitions.forEach((queuePartition, each) -> registry.queuePartition(consumerId, queuePartition)
                .ifPresentOrElse(
                        consumer -> opener.submit(
                                consumer.partition(),
                                Repetition.REPEATED_UNLESS_EXPIRED,
                                id -> note.of(consumer.partition(), id, consumer.wireId(), each),
                                all),
                        () -> all.onDone(Nothing.NOTHING)));
    }

    /** Releases the buffered messages that a partition has recalled. */
    void onRecall(ConsumerState consumer) {
        List<LaneRange> unseen = PartitionedSequence.inLanes(outbox.recall(consumer.id(), consumer::isFromHere));
        consumer.onRecalled(unseen.stream().mapToLong(LaneRange::count).sum());
        submit(consumer, Reason.RECALLED, unseen, Completion.ignored()); // even if empty: the broker waits for it
    }

    /** Releases a delivery that arrived after its consumer closed or its pull ended. */
    void onCameLate(ConsumerState consumer, Delivery delivery) {
        consumer.window.onTaken(1);
        submit(consumer, Reason.UNWANTED, PartitionedSequence.inLanes(List.of(delivery.range())), Completion.ignored());
    }

    private void submit(ConsumerState consumer, Reason reason, List<LaneRange> ranges, Completion<Nothing> completion) {
        boolean seen = reason.isSeen();
        // A recall ends with its link: repeated on the next one, the response must not end another recall.
        boolean[] responds = {reason == Reason.RECALLED && opener.attached(consumer.partition())};
        LaneRangeSet release = consumer.beginRelease(seen, ranges);
        registry.onReleasing(consumer);
        Runnable responded = () -> {
            consumer.endRelease(release);
            registry.onReleasing(consumer);
            registry.removeIfDone(consumer);
        };
        opener.submit(
                consumer.partition(),
                Repetition.REPEATED_UNLESS_EXPIRED,
                id -> {
                    boolean unsolicited = reason != Reason.SEEN && reason != Reason.DEAD && !responds[0];
                    responds[0] = false;
                    return new ClientFrame.Release(
                            consumer.partition(),
                            id,
                            consumer.spec.sessionId(),
                            consumer.wireId(),
                            seen,
                            release.toList(),
                            unsolicited,
                            reason == Reason.DEAD || reason == Reason.DECLINED);
                },
                completion.precededBy(responded));
    }
}
