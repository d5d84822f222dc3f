package io.corduroy.server.cluster;

import io.corduroy.log.LogConfig;
import io.corduroy.replication.Release;
import io.corduroy.replication.ReplicaConfig;
import io.corduroy.replication.wire.PeerFrame.Hello;
import io.corduroy.server.config.ListenAddress;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.transport.loop.Loops;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * A cluster node's environment apart from disks and event loops: wall clock, randomness, peer links, failure detection
 * and the metadata log's configuration. The simulator replaces it.
 */
public interface ClusterEnvironment {

    /**
     * The production environment.
     *
     * @param release the release that the node advertises
     */
    static ClusterEnvironment real(NodeConfig config, Loops loops, Release release) {
        return new ProductionEnvironment(config, loops, release);
    }

    /** This node's release, which determines the protocol versions and cluster levels it supports. */
    default Release release() {
        return Release.present("development");
    }

    /** The wall clock, in milliseconds since 1970. It can jump, so no interval is measured with it. */
    long nowMs();

    /** A random positive ID. */
    long newIdentity();

    /** The configuration of the metadata log. */
    default LogConfig metadataLogConfig() {
        return MetadataPartition.METADATA_LOG;
    }

    /** The configuration of the replicas, before the settings of the node are applied. */
    default ReplicaConfig replication() {
        return ReplicaConfig.standard();
    }

    /**
     * The links to the other nodes.
     *
     * @param nodes the listen addresses of all nodes, including this one
     */
    PeerTransport peers(Hello hello, Map<Integer, ListenAddress> nodes, PeerTransport.Listener listener)
            throws IOException;

    /**
     * Starts failure detection.
     *
     * @param onView receives each membership view, oldest node first, on any thread
     */
    Watch watch(int node, Map<Integer, ListenAddress> nodes, Consumer<List<Integer>> onView) throws IOException;

    /** A running failure detector. */
    interface Watch extends AutoCloseable {
        /** Leaves the group and joins it again, because its view stays wrong. Does not block. */
        default void rejoin() {}

        @Override
        void close();
    }
}
