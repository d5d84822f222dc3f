package io.corduroy.server;

import io.corduroy.protocol.embedded.EmbeddedNodes;
import io.corduroy.protocol.frame.Frame;
import io.corduroy.server.config.ConfigException;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.config.Settings;
import io.corduroy.transport.Link;
import io.corduroy.transport.LinkHandler;
import io.corduroy.transport.loop.Loop;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The embedded nodes that applications open by URL: one per data directory or in-memory name, reference-counted. If the
 * process exits without closing them, they recover as after a crash. Thread-safe.
 *
 * <p>Besides settings there are two options: {@code name} distinguishes in-memory nodes, and {@code config} names a
 * configuration file. Environment variables are ignored, because they belong to the application.
 */
public final class SharedNodes implements EmbeddedNodes {

    private static final String NAME = "name";
    private static final String CONFIG = "config";

    // Static, because the service may be loaded several times; guarded by itself.
    private static final Map<String, SharedNode> NODES = new HashMap<>();

    /** For the service loader. */
    public SharedNodes() {}

    @Override
    public Handle open(String directory, Map<String, String> options) throws IOException {
        Map<String, String> settings = new HashMap<>(options);
        if (settings.remove(JOIN_ONLY) == null) {
            return openEmbedded(directory, settings, false);
        }
        String name = settings.getOrDefault(NAME, "");
        synchronized (NODES) {
            if (!NODES.containsKey(key(withDirectory(config(settings), directory), name))) {
                throw new IOException(
                        "the embedded broker " + name + " is not running, and this URL does not start one; add"
                                + " broker.persistent=true to start it on a disk, or broker.persistent=false to start it in memory");
            }
            return openEmbedded(directory, settings, false);
        }
    }

    /** As {@link #open}; a restartable node must not be running yet, because its clients have to know that it is. */
    static NodeHandle openEmbedded(String directory, Map<String, String> options, boolean restartable)
            throws IOException {
        NodeConfig config = withDirectory(config(options), directory);
        if (!config.get(Settings.LISTEN_ADDRESS).equals(Settings.LISTEN_ADDRESS.defaultValue())) {
            throw new IllegalArgumentException("an embedded broker does not open listen.address; remove the setting,"
                    + " or run a server for Corduroy clients in other processes");
        }
        String key = key(config, options.getOrDefault(NAME, ""));
        synchronized (NODES) {
            SharedNode shared = NODES.get(key);
            if (shared == null) {
                shared = new SharedNode(config, restartable);
                NODES.put(key, shared);
            } else if (restartable) {
                throw new IOException("an embedded broker is already running on " + key);
            }
            shared.users++;
            return new NodeHandle(key, shared);
        }
    }

    static NodeConfig config(Map<String, String> options) {
        try {
            NodeConfig config =
                    options.containsKey(CONFIG) ? NodeConfig.read(Path.of(options.get(CONFIG))) : NodeConfig.defaults();
            for (Map.Entry<String, String> option : options.entrySet()) {
                if (!option.getKey().equals(NAME) && !option.getKey().equals(CONFIG)) {
                    config = config.with(settingOf(option.getKey()), option.getValue(), "option of the URL");
                }
            }
            return config;
        } catch (ConfigException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /** The URL, the settings or both may name the directory. */
    private static NodeConfig withDirectory(NodeConfig given, String directory) throws IOException {
        if (directory.isEmpty()) {
            return given;
        }
        NodeConfig config;
        try {
            config = given.with(Settings.NODE_DATA.key(), directory, "directory of the URL");
        } catch (ConfigException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
        if (given.dataDirectory().isPresent() && !key(given, "").equals(key(config, ""))) {
            throw new IllegalArgumentException("the embedded broker is to run on " + directory + ", but node.data is "
                    + given.dataDirectory().get() + "; remove node.data, or name the same directory");
        }
        return config;
    }

    /** The URL prefix {@code node.} is also a section name, so {@code node.partitions} means that setting. */
    private static String settingOf(String option) {
        return Settings.isKey("node." + option) ? "node." + option : option;
    }

    private static String key(NodeConfig config, String name) throws IOException {
        Optional<Path> directory = config.dataDirectory();
        if (directory.isEmpty()) {
            return "memory:" + name;
        }
        return realPath(directory.get().toAbsolutePath().normalize()).toString();
    }

    /** Two names of one directory are one node, also when the directory does not exist yet. */
    private static Path realPath(Path path) throws IOException {
        Path parent = path.getParent();
        if (Files.exists(path) || parent == null) {
            return path.toRealPath();
        }
        return realPath(parent).resolve(path.getFileName());
    }

    static final class NodeHandle implements Handle {
        private final String key;
        private final SharedNode shared;
        private final AtomicBoolean closed = new AtomicBoolean();

        NodeHandle(String key, SharedNode shared) {
            this.key = key;
            this.shared = shared;
        }

        SharedNode shared() {
            return shared;
        }

        @Override
        public Link<Frame> connect(Loop loop, LinkHandler<Frame> handler) {
            return shared.node().connect(loop, handler);
        }

        @Override
        public long clockOffsetMs() {
            return shared.clockOffsetMs();
        }

        @Override
        public boolean isRestartable() {
            return shared.isRestartable();
        }

        @Override
        public void close() {
            release(true);
        }

        /** @param implicit whether the application only closes a connection, and may not expect the node to stop */
        void release(boolean implicit) {
            if (!closed.compareAndSet(false, true)) {
                return;
            }
            synchronized (NODES) { // a concurrent open waits until the directory is free again
                shared.users--;
                if (shared.users == 0 && !shared.isKeptOpen() && NODES.remove(key, shared)) {
                    if (implicit) {
                        shared.warnOfDiscardedMessages();
                    }
                    shared.stop();
                }
            }
        }

        /** Stops the node even if other shares are open. */
        void terminate() {
            synchronized (NODES) {
                NODES.remove(key, shared);
                shared.stop();
            }
        }
    }
}
