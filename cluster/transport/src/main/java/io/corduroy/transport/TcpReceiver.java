package io.corduroy.transport;

import io.corduroy.transport.codec.FrameCodec;
import io.corduroy.transport.codec.MalformedFrameException;
import io.corduroy.transport.loop.ErrorText;
import io.corduroy.transport.loop.InputTurn;
import io.corduroy.transport.loop.Log;
import io.netty.buffer.ByteBuf;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The reading half of a socket link: input is cut into frames, frames are decoded and handed to the handler. While paused or
 * held back by its allowance, it keeps what had been read already, which is no more than one read of the socket. On the loop only.
 */
final class TcpReceiver<F> {

    private static final Log LOG = Log.of(TcpReceiver.class);

    private final FrameCodec<F> codec;
    private final HandlerCalls<F> handler;
    private final FrameSplitter splitter;
    private final Consumer<String> onMalformed;
    private final @Nullable LinkAllowance allowance;
    private final ArrayDeque<ByteBuf> held = new ArrayDeque<>(0);
    private boolean paused;
    private boolean handling; // a frame is with the handler: its bytes must stay
    private boolean burst; // frames were delivered since the last onTurnEnd
    private boolean stopped;
    private boolean draining;

    /** When the latest input left a frame incomplete; 0 if it did not. */
    private volatile long partialInputNs;

    TcpReceiver(
            FrameCodec<F> codec,
            HandlerCalls<F> handler,
            FrameSplitter splitter,
            @Nullable LinkAllowance allowance,
            Consumer<String> onMalformed) {
        this.allowance = allowance;
        this.codec = codec;
        this.handler = handler;
        this.splitter = splitter;
        this.onMalformed = onMalformed;
    }

    void limit(int maxFrameBytes) {
        splitter.limit(maxFrameBytes);
        splitter.keepHeads(maxFrameBytes == codec.maxFrameBytes() ? codec.oversizedHeadBytes() : 0);
    }

    void pause() {
        paused = true;
    }

    /** Input is not held back any more from the next {@link #readHeld} on. */
    void resume() {
        paused = false;
    }

    /** Takes ownership of an input buffer. */
    void onInput(ByteBuf in) {
        if (stopped) {
            in.release();
        } else if (paused || !held.isEmpty()) {
            held.addLast(in);
        } else {
            read(in);
        }
    }

    /** The socket has no more input for now. */
    void onInputEnd() {
        if (burst && !stopped) {
            burst = false;
            handler.onTurnEnd();
        }
    }

    boolean holdsInput() {
        return !held.isEmpty();
    }

    /** Goes on with what was held while paused. */
    void readHeld() {
        boolean used = true;
        while (used && !paused && !held.isEmpty()) {
            used = read(held.removeFirst());
        }
        onInputEnd();
    }

    /** Delivers all held input, even if the handler pauses. */
    void drain() {
        draining = true;
        while (!handling && !held.isEmpty()) {
            paused = false;
            readHeld();
        }
    }

    /** Any thread. */
    boolean isReceivingFrame(long withinMs) {
        long inputNs = partialInputNs;
        return inputNs != 0 && System.nanoTime() - inputNs < TimeUnit.MILLISECONDS.toNanos(withinMs);
    }

    String halfFrame() {
        return stopped ? "" : splitter.halfFrame();
    }

    /** Ignores all further input. */
    void stop() {
        stopped = true;
        if (!handling) {
            releaseAll();
        }
    }

    private boolean read(ByteBuf in) {
        boolean used = false;
        handling = true;
        try {
            used = deliver(in);
            partialInputNs = splitter.isWithinFrame() ? System.nanoTime() : 0;
        } finally {
            handling = false;
            if (used || stopped) {
                in.release();
            } else {
                held.addFirst(in);
            }
            if (stopped) {
                releaseAll();
            }
        }
        return used;
    }

    /** Whether all of the input was used: it is not if the handler has paused the link, or its allowance ends. */
    private boolean deliver(ByteBuf in) {
        while (!paused && !stopped) {
            F frame;
            try {
                int availableBytes = in.readableBytes();
                if (mustWait(in)) {
                    return false;
                }
                ByteBuffer bytes = codec.isLengthPrefixed() ? splitter.next(in) : slice(in);
                if (allowance != null) {
                    allowance.onRead(availableBytes - in.readableBytes());
                }
                if (bytes == null) {
                    return true;
                }
                int oversized = splitter.oversizedBytes();
                frame = oversized == 0 ? codec.decode(bytes) : codec.decodeOversized(bytes, oversized);
            } catch (MalformedFrameException e) {
                onMalformed.accept(ErrorText.of(e));
                return true;
            } catch (RuntimeException e) { // a buffer that ends too early, a bad enum: hostile or broken, not our state
                LOG.debug("the decoder failed", e);
                onMalformed.accept("a frame could not be decoded: " + e);
                return true;
            }
            burst = true;
            handler.onFrame(frame);
            splitter.releaseSpent();
            if (allowance != null) {
                allowance.releaseFrame();
            }
        }
        return false;
    }

    private static @Nullable ByteBuffer slice(ByteBuf in) {
        return in.isReadable()
                ? in.readSlice(Math.min(in.readableBytes(), InputTurn.LITTLE_BYTES))
                        .nioBuffer()
                : null;
    }

    private boolean mustWait(ByteBuf in) throws MalformedFrameException {
        if (allowance == null || draining) {
            return false;
        }
        return (in.isReadable() && !allowance.mayRead(in.readableBytes()))
                || (codec.isLengthPrefixed() && !allowance.mayGather(splitter.lengthToGather(in)));
    }

    private void releaseAll() {
        splitter.release();
        held.forEach(ByteBuf::release);
        held.clear();
        if (allowance != null) {
            allowance.releaseFrame();
        }
    }
}
