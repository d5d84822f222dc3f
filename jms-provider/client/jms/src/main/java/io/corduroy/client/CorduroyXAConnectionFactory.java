package io.corduroy.client;

import io.corduroy.client.config.BrokerUrl;
import io.corduroy.client.config.CorduroyMetaData;
import io.corduroy.client.error.RuntimeExceptions;
import io.corduroy.client.link.LinkConnector;
import io.corduroy.client.spi.MessagingDomain;
import io.corduroy.protocol.embedded.EmbeddedNodes;
import jakarta.jms.ConnectionMetaData;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Session;
import jakarta.jms.XAConnection;
import jakarta.jms.XAConnectionFactory;
import jakarta.jms.XAJMSContext;
import jakarta.jms.XAQueueConnection;
import jakarta.jms.XAQueueConnectionFactory;
import jakarta.jms.XASession;
import jakarta.jms.XATopicConnection;
import jakarta.jms.XATopicConnectionFactory;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Creates connections for XA transactions (Jakarta Messaging 3.1, 11.3), for use with a transaction manager. It
 * is configured like a {@link CorduroyConnectionFactory}; the inherited methods create non-XA connections.
 */
public class CorduroyXAConnectionFactory extends CorduroyConnectionFactory
        implements XAConnectionFactory, XAQueueConnectionFactory, XATopicConnectionFactory {
    private static final long serialVersionUID = 1L;

    /** Creates a factory for {@link #DEFAULT_URL}. */
    public CorduroyXAConnectionFactory() {}

    /**
     * Creates a factory for a URL, without connecting.
     *
     * @throws IllegalArgumentException if the URL is malformed, or an option is unknown or out of range
     */
    public CorduroyXAConnectionFactory(String url) {
        super(url);
    }

    /** See {@link CorduroyConnectionFactory#CorduroyConnectionFactory(URI)}. */
    public CorduroyXAConnectionFactory(URI url) {
        super(url);
    }

    /** See {@link CorduroyConnectionFactory#CorduroyConnectionFactory(String, String, String)}. */
    public CorduroyXAConnectionFactory(
            @Nullable String urlOrUser, @Nullable String userOrPassword, @Nullable String passwordOrUrl) {
        super(urlOrUser, userOrPassword, passwordOrUrl);
    }

    /** See {@link CorduroyConnectionFactory#CorduroyConnectionFactory(String, String, URI)}. */
    public CorduroyXAConnectionFactory(@Nullable String user, @Nullable String password, URI url) {
        super(user, password, url);
    }

    /** See {@link CorduroyConnectionFactory#CorduroyConnectionFactory(String, String)}. */
    public CorduroyXAConnectionFactory(@Nullable String user, @Nullable String password) {
        super(user, password);
    }

    private XAConnection openXA(@Nullable String user, @Nullable String password, MessagingDomain domain)
            throws JMSException {
        return Implementation.PROVIDER.connectXA(request(user, password, domain));
    }

    @Override
    public XAConnection createXAConnection() throws JMSException {
        return openXA(null, null, MessagingDomain.ANY);
    }

    @Override
    public XAConnection createXAConnection(@Nullable String user, @Nullable String password) throws JMSException {
        return openXA(user, password, MessagingDomain.ANY);
    }

    @Override
    public XAQueueConnection createXAQueueConnection() throws JMSException {
        return (XAQueueConnection) openXA(null, null, MessagingDomain.QUEUES);
    }

    @Override
    public XAQueueConnection createXAQueueConnection(@Nullable String user, @Nullable String password)
            throws JMSException {
        return (XAQueueConnection) openXA(user, password, MessagingDomain.QUEUES);
    }

    @Override
    public XATopicConnection createXATopicConnection() throws JMSException {
        return (XATopicConnection) openXA(null, null, MessagingDomain.TOPICS);
    }

    @Override
    public XATopicConnection createXATopicConnection(@Nullable String user, @Nullable String password)
            throws JMSException {
        return (XATopicConnection) openXA(user, password, MessagingDomain.TOPICS);
    }

    @Override
    public XAJMSContext createXAContext() {
        return createXAContext(null, null);
    }

    @Override
    public XAJMSContext createXAContext(@Nullable String user, @Nullable String password) {
        return RuntimeExceptions.get(
                () -> Implementation.PROVIDER.createXAContext(request(user, password, MessagingDomain.ANY)));
    }

    /**
     * Wraps an existing XA session, such as a pooled one, in a JMSContext. Close the connection, not the context.
     *
     * @param connection a Corduroy XA connection
     * @param session a session of that connection
     * @throws IllegalArgumentException if the connection is not Corduroy's or the session belongs to another one
     */
    public static JMSContext contextOver(XAConnection connection, XASession session) {
        return contextOver(connection, (Session) session);
    }

    /** Like {@link #contextOver(XAConnection, XASession)}, for a session of any mode. */
    public static JMSContext contextOver(XAConnection connection, Session session) {
        return Implementation.PROVIDER.contextOver(connection, session);
    }

    /**
     * Starts or joins the URL's embedded broker and keeps it running while there are no connections.
     *
     * @return a handle to close when the broker is no longer needed; empty if the URL names a remote broker
     * @throws JMSException if the broker cannot start
     */
    public Optional<EmbeddedNodes.Handle> shareEmbedded() throws JMSException {
        BrokerUrl url = BrokerUrl.parse(getUrl());
        return url.scheme() == BrokerUrl.Scheme.EMBEDDED
                ? Optional.of(LinkConnector.openEmbedded(url))
                : Optional.empty();
    }

    /** Returns the provider's metadata without connecting. */
    public static ConnectionMetaData metaData() {
        return new CorduroyMetaData(List.of());
    }
}
