package io.corduroy.server.partition;

import io.corduroy.transport.loop.Loop;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Whether this node knows of a fenced partition. It then turns all clients away, so that they try the next address in
 * their URL instead of waiting for a leader here. The partitions' own fences provide the safety; their leaders repeat
 * this notice to every node, and it lapses when they stop. Any thread.
 */
public final class NodeFence {

    /** The reason that clients are given. */
    public static final String REFUSAL =
            "this site is fenced for a switch to its mirror; connect to the other site. Only if that is stopped, see \"corduroy mirror unfence\"";

    static final int NOTICE_INTERVAL_MS = 500;

    private static final int LAPSE_MS = 4 * NOTICE_INTERVAL_MS;
    private static final Logger LOG = LoggerFactory.getLogger(NodeFence.class);

    private volatile Runnable disconnect = () -> {};
    private volatile Runnable tellPeers = () -> {};
    private volatile boolean on;
    private volatile boolean held;
    private long notices; // guarded by this

    NodeFence() {}

    /** Sets what disconnects the clients when the fence goes up. */
    public void whenRaised(Runnable disconnectClients) {
        disconnect = disconnectClients;
    }

    /** Sets what sends a notice to the other nodes. */
    public void shareWith(Runnable peers) {
        tellPeers = peers;
    }

    /** Refuses new clients without any notice, or stops doing so. */
    public void hold(boolean value) {
        held = value;
    }

    /** Why clients are refused; empty if they are not. */
    public Optional<String> rejection() {
        return held || on ? Optional.of(REFUSAL) : Optional.empty();
    }

    /** A notice from a partition that this node leads. */
    void announce(Loop loop) {
        onNotice(loop);
        tellPeers.run();
    }

    /** A notice from any partition. */
    public synchronized void onNotice(Loop loop) {
        long notice = ++notices;
        LoopTasks.schedule(loop, LAPSE_MS, () -> lapse(notice));
        if (!on) {
            on = true;
            LOG.warn("fenced for a switch to a mirror: this node refuses clients");
            LoopTasks.queue(loop, disconnect);
        }
    }

    private synchronized void lapse(long notice) {
        if (notice == notices) {
            on = false;
            LOG.info("no partition reports a fence any more: this node accepts clients");
        }
    }
}
