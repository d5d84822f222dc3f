package io.corduroy.transport.budget;

import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Memory for frames that are still arriving. A frame reserves its whole length before it is read, so it can always be
 * completed. It may take half of what is free, which leaves room for smaller frames. One frame at a time, in the order
 * of arrival, is admitted beyond that, so none starves. Any thread.
 */
public final class InputBudget {

    /** The memory of one frame, or its place in the queue. */
    public static final class Reservation {
        private final int bytes;
        private final Runnable onGranted;
        private volatile boolean granted;

        private Reservation(int bytes, Runnable onGranted) {
            this.bytes = bytes;
            this.onGranted = onGranted;
        }

        public boolean isGranted() {
            return granted;
        }
    }

    private final long limitBytes;
    private final Set<Reservation> waiting = new LinkedHashSet<>();
    private final MemoryPool.Account used;
    private @Nullable Reservation beyondLimit;

    /** It counts in the pool but keeps its limit, because only its own releases wake the frames that wait. */
    public InputBudget(long limitBytes, MemoryPool pool) {
        this.limitBytes = limitBytes;
        used = pool.open(limitBytes);
    }

    /**
     * Reserves memory for a frame, at once or when others have released enough.
     *
     * @param onGranted is called, under this object's lock, only if the reservation had to wait
     */
    public synchronized Reservation reserve(int bytes, Runnable onGranted) {
        Reservation reservation = new Reservation(bytes, onGranted);
        if (!tryGrant(reservation)) {
            waiting.add(reservation);
        }
        return reservation;
    }

    /** Call once for each reservation, granted or not. */
    public synchronized void release(Reservation reservation) {
        if (!reservation.granted) {
            waiting.remove(reservation);
        } else if (reservation == beyondLimit) {
            beyondLimit = null;
            grantWaiting();
        } else {
            charge(-reservation.bytes);
        }
    }

    /** Counts memory whether or not there is room, or releases it if negative. */
    public synchronized void charge(long bytes) {
        used.add(bytes);
        if (bytes < 0) {
            grantWaiting();
        }
    }

    synchronized boolean isScarce() {
        return used.usedBytes() > limitBytes / 2;
    }

    synchronized boolean isBusy() {
        return used.usedBytes() > limitBytes / 4;
    }

    synchronized long freeBytes() {
        return limitBytes - used.usedBytes();
    }

    synchronized long usedBytes() {
        return used.usedBytes();
    }

    public synchronized boolean hasWaiters() {
        return !waiting.isEmpty();
    }

    private void grantWaiting() {
        for (Iterator<Reservation> all = waiting.iterator(); all.hasNext(); ) {
            Reservation next = all.next();
            if (tryGrant(next)) {
                all.remove();
                next.onGranted.run();
            }
        }
    }

    private boolean tryGrant(Reservation reservation) {
        if (reservation.bytes <= (limitBytes - used.usedBytes()) / 2) {
            used.add(reservation.bytes);
        } else if (beyondLimit == null && used.usedBytes() <= limitBytes) {
            beyondLimit = reservation;
        } else {
            return false;
        }
        reservation.granted = true;
        return true;
    }
}
