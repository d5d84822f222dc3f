package io.corduroy.transport;

import io.corduroy.transport.CloseReason.Kind;
import io.corduroy.transport.codec.FrameCodec;
import io.corduroy.transport.loop.Loop;
import io.corduroy.transport.loop.Loops;
import io.corduroy.transport.loop.NettyLoop;
import java.io.IOException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/**
 * In-VM links, which pass frames by reference. As over TCP, each side has its loop, the water marks bound queued bytes,
 * and a paused reader makes the sender unwritable. There are no handshake limits or idle timers.
 *
 * <p>Listener names are local to one transport object, which both sides must share.
 *
 * @param <F> the type of the frames
 */
public final class InVmTransport<F> {

    private record Accepting<F>(Loops loops, Function<Link<F>, LinkHandler<F>> acceptor) {}

    private final FrameCodec<F> codec;
    private final LinkOptions options;
    private final ConcurrentMap<String, Accepting<F>> names = new ConcurrentHashMap<>();
    private final AtomicLong connections = new AtomicLong();

    /** Creates a transport; of the codec only {@link FrameCodec#sizeOf} is used. */
    public InVmTransport(FrameCodec<F> codec, LinkOptions options) {
        this.codec = codec;
        this.options = options;
    }

    /**
     * Listens under a name.
     *
     * @param loops own the accepted sides, round-robin
     * @param acceptor creates a link's handler just before it opens, on the link's loop
     * @throws IOException if the name is in use
     */
    public Listener listen(String name, Loops loops, Function<Link<F>, LinkHandler<F>> acceptor) throws IOException {
        Accepting<F> accepting = new Accepting<>(loops, acceptor);
        if (names.putIfAbsent(name, accepting) != null) {
            throw new IOException("a listener named " + addressOf(name) + " already exists");
        }
        return new NamedListener(addressOf(name), () -> names.remove(name, accepting));
    }

    /**
     * Connects asynchronously; {@code onOpen} or {@code onClosed} reports the result.
     *
     * @param loop one of a {@link Loops}; owns this side
     * @throws RejectedExecutionException if the loop has been stopped
     */
    public Link<F> connect(Loop loop, String name, LinkHandler<F> handler) {
        InVmLink<F> near = InVmLink.connecting(NettyLoop.of(loop), codec, options, addressOf(name), handler);
        loop.execute(() -> {
            near.start();
            Accepting<F> accepting = names.get(name);
            if (accepting == null) {
                near.end(new CloseReason(Kind.CONNECT_FAILED, "no in-VM listener named " + addressOf(name)));
            } else {
                connect(near, accepting, addressOf(name) + "#" + connections.incrementAndGet());
            }
        });
        return near;
    }

    private void connect(InVmLink<F> near, Accepting<F> accepting, String peer) {
        InVmLink<F> far = InVmLink.accepting(accepting.loops().nextLoop(), codec, options, peer, accepting.acceptor());
        InVmLink.pair(near, far);
        try {
            far.loop().execute(far::openBoth);
        } catch (RejectedExecutionException e) {
            near.end(new CloseReason(Kind.CONNECT_FAILED, "the in-VM listener " + near.peer() + " was stopped"));
        }
    }

    private static String addressOf(String name) {
        return "in-vm:" + name;
    }

    private record NamedListener(String address, Runnable forget) implements Listener {
        @Override
        public void close() {
            forget.run();
        }
    }
}
