package io.corduroy.artemis;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * Lets a few uploads of a socket at a time have credit for their next chunk. A client's thread sleeps while it waits for credit, but
 * spins while its socket is full, and hundreds of those leave no time for anything else.
 */
final class UploadTurns {
    static final int MAX_TURNS = 4;

    /** They have credit, and their chunk has not arrived. */
    private final Set<Object> turns = new HashSet<>(0);

    private final Map<Object, Runnable> waiting = new LinkedHashMap<>(0);

    /** Runs a grant in the upload's turn. An earlier one that still waits runs now. */
    void request(Object upload, Runnable grant) {
        Runnable earlier = waiting.put(upload, grant);
        if (earlier != null) {
            earlier.run();
        }
        pass();
    }

    /** Its chunk has arrived, or it has paused. */
    void endTurn(Object upload) {
        turns.remove(upload);
        pass();
    }

    /** The upload has ended, and its session needs the credit for other messages. */
    void remove(Object upload) {
        Runnable grant = waiting.remove(upload);
        if (grant != null) {
            grant.run();
        }
        endTurn(upload);
    }

    /** No input is on its way, so the uploads that have a turn are slow or abandoned. */
    void onIdle() {
        turns.clear();
        pass();
    }

    boolean hasWaiting() {
        return !waiting.isEmpty();
    }

    void clear() {
        waiting.clear();
        turns.clear();
    }

    private void pass() {
        while (turns.size() < MAX_TURNS && hasWaiting()) {
            Map.Entry<Object, Runnable> next = waiting.entrySet().iterator().next();
            Runnable grant = next.getValue();
            turns.add(next.getKey());
            waiting.remove(next.getKey());
            grant.run();
        }
    }
}
