package io.corduroy.server.cluster;

import io.corduroy.metadata.ClusterImage;
import io.corduroy.replication.PeerMessage;
import java.io.IOException;
import java.nio.ByteBuffer;

/** The other nodes, as this one speaks to them. What cannot be sent is dropped: replicas say everything again. Any thread may send. */
public interface Peers extends AutoCloseable {

    /** Lets the others in, and connects to them; before that nothing is heard and nothing sent. */
    void listen() throws IOException;

    /** The cluster's facts are others: nodes may have come, or left. */
    void onImage(ClusterImage image);

    /** Connects to nodes that nobody else has named. */
    void meetAll(ClusterImage image);

    /** Says something to the replica of a partition. */
    void send(int node, int partition, PeerMessage message);

    /** The same for what no replica says. */
    void note(int node, int subject, ByteBuffer text);

    /** The same to everybody. */
    void noteAll(int subject, ByteBuffer text);

    @Override
    void close();

    /** Hears what other nodes say, on a loop. */
    interface Listener {
        /** A replica says something to the one here. */
        void onMessage(int from, int partition, PeerMessage message);

        /**
         * Hears what no replica said.
         *
         * @throws IllegalArgumentException if the text makes no sense: the link ends
         */
        void onNote(int from, int subject, ByteBuffer text);

        /** The cluster goes on without this node, as an operator has decided; another node says so. Said more than once. */
        default void onLeftBehind(int by) {}

        /** Another node says that this process has left the cluster. Said more than once. */
        default void onDecommissioned() {}

        /** The other nodes keep rejecting this process because another one runs with its node id. It connects no more. */
        default void onDuplicateId(String refusal) {}
    }
}
