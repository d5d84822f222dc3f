package io.corduroy.server.cluster;

import io.corduroy.membership.NodeWatch;
import io.corduroy.membership.WatchConfig;
import io.corduroy.replication.Release;
import io.corduroy.replication.wire.PeerFrame.Hello;
import io.corduroy.server.config.ConfigException;
import io.corduroy.server.config.ListenAddress;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.config.Settings;
import io.corduroy.transport.LinkOptions;
import io.corduroy.transport.loop.Loops;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The production environment: TCP links to the other nodes, and JGroups for failure detection. */
final class ProductionEnvironment implements ClusterEnvironment {
    private static final int FRAME_OVERHEAD_BYTES = 1 << 20;
    private static final int LONGEST_BATCH_BYTES = 32 << 20;

    private final NodeConfig config;
    private final Loops loops;
    private final Release release;
    private final SecureRandom random = new SecureRandom();

    ProductionEnvironment(NodeConfig config, Loops loops, Release release) {
        this.config = config;
        this.loops = loops;
        this.release = release;
    }

    @Override
    public Release release() {
        return release;
    }

    @Override
    public long nowMs() {
        return System.currentTimeMillis();
    }

    @Override
    public long newIdentity() {
        return random.nextLong(1, Long.MAX_VALUE);
    }

    @Override
    public PeerTransport peers(Hello hello, Map<Integer, ListenAddress> nodes, PeerTransport.Listener listener)
            throws IOException {
        LinkOptions secured = PeerSecurity.links(config);
        ListenAddress bind = bindAddress(hello.node(), nodes);
        OwnHostName.await(Objects.requireNonNull(nodes.get(hello.node())).host());
        OwnHostName.awaitLocal(bind.host());
        Map<Integer, ListenAddress> addresses = new TreeMap<>(nodes);
        addresses.put(hello.node(), bind);
        return new PeerLinks(hello, addresses, loops, secured, LONGEST_BATCH_BYTES + FRAME_OVERHEAD_BYTES, listener);
    }

    private ListenAddress bindAddress(int node, Map<Integer, ListenAddress> nodes) {
        Optional<ListenAddress> bind = config.get(Settings.CLUSTER_BIND);
        if (bind.isPresent() && (bind.get().port() == 0 || bind.get().port() == 65_535)) {
            throw new ConfigException("cluster.bind is " + bind.get()
                    + "; allowed: a port from 1 to 65534, since the next one is used too");
        }
        return bind.orElse(Objects.requireNonNull(nodes.get(node)));
    }

    @Override
    public Watch watch(int node, Map<Integer, ListenAddress> nodes, Consumer<List<Integer>> onView) throws IOException {
        ListenAddress own = Objects.requireNonNull(nodes.get(node));
        ListenAddress bind = bindAddress(node, nodes);
        List<String> others = nodes.values().stream()
                .map(address -> address.host() + "[" + (address.port() + 1) + "]")
                .toList();
        WatchConfig watched = new WatchConfig(
                config.get(Settings.CLUSTER_NAME),
                node,
                bind.host(),
                bind.port() + 1,
                others,
                config.get(Settings.CLUSTER_DISCOVERY),
                config.get(Settings.CLUSTER_STACK),
                PeerSecurity.links(config),
                bind.equals(own)
                        ? Optional.empty()
                        : Optional.of(InetSocketAddress.createUnresolved(own.host(), own.port() + 1)));
        NodeWatch watch = NodeWatch.join(watched, onView);
        return new Watch() {
            @Override
            public void rejoin() {
                watch.rejoin();
            }

            @Override
            public void close() {
                watch.close();
            }
        };
    }
}
