package io.corduroy.client.link;

import io.corduroy.client.config.BrokerUrl;
import io.corduroy.client.config.ClientOptions;
import io.corduroy.client.error.JmsExceptions;
import io.corduroy.client.url.VmBrokers;
import io.corduroy.protocol.codec.ProtocolCodec;
import io.corduroy.protocol.embedded.EmbeddedNodes;
import io.corduroy.protocol.frame.Frame;
import io.corduroy.protocol.frame.Heartbeat;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.transport.Link;
import io.corduroy.transport.LinkHandler;
import io.corduroy.transport.LinkOptions;
import io.corduroy.transport.channel.MultiplexedTransport;
import io.corduroy.transport.loop.Loop;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ServiceLoader;

/** Opens the links for a URL. An embedded node runs at least as long as this is open. */
public interface LinkConnector extends AutoCloseable {

    /** The largest frame that a broker may send: an unchunked message with its headers. */
    int MAX_FRAME_BYTES = 64 << 20;

    Link<Frame> dial(Loop loop, String address, LinkHandler<Frame> handler);

    /** Whether the broker stops and starts independently of its clients, which then reconnect and resume their sessions. */
    boolean isRemote();

    /** Whether its links support {@link Link#sendNow}. */
    default boolean writesDirectly() {
        return false;
    }

    default SocketSharing sharing() {
        return new SocketSharing();
    }

    /** Milliseconds since the epoch. Clients of an embedded broker use its clock, which tests can advance. */
    default long wallClockMs() {
        return System.currentTimeMillis();
    }

    @Override
    void close();

    /** Connections of equal factories may share sockets. */
    static LinkConnector of(BrokerUrl url, ClientOptions options, Object factory) throws JMSException {
        return url.scheme() == BrokerUrl.Scheme.EMBEDDED ? embedded(url, options) : overTcp(url, options, factory);
    }

    private static boolean keepsSocket(Frame frame) {
        return frame instanceof ServerFrame.Welcome && ClientLoops.expectsConnection();
    }

    private static LinkConnector overTcp(BrokerUrl url, ClientOptions options, Object factory) throws JMSException {
        LinkOptions linkOptions = LinkOptions.defaults()
                .withConnectTimeoutMs(options.connectTimeoutMs())
                // Until Welcome names the server's interval; the server sends nothing while it checks the login.
                .withIdle(
                        Math.max(Heartbeat.MISSED_AT_MOST * options.heartbeatMs(), options.connectTimeoutMs()),
                        options.heartbeatMs());
        if (url.scheme() == BrokerUrl.Scheme.TLS) {
            linkOptions = linkOptions.withTls(ClientTls.of(options, System.getProperties()));
        }
        SocketSharing sharing = SocketSharing.of(factory, options, linkOptions);
        MultiplexedTransport<Frame> transport;
        try {
            transport = new MultiplexedTransport<>(ProtocolCodec.ofClient(MAX_FRAME_BYTES), linkOptions);
        } catch (IOException e) {
            throw JmsExceptions.withCause(new JMSException(e.getMessage(), "TLS"), e);
        }
        return new LinkConnector() {
            @Override
            public SocketSharing sharing() {
                return sharing;
            }

            @Override
            public Link<Frame> dial(Loop loop, String address, LinkHandler<Frame> handler) {
                int colon = address.lastIndexOf(':');
                String host = address.substring(0, colon).replaceAll("[\\[\\]]", "");
                int port = Integer.parseInt(address.substring(colon + 1));
                return transport.connect(
                        loop,
                        InetSocketAddress.createUnresolved(host, port),
                        sharing.group(),
                        ServerFrame.Welcome.class::isInstance,
                        LinkConnector::keepsSocket,
                        handler);
            }

            @Override
            public boolean writesDirectly() {
                return true;
            }

            @Override
            public boolean isRemote() {
                return true;
            }

            @Override
            public void close() {
                // nothing is held open between links
            }
        };
    }

    /** Starts or joins the embedded node that a URL names. */
    static EmbeddedNodes.Handle openEmbedded(BrokerUrl url) throws JMSException {
        try {
            return VmBrokers.open(nodes(), url.addresses().get(0), url.nodeOptions());
        } catch (IOException | IllegalArgumentException e) {
            throw JmsExceptions.withCause(
                    new JMSException("the embedded broker cannot be started: " + e.getMessage(), "EMBEDDED_BROKER"), e);
        }
    }

    /**
     * Prefers this class's loader. On an application server, an application's loader may have an incompatible copy of
     * the classes, and all users of a resource adapter must share its broker.
     */
    private static EmbeddedNodes nodes() throws JMSException {
        return ServiceLoader.load(EmbeddedNodes.class, LinkConnector.class.getClassLoader())
                .findFirst()
                .or(() -> ServiceLoader.load(EmbeddedNodes.class).findFirst())
                .orElseThrow(() -> new JMSException(
                        "no embedded broker is on the class path; add the artifact io.corduroy:corduroy-server",
                        "NO_EMBEDDED_BROKER"));
    }

    private static LinkConnector embedded(BrokerUrl url, ClientOptions options) throws JMSException {
        EmbeddedNodes.Handle handle = openEmbedded(url);
        return new LinkConnector() {
            @Override
            public Link<Frame> dial(Loop loop, String address, LinkHandler<Frame> handler) {
                return address.equals(url.addresses().get(0))
                        ? handle.connect(loop, handler)
                        : toOtherNode().dial(loop, address, handler);
            }

            private LinkConnector toOtherNode() {
                try {
                    return overTcp(url, options, new Object());
                } catch (JMSException e) {
                    throw new IllegalStateException("unexpected TLS failure on a plaintext connection", e);
                }
            }

            @Override
            public boolean isRemote() {
                return handle.isRestartable();
            }

            @Override
            public long wallClockMs() {
                return System.currentTimeMillis() + handle.clockOffsetMs();
            }

            @Override
            public void close() {
                handle.close();
            }
        };
    }
}
