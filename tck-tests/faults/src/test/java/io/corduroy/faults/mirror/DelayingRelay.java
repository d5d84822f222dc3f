package io.corduroy.faults.mirror;

import io.corduroy.harness.Await;
import io.corduroy.harness.Delay;
import io.corduroy.protocol.codec.ProtocolCodec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.FrameType;
import io.corduroy.protocol.mirror.MirrorRequest;
import io.corduroy.transport.MalformedFrameException;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A long-distance link on loopback: relays a mirror's TCP connections to a port, and delays each frame both ways. */
final class DelayingRelay implements AutoCloseable {
    private static final int LENGTH_BYTES = Integer.BYTES;
    private static final ProtocolCodec CODEC = ProtocolCodec.ofServer(Integer.MAX_VALUE);

    private final ServerSocket acceptor = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private final int targetPort;
    private final long delayNs;
    private volatile @Nullable Class<? extends MirrorRequest> trigger;
    private volatile boolean holding;
    private volatile boolean hasHeld;

    /** A frame with its length; empty at the end of the stream. */
    private static final class UnderWay {
        final byte[] frame;
        final long dueNs;

        UnderWay(byte[] frame, long dueNs) {
            this.frame = frame;
            this.dueNs = dueNs;
        }
    }

    private interface Task {
        void run() throws IOException, InterruptedException;
    }

    DelayingRelay(int targetPort, long delayMs) throws IOException {
        this.targetPort = targetPort;
        delayNs = TimeUnit.MILLISECONDS.toNanos(delayMs);
        start(this::accept);
    }

    /** Takes the target's port and the delay in milliseconds, prints its URL, and runs until its input ends. */
    public static void main(String[] arguments) throws IOException {
        try (DelayingRelay relay = new DelayingRelay(Integer.parseInt(arguments[0]), Long.parseLong(arguments[1]))) {
            System.out.println(relay.url());
            System.in.transferTo(OutputStream.nullOutputStream());
        }
    }

    String url() {
        return "corduroy://127.0.0.1:" + acceptor.getLocalPort();
    }

    /** Passes the next such request on, and from then holds all responses until {@link #release}. */
    void holdResponsesFrom(Class<? extends MirrorRequest> request) {
        hasHeld = false;
        trigger = request;
    }

    /** Whether the source has responded since the hold began. */
    boolean holdsAResponse() {
        return hasHeld;
    }

    void release() {
        trigger = null;
        holding = false;
    }

    private void accept() throws IOException {
        while (!acceptor.isClosed()) {
            Socket near = acceptor.accept();
            try {
                Socket far = new Socket(InetAddress.getLoopbackAddress(), targetPort);
                relay(near, far);
                relay(far, near);
            } catch (IOException e) {
                near.close(); // the target is down, which the client sees as a lost connection
            }
        }
    }

    private void relay(Socket from, Socket to) throws IOException {
        sockets.add(to);
        to.setTcpNoDelay(true);
        BlockingQueue<UnderWay> queue = new LinkedBlockingQueue<>(); // bounded by the mirror's window of requests
        start(() -> {
            try {
                DataInputStream in = new DataInputStream(new BufferedInputStream(from.getInputStream()));
                while (!from.isClosed()) {
                    int length = in.readInt();
                    byte[] frame = new byte[LENGTH_BYTES + length];
                    ByteBuffer.wrap(frame).putInt(length);
                    in.readFully(frame, LENGTH_BYTES, length);
                    queue.add(new UnderWay(frame, System.nanoTime() + delayNs));
                }
            } finally {
                queue.add(new UnderWay(new byte[0], 0));
            }
        });
        start(() -> {
            try (to) {
                for (UnderWay next = queue.take(); next.frame.length > 0; next = queue.take()) {
                    Delay.forNs(next.dueNs - System.nanoTime());
                    inspect(ByteBuffer.wrap(next.frame).slice(LENGTH_BYTES, next.frame.length - LENGTH_BYTES));
                    to.getOutputStream().write(next.frame);
                }
            } finally {
                sockets.remove(to);
            }
        });
    }

    private void inspect(ByteBuffer frame) {
        Class<? extends MirrorRequest> awaited = trigger;
        if (awaited != null && frame.get(0) == FrameType.MIRROR_CALL.number() && awaited.isInstance(request(frame))) {
            holding = true;
        } else if (holding && frame.get(0) == FrameType.MIRROR_REPLY.number()) {
            hasHeld = true;
            Await.until("the responses are released", () -> !holding);
        }
    }

    private static MirrorRequest request(ByteBuffer frame) {
        try {
            return MirrorRequest.decode(((ClientFrame.MirrorCall) CODEC.decode(frame)).request());
        } catch (MalformedFrameException e) {
            throw new IllegalStateException("the mirror has sent a malformed frame", e);
        }
    }

    private static void start(Task task) {
        Thread thread = new Thread(
                () -> {
                    try {
                        task.run();
                    } catch (IOException | InterruptedException e) {
                        // One side has gone, and the other sees its connection end.
                    }
                },
                "relay");
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void close() throws IOException {
        release();
        acceptor.close();
        for (Socket socket : sockets) {
            socket.close();
        }
    }
}
