package io.corduroy.client.session;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.client.CorduroyConnectionListener;
import io.corduroy.client.config.BrokerUrl;
import io.corduroy.client.config.ClientOptions;
import io.corduroy.client.config.CorduroyMetaData;
import io.corduroy.client.engine.EngineConfig;
import io.corduroy.client.error.JmsExceptions;
import io.corduroy.client.link.LinkConnector;
import io.corduroy.client.message.ObjectAllowList;
import io.corduroy.client.oauth.TokenCache;
import io.corduroy.client.spi.ConnectionRequest;
import io.corduroy.client.spi.InspectingFactory;
import io.corduroy.client.spi.MessagingDomain;
import io.corduroy.client.spi.TemporaryFactory;
import io.corduroy.protocol.admin.Inspection;
import io.corduroy.protocol.value.AccessTokens;
import io.corduroy.protocol.value.ClientInstanceId;
import jakarta.jms.JMSException;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Connects to the broker and holds the parts of the new connection. */
public record ConnectionSetup(
        BrokerClient client,
        String clientId,
        ClientOptions options,
        ObjectAllowList allowList,
        MessagingDomain domain,
        TemporaryFactory temporaryFactory,
        @Nullable CorduroyConnectionListener listener) {

    /** The backoff starts here and grows with each failed round of addresses. */
    private static final int FIRST_BACKOFF_MS = 20;

    private static final int MAX_BACKOFF_MS = 1_000;

    /** Connects; fails if no broker responds or the broker rejects the client. */
    public static <C extends CorduroyConnection> C open(Function<ConnectionSetup, C> kind, ConnectionRequest request)
            throws JMSException {
        BrokerUrl url = request.url();
        ClientOptions options = request.options();
        String clientId = request.clientId();
        String user = request.user();
        String password = request.password();
        ObjectAllowList allowList = ObjectAllowList.defaults().with(options.deserialization());
        SharedClients.Connecting connecting = () -> connect(request);
        BrokerClient client;
        try {
            client = options.sharedLink()
                    ? SharedClients.join(
                            new SharedClients.Key(url, options, clientId, user, password, request.tokens()), connecting)
                    : connecting.connect();
        } catch (JMSException e) {
            throw withAdvice(url, e);
        }
        CorduroyConnectionListener listener =
                request.factory() instanceof CorduroyConnectionFactory factory ? factory.getConnectionListener() : null;
        C connection = kind.apply(new ConnectionSetup(
                client, clientId, options, allowList, request.domain(), request.temporaryFactory(), listener));
        if (request.factory() instanceof CorduroyConnectionFactory factory) {
            connection.exceptions.listener = factory.getExceptionListener();
        }
        client.add(connection);
        return connection;
    }

    private static BrokerClient connect(ConnectionRequest request) throws JMSException {
        BrokerUrl url = request.url();
        ClientOptions options = request.options();
        TokenCache tokens = request.tokens();
        String password = tokens == null ? request.password() : tokens.await(options.connectAttempts());
        LinkConnector connector = LinkConnector.of(url, options, request.factory());
        UUID random = UUID.randomUUID();
        ClientInstanceId instance =
                new ClientInstanceId(random.getMostSignificantBits(), random.getLeastSignificantBits());
        EngineConfig config = new EngineConfig(
                instance,
                url.addresses(),
                request.clientId(),
                request.user(),
                password,
                options.heartbeatMs(),
                connector.isRemote(),
                request.factory() instanceof InspectingFactory
                        ? Inspection.mark(CorduroyMetaData.product())
                        : CorduroyMetaData.product(),
                options.connectAttempts(),
                connector.isRemote() ? options.reconnectTimeoutMs() : 0,
                FIRST_BACKOFF_MS,
                MAX_BACKOFF_MS);
        BrokerClient client = BrokerClient.connect(connector, request.factory(), config, tokens);
        if (request.factory() instanceof CorduroyConnectionFactory factory) {
            client.core().limitOutages(() -> factory.isShuttingDown() ? options.closeTimeoutMs() : Long.MAX_VALUE);
        }
        if (options.keepJvmAlive()) {
            client.core().status().keepJvmAlive();
        }
        return client;
    }

    private static JMSException withAdvice(BrokerUrl url, JMSException e) {
        if (!"CONNECTION_LOST".equals(e.getErrorCode())) {
            return e;
        }
        String addresses = String.join(", ", url.addresses()) + ": ";
        String prefix = "cannot connect to " + addresses;
        String reason = String.valueOf(e.getMessage());
        String detail = reason.startsWith(addresses) ? reason.substring(addresses.length()) : reason;
        String problem = detail.startsWith(prefix) ? detail : prefix + detail;
        return JmsExceptions.withCause(new JMSException(problem + "; " + advice(url, reason), "CONNECT_FAILED"), e);
    }

    private static String advice(BrokerUrl url, String reason) {
        if (reason.contains("certificate is not trusted")) {
            return "check that the URL option tls.trustedCertificates names the server's certificate or its CA, and that the certificate is valid for this host";
        }
        if (reason.contains("client certificate")) {
            return "set the URL options tls.certificates and tls.privateKey, or tls.keyStore, to a valid certificate from a CA in the server's tls.trusted";
        }
        if (reason.contains("token") && reason.contains(AccessTokens.EXPIRED)) {
            return "check the process that renews the token, or raise connectAttempts to wait for it";
        }
        return switch (url.scheme()) {
            // A port that expects TLS closes a plaintext connection without giving a reason.
            case TCP -> "is the broker running there? If the port requires TLS, use corduroy+ssl://";
            case TLS -> "is the broker running there, with TLS on that port?";
            default -> "is the broker running there?";
        };
    }
}
