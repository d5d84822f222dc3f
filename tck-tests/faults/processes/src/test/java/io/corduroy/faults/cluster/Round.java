package io.corduroy.faults.cluster;

import io.corduroy.faults.diary.HistoryCheck;
import io.corduroy.faults.diary.Service;
import io.corduroy.faults.diary.Service.Pause;
import io.corduroy.faults.diary.Work;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * One fault and the applications' diaries around it. Applications on the affected node's side of a network partition
 * have names that begin with {@link #STRANDED}, the others with {@link #SAFE}.
 *
 * @param fault the fault
 * @param node the affected node
 * @param led whether it led a partition then
 * @param fromNs when the fault began
 * @param toNs when it ended
 * @param reunitedNs when full connectivity returned; a resumed node is briefly isolated with its side
 * @param wholeNs when all nodes were in each other's view again
 * @param works what the applications did from a second before to the end
 */
record Round(
        Fault fault, int node, boolean led, long fromNs, long toNs, long reunitedNs, long wholeNs, List<Work> works) {

    static final String SAFE = "a-";
    static final String STRANDED = "b-";
    /** An isolated leader may serve until its lease ends, and its last frames are read a little later. */
    private static final long LEASE_NS = 1_200_000_000L;

    Round {
        works = List.copyOf(works);
    }

    /**
     * @param timeout multiplies the guaranteed pauses on a busy machine
     */
    List<String> violations(int timeout) {
        List<String> all = new ArrayList<>(new HistoryCheck(works, fromNs).violations());
        if (mustStrandedStarve()) {
            new Service(works, STRANDED)
                    .between(fromNs + LEASE_NS, reunitedNs)
                    .forEach(served -> all.add("served by a node that leads no more: " + served));
        }
        long pauseMs = pause().ms();
        long allowedMs = (long) fault.pauseMs * timeout;
        if (allowedMs > 0 && pauseMs > allowedMs) {
            all.add("a sender waited " + pauseMs + " ms for a confirmation, " + allowedMs + " are allowed");
        }
        return all;
    }

    /**
     * Whether the applications isolated with the node must not have been served. A briefly stopped node may keep
     * leading if no other node took over.
     */
    private boolean mustStrandedStarve() {
        return fault == Fault.SPLIT
                || (fault == Fault.STOPPED
                        && !new Service(works, SAFE)
                                .between(fromNs + LEASE_NS, toNs)
                                .isEmpty());
    }

    /** The longest that a sender had to wait for its next confirmation, of those that were not cut off. */
    Pause pause() {
        return new Service(works, SAFE).longestPause(fromNs, wholeNs);
    }

    /** How much there was to judge. */
    String summary() {
        return new HistoryCheck(works, fromNs).summary();
    }

    /** What happened, in a line. */
    String inWords() {
        return String.format(
                Locale.ROOT,
                "node %d, which %s, was %s%s: longest wait for a confirmation %.1f s",
                node,
                led ? "led" : "followed",
                fault.words,
                length(),
                pause().ms() / 1e3);
    }

    /** For how long it happened. */
    String length() {
        return fault.isMomentary() ? "" : String.format(Locale.ROOT, " for %.1f s", (toNs - fromNs) / 1e9);
    }
}
