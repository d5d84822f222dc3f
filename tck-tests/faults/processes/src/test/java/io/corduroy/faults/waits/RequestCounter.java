package io.corduroy.faults.waits;

import io.corduroy.harness.ProxyConnection;
import io.corduroy.harness.TcpProxy;
import io.corduroy.protocol.codec.ProtocolCodec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.Frame;
import io.corduroy.transport.codec.FrameInput;
import io.corduroy.transport.codec.MalformedFrameException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.TreeMap;

/** Counts the sockets of a proxy, and the frames of its clients that get a response. */
final class RequestCounter implements AutoCloseable {
    private static final int CHANNEL_FRAME = 128;
    private static final int CHANNEL_OPEN = 129;

    private final Map<String, Integer> requests = new TreeMap<>();
    private final TcpProxy proxy;
    private int takenSockets;

    RequestCounter(String serverUrl) throws IOException {
        proxy = new TcpProxy(serverUrl);
        proxy.toServer().filterFrames((connection, frame) -> {
            try {
                count(frame);
            } catch (MalformedFrameException e) {
                throw new IllegalStateException("the client has sent a malformed frame", e);
            }
            return true;
        });
    }

    String url() {
        return proxy.url();
    }

    boolean hasOpenSockets() {
        return proxy.connections().stream().anyMatch(ProxyConnection::isOpen);
    }

    /** By type, since the last call. */
    synchronized Map<String, Integer> take() {
        for (; takenSockets < proxy.connections().size(); takenSockets++) {
            add("Socket");
        }
        Map<String, Integer> taken = new TreeMap<>(requests);
        requests.clear();
        return taken;
    }

    private synchronized void add(String type) {
        requests.merge(type, 1, Integer::sum);
    }

    private void count(ByteBuffer packet) throws MalformedFrameException {
        int type = packet.get(0) & 0xff;
        long channel = type >= CHANNEL_FRAME ? FrameInput.readVarint(packet.position(1)) : 0;
        if (channel > 0 && type == CHANNEL_OPEN) {
            add("Channel");
        }
        if (type > CHANNEL_FRAME) {
            return;
        }
        Frame frame = ProtocolCodec.ofServer(1 << 20).decode(packet);
        if (frame instanceof ClientFrame
                && (!(frame instanceof ClientFrame.Command command)
                        || command.requestId() != 0
                        || command instanceof ClientFrame.Send)) {
            add(frame.getClass().getSimpleName());
        }
    }

    @Override
    public void close() throws IOException {
        proxy.close();
    }
}
