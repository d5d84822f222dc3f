package io.corduroy.server.link;

import io.corduroy.broker.record.ClusterLevel;
import io.corduroy.metadata.PartitionCounts;
import io.corduroy.protocol.AdminRequest;
import io.corduroy.protocol.InvalidArgumentException;
import io.corduroy.protocol.MetadataImage;
import io.corduroy.protocol.frame.Frame;
import io.corduroy.server.login.Authenticator;
import io.corduroy.server.partition.PartitionDoor;
import io.corduroy.transport.FrameCodec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * What all links of a node share.
 *
 * @param node number of this node
 * @param codec for the size of frames
 * @param image what is where, now
 * @param elsewhere why clients are served by another node at the moment; empty if by this one
 * @param cluster answers what is asked of all nodes together
 * @param partitions partition 1 first
 * @param authenticator who may come in
 * @param userIdRequired whether each message of a user has to say whose it is (JMSXUserID)
 * @param maxMessageBytes longest body
 * @param wholeBytes longer bodies come in pieces
 * @param pieceBytes of this length
 * @param heartbeatMs we say something at least this often
 */
public record LinkContext(
        int node,
        FrameCodec<Frame> codec,
        Supplier<MetadataImage> image,
        Supplier<Optional<String>> elsewhere,
        ClusterDoor cluster,
        List<PartitionDoor> partitions,
        Authenticator authenticator,
        boolean userIdRequired,
        long maxMessageBytes,
        int wholeBytes,
        int pieceBytes,
        int heartbeatMs) {

    /** The cluster as administrators ask it; any thread. */
    public interface ClusterDoor {
        /** A server that is none. */
        ClusterDoor NONE = asked -> {
            throw new InvalidArgumentException("this server is standalone; cluster commands require cluster.nodes");
        };

        /**
         * Does what is asked.
         *
         * @return completed with a row per thing, or with the reason why that could not be done
         * @throws InvalidArgumentException if it makes no sense; the message says what would
         */
        CompletionStage<List<Map<String, String>>> administer(AdminRequest asked) throws InvalidArgumentException;

        /** The cluster level, which every node supports. */
        default int level() {
            return ClusterLevel.NEWEST;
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
