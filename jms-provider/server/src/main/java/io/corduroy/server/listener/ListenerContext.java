package io.corduroy.server.listener;

import io.corduroy.server.cluster.Topology;
import io.corduroy.server.config.ListenAddress;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.heap.Heap;
import io.corduroy.server.link.ClientAcceptor;
import io.corduroy.server.login.Authenticator;
import io.corduroy.server.partition.NodeClock;
import io.corduroy.transport.LinkOptions;
import io.corduroy.transport.SocketLimit;
import io.corduroy.transport.budget.BufferBudget;
import io.corduroy.transport.loop.Loops;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * What a listener needs from its node.
 *
 * @param loops for Kafka's connections, or for all of the gateway's; no partition runs on them
 * @param linkOptions those of the native listener, including TLS
 * @param advertised the addresses of this protocol's listeners on the live nodes, by node ID; Kafka and Artemis Core only
 * @param clockMs the wall clock of the node's partitions
 * @param sockets the listener's share of the file descriptors
 * @param buffers shared by all protocols of the gateway; its pool is the node's
 * @param shared what the node's listeners have in common, by its type; see also {@link OrderlyStop}
 */
public record ListenerContext(
        NodeConfig config,
        Loops loops,
        LinkOptions linkOptions,
        ClientAcceptor acceptor,
        Authenticator authenticator,
        Topology topology,
        Supplier<Map<Integer, ListenAddress>> advertised,
        LongSupplier clockMs,
        SocketLimit sockets,
        UserLinks userLinks,
        BufferBudget buffers,
        Queries queries,
        ConcurrentMap<Class<?>, Object> shared) {

    /** What the listener derives its limits from. */
    public Heap heap() {
        return Heap.of(config);
    }

    /** Calls a handler in another node's {@link ClientAcceptor#queryHandlers}. */
    public interface Queries {
        /** Fails if the node does not respond or has no such handler. */
        CompletionStage<List<Map<String, String>>> ask(int node, String name, Map<String, String> arguments);
    }

    /** The present time on the monotonic clock of the node's partitions. */
    public long monotonicMs() {
        return NodeClock.of(clockMs).monotonicMs();
    }
}
