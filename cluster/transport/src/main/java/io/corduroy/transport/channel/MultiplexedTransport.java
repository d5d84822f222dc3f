package io.corduroy.transport.channel;

import io.corduroy.transport.GuestProtocol;
import io.corduroy.transport.HandlerCalls;
import io.corduroy.transport.Link;
import io.corduroy.transport.LinkHandler;
import io.corduroy.transport.LinkOptions;
import io.corduroy.transport.PortProtocol;
import io.corduroy.transport.SocketLimit;
import io.corduroy.transport.TcpErrors;
import io.corduroy.transport.TcpListener;
import io.corduroy.transport.TcpTransport;
import io.corduroy.transport.budget.BufferBudget;
import io.corduroy.transport.codec.FrameCodec;
import io.corduroy.transport.loop.Loop;
import io.corduroy.transport.loop.Loops;
import io.corduroy.transport.loop.NettyLoop;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * TCP links that can share a socket, so that one write serves many of them. Each has its own handshake, flow control and end.
 * With a peer that does not multiplex, a socket carries the same bytes as one of {@link TcpTransport}. See
 * {@code decisions/0002-multiplexing.md}.
 *
 * @param <F> the type of the frames, whose encoding must start with a byte below 128
 */
public final class MultiplexedTransport<F> {
    /** The most bytes that multiplexing adds to a frame. They count toward the receiver's frame limit. */
    public static final int ENVELOPE_BYTES = 6;

    private final FrameCodec<F> codec;
    private final LinkOptions options;
    private final TcpTransport<Packet<F>> sockets;

    /** @throws IOException if the files that the TLS options name cannot be read or used */
    public MultiplexedTransport(FrameCodec<F> codec, LinkOptions options) throws IOException {
        this(codec, options, null);
    }

    /** See {@link TcpTransport#TcpTransport(FrameCodec, LinkOptions, SocketLimit)}. */
    public MultiplexedTransport(FrameCodec<F> codec, LinkOptions options, @Nullable SocketLimit guestSockets)
            throws IOException {
        this.codec = codec;
        this.options = options;
        this.sockets = new TcpTransport<>(new PacketCodec<>(codec), options, guestSockets);
    }

    /**
     * Like {@link TcpTransport#listen}. A peer may open further links on a socket after {@link Link#raiseFrameLimit}.
     *
     * @param maxHeldBytes how much input is kept for paused links, over all sockets. Beyond that, a paused link that gets more
     *     input also pauses the others on its socket
     * @param budget shared by the sockets; null for none
     * @param limit bounds the number of sockets
     */
    public TcpListener listen(
            Loops loops,
            InetSocketAddress address,
            long maxHeldBytes,
            @Nullable BufferBudget budget,
            SocketLimit limit,
            Function<Link<F>, LinkHandler<F>> acceptor)
            throws IOException {
        return protocol(maxHeldBytes, budget, limit, acceptor).listen(loops, address);
    }

    /** Like {@link #listen}, for ports that are opened later. */
    public PortProtocol<?> protocol(
            long maxHeldBytes,
            @Nullable BufferBudget budget,
            SocketLimit limit,
            Function<Link<F>, LinkHandler<F>> acceptor) {
        return new PortProtocol<>(sockets, budget, limit, multiplexing(maxHeldBytes, acceptor));
    }

    /** Like {@link #listen}, on another transport's port. */
    public GuestProtocol asGuest(long maxHeldBytes, BufferBudget budget, Function<Link<F>, LinkHandler<F>> acceptor) {
        return sockets.asGuest(budget, multiplexing(maxHeldBytes, acceptor));
    }

    private Function<Link<Packet<F>>, LinkHandler<Packet<F>>> multiplexing(
            long maxHeldBytes, Function<Link<F>, LinkHandler<F>> acceptor) {
        AtomicLong freeHeldBytes = new AtomicLong(maxHeldBytes);
        Map<UUID, ServerBypass<F>> offeredBypasses = new ConcurrentHashMap<>();
        return socket -> new ServerMultiplexer<>(codec, options, acceptor, freeHeldBytes, offeredBypasses);
    }

    /**
     * Like {@link TcpTransport#connect}. Links of one group, loop and address share a socket.
     *
     * @param group links of equal groups must have equal codecs and options; empty for a socket that is not shared
     * @param announcesChannels recognizes the frame of a handshake that shows that the server multiplexes
     * @param keepsSocket decides whether a new socket is kept for a second after its last link, for the next one. It gets a frame
     *     of the handshake, which must show that the server supports that
     */
    public Link<F> connect(
            Loop loop,
            InetSocketAddress address,
            Optional<?> group,
            Predicate<F> announcesChannels,
            Predicate<F> keepsSocket,
            LinkHandler<F> handler) {
        NettyLoop owner = NettyLoop.of(loop);
        String peer = TcpErrors.text(address);
        ChannelLink<F> link = new ChannelLink<>(
                owner, codec, options, peer, made -> HandlerCalls.connecting(made, handler, made::end));
        Optional<ClientMultiplexer.Key> key = group.map(present -> new ClientMultiplexer.Key(present, owner, address));
        Runnable connectUnshared = () -> new ClientMultiplexer<>(
                        options, key, announcesChannels, keepsSocket, events -> sockets.connect(owner, address, events))
                .start(link);
        owner.execute(() -> {
            if (link.isOpening()) {
                key.ifPresentOrElse(present -> ClientMultiplexer.join(present, link, connectUnshared), connectUnshared);
            }
        });
        return link;
    }
}
