package io.corduroy.client.engine;

import io.corduroy.protocol.frame.ClientFrame.Command;
import io.corduroy.protocol.frame.ServerFrame;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/**
 * A command that expects a response, with a function that builds its frame for each link, and its callbacks.
 *
 * <p>A command is <em>moot</em> if the broker's expiry of this client has had the same effect. Its rejection then
 * counts as success.
 */
final class PendingRequest {

    /** The retry policy if the link is lost before the response. */
    enum Repetition {
        /** Repeated on the next link. */
        REPEATED,
        /** Repeated; moot if the broker has expired this client. */
        REPEATED_UNLESS_EXPIRED,
        /** Transactional work up to the prepare. Repeated; fails if the broker has expired this client. */
        OF_TRANSACTION,
        /** A commit decision. Repeated; after expiry it fails, with an unknown outcome if it was sent. */
        DECISION,
        /** Dropped with its link; resumption sends a new one if necessary. */
        PER_LINK,
        /** Fails when its link is lost or its leader is no longer one. */
        FAILS_WITH_LINK,
        /** Fails, because it is not idempotent. */
        NEVER
    }

    private final int partition;
    private final Repetition repetition;
    private final LongFunction<Command> frame;
    private final Consumer<ServerFrame> hasResponse;
    private final Consumer<Failure> failed;
    private List<Map<String, String>> earlierRows = List.of();
    private boolean sentBefore;
    private boolean moot;

    PendingRequest(
            int partition,
            Repetition repetition,
            LongFunction<Command> frame,
            Consumer<ServerFrame> hasResponse,
            Consumer<Failure> failed) {
        this.partition = partition;
        this.repetition = repetition;
        this.frame = frame;
        this.hasResponse = hasResponse;
        this.failed = failed;
    }

    /** A request whose response carries no value. */
    static PendingRequest of(
            int partition, Repetition repetition, LongFunction<Command> frame, Completion<Nothing> completion) {
        return new PendingRequest(
                partition, repetition, frame, response -> completion.onDone(Nothing.NOTHING), completion::onFailed);
    }

    /** A request that fails unless its response has the given type. */
    static <R extends ServerFrame> PendingRequest expecting(
            Class<R> type,
            int partition,
            Repetition repetition,
            LongFunction<Command> frame,
            Consumer<R> responded,
            Consumer<Failure> failed) {
        Consumer<ServerFrame> checked = response -> {
            if (type.isInstance(response)) {
                responded.accept(type.cast(response));
            } else {
                failed.accept(PendingRequests.unexpected(response));
            }
        };
        return new PendingRequest(partition, repetition, frame, checked, failed);
    }

    int partition() {
        return partition;
    }

    Repetition repetition() {
        return repetition;
    }

    /** Whether a broker may have seen it. */
    boolean wasSent() {
        return sentBefore;
    }

    /** Handles the broker's expiry of this client. */
    void onClientExpired() {
        moot = repetition == Repetition.REPEATED_UNLESS_EXPIRED;
    }

    boolean isMoot() {
        return moot;
    }

    Command frame(long requestId) {
        sentBefore = true;
        earlierRows = List.of();
        return frame.apply(requestId);
    }

    void onMoreRows(List<Map<String, String>> page) {
        earlierRows = earlierRows.isEmpty() ? new ArrayList<>() : earlierRows;
        earlierRows.addAll(page);
    }

    void onResponse(ServerFrame reply) {
        if (!earlierRows.isEmpty() && reply instanceof ServerFrame.Rows last) {
            onMoreRows(last.rows());
            hasResponse.accept(new ServerFrame.Rows(last.partition(), last.requestId(), earlierRows));
        } else {
            hasResponse.accept(reply);
        }
    }

    void onFailed(Failure failure) {
        failed.accept(failure);
    }
}
