package io.corduroy.client.engine;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * This client's attachment to one log partition.
 *
 * <p>DETACHED → ATTACHING → RESTORING → LIVE, and back to DETACHED when the link is lost or the leader changes.
 * Requests are sent at once while LIVE and are queued in order otherwise. Resumption sends its requests while
 * RESTORING.
 */
final class PartitionAttachment {

    enum State {
        DETACHED,
        ATTACHING,
        RESTORING,
        LIVE
    }

    final int partition;
    /** Requests in flight. */
    final RequestTable inFlight = new RequestTable();

    private State state = State.DETACHED;
    private boolean everLive;
    private boolean attachedBefore;
    private long client;
    private long epoch;
    private int pendingResponses;
    private final ArrayDeque<PendingRequest> waiting = new ArrayDeque<>();

    PartitionAttachment(int partition) {
        this.partition = partition;
    }

    State state() {
        return state;
    }

    boolean isRestoring() {
        return state == State.RESTORING;
    }

    boolean isLive() {
        return state == State.LIVE;
    }

    /** The number that the broker assigned to this client; 0 if none. */
    long client() {
        return client;
    }

    boolean wasEverLive() {
        return everLive;
    }

    /** Whether the broker expects a Resumed frame, even if the previous link was lost before it was used. */
    boolean isAwaited() {
        return attachedBefore;
    }

    /**
     * Records the partition's epoch.
     *
     * @return whether it has changed since the last attachment
     */
    boolean onEpoch(long reported) {
        boolean changed = epoch != 0 && reported != epoch;
        epoch = reported;
        return changed;
    }

    void onAttaching() {
        state = State.ATTACHING;
    }

    /**
     * Handles the Attach response.
     *
     * @param newClient the number that the broker assigned to this client
     */
    void onRestoring(long newClient) {
        state = State.RESTORING;
        attachedBefore = client != 0;
        client = newClient;
        pendingResponses = 0;
    }

    void onLive() {
        state = State.LIVE;
        everLive = true;
    }

    /** Detaches and puts the requests to retry at the head of the queue. */
    void onDetached(List<PendingRequest> again) {
        state = State.DETACHED;
        pendingResponses = 0;
        for (int i = again.size() - 1; i >= 0; i--) {
            waiting.addFirst(again.get(i));
        }
    }

    void await(PendingRequest request) {
        waiting.add(request);
    }

    List<PendingRequest> takeWaiting() {
        List<PendingRequest> all = List.copyOf(waiting);
        waiting.clear();
        return all;
    }

    /** Removes and returns the matching queued requests. */
    List<PendingRequest> takeWaiting(Predicate<PendingRequest> condition) {
        List<PendingRequest> taken = new ArrayList<>();
        waiting.removeIf(request -> condition.test(request) && taken.add(request));
        return taken;
    }

    void onClientExpired() {
        waiting.forEach(PendingRequest::onClientExpired);
    }

    /** Counts a response that must arrive before the attachment goes live. */
    void onRestoreRequested() {
        pendingResponses++;
    }

    /** Returns whether it was the last outstanding response. */
    boolean onRestoreResponse() {
        pendingResponses--;
        return pendingResponses == 0;
    }

    boolean hasPendingResponses() {
        return pendingResponses > 0;
    }

    boolean hasWaiting() {
        return !waiting.isEmpty();
    }
}
