package io.corduroy.client.engine;

import io.corduroy.client.engine.PendingRequest.Repetition;
import io.corduroy.protocol.frame.ClientFrame.AwaitRoom;
import io.corduroy.protocol.frame.ClientFrame.ExceedLimit;
import io.corduroy.protocol.frame.ServerFrame.SendRejected;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.transport.loop.Log;
import java.util.List;

/**
 * The client's side of the overflow policy {@code block}: keeps a blocked send, and those after it, until the broker has room. A
 * client that is short of memory has it stored beyond the limit instead, and waits for room afterwards.
 */
final class BlockedSends {
    private static final Log LOG = Log.of(BlockedSends.class);

    private final PendingRequests requests;
    private final ResourceRegistry registry;
    private final EngineOutbox outbox;
    private boolean mayHaveBlocked;

    BlockedSends(PendingRequests requests, ResourceRegistry registry, EngineOutbox outbox) {
        this.requests = requests;
        this.registry = registry;
        this.outbox = outbox;
    }

    void onBlocked(ProducerState producer, SendRejected frame) {
        if (!requests.isLive(producer.partition)) {
            return; // the next attachment sends everything again
        }
        LOG.debug("send blocked: session={} reason={}", producer.sessionId, frame.text());
        producer.onBlocked(frame.sequence());
        SessionState session = registry.session(producer.sessionId);
        if (outbox.mustStoreBlockedSends() && store(session, producer)) {
            return;
        }
        mayHaveBlocked = true;
        awaitRoom(session, producer);
        OutgoingSend blocked = producer.blocked();
        if (blocked != null && session.failsBlockedSends) {
            blocked.onFailed(Failure.refused(ErrorCode.RESOURCE_EXHAUSTED, frame.text()));
        }
        pump(producer);
    }

    void limitWait(SessionState session, int maxWaitMs) {
        if (session.maxBlockMs == 0 || maxWaitMs < session.maxBlockMs) {
            session.maxBlockMs = maxWaitMs;
            for (ProducerState producer : List.copyOf(session.producers.values())) {
                if (producer.blocked() != null && requests.isLive(producer.partition)) {
                    awaitRoom(session, producer);
                }
                producer.onRoomAfterExcess();
            }
        }
    }

    private void awaitRoom(SessionState session, ProducerState producer) {
        OutgoingSend blocked = producer.blocked();
        int maxWaitMs = session.maxBlockMs;
        Runnable resume = () -> {
            producer.onRoomFor(blocked);
            pump(producer);
        };
        requests.sendNow(new PendingRequest(
                producer.partition,
                Repetition.PER_LINK,
                id -> new AwaitRoom(producer.partition, id, producer.identity().number(), maxWaitMs),
                response -> resume.run(),
                failure -> resume.run()));
    }

    void storeAll() {
        if (mayHaveBlocked) {
            mayHaveBlocked = false;
            for (SessionState session : List.copyOf(registry.sessions())) {
                List.copyOf(session.producers.values()).forEach(producer -> store(session, producer));
            }
        }
    }

    /** Returns false if the producer has no blocked send, or if its session is closing. */
    private boolean store(SessionState session, ProducerState producer) {
        int partition = producer.partition;
        if (!(producer.blocked() instanceof PendingSend send)
                || session.maxBlockMs != 0
                || !requests.isLive(partition)) {
            return false;
        }
        Runnable responded = producer.beginExcess(send.completion.onExceedingLimit());
        requests.sendNow(PendingRequest.of(
                partition,
                Repetition.FAILS_WITH_LINK,
                id -> new ExceedLimit(partition, id, producer.identity().number()),
                Completion.<Nothing>ignored().precededBy(responded)));
        producer.onRoomFor(send);
        pump(producer);
        return true;
    }

    /**
     * Fails a transaction whose sends wait for room. The broker has skipped them, so it cannot commit.
     *
     * @param evenIfSent whether to fail it for any unconfirmed send; only before its commit has begun
     */
    void giveUp(SessionState session, TransactionState tx, boolean evenIfSent, Failure why) {
        for (ProducerState producer : List.copyOf(session.producers.values())) {
            if (!tx.isOver() && (evenIfSent || producer.blocked() != null)) {
                producer.failSendsOf(tx, evenIfSent, why);
            }
        }
        if (tx.rollbackCause().isPresent()) {
            for (ProducerState producer : List.copyOf(session.producers.values())) {
                producer.failRequestsOf(tx, tx.rollbackCause().get());
                producer.pump(requests.uplink, requests.isLive(producer.partition));
            }
        }
    }

    /** Sends more for a throttled producer after a response. */
    void pump(ProducerState producer) {
        if (producer.isThrottled()) {
            producer.pump(requests.uplink, requests.isLive(producer.partition));
        }
    }
}
