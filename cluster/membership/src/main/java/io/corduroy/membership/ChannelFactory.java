package io.corduroy.membership;

import io.corduroy.transport.NameLookups;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Objects;
import org.jgroups.JChannel;
import org.jgroups.protocols.TCP;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Builds the JGroups channel from {@code tcp.xml} or the operator's file, with this node's values substituted. */
final class ChannelFactory {
    private static final Logger LOG = LoggerFactory.getLogger(ChannelFactory.class);
    private static final String OURS = "tcp.xml";

    private ChannelFactory() {}

    /**
     * Blocks while it resolves this node's names.
     *
     * @throws IOException if the stack is invalid, or a file or driver is missing
     */
    static JChannel open(WatchConfig config, PeerSockets sockets, NameLookups lookups) throws IOException {
        InetAddress bind = InetAddress.getByName(config.host());
        // JGroups rejects the wildcard address in a stack's text, but binds to it when it is set afterwards.
        String loopback = bind instanceof Inet6Address ? "::1" : "127.0.0.1";
        byte[] xml = text(config, bind.isAnyLocalAddress() ? loopback : config.host())
                .getBytes(StandardCharsets.UTF_8);
        try {
            JChannel channel = new JChannel(new ByteArrayInputStream(xml));
            channel.getProtocolStack().getTransport().setSocketFactory(sockets);
            if (bind.isAnyLocalAddress()) {
                if (config.advertised().isEmpty()) {
                    throw new IOException("other nodes cannot connect to " + config.host()
                            + ": put a reachable address in cluster.nodes and the wildcard in cluster.bind");
                }
                channel.getProtocolStack().getTransport().setBindAddress(bind);
            }
            if (config.advertised().isPresent()) {
                InetSocketAddress advertised = config.advertised().get();
                InetAddress address = lookups.addressesOf(advertised.getHostString()).join().stream()
                        .findFirst()
                        .orElseThrow(() -> new UnknownHostException(advertised.getHostString() + " does not resolve"));
                channel.getProtocolStack()
                        .getTransport()
                        .setExternalAddr(address)
                        .setExternalPort(advertised.getPort());
            }
            ResolvingPing ping = channel.getProtocolStack().findProtocol(ResolvingPing.class);
            if (ping != null) {
                ping.lookFor(config.others(), lookups);
            }
            warnOfOpenPorts(config, channel);
            return channel;
        } catch (Exception e) { // JGroups declares Exception
            throw new IOException("the JGroups stack cannot be used: " + e.getMessage(), e);
        }
    }

    private static String text(WatchConfig config, String host) throws IOException {
        String text;
        if (config.stack().isPresent()) {
            text = Files.readString(config.stack().get());
        } else {
            try (InputStream in = Objects.requireNonNull(ChannelFactory.class.getResourceAsStream(OURS))) {
                text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            }
        }
        if (text.contains("@discovery@")) { // otherwise no JDBC driver is needed
            text = text.replace("@discovery@", config.discovery().protocol());
        }
        return text.replace("@host@", host)
                .replace("@port@", Integer.toString(config.port()))
                .replace("@others@", String.join(",", config.others()));
    }

    private static void warnOfOpenPorts(WatchConfig config, JChannel channel) {
        boolean guarded =
                config.links().tls().isPresent() || config.links().secret().isPresent();
        if (guarded && !(channel.getProtocolStack().getTransport() instanceof TCP)) {
            LOG.warn(
                    "cluster.tls and cluster.secret do not cover the transport of {}: use TCP, or JGroups'"
                            + " own encryption and authentication",
                    config.stack().orElseThrow());
        }
    }
}
