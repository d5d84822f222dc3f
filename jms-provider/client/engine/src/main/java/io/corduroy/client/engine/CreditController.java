package io.corduroy.client.engine;

import io.corduroy.protocol.frame.ClientFrame;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Grants credit to consumers and reports their progress to the broker. */
final class CreditController {

    final ExactCredit exact;
    final ByteGrants bytes;
    private final PendingRequests requests;
    private final ResourceRegistry registry;
    private boolean stopped;

    CreditController(PendingRequests requests, ResourceRegistry registry, EngineOutbox outbox) {
        this.requests = requests;
        this.registry = registry;
        bytes = new ByteGrants(requests, outbox, consumerId -> grantAll(consumerId, false));
        exact = new ExactCredit(requests, registry, bytes);
    }

    /**
     * Grants the credit that is due to a consumer.
     *
     * @param atOnce whether to grant even a single credit
     */
    void grant(ConsumerState consumer, boolean atOnce) {
        bytes.grant(consumer);
        if (!exact.serves(consumer)) {
            grantOwnPart(consumer, atOnce);
        } else if (consumer.granted() == 0) {
            exact.grant(consumer.id());
        }
    }

    private void grantOwnPart(ConsumerState consumer, boolean atOnce) {
        if (isReachable(consumer)) {
            sendCredit(consumer, consumer.creditDue(isFlowing(consumer), atOnce));
        }
    }

    /** Grants credit on all queue partitions of a consumer, which use one window. */
    void grantAll(int consumerId, boolean atOnce) {
        boolean[] anyExact = {false};
        registry.forEachQueuePartition(consumerId, queuePartition -> {
            bytes.grant(queuePartition);
            if (exact.serves(queuePartition)) {
                anyExact[0] = true;
            } else {
                grantOwnPart(queuePartition, atOnce);
            }
        });
        if (anyExact[0]) {
            exact.grant(consumerId);
        }
    }

    /** Takes back credit that was granted to a window which has shrunk. Deliveries that cross the frame only exceed the window. */
    void withdrawSurplus(ConsumerState queuePartition) {
        long surplus = queuePartition.window.surplusOf(queuePartition.granted());
        if (surplus > 0
                && !queuePartition.window.exact
                && queuePartition.bytes.isEnforced()
                && queuePartition.bytes.limit() > 0
                && isReachable(queuePartition)) {
            queuePartition.onGranted(-surplus);
            bytes.sendLimit(queuePartition, (int) surplus);
        }
    }

    /** Has the prefetch recalled now: a competitor that opens could not take it after it has received a later message. */
    void returnHoard(ConsumerState queuePartition) {
        if (queuePartition.competes() && isReachable(queuePartition)) {
            suspend(List.of(queuePartition));
        }
    }

    private boolean isReachable(ConsumerState queuePartition) {
        return queuePartition.state == ConsumerState.State.OPEN && requests.isLive(queuePartition.partition());
    }

    /** Reports the message that the application gets; returns false if the broker is unreachable. */
    boolean reportProcessing(Delivery delivery) {
        int partition = delivery.partition();
        if (!requests.isLive(partition)) {
            return false;
        }
        int wireId = registry.queuePartition(
                        delivery.consumerId(), PartitionedSequence.queuePartitionOf(delivery.sequence()))
                .map(ConsumerState::wireId)
                .orElse(0);
        requests.uplink.send(
                new ClientFrame.Processing(partition, wireId, PartitionedSequence.inLanes(List.of(delivery.range()))));
        return true;
    }

    Optional<ReceiptRoute> receiptRouteOf(Delivery delivery) {
        int partition = delivery.partition();
        if (!requests.isLive(partition)) {
            return Optional.empty();
        }
        return registry.queuePartition(delivery.consumerId(), PartitionedSequence.queuePartitionOf(delivery.sequence()))
                .filter(consumer -> consumer.partition() == partition && consumer.hasCurrentSequencesOnly())
                .map(consumer -> new ReceiptRoute(requests.uplink.linkTo(partition), consumer.wireId()));
    }

    void onStarted() {
        stopped = false;
    }

    /** Suspends competing consumers, so that the broker recalls their credit and prefetch, and returns them. */
    List<ConsumerState> onStopped() {
        if (stopped || !registry.isFlowing()) {
            return List.of();
        }
        stopped = true;
        return suspend(registry.consumers().stream().filter(this::isSuspended).toList());
    }

    /** Returns those that a leader was told of; the others have no credit. */
    List<ConsumerState> suspend(List<ConsumerState> consumers) {
        List<ConsumerState> suspended = new ArrayList<>();
        for (ConsumerState consumer : consumers) {
            if (consumer.takesDeliveries() && requests.isLive(consumer.partition())) {
                requests.uplink.send(new ClientFrame.Suspend(consumer.partition(), consumer.wireId()));
                suspended.add(consumer);
            }
        }
        return suspended;
    }

    /**
     * Completes when the broker has processed the suspensions, or its link is lost. Suspend has no response, but a partition
     * runs a client's commands in order, so one drain per partition confirms them all.
     */
    void awaitSuspension(List<ConsumerState> suspended, Completion<Nothing> completion) {
        Map<Integer, Integer> wireIds = new TreeMap<>();
        suspended.forEach(consumer -> wireIds.put(consumer.partition(), consumer.wireId()));
        Countdown.forEach(
                wireIds.entrySet(),
                completion,
                (each, all) -> requests.submit(PendingRequest.of(
                        each.getKey(),
                        PendingRequest.Repetition.NEVER,
                        id -> new ClientFrame.Drain(each.getKey(), id, each.getValue()),
                        Completion.of(all::onDone, lost -> all.onDone(Nothing.NOTHING)))));
    }

    /** Whether a consumer may grant credit. */
    boolean isFlowing(ConsumerState consumer) {
        return registry.isFlowing() && !isSuspended(consumer);
    }

    private boolean isSuspended(ConsumerState consumer) {
        return stopped && consumer.competes();
    }

    private void sendCredit(ConsumerState consumer, long count) {
        if (count > 0 && isReachable(consumer)) {
            requests.uplink.send(new ClientFrame.Credit(consumer.partition(), consumer.wireId(), (int) count));
        }
    }
}
