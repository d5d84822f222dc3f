package io.corduroy.transport;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * The sending half of a channel. A client's channel that has neighbors sends at most a window ahead of what the server has
 * handled. That bounds both their wait and what the server holds for a paused channel. Thread-safe.
 */
final class ChannelOutput<F> {
    static final int WINDOW_BYTES = 1 << 20;

    /** With so much unhandled, what a neighbor writes may stay in the socket's buffer for long. */
    static final int BACKLOG_BYTES = 128 << 10;

    private static final int MARK_INTERVAL_BYTES = BACKLOG_BYTES / 2;

    /** Which of a link's methods sends a frame. */
    enum Urgency {
        NORMAL,
        SOON
    }

    private final FrameCodec<F> codec;

    /** Sends and other actions that wait for the channel to open, or for its window. */
    private final ArrayDeque<Runnable> waiting = new ArrayDeque<>(0);

    private @Nullable Link<Packet<F>> socket;
    private @Nullable AtomicInteger backloggedChannels;
    private boolean countedAsBacklogged;
    private int channel;
    private boolean limited;
    private boolean stopped;
    private long sentBytes;
    private long markedBytes;
    private long handledBytes;

    ChannelOutput(FrameCodec<F> codec) {
        this.codec = codec;
    }

    synchronized void start(Link<Packet<F>> open, int number, AtomicInteger backloggedOnSocket) {
        backloggedChannels = backloggedOnSocket;
        socket = open;
        channel = number;
        runWaiting();
    }

    synchronized boolean isLimited() {
        return limited;
    }

    /** Whether the window applies. */
    synchronized void setLimited(boolean isLimited) {
        limited = isLimited;
        runWaiting();
    }

    synchronized void send(F frame, Urgency urgency) {
        if (waiting.isEmpty() && hasRoom()) {
            write(frame, urgency);
        } else {
            waiting.add(() -> write(frame, Urgency.NORMAL));
        }
    }

    /** See {@link Link#sendNow}. */
    synchronized void sendNow(List<F> frames) {
        Link<Packet<F>> open = socket;
        List<Packet<F>> packets = new ArrayList<>(frames.size());
        long bytes = 0;
        for (F frame : frames) {
            packets.add(new Packet.Outgoing<>(channel, frame));
            bytes += codec.sizeOf(frame);
        }
        // The window could end among many bytes.
        if (stopped || open == null || !waiting.isEmpty() || !hasRoom() || bytes > MARK_INTERVAL_BYTES) {
            frames.forEach(frame -> send(frame, Urgency.NORMAL));
            return;
        }
        open.sendNow(packets);
        if (limited) {
            onSent(open, bytes);
        }
    }

    /** Sends a signal behind all frames. */
    synchronized void signal(Packet<F> packet) {
        if (waiting.isEmpty() && socket != null) {
            writeSignal(packet);
        } else {
            waiting.add(() -> writeSignal(packet));
        }
    }

    /** See {@link Link#whenWritten}. */
    void whenWritten(NettyLoop loop, Runnable action) {
        synchronized (this) {
            if (!waiting.isEmpty()) {
                // By way of the loop, because the action may take locks that a sender holds.
                waiting.add(() -> loop.executeIfRunning(() -> whenSocketWritten(action)));
                return;
            }
        }
        whenSocketWritten(action);
    }

    private void whenSocketWritten(Runnable action) {
        Link<Packet<F>> open;
        synchronized (this) {
            open = socket;
        }
        if (open == null) {
            action.run();
        } else {
            open.whenWritten(action);
        }
    }

    /** The server has handled everything up to a mark. */
    synchronized void onHandled(long position) {
        handledBytes = Math.max(handledBytes, position);
        runWaiting();
    }

    /** Whether frames wait for the window. */
    synchronized boolean isBlocked() {
        return !waiting.isEmpty();
    }

    /** Drops the frames that wait, and all later ones. */
    synchronized void stop() {
        stopped = true;
        runWaiting();
    }

    private boolean hasRoom() {
        return stopped || (socket != null && (!limited || sentBytes - handledBytes < WINDOW_BYTES));
    }

    private void runWaiting() {
        while (!waiting.isEmpty() && hasRoom()) {
            waiting.remove().run();
        }
        countBacklog();
    }

    private void countBacklog() {
        boolean backlogged = limited && !stopped && sentBytes - handledBytes >= BACKLOG_BYTES;
        if (backloggedChannels != null && countedAsBacklogged != backlogged) {
            countedAsBacklogged = backlogged;
            backloggedChannels.addAndGet(countedAsBacklogged ? 1 : -1);
        }
    }

    private void write(F frame, Urgency urgency) {
        Link<Packet<F>> open = socket;
        if (stopped || open == null) {
            return;
        }
        Packet<F> packet = new Packet.Outgoing<>(channel, frame);
        switch (urgency) {
            case NORMAL -> open.send(packet);
            case SOON -> open.sendSoon(packet);
        }
        if (limited) {
            onSent(open, codec.sizeOf(frame));
        }
    }

    private void onSent(Link<Packet<F>> open, long bytes) {
        sentBytes += bytes;
        if (sentBytes - markedBytes >= MARK_INTERVAL_BYTES) {
            markedBytes = sentBytes;
            open.send(new Packet.Mark<>(channel, sentBytes));
        }
        countBacklog();
    }

    private void writeSignal(Packet<F> packet) {
        if (!stopped && socket != null) {
            socket.send(packet);
        }
    }
}
