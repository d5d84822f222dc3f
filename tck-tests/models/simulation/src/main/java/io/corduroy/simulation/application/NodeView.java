package io.corduroy.simulation.application;

import io.corduroy.protocol.value.ClientInstanceId;
import java.util.List;

/** Broker state that the ledger needs and an application cannot see. */
public interface NodeView {

    /** The chunk size for large bodies; 0 if chunks do not fit into the node's records. */
    int chunkBytes();

    /** The addresses of all nodes. */
    List<String> addresses();

    /** The broker incarnation in which a partition began an epoch. In-memory state does not outlive it. */
    long incarnation(int partition, long epoch);

    /** Whether the client has been disconnected for longer than the grace period, so the node may have expired it. */
    boolean mayHaveExpired(ClientInstanceId client);

    /** Whether a partition may have expired the client, and the client does not know yet. */
    boolean mayHaveExpired(ClientInstanceId client, int partition);

    /** The client has received a partition's response to its attach. */
    void onAttached(ClientInstanceId client, int partition);
}
