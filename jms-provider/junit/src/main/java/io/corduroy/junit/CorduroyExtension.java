package io.corduroy.junit;

import io.corduroy.client.CorduroyXAConnectionFactory;
import io.corduroy.server.ControlledBroker;
import io.corduroy.server.port.ListenerProtocol;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.XAConnectionFactory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Runs an embedded broker on a temporary directory: one per test if registered in an instance field, one per class if in a static
 * field or with {@code ExtendWith}. Classes that inherit a static field and run in parallel share one broker, which stops when the
 * last of them ends. Test methods may take a connection factory or this extension as a parameter.
 *
 * <pre>
 * &#64;RegisterExtension
 * final CorduroyExtension broker = new CorduroyExtension();
 * </pre>
 */
public final class CorduroyExtension implements BeforeAllCallback, BeforeEachCallback, ParameterResolver {

    /** Small files make the start quick. */
    private final Map<String, String> settings = new HashMap<>(Map.of("log.segment-size", "8MiB"));

    private volatile @Nullable Running running;

    /** The classes and tests that use the broker; guarded by this. */
    private final Set<Lease> leases = new HashSet<>();

    private record Running(ControlledBroker broker, Path directory) {}

    /**
     * Keeps the broker running for one class or test. JUnit closes stored resources after the callbacks of all extensions, so
     * Spring can close its connections while the broker still runs.
     */
    @SuppressWarnings("deprecation") // JUnit before 5.13 closes only a CloseableResource
    private final class Lease implements AutoCloseable, ExtensionContext.Store.CloseableResource {
        @Override
        public void close() throws IOException {
            release(this);
        }
    }

    /** Creates the extension; JUnit starts the broker. */
    public CorduroyExtension() {}

    /**
     * Sets a broker setting by its name in the configuration file, such as {@code node.partitions}.
     *
     * @return this extension
     * @throws IllegalStateException if the broker is already running
     */
    public synchronized CorduroyExtension withSetting(String name, String value) {
        if (running != null) {
            throw new IllegalStateException(
                    "cannot set " + name + " on a running broker; set it where the extension is created");
        }
        settings.put(name, value);
        return this;
    }

    /**
     * Opens listeners on free loopback ports, for applications that keep another broker's client. Each needs its module, such as
     * {@code corduroy-artemis}, on the class path.
     *
     * @param protocols artemis, openwire, amqp, stomp, websocket or kafka
     * @return this extension
     * @throws IllegalArgumentException if a protocol is unknown
     * @throws IllegalStateException if the broker is already running
     */
    public CorduroyExtension withListeners(String... protocols) {
        List<String> known =
                Stream.of(ListenerProtocol.values()).map(ListenerProtocol::key).toList();
        for (String protocol : protocols) {
            if (!known.contains(protocol)) {
                throw new IllegalArgumentException("unknown protocol \"" + protocol + "\"; use one of " + known);
            }
            withSetting(protocol + ".address", "127.0.0.1:0");
        }
        return this;
    }

    /**
     * The {@code host:port} of a listener. It stays the same across {@link #restart()}.
     *
     * @throws IllegalStateException if the broker is not running, or has no listener for the protocol
     */
    public String address(String protocol) {
        return broker().address(protocol)
                .orElseThrow(() -> new IllegalStateException(
                        "no listener for \"" + protocol + "\" is open; name it in withListeners"));
    }

    /** The broker's URL, valid in this JVM. Client options can be appended after a question mark. */
    public String url() {
        return broker().url();
    }

    /** A new factory for ordinary and XA connections to the broker. */
    public CorduroyXAConnectionFactory connectionFactory() {
        return new CorduroyXAConnectionFactory(url());
    }

    /** Shuts the broker down and recovers it from its log. Persistent messages survive, and open connections reconnect. */
    public void restart() {
        try {
            broker().restart();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Advances the clock of the broker and its clients, for delivery delays, redelivery delays and expiry. Messages that become due
     * arrive asynchronously, so receive them with a timeout.
     *
     * @throws IllegalArgumentException if the duration is negative or longer than 365,000 days
     */
    public void advanceClock(Duration duration) {
        try {
            broker().advanceClock(duration);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The broker's time: the system's plus all advances. */
    public Instant now() {
        return broker().now();
    }

    private ControlledBroker broker() {
        Running present = running;
        if (present == null) {
            throw new IllegalStateException("the broker is not running; annotate the field with @RegisterExtension,"
                    + " and make it static to use the broker before @BeforeEach");
        }
        return present.broker();
    }

    @Override
    public void beforeAll(ExtensionContext context) throws IOException {
        acquire(context);
    }

    @Override
    public void beforeEach(ExtensionContext context) throws IOException {
        acquire(context);
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        Class<?> type = parameter.getParameter().getType();
        boolean factory =
                ConnectionFactory.class.isAssignableFrom(type) || XAConnectionFactory.class.isAssignableFrom(type);
        // An annotated parameter, such as @Autowired or @Mock, belongs to another extension.
        return parameter.getParameter().getAnnotations().length == 0
                && (type == CorduroyExtension.class
                        || (factory && type.isAssignableFrom(CorduroyXAConnectionFactory.class)));
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == CorduroyExtension.class ? this : connectionFactory();
    }

    private synchronized void acquire(ExtensionContext context) throws IOException {
        if (running == null) {
            running = start();
        }
        Lease lease = new Lease();
        leases.add(lease);
        context.getStore(ExtensionContext.Namespace.create(this)).put(lease, lease);
    }

    private Running start() throws IOException {
        Path directory = Files.createTempDirectory("corduroy-junit-");
        try {
            return new Running(ControlledBroker.start(directory, settings), directory);
        } catch (IOException | RuntimeException e) {
            delete(directory);
            throw e;
        }
    }

    private synchronized void release(Lease lease) throws IOException {
        leases.remove(lease);
        Running present = running;
        if (present != null && leases.isEmpty()) {
            running = null;
            present.broker().close();
            delete(present.directory());
        }
    }

    private static void delete(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
