package io.corduroy.stomp;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.Nothing;
import io.corduroy.client.engine.routing.NameSyntax;
import io.corduroy.gateway.Gateway;
import io.corduroy.gateway.GatewayConnection;
import io.corduroy.gateway.GatewayCredentials;
import io.corduroy.gateway.LoginRequest;
import io.corduroy.gateway.StreamSocket;
import io.corduroy.gateway.websocket.WebSocketLink;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.server.text.Printable;
import io.corduroy.transport.Link;
import io.corduroy.transport.codec.MalformedFrameException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Login, heartbeats and errors. */
final class StompSocket extends StreamSocket {
    private static final int MIN_HEARTBEAT_MS = 100;
    private static final int MAX_HEARTBEAT_MS = Integer.MAX_VALUE / 2;

    /** The library stomp-php limits its prefetch and allows durable subscriptions only if it finds "ActiveMQ". */
    private static final String SERVER = "Corduroy (ActiveMQ-compatible)";

    private final int idleTimeoutMs;
    final boolean forcePersistent;
    Version version = Version.V1_0;

    private StompParser parser = new StompParser();
    private @Nullable StompCommandHandler commands;

    StompSocket(Gateway gateway, Link<ByteBuffer> link, boolean forcePersistent, int idleTimeoutMs) {
        super(gateway, link);
        this.forcePersistent = forcePersistent;
        this.idleTimeoutMs = idleTimeoutMs;
    }

    /** Whether reply addresses and the destinations of messages may lack a prefix, as on Artemis. */
    boolean hasBareNames() {
        return gateway.nameSyntax() == NameSyntax.ARTEMIS;
    }

    @Override
    protected void read(ByteBuffer in) {
        StompFrame frame = null;
        try {
            frame = parser.read(in).orElse(null);
            if (frame != null) {
                StompTrace.FRAMES.onReceived(link, frame);
                ForeignHeaders.refuse(frame, gateway.nameSyntax());
            }
            if (frame != null && commands != null) {
                commands.execute(frame);
            } else if (frame != null) {
                connect(frame);
            }
        } catch (MalformedFrameException e) {
            onMalformed(frame, e);
        }
    }

    /** Earlier frames get their receipts first. */
    void onMalformed(@Nullable StompFrame frame, MalformedFrameException why) {
        String receipt = frame == null ? null : frame.headers().get("receipt");
        Failure failure = Failure.refused(ErrorCode.PROTOCOL, String.valueOf(why.getMessage()));
        end(Completion.<Nothing>ignored().precededBy(() -> fail(failure, receipt)));
    }

    @Override
    protected long unfinishedBytes() {
        return parser.unfinishedBytes();
    }

    @Override
    protected void closeConsumers() {
        if (commands != null) {
            commands.closeConsumers();
        }
    }

    @Override
    protected void dropUnfinished() {
        parser = new StompParser();
    }

    private void connect(StompFrame frame) throws MalformedFrameException {
        if (!frame.command().equals("CONNECT") && !frame.command().equals("STOMP")) {
            throw new MalformedFrameException(frame.command() + " came before CONNECT");
        }
        Version agreed = Version.agree(frame.headers().getOrDefault("accept-version", "1.0"))
                .orElseThrow(() -> new MalformedFrameException("the supported versions are 1.0, 1.1 and 1.2"));
        String[] beats = frame.headers().getOrDefault("heart-beat", "0,0").split(",", 2);
        int readMs = heartbeatMs(beats[0]);
        int writeMs = heartbeatMs(beats.length < 2 ? "" : beats[1]);
        String clientId = Version.V1_1.unescape(frame.text("client-id"));
        Map<String, String> headers = new LinkedHashMap<>();
        headers.put("version", agreed.number);
        headers.put("server", SERVER);
        headers.put("session", clientId.isEmpty() ? "ID:" + UUID.randomUUID() : clientId);
        headers.put("heart-beat", writeMs + "," + readMs);
        Optional.ofNullable(frame.headers().get("receipt")).ifPresent(id -> headers.put("receipt-id", id));
        Optional.ofNullable(frame.headers().get("request-id")).ifPresent(id -> headers.put("response-id", id));
        Completion<GatewayConnection> connected = Completion.of(
                connection -> {
                    write(new StompFrame("CONNECTED", headers));
                    version = agreed;
                    parser.onConnected(agreed, gateway.maxMessageBytes());
                    link.setReadIdle(Math.max(idleTimeoutMs, 2 * readMs));
                    link.lowerWriteIdle(writeMs / 2);
                    commands = new StompCommandHandler(this, connection, clientId);
                },
                this::onFailed);
        withCredentials(
                frame.text("login"),
                frame.text("passcode"),
                credentials -> logIn(new LoginRequest(credentials, clientId, "STOMP " + agreed.number), connected));
    }

    /** CONNECT has no escapes, but Classic decodes them there too, so some clients write them. */
    private void withCredentials(String user, String password, Consumer<GatewayCredentials> next) {
        GatewayCredentials literal = new GatewayCredentials(gateway, link, user, password);
        String decodedUser = Version.V1_1.unescape(user);
        String decodedPassword = Version.V1_1.unescape(password);
        if (decodedUser.equals(user) && decodedPassword.equals(password)) {
            next.accept(literal);
        } else {
            Completion<Boolean> checked = Completion.of(
                    accepted -> next.accept(
                            accepted ? literal : new GatewayCredentials(gateway, link, decodedUser, decodedPassword)),
                    this::onFailed);
            literal.check(holding(checked)::onDone);
        }
    }

    private static int heartbeatMs(String text) throws MalformedFrameException {
        int offeredMs = (int) StompFrame.parse("heart-beat", text, 0, MAX_HEARTBEAT_MS);
        return offeredMs == 0 ? 0 : Math.max(offeredMs, MIN_HEARTBEAT_MS);
    }

    void write(StompFrame frame) {
        StompTrace.FRAMES.onSending(link, frame);
        List<ByteBuffer> parts = frame.encode(version);
        if (link
                instanceof WebSocketLink webSocket) { // older clients parse each message alone, and expect the NUL last
            parts.get(parts.size() - 1).limit(1);
            webSocket.sendMessage(parts);
        } else {
            parts.forEach(link::send);
        }
    }

    void writeError(String text, @Nullable String receipt) {
        String line = Printable.line(text);
        Map<String, String> headers = new LinkedHashMap<>();
        headers.put("message", line);
        headers.put("content-type", "text/plain");
        if (receipt != null) {
            headers.put("receipt-id", receipt);
        }
        if (commands == null) {
            headers.put("version", "1.0,1.1,1.2");
        }
        write(new StompFrame("ERROR", headers, StandardCharsets.UTF_8.encode(line)));
    }

    void fail(Failure failure, @Nullable String receipt) {
        writeError(failure.text(), receipt);
        if (link instanceof WebSocketLink webSocket) {
            webSocket.onFatalError(failure.code());
        }
        refuse(failure.code(), failure.text());
    }

    @Override
    public void onFailed(Failure failure) {
        fail(failure, null);
    }

    @Override
    public void onIdle(Link<ByteBuffer> idle) {
        link.send(ByteBuffer.wrap(new byte[] {'\n'}));
    }
}
