package io.corduroy.server;

import io.corduroy.server.metrics.NodeMetrics;
import io.corduroy.server.port.ListenerProtocol;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * A broker in this process with an explicit lifetime. A plain {@code corduroy:embedded:} URL stops its broker with the
 * last connection; this one runs until both this object and all connections are closed.
 *
 * <p>Settings have the names of the configuration file, such as {@code node.partitions}; the key {@code config} names
 * such a file. Thread-safe.
 */
public final class EmbeddedBroker implements AutoCloseable {

    private static final String SCHEME = "corduroy:embedded:";

    private final SharedNodes.NodeHandle handle;
    private final String url;

    private EmbeddedBroker(SharedNodes.NodeHandle handle, String url) {
        this.handle = handle;
        this.url = url;
    }

    /**
     * Starts a new broker that keeps its messages in memory.
     *
     * @throws IOException if a file that the settings name cannot be used
     * @throws IllegalArgumentException if a setting is unknown or invalid
     */
    public static EmbeddedBroker inMemory(Map<String, String> settings) throws IOException {
        Map<String, String> named = new HashMap<>(withoutDirectory(settings));
        if (SharedNodes.config(named).dataDirectory().isPresent()) {
            throw new IllegalArgumentException(
                    "the configuration file of an in-memory broker sets node.data; remove it,"
                            + " or start the broker on that directory");
        }
        String name = named.computeIfAbsent("name", key -> UUID.randomUUID().toString());
        return new EmbeddedBroker(SharedNodes.openEmbedded("", named, false), SCHEME + "?node.name=" + encode(name));
    }

    /**
     * Starts a broker on a data directory, which is created if missing. If this process already runs a broker there, that one is
     * shared and keeps its settings.
     *
     * @throws IOException if the directory is locked by another process, not writable or corrupt
     * @throws IllegalArgumentException if a setting is unknown or invalid
     */
    public static EmbeddedBroker onDirectory(Path directory, Map<String, String> settings) throws IOException {
        return new EmbeddedBroker(
                SharedNodes.openEmbedded(directory.toAbsolutePath().toString(), withoutDirectory(settings), false),
                urlOf(directory));
    }

    static Map<String, String> withoutDirectory(Map<String, String> settings) {
        if (settings.containsKey("node.data") || settings.containsKey("data")) {
            throw new IllegalArgumentException(
                    "node.data is not a setting of an embedded broker; its data directory is configured separately");
        }
        return settings;
    }

    static String urlOf(Path directory) {
        return SCHEME + encode(directory.toAbsolutePath().toString());
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8)
                .replace("+", "%20")
                .replace("%2F", "/");
    }

    /** The URL by which connection factories in this process reach the broker. */
    public String url() {
        return url;
    }

    /** The {@code bootstrap.servers} value for Kafka clients; empty without {@code kafka.address}. */
    public Optional<String> kafkaAddress() {
        return handle.shared().node().address(ListenerProtocol.KAFKA);
    }

    /** The {@code host:port} that the OpenWire listener is bound to; empty without {@code openwire.address}. */
    public Optional<String> openWireAddress() {
        return handle.shared().node().address(ListenerProtocol.OPENWIRE);
    }

    /** The {@code host:port} that the AMQP listener is bound to; empty without {@code amqp.address}. */
    public Optional<String> amqpAddress() {
        return handle.shared().node().address(ListenerProtocol.AMQP);
    }

    /** The {@code host:port} that the STOMP listener is bound to; empty without {@code stomp.address}. */
    public Optional<String> stompAddress() {
        return handle.shared().node().address(ListenerProtocol.STOMP);
    }

    /** The {@code host:port} that the Artemis Core listener is bound to; empty without {@code artemis.address}. */
    public Optional<String> artemisAddress() {
        return handle.shared().node().address(ListenerProtocol.ARTEMIS);
    }

    /** The first {@code host:port} that the WebSocket listener is bound to; empty without {@code websocket.address}. */
    public Optional<String> webSocketAddress() {
        return handle.shared().node().address(ListenerProtocol.WEBSOCKET);
    }

    /** The broker's metrics, with a binder for Micrometer. */
    public NodeMetrics metrics() {
        return handle.shared().node().metrics();
    }

    /** Stops the broker, at once if no connection is open and otherwise with the last one. Idempotent. */
    @Override
    public void close() {
        handle.release(false);
    }
}
