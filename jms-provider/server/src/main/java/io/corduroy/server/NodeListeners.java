package io.corduroy.server;

import io.corduroy.server.cluster.Topology;
import io.corduroy.server.config.ConfigException;
import io.corduroy.server.config.KafkaSettings;
import io.corduroy.server.config.ListenAddress;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.config.Setting;
import io.corduroy.server.config.Settings;
import io.corduroy.server.link.FrontDoor;
import io.corduroy.server.listener.ListenerContext;
import io.corduroy.server.listener.ListenerService;
import io.corduroy.server.login.Authenticator;
import io.corduroy.server.login.Authenticators;
import io.corduroy.transport.LinkOptions;
import io.corduroy.transport.Loops;
import io.corduroy.transport.TcpListener;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds, starts and advertises the listeners of other protocols. Any thread. */
final class NodeListeners {

    private static final Logger LOG = LoggerFactory.getLogger(NodeListeners.class);
    private static final List<Protocol> PROTOCOLS =
            List.of(new Protocol("kafka", KafkaSettings.ADDRESS, KafkaSettings.ADVERTISED, NodeLoops::kafka));

    private record Protocol(
            String name,
            Setting<Optional<ListenAddress>> address,
            Setting<Optional<ListenAddress>> advertised,
            Function<NodeLoops, Optional<Loops>> loops) {}

    private record Running(TcpListener listener, ListenAddress advertised) {}

    private final NodeConfig config;
    private final int node;
    private final Topology topology;
    private final Map<String, Running> running = new ConcurrentHashMap<>();

    NodeListeners(NodeConfig config, int node, Topology topology) {
        this.config = config;
        this.node = node;
        this.topology = topology;
    }

    void start(NodeLoops loops, LinkOptions options, FrontDoor door, Authenticator authenticator) throws IOException {
        for (Protocol protocol : PROTOCOLS) {
            Optional<ListenAddress> address = config.get(protocol.address());
            if (address.isPresent()) {
                start(
                        protocol,
                        address.get(),
                        new ListenerContext(
                                config,
                                protocol.loops().apply(loops).orElseThrow(),
                                options,
                                door,
                                authenticator,
                                topology,
                                () -> advertised(protocol.name())));
            } else if (config.get(protocol.advertised()).isPresent()) {
                throw new ConfigException(protocol.advertised().key() + " needs "
                        + protocol.address().key());
            }
        }
    }

    private void start(Protocol protocol, ListenAddress address, ListenerContext context) throws IOException {
        InetSocketAddress socket = new InetSocketAddress(address.host(), address.port());
        if (socket.isUnresolved()) {
            throw new IOException(protocol.address().key() + " " + address + ": no such host");
        }
        if (!socket.getAddress().isLoopbackAddress() && !Authenticators.isEnabled(config)) {
            LOG.warn("authentication is off: any client that reaches {} has full access; set login.users", address);
        }
        Optional<ListenAddress> configured = config.get(protocol.advertised());
        String host =
                configured.isEmpty() && socket.getAddress().isAnyLocalAddress() ? ownHost(protocol) : address.host();
        TcpListener listener = service(protocol).start(context, socket);
        ListenAddress advertised = configured.orElse(new ListenAddress(host, listener.port()));
        running.put(protocol.name(), new Running(listener, advertised));
        topology.advertise(protocol.name(), advertised.toString());
        LOG.info("{} listener started: address={} advertised={}", protocol.name(), listener.address(), advertised);
    }

    private static ListenerService service(Protocol protocol) {
        for (ListenerService service :
                ServiceLoader.load(ListenerService.class, NodeListeners.class.getClassLoader())) {
            if (service.protocol().equals(protocol.name())) {
                return service;
            }
        }
        throw new ConfigException(protocol.address().key() + " needs io.corduroy:corduroy-" + protocol.name()
                + " on the class path; add it or remove the setting");
    }

    /** The host to advertise for a listener on all interfaces. */
    private String ownHost(Protocol protocol) throws IOException {
        Optional<ListenAddress> known = config.get(Settings.LISTEN_ADVERTISED)
                .or(() -> Optional.ofNullable(config.get(Settings.CLUSTER_NODES).get(node)));
        try {
            return known.isPresent()
                    ? known.get().host()
                    : InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) {
            throw new IOException(
                    "this machine's host name cannot be resolved; set "
                            + protocol.advertised().key(),
                    e);
        }
    }

    private Map<Integer, ListenAddress> advertised(String protocol) {
        Map<Integer, ListenAddress> addresses = new TreeMap<>();
        for (Topology.NodeInfo each : topology.nodes()) {
            if (each.online()) {
                ListenAddress.parse(each.listeners().getOrDefault(protocol, ""))
                        .ifPresent(address -> addresses.put(each.node(), address));
            }
        }
        return addresses;
    }

    Optional<ListenAddress> address(String protocol) {
        return Optional.ofNullable(running.get(protocol)).map(Running::advertised);
    }

    /** Stops accepting; open connections end with the node's other connections. */
    void close() {
        running.values().forEach(each -> each.listener().close());
    }
}
