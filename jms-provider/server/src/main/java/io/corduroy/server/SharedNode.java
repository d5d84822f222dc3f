package io.corduroy.server;

import io.corduroy.server.config.ConfigException;
import io.corduroy.server.config.ListenAddress;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.config.Settings;
import io.corduroy.server.partition.SystemClock;
import io.corduroy.server.port.ListenerProtocol;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An entry of {@link SharedNodes}: an embedded node and its clock, which outlasts restarts. */
final class SharedNode {

    private static final Logger LOG = LoggerFactory.getLogger(SharedNode.class);

    /** A restart changes only its ports. */
    private volatile NodeConfig config;

    private final boolean restartable;

    /** The number of open shares; guarded by the registry. */
    int users;

    // Written under this object's lock.
    private volatile long clockOffsetMs;
    private volatile Node node;
    private boolean stopped;

    SharedNode(NodeConfig config, boolean restartable) throws IOException {
        if (restartable && !config.isStandalone()) {
            throw new IllegalArgumentException(
                    "a broker with an adjustable clock cannot join a cluster; remove cluster.nodes");
        }
        this.config = config;
        this.restartable = restartable;
        this.node = start();
    }

    /** The node's threads outlive the caller, and must not hold the class loader of its application. */
    private Node start() throws IOException {
        Thread starter = Thread.currentThread();
        ClassLoader application = starter.getContextClassLoader();
        starter.setContextClassLoader(SharedNode.class.getClassLoader());
        boolean interrupted = Thread.interrupted(); // a pending interrupt would close the first file channel
        try {
            return Node.startWithClock(config, new SystemClock(this::clockOffsetMs));
        } catch (ConfigException e) {
            throw new IOException(e.getMessage(), e); // it does not fit the directory
        } finally {
            starter.setContextClassLoader(application);
            if (interrupted) {
                starter.interrupt();
            }
        }
    }

    Node node() {
        return node;
    }

    boolean isRestartable() {
        return restartable;
    }

    boolean isKeptOpen() {
        return config.get(Settings.NODE_KEEP_OPEN);
    }

    long clockOffsetMs() {
        return clockOffsetMs;
    }

    long wallClockMs() {
        return System.currentTimeMillis() + clockOffsetMs;
    }

    synchronized void advanceClock(long byMs) throws IOException {
        requireRunning();
        clockOffsetMs = Math.addExact(clockOffsetMs, byMs);
        node.onClockAdvanced();
    }

    synchronized void restart() throws IOException {
        requireRunning();
        keepPorts();
        closeNode();
        node = start();
    }

    /** A listener that has chosen a free port opens the same one again, where its clients reconnect. */
    private void keepPorts() {
        NodeConfig kept = config;
        for (ListenerProtocol protocol : ListenerProtocol.configured(kept)) {
            List<ListenAddress> addresses = protocol.addresses(kept);
            if (addresses.size() == 1 && addresses.get(0).port() == 0) {
                int port = node.address(protocol)
                        .flatMap(ListenAddress::parse)
                        .orElseThrow()
                        .port();
                kept = kept.with(
                        protocol.setting(), new ListenAddress(addresses.get(0).host(), port).toString(), "restart");
            }
        }
        config = kept;
    }

    synchronized void stop() {
        stopped = true;
        closeNode();
    }

    /** Closes on a new thread: applications often close on an interrupted thread, which would skip the flush. */
    private void closeNode() {
        CompletableFuture.runAsync(node::close, task -> new Thread(task, "corduroy-embedded-stop").start())
                .join();
    }

    private void requireRunning() {
        if (stopped) {
            throw new IllegalStateException("the embedded broker is closed");
        }
    }

    void warnOfDiscardedMessages() {
        try {
            long count = config.dataDirectory().isEmpty() ? node.messageCount() : 0;
            if (count > 0) {
                LOG.warn(
                        "the in-memory broker stops with its last connection and discards {} messages; to keep them,"
                                + " add node.keep-open=true or a data directory to the URL",
                        count);
            }
        } catch (IOException e) {
            LOG.debug("could not count the messages of the stopping broker", e);
        }
    }
}
