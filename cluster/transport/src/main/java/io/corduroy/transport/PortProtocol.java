package io.corduroy.transport;

import io.corduroy.transport.budget.BufferBudget;
import io.corduroy.transport.loop.Loops;
import io.corduroy.transport.loop.NettyLoop;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The server side of a protocol, for any number of ports: its own, and {@linkplain SharedPort shared} ones.
 *
 * @param <F> the type of the frames
 */
public final class PortProtocol<F> {
    final SocketLimit sockets;
    private final TcpTransport<F> transport;
    private final @Nullable BufferBudget budget;
    private final Function<Link<F>, LinkHandler<F>> acceptor;
    private final RefusalLog refusals = new RefusalLog();

    /** The arguments are those of {@link TcpTransport#listen}. */
    public PortProtocol(
            TcpTransport<F> transport,
            @Nullable BufferBudget budget,
            SocketLimit sockets,
            Function<Link<F>, LinkHandler<F>> acceptor) {
        this.transport = transport;
        this.budget = budget;
        this.sockets = sockets;
        this.acceptor = acceptor;
    }

    /** Opens a port for this protocol alone. */
    public TcpListener listen(Loops loops, InetSocketAddress address) throws IOException {
        return transport.listen(loops, address, budget, sockets, acceptor);
    }

    TcpLink<F> newLink(NettyLoop loop) {
        return transport.accepting(loop, budget, acceptor, refusals);
    }
}
