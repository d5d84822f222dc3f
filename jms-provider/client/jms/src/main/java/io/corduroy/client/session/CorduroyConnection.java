package io.corduroy.client.session;

import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyDestination;
import io.corduroy.client.config.ClientOptions;
import io.corduroy.client.config.CorduroyMetaData;
import io.corduroy.client.engine.ClientEngine;
import io.corduroy.client.engine.ConsumerSpec;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.Nothing;
import io.corduroy.client.engine.ProducerIdentity;
import io.corduroy.client.engine.routing.ConsumerTarget;
import io.corduroy.client.link.CloseDeadline;
import io.corduroy.client.link.CloseLatch;
import io.corduroy.client.link.ConnectionCore;
import io.corduroy.client.link.PendingResponse;
import io.corduroy.client.message.ObjectAllowList;
import io.corduroy.client.routing.NameResolver;
import io.corduroy.client.spi.MessagingDomain;
import io.corduroy.client.spi.TemporaryFactory;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.SubscriptionAddress;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.destination.SubscriptionSpec.Kind;
import io.corduroy.protocol.frame.ClientFrame.OpenConsumer.Mode;
import jakarta.jms.ConnectionConsumer;
import jakarta.jms.ConnectionMetaData;
import jakarta.jms.Destination;
import jakarta.jms.ExceptionListener;
import jakarta.jms.IllegalStateException;
import jakarta.jms.InvalidClientIDException;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import jakarta.jms.ServerSessionPool;
import jakarta.jms.Session;
import jakarta.jms.Topic;
import java.util.ArrayList;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * A connection (Jakarta Messaging 3.1, 6.1). It is one client of the broker, unless it shares a client. Thread-safe.
 */
public class CorduroyConnection extends ConnectionOverloads implements AdminConnection {

    private final BrokerClient client;
    private final ConnectionCore core;
    private final ClientOptions options;
    private final ObjectAllowList allowList;
    private final MessagingDomain domain;
    private final TemporaryFactory temporaryFactory;
    private final ConcurrentMap<Integer, CorduroySession> sessions = new ConcurrentHashMap<>();
    private final NameResolver names;
    private final AtomicBoolean closed = new AtomicBoolean();
    private final CloseLatch ending = new CloseLatch();
    private final Object stateLock = new Object();

    final ConnectionConsumers connectionConsumers;
    final TemporaryDestinations temporaries;
    final ExceptionReporter exceptions;
    final ConnectionEvents events;

    private volatile @Nullable String clientId;
    private volatile boolean used; // beyond setting the client identifier
    private volatile boolean started;
    private volatile boolean failed;

    @SuppressWarnings("this-escape") // used only after construction
    public CorduroyConnection(ConnectionSetup setup) {
        this.client = setup.client();
        this.core = client.core();
        this.options = setup.options();
        this.allowList = setup.allowList();
        this.domain = setup.domain();
        this.temporaryFactory = setup.temporaryFactory();
        this.clientId = setup.clientId().isEmpty() ? null : setup.clientId();
        this.used = setup.options().sharedLink(); // the client identifier is shared, so it cannot be set
        this.connectionConsumers = new ConnectionConsumers(this, core, setup.options());
        this.names = new NameResolver(core, options, client::nextSessionId, client::nextConsumerId);
        this.temporaries = new TemporaryDestinations(core, client.nextTemporaryPrefix());
        this.exceptions = new ExceptionReporter(name(), options.keepJvmAlive(), closed::get);
        this.events = new ConnectionEvents(this, setup);
    }

    // For its sessions

    String name() {
        return client.name().substring(0, 8);
    }

    /** Unique among all clients; together with a session ID it identifies a session. */
    public String clientName() {
        return client.name();
    }

    int nextConsumerId() {
        return client.nextConsumerId();
    }

    int nextSessionId() {
        return client.nextSessionId();
    }

    List<CorduroySession> sessions() {
        return List.copyOf(sessions.values());
    }

    /** Checks that this connection may consume from a destination. */
    CorduroyDestination consumable(@Nullable Destination destination) throws JMSException {
        CorduroyDestination ours = CorduroyDestination.ofOurs(destination);
        DestinationName name = ours.destinationName();
        if (name.kind().isTemporary()) {
            temporaries.requireConsumable(name);
        }
        return ours;
    }

    CorduroyDestination consumable(CorduroyDestination given, ConsumerTarget target) throws JMSException {
        return consumable(NameResolver.destinationOf(target, given));
    }

    boolean owns(ConsumerSpec consumer) {
        return sessions.containsKey(consumer.sessionId())
                || connectionConsumers.find(consumer.consumerId()).isPresent();
    }

    NameResolver names() {
        return names;
    }

    boolean sharesLink() {
        return options.sharedLink();
    }

    String clientIdOrEmpty() {
        String id = clientId;
        return id == null ? "" : id;
    }

    /** False once the connection has failed permanently. */
    boolean isReachable() {
        return !failed;
    }

    void onSessionClosed(CorduroySession session) {
        sessions.values().remove(session);
    }

    private void use() throws IllegalStateException {
        requireOpen();
        used = true;
    }

    private void requireOpen() throws IllegalStateException {
        if (closed.get() && !isInMessageListener()) { // a running listener keeps full access (6.1.8)
            throw new IllegalStateException("the connection is closed");
        }
        core.status().requireAlive();
    }

    // Client identifier

    @Override
    public @Nullable String getClientID() throws JMSException {
        requireOpen();
        return clientId;
    }

    @Override
    public void setClientID(@Nullable String newClientId) throws JMSException {
        requireOpen();
        if (clientId != null) {
            throw new IllegalStateException(
                    "the client identifier is \"" + clientId + "\" already, set by the factory or before (6.1.2)");
        }
        if (used) {
            throw new IllegalStateException(
                    "the client identifier has to be set before anything else is done with the connection (6.1.2)");
        }
        if (newClientId == null || newClientId.isEmpty()) {
            throw new InvalidClientIDException(
                    "a client identifier must not be " + (newClientId == null ? "null" : "empty"));
        }
        core.<Nothing>ask(
                (engine, completion) -> engine.setClientId(newClientId, System.nanoTime() / 1_000_000, completion));
        clientId = newClientId;
    }

    // Sessions

    @Override
    CorduroySession createSession(MessagingDomain sessionDomain, int mode) throws JMSException {
        use();
        Optional<String> problem = SessionModes.problemOf(mode);
        if (problem.isPresent()) {
            throw new JMSException(problem.get());
        }
        return add(new CorduroySession(this, core, options, allowList, sessionDomain, nextSessionId(), mode));
    }

    /** Constructs a subclass's kind of session. */
    public interface SessionFactory<S extends CorduroySession> {
        S create(ConnectionCore core, ClientOptions options, ObjectAllowList allowList, int id);
    }

    public <S extends CorduroySession> S addSession(SessionFactory<S> factory) throws JMSException {
        use();
        return add(factory.create(core, options, allowList, nextSessionId()));
    }

    private <S extends CorduroySession> S add(S session) {
        int id = session.id();
        synchronized (stateLock) {
            sessions.put(id, session);
            if (started) {
                session.start();
            }
        }
        return session;
    }

    /** A context's session does not count as use: its client identifier may be set afterwards (6.1.2). */
    public CorduroySession createContextSession(int mode) throws JMSException {
        return createContextSession(() -> createSession(MessagingDomain.ANY, mode));
    }

    /** Creates a session. */
    public interface SessionMaker<S extends CorduroySession> {
        S make() throws JMSException;
    }

    public <S extends CorduroySession> S createContextSession(SessionMaker<S> maker) throws JMSException {
        boolean usedBefore = used;
        S session = maker.make();
        used = usedBefore;
        return session;
    }

    @Override
    public MessagingDomain domain() {
        return domain;
    }

    // Start, stop, close

    @Override
    public void start() throws JMSException {
        use();
        synchronized (stateLock) {
            started = true;
            core.post(ClientEngine::start);
            sessions.values().forEach(CorduroySession::start);
            connectionConsumers.all().forEach(CorduroyConnectionConsumer::start);
        }
    }

    @Override
    public void stop() throws JMSException {
        use();
        if (isInMessageListener()) {
            throw inListener("stop"); // a completion listener may (7.3.6 names close, commit and rollback only)
        }
        PendingResponse<Nothing> suspended = new PendingResponse<>();
        synchronized (stateLock) {
            started = false;
            sessions.values().forEach(session -> session.deliveries.stopUnlessIdle());
            connectionConsumers.all().forEach(CorduroyConnectionConsumer::stopUnlessIdle);
            core.post(engine -> engine.stop(suspended));
        }
        CloseDeadline deadline = CloseDeadline.ofStop(options.closeTimeoutMs(), core.status());
        try {
            // Until the broker knows, it could reserve a message that is sent after this call for a stopped consumer.
            if (!failed) {
                core.await(deadline, suspended);
            }
            // Messages that were on their way have arrived. Returning them all would repeat a slow transfer at every
            // start.
            connectionConsumers.all().forEach(consumer -> consumer.awaitHandOver(deadline));
            sessions.values().forEach(session -> session.deliveries.awaitHandOver(deadline));
        } finally {
            endDelivery();
            sessions.values().forEach(session -> session.deliveries.listening.awaitQuiet(deadline));
        }
    }

    private void endDelivery() {
        synchronized (stateLock) {
            if (!started) { // another thread may have started it again
                connectionConsumers.all().forEach(CorduroyConnectionConsumer::endDelivery);
                sessions.values().forEach(session -> session.deliveries.endDelivery());
            }
        }
    }

    void requireNotInListener(String what) throws IllegalStateException {
        if (isInMessageListener() || sessions.values().stream().anyMatch(CorduroySession::isInCallback)) {
            throw inListener(what);
        }
    }

    private boolean isInMessageListener() {
        return sessions.values().stream().anyMatch(CorduroySession::isInListener);
    }

    private static IllegalStateException inListener(String what) {
        return new IllegalStateException("a listener cannot " + what
                + " its own connection: that would wait for the listener to return (6.1.5, 6.1.8)");
    }

    @Override
    public void close() throws JMSException {
        requireNotInListener("close");
        if (!closed.compareAndSet(false, true)) {
            ending.awaitQuietly();
            return;
        }
        events.onClosed();
        CloseDeadline deadline = new CloseDeadline(options.closeTimeoutMs(), core.status(), this::failCalls);
        List<CorduroySession> closing = sessions();
        try {
            closing.forEach(session -> session.limitBlocking(deadline));
            closeParts(deadline);
        } finally {
            deadline.allowGrace();
            leave(!failed, deadline.remainingMs());
            ending.complete(); // first: a completion listener may call close too
            deadline.allowGrace();
            closing.forEach(session -> session.awaitFailedSends(deadline));
        }
    }

    private void failCalls() {
        if (client.shutDownIfUnshared()) {
            failed = true;
        }
    }

    /** Closes every part, also after one has failed, and then throws the first failure. */
    private void closeParts(CloseDeadline deadline) throws JMSException {
        List<JMSException> failures = new ArrayList<>();
        for (CorduroyConnectionConsumer consumer : connectionConsumers.all()) {
            try {
                consumer.closeNow(!failed, deadline);
            } catch (JMSException e) {
                failures.add(e);
            }
        }
        closeSessions(deadline, failures);
        closeSessions(deadline, failures); // a listener that had not returned may have opened another one
        if (!failed) {
            temporaries.deleteAll(deadline);
        }
        if (!failures.isEmpty()) {
            JMSException first = failures.remove(0);
            failures.forEach(first::addSuppressed);
            throw first;
        }
    }

    private void closeSessions(CloseDeadline deadline, List<JMSException> failures) {
        for (CorduroySession session : sessions.values()) {
            try {
                session.closeNow(deadline);
            } catch (JMSException e) {
                failures.add(e);
            }
        }
    }

    /**
     * Called when the application has closed the connection.
     *
     * @param reachable whether the broker is still reachable
     * @param timeoutMs how long to wait for the links to close, at most
     */
    public void leave(boolean reachable, long timeoutMs) {
        end(timeoutMs);
    }

    /** Leaves the broker client. Unprepared work is rolled back with its session or with the last connection. */
    public void end(long timeoutMs) {
        client.leave(this, timeoutMs);
    }

    // Failure

    @Override
    public @Nullable ExceptionListener getExceptionListener() throws JMSException {
        requireOpen();
        return exceptions.listener;
    }

    @Override
    public void setExceptionListener(@Nullable ExceptionListener listener) throws JMSException {
        requireOpen();
        exceptions.listener = listener;
        core.status().requireAlive(); // it may have failed just too early for this listener
    }

    void onProducerOpened(int sessionId, int partition, ProducerIdentity identity) {
        CorduroySession session = sessions.get(sessionId);
        if (session != null) {
            session.sends.onProducerOpened(partition, identity);
        }
    }

    void onConnectionFailed(Failure failure) {
        failed = true;
        events.onFailed(failure);
    }

    @Override
    public ConnectionMetaData getMetaData() throws JMSException {
        requireOpen();
        return new CorduroyMetaData(options.jmsxProperties().filledIn(core.sender()));
    }

    // Temporary destinations

    Destination createTemporary(DestinationName.Kind kind) throws JMSException {
        use();
        return temporaryFactory.create(temporaries.create(kind), this::deleteTemporary);
    }

    private void deleteTemporary(DestinationName name) throws JMSException {
        requireOpen();
        if (connectionConsumers.isAnyOn(name)
                || sessions.values().stream().anyMatch(session -> session.hasConsumerOn(name))) {
            throw new IllegalStateException(name + " still has a consumer; close it first (5.2)");
        }
        temporaries.delete(name);
        sessions.values().forEach(session -> session.sends.routes.invalidate(name));
    }

    @Override
    public List<Map<String, String>> administer(AdminVerb verb, Map<String, String> arguments) throws JMSException {
        use();
        return names.administer(verb, arguments);
    }

    @Override
    public Enumeration<Message> browseRetained(Session session, Destination destination, String selector)
            throws JMSException {
        return browser(session, destination, selector, Mode.BROWSE_RETAINED).getEnumeration();
    }

    @Override
    public Enumeration<Message> browseDelayed(Session session, Queue queue, String selector) throws JMSException {
        return browser(session, queue, selector, Mode.BROWSE).ofDelayed().getEnumeration();
    }

    @Override
    public Enumeration<Message> browseSubscription(
            Session session, String subscription, String selector, boolean delayed) throws JMSException {
        SubscriptionAddress address = SubscriptionAddress.parse(subscription)
                .orElseThrow(() ->
                        new InvalidDestinationException("\"" + subscription + "\" is not " + SubscriptionAddress.FORM));
        CorduroyBrowser browser = own(session).browse(address, selector);
        return (delayed ? browser.ofDelayed() : browser).getEnumeration();
    }

    private CorduroyBrowser browser(Session session, Destination destination, String selector, Mode mode)
            throws JMSException {
        return own(session).browse(CorduroyDestination.ofOurs(destination), selector, mode);
    }

    private CorduroySession own(Session session) throws JMSException {
        if (!(session instanceof CorduroySession ours) || !ours.isOf(this)) {
            throw new IllegalStateException("the session belongs to another connection");
        }
        return ours;
    }

    // Consumers for application servers (11.2)

    private CorduroyConnectionConsumer serve(
            @Nullable Destination destination,
            SubscriptionSpec subscription,
            @Nullable String selector,
            @Nullable ServerSessionPool pool,
            int maxMessages)
            throws JMSException {
        CorduroyDestination ours = consumable(destination);
        CorduroyConnectionConsumer consumer = names.openConsumer(
                ours,
                subscription,
                selector,
                target -> connectionConsumers.open(consumable(ours, target), target, pool, maxMessages));
        synchronized (stateLock) {
            consumer.open(started);
        }
        return consumer;
    }

    @Override
    CorduroyConnectionConsumer serveNamed(
            Kind kind,
            @Nullable Topic topic,
            @Nullable String name,
            @Nullable String selector,
            @Nullable ServerSessionPool pool,
            int maxMessages)
            throws JMSException {
        use();
        if (domain == MessagingDomain.QUEUES) {
            throw new IllegalStateException(
                    "a QueueConnection cannot create a connection consumer of a topic (table 9-1)");
        }
        return serve(topic, SubscriptionSpecs.named(this, kind, topic, name, false), selector, pool, maxMessages);
    }

    @Override
    public ConnectionConsumer createConnectionConsumer(
            @Nullable Destination destination,
            @Nullable String selector,
            @Nullable ServerSessionPool pool,
            int maxMessages)
            throws JMSException {
        use();
        return serve(destination, SubscriptionSpecs.unnamed(this, destination, false), selector, pool, maxMessages);
    }
}
