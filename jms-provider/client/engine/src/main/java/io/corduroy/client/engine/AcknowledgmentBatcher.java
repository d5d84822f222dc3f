package io.corduroy.client.engine;

import io.corduroy.client.engine.PendingRequest.Repetition;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.protocol.value.LaneRangeSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Batches the acknowledgments of an event-loop turn by consumer, and sends them before any request that depends on
 * them.
 */
final class AcknowledgmentBatcher {

    /** Stands for the consumer's session. */
    static final int OWN_SESSION = 0;

    private final EngineOutbox outbox;
    private final ResourceRegistry registry;
    private final ResourceOpener opener;
    private final CreditController credits;
    private final List<Batch> batched = new ArrayList<>();

    /** The session is usually the consumer's; an application server's sessions acknowledge for another session. */
    private record Batch(int sessionId, ConsumerState consumer) {}

    AcknowledgmentBatcher(
            EngineOutbox outbox, ResourceRegistry registry, ResourceOpener opener, CreditController credits) {
        this.outbox = outbox;
        this.registry = registry;
        this.opener = opener;
        this.credits = credits;
    }

    void acknowledgeThrough(
            int sessionId, int consumerId, boolean transacted, List<LaneRange> ranges, Completion<Nothing> completion) {
        if (PartitionedSequence.isFromHome(ranges)) {
            acknowledgeQueuePartition(sessionId, consumerId, 0, transacted, ranges, completion);
            return;
        }
        Map<Integer, List<LaneRange>> queuePartitions = PartitionedSequence.byQueuePartition(ranges);
        Completion<Nothing> all =
                queuePartitions.size() == 1 ? completion : Countdown.awaitingAll(queuePartitions.size(), completion);
        queuePartitions.forEach((queuePartition, each) ->
                acknowledgeQueuePartition(sessionId, consumerId, queuePartition, transacted, each, all));
    }

    private void acknowledgeQueuePartition(
            int sessionId,
            int consumerId,
            int queuePartition,
            boolean transacted,
            List<LaneRange> ranges,
            Completion<Nothing> completion) {
        Optional<ConsumerState> found = registry.queuePartition(consumerId, queuePartition);
        if (found.isPresent()) {
            int through = sessionId == OWN_SESSION ? found.get().spec.sessionId() : sessionId;
            acknowledge(through, found.get(), transacted, ranges, completion);
        } else {
            if (transacted) { // the messages are redelivered elsewhere, so the rest must not be committed
                registry.lostConsumers(consumerId, queuePartition)
                        .ifPresent(lost -> registry.findSession(
                                        sessionId == OWN_SESSION ? lost.spec.sessionId() : sessionId)
                                .ifPresent(session -> session.transaction().onFailedAt(lost.partition(), unknown())));
            }
            completion.onFailed(unknown());
        }
    }

    private static Failure unknown() {
        return Failure.refused(ErrorCode.DELIVERY_UNKNOWN, "the consumer is closed and its messages were released");
    }

    private static Failure doubtful() {
        return Failure.refused(
                ErrorCode.DELIVERY_UNKNOWN,
                "the disconnect exceeded the grace period: NON_PERSISTENT messages may have gone to other consumers"
                        + " and be delivered twice; the rest is acknowledged");
    }

    private void acknowledge(
            int sessionId,
            ConsumerState consumer,
            boolean transacted,
            List<LaneRange> ranges,
            Completion<Nothing> completion) {
        if (!consumer.hasPendingAcknowledgments(sessionId)) {
            batched.add(new Batch(sessionId, consumer));
        }
        dropSecondCopies(consumer, ranges);
        consumer.addAcknowledgment(sessionId, transacted, ranges, completion);
    }

    /** Drops the buffered second copies of messages whose first copies the application has settled. Returns whether there were any. */
    boolean dropSecondCopies(ConsumerState consumer, List<LaneRange> settled) {
        LaneRangeSet again = consumer.settleTwice(settled);
        if (!again.isEmpty()) {
            List<LaneRange> dropped = outbox.drop(
                    consumer.id(),
                    waiting -> consumer.isFromHere(waiting)
                            && again.contains(waiting.lane(), PartitionedSequence.inLane(waiting.sequence())));
            consumer.window.onDropped(
                    dropped.stream().mapToLong(LaneRange::count).sum());
        }
        return !again.isEmpty();
    }

    void sendAll() {
        if (!batched.isEmpty()) {
            List<Batch> dirty = List.copyOf(batched);
            batched.clear();
            dirty.forEach(this::send);
        }
    }

    /** Sends the batched acknowledgments of a session or its consumers, so that they precede its next request. */
    void sendOf(int sessionId) {
        if (!batched.isEmpty()) {
            List<Batch> dirty = new ArrayList<>();
            batched.removeIf(each -> isOf(sessionId, each) && dirty.add(each));
            dirty.forEach(this::send);
        }
    }

    private static boolean isOf(int sessionId, Batch each) {
        return each.sessionId() == sessionId || each.consumer().spec.sessionId() == sessionId;
    }

    private void send(Batch each) {
        ConsumerState consumer = each.consumer();
        PendingAcknowledgment pending = consumer.takePendingAcknowledgments(each.sessionId());
        List<LaneRange> ranges = pending.ranges.toList();
        List<Completion<Nothing>> completions = pending.completions;
        if (ranges.isEmpty()) {
            registry.removeIfDone(consumer);
            complete(completions, pending.isDoubtful);
            return;
        }
        Optional<SessionState> found = registry.findSession(each.sessionId());
        if (found.isEmpty()) {
            completions.forEach(completion -> completion.onFailed(Failure.sessionClosed()));
            return;
        }
        SessionState session = found.get();
        long count = pending.ranges.count();
        boolean outright = !pending.transacted;
        if (!outright) {
            session.transaction().onAcknowledged(consumer, ranges, count);
        }
        long number = outright ? 0 : session.transaction().number;
        session.onAcknowledgmentSent();
        consumer.window.onAcknowledgmentSent(count);
        boolean patient = outright && pending.mayLinger() && !consumer.window.needsConfirmations();
        int[] sent = {0};
        int replacements = consumer.replacements();
        Predicate<Boolean> responded = accepted -> {
            if (consumer.replacements() == replacements) {
                if (accepted) {
                    dropSecondCopies(consumer, ranges);
                }
                consumer.onAcknowledgmentAnswered(ranges);
            }
            consumer.window.onAcknowledgmentResponse(count);
            boolean doubtful = pending.isDoubtful;
            if (outright) {
                doubtful |= consumer.replacements() == replacements && consumer.onAcknowledgmentDone(ranges);
                registry.removeIfDone(consumer);
            }
            credits.grantAll(consumer.id(), false);
            consumer.window.onCreditGranted();
            return doubtful;
        };
        opener.submit(
                consumer.partition(),
                outright ? Repetition.REPEATED : Repetition.OF_TRANSACTION,
                id -> {
                    sent[0]++;
                    boolean replaced = consumer.replacements() != replacements; // while queued for a link
                    if (replaced && outright) {
                        consumer.onFormerAcknowledged(ranges);
                    }
                    return new ClientFrame.Acknowledge(
                            consumer.partition(),
                            id,
                            session.id,
                            consumer.wireId(),
                            number,
                            replaced ? List.of() : ranges,
                            patient);
                },
                Completion.of(
                        done -> {
                            complete(completions, responded.test(true));
                            session.onAcknowledgmentResponse();
                        },
                        failure -> {
                            boolean wasDone = outright && sent[0] > 1 && wasAppliedBefore(consumer, failure);
                            boolean doubtful = responded.test(wasDone);
                            if (wasDone) {
                                complete(completions, doubtful);
                            } else {
                                completions.forEach(completion -> completion.onFailed(failure));
                            }
                            session.onAcknowledgmentResponse();
                        }));
    }

    private static void complete(List<Completion<Nothing>> completions, boolean isDoubtful) {
        completions.forEach(completion -> {
            if (isDoubtful) {
                completion.onFailed(doubtful());
            } else {
                completion.onDone(Nothing.NOTHING);
            }
        });
    }

    /**
     * Whether a retried acknowledgment was already applied. A closed consumer then holds nothing, so the broker removes
     * it when it resumes. No other consumer can have received its messages unless the broker expired this client.
     */
    private static boolean wasAppliedBefore(ConsumerState consumer, Failure failure) {
        return failure.code() == ErrorCode.DELIVERY_UNKNOWN
                && consumer.state == ConsumerState.State.CLOSED
                && !consumer.wasClientExpired();
    }
}
