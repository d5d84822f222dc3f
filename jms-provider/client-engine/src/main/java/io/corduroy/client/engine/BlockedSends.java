package io.corduroy.client.engine;

import io.corduroy.client.engine.Request.Repetition;
import io.corduroy.protocol.ErrorCode;
import io.corduroy.protocol.frame.ClientFrame.AwaitRoom;
import io.corduroy.protocol.frame.ServerFrame.SendRejected;
import io.corduroy.transport.Log;

/** The client's side of the overflow policy {@code block}: keeps a blocked send, and those after it, until the broker has room. */
record BlockedSends(PendingRequests requests, Registry registry) {
    private static final Log LOG = Log.of(BlockedSends.class);

    void onBlocked(ProducerState producer, SendRejected frame) {
        if (!requests.isLive(producer.partition)) {
            return; // the next attachment sends everything again
        }
        LOG.debug("send blocked: session={} reason={}", producer.sessionId, frame.text());
        producer.onBlocked(frame.sequence());
        SessionState session = registry.session(producer.sessionId);
        awaitRoom(session, producer);
        Outgoing blocked = producer.blocked();
        if (blocked != null && session.failsBlockedSends) {
            blocked.onFailed(Failure.refused(ErrorCode.RESOURCE_EXHAUSTED, frame.text()));
        }
        pump(producer);
    }

    void limitWait(SessionState session, int maxWaitMs) {
        if (session.maxBlockMs == 0) {
            session.maxBlockMs = maxWaitMs;
            session.producers.values().stream()
                    .filter(producer -> producer.blocked() != null && requests.isLive(producer.partition))
                    .forEach(producer -> awaitRoom(session, producer));
        }
    }

    private void awaitRoom(SessionState session, ProducerState producer) {
        Outgoing blocked = producer.blocked();
        int maxWaitMs = session.maxBlockMs;
        Runnable resume = () -> {
            producer.onRoomFor(blocked);
            pump(producer);
        };
        requests.sendNow(new Request(
                producer.partition,
                Repetition.PER_LINK,
                id -> new AwaitRoom(producer.partition, id, producer.identity().number(), maxWaitMs),
                response -> resume.run(),
                failure -> resume.run()));
    }

    /** Sends more for a throttled producer after a response. */
    void pump(ProducerState producer) {
        if (producer.isThrottled()) {
            producer.pump(requests.uplink, requests.isLive(producer.partition));
        }
    }
}
