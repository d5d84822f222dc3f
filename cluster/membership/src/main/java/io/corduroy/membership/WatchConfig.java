package io.corduroy.membership;

import io.corduroy.transport.LinkOptions;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * How a node finds the others, and whom it takes for one of them.
 *
 * @param cluster name of the cluster; nodes of another one are not seen
 * @param node number of this node
 * @param host address to listen at
 * @param port to listen at
 * @param others {@code host[port]} of every node, as JGroups writes it
 * @param discovery where to look for nodes
 * @param stack a JGroups stack of the operator's own, instead of ours
 * @param links as between nodes: their TLS and their secret count here, too
 * @param advertised where other nodes reach this one, if that is not where it listens
 */
public record WatchConfig(
        String cluster,
        int node,
        String host,
        int port,
        List<String> others,
        Discovery discovery,
        Optional<Path> stack,
        LinkOptions links,
        Optional<InetSocketAddress> advertised) {

    /** For a node that is reached at the address where it listens. */
    public WatchConfig(
            String cluster,
            int node,
            String host,
            int port,
            List<String> others,
            Discovery discovery,
            Optional<Path> stack,
            LinkOptions links) {
        this(cluster, node, host, port, others, discovery, stack, links, Optional.empty());
    }

    /** Copies the list. */
    public WatchConfig {
        others = List.copyOf(others);
    }
}
