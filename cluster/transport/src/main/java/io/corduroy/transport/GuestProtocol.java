package io.corduroy.transport;

import io.corduroy.transport.loop.NettyLoop;
import java.util.function.Function;

/**
 * A second protocol on a listener's port, with its own codec, options, budget and socket limit. A peer selects it with one
 * byte after the port's TLS and shared-secret handshakes. The port's own protocol must send nothing before it has received a frame.
 */
public final class GuestProtocol {
    /** No frame length starts with this byte. */
    static final byte MARKER = (byte) 0xc7;

    final SocketLimit sockets;
    final Function<NettyLoop, TcpLink<?>> links;

    GuestProtocol(SocketLimit sockets, Function<NettyLoop, TcpLink<?>> links) {
        this.sockets = sockets;
        this.links = links;
    }
}
