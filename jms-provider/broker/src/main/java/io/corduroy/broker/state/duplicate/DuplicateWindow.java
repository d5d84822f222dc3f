package io.corduroy.broker.state.duplicate;

import io.corduroy.broker.state.message.ResendDetector;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * The most recent duplicate IDs of each destination, bounded by the destination's setting and by a total. Above the
 * total, the least recently updated destination loses its oldest IDs. Once a limit is set, each destination keeps half of
 * an equal share. {@link ResendDetector} uses producers in place of destinations.
 */
public final class DuplicateWindow {
    /** About 7 MB. */
    private static final int MAX_TOTAL = 250_000;

    /** This part of the total is freed at once, because that can visit every destination. */
    private static final int STEP_PART = 256;

    private int maxTotal;
    private boolean keepsShares;
    private int maxKeys = Integer.MAX_VALUE;

    /** By destination, least recently updated first. */
    private final Map<Integer, IdRing> byDestination = new LinkedHashMap<>();

    private int count;

    @FunctionalInterface
    public interface Visitor {
        void visit(int destination, Set<DuplicateId> ids);
    }

    public DuplicateWindow() {
        this(MAX_TOTAL);
    }

    public DuplicateWindow(int mostOfAll) {
        this.maxTotal = mostOfAll;
    }

    /** Takes effect with the next ID. */
    public void setLimit(int limit) {
        maxTotal = Math.min(limit, MAX_TOTAL);
        keepsShares = true;
    }

    /** Also limits the destinations, to one for so many IDs. The least recently updated one is forgotten. */
    public void setLimit(int limit, int idsPerKey) {
        setLimit(limit);
        maxKeys = 1 + maxTotal / idsPerKey;
    }

    public boolean contains(int destination, DuplicateId id) {
        IdRing ids = byDestination.get(destination);
        return ids != null && ids.contains(id);
    }

    /**
     * Adds an ID as the newest of a destination.
     *
     * @param most the destination's window size, 1 or more
     * @return false, without a change, if the ID was present
     */
    public boolean add(int destination, DuplicateId id, int most) {
        if (contains(destination, id)) {
            return false;
        }
        IdRing ids = byDestination.remove(destination);
        ids = ids == null ? new IdRing() : ids;
        byDestination.put(destination, ids);
        ids.addNewest(id);
        count++;
        while (ids.size() > most) {
            dropOldest(ids);
        }
        while (byDestination.size() > maxKeys) {
            forget(byDestination.keySet().iterator().next());
        }
        if (keepsShares && count > maxTotal) {
            dropAboveShares();
        }
        while (count > maxTotal) {
            dropOldestOfQuietest();
        }
        return true;
    }

    private void dropAboveShares() {
        int target = maxTotal - maxTotal / STEP_PART;
        int kept = maxTotal / 2 / byDestination.size();
        Iterator<IdRing> quietestFirst = byDestination.values().iterator();
        while (count > target) {
            IdRing ids = quietestFirst.next();
            while (count > target && ids.size() > kept) {
                dropOldest(ids);
            }
            if (ids.isEmpty()) {
                quietestFirst.remove();
            }
        }
    }

    private void dropOldestOfQuietest() {
        Map.Entry<Integer, IdRing> quietest =
                byDestination.entrySet().iterator().next();
        dropOldest(quietest.getValue());
        if (quietest.getValue().isEmpty()) {
            byDestination.remove(quietest.getKey());
        }
    }

    private void dropOldest(IdRing ids) {
        ids.removeOldest();
        count--;
    }

    public boolean hasAny(int destination) {
        return byDestination.containsKey(destination);
    }

    /** Gives a destination's IDs to one that has none. */
    public void transfer(int from, int to) {
        IdRing ids = byDestination.remove(from);
        if (ids != null) {
            byDestination.put(to, ids);
        }
    }

    /** Removes all IDs of a destination. */
    public void forget(int destination) {
        IdRing ids = byDestination.remove(destination);
        count -= ids == null ? 0 : ids.size();
    }

    /** Visits all IDs in the order that rebuilds the same window. */
    public void forEach(Visitor visitor) {
        byDestination.forEach(visitor::visit);
    }

    public int count() {
        return count;
    }
}
