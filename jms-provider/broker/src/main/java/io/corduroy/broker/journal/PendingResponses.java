package io.corduroy.broker.journal;

import io.corduroy.broker.attachment.AttachedClient;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Responses and actions that wait for records to be applied, in order. A ring of arrays avoids an object per response;
 * each slot holds the required count of applied records in this epoch, a request ID and a target.
 */
final class PendingResponses {
    private long[] ordinals = new long[64];
    private long[] requests = new long[64];
    private @Nullable Object[] targets = new Object[64];
    private int head;
    private int size;

    /** Responds with Done when {@code ordinal} records are applied. */
    void addDone(long ordinal, AttachedClient.LinkSide link, long requestId) {
        add(ordinal, requestId, link);
    }

    /** Runs an action when {@code ordinal} records are applied. */
    void add(long ordinal, Runnable action) {
        add(ordinal, 0, action);
    }

    private void add(long ordinal, long requestId, Object target) {
        if (size == ordinals.length) {
            grow();
        }
        int at = head + size & ordinals.length - 1;
        ordinals[at] = ordinal;
        requests[at] = requestId;
        targets[at] = target;
        size++;
    }

    private void grow() {
        int length = ordinals.length;
        long[] newOrdinals = new long[2 * length];
        long[] newRequests = new long[2 * length];
        @Nullable Object[] newTargets = new Object[2 * length];
        for (int i = 0; i < size; i++) {
            int at = head + i & length - 1;
            newOrdinals[i] = ordinals[at];
            newRequests[i] = requests[at];
            newTargets[i] = targets[at];
        }
        ordinals = newOrdinals;
        requests = newRequests;
        targets = newTargets;
        head = 0;
    }

    /** Completes the entries whose records are applied. */
    void run(long appliedRecords) {
        while (size > 0 && ordinals[head] <= appliedRecords) {
            Object target = targets[head];
            long requestId = requests[head];
            targets[head] = null;
            head = head + 1 & ordinals.length - 1;
            size--;
            if (target instanceof AttachedClient.LinkSide link) {
                link.done(requestId);
            } else if (target instanceof Runnable action) {
                action.run();
            }
        }
    }

    /** Drops all entries without a response: the outcome of uncommitted records is unknown. */
    void drop() {
        Arrays.fill(targets, null);
        size = 0;
    }
}
