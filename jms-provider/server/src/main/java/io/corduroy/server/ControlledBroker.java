package io.corduroy.server;

import io.corduroy.server.port.ListenerProtocol;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An embedded standalone broker for tests, which can restart it and advance its clock. Its clients use the same clock, and reconnect
 * after a restart as they do over TCP. The artifact {@code corduroy-junit} wraps it for JUnit Jupiter. Thread-safe.
 */
public final class ControlledBroker implements AutoCloseable {

    private static final Duration LONGEST_STEP = Duration.ofDays(365_000);

    private final SharedNodes.NodeHandle handle;
    private final String url;

    private ControlledBroker(SharedNodes.NodeHandle handle, String url) {
        this.handle = handle;
        this.url = url;
    }

    /**
     * Starts a broker on a data directory, with settings as for {@link EmbeddedBroker}.
     *
     * @throws IOException if the directory is in use, not writable or corrupt
     * @throws IllegalArgumentException if a setting is unknown or invalid, or makes the broker a cluster member
     */
    public static ControlledBroker start(Path directory, Map<String, String> settings) throws IOException {
        return new ControlledBroker(
                SharedNodes.openEmbedded(
                        directory.toAbsolutePath().toString(), EmbeddedBroker.withoutDirectory(settings), true),
                EmbeddedBroker.urlOf(directory));
    }

    /** The URL by which connection factories in this process reach the broker. It has no options. */
    public String url() {
        return url;
    }

    /**
     * The {@code host:port} of a listener, which stays the same across restarts.
     *
     * @param protocol artemis, openwire, amqp, stomp, websocket or kafka
     * @return empty if the settings have no address for it
     */
    public Optional<String> address(String protocol) {
        return Stream.of(ListenerProtocol.values())
                .filter(each -> each.key().equals(protocol))
                .findFirst()
                .flatMap(handle.shared().node()::address);
    }

    /** The broker's time: the system's plus all advances. */
    public Instant now() {
        return Instant.ofEpochMilli(handle.shared().wallClockMs());
    }

    /**
     * Moves the clock forward and fires the broker's timers. Messages that became due are delivered asynchronously.
     *
     * @param duration from zero to 365,000 days
     * @throws IOException if the broker does not respond
     */
    public void advanceClock(Duration duration) throws IOException {
        if (duration.isNegative() || duration.compareTo(LONGEST_STEP) > 0) {
            throw new IllegalArgumentException(
                    "cannot advance the clock by " + duration + "; expected 0 to " + LONGEST_STEP.toDays() + " days");
        }
        handle.shared().advanceClock(duration.toMillis());
    }

    /**
     * Shuts the broker down and recovers it from its directory. The clock keeps its advance.
     *
     * @throws IOException if recovery fails
     */
    public void restart() throws IOException {
        handle.shared().restart();
    }

    /** Stops the broker and releases its directory, even if connections are open. Idempotent. */
    @Override
    public void close() {
        handle.terminate();
    }
}
