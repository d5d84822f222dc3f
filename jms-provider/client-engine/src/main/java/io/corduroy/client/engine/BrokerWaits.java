package io.corduroy.client.engine;

import java.util.HashMap;
import java.util.Map;

/** Tells a session that waits for the broker from one whose application has stalled. */
final class BrokerWaits {
    /** For calls that belong to no session. */
    static final int CONNECTION = -1;

    /** A session that got an answer more recently than this is busy rather than blocked. */
    private static final long BLOCKED_MS = 1_000;

    private final Map<Integer, Calls> bySession = new HashMap<>();
    private long nowMs;

    private final class Calls {
        int pending;
        long answeredMs = nowMs;
        /** After a long wait the application needs a moment to make progress. */
        long resumingUntilMs = Long.MIN_VALUE;

        void onAnswered() {
            if (isBlocked()) {
                resumingUntilMs = nowMs + BLOCKED_MS;
            }
            pending--;
            answeredMs = nowMs;
        }

        boolean isBlocked() {
            return pending > 0 && nowMs - answeredMs >= BLOCKED_MS;
        }
    }

    /** Answers arrive in frames, so this clock is exact whenever it is read. */
    void onFrame(long timeMs) {
        nowMs = timeMs;
    }

    void onSessionOpened(int session) {
        bySession.put(session, new Calls());
    }

    void onSessionClosed(int session) {
        bySession.remove(session);
    }

    BrokerWaits() {
        onSessionOpened(CONNECTION);
    }

    /** Counts a call until its completion is told. */
    <T> Completion<T> track(int session, Completion<T> completion) {
        Calls calls = bySession.get(session);
        if (calls == null || !completion.isAwaited()) {
            return completion;
        }
        calls.pending++;
        return Completion.of(
                value -> {
                    calls.onAnswered();
                    completion.onDone(value);
                },
                failure -> {
                    calls.onAnswered();
                    completion.onFailed(failure);
                });
    }

    SendCompletion trackSend(int session, SendCompletion completion) {
        Calls calls = bySession.get(session);
        if (calls == null) {
            return completion;
        }
        calls.pending++;
        return new SendCompletion() {
            @Override
            public void onConfirmed(ProducerIdentity identity) {
                calls.onAnswered();
                completion.onConfirmed(identity);
            }

            @Override
            public void onFailed(Failure failure) {
                calls.onAnswered();
                completion.onFailed(failure);
            }
        };
    }

    /** Any blocked session counts, because a listener may send through another one. */
    boolean delays(int session) {
        return isResuming(session)
                || isResuming(CONNECTION)
                || bySession.values().stream().anyMatch(Calls::isBlocked);
    }

    private boolean isResuming(int session) {
        Calls calls = bySession.get(session);
        return calls != null && nowMs < calls.resumingUntilMs;
    }
}
