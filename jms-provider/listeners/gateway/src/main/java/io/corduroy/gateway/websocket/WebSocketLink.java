package io.corduroy.gateway.websocket;

import static io.corduroy.gateway.websocket.WebSocketInput.BINARY;
import static io.corduroy.gateway.websocket.WebSocketInput.CLOSE;
import static io.corduroy.gateway.websocket.WebSocketInput.FIN;
import static io.corduroy.gateway.websocket.WebSocketInput.LENGTH_16;
import static io.corduroy.gateway.websocket.WebSocketInput.LENGTH_64;
import static io.corduroy.gateway.websocket.WebSocketInput.MAX_SHORT_BYTES;
import static io.corduroy.gateway.websocket.WebSocketInput.PONG;
import static io.corduroy.gateway.websocket.WebSocketInput.TEXT;

import io.corduroy.gateway.Utf8;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.transport.Link;
import io.corduroy.transport.budget.DispatchRoom;
import io.corduroy.transport.loop.Loop;
import java.nio.ByteBuffer;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** What an adapter sees of a WebSocket: each buffer that it sends is one message. Unlike on other links, only the loop may send. */
public final class WebSocketLink implements Link<ByteBuffer> {
    static final short PROTOCOL_ERROR = 1002;
    private static final short NORMAL_CLOSURE = 1000;
    private static final short GOING_AWAY = 1001;
    private static final short POLICY_VIOLATION = 1008;
    private static final short INTERNAL_ERROR = 1011;

    private final Link<ByteBuffer> socket;
    private final boolean prefersText;
    private short closeStatus = NORMAL_CLOSURE;
    private boolean writingPong;
    private @Nullable ByteBuffer latestPing;

    WebSocketLink(Link<ByteBuffer> socket, boolean prefersText) {
        this.socket = socket;
        this.prefersText = prefersText;
    }

    @Override
    public void send(ByteBuffer bytes) {
        if (bytes.hasRemaining()) {
            sendMessage(List.of(bytes));
        }
    }

    /** Sends the parts as one message. Older STOMP clients read only text, and browsers disconnect on text that is not UTF-8. */
    public void sendMessage(List<ByteBuffer> parts) {
        write(prefersText && parts.stream().allMatch(Utf8::isValid) ? TEXT : BINARY, parts);
    }

    private void write(int opcode, List<ByteBuffer> parts) {
        long length = parts.stream().mapToLong(ByteBuffer::remaining).sum();
        ByteBuffer header = ByteBuffer.allocate(2 + Long.BYTES).put((byte) (FIN | opcode));
        if (length <= MAX_SHORT_BYTES) {
            header.put((byte) length);
        } else if (length <= Character.MAX_VALUE) {
            header.put((byte) LENGTH_16).putChar((char) length);
        } else {
            header.put((byte) LENGTH_64).putLong(length);
        }
        socket.send(header.flip());
        parts.forEach(socket::send);
    }

    /** Of the pings that arrive while a pong is unwritten, only the last gets a response (RFC 6455, 5.5.3). */
    void pong(ByteBuffer ping) {
        if (writingPong) {
            latestPing = ping;
            return;
        }
        latestPing = null;
        writingPong = true;
        write(PONG, List.of(ping));
        socket.whenWritten(() -> {
            writingPong = false;
            if (latestPing != null) {
                pong(latestPing);
            }
        });
    }

    @Override
    public void closeAfter(ByteBuffer lastFrame, String reason) {
        send(lastFrame);
        closeAfterQueued(reason);
    }

    @Override
    public void closeAfterQueued(String reason) {
        closeWith(closeStatus, reason);
    }

    /** Makes the Close frame report an error (RFC 6455, 7.4.1), so that a client can tell it from its own disconnect. */
    public void onFatalError(ErrorCode code) {
        closeStatus = switch (code) {
            case PROTOCOL -> PROTOCOL_ERROR;
            case INTERNAL -> INTERNAL_ERROR;
            default -> code.passes() ? GOING_AWAY : POLICY_VIOLATION;
        };
    }

    void closeWith(short status, String reason) {
        write(CLOSE, List.of(ByteBuffer.allocate(Short.BYTES).putShort(0, status)));
        socket.closeAfterQueued(reason);
    }

    @Override
    public Loop loop() {
        return socket.loop();
    }

    @Override
    public String peer() {
        return socket.peer();
    }

    @Override
    public Optional<X509Certificate> peerCertificate() {
        return socket.peerCertificate();
    }

    @Override
    public boolean isOpen() {
        return socket.isOpen();
    }

    @Override
    public void whenWriteEnds(Consumer<WriteOutcome> listener) {
        socket.whenWriteEnds(listener);
    }

    @Override
    public DispatchRoom dispatchRoom() {
        return socket.dispatchRoom();
    }

    @Override
    public boolean isWritable() {
        return socket.isWritable();
    }

    @Override
    public void whenWritten(Runnable action) {
        socket.whenWritten(action);
    }

    @Override
    public void pauseReading() {
        socket.pauseReading();
    }

    @Override
    public void resumeReading() {
        socket.resumeReading();
    }

    @Override
    public void raiseFrameLimit() {
        socket.raiseFrameLimit();
    }

    @Override
    public void setReadIdle(int silenceMs) {
        socket.setReadIdle(silenceMs);
    }

    @Override
    public void lowerWriteIdle(int idleMs) {
        socket.lowerWriteIdle(idleMs);
    }

    @Override
    public void raiseLinger(int lingerMs) {
        socket.raiseLinger(lingerMs);
    }

    @Override
    public void close(String reason) {
        socket.close(reason);
    }
}
