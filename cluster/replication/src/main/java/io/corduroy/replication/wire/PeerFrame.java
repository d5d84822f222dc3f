package io.corduroy.replication.wire;

import io.corduroy.replication.PeerMessage;
import io.corduroy.replication.Release;
import java.nio.ByteBuffer;

/** A frame between two nodes. */
public sealed interface PeerFrame {

    /**
     * The handshake, which precedes all other frames. All versions can read each other's.
     *
     * @param release the sender's release
     * @param level the cluster level known to the sender, or 0
     * @param cluster the cluster name; a node of another cluster is rejected
     * @param node the sender's node ID
     * @param partitions the sender's partition count
     * @param incarnation identifies the sender's process, to detect two processes with one node ID
     * @param address the sender's {@code host:port}
     * @param clusterId distinguishes clusters of the same name; 0 if the sender has not joined one
     */
    record Hello(
            Release release,
            int level,
            String cluster,
            int node,
            int partitions,
            long incarnation,
            String address,
            long clusterId)
            implements PeerFrame {}

    /** Rejects a {@link Hello}. It is the last frame on the link. */
    record Refused(String why) implements PeerFrame {}

    /** A replication message for one partition. */
    record Said(int partition, PeerMessage message) implements PeerFrame {}

    /**
     * A message between other components of the nodes, opaque to replicas.
     *
     * @param subject selects the receiving component
     * @param text at most {@value #MAX_NOTE_BYTES} bytes; its position is unchanged
     */
    record Note(int subject, ByteBuffer text) implements PeerFrame {
        /** Longest text of a note. */
        public static final int MAX_NOTE_BYTES = 1 << 20;
    }
}
