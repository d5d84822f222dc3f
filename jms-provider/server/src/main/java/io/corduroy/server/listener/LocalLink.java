package io.corduroy.server.listener;

import io.corduroy.protocol.frame.Frame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.server.partition.LoopTasks;
import io.corduroy.transport.CloseReason;
import io.corduroy.transport.HandlerCalls;
import io.corduroy.transport.Link;
import io.corduroy.transport.LinkHandler;
import io.corduroy.transport.budget.BufferBudget;
import io.corduroy.transport.budget.DispatchRoom;
import io.corduroy.transport.loop.Cancellable;
import io.corduroy.transport.loop.Loop;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The server's end of a hosted engine's connection to its own node. Both ends share a loop and pass frames by reference: the
 * client's at the end of the turn, the server's in one task per burst. The client's credit bounds what is queued for it.
 */
public final class LocalLink implements Link<Frame> {
    private static final int FRAMES_PER_TASK = 256;

    /** How long partitions may take to complete a client's last frame. */
    private static final int LINGER_MS = 2_000;

    private static final int MAX_QUEUED_BYTES = 256 << 10;

    private final Optional<Link<?>> socket;
    private final AtomicLong queuedBytes = new AtomicLong();
    private final DispatchRoom room;
    private final Loop loop;
    private final EngineChannel client;
    private final HandlerCalls<Frame> handler;
    private final Queue<Frame> toClient = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean deliveryAsked = new AtomicBoolean();
    private final Runnable deliver = this::deliver;
    private final Runnable read = this::read;
    private volatile boolean open = true;
    private volatile boolean blocked;

    // Owned by the loop.
    private final ArrayDeque<Frame> unread = new ArrayDeque<>(2);
    private Optional<String> leaving = Optional.empty();
    private Optional<Cancellable> linger = Optional.empty();
    private boolean readAsked;
    private boolean paused = true;
    private boolean ended;

    private LocalLink(Loop loop, Optional<Link<?>> socket, LinkHandler<Frame> server, EngineChannel client) {
        this.socket = socket;
        this.room = socket.map(Link::dispatchRoom).orElse(DispatchRoom.UNLIMITED);
        this.loop = loop;
        this.client = client;
        this.handler = HandlerCalls.connecting(this, server, this::endLater);
    }

    /** Connects a client on the loop; returns its channel to the server. */
    public static EngineChannel connect(Loop loop, LinkHandler<Frame> server, EngineChannel client) {
        return start(new LocalLink(loop, Optional.empty(), server, client));
    }

    /** The same for an engine that serves a socket. Credit does not count bytes, so dispatch also waits for that socket. */
    static EngineChannel behind(Link<?> socket, LinkHandler<Frame> server, EngineChannel client) {
        return start(new LocalLink(socket.loop(), Optional.of(socket), server, client));
    }

    private static EngineChannel start(LocalLink link) {
        LoopTasks.queue(
                link.loop,
                () -> { // after the end of a link that this one replaces
                    link.resumeReading();
                    link.handler.onOpen();
                });
        return link.new ToServer();
    }

    private final class ToServer implements EngineChannel {
        @Override
        public void onWritable() {
            LoopTasks.queue(loop, LocalLink.this::resumeDispatch);
        }

        @Override
        public void send(Frame frame) {
            unread.add(frame);
            askToRead();
        }

        @Override
        public void close(String reason) {
            LoopTasks.queue(loop, () -> {
                read(); // a tunnel closes right behind its last frame
                end(CloseReason.CHANNEL_CLOSED);
            });
        }

        @Override
        public void closeAfter(Frame lastFrame, String reason) {
            leaving = Optional.of(reason);
            send(lastFrame);
        }
    }

    private void askToRead() {
        if (!readAsked && !paused && !unread.isEmpty()) {
            readAsked = true;
            loop.atEndOfTurn(read);
        }
    }

    private void read() {
        readAsked = false;
        if (ended) {
            return;
        }
        while (open && !paused && !unread.isEmpty()) {
            handler.onFrame(unread.remove());
        }
        handler.onTurnEnd();
        if (unread.isEmpty() && linger.isEmpty()) {
            linger = leaving.map(reason -> loop.schedule(LINGER_MS, () -> close(reason)));
        }
    }

    @Override
    public void send(Frame frame) {
        if (open) {
            int bytes = countedBytes(frame);
            if (bytes > 0 && isTooMuch(count(bytes))) {
                blocked = true; // before the frame can be taken, which lifts it at the latest
            }
            toClient.add(frame);
            askToDeliver();
        }
    }

    private void askToDeliver() {
        if (!deliveryAsked.get() && deliveryAsked.compareAndSet(false, true)) {
            LoopTasks.queue(loop, deliver);
        }
    }

    private void deliver() {
        deliveryAsked.set(false); // before polling, so a sender that found it set has already queued its frame
        for (int i = 0; i < FRAMES_PER_TASK; i++) {
            Frame frame = toClient.poll();
            if (frame == null) {
                return;
            }
            int bytes = countedBytes(frame);
            long left = bytes == 0 ? queuedBytes.get() : count(-bytes);
            if (!ended) {
                client.send(frame);
            }
            if (blocked && !isTooMuch(left)) {
                blocked = false;
                resumeDispatch();
            }
        }
        askToDeliver();
    }

    private int countedBytes(Frame frame) {
        if (socket.isEmpty()) {
            return 0;
        } else if (frame instanceof ServerFrame.Deliver delivery) {
            return delivery.message().remaining();
        }
        return frame instanceof ServerFrame.Fetched fetched ? fetched.messages().remaining() : 0;
    }

    private long count(int bytes) {
        room.hold(bytes);
        return queuedBytes.addAndGet(bytes);
    }

    private boolean isTooMuch(long bytes) {
        return bytes > MAX_QUEUED_BYTES || (bytes > BufferBudget.FREE_BYTES && room.isScarce());
    }

    private void resumeDispatch() {
        if (isWritable()) {
            handler.onWritable();
        }
    }

    private void endLater(CloseReason reason) {
        open = false;
        LoopTasks.queue(loop, () -> end(reason));
    }

    private void end(CloseReason reason) {
        if (!ended) {
            open = false;
            ended = true;
            linger.ifPresent(Cancellable::cancel);
            handler.onClosed(reason);
            toClient.forEach(client::send);
            client.close(reason.text());
        }
    }

    @Override
    public Loop loop() {
        return loop;
    }

    @Override
    public String peer() {
        return "internal";
    }

    @Override
    public boolean isOpen() {
        return open;
    }

    @Override
    public boolean isWritable() {
        return open
                && !blocked
                && (socket.isEmpty()
                        || socket.get().isWritable()
                        || !socket.get().isOpen());
    }

    @Override
    public DispatchRoom dispatchRoom() {
        return room;
    }

    @Override
    public void pauseReading() {
        paused = true;
    }

    @Override
    public void resumeReading() {
        paused = false;
        askToRead();
    }

    @Override
    public void raiseFrameLimit() {}

    @Override
    public void setReadIdle(int silenceMs) {}

    @Override
    public void close(String reason) {
        endLater(new CloseReason(CloseReason.Kind.LOCAL, reason));
    }

    @Override
    public void closeAfter(Frame lastFrame, String reason) {
        send(lastFrame);
        close(reason);
    }
}
