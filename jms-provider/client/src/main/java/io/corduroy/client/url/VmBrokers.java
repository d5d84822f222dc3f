package io.corduroy.client.url;

import io.corduroy.protocol.EmbeddedNodes;
import io.corduroy.transport.Log;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/** Makes all {@code vm://NAME} URLs of a name reach one broker. As in ActiveMQ, the first connection configures it. */
public final class VmBrokers {
    /** Starts the node name in a translated {@code vm://} URL. */
    static final String NAME_PREFIX = "vm:";

    private static final Log LOG = Log.of(VmBrokers.class);
    private static final Map<String, String> DIRECTORIES = new HashMap<>(); // guarded by itself

    private VmBrokers() {}

    /** Like {@link EmbeddedNodes#open}, but a {@code vm://} broker keeps the directory it was started with. */
    public static EmbeddedNodes.Share open(EmbeddedNodes nodes, String directory, Map<String, String> options)
            throws IOException {
        String name = options.getOrDefault("name", "");
        if (!name.startsWith(NAME_PREFIX)) {
            return nodes.open(directory, options);
        }
        synchronized (DIRECTORIES) {
            EmbeddedNodes.Share share = nodes.open(DIRECTORIES.getOrDefault(name, directory), options);
            if (DIRECTORIES.putIfAbsent(name, directory) == null && directory.isEmpty()) {
                LOG.warn("embedded broker {} keeps messages in memory only; broker.persistent=true stores them", name);
            }
            return share;
        }
    }
}
