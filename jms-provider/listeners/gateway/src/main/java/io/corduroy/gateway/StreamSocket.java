package io.corduroy.gateway;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.Nothing;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.server.listener.ListenerContext;
import io.corduroy.server.partition.LoopTasks;
import io.corduroy.server.text.Printable;
import io.corduroy.transport.CloseReason;
import io.corduroy.transport.Link;
import io.corduroy.transport.LinkHandler;
import io.corduroy.transport.PortProtocol;
import io.corduroy.transport.TcpTransport;
import io.corduroy.transport.budget.BufferBudget;
import io.corduroy.transport.codec.ByteStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The socket of a protocol that marks the ends of its frames itself. Input that has arrived is executed even if the client has
 * disconnected meanwhile, as scripts do. On the socket's loop.
 */
public abstract class StreamSocket implements LinkHandler<ByteBuffer>, GatewayConnection.Listener {
    private static final Logger LOG = LoggerFactory.getLogger(StreamSocket.class);
    private static final int RETRY_MS = 20;
    private static final int READER_LINGER_MS = 60_000;
    private static final int FREE_LOGIN_BYTES = 512;
    private static final int LAST_INPUT_TIMEOUT_MS = 30_000;

    /** After so long, the loop's other sockets come before the next frame. */
    private static final long TURN_NS = TimeUnit.MILLISECONDS.toNanos(5);

    public final Gateway gateway;
    public final Link<ByteBuffer> link;

    private final ArrayDeque<ByteBuffer> unread = new ArrayDeque<>(1);
    private final UploadBudget upload;
    private @Nullable GatewayConnection connection;
    private int holds;
    private int heldSends;
    private long unreadBytes;
    private long loginBytes;
    private long readCount;
    private long lastReadNs;
    private boolean awake;
    private boolean watching;
    private boolean disconnected;
    private boolean leaves;
    private boolean ended;
    private boolean lingers;

    protected StreamSocket(Gateway gateway, Link<ByteBuffer> link) {
        this.gateway = gateway;
        this.link = link;
        upload = new UploadBudget(gateway.uploads);
    }

    /** A protocol whose sockets must log in within the handshake timeout, and have no heartbeats until they set them. */
    public static PortProtocol<ByteBuffer> protocol(
            Gateway gateway, ListenerContext context, Function<Link<ByteBuffer>, LinkHandler<ByteBuffer>> sockets)
            throws IOException {
        TcpTransport<ByteBuffer> transport = new TcpTransport<>(
                new ByteStream(gateway.maxMessageBytes()), context.linkOptions().withIdle(0, 0));
        return new PortProtocol<>(transport, context.buffers(), context.sockets(), sockets);
    }

    /** Reads up to the end of one frame, and executes it. The buffer is valid only during the call. */
    protected abstract void read(ByteBuffer in);

    /** The size of the frames and messages that have partly arrived. */
    protected abstract long unfinishedBytes();

    /** Lifts the handshake timeout for a client that has authenticated. */
    protected void awaitLogin() {
        link.raiseFrameLimit();
        gateway.awaitedLogins.add(link, reason -> onFailed(Failure.refused(ErrorCode.RESOURCE_EXHAUSTED, reason)));
    }

    /** Frees the unfinished frames and messages. Timers and the closing connection keep the socket reachable for a while. */
    protected abstract void dropUnfinished();

    /** Closes the consumers as the protocol's own last frame does. */
    protected void closeConsumers() {}

    /** The client has closed the layer below the protocol, so the end of the socket is no crash. */
    public void onCleanClose() {
        leaves = true;
    }

    private void onInputEnded() {
        if (heldSends > 0) {
            return;
        }
        if (leaves && !ended) {
            closeConsumers();
        }
        end(Completion.ignored());
    }

    /** Opens the socket's connection. Further input waits for the outcome. */
    public void logIn(LoginRequest login, Completion<GatewayConnection> completion) {
        GatewayConnection opening = new GatewayConnection(gateway, link, login, this);
        if (connection != null) { // an earlier login was refused or is replaced
            connection.close(Completion.ignored());
        }
        connection = opening;
        gateway.awaitedLogins.remove(link);
        link.raiseFrameLimit(); // the client has done its part, and the login has its own timeout
        opening.open(holding(completion.after(done -> completion.onDone(opening))));
        if (ended) {
            opening.close(Completion.ignored());
        }
    }

    /** Makes further input wait until the result is completed. The argument is not completed after the end. */
    public <T> Completion<T> holding(Completion<T> completion) {
        holds++;
        return Completion.of(
                value -> release(() -> completion.onDone(value)),
                failure -> release(() -> completion.onFailed(failure)));
    }

    /** The same for a lookup that a send needs. The connection of a client that has disconnected ends only after it. */
    public <T> Completion<T> holdingSend(Completion<T> completion) {
        heldSends++;
        Completion<T> held = holding(completion);
        return Completion.of(
                value -> releaseSend(() -> held.onDone(value)), failure -> releaseSend(() -> held.onFailed(failure)));
    }

    private void releaseSend(Runnable outcome) {
        outcome.run();
        heldSends--;
        if (disconnected && unread.isEmpty()) {
            onInputEnded();
        }
    }

    private void release(Runnable outcome) {
        holds--;
        if (!ended) {
            outcome.run();
            if (!unread.isEmpty()) {
                wake(0);
            }
        }
    }

    @Override
    public void onOpen(Link<ByteBuffer> opened) {}

    /** Whether input has arrived that waits to be read. */
    public boolean hasUnread() {
        return !unread.isEmpty();
    }

    /** How often input has arrived. A lookup is recent enough for every frame that arrived before it began. */
    public long readCount() {
        return readCount;
    }

    @Override
    public void onFrame(Link<ByteBuffer> from, ByteBuffer in) {
        readCount++;
        if (unread.isEmpty() && mayRead()) {
            consume(in);
        }
        if (in.hasRemaining() && !ended) {
            keep(in);
        }
    }

    /** The pause leaves the rest with the kernel. When the client disconnects, all of that arrives here. */
    private void keep(ByteBuffer in) {
        unreadBytes += in.remaining();
        if (!gateway.addUnread(in.remaining()) && unreadBytes > BufferBudget.FREE_BYTES) {
            abandon("do not fit into the server's heap");
        } else {
            unread.add(ByteBuffer.allocate(in.remaining()).put(in).flip());
            link.pauseReading();
            wake(0);
        }
    }

    private void abandon(String why) {
        refuse(
                ErrorCode.RESOURCE_EXHAUSTED,
                "the client has disconnected without waiting for confirmation, and its last frames " + why);
    }

    private boolean mayRead() {
        return !isHeld() && upload.mayGrow();
    }

    private void consume(ByteBuffer in) {
        lastReadNs = link.loop().nowNs();
        try {
            while (in.hasRemaining() && holds == 0 && !ended && link.loop().nowNs() - lastReadNs < TURN_NS) {
                read(in);
                countUnfinished();
            }
        } catch (RuntimeException bug) {
            LOG.error("{} connection failed: peer={}", gateway.protocol, link.peer(), bug);
            onFailed(Failure.refused(ErrorCode.INTERNAL, "internal error; see the server's log"));
        }
        watchUpload();
    }

    /** Call when {@link #unfinishedBytes} has changed outside {@link #read}. */
    public void countUnfinished() {
        charge(ended ? 0 : unfinishedBytes());
    }

    /**
     * For a send whose bytes count as unfinished before they enter the heap. Runs the action when the node has room for them, unless
     * the socket ends. Further input waits for it.
     */
    public void whenUnfinishedFits(Runnable action) {
        countUnfinished();
        awaitUpload(holdingSend(Completion.<Nothing>ignored().precededBy(() -> {
            action.run();
            countUnfinished();
        })));
    }

    private void awaitUpload(Completion<Nothing> completion) {
        if (ended || upload.mayGrow()) {
            // The next frame is read in a later turn, when this send counts.
            LoopTasks.queue(link.loop(), () -> completion.onDone(Nothing.NOTHING));
        } else {
            LoopTasks.schedule(link.loop(), RETRY_MS, () -> awaitUpload(completion));
        }
    }

    /** Clients that have not logged in have their own limit, so they cannot hold up uploads. */
    private void charge(long unfinishedBytes) {
        long before = loginBytes;
        loginBytes = connection == null ? unfinishedBytes : 0;
        upload.resize(unfinishedBytes - loginBytes);
        if (loginBytes != before && !gateway.addUnfinishedLogin(loginBytes - before) && loginBytes > FREE_LOGIN_BYTES) {
            onFailed(Failure.refused(
                    ErrorCode.RESOURCE_EXHAUSTED, "the memory for unfinished logins is used up; try again later"));
        }
    }

    private void wake(int delayMs) {
        if (!awake) {
            awake = true;
            LoopTasks.schedule(link.loop(), delayMs, this::readUnread);
        }
    }

    private void readUnread() {
        awake = false;
        ByteBuffer first = unread.peek();
        if (first == null) {
            return;
        } else if (!mayRead()) {
            awaitRoom();
            return;
        }
        consume(first);
        if (!first.hasRemaining() && !ended) {
            unreadBytes -= unread.remove().capacity();
            gateway.addUnread(-first.capacity());
        }
        if (!unread.isEmpty()) {
            wake(0);
        } else if (disconnected) {
            onInputEnded();
        } else if (!isBacklogged()) {
            link.resumeReading();
        }
    }

    private void awaitRoom() {
        if (disconnected && connection != null) {
            connection.onClientGone();
        }
        if (disconnected
                && link.loop().nowNs() - lastReadNs > TimeUnit.MILLISECONDS.toNanos(LAST_INPUT_TIMEOUT_MS)
                && (connection == null || !connection.wasThrottledWithin(LAST_INPUT_TIMEOUT_MS))) {
            abandon("could not be executed in time");
        } else if (disconnected || !isHeld()) {
            wake(RETRY_MS);
        }
    }

    @Override
    public void onBacklogCleared(Link<?> socket) {
        if (unread.isEmpty()) {
            link.resumeReading();
        } else {
            wake(0);
        }
    }

    private boolean isHeld() {
        return holds > 0 || isBacklogged();
    }

    private boolean isBacklogged() {
        return connection != null && connection.isBacklogged();
    }

    private void watchUpload() {
        if (!watching && upload.isCharged()) {
            watching = true;
            LoopTasks.schedule(link.loop(), UploadBudget.STALL_MS, () -> {
                watching = false;
                if (upload.isCharged() && upload.blocksOthers(isHeld())) {
                    onFailed(Failure.refused(
                            ErrorCode.RESOURCE_EXHAUSTED,
                            "the client has stalled within a message while other connections wait for that memory"));
                }
                watchUpload();
            });
        }
    }

    /** Ignores further input, and completes when the earlier calls have. Only the first call is completed. */
    public void end(Completion<Nothing> completion) {
        if (ended) {
            return;
        }
        ended = true;
        gateway.awaitedLogins.remove(link);
        unread.clear();
        gateway.addUnread(-unreadBytes);
        dropUnfinished();
        charge(0);
        if (connection == null) {
            completion.onDone(Nothing.NOTHING);
        } else {
            connection.close(completion);
        }
    }

    /**
     * Gives the client more time to read after {@link #close}. A heartbeat to a closed socket resets it, and the client would lose
     * the consumed messages that it has not read yet.
     */
    public void onConsumedByWriting() {
        if (!lingers) {
            lingers = true;
            link.raiseLinger(READER_LINGER_MS);
        }
    }

    /** Closes the socket after what was sent. */
    public void close(String reason) {
        link.closeAfter(ByteBuffer.allocate(0), Printable.line(reason));
        end(Completion.ignored());
    }

    /** The same, with a line in the log. */
    public void refuse(Enum<?> cause, String reason) {
        if (cause != ErrorCode.SHUTTING_DOWN) {
            gateway.refusals.refused(link.peer(), cause, Printable.line(reason));
        }
        close(reason);
    }

    /** These protocols have no warnings, so the connection ends, as it does when Artemis or Classic fails over. */
    @Override
    public void onGap(List<DestinationName> destinations, String cause) {
        onDismissed(Failure.refused(
                ErrorCode.NOT_LEADER,
                "messages of " + destinations.get(0) + " may have been missed, because " + cause + "; reconnect"));
    }

    /** The error comes last, so a client that reconnects at once finds its client ID free and its messages back in order. */
    @Override
    public void onDismissed(Failure why) {
        if (connection != null && !ended) {
            connection.dismissReceivers();
        }
        end(Completion.<Nothing>ignored().precededBy(() -> onFailed(why)));
    }

    /** Logs what the client may not learn. */
    public void warn(String event, String reason) {
        gateway.warn(link, event, reason);
    }

    @Override
    public void onWritable(Link<ByteBuffer> writable) {
        if (connection != null) {
            connection.onWritable();
        }
    }

    @Override
    public boolean drainsOnDisconnect() {
        return true;
    }

    @Override
    public void onFault(Link<ByteBuffer> faulty, CloseReason reason) {
        onFailed(Failure.refused(ErrorCode.RESOURCE_EXHAUSTED, reason.text()));
    }

    @Override
    public void onClosed(Link<ByteBuffer> closed, CloseReason reason) {
        disconnected = true;
        if (connection != null) {
            connection.onSocketClosed(reason);
        }
        if (unread.isEmpty()) {
            onInputEnded();
        } else {
            lastReadNs = link.loop().nowNs();
            wake(0);
        }
    }
}
