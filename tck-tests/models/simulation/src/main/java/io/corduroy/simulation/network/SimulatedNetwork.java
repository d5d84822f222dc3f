package io.corduroy.simulation.network;

import io.corduroy.simulation.world.Chance;
import io.corduroy.simulation.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;

/** The links from applications to nodes, with fault injection. */
public final class SimulatedNetwork {

    private static final long LONGEST_STALL_US = 3_000_000;

    private final World world;
    private final Chance chance;
    private final NetworkConditions conditions;
    private final boolean asObjects;
    private final Wire codec = new Wire();
    private final List<SimulatedLink> links = new ArrayList<>();
    private final TreeMap<String, Acceptor> acceptors = new TreeMap<>();
    private final TreeSet<String> unreachable = new TreeSet<>();
    private int connected;
    private long broken;

    /** Accepts links on a node. */
    @FunctionalInterface
    public interface Acceptor {
        LinkEnd accept(SimulatedLink.Side side);
    }

    /**
     * @param usualTravelUs how long a frame usually takes one way
     * @param asObjects whether frames travel as objects, as within one process, and not as bytes
     */
    public SimulatedNetwork(World world, long usualTravelUs, boolean asObjects) {
        this(world, usualTravelUs, asObjects, false);
    }

    /** A network whose latency does not vary. */
    public static SimulatedNetwork steady(World world, long travelUs) {
        return new SimulatedNetwork(world, travelUs, false, true);
    }

    private SimulatedNetwork(World world, long usualTravelUs, boolean asObjects, boolean steady) {
        this.world = world;
        this.asObjects = asObjects;
        chance = world.chance("network faults");
        conditions = new NetworkConditions(world.chance("network delays"), usualTravelUs, steady);
    }

    /** Starts accepting links at an address. */
    public void listen(String address, Acceptor acceptor) {
        acceptors.put(address, acceptor);
    }

    /** Stops accepting links at an address. */
    public void stopListening(String address) {
        acceptors.remove(address);
    }

    /** Cuts all links between applications and a node, or allows new ones again. */
    public void setReachable(String address, boolean reachable) {
        if (reachable) {
            unreachable.remove(address);
        } else if (unreachable.add(address)) {
            links.stream().filter(link -> link.address().equals(address)).forEach(SimulatedLink::cut);
        }
    }

    /** Resets every link, which both of its sides notice at once. */
    public void resetLinks() {
        List.copyOf(links).forEach(SimulatedLink::reset);
    }

    /** Starts to connect; the end is notified of success or failure. */
    public SimulatedLink.Side connect(String address, LinkEnd end) {
        SimulatedLink link = new SimulatedLink(world, conditions, codec, asObjects, ++connected, address, end);
        links.removeIf(SimulatedLink::isClosed);
        world.after(conditions.travelUs(0), () -> arrive(link, end));
        return link.client();
    }

    private void arrive(SimulatedLink link, LinkEnd end) {
        if (link.client().isClosed()) {
            return;
        }
        Acceptor acceptor = acceptors.get(link.address());
        if (unreachable.contains(link.address())) {
            link.cut();
            return;
        }
        if (acceptor == null) {
            link.server().vanish(false); // connection refused
            return;
        }
        links.add(link);
        link.accepted(acceptor.accept(link.server()));
        world.after(conditions.travelUs(0), () -> {
            if (!link.client().isClosed()) {
                end.onOpened();
            }
        });
    }

    /** Cuts, half cuts, resets or stalls a random link. */
    public void disturb() {
        links.removeIf(SimulatedLink::isClosed);
        if (links.isEmpty()) {
            return;
        }
        SimulatedLink link = chance.pick(links);
        boolean upwards = chance.oneIn(2);
        switch (chance.between(0, 3)) {
            case 0 -> link.cut();
            case 1 -> link.breakHalf(upwards);
            case 2 -> link.reset();
            default -> {
                link.stall(upwards, chance.between(1_000L, LONGEST_STALL_US));
                world.note("stalled", upwards ? "up" : "down", 0);
                return;
            }
        }
        broken++;
        world.note("broken", "a link", 0);
    }

    public long brokenCount() {
        return broken;
    }
}
