package io.corduroy.simulation.application;

import io.corduroy.simulation.network.SimulatedLink;
import io.corduroy.simulation.world.World;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Stops a client's process, as a serverless platform does. Afterwards the application runs before the event loop has noticed anything.
 * An idle client must not write a send to a link that the broker has closed meanwhile, because its outcome would be unknown.
 */
final class Freezer {
    private final World world;
    private final String name;
    private final Map<Integer, SimulatedLink.Side> sides;
    private final List<Runnable> calls = new ArrayList<>();
    private final List<Runnable> linkEvents = new ArrayList<>();
    private final Set<Integer> closedByBroker = new HashSet<>(); // for look-ups only
    private final Set<Integer> closedToSends = new HashSet<>(); // for look-ups only
    private int freezes;
    private boolean frozen;
    private long noticedFromMs;

    Freezer(World world, String name, Map<Integer, SimulatedLink.Side> sides) {
        this.world = world;
        this.name = name;
        this.sides = sides;
    }

    /** @param idle whether nothing is under way, so that the client must notice a freeze of two seconds */
    void freeze(boolean idle) {
        world.note("frozen", name, name.hashCode());
        frozen = true;
        noticedFromMs = idle ? world.nowMs() + 2_000 : Long.MAX_VALUE;
        int freeze = ++freezes;
        closedByBroker.clear();
        sides.forEach((link, side) -> {
            side.pauseReading(true);
            side.fallSilent(() -> frozen && freeze == freezes && closedByBroker.add(link));
        });
    }

    void thaw() {
        if (!frozen) {
            return;
        }
        world.note("thawed", name, name.hashCode());
        frozen = false;
        if (world.nowMs() >= noticedFromMs) {
            closedToSends.addAll(closedByBroker);
        }
        List<Runnable> due = new ArrayList<>(calls);
        due.addAll(linkEvents);
        calls.clear();
        linkEvents.clear();
        due.forEach(Runnable::run);
        List.copyOf(sides.values()).forEach(side -> side.pauseReading(false));
    }

    /** Returns whether the call has to wait. */
    boolean holdsCall(Runnable call) {
        return frozen && calls.add(call);
    }

    void onLinkEvent(Runnable event) {
        if (frozen) {
            linkEvents.add(event);
        } else {
            event.run();
        }
    }

    void onSend(int link) {
        if (closedToSends.contains(link)) {
            world.violated(name + " was idle and frozen, and has written a send to link " + link
                    + ", which the broker had closed meanwhile");
        }
    }
}
