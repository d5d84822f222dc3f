package io.corduroy.client.engine;

import io.corduroy.client.engine.Request.Repetition;
import io.corduroy.protocol.ErrorCode;
import io.corduroy.protocol.LaneRange;
import io.corduroy.protocol.LaneRangeSet;
import io.corduroy.protocol.frame.ClientFrame;
import java.util.List;

/** Ends consumers where they consume: asked to, or because a partition has ended its share of one. */
final class ConsumerEnds {

    private final EngineOutbox outbox;
    private final Wire wire;
    private final Registry registry;

    ConsumerEnds(EngineOutbox outbox, Wire wire, Registry registry) {
        this.outbox = outbox;
        this.wire = wire;
        this.registry = registry;
    }

    /**
     * Closes a consumer on one partition.
     *
     * @param unseen what the application never saw, as that partition calls it
     */
    void close(ConsumerState consumer, List<LaneRange> unseen, Completion<Nothing> completion) {
        consumer.state = ConsumerState.State.CLOSING;
        LaneRangeSet returned = consumer.beginRelease(false, consumer.isBrowser() ? List.of() : unseen);
        registry.onReleasing(consumer);
        Runnable closed = () -> {
            consumer.state = ConsumerState.State.CLOSED;
            consumer.endRelease(returned);
            registry.onReleasing(consumer);
            registry.removeIfDone(consumer);
        };
        wire.submit(new Request(
                consumer.partition(),
                Repetition.REPEATED_UNLESS_FORGOTTEN,
                id -> new ClientFrame.CloseConsumer(
                        consumer.partition(), id, consumer.wireId(), consumer.keptBut(returned.toList())),
                answer -> {
                    closed.run();
                    completion.onDone(Nothing.NOTHING);
                },
                failure -> {
                    closed.run();
                    completion.onFailed(failure);
                }));
    }

    /** One of its partitions does not have it any more: then it is over on all of them, and its user is told. */
    void onLost(ConsumerState consumer, Failure failure) {
        registry.remove(consumer);
        if (consumer.hasClaims() && failure.code() != ErrorCode.DESTINATION_UNKNOWN) {
            registry.onDispossessed(consumer);
        }
        onFailed(consumer, failure);
    }

    /** Closes a consumer on all shares and tells its user why. */
    void onFailed(ConsumerState consumer, Failure failure) {
        consumer.window.end();
        closeAll(consumer.id());
        outbox.onConsumerClosed(consumer.id(), failure);
    }

    /** Closes a consumer wherever it is still open; what waits for its user goes back. */
    void closeAll(int consumerId) {
        for (ConsumerState share : registry.shares(consumerId)) {
            if (share.takesDeliveries()) {
                List<LaneRange> unseen = ShareSequence.inLanes(outbox.drop(consumerId, share::isFromHere));
                close(share, unseen, Completion.ignored());
            }
        }
    }
}
