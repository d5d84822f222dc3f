package io.corduroy.client;

import io.corduroy.client.config.BrokerUrl;
import io.corduroy.client.config.ClientOptions;
import io.corduroy.client.error.JmsExceptions;
import io.corduroy.client.error.RuntimeExceptions;
import io.corduroy.client.naming.JndiReferences;
import io.corduroy.client.oauth.OAuthOptions;
import io.corduroy.client.oauth.TokenCache;
import io.corduroy.client.spi.ConnectionRequest;
import io.corduroy.client.spi.MessagingDomain;
import io.corduroy.client.url.FactoryArguments;
import io.corduroy.client.url.ForeignUrls;
import io.corduroy.client.url.UrlText;
import io.corduroy.protocol.value.BooleanText;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.ExceptionListener;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.QueueConnection;
import jakarta.jms.QueueConnectionFactory;
import jakarta.jms.TopicConnection;
import jakarta.jms.TopicConnectionFactory;
import java.io.Serializable;
import java.net.URI;
import java.util.Map;
import java.util.TreeMap;
import javax.naming.Reference;
import javax.naming.Referenceable;
import org.jspecify.annotations.Nullable;

/**
 * Creates connections to a Corduroy broker. URLs of ActiveMQ Classic and Artemis are accepted too.
 *
 * <pre>
 *   new CorduroyConnectionFactory("corduroy://host:9750,host2:9750?prefetch=10")
 *   new CorduroyConnectionFactory("corduroy+ssl://host:9750?tls.trustStore=trust.p12")
 *   new CorduroyConnectionFactory("corduroy:embedded:/var/lib/app/messages")
 *   new CorduroyConnectionFactory("corduroy:embedded:")
 * </pre>
 *
 * <p>A setter overrides the same option in the URL and applies to connections created afterwards. The factory is
 * thread-safe once it is configured.
 */
public class CorduroyConnectionFactory extends CorduroyMigrationSetters
        implements ConnectionFactory,
                QueueConnectionFactory,
                TopicConnectionFactory,
                Referenceable,
                Serializable,
                AutoCloseable {
    private static final long serialVersionUID = 1L;

    /** The URL of a factory that is given none. */
    public static final String DEFAULT_URL = "corduroy://localhost:" + BrokerUrl.DEFAULT_PORT;

    /**
     * A session mode in which {@code Message.acknowledge} acknowledges only that message, from any thread. It is the value of
     * ActiveMQ Classic's constant; Artemis's 101 is accepted too.
     */
    public static final int INDIVIDUAL_ACKNOWLEDGE = 4;

    private String url;
    private final TreeMap<String, String> options = new TreeMap<>();
    private @Nullable CorduroyTokenProvider tokenProvider;
    private @Nullable CorduroyConnectionListener connectionListener;
    private @Nullable ExceptionListener exceptionListener;

    /** The values of the inherited setters. They are kept untranslated, because some depend on each other and on the URL. */
    private @Nullable TreeMap<String, String> foreignOptions;

    /** Keeps the token between connections. */
    private transient volatile @Nullable TokenCache tokens;

    private transient volatile boolean shuttingDown;

    /** Creates a factory for {@link #DEFAULT_URL}. */
    public CorduroyConnectionFactory() {
        this.url = DEFAULT_URL;
    }

    /**
     * Creates a factory for a URL, without connecting.
     *
     * @throws IllegalArgumentException if the URL is malformed, or an option is unknown or out of range
     */
    public CorduroyConnectionFactory(String url) {
        this.url = checked(url);
    }

    /** Like {@link #CorduroyConnectionFactory(String)}. */
    public CorduroyConnectionFactory(URI url) {
        this(url.toString());
    }

    /**
     * Creates a factory with credentials, in Artemis's order (URL, user, password) or in that of Classic and Qpid (user, password,
     * URL). It is Artemis's order if the first argument looks like a URL or an address. The user and the password may be null.
     *
     * @throws IllegalArgumentException if the URL is invalid; the message never quotes the second or third argument
     */
    public CorduroyConnectionFactory(
            @Nullable String urlOrUser, @Nullable String userOrPassword, @Nullable String passwordOrUrl) {
        if (urlOrUser != null && FactoryArguments.isUrl(urlOrUser)) {
            this.url = checked(urlOrUser);
            putCredentials(userOrPassword, passwordOrUrl);
        } else {
            this.url = checkedWithoutQuoting(String.valueOf(passwordOrUrl));
            putCredentials(urlOrUser, userOrPassword);
        }
    }

    /** Creates a factory with credentials, which may be null. */
    public CorduroyConnectionFactory(@Nullable String user, @Nullable String password, URI url) {
        this(url);
        putCredentials(user, password);
    }

    /**
     * Creates a factory for {@link #DEFAULT_URL} with credentials, as in Qpid.
     *
     * @throws IllegalArgumentException if the user looks like a URL
     */
    public CorduroyConnectionFactory(@Nullable String user, @Nullable String password) {
        this();
        if (FactoryArguments.isUrl(user)) {
            throw new IllegalArgumentException("expected (user, password), but the first argument looks like a URL");
        }
        putCredentials(user, password);
    }

    private void putCredentials(@Nullable String user, @Nullable String password) {
        options.compute("user", (name, former) -> user);
        options.compute("password", (name, former) -> password);
    }

    @SuppressWarnings("UnusedException") // its message quotes the text, which may be a password
    private static String checkedWithoutQuoting(String url) {
        try {
            return checked(url);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "expected (url, user, password) or (user, password, url), but neither the first nor the"
                            + " last argument is a valid broker URL; pass the URL to setUrl to see what is wrong with it");
        }
    }

    private static String checked(String url) {
        BrokerUrl parsed = BrokerUrl.parse(url);
        ClientOptions.of(parsed.options());
        return url;
    }

    // Connections

    private Connection open(@Nullable String user, @Nullable String password, MessagingDomain domain)
            throws JMSException {
        return Implementation.PROVIDER.connect(request(user, password, domain));
    }

    /** Merges the options of this factory with those of the URL. */
    final ConnectionRequest request(@Nullable String user, @Nullable String password, MessagingDomain domain)
            throws JMSException {
        BrokerUrl parsed;
        ClientOptions all;
        TreeMap<String, String> merged = new TreeMap<>();
        try {
            parsed = BrokerUrl.parse(url);
            merged.putAll(parsed.options());
            merged.putAll(optionsOfSetters());
            parsed.requireTlsIfConfigured(url, merged);
            all = ClientOptions.of(merged);
            all.warnOfSpelling();
            tokens = OAuthOptions.tokensOf(merged, tokenProvider).orElse(null);
        } catch (IllegalArgumentException e) {
            throw JmsExceptions.withCause(new JMSException(e.getMessage(), "CONFIGURATION"), e);
        }
        all.compression().requireLibrary();
        return new ConnectionRequest(
                parsed,
                all,
                merged.getOrDefault("clientID", ""),
                user == null ? merged.getOrDefault("user", "") : user,
                password == null ? merged.getOrDefault("password", "") : password,
                password == null || password.isEmpty() ? tokens : null,
                domain,
                CorduroyDestination::temporary,
                this);
    }

    @Override
    public Connection createConnection() throws JMSException {
        return open(null, null, MessagingDomain.ANY);
    }

    @Override
    public Connection createConnection(@Nullable String user, @Nullable String password) throws JMSException {
        return open(user, password, MessagingDomain.ANY);
    }

    @Override
    public QueueConnection createQueueConnection() throws JMSException {
        return (QueueConnection) open(null, null, MessagingDomain.QUEUES);
    }

    @Override
    public QueueConnection createQueueConnection(@Nullable String user, @Nullable String password) throws JMSException {
        return (QueueConnection) open(user, password, MessagingDomain.QUEUES);
    }

    @Override
    public TopicConnection createTopicConnection() throws JMSException {
        return (TopicConnection) open(null, null, MessagingDomain.TOPICS);
    }

    @Override
    public TopicConnection createTopicConnection(@Nullable String user, @Nullable String password) throws JMSException {
        return (TopicConnection) open(user, password, MessagingDomain.TOPICS);
    }

    @Override
    public JMSContext createContext() {
        return createContext(JMSContext.AUTO_ACKNOWLEDGE);
    }

    @Override
    public JMSContext createContext(@Nullable String user, @Nullable String password) {
        return createContext(user, password, JMSContext.AUTO_ACKNOWLEDGE);
    }

    @Override
    public JMSContext createContext(@Nullable String user, @Nullable String password, int sessionMode) {
        return RuntimeExceptions.get(
                () -> Implementation.PROVIDER.createContext(request(user, password, MessagingDomain.ANY), sessionMode));
    }

    @Override
    public JMSContext createContext(int sessionMode) {
        return createContext(null, null, sessionMode);
    }

    // Bean

    /** Returns the broker URL as it was set, including any password in it. */
    public String getUrl() {
        return url;
    }

    /**
     * Sets the broker URL.
     *
     * @throws IllegalArgumentException if the URL is malformed, or an option is unknown or out of range
     */
    public void setUrl(String newUrl) {
        url = checked(newUrl);
    }

    /**
     * Sets any URL option by name. The value is not percent-encoded; null removes a value that was set here.
     *
     * @throws IllegalArgumentException if the option is unknown or the value is out of range
     */
    public void setOption(String name, @Nullable String value) {
        if (value == null) {
            ClientOptions.requireKnown(name);
            options.remove(name);
            return;
        }
        TreeMap<String, String> changed = new TreeMap<>(options);
        changed.put(name, value);
        ClientOptions.of(changed);
        options.put(name, value);
    }

    @Override
    final void setForeignOption(String name, @Nullable Object value) {
        TreeMap<String, String> changed = foreignOptions == null ? new TreeMap<>() : new TreeMap<>(foreignOptions);
        changed.compute(name, (key, former) -> value == null ? null : value.toString());
        ClientOptions.of(ForeignUrls.changesBy(changed, url));
        foreignOptions = changed;
    }

    private Map<String, String> optionsOfSetters() {
        Map<String, String> all =
                new TreeMap<>(foreignOptions == null ? Map.of() : ForeignUrls.changesBy(foreignOptions, url));
        all.putAll(options);
        return all;
    }

    /** Returns the effective value of an option: from a setter, else from the URL, else the default. */
    public String getOption(String name) {
        ClientOptions.requireKnown(name);
        String own = optionsOfSetters().get(name);
        if (own != null) {
            return own;
        }
        String inUrl = BrokerUrl.parse(url).options().get(name);
        return inUrl != null ? inUrl : ClientOptions.defaultOf(name).orElse("");
    }

    /** Returns whether an option is set explicitly, by a setter or in the URL. */
    public boolean hasOption(String name) {
        ClientOptions.requireKnown(name);
        return optionsOfSetters().containsKey(name)
                || BrokerUrl.parse(url).options().containsKey(name);
    }

    /** Returns the user name; empty for anonymous connections. */
    public String getUser() {
        return getOption("user");
    }

    /** Sets the user name for connections that are created without credentials. */
    public void setUser(@Nullable String user) {
        setOption("user", user);
    }

    /** Same as {@link #getUrl}, as Classic and Artemis name it. */
    public String getBrokerURL() {
        return getUrl();
    }

    /** Same as {@link #setUrl}, as Classic and Artemis name it. */
    public void setBrokerURL(String newUrl) {
        setUrl(newUrl);
    }

    /** Same as {@link #getUrl}, as Qpid names it. */
    public String getRemoteURI() {
        return getUrl();
    }

    /** Same as {@link #setUrl}, as Qpid names it. */
    public void setRemoteURI(String newUrl) {
        setUrl(newUrl);
    }

    /** Same as {@link #getUser}, as Classic names it. */
    public String getUserName() {
        return getUser();
    }

    /** Same as {@link #setUser}, as Classic names it. */
    public void setUserName(@Nullable String user) {
        setUser(user);
    }

    /** Same as {@link #getUser}, as Qpid names it. */
    public String getUsername() {
        return getUser();
    }

    /** Same as {@link #setUser}, as Qpid names it. */
    public void setUsername(@Nullable String user) {
        setUser(user);
    }

    /** Sets the user's password. */
    public void setPassword(@Nullable String password) {
        setOption("password", password);
    }

    /** Returns the source of OAuth access tokens that {@link #setTokenProvider} has set; null if there is none. */
    public @Nullable CorduroyTokenProvider getTokenProvider() {
        return tokenProvider;
    }

    /**
     * Sets the source of OAuth access tokens for connections that are created without a password; null removes it. The
     * factory is then serializable only if the provider is, and has no JNDI reference. The option {@code
     * oauth.tokenProvider} has neither limit.
     */
    public void setTokenProvider(@Nullable CorduroyTokenProvider provider) {
        tokenProvider = provider;
    }

    /** Returns the listener for interrupted and resumed connections; null if none is set. */
    public @Nullable CorduroyConnectionListener getConnectionListener() {
        return connectionListener;
    }

    /**
     * Sets the listener for the connections and contexts that are created afterwards; null removes it. The factory is
     * then serializable only if the listener is, and has no JNDI reference.
     */
    public void setConnectionListener(@Nullable CorduroyConnectionListener listener) {
        connectionListener = listener;
    }

    /** Returns the exception listener that new connections start with; null if none is set. */
    public @Nullable ExceptionListener getExceptionListener() {
        return exceptionListener;
    }

    /** Sets the exception listener that new connections start with. The limits of {@link #setConnectionListener} apply. */
    public void setExceptionListener(@Nullable ExceptionListener listener) {
        exceptionListener = listener;
    }

    /** Returns the JMS client ID; empty if none is set. */
    public String getClientID() {
        return getOption("clientID");
    }

    /** Sets the JMS client ID. Only one connection at a time can use it, unless {@link #setSharedLink} is on. */
    public void setClientID(@Nullable String clientId) {
        setOption("clientID", clientId);
    }

    /** Returns the maximum number of messages buffered per consumer. */
    public int getPrefetch() {
        return Integer.parseInt(getOption("prefetch"));
    }

    /** Sets the maximum number of messages buffered per consumer (default 1024). With 0, each receive fetches one. */
    public void setPrefetch(int prefetch) {
        setOption("prefetch", Integer.toString(prefetch));
    }

    /** Returns the maximum number of unconfirmed sends per session. */
    public int getSendWindow() {
        return Integer.parseInt(getOption("sendWindow"));
    }

    /** Sets the maximum number of unconfirmed sends per session (1 to 8192, default 8192). Further sends block. */
    public void setSendWindow(int messages) {
        setOption("sendWindow", Integer.toString(messages));
    }

    /** Returns whether identically configured connections are one client to the broker. */
    public boolean isSharedLink() {
        return BooleanText.require("sharedLink", getOption("sharedLink"));
    }

    /**
     * Sets whether connections with the same URL, options, user and client ID are one client to the broker (default
     * false). This suits pools. The connections then fail together, {@code noLocal}
     * requires a client ID, and the client ID can be set only on the factory.
     */
    public void setSharedLink(boolean sharedLink) {
        setOption("sharedLink", Boolean.toString(sharedLink));
    }

    /** Returns whether AUTO_ACKNOWLEDGE waits until each acknowledgment is durable. */
    public boolean isAckSync() {
        return BooleanText.require("ackSync", getOption("ackSync"));
    }

    /** Sets whether AUTO_ACKNOWLEDGE waits until each acknowledgment is durable. */
    public void setAckSync(boolean ackSync) {
        setOption("ackSync", Boolean.toString(ackSync));
    }

    /** Returns whether {@code acknowledge()} waits until the acknowledgment is durable. */
    public boolean isClientAckSync() {
        return BooleanText.require("clientAckSync", getOption("clientAckSync"));
    }

    /** Sets whether {@code acknowledge()} waits until the acknowledgment is durable; true by default. */
    public void setClientAckSync(boolean clientAckSync) {
        setOption("clientAckSync", Boolean.toString(clientAckSync));
    }

    /** Returns how long the client tries to reconnect, in milliseconds. */
    public long getReconnectTimeoutMs() {
        return Long.parseLong(getOption("reconnectTimeoutMs"));
    }

    /**
     * Sets the time limit for reconnecting, in milliseconds (default 60000; 0 disables, -1 is unlimited). Calls
     * block during a reconnect. When the limit is reached, they throw and the connection calls its
     * ExceptionListener.
     */
    public void setReconnectTimeoutMs(long timeoutMs) {
        setOption("reconnectTimeoutMs", Long.toString(timeoutMs));
    }

    /** Returns the additional class patterns for ObjectMessage deserialization. */
    public String getDeserialization() {
        return getOption("deserialization");
    }

    /**
     * Allows classes in an ObjectMessage besides the JDK's value types and collections.
     *
     * @param patterns {@link java.io.ObjectInputFilter} patterns, separated by commas or semicolons, such as {@code
     *     com.acme.Order,com.acme.model.*}
     */
    public void setDeserialization(String patterns) {
        setOption("deserialization", patterns);
    }

    /** Returns the compression algorithm for sent bodies. */
    public String getCompression() {
        return getOption("compression");
    }

    /**
     * Sets the compression algorithm for sent bodies. Consumers need no setting.
     *
     * @param algorithm {@code none} (default), {@code lz4} or {@code zstd}; producers and consumers need {@code
     *     com.github.luben:zstd-jni} for {@code zstd}
     * @throws IllegalArgumentException for any other value
     */
    public void setCompression(String algorithm) {
        setOption("compression", algorithm);
    }

    /** Returns the minimum size of a body to compress, in bytes. */
    public int getCompressionMinBytes() {
        return Integer.parseInt(getOption("compressionMinBytes"));
    }

    /** Sets the minimum size of a body to compress, in bytes (at least 1, default 1024). */
    public void setCompressionMinBytes(int bytes) {
        setOption("compressionMinBytes", Integer.toString(bytes));
    }

    /** Returns the optional JMSX properties that the client sets. */
    public String getJmsxProperties() {
        return getOption("jmsxProperties");
    }

    /**
     * Selects the optional JMSX properties that the client sets (Jakarta Messaging 3.1, 3.5.9; default none). {@code
     * JMSXUserID} is the authenticated user, {@code JMSXAppID} the client ID, and {@code JMSXRcvTimestamp} the time
     * of delivery. {@code JMSXProducerTXID} and {@code JMSXConsumerTXID} identify the transactions.
     *
     * @param names comma-separated property names, or {@code all}
     * @throws IllegalArgumentException if a name is unknown
     */
    public void setJmsxProperties(String names) {
        setOption("jmsxProperties", names);
    }

    /** Returns a JNDI reference to this factory. It contains the password, if one is set. */
    @Override
    public Reference getReference() {
        if (tokenProvider != null) {
            throw new IllegalStateException(
                    "a JNDI reference cannot hold a token provider; name its class in the option oauth.tokenProvider");
        }
        if (connectionListener != null || exceptionListener != null) {
            throw new IllegalStateException(
                    "a JNDI reference cannot hold a connection listener or an exception listener; set it after the lookup");
        }
        Class<?> type = this instanceof CorduroyXAConnectionFactory
                ? CorduroyXAConnectionFactory.class
                : CorduroyConnectionFactory.class;
        return JndiReferences.toFactory(type, getUrl(), optionsOfSetters());
    }

    /**
     * Tells this factory's connections that the application is stopping. From now on, a connection fails once an outage has lasted
     * for {@code closeTimeoutMs}, which ends the calls that wait for the broker. Connections to a reachable broker keep working.
     */
    public void beginShutdown() {
        shuttingDown = true;
    }

    /** Returns whether {@link #beginShutdown} was called. */
    public boolean isShuttingDown() {
        return shuttingDown;
    }

    /** Exists for code that closes Artemis's factory. This factory holds no resources, and its connections stay open. */
    @Override
    public void close() {}

    /** Returns a description with the URL, passwords masked. */
    @Override
    public String toString() {
        return "CorduroyConnectionFactory[" + UrlText.withoutPasswords(url) + "]";
    }
}
