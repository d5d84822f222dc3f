package io.corduroy.simulation.cluster;

import io.corduroy.server.health.ProblemKind;
import io.corduroy.simulation.world.Chance;
import io.corduroy.simulation.world.World;
import java.util.List;
import java.util.Objects;

/**
 * Views that stay wrong while all links work, and then the loss of a node or a restart of all. Until that, no leader may move,
 * and each node must report a wrong view or have repaired it.
 */
final class WrongViewsFault {
    private static final long SECOND_US = 1_000_000;
    private static final long REPORTED_US = 24 * SECOND_US;
    private static final long REPAIRED_US = 66 * SECOND_US;

    /** Longer than the gap that counts as an outage. */
    private static final long AFTERMATH_US = 5 * SECOND_US;

    private final World world;
    private final SimulatedCluster cluster;
    private final Chance chance;
    private long crashedUs = Long.MAX_VALUE;

    WrongViewsFault(World world, SimulatedCluster cluster) {
        this.world = world;
        this.cluster = cluster;
        chance = world.chance("wrong views");
    }

    void begin(Machine victim) {
        boolean repairable = chance.oneIn(10);
        long crashUs = repairable ? REPAIRED_US : chance.oneIn(4) ? REPORTED_US : chance.between(0, 3 * SECOND_US);
        cluster.views.stayWrong(repairable);
        world.after(crashUs, () -> {
            if (crashUs >= REPORTED_US) {
                cluster.machines().forEach(machine -> checkView(machine, repairable));
            }
            crashedUs = world.nowUs();
            if (chance.oneIn(4)) {
                cluster.machines().forEach(machine -> machine.crash(chance.oneIn(2)));
            } else {
                victim.switchOff();
            }
        });
    }

    /** A view that flaps is often right, so it counts as neither. */
    private void checkView(Machine machine, boolean repairable) {
        if (cluster.views.flaps(machine.number)) {
            return;
        }
        List<Integer> view = cluster.views.viewOf(machine.number);
        boolean isWrong =
                cluster.machines().stream().anyMatch(other -> other != machine && !view.contains(other.number));
        boolean isReported = Objects.requireNonNull(machine.process()).pollHealth().stream()
                .anyMatch(problem -> problem.node() == machine.number && problem.kind() == ProblemKind.VIEW_MISMATCH);
        if (isWrong != isReported || (isWrong && repairable)) {
            world.violated("node " + machine.number + " has the view " + view + ", and "
                    + (isReported ? "reports" : "does not report") + " a mismatch");
        } else if (isWrong) {
            cluster.totals().count("wrong views reported");
        }
    }

    boolean hasCrashed() {
        return crashedUs != Long.MAX_VALUE;
    }

    boolean isComplete() {
        return hasCrashed() && world.nowUs() - crashedUs >= AFTERMATH_US;
    }

    /** The views stay wrong. */
    void end() {
        cluster.machines().stream().filter(Machine::isSwitchedOff).forEach(Machine::switchOn);
    }
}
