package io.corduroy.server.lifecycle;

import io.corduroy.protocol.destination.MetadataImage;
import io.corduroy.server.admin.InternalClients;
import io.corduroy.server.cluster.ClusterHealth;
import io.corduroy.server.cluster.PeerPort;
import io.corduroy.server.cluster.Topology;
import io.corduroy.server.config.ListenAddress;
import io.corduroy.server.health.Problem;
import io.corduroy.server.link.ClientAcceptor;
import io.corduroy.server.link.LinkContext.ClusterAcceptor;
import io.corduroy.transport.loop.Loop;
import java.util.List;
import java.util.Optional;

/** What differs between a standalone node and a cluster member. The defaults are a standalone node's. Any thread. */
public interface NodeMode {
    /** The metadata for clients. */
    MetadataImage image();

    Topology topology();

    /** Executes cluster commands. */
    ClusterAcceptor administration();

    /** Publishes later images to the acceptor's clients, and creates the node's own clients. */
    InternalClients connect(ClientAcceptor acceptor, Loop loop);

    /** Completes the start, and registers what has to stop before the clients are disconnected. */
    void open(CloseableStack resources);

    /** Why the state of the partitions fails the readiness probe; empty if it does not. */
    Optional<String> notReady();

    /** Why the node rejects clients; empty if it accepts them. */
    default Optional<String> rejection() {
        return Optional.empty();
    }

    default Optional<PeerPort> peerPort() {
        return Optional.empty();
    }

    default Optional<ClusterHealth> health() {
        return Optional.empty();
    }

    /** The problems of replication and of other nodes. */
    default List<Problem> problems() {
        return List.of();
    }

    /** Called periodically with the problems that only this node can observe. */
    default void onHealthPoll(List<Problem> own) {}

    /** Tells the other nodes where this one listens for clients. */
    default void advertise(ListenAddress bound) {}
}
