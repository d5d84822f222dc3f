package io.corduroy.client.url;

import io.corduroy.protocol.embedded.EmbeddedNodes;
import io.corduroy.protocol.frame.Frame;
import io.corduroy.protocol.value.BooleanText;
import io.corduroy.transport.Link;
import io.corduroy.transport.LinkHandler;
import io.corduroy.transport.loop.Log;
import io.corduroy.transport.loop.Loop;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Makes all {@code vm://NAME} URLs of a name reach one broker. As in ActiveMQ, the first connection configures it. */
public final class VmBrokers {
    /** Starts the node name in a translated {@code vm://} URL. */
    static final String NAME_PREFIX = "vm:";

    /** Marks a URL that asks for a disk itself, and not only by Classic's default. */
    static final String NEEDS_DISK = "needs-disk";

    private static final Log LOG = Log.of(VmBrokers.class);
    private static final String KEEP_OPEN_PROPERTY = "corduroy.vm.keep-open";
    private static final Map<String, Running> RUNNING = new HashMap<>(); // guarded by itself

    private VmBrokers() {}

    /** Classic stops the broker with its last connection. That is no default here, because programs rely on the messages staying. */
    static boolean keepsOpenByDefault() {
        return BooleanText.require(
                "the system property " + KEEP_OPEN_PROPERTY, System.getProperty(KEEP_OPEN_PROPERTY, "true"));
    }

    /** Like {@link EmbeddedNodes#open}, but a {@code vm://} broker keeps the directory it was started with. */
    public static EmbeddedNodes.Handle open(EmbeddedNodes nodes, String directory, Map<String, String> options)
            throws IOException {
        String name = options.getOrDefault("name", "");
        if (!name.startsWith(NAME_PREFIX)) {
            return nodes.open(directory, options);
        }
        boolean keptOpen = Boolean.parseBoolean(options.get("keep-open"));
        synchronized (RUNNING) {
            Running broker = RUNNING.getOrDefault(name, new Running(name, directory, keptOpen, new HashSet<>()));
            Map<String, String> settings = new HashMap<>(options);
            if (settings.remove(NEEDS_DISK) != null && broker.directory().isEmpty()) {
                throw new IOException("the URL asks for a disk, but the embedded broker " + name
                        + " already runs in memory; set broker.persistent=true in the URL that connects first");
            }
            EmbeddedNodes.Handle handle = nodes.open(broker.directory(), settings);
            broker.shares().add(handle);
            if (RUNNING.putIfAbsent(name, broker) == null && directory.isEmpty() && keptOpen) {
                LOG.warn(
                        "embedded broker {} keeps messages in memory only, until the JVM exits; broker.persistent=true stores them,"
                                + " and node.keep-open=false discards them with the last connection, as ActiveMQ Classic does",
                        name);
            }
            return new NamedHandle(broker, handle);
        }
    }

    private record Running(String name, String directory, boolean keptOpen, Set<EmbeddedNodes.Handle> shares) {}

    /** Frees the name when its broker stops, so that the next URL configures a new one. */
    private record NamedHandle(Running broker, EmbeddedNodes.Handle handle) implements EmbeddedNodes.Handle {
        @Override
        public Link<Frame> connect(Loop loop, LinkHandler<Frame> handler) {
            return handle.connect(loop, handler);
        }

        @Override
        public long clockOffsetMs() {
            return handle.clockOffsetMs();
        }

        @Override
        public boolean isRestartable() {
            return handle.isRestartable();
        }

        @Override
        public void close() {
            synchronized (RUNNING) {
                if (broker.shares().remove(handle) && broker.shares().isEmpty() && !broker.keptOpen()) {
                    RUNNING.remove(broker.name());
                }
                handle.close();
            }
        }
    }
}
