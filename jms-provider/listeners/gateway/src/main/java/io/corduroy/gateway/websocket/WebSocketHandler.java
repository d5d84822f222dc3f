package io.corduroy.gateway.websocket;

import io.corduroy.gateway.Gateway;
import io.corduroy.gateway.StreamSocket;
import io.corduroy.transport.CloseReason;
import io.corduroy.transport.Link;
import io.corduroy.transport.LinkHandler;
import io.corduroy.transport.RefusalLog;
import io.corduroy.transport.codec.MalformedFrameException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Runs a socket's handshake, then passes its events to the adapter that the client has chosen. On the socket's loop. */
final class WebSocketHandler implements LinkHandler<ByteBuffer> {
    /** A request of this size is read even if others have used up the memory for logins. */
    private static final int FREE_BYTES = 512;

    /** What the sockets of a node share. The adapters are listed by protocol. */
    record Shared(
            Gateway gateway,
            List<String> origins,
            Map<String, Function<Link<ByteBuffer>, LinkHandler<ByteBuffer>>> adapters,
            RefusalLog refusals) {}

    private static final class Upgraded implements WebSocketInput.Listener {
        final WebSocketInput input = new WebSocketInput(this);
        final WebSocketLink link;
        final LinkHandler<ByteBuffer> adapter;

        Upgraded(WebSocketLink link, LinkHandler<ByteBuffer> adapter) {
            this.link = link;
            this.adapter = adapter;
        }

        @Override
        public void onPayload(ByteBuffer bytes) {
            adapter.onFrame(link, bytes);
        }

        @Override
        public void onPing(ByteBuffer data) {
            link.pong(data);
        }

        @Override
        public void onClose() {
            if (adapter instanceof StreamSocket socket) {
                socket.onCleanClose();
            }
            link.closeAfterQueued("the client has closed the WebSocket");
        }
    }

    private final Shared shared;
    private @Nullable WebSocketHandshake handshake;
    private @Nullable Upgraded upgraded;
    private int chargedBytes;
    private boolean malformed;

    WebSocketHandler(Shared shared) {
        this.shared = shared;
    }

    @Override
    public void onOpen(Link<ByteBuffer> socket) {
        handshake = new WebSocketHandshake(shared.origins, shared.adapters.keySet());
    }

    @Override
    public void onFrame(Link<ByteBuffer> socket, ByteBuffer in) {
        if (handshake != null) {
            readRequest(socket, handshake, in);
        }
        Upgraded open = upgraded;
        if (open != null && !malformed) {
            try {
                open.input.read(in);
            } catch (MalformedFrameException e) {
                malformed = true; // the socket of a peer that is gone still delivers its held input
                String reason = String.valueOf(e.getMessage());
                shared.refusals.refused(socket.peer(), CloseReason.Kind.PROTOCOL_ERROR, reason);
                open.link.closeWith(WebSocketLink.PROTOCOL_ERROR, reason);
            }
        }
    }

    private void readRequest(Link<ByteBuffer> socket, WebSocketHandshake request, ByteBuffer in) {
        Optional<WebSocketHandshake.Response> response = request.read(in);
        if (response.isPresent()) {
            respond(socket, response.get());
        } else if (!charge(request.unfinishedBytes()) && chargedBytes > FREE_BYTES) {
            respond(
                    socket,
                    WebSocketHandshake.Response.refusal(
                            WebSocketHandshake.Status.UNAVAILABLE,
                            "the memory for unfinished logins is used up; try again later"));
        }
    }

    private void respond(Link<ByteBuffer> socket, WebSocketHandshake.Response response) {
        dropRequest();
        if (response.status() != WebSocketHandshake.Status.UPGRADED) {
            shared.refusals.refused(socket.peer(), response.status(), response.detail());
            socket.closeAfter(response.bytes(), response.detail());
            return;
        }
        socket.send(response.bytes());
        WebSocketLink link = new WebSocketLink(socket, response.detail().equals("stomp"));
        upgraded = new Upgraded(
                link,
                Objects.requireNonNull(shared.adapters.get(response.detail())).apply(link));
        upgraded.adapter.onOpen(link);
    }

    private void dropRequest() {
        handshake = null;
        charge(0);
    }

    private boolean charge(int bytes) {
        int added = bytes - chargedBytes;
        chargedBytes = bytes;
        return shared.gateway.addUnfinishedLogin(added);
    }

    @Override
    public boolean drainsOnDisconnect() {
        return upgraded != null && upgraded.adapter.drainsOnDisconnect();
    }

    @Override
    public void onTurnEnd(Link<ByteBuffer> socket) {
        if (upgraded != null) {
            upgraded.adapter.onTurnEnd(upgraded.link);
        }
    }

    @Override
    public void onWritable(Link<ByteBuffer> socket) {
        if (upgraded != null) {
            upgraded.adapter.onWritable(upgraded.link);
        }
    }

    @Override
    public void onIdle(Link<ByteBuffer> socket) {
        if (upgraded != null) {
            upgraded.adapter.onIdle(upgraded.link);
        }
    }

    @Override
    public void onFault(Link<ByteBuffer> socket, CloseReason reason) {
        if (upgraded != null) {
            upgraded.adapter.onFault(upgraded.link, reason);
        } else {
            shared.refusals.refused(socket.peer(), reason.kind(), reason.text());
        }
    }

    @Override
    public void onClosed(Link<ByteBuffer> socket, CloseReason reason) {
        dropRequest();
        if (upgraded != null) {
            upgraded.adapter.onClosed(upgraded.link, reason);
        }
    }
}
