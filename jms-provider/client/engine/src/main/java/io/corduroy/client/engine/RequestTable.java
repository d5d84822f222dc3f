package io.corduroy.client.engine;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Requests in flight to one partition, by request ID. IDs are dense, never reused, and complete roughly in order. */
final class RequestTable {

    private @Nullable PendingRequest[] slots = new @Nullable PendingRequest[16];
    private long firstId = 1;
    private long nextId = 1;

    long add(PendingRequest request) {
        if (nextId - firstId == slots.length) {
            grow();
        }
        slots[slot(nextId)] = request;
        return nextId++;
    }

    Optional<PendingRequest> find(long id) {
        return id < firstId || id >= nextId ? Optional.empty() : Optional.ofNullable(slots[slot(id)]);
    }

    Optional<PendingRequest> remove(long id) {
        Optional<PendingRequest> found = find(id);
        if (found.isEmpty()) {
            return found;
        }
        slots[slot(id)] = null;
        while (firstId < nextId && slots[slot(firstId)] == null) {
            firstId++;
        }
        return found;
    }

    /** Removes and returns all requests in send order. */
    List<PendingRequest> drain() {
        List<PendingRequest> all = new ArrayList<>();
        for (long id = firstId; id < nextId; id++) {
            PendingRequest request = slots[slot(id)];
            if (request != null) {
                all.add(request);
            }
        }
        slots = new @Nullable PendingRequest[16];
        firstId = nextId;
        return all;
    }

    private void grow() {
        @Nullable PendingRequest[] larger = new @Nullable PendingRequest[slots.length * 2];
        for (long id = firstId; id < nextId; id++) {
            larger[(int) (id & (larger.length - 1))] = slots[slot(id)];
        }
        slots = larger;
    }

    private int slot(long id) {
        return (int) (id & (slots.length - 1));
    }
}
