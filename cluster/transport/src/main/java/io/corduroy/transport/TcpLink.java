package io.corduroy.transport;

import io.corduroy.transport.CloseReason.Kind;
import io.corduroy.transport.budget.BufferBudget;
import io.corduroy.transport.budget.DispatchRoom;
import io.corduroy.transport.codec.FrameCodec;
import io.corduroy.transport.loop.Cancellable;
import io.corduroy.transport.loop.IdleTimer;
import io.corduroy.transport.loop.Log;
import io.corduroy.transport.loop.Loop;
import io.corduroy.transport.loop.NettyLoop;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.socket.ChannelOutputShutdownException;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.Future;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;

/**
 * A link over a socket.
 *
 * <pre>
 *  OPENING ──▶ OPEN ──▶ CLOSING ──▶ CLOSED      (and from each one straight to CLOSED)
 * </pre>
 *
 * <p>OPENING: connecting, TLS. OPEN: frames flow. CLOSING: input is thrown away, the queue is being written, then our half of
 * the connection ends and the peer is given time to end its own: closing a socket with unread input would make the kernel reset
 * the connection, and the peer could lose the last frame. CLOSED: onClosed has been called.
 */
final class TcpLink<F> implements Link<F>, NettyLoop.OwnedLink, TcpSender.Listener, LinkAllowance.Owner {

    private static final Log LOG = Log.of(TcpLink.class);

    private static final Set<Kind> REFUSALS = Set.of(Kind.TLS_FAILED, Kind.UNAUTHENTICATED, Kind.HANDSHAKE_TIMEOUT);

    private enum State {
        OPENING,
        OPEN,
        CLOSING,
        CLOSED
    }

    private final NettyLoop loop;
    private final FrameCodec<F> codec;
    private final LinkOptions options;
    private final HandlerCalls<F> handler;
    private final TcpSender<F> sender;
    private final @Nullable LinkAllowance allowance;
    private final DispatchRoom room;
    private final @Nullable RefusalLog refusals; // only an accepted link has one
    private volatile String peer;
    private volatile boolean opened;
    private volatile boolean ending; // closing: later sends are dropped

    // Owned by the loop.
    private final IdleTimer readIdle;
    private final IdleTimer writeIdle;
    private State state = State.OPENING;
    private @Nullable ChannelHandlerContext ctx;
    private @Nullable TcpReceiver<F> receiver;
    private @Nullable Cancellable handshakeTimer;
    private @Nullable Cancellable lingerTimer;
    private @Nullable CloseReason fault; // the transport's reason, if the handler responds with closeAfter
    private @Nullable CloseReason lastReason; // reported instead of what ends the link at last
    private boolean peerGone; // the link ends after the input that the allowance has held back
    private boolean readsToEnd; // the socket has only its last input left, so a pause does not stop reading it
    private boolean handshakeDone;
    private boolean paused;
    private int raisedLingerMs;

    private TcpLink(
            NettyLoop loop,
            FrameCodec<F> codec,
            LinkOptions options,
            @Nullable BufferBudget budget,
            String peer,
            @Nullable RefusalLog refusals,
            Function<TcpLink<F>, HandlerCalls<F>> handler) {
        this.loop = loop;
        this.codec = codec;
        this.options = options;
        this.peer = peer;
        this.refusals = refusals;
        this.sender = new TcpSender<>(loop, codec, options, budget, this);
        // A sender that heeds isWritable stays below this.
        long maxQueuedBytes = 2L * options.waterMarks().highBytes() + codec.maxFrameBytes();
        this.allowance = budget == null ? null : new LinkAllowance(loop, budget, sender, maxQueuedBytes, this);
        this.room = budget == null
                ? DispatchRoom.UNLIMITED
                : new DispatchRoom(
                        budget,
                        (delayMs, task) -> loop.executeIfRunning(() -> loop.schedule(delayMs, task)),
                        this::retryDispatch,
                        sender::onDispatch);
        this.readIdle = new IdleTimer(loop, options.idle().readMs(), this::onReadIdle);
        this.writeIdle = new IdleTimer(loop, options.idle().writeMs(), this::onWriteIdle);
        this.handler = handler.apply(this);
    }

    static <F> TcpLink<F> connecting(
            NettyLoop loop, FrameCodec<F> codec, LinkOptions options, String peer, LinkHandler<F> handler) {
        return new TcpLink<>(
                loop, codec, options, null, peer, null, link -> HandlerCalls.connecting(link, handler, link::end));
    }

    static <F> TcpLink<F> accepting(
            NettyLoop loop,
            FrameCodec<F> codec,
            LinkOptions options,
            @Nullable BufferBudget budget,
            Function<Link<F>, LinkHandler<F>> acceptor,
            RefusalLog refusals) {
        return new TcpLink<>(
                loop, codec, options, budget, "", refusals, link -> HandlerCalls.accepting(link, acceptor, link::end));
    }

    // Link methods, called from any thread.

    @Override
    public Loop loop() {
        return loop;
    }

    @Override
    public String peer() {
        return peer;
    }

    @Override
    public Optional<X509Certificate> peerCertificate() {
        ChannelHandlerContext socket = ctx;
        SslHandler tls = socket == null ? null : socket.pipeline().get(SslHandler.class);
        try {
            return tls == null
                    ? Optional.empty()
                    : Optional.of((X509Certificate) tls.engine().getSession().getPeerCertificates()[0]);
        } catch (SSLPeerUnverifiedException e) {
            return Optional.empty();
        }
    }

    @Override
    public boolean isOpen() {
        return opened && !ending;
    }

    @Override
    public void send(F frame) {
        if (!ending) {
            sender.send(frame);
        }
    }

    @Override
    public void sendNow(List<F> frames) {
        if (!ending) {
            sender.sendNow(frames);
        }
    }

    @Override
    public void writeQueued() {
        if (loop.inLoop()) {
            sender.flush();
        }
    }

    @Override
    public boolean tryTransmit(F frame) {
        return !ending && sender.tryWrite(frame);
    }

    @Override
    public void sendSoon(F frame) {
        if (!ending) {
            sender.sendSoon(frame);
        }
    }

    @Override
    public void whenWritten(Runnable action) {
        if (sender.isAllWritten()) {
            action.run();
        } else {
            loop.runOnLoop(() -> sender.whenWritten(action));
        }
    }

    @Override
    public void whenWriteEnds(Consumer<WriteOutcome> listener) {
        if (ending) {
            listener.accept(WriteOutcome.DROPPED);
        } else {
            sender.whenWriteEnds(listener);
        }
    }

    @Override
    public DispatchRoom dispatchRoom() {
        return room;
    }

    @Override
    public boolean isWritable() {
        return !ending && sender.isWritable();
    }

    @Override
    public void pauseReading() {
        loop.runOnLoop(() -> setPaused(true));
    }

    @Override
    public void resumeReading() {
        loop.runOnLoop(() -> setPaused(false));
    }

    @Override
    public void raiseFrameLimit() {
        loop.runOnLoop(this::endHandshake);
    }

    @Override
    public void setReadIdle(int silenceMs) {
        loop.runOnLoop(() -> readIdle.restart(silenceMs));
    }

    @Override
    public boolean isReceivingFrame(long withinMs) {
        return isOpen() && receiver != null && receiver.isReceivingFrame(withinMs); // set once, before it opens
    }

    @Override
    public void lowerWriteIdle(int idleMs) {
        loop.runOnLoop(() -> {
            if (idleMs > 0 && (writeIdle.idleMs() == 0 || idleMs < writeIdle.idleMs())) {
                writeIdle.restart(idleMs);
            }
        });
    }

    @Override
    public void raiseLinger(int lingerMs) {
        loop.runOnLoop(() -> raisedLingerMs = lingerMs);
    }

    @Override
    public void close(String reason) {
        ending = true;
        loop.runOnLoop(() -> end(new CloseReason(Kind.LOCAL, reason)));
    }

    @Override
    public void closeAfter(F lastFrame, String reason) {
        if (!ending) {
            ending = true;
            sender.send(lastFrame);
            loop.runOnLoop(() -> beginClose(new CloseReason(Kind.LOCAL, reason)));
        }
    }

    @Override
    public void closeAfterQueued(String reason) {
        if (!ending) {
            ending = true;
            loop.runOnLoop(() -> beginClose(new CloseReason(Kind.LOCAL, reason)));
        }
    }

    // Socket events, on the loop.

    /** This side begins to connect. */
    void onConnecting() {
        loop.add(this);
    }

    /** There is a TCP connection. */
    void onConnected(ChannelHandlerContext socket) {
        if (state == State.CLOSED) { // the owner closed it meanwhile
            closeSocket(socket);
            return;
        }
        loop.add(this);
        ctx = socket;
        peer = TcpErrors.text(socket.channel().remoteAddress());
        int maxFrameBytes = handshakeDone
                ? codec.maxFrameBytes()
                : Math.min(options.handshake().maxFrameBytes(), codec.maxFrameBytes());
        FrameSplitter splitter = new FrameSplitter(socket.alloc(), loop.spareBuffer(), maxFrameBytes);
        receiver = new TcpReceiver<>(codec, handler, splitter, allowance, this::onMalformed);
        if (options.handshake().timeoutMs() > 0 && !handshakeDone) {
            handshakeTimer = loop.schedule(options.handshake().timeoutMs(), this::onHandshakeTimeout);
        }
    }

    /** Frames can flow: connected, and TLS agreed if it was asked for. */
    void onReady(ChannelHandlerContext socket) {
        if (state != State.OPENING) {
            return;
        }
        moveTo(State.OPEN, "ready");
        opened = true;
        readIdle.start();
        writeIdle.start();
        sender.start(socket);
        if (paused) { // asked for while opening; until now TLS had to read
            setPaused(true);
        }
        handler.onOpen();
    }

    void onInput(ByteBuf in) {
        readIdle.touch();
        TcpReceiver<F> reading = receiver;
        if (reading == null || state != State.OPEN) {
            in.release();
        } else {
            int bufferBytes = in.capacity();
            reading.onInput(in);
            if (ctx != null && reading.holdsInput()) {
                ctx.channel().config().setAutoRead(readsToEnd);
                if (allowance != null && !handshakeDone) {
                    allowance.onHeldInHandshake(bufferBytes);
                }
            }
        }
    }

    void onInputEnd() {
        if (receiver != null && state == State.OPEN) {
            receiver.onInputEnd();
        }
    }

    void onSocketWritable() {
        sender.flush();
    }

    /** The peer has ended its half, or the connection is gone. */
    void onDisconnected() {
        if (holdsBackInput()) {
            endAfterHeldInput();
            return;
        }
        drain();
        String half = receiver == null ? "" : receiver.halfFrame();
        end(new CloseReason(
                Kind.PEER, half.isEmpty() ? "the peer closed the link" : "the peer closed the link " + half));
    }

    @Override
    public void onSocketFailed(Throwable cause) {
        if (cause instanceof OutOfMemoryError exhausted) {
            loop.onOutOfMemory(exhausted);
        }
        CloseReason reason = refusals == null ? TcpErrors.reasonOfConnector(cause, options) : TcpErrors.reasonOf(cause);
        if (cause instanceof ChannelOutputShutdownException && state == State.OPEN) {
            readToEnd(reason);
            return;
        }
        if (reason.kind() == Kind.HANDLER_ERROR) {
            LOG.error("the transport failed, the link is closed: peer={}", peer, cause);
        } else if (holdsBackInput()) {
            endAfterHeldInput();
            return;
        } else {
            drain();
        }
        end(reason);
    }

    /** Delivers the input that a pause has held, if the handler takes it. */
    private void drain() {
        if (receiver != null && state == State.OPEN && handler.drainsOnDisconnect()) {
            receiver.drain();
        }
    }

    // Sender, receiver and timer events, on the loop.

    @Override
    public void onWritable() {
        if (state == State.OPEN) {
            if (holdsBackInput()) {
                loop.executeIfRunning(this::readHeld);
            }
            handler.onWritable();
        }
    }

    private void retryDispatch() {
        if (isWritable()) {
            onWritable();
        }
    }

    @Override
    public void onDrained() {
        writeIdle.touch();
        if (state == State.CLOSING) {
            endOurHalf();
        }
    }

    @Override
    public void onBacklog() {
        if (allowance != null) {
            room.onBacklog();
            allowance.onBacklog();
        }
    }

    @Override
    public boolean isPaused() {
        return paused;
    }

    @Override
    public void onPeerActive() {
        readIdle.touch();
    }

    @Override
    public void onStalled() {
        Objects.requireNonNull(refusals)
                .admit(Kind.READ_IDLE, System.nanoTime())
                .ifPresent(suppressed -> LOG.warn(
                        "a consumer is not reading while the memory for unsent data is scarce; lower its prefetch, or raise the heap: peer={} unsentBytes={} suppressed={}",
                        peer,
                        sender.queuedBytes(),
                        suppressed));
    }

    @Override
    public void evict(String reason) {
        Objects.requireNonNull(refusals) // only an accepted link has an allowance
                .admit(Kind.LOCAL, System.nanoTime())
                .ifPresent(suppressed ->
                        LOG.warn("closing a connection: peer={} suppressed={} reason={}", peer, suppressed, reason));
        end(new CloseReason(Kind.LOCAL, reason));
    }

    @Override
    public void onSendFailed(CloseReason reason) {
        end(reason);
    }

    @Override
    public void onLoopStopping() {
        end(new CloseReason(Kind.LOOP_STOPPED, "this side is shutting down"));
    }

    private void onMalformed(String what) {
        onFault(new CloseReason(Kind.PROTOCOL_ERROR, what));
    }

    private void onHandshakeTimeout() {
        onFault(new CloseReason(
                Kind.HANDSHAKE_TIMEOUT,
                "the peer did not finish the handshake within "
                        + options.handshake().timeoutMs() + " ms" + halfFrame()));
    }

    private void onReadIdle() {
        if (!paused && state == State.OPEN && (allowance == null || !allowance.keepsPeerWaiting())) {
            onFault(new CloseReason(
                    Kind.READ_IDLE, "the peer sent nothing for " + readIdle.idleMs() + " ms" + halfFrame()));
        }
    }

    private void onWriteIdle() {
        if (state == State.OPEN && sender.isDrained()) {
            handler.onIdle();
        }
    }

    private String halfFrame() {
        String half = receiver == null ? "" : receiver.halfFrame();
        return half.isEmpty() ? "" : ", " + half;
    }

    // State changes, on the loop.

    private void setPaused(boolean pause) {
        boolean changes = paused != pause;
        paused = pause;
        if (changes && allowance != null) {
            allowance.watchInput();
        }
        if (ctx == null || receiver == null || state != State.OPEN) {
            return;
        }
        if (pause) {
            receiver.pause();
            ctx.channel().config().setAutoRead(readsToEnd);
            return;
        }
        readIdle.touch();
        receiver.resume();
        if (receiver.holdsInput()) {
            loop.execute(this::readHeld); // not here: the caller does not expect frames within its call
        } else {
            ctx.channel().config().setAutoRead(true);
        }
    }

    @Override
    public void readHeld() {
        if (receiver == null || ctx == null || state != State.OPEN) {
            return;
        }
        receiver.readHeld();
        if (allowance != null && (handshakeDone || !receiver.holdsInput())) {
            allowance.releaseHandshake();
        }
        if (peerGone && !holdsBackInput()) {
            onDisconnected();
        } else if (!paused && !receiver.holdsInput()) {
            ctx.channel().config().setAutoRead(true);
        }
    }

    private void endHandshake() {
        handshakeDone = true;
        cancel(handshakeTimer);
        if (receiver != null) {
            receiver.limit(codec.maxFrameBytes());
        }
    }

    /** The peer is gone, but its last frames, acknowledgments for example, may still be unread. Reading ends the link. */
    private void readToEnd(CloseReason reason) {
        lastReason = reason; // the socket then reads like one that the peer has closed in order
        stopSending();
        if (lingerTimer == null) {
            lingerTimer = Linger.start(loop, options.lingerMs(), () -> {
                drain();
                end(reason);
            });
        }
        if (ctx != null && handler.drainsOnDisconnect()) {
            readsToEnd = true;
            ctx.channel().config().setAutoRead(true);
        }
    }

    private void stopSending() {
        ending = true;
        sender.stop();
        if (allowance != null) {
            allowance.onPeerGone();
        }
    }

    /** Whether input waits that the handler would take. */
    private boolean holdsBackInput() {
        return allowance != null && state == State.OPEN && !paused && receiver != null && receiver.holdsInput();
    }

    private void endAfterHeldInput() {
        peerGone = true;
        stopSending();
    }

    private void onFault(CloseReason reason) {
        if (state == State.OPEN) {
            fault = reason;
            if (receiver != null) {
                receiver.stop();
            }
            handler.onFault(reason);
        }
        if (state != State.CLOSING) {
            end(reason);
        }
    }

    private void beginClose(CloseReason reason) {
        if (state != State.OPEN) {
            end(reason);
            return;
        }
        moveTo(State.CLOSING, reason.text());
        CloseReason reported = fault == null ? reason : fault;
        lastReason = reported;
        stopTimers();
        if (receiver != null) {
            receiver.stop();
        }
        if (ctx != null) {
            ctx.channel().config().setAutoRead(true); // to see the peer's end
        }
        int lingerMs = Math.max(options.lingerMs(), fault == null ? raisedLingerMs : 0);
        lingerTimer = Linger.start(loop, lingerMs, () -> end(reported));
        if (sender.isDrained()) { // another thread closed it, and the loop had written the frame before it came here
            endOurHalf();
        }
    }

    private void endOurHalf() {
        ChannelHandlerContext socket = ctx;
        if (socket == null) {
            return;
        }
        SslHandler tls = socket.pipeline().get(SslHandler.class);
        Future<?> ended = tls == null ? ((DuplexChannel) socket.channel()).shutdownOutput() : tls.closeOutbound();
        if (ended.isDone() && !ended.isSuccess()) {
            onDisconnected(); // the peer was faster
        }
    }

    /** Ends the link, from whatever state; also one whose connection never came about. */
    void end(CloseReason reason) {
        if (state == State.CLOSED) {
            return;
        }
        CloseReason reported = lastReason == null ? reason : lastReason;
        moveTo(State.CLOSED, reported.text());
        ending = true;
        stopTimers();
        cancel(lingerTimer);
        sender.stop();
        if (allowance != null) {
            allowance.stop();
        }
        if (receiver != null) {
            receiver.stop();
        }
        loop.remove(this);
        if (ctx != null) {
            closeSocket(ctx);
        }
        if (refusals != null && !opened && REFUSALS.contains(reported.kind())) { // it has no handler to report it
            refusals.refused(peer, reported.kind(), reported.text().replaceAll("\\p{Cc}", "?"));
        }
        handler.onClosed(reported);
    }

    /** Ends the link but not its socket, which another link takes over. */
    void leaveSocket() {
        ctx = null;
        end(new CloseReason(Kind.LOCAL, "the socket belongs to another protocol"));
    }

    boolean isClosed() {
        return state == State.CLOSED;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // nothing is left to do, whatever comes of it
    private static void closeSocket(ChannelHandlerContext socket) {
        socket.close();
    }

    private void stopTimers() {
        cancel(handshakeTimer);
        readIdle.stop();
        writeIdle.stop();
    }

    private static void cancel(@Nullable Cancellable timer) {
        if (timer != null) {
            timer.cancel();
        }
    }

    private void moveTo(State next, String why) {
        LOG.debug("link: peer={} {} -> {}: {}", peer, state, next, why);
        state = next;
    }
}
