package io.corduroy.transport.channel;

import io.corduroy.transport.Link;
import io.corduroy.transport.Link.Transmission;
import io.corduroy.transport.codec.FrameCodec;
import io.corduroy.transport.loop.NettyLoop;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The sending half of a channel. A client's channel that has neighbors sends at most a window ahead of what the server has
 * handled. That bounds both their wait and what the server holds for a paused channel. Thread-safe.
 */
@SuppressWarnings("SynchronizeOnNonFinalField") // the backlog is set once, with the socket, under this object's lock
final class ChannelOutput<F> {
    static final int WINDOW_BYTES = 1 << 20;
    private static final int MARK_INTERVAL_BYTES = WINDOW_BYTES / 4;

    /** What the envelope of a twin usually adds to a frame. */
    private static final int TWIN_BYTES = 6;

    /** Which of a link's methods sends a frame. */
    enum Urgency {
        NORMAL,
        NOW,
        SOON
    }

    /** A mark that the server has not returned yet. */
    private record SentMark(long socketPosition, @Nullable Runnable action) {}

    private final NettyLoop loop;
    private final FrameCodec<F> codec;

    /** Sends and other actions that wait for the channel to open, or for its window. */
    private final ArrayDeque<Runnable> waiting = new ArrayDeque<>(0);

    private final ArrayDeque<SentMark> marks = new ArrayDeque<>(0);
    private @Nullable Link<Packet<F>> socket;
    private SocketBacklog backlog = new SocketBacklog();
    private int channel;
    private boolean limited;
    private boolean stopped;
    private long sentBytes;
    private long markedBytes;
    private long handledBytes;
    private @Nullable ClientBypass<F> bypass;
    private long twins;

    ChannelOutput(NettyLoop loop, FrameCodec<F> codec) {
        this.loop = loop;
        this.codec = codec;
    }

    synchronized void start(Link<Packet<F>> open, int number, SocketBacklog ofSocket) {
        backlog = ofSocket;
        socket = open;
        channel = number;
        runWaiting();
    }

    synchronized void setBypass(ClientBypass<F> allowed) {
        bypass = allowed;
    }

    /** Whether a frame sent now could stay in the socket's send buffer. */
    synchronized boolean isCrowded() {
        return socket != null && (!waiting.isEmpty() || backlog.isLarge());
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
        } else if (backlog.isCounted()) {
            synchronized (backlog) {
                open.sendNow(packets);
                frames.forEach(this::onQueued);
            }
        } else {
            open.sendNow(packets);
        }
    }

    /** See {@link Link#tryTransmit}. */
    synchronized boolean tryTransmit(F frame) {
        Link<Packet<F>> open = socket;
        if (stopped || open == null || !backlog.isCounted()) {
            return false;
        }
        synchronized (backlog) {
            if (isCrowded()) {
                Link<Packet<F>> beside = reserveBypass(frame);
                return beside != null && beside.tryTransmit(sendTwin(frame));
            }
            if (!hasRoom() || !open.tryTransmit(new Packet.Outgoing<>(channel, frame))) {
                return false;
            }
            onQueued(frame);
            if (backlog.needsMark()) {
                mark(Urgency.NOW, null);
            }
        }
        return true;
    }

    private @Nullable Link<Packet<F>> reserveBypass(F frame) {
        return bypass == null || stopped ? null : bypass.reserve(TWIN_BYTES + codec.wireSizeOf(frame));
    }

    /** Sends a frame in its place, and returns the same packet for the bypass. */
    private Packet<F> sendTwin(F frame) {
        Packet<F> twin = new Packet.Twin<>(channel, ++twins, new Packet.Outgoing<>(Packet.FIRST_CHANNEL, frame));
        if (waiting.isEmpty()) {
            writeTwin(twin, frame);
        } else {
            waiting.add(() -> writeTwin(twin, frame));
        }
        return twin;
    }

    private void writeTwin(Packet<F> twin, F frame) {
        synchronized (backlog) {
            writePacket(twin, Urgency.SOON);
            onQueued(frame);
            if (backlog.needsMark()) { // otherwise the socket would count as crowded for ever
                mark(Urgency.SOON, null);
            }
        }
    }

    /** Sends a signal behind all frames. */
    synchronized void signal(Packet<F> packet) {
        if (waiting.isEmpty() && socket != null) {
            writePacket(packet, Urgency.NORMAL);
        } else {
            waiting.add(() -> writePacket(packet, Urgency.NORMAL));
        }
    }

    /** See {@link Link#whenWritten}. */
    void whenWritten(Runnable action) {
        synchronized (this) {
            if (!waiting.isEmpty()) {
                waiting.add(() -> runLater(() -> whenSocketWritten(action)));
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

    /**
     * See {@link Link#whenTransmitted(Object, ObjLongConsumer)}. Waits for the write. Behind a large backlog it waits for the
     * substitute's write on the bypass, or else for a mark.
     */
    void whenTransmitted(Link<F> link, @Nullable F substitute, ObjLongConsumer<Transmission> listener) {
        Link<Packet<F>> beside = null;
        synchronized (this) {
            if (isCrowded()) {
                beside = substitute == null ? null : reserveBypass(substitute);
                if (substitute == null || beside == null) {
                    awaitMark(link, substitute == null ? null : bypass, listener);
                    return;
                }
                beside.sendNow(List.of(sendTwin(substitute)));
            } else if (backlog.needsMark()) {
                mark(Urgency.NOW, null);
            }
        }
        if (beside == null) {
            whenWritten(() -> listener.accept(Transmission.of(link), 0));
        } else {
            beside.whenTransmitted(listener);
        }
    }

    /** The listener is told of a wait on a shared socket, which the link can leave. Otherwise a bypass is the remedy. */
    private void awaitMark(Link<F> link, @Nullable ClientBypass<F> remedy, ObjLongConsumer<Transmission> listener) {
        boolean shared = limited;
        int number = channel;
        long startNs = loop.nowNs();
        Runnable report = () -> {
            long nowNs = loop.nowNs();
            if (!shared && remedy != null && remedy.onWaited(nowNs - startNs, nowNs)) {
                signal(Packet.Bypass.request(number));
            }
            listener.accept(Transmission.of(link), shared ? nowNs - startNs : 0);
        };
        if (waiting.isEmpty()) {
            mark(Urgency.NOW, report);
        } else {
            waiting.add(() -> mark(Urgency.NORMAL, report));
        }
    }

    /** The server has handled everything up to a mark. It returns marks in order. */
    synchronized void onHandled(long position) {
        handledBytes = Math.max(handledBytes, position);
        SentMark mark = marks.poll();
        if (mark != null) {
            backlog.onRead(mark.socketPosition);
            runLater(mark.action);
        }
        runWaiting();
    }

    /** Whether frames wait for the window. */
    synchronized boolean isBlocked() {
        return !waiting.isEmpty();
    }

    /** Drops the frames that wait, and all later ones. */
    synchronized void stop() {
        stopped = true;
        marks.forEach(mark -> runLater(mark.action));
        marks.clear();
        runWaiting();
    }

    /** By way of the loop, because the action may take locks that a sender holds. */
    private void runLater(@Nullable Runnable action) {
        if (action != null) {
            loop.executeIfRunning(action);
        }
    }

    private boolean hasRoom() {
        return stopped || (socket != null && (!limited || sentBytes - handledBytes < WINDOW_BYTES));
    }

    private void runWaiting() {
        while (!waiting.isEmpty() && hasRoom()) {
            waiting.remove().run();
        }
    }

    private void write(F frame, Urgency urgency) {
        Packet<F> packet = new Packet.Outgoing<>(channel, frame);
        if (backlog.isCounted()) {
            synchronized (backlog) {
                writePacket(packet, urgency);
                onQueued(frame);
            }
        } else {
            writePacket(packet, urgency);
        }
    }

    private void onQueued(F frame) {
        backlog.onQueued(codec.wireSizeOf(frame));
        if (limited) {
            sentBytes += codec.sizeOf(frame);
            if (sentBytes - markedBytes >= MARK_INTERVAL_BYTES) {
                mark(Urgency.NORMAL, null);
            }
        }
    }

    private void mark(Urgency urgency, @Nullable Runnable action) {
        if (stopped) {
            runLater(action);
            return;
        }
        markedBytes = sentBytes;
        synchronized (backlog) {
            writePacket(new Packet.Mark<>(channel, sentBytes), urgency);
            marks.add(new SentMark(backlog.onMarked(), action));
        }
    }

    private void writePacket(Packet<F> packet, Urgency urgency) {
        Link<Packet<F>> open = socket;
        if (stopped || open == null) {
            return;
        }
        // The loop writes once per turn instead.
        switch (urgency == Urgency.NOW && loop.inLoop() ? Urgency.NORMAL : urgency) {
            case NORMAL -> open.send(packet);
            case NOW -> open.sendNow(List.of(packet));
            case SOON -> open.sendSoon(packet);
        }
    }
}
