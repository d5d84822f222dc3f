package io.corduroy.transport.channel;

import io.corduroy.transport.CloseReason;
import io.corduroy.transport.CloseReason.Kind;
import io.corduroy.transport.HandlerCalls;
import io.corduroy.transport.Link;
import io.corduroy.transport.LinkHandler;
import io.corduroy.transport.LinkOptions;
import io.corduroy.transport.codec.FrameCodec;
import io.corduroy.transport.loop.NettyLoop;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The accepting end of a multiplexed socket. A socket that begins with the key of a bypass has no channels of its own. */
final class ServerMultiplexer<F> extends Multiplexer<F> {
    /** By key, for all sockets of the listener. At most one per channel. */
    final Map<UUID, ServerBypass<F>> offeredBypasses;

    private final FrameCodec<F> codec;
    private final LinkOptions options;
    private final Function<Link<F>, LinkHandler<F>> acceptor;
    private final AtomicLong freeHeldBytes;

    private boolean authenticated;
    private int lastChannel = Packet.FIRST_CHANNEL;
    private long heldBytes;
    private boolean overBudget;
    private @Nullable ServerBypass<F> bypass;

    /** @param freeHeldBytes what all sockets of the listener may still hold for paused channels */
    ServerMultiplexer(
            FrameCodec<F> codec,
            LinkOptions options,
            Function<Link<F>, LinkHandler<F>> acceptor,
            AtomicLong freeHeldBytes,
            Map<UUID, ServerBypass<F>> offeredBypasses) {
        super(options);
        this.offeredBypasses = offeredBypasses;
        this.codec = codec;
        this.options = options;
        this.acceptor = acceptor;
        this.freeHeldBytes = freeHeldBytes;
    }

    @Override
    public void onOpen(Link<Packet<F>> socket) {
        setSocket(socket);
        accept(Packet.FIRST_CHANNEL);
    }

    private void accept(int number) {
        ChannelLink<F> link = new ChannelLink<>(
                NettyLoop.of(socket().loop()),
                codec,
                options,
                socket().peer(),
                made -> HandlerCalls.accepting(made, acceptor, made::end));
        add(link, number);
        link.onOpen(this);
    }

    @Override
    void onHandshakeDone() {
        authenticated = true;
        super.onHandshakeDone();
    }

    @Override
    void onOtherPacket(Packet<F> packet) {
        int number = packet.channel();
        if (bypass != null) {
            if (!bypass.onPacket(packet)) {
                socket().close("unexpected frame on a bypass");
            }
        } else if (packet instanceof Packet.Bypass<F> presented && !authenticated) {
            becomeBypass(presented.key());
        } else if (packet instanceof Packet.Open<F> && authenticated && number == Packet.FIRST_CHANNEL) {
            keepFor(2L * KEEP_MS);
        } else if (packet instanceof Packet.Open<F> && authenticated && number > lastChannel) {
            lastChannel = number;
            if (channels().size() < MAX_CHANNELS) {
                socket().send(packet);
                accept(number);
            } else {
                socket().send(new Packet.Close<>(number));
            }
        } else if (packet instanceof Packet.Open<F> || number > lastChannel || !isShared()) {
            reject("unexpected frame for channel " + number);
        }
        // Otherwise it was sent before the client knew that the channel had ended.
    }

    private void becomeBypass(UUID key) {
        ChannelLink<F> first = channel(Packet.FIRST_CHANNEL);
        ServerBypass<F> offered = offeredBypasses.remove(key);
        if (first == null || offered == null || !offered.attach(socket())) {
            socket().close("the key of the bypass is unknown");
            return;
        }
        bypass = offered;
        remove(first);
        first.end(CloseReason.BYPASS);
        updateReading();
        socket().raiseFrameLimit();
        socket().setReadIdle(0); // it ends with its channel
        socket().send(new Packet.Mark<>(Packet.FIRST_CHANNEL, 0));
    }

    @Override
    public void onTurnEnd(Link<Packet<F>> from) {
        super.onTurnEnd(from);
        if (bypass != null) {
            bypass.onTurnEnd();
        }
    }

    @Override
    public void onClosed(Link<Packet<F>> from, CloseReason reason) {
        super.onClosed(from, reason);
        if (bypass != null) {
            bypass.onSocketClosed();
        }
    }

    private void reject(String problem) {
        CloseReason reason = new CloseReason(Kind.PROTOCOL_ERROR, problem);
        if (isShared()) {
            socket().close(problem);
        } else {
            onFault(socket(), reason);
        }
    }

    @Override
    void onMark(ChannelLink<F> link, Packet.Mark<F> mark) {
        socket().send(mark);
    }

    /** Beyond the budget, the socket is not read until its own channels have taken what it holds. */
    @Override
    void onHeld(long changeBytes) {
        heldBytes += changeBytes;
        boolean exhausted = freeHeldBytes.addAndGet(-changeBytes) < 0 && changeBytes > 0;
        if (overBudget ? heldBytes == 0 : exhausted) {
            overBudget = !overBudget;
            updateReading();
        }
    }

    @Override
    boolean mustStopReading() {
        return overBudget || super.mustStopReading();
    }

    @Override
    void closeUnused(Packet<F> close, String reason) {
        if (isShared()) {
            closeAfter(close, reason); // the last frames of its channels may not be written yet
        } else {
            socket().close(reason);
        }
    }
}
