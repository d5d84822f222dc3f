package io.corduroy.amqp;

import io.corduroy.amqp.message.AddressConverter;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.gateway.Gateway;
import io.corduroy.gateway.GatewayCredentials;
import io.corduroy.gateway.LoginRequest;
import io.corduroy.gateway.StreamSocket;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.transport.Link;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.qpid.protonj2.types.Symbol;
import org.apache.qpid.protonj2.types.transport.AmqpError;
import org.apache.qpid.protonj2.types.transport.Close;
import org.apache.qpid.protonj2.types.transport.ConnectionError;
import org.apache.qpid.protonj2.types.transport.ErrorCondition;
import org.apache.qpid.protonj2.types.transport.Open;
import org.jspecify.annotations.Nullable;

/**
 * Opens and closes a connection (2.4).
 *
 * <pre>
 *   HEADER → SASL → HEADER → OPENING → OPEN      a client may skip SASL
 * </pre>
 */
final class AmqpSocket extends StreamSocket {
    private static final long PLAIN_HEADER = 0x414d5150_00010000L;
    static final long SASL_HEADER = 0x414d5150_03010000L;
    private static final String SOLE_CONNECTION = "sole-connection-for-container";

    /** What Qpid JMS calls a connection without a configured client ID, also after a failover. */
    private static final Pattern GENERATED_ID =
            Pattern.compile("ID:\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}:\\d+");

    private static final int MIN_HEARTBEAT_MS = 25;

    private enum State {
        HEADER,
        SASL,
        OPENING,
        OPEN
    }

    final AmqpFrameCodec frames;
    final boolean forceDurable;

    /** The client is told half of it (2.4.5). */
    private final int idleTimeoutMs;

    private final SaslExchange sasl = new SaslExchange(this, this::onAuthenticated);
    private boolean namesProduct;
    private State state = State.HEADER;
    private @Nullable GatewayCredentials credentials;
    private @Nullable AmqpConnection connection;

    AmqpSocket(Gateway gateway, Link<ByteBuffer> link, boolean forceDurable, int idleTimeoutMs) {
        super(gateway, link);
        this.forceDurable = forceDurable;
        this.idleTimeoutMs = idleTimeoutMs;
        frames = new AmqpFrameCodec(link);
    }

    @Override
    protected void read(ByteBuffer in) {
        if (state == State.HEADER) {
            Optional.ofNullable(frames.gather(in, Long.BYTES)).ifPresent(header -> onHeader(header.getLong()));
            return;
        }
        try {
            AmqpFrameCodec.Frame frame = frames.read(in);
            if (frame != null) {
                AmqpTrace.onReceived(link, frame);
                execute(frame);
            }
        } catch (AmqpException e) {
            fail(ErrorCode.PROTOCOL, e.error);
        }
    }

    @Override
    protected long unfinishedBytes() {
        return frames.unfinishedBytes() + (connection == null ? 0 : connection.unfinishedBytes);
    }

    @Override
    protected void closeConsumers() {
        if (connection != null) {
            connection.stop();
        }
    }

    @Override
    protected void dropUnfinished() {
        frames.dropUnfinished();
        if (connection != null) {
            connection.dropUnfinished();
        }
    }

    private void onHeader(long header) {
        if (header == PLAIN_HEADER && credentials == null) {
            sasl.skip(checked -> {
                credentials = checked;
                onHeader(header);
            });
            return;
        }
        long ours = credentials != null ? PLAIN_HEADER : SASL_HEADER;
        writeHeader(ours);
        if (header != ours) {
            refuse(
                    ErrorCode.PROTOCOL,
                    String.format(
                            "the first bytes, 0x%016x, are not those of AMQP 1.0; check the port and TLS. RabbitMQ's AMQP 0-9-1 is another protocol",
                            header));
        } else if (header == SASL_HEADER) {
            state = State.SASL;
            sasl.start();
        } else {
            state = State.OPENING;
        }
    }

    private void onAuthenticated(GatewayCredentials checked) {
        credentials = checked;
        awaitLogin(); // Qpid JMS sends Open only when the application first uses the connection
        state = State.HEADER;
    }

    private void execute(AmqpFrameCodec.Frame frame) throws AmqpException {
        if (state == State.SASL) {
            sasl.onFrame(frame.performative());
        } else if (connection != null && frame.performative() instanceof Close) {
            connection.stop();
            end(Completion.of(
                    done -> {
                        write(new Close());
                        close("the client has closed the connection");
                    },
                    this::onFailed));
        } else if (connection != null) {
            connection.execute(frame);
        } else if (frame.performative() instanceof Open open && frame.channel() == 0) {
            open(open);
        } else {
            throw new AmqpException(ConnectionError.FRAMING_ERROR, "the first frame must be open, on channel 0");
        }
    }

    private void open(Open open) throws AmqpException {
        if (open.getMaxFrameSize() < AmqpFrameCodec.MIN_BYTES) {
            throw new AmqpException(
                    AmqpError.INVALID_FIELD, "max-frame-size must be at least " + AmqpFrameCodec.MIN_BYTES);
        }
        frames.maxSentBytes = (int) Math.min(open.getMaxFrameSize(), AmqpFrameCodec.MAX_BYTES);
        long clientTimeoutMs = open.getIdleTimeout();
        String container = open.getContainerId();
        String clientId = AddressConverter.has(open.getDesiredCapabilities(), SOLE_CONNECTION) ? container : "";
        Map<Symbol, Object> about = Objects.requireNonNullElse(open.getProperties(), Map.of());
        namesProduct = about.containsKey(Symbol.valueOf("product"));
        boolean isQpidJms = "QpidJMS".equals(about.get(Symbol.valueOf("product")));
        String product = LoginRequest.productOf(
                about.getOrDefault(Symbol.valueOf("product"), "AMQP"), about.get(Symbol.valueOf("version")));
        logIn(
                new LoginRequest(
                        Objects.requireNonNull(credentials),
                        clientId,
                        product,
                        GENERATED_ID.matcher(clientId).matches() ? clientId : "",
                        false),
                Completion.of(
                        opened -> {
                            if (clientId.isEmpty()) {
                                opened.awaitPredecessor(); // only a client ID displaces the connection of a failed node
                            }
                            connection = new AmqpConnection(this, opened, container, clientId, isQpidJms);
                            writeOpen("topic-prefix", AddressConverter.TOPIC_PREFIX);
                            link.setReadIdle(idleTimeoutMs);
                            if (clientTimeoutMs > 0) {
                                link.lowerWriteIdle((int) Math.max(MIN_HEARTBEAT_MS, clientTimeoutMs / 2));
                            }
                        },
                        this::onFailed));
    }

    private void writeOpen(String property, Object value) {
        state = State.OPEN;
        write(new Open()
                .setContainerId("corduroy")
                .setMaxFrameSize(AmqpFrameCodec.MAX_BYTES)
                .setIdleTimeout(idleTimeoutMs / 2)
                .setOfferedCapabilities(Stream.of(SOLE_CONNECTION, "ANONYMOUS-RELAY", "SHARED-SUBS", "DELAYED_DELIVERY")
                        .map(Symbol::valueOf)
                        .toArray(Symbol[]::new))
                .setProperties(Map.of(Symbol.valueOf("product"), "Corduroy", Symbol.valueOf(property), value)));
    }

    void writeHeader(long header) {
        link.send(ByteBuffer.allocate(Long.BYTES).putLong(0, header));
    }

    void write(Object performative) {
        frames.write(0, performative, 0);
    }

    /**
     * Python's Proton, which names no product, stops reading after a forced close and reconnects a minute later. If only the socket
     * closes, it does so at once.
     */
    private void fail(ErrorCode cause, ErrorCondition error) {
        boolean explains = namesProduct || !ConnectionError.CONNECTION_FORCED.equals(error.getCondition());
        if (explains && state == State.OPENING) {
            writeOpen("amqp:connection-establishment-failed", true);
        }
        if (explains && state == State.OPEN) {
            write(new Close().setError(error));
        }
        refuse(cause, error.getDescription());
    }

    @Override
    public void onFailed(Failure failure) {
        fail(failure.code(), AmqpErrors.of(failure));
    }

    @Override
    public void onIdle(Link<ByteBuffer> idle) {
        frames.writeHeartbeat();
    }
}
