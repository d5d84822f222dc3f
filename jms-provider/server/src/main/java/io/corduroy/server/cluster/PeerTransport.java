package io.corduroy.server.cluster;

import io.corduroy.metadata.ClusterImage;
import io.corduroy.replication.PeerMessage;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * The transport to the other nodes. A message that cannot be sent is dropped; replicas retransmit. Any thread may send.
 */
public interface PeerTransport extends AutoCloseable {

    /** Starts to accept peers and connects to them. Nothing is sent or received before. */
    void listen() throws IOException;

    /** Applies new cluster metadata, in which nodes may have joined or left. */
    void onImage(ClusterImage image);

    /** Connects to the nodes of the image that are not known yet. */
    void meetAll(ClusterImage image);

    /** Connects to a node at the address that it advertises, unless its address is configured. */
    default void meet(int node, String advertised) {}

    /** Sends a replication message to a node's replica of a partition. */
    void send(int node, int partition, PeerMessage message);

    /** Sends a note: a message outside the replication protocol, whose subject gives its type. */
    void note(int node, int subject, ByteBuffer text);

    /** Sends a note to all other nodes. */
    void noteAll(int subject, ByteBuffer text);

    /** Whether a node has accepted the link on which this one sends to it, and still responds there. */
    default boolean reaches(int node) {
        return false;
    }

    @Override
    void close();

    /** Receives messages from other nodes, on an event loop. */
    interface Listener {
        /** Receives a replication message for a local replica. */
        void onMessage(int from, int partition, PeerMessage message);

        /**
         * Receives a note.
         *
         * @throws IllegalArgumentException if it is malformed, which closes the link
         */
        void onNote(int from, int subject, ByteBuffer text);

        /** A peer reports that an operator recovered the cluster without this node. May be called repeatedly. */
        default void onLeftBehind(int by) {}

        /** A peer reports that this process has left the cluster. May be called repeatedly. */
        default void onDecommissioned() {}

        /**
         * The other nodes keep rejecting this process because another one runs with its node id. It stops reconnecting.
         */
        default void onDuplicateId(String refusal) {}
    }
}
