package io.corduroy.simulation.node;

import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.simulation.world.World;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Tracks since when clients are disconnected from a partition's leader, which may expire them after the grace period.
 */
public final class DisconnectedClients {

    private final World world;
    private final long graceMs;
    private final TreeSet<ClientInstanceId> known = new TreeSet<>();
    private final TreeMap<ClientInstanceId, Long> sinceMs = new TreeMap<>();
    /** Clients that may have expired and have reconnected, but do not know the outcome yet. */
    private final TreeSet<ClientInstanceId> unaware = new TreeSet<>();

    private long latestUs;

    public DisconnectedClients(World world, long graceMs) {
        this.world = world;
        this.graceMs = graceMs;
    }

    /** A new epoch restarts the grace period of every client that has not expired. */
    public void onNewEpoch() {
        for (ClientInstanceId client : known) {
            if (!isGivenUp(client)) {
                sinceMs.put(client, world.nowMs());
            }
        }
    }

    public void onHere(ClientInstanceId client) {
        known.add(client);
        if (isGivenUp(client)) {
            unaware.add(client);
        }
        sinceMs.remove(client);
    }

    public void onAway(ClientInstanceId client) {
        latestUs = world.nowUs();
        sinceMs.put(client, world.nowMs());
    }

    /** The client has received the response to its attach. */
    public void onTold(ClientInstanceId client) {
        unaware.remove(client);
    }

    public boolean mayHaveGivenUp(ClientInstanceId client) {
        return unaware.contains(client) || isGivenUp(client);
    }

    /** The time of the last disconnect; 0 if none. */
    public long latestUs() {
        return latestUs;
    }

    private boolean isGivenUp(ClientInstanceId client) {
        Long since = sinceMs.get(client);
        return since != null && world.nowMs() - since >= graceMs;
    }
}
