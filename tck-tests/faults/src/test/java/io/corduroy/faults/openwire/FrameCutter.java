package io.corduroy.faults.openwire;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.activemq.command.CommandTypes;

/** A proxy that ends one OpenWire connection instead of passing a certain frame on. */
final class FrameCutter implements AutoCloseable {
    /** Which frames are counted, and what the server notices. */
    enum Loss {
        REQUEST,
        RESPONSE,
        /** The server's socket stays open, as when a firewall forgets the connection. */
        RESPONSE_UNNOTICED,
        /** The first transaction commands after the reconnect arrive far apart, as from a client that is short of CPU. */
        REQUEST_THEN_SLOW
    }

    private static final int PAUSE_MS = 300;
    private static final int SLOW_FRAMES = 3;

    private final ServerSocket listener = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    private final AtomicInteger remaining = new AtomicInteger(Integer.MAX_VALUE);
    private final Loss loss;
    private volatile boolean cut;

    FrameCutter(int port, Loss loss) throws IOException {
        this.loss = loss;
        start(() -> accept(port));
    }

    String url() {
        return "failover:(tcp://127.0.0.1:" + listener.getLocalPort() + ")?maxReconnectDelay=200";
    }

    /** Counts from 1, and from now. */
    void cutAt(int frame) {
        remaining.set(frame);
    }

    boolean hasCut() {
        return cut;
    }

    private void accept(int port) {
        try {
            for (int count = 0; ; count++) {
                Socket client = listener.accept();
                Socket server = new Socket(InetAddress.getLoopbackAddress(), port);
                sockets.addAll(List.of(client, server));
                List<Socket> closed =
                        count == 0 && loss == Loss.RESPONSE_UNNOTICED ? List.of(client) : List.of(client, server);
                boolean ofRequests = loss == Loss.REQUEST || loss == Loss.REQUEST_THEN_SLOW;
                int slow = count == 1 && loss == Loss.REQUEST_THEN_SLOW ? SLOW_FRAMES : 0;
                start(() -> pass(client, server, ofRequests, slow, closed));
                start(() -> pass(server, client, !ofRequests, 0, closed));
            }
        } catch (IOException expected) {
            // The proxy was closed.
        }
    }

    private void pass(Socket from, Socket to, boolean counted, int slowFrames, List<Socket> closed) {
        int slowLeft = slowFrames;
        try {
            to.setTcpNoDelay(true);
            DataInputStream in = new DataInputStream(from.getInputStream());
            while (true) {
                int length = in.readInt();
                byte[] frame = ByteBuffer.allocate(Integer.BYTES + length)
                        .putInt(length)
                        .array();
                in.readFully(frame, Integer.BYTES, length);
                if (counted && remaining.decrementAndGet() == 0) {
                    cut = true;
                    break;
                }
                if (frame[Integer.BYTES] == CommandTypes.TRANSACTION_INFO && slowLeft-- > 0) {
                    Thread.sleep(PAUSE_MS);
                }
                to.getOutputStream().write(frame);
            }
        } catch (IOException | InterruptedException expected) {
            // One side has closed.
        }
        closed.forEach(FrameCutter::close);
    }

    private static void start(Runnable task) {
        Thread thread = new Thread(task, "frame-cutter");
        thread.setDaemon(true);
        thread.start();
    }

    private static void close(Socket socket) {
        try {
            socket.close();
        } catch (IOException expected) {
            // It is gone already.
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        sockets.forEach(FrameCutter::close);
    }
}
