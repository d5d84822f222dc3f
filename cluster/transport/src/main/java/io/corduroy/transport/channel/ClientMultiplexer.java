package io.corduroy.transport.channel;

import io.corduroy.transport.CloseReason;
import io.corduroy.transport.CloseReason.Kind;
import io.corduroy.transport.Link;
import io.corduroy.transport.LinkHandler;
import io.corduroy.transport.LinkOptions;
import io.corduroy.transport.NameLookups;
import io.corduroy.transport.TcpErrors;
import io.corduroy.transport.loop.Loop;
import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The connecting end of a multiplexed socket. Further links join it once its first handshake has shown that the server
 * multiplexes. A link gets its own socket if that handshake fails, or if the server does not grant a channel soon.
 */
final class ClientMultiplexer<F> extends Multiplexer<F> {
    private static final int JOIN_TIMEOUT_MS = 500;
    private static final long LOOKUP_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    /** The sockets that take further links. An entry is used on its own loop only. */
    private static final Map<Key, ClientMultiplexer<?>> JOINABLE = new ConcurrentHashMap<>();

    /** Links with equal keys may share a socket. */
    record Key(Object group, Loop loop, InetSocketAddress address) {}

    /** Opens a socket to this one's address, on the same loop. */
    final Function<LinkHandler<Packet<F>>, Link<Packet<F>>> connect;

    private final Optional<Key> key;
    private final Predicate<F> announcesChannels;
    private final Predicate<F> keepsSocket;

    /** Links that are not open yet, each with its fallback to a separate socket. */
    private final Map<ChannelLink<F>, Runnable> joining = new LinkedHashMap<>();

    private boolean announced;
    private boolean kept;
    private boolean ready;
    private boolean retired;
    private long lookedUpNs;
    private int lastChannel = Packet.FIRST_CHANNEL;

    /** @param key empty if the socket is not to be shared */
    ClientMultiplexer(
            LinkOptions options,
            Optional<Key> key,
            Predicate<F> announcesChannels,
            Predicate<F> keepsSocket,
            Function<LinkHandler<Packet<F>>, Link<Packet<F>>> connect) {
        super(options);
        this.connect = connect;
        this.key = key;
        this.announcesChannels = announcesChannels;
        this.keepsSocket = keepsSocket;
    }

    /** Opens the socket for its first link. */
    void start(ChannelLink<F> first) {
        setSocket(connect.apply(this));
        lookedUpNs = first.loop().nowNs();
        add(first, Packet.FIRST_CHANNEL);
        offer();
    }

    private void offer() {
        if (!retired) {
            key.ifPresent(present -> JOINABLE.putIfAbsent(present, this));
        }
    }

    /** Lets a link join the socket of its key. If there is none, or the attempt fails, {@code connectUnshared} is run. */
    @SuppressWarnings("unchecked") // a group has one type of frame
    static <F> void join(Key key, ChannelLink<F> link, Runnable connectUnshared) {
        ClientMultiplexer<F> present = (ClientMultiplexer<F>) JOINABLE.get(key);
        if (present == null) {
            connectUnshared.run();
        } else if (!present.hasRoom()) {
            JOINABLE.remove(key);
            connectUnshared.run();
        } else {
            present.admit(link, connectUnshared);
        }
    }

    private boolean hasRoom() {
        return channels().size() + (ready ? 0 : joining.size()) < MAX_CHANNELS
                && lastChannel < Integer.MAX_VALUE - MAX_CHANNELS;
    }

    private void admit(ChannelLink<F> link, Runnable connectUnshared) {
        joining.put(link, connectUnshared);
        link.bind(this, Packet.FIRST_CHANNEL);
        if (ready) {
            requestChannel(link);
            key.ifPresent(this::retireIfMoved);
        }
    }

    /** A socket outlives the record of its name. Links that joined it for ever would never reach the name's new address. */
    private void retireIfMoved(Key own) {
        long nowNs = own.loop().nowNs();
        if (!own.address().isUnresolved() || nowNs - lookedUpNs < LOOKUP_INTERVAL_NS) {
            return;
        }
        lookedUpNs = nowNs;
        String reached = socket().peer();
        CompletableFuture<?> unused = NameLookups.SYSTEM // fails only if the loop has stopped
                .addressesOf(own.address().getHostString())
                .thenAccept(found -> {
                    if (!found.isEmpty()
                            && found.stream()
                                    .map(ip -> TcpErrors.text(new InetSocketAddress(
                                            ip, own.address().getPort())))
                                    .noneMatch(reached::equals)) {
                        own.loop().execute(this::retire);
                    }
                });
    }

    private void requestChannel(ChannelLink<F> link) {
        link.setTimer(JOIN_TIMEOUT_MS, () -> {
            retire();
            sendAway(link);
        });
        add(link, ++lastChannel);
        socket().send(new Packet.Open<>(lastChannel));
        updateWindows();
    }

    private void sendAway(ChannelLink<F> link) {
        Runnable connectUnshared = joining.remove(link);
        if (connectUnshared == null) {
            return;
        }
        link.setTimer(0, () -> {});
        if (remove(link)) {
            sendClose(link.number(), "the socket is no longer used");
            updateWindows();
        }
        link.changeWindow(output -> output.setLimited(false));
        connectUnshared.run();
    }

    private void sendAllAway() {
        List.copyOf(joining.keySet()).forEach(this::sendAway);
    }

    /** Takes no further links. */
    private void retire() {
        retired = true;
        keepFor(0);
        key.ifPresent(present -> JOINABLE.remove(present, this));
    }

    private void updateWindows() {
        boolean limited = channels().size() > 1;
        List.copyOf(channels()).forEach(link -> link.changeWindow(output -> output.setLimited(limited)));
    }

    // Channel events

    @Override
    void onHandshakeFrame(F frame) {
        announced |= announcesChannels.test(frame);
        kept |= key.isPresent() && keepsSocket.test(frame);
    }

    @Override
    void onHandshakeDone() {
        super.onHandshakeDone();
        if (ready) {
            return;
        }
        if (announced) {
            backlog.startCounting();
        }
        if (announced && !retired) {
            ready = true;
            if (kept) {
                keepFor(KEEP_MS);
                socket().send(new Packet.Open<>(Packet.FIRST_CHANNEL));
            }
            offer();
            List.copyOf(joining.keySet()).forEach(this::requestChannel);
        } else {
            retire();
            sendAllAway();
        }
    }

    @Override
    void onMark(ChannelLink<F> link, Packet.Mark<F> mark) {
        link.changeWindow(output -> output.onHandled(mark.position()));
    }

    @Override
    void closeAfter(Packet<F> last, String reason) {
        retire();
        super.closeAfter(last, reason);
    }

    /** After a failed handshake the next attempt gets a new socket, which a load balancer may lead elsewhere. */
    @Override
    void onEnded(ChannelLink<F> link, CloseReason reason) {
        if (joining.remove(link) == null && !link.isHandshakeDone()) {
            retire();
        }
        if (!link.hasEndedInOrder()) {
            keepFor(0);
        }
        super.onEnded(link, reason);
        updateWindows();
    }

    @Override
    void closeUnused(Packet<F> close, String reason) {
        retire();
        socket().close(reason);
    }

    // Socket events

    @Override
    public void onOpen(Link<Packet<F>> socket) {
        ChannelLink<F> first = channel(Packet.FIRST_CHANNEL);
        if (first != null) {
            first.onOpen(this);
        }
    }

    @Override
    void onOtherPacket(Packet<F> packet) {
        ChannelLink<F> link = channel(packet.channel());
        if (link == null || !link.isOpening()) {
            return; // it was sent before the server knew that the channel had ended
        }
        if (packet instanceof Packet.Open<F>) {
            joining.remove(link);
            link.onOpen(this);
        } else {
            retire();
            sendAway(link);
        }
    }

    @Override
    public void onClosed(Link<Packet<F>> from, CloseReason reason) {
        retire();
        if (reason.kind() == Kind.CONNECT_FAILED || reason.kind() == Kind.LOOP_STOPPED) {
            List.copyOf(joining.keySet()).forEach(link -> link.end(reason));
        }
        sendAllAway();
        super.onClosed(from, reason);
    }
}
