package io.corduroy.transport;

import io.corduroy.transport.Link.WriteOutcome;
import io.corduroy.transport.budget.BufferBudget;
import io.corduroy.transport.codec.FrameBatch;
import io.corduroy.transport.codec.FrameCodec;
import io.corduroy.transport.loop.Log;
import io.corduroy.transport.loop.NettyLoop;
import io.corduroy.transport.loop.OutputTurn;
import io.corduroy.transport.loop.Sockets;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelPromise;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The writing half of a socket link. Queued frames are encoded only when the socket is writable, so a slow peer costs
 * references to payloads, not their bytes, and frames that wait together share a write. On the loop only, except where
 * noted.
 */
final class TcpSender<F> {

    private static final Log LOG = Log.of(TcpSender.class);

    private static final int BATCH_BYTES = 256 * 1024;
    private static final int BATCHES_PER_TURN = 16; // then the other links of the loop have their turn
    private static final int LENGTH_BYTES = Integer.BYTES;
    private static final int LINGER_MS = 2;

    /** Receives the sender's events, on the loop. */
    interface Listener {
        void onWritable();

        /** All that was sent has been given to the socket. */
        void onDrained();

        /** Much is queued, and the socket takes no more for now. */
        void onBacklog();

        void onSendFailed(CloseReason reason);

        void onSocketFailed(Throwable cause);
    }

    /** An action that is due when {@code writtenBytes} reaches {@code endBytes}. */
    private record Waiter(long endBytes, Runnable action) {}

    private final NettyLoop loop;
    private final FrameCodec<F> codec;
    private final SendQueue<F> queue;
    private final Listener listener;

    /** Only links with a budget, those of clients, wait for each other. */
    private final OutputTurn.@Nullable Share share;

    /** The handshake of a shared secret writes to the pipeline, past the queue. */
    private final boolean authenticatesPeers;

    private final AtomicBoolean wakeAsked = new AtomicBoolean();
    private final Runnable onWake = this::onWake;
    private final Runnable flush = this::flush;
    private final AtomicBoolean lingering = new AtomicBoolean();

    /** Held while a frame is queued or written directly, so that nothing gets between the parts of a frame. */
    private final Object directLock = new Object();

    private final List<F> single = new ArrayList<>(0); // guarded by that lock
    private volatile @Nullable DirectWriter direct;

    /** The value of {@code writtenBytes} when the last dispatched message is written. */
    private final AtomicLong dispatchedEndBytes = new AtomicLong();

    /** How much of the first queued frames was written directly. */
    private volatile int headWrittenBytes;

    // Owned by the loop.
    private @Nullable ChannelHandlerContext ctx;
    private final ArrayDeque<Waiter> waiters = new ArrayDeque<>(1);
    private volatile long writtenBytes; // other threads read it
    private long batchedBytes;

    /** Where the first batch that has failed ends. */
    private long failedEndBytes = Long.MAX_VALUE;

    private int batchesUnderWay;
    private boolean flushAsked;
    private boolean flushing;
    private boolean stopped;

    TcpSender(
            NettyLoop loop,
            FrameCodec<F> codec,
            LinkOptions options,
            @Nullable BufferBudget budget,
            Listener listener) {
        this.loop = loop;
        this.codec = codec;
        this.queue = new SendQueue<>(
                options.waterMarks().lowBytes(), options.waterMarks().highBytes(), budget);
        this.listener = listener;
        this.share = budget == null ? null : loop.outputShare(flush);
        this.authenticatesPeers = options.secret().isPresent();
    }

    /** Any thread. */
    void send(F frame) {
        enqueue(frame);
        if (loop.inLoop()) {
            askFlush();
        } else if (!wakeAsked.get() && wakeAsked.compareAndSet(false, true)) {
            wake();
        }
    }

    /** Any thread. */
    void sendNow(List<F> frames) {
        synchronized (directLock) {
            DirectWriter writer = direct;
            if (writer != null && isAllWritten()) {
                if (writer.write(codec, frames)) {
                    return;
                }
                headWrittenBytes = writer.partBytes();
            }
            for (int i = 0; i < frames.size(); i++) {
                send(frames.get(i));
            }
        }
    }

    /** Whether the socket has taken the whole frame. Any thread. */
    boolean tryWrite(F frame) {
        synchronized (directLock) {
            if (direct == null || !isAllWritten()) {
                return false;
            }
            single.add(frame);
            try {
                sendNow(single);
            } finally {
                single.clear();
            }
            return isAllWritten();
        }
    }

    /** Any thread. */
    void sendSoon(F frame) {
        enqueue(frame);
        if (!lingering.get() && lingering.compareAndSet(false, true)) {
            try {
                loop.schedule(LINGER_MS, () -> {
                    lingering.set(false);
                    askFlush();
                });
            } catch (RejectedExecutionException e) {
                LOG.trace("frame dropped: the event loop has stopped", e);
            }
        }
    }

    private void enqueue(F frame) {
        int bytes = codec.sizeOf(frame) + LENGTH_BYTES;
        if (loop.sockets() == Sockets.NIO) {
            synchronized (directLock) {
                queue.offer(frame, bytes);
            }
        } else {
            queue.offer(frame, bytes);
        }
    }

    /** Any thread. */
    boolean isAllWritten() {
        return queue.queuedBytes() == 0;
    }

    /** Any thread. */
    boolean isWritable() {
        return queue.isWritable();
    }

    /** Any thread. */
    long queuedBytes() {
        return queue.queuedBytes();
    }

    boolean hasBacklog() {
        return !stopped
                && queue.queuedBytes() > BufferBudget.BACKLOG_BYTES
                && ctx != null
                && !ctx.channel().isWritable();
    }

    /** What is queued, and so many further bytes, are messages that the server has chosen to send. Any thread. */
    void onDispatch(long furtherBytes) {
        dispatchedEndBytes.accumulateAndGet(queue.queuedBytes() + writtenBytes + furtherBytes, Math::max);
    }

    /** Whether much is queued behind the last dispatched message. */
    boolean hasResponseBacklog() {
        return queue.queuedBytes() - Math.max(0, dispatchedEndBytes.get() - writtenBytes) > BufferBudget.BACKLOG_BYTES;
    }

    long writtenBytes() {
        return writtenBytes;
    }

    /** A number that changes when the socket takes bytes, also within a large frame. */
    long progress() {
        ChannelOutboundBuffer unwritten =
                ctx == null ? null : ctx.channel().unsafe().outboundBuffer();
        return writtenBytes + (unwritten == null ? 0 : unwritten.currentProgress());
    }

    /** Begins to write, also what was sent before. */
    void start(ChannelHandlerContext socket) {
        ctx = socket;
        direct = authenticatesPeers ? null : DirectWriter.of(socket.channel());
        askFlush();
    }

    /** Drops what has not been encoded; nothing is written from now on. */
    void stop() {
        stopped = true;
        synchronized (directLock) { // a direct write ends before TLS writes its last record
            direct = null;
        }
        queue.clear();
        runWaiters();
    }

    void whenWritten(Runnable action) {
        waiters.add(new Waiter(writtenBytes + queue.queuedBytes(), action));
        runWaiters();
    }

    void whenWriteEnds(Consumer<WriteOutcome> listener) {
        long endBytes = writtenBytes + queue.queuedBytes();
        whenWritten(() -> listener.accept(
                endBytes <= writtenBytes
                        ? WriteOutcome.WRITTEN
                        : endBytes < Math.min(failedEndBytes, batchedBytes)
                                ? WriteOutcome.IN_DOUBT
                                : WriteOutcome.DROPPED));
    }

    private void runWaiters() {
        boolean abandoned = stopped && batchesUnderWay == 0; // until then the socket may still read a payload
        while (!waiters.isEmpty() && (abandoned || waiters.element().endBytes <= writtenBytes)) {
            waiters.remove().action.run();
        }
    }

    boolean isDrained() {
        return batchesUnderWay == 0 && queue.isEmpty();
    }

    private void wake() {
        try {
            loop.execute(onWake);
        } catch (RejectedExecutionException e) {
            LOG.trace("frame dropped: the event loop has stopped", e);
        }
    }

    private void onWake() {
        wakeAsked.set(false); // before polling, so a sender that found it set has already queued its frame
        askFlush();
    }

    private void askFlush() {
        if (!flushAsked) {
            flushAsked = true;
            loop.flushAtEndOfTurn(flush);
        }
    }

    /** Writes what waits, as far as the socket takes it; called again when it takes more. */
    void flush() {
        flushAsked = false;
        ChannelHandlerContext socket = ctx;
        if (socket == null || flushing) {
            return;
        }
        flushing = true; // writing may make the socket writable again within this call
        for (int batches = 0; !stopped && !queue.isEmpty() && socket.channel().isWritable(); batches++) {
            if (batches == BATCHES_PER_TURN) {
                loop.execute(flush);
                break;
            }
            if (share == null) {
                writeBatch(socket);
            } else if (share.mayWrite(queue.queuedBytes())) {
                long startNs = loop.nowNs();
                long bytes = writeBatch(socket);
                share.onWritten(bytes, loop.nowNs() - startNs);
            } else {
                break;
            }
        }
        flushing = false;
        if (hasBacklog()) {
            listener.onBacklog();
        }
    }

    /** Returns the size of the frames that it has taken from the queue. */
    private long writeBatch(ChannelHandlerContext socket) {
        FrameBatch batch = loop.batch();
        batch.clear(); // an Error may have left another link's frames
        long queuedBytes = 0;
        try {
            while (batch.sizeBytes() < BATCH_BYTES) {
                SendQueue.Entry<F> entry = queue.poll();
                if (entry == null) {
                    break;
                }
                queuedBytes += entry.bytes();
                batch.add(codec, entry.take());
            }
        } catch (RuntimeException e) {
            batch.clear();
            LOG.error(
                    "a frame could not be encoded, the link is closed: peer={}",
                    socket.channel().remoteAddress(),
                    e);
            listener.onSendFailed(new CloseReason(
                    CloseReason.Kind.HANDLER_ERROR, "an outgoing frame could not be encoded: " + e.getMessage()));
            return queuedBytes;
        }
        batchedBytes += queuedBytes;
        int head = headWrittenBytes;
        int written = (int) Math.min(head, batch.sizeBytes()); // the sender may not have queued all its frames yet
        if (written > 0) {
            headWrittenBytes = head - written;
        }
        DirectWriter writer = direct;
        if (writer != null
                && batchesUnderWay == 0
                && !batch.hasPayloads()) { // other threads write only to an empty queue
            ByteBuffer bytes = batch.fields().position(written);
            boolean whole = writer.write(bytes);
            written = bytes.position();
            if (whole) {
                batch.clear();
                onWritten(null, queuedBytes);
                return queuedBytes;
            }
        }
        write(socket, batch.take(socket.alloc(), written), queuedBytes);
        return queuedBytes;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the last write reports the result of all
    private void write(ChannelHandlerContext socket, List<ByteBuf> chunks, long queuedBytes) {
        batchesUnderWay++;
        long endBytes = batchedBytes;
        int last = chunks.size() - 1;
        for (int i = 0; i < last; i++) {
            socket.write(chunks.get(i), socket.voidPromise());
        }
        ChannelPromise written = socket.newPromise();
        written.addListener(done -> {
            batchesUnderWay--;
            failedEndBytes = done.isSuccess() ? failedEndBytes : Math.min(failedEndBytes, endBytes);
            onWritten(done.cause(), queuedBytes);
        });
        socket.writeAndFlush(chunks.get(last), written);
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // only the loop writes it
    private void onWritten(@Nullable Throwable failure, long queuedBytes) {
        if (failure == null) {
            writtenBytes += queuedBytes; // before the release, so that onDispatch never sees too little
        }
        boolean writableAgain = queue.release(queuedBytes);
        if (stopped) {
            runWaiters();
            return;
        }
        if (failure != null) {
            listener.onSocketFailed(failure);
            return;
        }
        runWaiters();
        if (writableAgain) {
            listener.onWritable();
        }
        if (isDrained()) {
            listener.onDrained();
        }
    }
}
