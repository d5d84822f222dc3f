package io.corduroy.server.admin;

import io.corduroy.protocol.codec.ProtocolCodec;
import io.corduroy.protocol.frame.Frame;
import io.corduroy.server.listener.EngineChannel;
import io.corduroy.transport.codec.MalformedFrameException;
import io.corduroy.transport.loop.Loop;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Carries internal clients' connections over the links between nodes, so they need no credentials of their own. Those links
 * can drop notes; a gap or silence closes the tunnel, as a broken socket would. On one loop.
 *
 * <pre>
 * tunnel:8  sequence:8  kind:1 (1 open, 2 part of a frame, 3 last part, 4 heartbeat, 5 close)  bytes
 * </pre>
 */
final class PeerTunnels {
    static final int HEAD_BYTES = 17;
    private static final int OPEN = 1;
    private static final int PART = 2;
    private static final int LAST_PART = 3;
    private static final int HEARTBEAT = 4;
    private static final int CLOSE = 5;
    private static final int PART_BYTES = 64 << 10;
    private static final int HEARTBEAT_MS = 1_000;
    private static final int MISSED_HEARTBEATS = 5;

    private final Loop loop;
    private final BiConsumer<Integer, ByteBuffer> peers;
    private final Function<EngineChannel, EngineChannel> server;
    private final Map<Long, Tunnel> tunnels = new HashMap<>();

    PeerTunnels(Loop loop, BiConsumer<Integer, ByteBuffer> peers, Function<EngineChannel, EngineChannel> server) {
        this.loop = loop;
        this.peers = peers;
        this.server = server;
    }

    /** Connects a client to another node under a random ID; returns its channel to that node. */
    EngineChannel connect(int node, long id, EngineChannel client) {
        Tunnel tunnel = new Tunnel(node, id, ProtocolCodec.ofClient(Integer.MAX_VALUE));
        tunnel.write(OPEN);
        tunnel.start(client);
        return tunnel;
    }

    void onNote(int from, ByteBuffer note) {
        long id = note.getLong();
        long sequence = note.getLong();
        int kind = note.get();
        Tunnel tunnel = tunnels.get(id);
        if (tunnel == null && kind == OPEN) {
            tunnel = new Tunnel(from, id, ProtocolCodec.ofServer(Integer.MAX_VALUE));
            tunnel.start(server.apply(tunnel));
        }
        if (tunnel != null && sequence >= tunnel.received) {
            tunnel.read(sequence, kind, note);
        }
    }

    private final class Tunnel implements EngineChannel {
        private final int node;
        private final long id;
        private final ProtocolCodec codec;
        private final ByteArrayOutputStream parts = new ByteArrayOutputStream();

        /** Null once closed. */
        private @Nullable EngineChannel local;

        private long sent;
        private long received;
        private int missed;

        Tunnel(int node, long id, ProtocolCodec codec) {
            this.node = node;
            this.id = id;
            this.codec = codec;
        }

        void start(EngineChannel end) {
            local = end;
            tunnels.put(id, this);
            loop.schedule(HEARTBEAT_MS, this::beat);
        }

        private void beat() {
            missed++;
            if (missed > MISSED_HEARTBEATS) {
                close("node " + node + " does not respond");
            } else if (local != null) {
                write(HEARTBEAT);
                loop.schedule(HEARTBEAT_MS, this::beat);
            }
        }

        void read(long sequence, int kind, ByteBuffer bytes) {
            if (sequence != received || kind == CLOSE) {
                close("lost the connection to node " + node);
                return;
            }
            received++;
            missed = 0;
            byte[] part = new byte[bytes.remaining()];
            bytes.get(bytes.position(), part);
            parts.writeBytes(part);
            if (kind == LAST_PART && local != null) {
                ByteBuffer frame = ByteBuffer.wrap(parts.toByteArray());
                parts.reset();
                try {
                    local.send(codec.decode(frame));
                } catch (MalformedFrameException e) {
                    close("node " + node + " sent a malformed frame: " + e.getMessage());
                }
            }
        }

        @Override
        public void send(Frame frame) {
            ByteBuffer bytes = codec.encodeToBuffer(frame);
            for (int at = 0; at < bytes.limit() && local != null; at += PART_BYTES) {
                int left = bytes.limit() - at;
                write(left > PART_BYTES ? PART : LAST_PART, bytes.slice(at, Math.min(left, PART_BYTES)));
            }
        }

        @Override
        public void close(String reason) {
            EngineChannel end = local;
            if (end != null) {
                local = null;
                tunnels.remove(id);
                write(CLOSE);
                end.close(reason);
            }
        }

        void write(int kind) {
            write(kind, ByteBuffer.allocate(0));
        }

        private void write(int kind, ByteBuffer bytes) {
            peers.accept(
                    node,
                    ByteBuffer.allocate(HEAD_BYTES + bytes.remaining())
                            .putLong(id)
                            .putLong(sent++)
                            .put((byte) kind)
                            .put(bytes)
                            .flip());
        }
    }
}
