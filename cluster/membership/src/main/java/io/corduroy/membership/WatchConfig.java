package io.corduroy.membership;

import io.corduroy.transport.LinkOptions;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Settings for discovering and authenticating the other nodes.
 *
 * @param cluster the cluster name; nodes of other clusters are not seen
 * @param node this node's ID
 * @param host the listening address
 * @param port the listening port
 * @param others {@code host[port]} of every node, as JGroups writes it
 * @param discovery where to look for nodes
 * @param stack the operator's JGroups stack file, which replaces the built-in one
 * @param links options of the links between nodes, whose TLS and shared secret also apply here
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

    public WatchConfig {
        others = List.copyOf(others);
    }
}
