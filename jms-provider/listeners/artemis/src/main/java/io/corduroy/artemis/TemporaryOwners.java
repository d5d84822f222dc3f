package io.corduroy.artemis;

import io.corduroy.server.partition.LoopTasks;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The sockets of a node by their temporary destinations. Nothing in Core's login names a client's earlier socket, which stays open
 * for a minute if only the client has noticed the failure. The temporary destination that it restores does. Any thread.
 */
final class TemporaryOwners {
    private final Map<String, CoreClient> byAddress = new ConcurrentHashMap<>();

    /** Closes the earlier socket of a client that has reconnected, which frees the name. */
    void onCreating(String address, CoreClient client) {
        CoreClient earlier = byAddress.putIfAbsent(address, client);
        if (earlier != null && client.clientIds.reconnects && client.clientIds.isOfSameUser(earlier.clientIds)) {
            byAddress.put(address, client);
            LoopTasks.queue(earlier.socket.link.loop(), () -> earlier.socket.link.close("the client has reconnected"));
        }
    }

    void onRemoved(String address, CoreClient client) {
        byAddress.remove(address, client);
    }
}
