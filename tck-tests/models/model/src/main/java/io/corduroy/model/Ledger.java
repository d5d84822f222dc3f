package io.corduroy.model;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Accounts for every message, whatever order and however often a client delivers it. A message leaves its queue only if an
 * application has acknowledged it, or has seen it and it is a dead letter. Each message goes to one address. Any thread.
 */
final class Ledger {
    private static final class Entry {
        final String address;

        /** False if it expires, or its send has no known outcome. */
        boolean owed;

        boolean expires;
        boolean seen;
        boolean acknowledged;
        boolean committed;
        boolean dead;

        /** The latest delivery count. */
        int count;

        Entry(String address) {
            this.address = address;
        }
    }

    private final Map<Integer, Entry> entries = new TreeMap<>();
    private final Map<String, Integer> waivedLosses = new HashMap<>();
    private final Set<String> waivedCharges = new HashSet<>();
    private final Set<String> waivedBurials = new HashSet<>();
    private boolean waivesCopies;
    private int maxUnseenCount = 1;

    /** Before a send. */
    synchronized void sending(int id, String address, boolean expires) {
        Entry entry = new Entry(address);
        entry.expires = expires;
        entries.put(id, entry);
    }

    /** After its confirmation. */
    synchronized void sent(int id) {
        entry(id).owed = !entry(id).expires;
    }

    /** Before a stop or drain. It flags what the clients may have seen, which raises a count once, however often it happens. */
    synchronized void stopping() {
        maxUnseenCount = 2;
    }

    /** An application has got a message. */
    synchronized void delivered(int id, int count) {
        Entry entry = entry(id);
        if (entry.committed && waivesCopies && count == entry.count) {
            entry.committed = false;
        } else if (entry.committed) {
            throw new Violation("repeated", "#" + id + " arrives after the commit that consumed it");
        } else if (!entry.seen && count > maxUnseenCount && !entry.expires && !waivedCharges.contains(entry.address)) {
            throw new Violation("charged", "no application has seen #" + id + ", but its delivery count is " + count);
        }
        entry.seen = true;
        entry.count = count;
    }

    /** Before an acknowledgment or a commit, whatever its outcome. */
    synchronized void acknowledging(Collection<Integer> ids) {
        ids.forEach(id -> entry(id).acknowledged = true);
    }

    synchronized void committed(Collection<Integer> ids) {
        ids.forEach(id -> entry(id).committed = true);
    }

    /** @param hasCause whether the client's options let it give up on a message that the application has seen */
    synchronized void deadLetter(int id, boolean hasCause) {
        Entry entry = entry(id);
        entry.dead = true;
        if (entry.expires
                || waivedBurials.contains(entry.address)
                || (entry.seen && hasCause)
                || (hasCause && waivedCharges.contains(entry.address))) {
            return;
        }
        if (!hasCause || waivedLosses.merge(entry.address, -1, Integer::sum) < 0) {
            throw new Violation(
                    "buried",
                    "#" + id + " is a dead letter, "
                            + (entry.seen ? "without a cause" : "but no application has seen it"));
        }
    }

    /** See {@link Deviation#RANGE_FITS_BY_CHANCE}. */
    synchronized void waiveLosses(String address, int count) {
        waivedLosses.merge(address, count, Integer::sum);
    }

    /** See {@link Deviation#CLOSE_CHARGES_PASSED}. */
    synchronized void waiveCharges(String address) {
        waivedCharges.add(address);
    }

    /** See {@link Deviation#DELAY_BURIES_PREFETCH}. */
    synchronized void waiveBurials(String address) {
        waivedBurials.add(address);
    }

    /** See {@link Deviation#UNCHECKED_COPY_REPEATS}. A message that returns with a higher count is no such copy. */
    synchronized void waiveCopies() {
        waivesCopies = true;
    }

    /** The messages of an address that must still reach an application for the first time. */
    synchronized List<Integer> unseen(String address) {
        return outstanding(address, true);
    }

    /** Those that must still be acknowledged or turn up as dead letters. */
    synchronized List<Integer> unsettled(String address) {
        return outstanding(address, false);
    }

    private List<Integer> outstanding(String address, boolean onlyUnseen) {
        List<Integer> ids = entries.keySet().stream()
                .filter(id -> {
                    Entry entry = entry(id);
                    return entry.address.equals(address)
                            && entry.owed
                            && !entry.dead
                            && !(onlyUnseen ? entry.seen : entry.acknowledged);
                })
                .toList();
        return ids.size() > waivedLosses.getOrDefault(address, 0) ? ids : List.of();
    }

    private Entry entry(int id) {
        Entry entry = entries.get(id);
        if (entry == null) {
            throw new Violation("unexpected", "#" + id + " was not sent");
        }
        return entry;
    }
}
