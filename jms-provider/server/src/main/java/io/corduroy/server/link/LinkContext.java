package io.corduroy.server.link;

import io.corduroy.broker.record.ClusterLevel;
import io.corduroy.metadata.PartitionCounts;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.destination.MetadataImage;
import io.corduroy.protocol.frame.Frame;
import io.corduroy.protocol.value.InvalidArgumentException;
import io.corduroy.server.health.IsolationNotice;
import io.corduroy.server.login.Authenticator;
import io.corduroy.server.partition.PartitionAcceptor;
import io.corduroy.transport.codec.FrameCodec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * What all links of a node share.
 *
 * @param node this node's ID
 * @param codec measures frames
 * @param image the current metadata
 * @param elsewhere why this node currently rejects clients; empty if it serves them
 * @param cluster executes cluster-wide requests
 * @param partitions partition 1 first
 * @param authenticator authenticates clients
 * @param userIdRequired whether an authenticated user's messages must carry JMSXUserID
 * @param maxMessageBytes longest body
 * @param wholeBytes longer bodies are sent in chunks
 * @param chunkBytes the chunk size
 * @param heartbeatMs the server's heartbeat interval
 * @param inMemory whether the node has no data directory
 */
public record LinkContext(
        int node,
        FrameCodec<Frame> codec,
        Supplier<MetadataImage> image,
        Supplier<Optional<String>> elsewhere,
        ClusterAcceptor cluster,
        List<PartitionAcceptor> partitions,
        Authenticator authenticator,
        boolean userIdRequired,
        long maxMessageBytes,
        int wholeBytes,
        int chunkBytes,
        int heartbeatMs,
        boolean inMemory) {

    /** The cluster administration handler: executes the {@code cluster} commands. Any thread. */
    public interface ClusterAcceptor {
        /** Rejects all requests, for a standalone server. */
        ClusterAcceptor NONE = request -> {
            throw new InvalidArgumentException("this server is standalone; cluster commands require cluster.nodes");
        };

        /**
         * Executes a request.
         *
         * @return completes with the result rows, or fails with the cause
         * @throws InvalidArgumentException if the request is invalid
         */
        CompletionStage<List<Map<String, String>>> administer(AdminRequest request) throws InvalidArgumentException;

        /** The cluster level, which every node supports. */
        default int level() {
            return ClusterLevel.NEWEST;
        }

        /** Present while this node is cut off from its cluster. */
        default Optional<IsolationNotice> isolation() {
            return Optional.empty();
        }
    }

    /** Copies the list, unless it is a {@link GrowingPartitions}. */
    public LinkContext {
        partitions = partitions instanceof GrowingPartitions ? partitions : List.copyOf(partitions);
    }

    /** Whether a partition is not active as far as this node knows, but may be so later. */
    boolean isNotYetActive(int partition) {
        return partitions instanceof GrowingPartitions
                && partition <= PartitionCounts.MAX
                && partition > image.get().partitions().size();
    }
}
