package io.corduroy.server.cluster;

import io.corduroy.server.health.Problem;
import io.corduroy.server.health.ProblemKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/**
 * Compares the membership view with the peer links. A node that is linked in both directions is alive whatever the view says,
 * so a wrong view cannot stop a quorum. A difference that lasts is a problem, and makes this node join the group again.
 *
 * <p>Owned by one loop unless noted.
 */
final class ViewCheck {
    /** Outlasts a merge of views, and the detection of a failure. */
    static final long TOLERATED_NS = TimeUnit.SECONDS.toNanos(20);

    /** A node whose view has a majority leaves the first attempts to the others. */
    private static final int MAJORITY_WAITS = 3;

    /** The wait doubles with each attempt, because a blocked port needs an operator. */
    private static final int MAX_DOUBLINGS = 4;

    private final int node;
    private List<Integer> view = List.of();
    private List<Integer> live;

    /** Since when the view and the links have disagreed, by node. */
    private final Map<Integer, Long> sinceNs = new TreeMap<>();

    private int rejoins;
    private long rejoinedNs;
    private volatile Optional<Problem> problem = Optional.empty();

    ViewCheck(int node) {
        this.node = node;
        live = List.of(node);
    }

    /** Takes a view, which lists the oldest node first. It counts from the next {@link #compare}. */
    void onView(List<Integer> nodes) {
        view = List.copyOf(nodes);
    }

    /**
     * Returns the live nodes, in the order of their turns to lead.
     *
     * @param linked the nodes that this one both hears and reaches
     * @param unreached the members of the cluster that this node cannot send to
     */
    List<Integer> compare(Set<Integer> linked, Set<Integer> unreached, long nowNs) {
        SortedSet<Integer> all = new TreeSet<>(view);
        all.addAll(linked);
        all.add(node);
        // Split views have no common order, and each part would take the first turn.
        live = view.containsAll(all) ? view : List.copyOf(all);

        List<Integer> disputed = all.stream()
                .filter(other -> other != node && (!view.contains(other) || unreached.contains(other)))
                .toList();
        sinceNs.keySet().retainAll(disputed);
        disputed.forEach(other -> sinceNs.putIfAbsent(other, nowNs));
        if (disputed.isEmpty()) {
            rejoins = 0;
        }
        problem = describe(nowNs);
        return live;
    }

    private Optional<Problem> describe(long nowNs) {
        List<Integer> missing = new ArrayList<>();
        List<Integer> surplus = new ArrayList<>();
        sinceNs.forEach((other, beganNs) -> {
            if (nowNs - beganNs >= TOLERATED_NS) {
                (view.contains(other) ? surplus : missing).add(other);
            }
        });
        List<String> parts = new ArrayList<>();
        if (!missing.isEmpty()) {
            parts.add("nodes " + missing + " are connected for replication but missing from the membership view");
        }
        if (!surplus.isEmpty()) {
            parts.add("nodes " + surplus + " are in the membership view but not connected for replication");
        }
        return parts.isEmpty()
                ? Optional.empty()
                : Optional.of(new Problem(node, ProblemKind.VIEW_MISMATCH, String.join(", and ", parts)));
    }

    /** Whether this node should leave the group and join it again now. Returning true counts as an attempt. */
    boolean takeRejoin(long nowNs) {
        long waitNs = (2 * view.size() > live.size() ? MAJORITY_WAITS : 1)
                * (TOLERATED_NS << Math.min(rejoins, MAX_DOUBLINGS));
        boolean isDue = sinceNs.values().stream().anyMatch(beganNs -> nowNs - beganNs >= waitNs)
                && (rejoins == 0 || nowNs - rejoinedNs >= waitNs);
        if (isDue) {
            rejoins++;
            rejoinedNs = nowNs;
        }
        return isDue;
    }

    /** Present while a difference has lasted for {@link #TOLERATED_NS}. Any thread. */
    Optional<Problem> problem() {
        return problem;
    }
}
