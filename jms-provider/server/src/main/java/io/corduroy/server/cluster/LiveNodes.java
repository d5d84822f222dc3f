package io.corduroy.server.cluster;

import io.corduroy.metadata.ClusterImage;
import io.corduroy.server.health.Problem;
import io.corduroy.server.partition.LoopTasks;
import io.corduroy.transport.loop.Loop;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Runs the {@link ViewCheck} on a loop: gives it the views and the state of the links, and carries out what it decides. */
final class LiveNodes {
    private static final int LOOK_MS = 100;

    private final Loop loop;
    private final PeerTransport peers;
    private final QuorumContact contact;
    private final Supplier<ClusterImage> image;
    private final Consumer<List<Integer>> whenChanged;

    // Owned by the loop.
    private final ViewCheck check;
    private List<Integer> told = List.of();

    /** @param whenChanged receives the live nodes in the order of their turns to lead, on the loop */
    LiveNodes(ReplicaMonitor monitor, Loop loop, Supplier<ClusterImage> image, Consumer<List<Integer>> whenChanged) {
        this.loop = loop;
        this.peers = monitor.peers;
        this.contact = monitor.contact;
        this.image = image;
        this.whenChanged = whenChanged;
        check = new ViewCheck(monitor.node);
    }

    /** Begins to look at the links. Any thread. */
    void start(ClusterEnvironment.Watch watch) {
        LoopTasks.schedule(loop, LOOK_MS, () -> {
            start(watch); // first, so that a failure does not end the series
            compare();
            if (check.takeRejoin(loop.nowNs())) {
                watch.rejoin();
            }
        });
    }

    /** Any thread. */
    void onView(List<Integer> view) {
        LoopTasks.queue(loop, () -> {
            check.onView(view);
            compare();
        });
    }

    private void compare() {
        Set<Integer> linked = contact.heard(loop.nowNs());
        linked.removeIf(other -> !peers.reaches(other));
        Set<Integer> unreached = new TreeSet<>(image.get().nodes().keySet());
        unreached.removeIf(peers::reaches);
        List<Integer> live = check.compare(linked, unreached, loop.nowNs());
        if (!live.equals(told)) {
            told = live;
            whenChanged.accept(live);
        }
    }

    /** Any thread. */
    Optional<Problem> problem() {
        return check.problem();
    }
}
