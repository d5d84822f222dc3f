package io.corduroy.client.engine;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.FrameType;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.ErrorCode;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Dispatches each server frame to the component that handles it. */
final class FrameDispatcher {

    private final ConnectionLifecycle life;
    private final PendingRequests requests;
    private final ResourceRegistry registry;
    private final BlockedSends blocked;
    private final CreditController credits;
    private final DeliveryReleaser releases;
    private final ConsumerCloser ends;
    private final EngineOutbox outbox;
    private long nowMs;

    FrameDispatcher(
            ConnectionLifecycle life,
            PendingRequests requests,
            ResourceRegistry registry,
            BlockedSends blocked,
            CreditController credits,
            DeliveryReleaser releases,
            ConsumerCloser ends,
            EngineOutbox outbox) {
        this.life = life;
        this.requests = requests;
        this.registry = registry;
        this.blocked = blocked;
        this.credits = credits;
        this.releases = releases;
        this.ends = ends;
        this.outbox = outbox;
    }

    void read(ServerFrame frame, long now) {
        nowMs = now;
        switch (FrameType.of(frame)) {
            case WELCOME -> life.onWelcome((ServerFrame.Welcome) frame);
            case REFUSED -> life.onRefused((ServerFrame.Refused) frame, nowMs);
            case IMAGE -> onImage((ServerFrame.Image) frame);
            case FAILED -> onFailed((ServerFrame.Failed) frame);
            case DESTINATION_OPENED -> onDestinationOpened((ServerFrame.DestinationOpened) frame);
            case SEND_CONFIRMED -> onSendConfirmed((ServerFrame.SendConfirmed) frame);
            case SEND_REJECTED -> onSendRejected((ServerFrame.SendRejected) frame);
            case LOG_REACHED -> onLogReached((ServerFrame.LogReached) frame);
            case NEAR_LIMIT -> onNearLimit((ServerFrame.NearLimit) frame);
            case CHUNK_CONFIRMED -> onChunkConfirmed((ServerFrame.ChunkConfirmed) frame);
            case DELIVER -> onDeliver((ServerFrame.Deliver) frame);
            case DRAINED -> onDrained((ServerFrame.Drained) frame);
            case CONSUMER_CLOSED -> onConsumerClosed((ServerFrame.ConsumerClosed) frame);
            case DESTINATION_DELETED -> onDestinationDeleted((ServerFrame.DestinationDeleted) frame);
            case FORGET_ROUTES -> onForgetRoutes((ServerFrame.ForgetRoutes) frame);
            case FORGET_DESTINATIONS -> onForgetDestinations((ServerFrame.ForgetDestinations) frame);
            case RECALL -> onRecall((ServerFrame.Recall) frame);
            case MORE_ROWS -> requests.onMoreRows((ServerFrame.MoreRows) frame);
            case ATTACHED,
                    DONE,
                    PRODUCER_OPENED,
                    FETCHED,
                    OFFSET_FOUND,
                    CHUNK,
                    BRANCH_DECIDED,
                    BRANCHES,
                    ROWS,
                    GROUP_REPLY -> requests.onResponse(frame.requestId(), frame);
            default -> {} // the link handles it, or it responds to a request that the engine never sends
        }
    }

    /** The bytes of a frame are valid during the call only. */
    static ByteBuffer copy(ByteBuffer bytes) {
        byte[] copied = new byte[bytes.remaining()];
        bytes.get(bytes.position(), copied);
        return ByteBuffer.wrap(copied);
    }

    private void onImage(ServerFrame.Image frame) {
        registry.onImage(frame.image());
    }

    private void onFailed(ServerFrame.Failed frame) {
        if (!requests.onRefusal(frame)) {
            requests.uplink.onRetriableRejection(frame.partition(), frame.text(), nowMs);
        }
    }

    private void onDestinationOpened(ServerFrame.DestinationOpened frame) {
        if (frame.requestId() != 0) {
            requests.onResponse(frame.requestId(), frame);
            return;
        }
        registry.destinationsOn(frame.partition()).stream()
                .filter(each -> each.isHome() && each.id == frame.destinationId())
                .forEach(home -> home.onSettings(frame.settings()));
    }

    private void onSendConfirmed(ServerFrame.SendConfirmed frame) {
        registry.producer(frame.partition(), frame.producer()).ifPresent(producer -> {
            producer.onConfirmed(frame);
            blocked.pump(producer);
        });
    }

    private void onSendRejected(ServerFrame.SendRejected frame) {
        if (frame.code().passes()) {
            requests.uplink.onRetriableRejection(frame.partition(), frame.text(), nowMs);
            return;
        }
        Failure failure = Failure.refused(frame.code(), frame.text());
        registry.producer(frame.partition(), frame.producer()).ifPresent(producer -> {
            if (frame.code() == ErrorCode.SEND_BLOCKED) {
                blocked.onBlocked(producer, frame);
            } else {
                producer.onRejected(frame, failure);
                blocked.pump(producer);
            }
        });
    }

    private void onLogReached(ServerFrame.LogReached frame) {
        registry.onLogReached(frame.partition(), frame.point());
    }

    private void onNearLimit(ServerFrame.NearLimit frame) {
        registry.producer(frame.partition(), frame.producer())
                .ifPresent(producer -> producer.onNearLimit(frame.sequence()));
    }

    private void onChunkConfirmed(ServerFrame.ChunkConfirmed frame) {
        registry.producer(frame.partition(), frame.producer()).ifPresent(producer -> {
            producer.onConfirmed(frame);
            blocked.pump(producer);
        });
    }

    private void onDeliver(ServerFrame.Deliver frame) {
        ConsumerState consumer = registry.findConsumer(frame.consumerId(), frame.partition());
        if (consumer == null) {
            return; // the consumer or its session is closed: the broker releases the message
        }
        consumer.bytes.onDelivered(frame.bufferBytes());
        consumer.window.nowMs = nowMs;
        if (consumer.isBrowser() && consumer.wasShown(frame)) {
            consumer.onShownBefore(); // a reopened browser starts from the beginning
            credits.grant(consumer, false);
            return;
        }
        Delivery delivery = new Delivery(
                frame.partition(),
                consumer.id(),
                frame.lane(),
                PartitionedSequence.of(consumer.queuePartition(), frame.sequence()),
                frame.deliveryCount(),
                registry.logIdOf(frame.partition()),
                frame.producer(),
                frame.producerSequence(),
                frame.timestampMs(),
                frame.expirationMs(),
                frame.deliveryTimeMs(),
                frame.bodyBytes(),
                frame.chunks(),
                frame.origin(),
                copy(frame.message()),
                frame.sentLane(),
                frame.fromStream(),
                false,
                frame.presumed());
        registry.onDelivered(consumer, delivery);
        boolean wanted = consumer.wants() && consumer.takesDeliveries();
        consumer.onDelivered(delivery);
        if ((!wanted || !outbox.deliver(delivery)) && !consumer.isBrowser()) {
            releases.onCameLate(consumer, delivery);
        } else {
            credits.grant(consumer, false); // the window may have grown
        }
    }

    private void onDrained(ServerFrame.Drained frame) {
        if (frame.neededBytes() > 0) {
            registry.consumer(frame.consumerId(), frame.partition())
                    .ifPresent(queuePartition -> credits.bytes.onNeeded(queuePartition, frame.neededBytes()));
        } else if (frame.requestId() == 0) {
            registry.consumer(frame.consumerId(), frame.partition()).ifPresent(this::onUnrequestedDrain);
        } else {
            requests.onResponse(frame.requestId(), frame);
        }
    }

    private void onUnrequestedDrain(ConsumerState queuePartition) {
        if (!queuePartition.isBrowser()) {
            credits.exact.onAnnounced(queuePartition);
            return;
        }
        queuePartition.onBrowsed();
        if (isBrowsed(registry.queuePartitions(queuePartition.id()))) {
            outbox.onBrowsed(queuePartition.id());
        }
    }

    private static boolean isBrowsed(List<ConsumerState> queuePartitions) {
        return queuePartitions.isEmpty()
                || (queuePartitions.get(0).window.isOf(queuePartitions.size())
                        && queuePartitions.stream().allMatch(ConsumerState::isBrowsed));
    }

    private void onConsumerClosed(ServerFrame.ConsumerClosed frame) {
        registry.consumer(frame.consumerId(), frame.partition())
                .ifPresent(consumer -> ends.onLost(consumer, Failure.refused(frame.code(), frame.text())));
    }

    private void onDestinationDeleted(ServerFrame.DestinationDeleted frame) {
        DestinationState known = registry.findHome(frame.destination());
        if (known == null || (known.partition == frame.partition() && known.id == frame.destinationId())) {
            registry.invalidate(frame.destination());
            outbox.onDestinationDeleted(frame.destination());
        }
    }

    private void onForgetRoutes(ServerFrame.ForgetRoutes frame) {
        registry.destinationsOn(frame.partition()).stream()
                .filter(each -> each.name.kind() == DestinationName.Kind.TOPIC && !each.isPartitioned())
                .forEach(each -> each.mayHaveMoved = true);
        if (outbox.forgetRoutes(frame.partition())) {
            requests.uplink.send(new ClientFrame.RoutesForgotten(frame.partition(), frame.round()));
        }
    }

    private void onForgetDestinations(ServerFrame.ForgetDestinations frame) {
        int partition = frame.partition();
        Set<Integer> ids = new HashSet<>(frame.destinationIds());
        for (DestinationState used : registry.destinationsInUseOn(partition)) {
            if (ids.remove(used.id)) { // opening it cancels the deletion, whatever the response
                requests.sendNow(new PendingRequest(
                        partition,
                        PendingRequest.Repetition.PER_LINK,
                        id -> new ClientFrame.OpenDestination(partition, id, used.storedName, false),
                        response -> {},
                        failure -> {}));
            }
        }
        for (DestinationState unused : registry.destinationsOn(partition)) {
            if (ids.contains(unused.id)) {
                unused.invalidate();
                registry.invalidate(unused.name);
                outbox.onDestinationDeleted(unused.name);
            }
        }
        requests.uplink.send(new ClientFrame.RoutesForgotten(partition, frame.round()));
    }

    private void onRecall(ServerFrame.Recall frame) {
        registry.consumer(frame.consumerId(), frame.partition()).ifPresent(releases::onRecall);
    }
}
