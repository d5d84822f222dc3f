package io.corduroy.simulation.cluster;

import io.corduroy.simulation.world.Chance;
import io.corduroy.simulation.world.World;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Simulated failure detection: each node's membership view is eventually accurate, unless it is made to stay wrong. */
final class SimulatedFailureDetector {

    private static final long LOOK_US = 100_000;
    private static final long LONGEST_ERROR_US = 3_000_000;

    private final World world;
    private final Chance chance;
    private final List<Machine> machines;
    private final PeerNetwork network;
    /** The detection times for a dead process and for a silent one. */
    private final long goneUs;

    private long silentUs;
    private final Map<Integer, Detector> eyes = new HashMap<>();

    /** By node; they outlast its restarts. */
    private final Map<Integer, WrongView> lasting = new HashMap<>();

    private boolean rejoiningHelps;

    /** One process's failure detector. */
    private static final class Detector {
        final Consumer<List<Integer>> onView;
        final Map<Integer, Long> missedSinceUs = new HashMap<>();
        List<Integer> accurate = List.of();
        List<Integer> told = List.of();
        long wrongUntilUs;

        Detector(Consumer<List<Integer>> onView) {
            this.onView = onView;
        }
    }

    SimulatedFailureDetector(World world, List<Machine> machines, PeerNetwork network) {
        this.world = world;
        this.machines = machines;
        this.network = network;
        chance = world.chance("views");
        goneUs = chance.between(50_000L, 1_000_000L);
        silentUs = chance.between(500_000L, 4_000_000L);
    }

    void detectSilenceAfter(long timeoutUs) {
        silentUs = timeoutUs;
    }

    /** Sends views to a process until its node restarts. */
    void watch(MachineProcess process, Consumer<List<Integer>> onView) {
        Detector eye = new Detector(onView);
        eyes.put(process.machine.number, eye);
        look(process, eye);
    }

    private void look(MachineProcess process, Detector eye) {
        process.after(chance.between(LOOK_US / 2, LOOK_US * 2), () -> {
            if (world.nowUs() >= eye.wrongUntilUs) {
                WrongView wrong = lasting.get(process.machine.number);
                eye.accurate = present(process.machine, eye);
                tell(eye, wrong == null ? eye.accurate : wrong.next(eye.accurate, eye.told));
            }
            look(process, eye);
        });
    }

    private static void tell(Detector eye, List<Integer> view) {
        if (!view.equals(eye.told)) {
            eye.told = view;
            eye.onView.accept(view);
        }
    }

    private List<Integer> present(Machine observer, Detector eye) {
        List<Machine> there = new ArrayList<>();
        for (Machine machine : machines) {
            boolean responses =
                    machine == observer || (machine.isAwake() && network.isConnected(observer.number, machine.number));
            if (responses) {
                eye.missedSinceUs.remove(machine.number);
            }
            long sinceUs = responses
                    ? world.nowUs()
                    : eye.missedSinceUs.computeIfAbsent(machine.number, number -> world.nowUs());
            long timeoutUs = machine.isUp() ? silentUs : goneUs;
            boolean wasSeen = eye.accurate.contains(machine.number);
            if (responses || (wasSeen && world.nowUs() - sinceUs < timeoutUs)) {
                there.add(machine);
            }
        }
        there.sort((one, other) -> Long.compare(one.startedUs(), other.startedUs()));
        return there.stream().map(machine -> machine.number).toList();
    }

    /** Gives one node a wrong view for a while. */
    void err() {
        Machine deceived = chance.pick(machines);
        Detector eye = eyes.get(deceived.number);
        if (eye == null || !deceived.isAwake()) {
            return;
        }
        List<Integer> wrong = new ArrayList<>();
        machines.forEach(machine -> wrong.add(machine.number));
        Collections.shuffle(wrong, new java.util.Random(chance.between(0, Integer.MAX_VALUE - 1)));
        List<Integer> seen = List.copyOf(wrong.subList(0, chance.between(1, wrong.size())));
        world.note("wrong view", "node " + deceived.number + " sees " + seen, seen.hashCode());
        eye.wrongUntilUs = world.nowUs() + chance.between(10_000L, LONGEST_ERROR_US);
        deceived.whenAwake(() -> tell(eye, seen));
    }

    /** Makes the views of most nodes wrong for good, or until each joins the group again. */
    void stayWrong(boolean untilRejoin) {
        rejoiningHelps = untilRejoin;
        lasting.putAll(
                WrongView.draw(machines.stream().map(each -> each.number).toList(), world.chance("lasting views")));
        world.note("lasting wrong views", new TreeMap<>(lasting), lasting.size());
    }

    void onRejoin(int node) {
        if (rejoiningHelps) {
            lasting.remove(node);
        }
    }

    boolean flaps(int node) {
        WrongView wrong = lasting.get(node);
        return wrong != null && wrong.kind() == WrongView.Kind.FLAPPING;
    }

    /** The view that a node was given last. */
    List<Integer> viewOf(int node) {
        Detector eye = eyes.get(node);
        return eye == null ? List.of() : eye.told;
    }

    /** Ends the brief errors. */
    void calmDown() {
        eyes.values().forEach(eye -> eye.wrongUntilUs = 0);
    }
}
