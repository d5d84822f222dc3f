package io.corduroy.faults.openwire;

import io.corduroy.harness.Delay;
import io.corduroy.harness.ProxyConnection;
import io.corduroy.harness.TcpProxy;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.activemq.command.CommandTypes;

/** Makes a proxy end one OpenWire connection instead of passing a certain frame on. */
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

    private final TcpProxy proxy;
    private final AtomicInteger slowFramesLeft = new AtomicInteger(SLOW_FRAMES);
    private final AtomicInteger remaining = new AtomicInteger(Integer.MAX_VALUE);
    private final Loss loss;
    private volatile boolean cut;

    FrameCutter(int port, Loss loss) throws IOException {
        this.loss = loss;
        proxy = new TcpProxy(port);
        boolean ofRequests = loss == Loss.REQUEST || loss == Loss.REQUEST_THEN_SLOW;
        (ofRequests ? proxy.toServer() : proxy.toClient()).filterFrames(this::passes);
    }

    String url() {
        return "failover:(tcp://127.0.0.1:" + proxy.port() + ")?maxReconnectDelay=200";
    }

    /** Counts from 1, and from now. */
    void cutAt(int frame) {
        remaining.set(frame);
    }

    boolean hasCut() {
        return cut;
    }

    private boolean passes(ProxyConnection connection, ByteBuffer frame) {
        if (remaining.decrementAndGet() == 0) {
            cut = true;
            if (loss == Loss.RESPONSE_UNNOTICED) {
                connection.cutClientSideOnly();
            } else {
                connection.cut();
            }
            return false;
        }
        if (loss == Loss.REQUEST_THEN_SLOW
                && connection.number() == 1
                && frame.get(0) == CommandTypes.TRANSACTION_INFO
                && slowFramesLeft.getAndDecrement() > 0) {
            Delay.forMs(PAUSE_MS);
        }
        return true;
    }

    @Override
    public void close() throws IOException {
        proxy.close();
    }
}
