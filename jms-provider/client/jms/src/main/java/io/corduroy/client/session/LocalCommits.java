package io.corduroy.client.session;

import io.corduroy.client.engine.ClientEngine;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Nothing;
import io.corduroy.client.link.ConnectionCore;
import io.corduroy.client.link.PendingResponse;
import io.corduroy.client.link.TransactionWait;
import io.corduroy.protocol.value.LaneRange;
import jakarta.jms.JMSException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Commits a session's local transactions. A commit that waits behind the rate limit cannot be taken back, so a caller that gives up
 * leaves it running, and the session's next transaction waits for its end.
 */
final class LocalCommits {
    private final ConnectionCore core;
    private final int sessionId;
    private final TransactionWait wait;

    /** Completes when the commit that was left running has ended. */
    private volatile @Nullable CompletableFuture<?> left;

    LocalCommits(ConnectionCore core, int sessionId, long timeoutMs) {
        this.core = core;
        this.sessionId = sessionId;
        this.wait = new TransactionWait(core, timeoutMs, (engine, why) -> engine.giveUpCommit(sessionId, why));
    }

    /**
     * Commits, and acknowledges the seen messages.
     *
     * @return false if the commit was left running; if it fails, the messages are redelivered
     */
    boolean commit(Map<Integer, List<LaneRange>> seen) throws JMSException {
        CompletableFuture<Boolean> committed = new CompletableFuture<>();
        PendingResponse<Nothing> response = core.requestNow((engine, reply) -> {
            seen.forEach((consumerId, ranges) ->
                    engine.acknowledgeThrough(sessionId, consumerId, true, ranges, Completion.ignored()));
            engine.commit(
                    sessionId,
                    Completion.of(
                            done -> {
                                committed.complete(true);
                                reply.onDone(done);
                            },
                            failure -> {
                                committed.complete(false);
                                reply.onFailed(failure);
                            }));
        });
        if (wait.await(response, core.status()::isThrottled).isPresent()) {
            return true;
        }
        Consumer<ClientEngine> release = engine ->
                seen.forEach((consumerId, ranges) -> engine.release(consumerId, true, ranges, Completion.ignored()));
        left = committed.thenAccept(success -> {
            if (!success) {
                core.post(release);
            }
        });
        return false;
    }

    /** The exception for a commit that was left running. */
    JMSException unknownOutcome() {
        return new JMSException(
                "the rate limit held up the commit until " + wait.cause() + "; it may still take effect", code());
    }

    /** Waits for the commit that was left running, if there is one. Call it before the session's next send or commit. */
    void awaitPrevious() throws JMSException {
        awaitPrevious(true);
    }

    /** The same before a rollback, which always completes. */
    void awaitPreviousQuietly() throws JMSException {
        awaitPrevious(false);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the callback only wakes this thread
    private void awaitPrevious(boolean mayLeave) throws JMSException {
        CompletableFuture<?> running = left;
        if (running == null) {
            return;
        }
        PendingResponse<Nothing> ended = new PendingResponse<>();
        running.thenRun(() -> ended.onDone(Nothing.NOTHING));
        if (wait.await(ended, () -> mayLeave && core.status().isThrottled()).isEmpty()) {
            throw new JMSException(
                    "the rate limit held up the session's previous commit until " + wait.cause()
                            + "; this call has had no effect",
                    code());
        }
        left = null;
    }

    private static String code() {
        return Thread.currentThread().isInterrupted() ? "INTERRUPTED" : "SEND_TIMEOUT";
    }
}
