package io.corduroy.client.engine;

import io.corduroy.protocol.value.ClientInstanceId;
import java.util.List;

/**
 * An engine's settings.
 *
 * @param instance random identity of this connection
 * @param addresses broker addresses, tried in this order; at least one
 * @param clientId JMS client identifier, empty if none
 * @param user empty for anonymous
 * @param password empty if none
 * @param heartbeatMs longest interval between frames from this client; 0: no heartbeats
 * @param resumable false for an in-VM broker
 * @param product name and version, for the broker's log
 * @param connectRounds how often all addresses are tried before the first connection fails, 1 or more
 * @param reconnectTimeoutMs how long to reconnect before the connection fails; 0: not at all, −1: unlimited
 * @param firstBackoffMs delay after the first failed round of addresses, 1 or more; grows with each round
 * @param maxBackoffMs longest delay
 */
public record EngineConfig(
        ClientInstanceId instance,
        List<String> addresses,
        String clientId,
        String user,
        String password,
        int heartbeatMs,
        boolean resumable,
        String product,
        int connectRounds,
        long reconnectTimeoutMs,
        int firstBackoffMs,
        int maxBackoffMs) {

    /** Checks the ranges and makes the list immutable. */
    public EngineConfig {
        addresses = List.copyOf(addresses);
        if (addresses.isEmpty() || connectRounds < 1 || firstBackoffMs < 1 || maxBackoffMs < firstBackoffMs) {
            throw new IllegalArgumentException("addresses " + addresses + ", connectRounds " + connectRounds
                    + ", back-off from " + firstBackoffMs + " to " + maxBackoffMs + " ms");
        }
    }

    /** Omits the password. */
    @Override
    public String toString() {
        return "client " + instance + " of " + addresses + " as \"" + clientId + "\"";
    }
}
