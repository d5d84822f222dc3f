package io.corduroy.client.session;

import io.corduroy.client.CorduroyDestination;
import io.corduroy.client.config.ClientOptions;
import io.corduroy.client.engine.Nothing;
import io.corduroy.client.engine.routing.NameText;
import io.corduroy.client.link.CloseDeadline;
import io.corduroy.client.link.CloseLatch;
import io.corduroy.client.link.ConnectionCore;
import io.corduroy.client.message.CorduroyBytesMessage;
import io.corduroy.client.message.CorduroyMapMessage;
import io.corduroy.client.message.CorduroyMessage;
import io.corduroy.client.message.CorduroyObjectMessage;
import io.corduroy.client.message.CorduroyStreamMessage;
import io.corduroy.client.message.CorduroyTextMessage;
import io.corduroy.client.message.ObjectAllowList;
import io.corduroy.client.naming.DestinationNames;
import io.corduroy.client.spi.MessagingDomain;
import io.corduroy.client.transaction.TransactionFence;
import io.corduroy.client.transaction.TransactionName;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.SubscriptionAddress;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.destination.SubscriptionSpec.Kind;
import io.corduroy.protocol.frame.ClientFrame.OpenConsumer.Mode;
import io.corduroy.protocol.value.LaneRange;
import jakarta.jms.BytesMessage;
import jakarta.jms.Destination;
import jakarta.jms.IllegalStateException;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.JMSException;
import jakarta.jms.MapMessage;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageListener;
import jakarta.jms.MessageProducer;
import jakarta.jms.ObjectMessage;
import jakarta.jms.Queue;
import jakarta.jms.QueueBrowser;
import jakarta.jms.QueueReceiver;
import jakarta.jms.QueueSender;
import jakarta.jms.Session;
import jakarta.jms.StreamMessage;
import jakarta.jms.TemporaryQueue;
import jakarta.jms.TemporaryTopic;
import jakarta.jms.TextMessage;
import jakarta.jms.Topic;
import jakarta.jms.TopicPublisher;
import jakarta.jms.TopicSubscriber;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** A session: a single-threaded context for sending and receiving (Jakarta Messaging 3.1, 6.2). */
public class CorduroySession extends SessionOverloads {

    final CorduroyConnection connection;
    private final ConnectionCore core;
    private final ClientOptions options;
    private final MessagingDomain domain;
    private final int id;
    private final int mode;
    final SessionDeliveries deliveries;
    final SessionSends sends;
    private final SessionConsumers consumers;
    private final SessionTransactions transactions;
    final SessionMessages messages;
    private final AtomicBoolean closed = new AtomicBoolean();
    private final CloseLatch ending = new CloseLatch();

    @SuppressWarnings("this-escape") // its parts only keep the reference
    public CorduroySession(
            CorduroyConnection connection,
            ConnectionCore core,
            ClientOptions options,
            ObjectAllowList allowList,
            MessagingDomain domain,
            int id,
            int mode) {
        this.connection = connection;
        this.core = core;
        this.options = options;
        this.domain = domain;
        this.id = id;
        this.mode = mode;
        TransactionName transactionName =
                new TransactionName(mode == Session.SESSION_TRANSACTED ? connection.clientName() + "-" + id : "");
        this.deliveries =
                new SessionDeliveries(core, this, mode, options, "corduroy-session-" + connection.name() + "-" + id);
        this.sends = new SessionSends(core, this, id, mode == Session.SESSION_TRANSACTED, options);
        this.transactions = new SessionTransactions(core, id, sends, deliveries, transactionName);
        this.consumers = new SessionConsumers(this, connection, core, deliveries, options, id);
        this.messages = new SessionMessages(this, options, allowList, transactionName, mode);
        core.runOrPost(engine -> engine.openSession(id));
    }

    // For its parts

    public int id() {
        return id;
    }

    /** The mode outside managed transactions. */
    public int mode() {
        return mode;
    }

    public ServerSessionMessages loaded() {
        return deliveries.loaded;
    }

    /** Applies the connection's options to a new message. */
    public <M extends CorduroyMessage> M configured(M message) {
        message.setStrictPropertyNames(options.strictPropertyNames());
        return message;
    }

    CloseDeadline newCloseDeadline() {
        return new CloseDeadline(options.closeTimeoutMs(), core.status());
    }

    /** Whether opening a destination may create it; a temporary one only if this connection owns it. */
    boolean creates(DestinationName name) {
        return !name.kind().isTemporary() || connection.temporaries.has(name);
    }

    /** Finds a destination, or fails. */
    void find(CorduroyDestination destination) throws JMSException {
        DestinationName name = destination.destinationName();
        core.<Integer>askInterruptibly((engine, completion) -> engine.openDestination(name, creates(name), completion));
    }

    void awaitCompletions() {
        if (!sends.areLeftToCommit()) {
            sends.awaitConfirmations(newCloseDeadline());
        }
        deliveries.listening.awaitCallbacks();
    }

    /** After the connection has ended: waits for the completion listeners of the sends that this has failed (7.3.4). */
    void awaitFailedSends(CloseDeadline deadline) {
        if (sends.awaitFailures(deadline)) {
            deliveries.listening.awaitEnd(deadline);
        }
    }

    boolean hasConsumerOn(DestinationName name) {
        return deliveries.consumers().stream()
                .anyMatch(consumer -> consumer.destination().destinationName().equals(name));
    }

    /** Throws if the session is closed or its connection has failed. */
    public void requireOpen() throws IllegalStateException {
        requireNotClosed();
        core.status().requireAlive();
    }

    /** A listener that is running while its session closes keeps full access until it returns (6.1.8). */
    public void requireNotClosed() throws IllegalStateException {
        if (closed.get() && !deliveries.listening.isInListener()) {
            throw new IllegalStateException("the session is closed");
        }
    }

    void requireNotInCompletion(String what) throws IllegalStateException {
        if (deliveries.listening.isInCallback()) {
            throw new IllegalStateException("a completion listener cannot " + what + " of its own session (7.3)");
        }
    }

    public boolean isOf(CorduroyConnection other) {
        return connection == other;
    }

    boolean isInListener() {
        return deliveries.listening.isInListener();
    }

    boolean isInCallback() {
        return deliveries.listening.isInCallback();
    }

    // Life cycle

    public boolean isClosed() {
        return closed.get();
    }

    void start() {
        deliveries.gate.start();
    }

    @Override
    public void close() throws JMSException {
        if (deliveries.listening
                .isInListener()) { // also when another thread is closing it: that one waits for this listener
            throw new IllegalStateException("a message listener cannot close its own session (6.2.15)");
        }
        requireNotInCompletion("close");
        closeNow(newCloseDeadline());
    }

    /** Returns when the session is closed, by this or another thread. */
    void closeNow(CloseDeadline deadline) throws JMSException {
        if (!closed.compareAndSet(false, true)) {
            deliveries.stop(deadline); // this deadline may have to unblock the listener that the other thread awaits
            ending.awaitQuietly();
            return;
        }
        try {
            closeFirst(deadline);
        } finally {
            connection.onSessionClosed(this);
            ending.complete();
        }
    }

    /** Blocked sends get half of the time to close, so that the broker can still store them in the other half. */
    void limitBlocking(CloseDeadline deadline) {
        sends.limitBlocking(1 + deadline.remainingForSendsMs() / 2);
    }

    private void closeFirst(CloseDeadline deadline) throws JMSException {
        limitBlocking(deadline);
        deliveries.stop(deadline);
        boolean reachable = connection.isReachable();
        boolean waitedEnough = !reachable || sends.close(deadline);
        List<CorduroyConsumer> closing = deliveries.consumers();
        closing.forEach(CorduroyConsumer::closeWithSession);
        deliveries.awaitReceives(deadline.remainingMs());
        deliveries.close(deadline);
        leaveBranchIfAny();
        loaded().close();
        if (reachable) {
            leave(closing, deadline);
        }
        if (!waitedEnough) {
            throw sends.unconfirmedAtClose();
        }
    }

    /** Ends the association with an XA branch, which keeps the messages received in it. */
    public void leaveBranchIfAny() {}

    /** Closes the session at the broker. */
    public void leave(List<CorduroyConsumer> closing, CloseDeadline deadline) throws JMSException {
        try {
            core.askToClose(deadline, (engine, completion) -> engine.closeSession(id, completion));
        } finally {
            closing.forEach(CorduroyConsumer::unregister);
        }
    }

    // Work in branches of global transactions (X/Open XA)

    public SessionTransactions transactions() {
        return transactions;
    }

    public TransactionFence fence() {
        return deliveries.fence;
    }

    /** Releases the messages received in a branch that is rolled back before it was prepared. */
    public void redeliver(Map<Integer, List<LaneRange>> seen) throws JMSException {
        deliveries.seen.release(seen);
    }

    public ConnectionCore core() {
        return core;
    }

    // Acknowledging and transactions

    /** Acknowledges all that the session has consumed, if its mode leaves that to the application. */
    public void acknowledge() throws JMSException {
        requireOpen();
        if (SessionModes.acknowledgesAsAWhole(mode)) {
            deliveries.seen.acknowledgeAll();
        }
    }

    @Override
    public boolean getTransacted() throws JMSException {
        requireOpen();
        return mode == Session.SESSION_TRANSACTED;
    }

    @Override
    public int getAcknowledgeMode() throws JMSException {
        requireOpen();
        return mode;
    }

    @Override
    public void commit() throws JMSException {
        requireTransacted("commit");
        sends.commits.awaitPrevious();
        transactions.finishCompletions();
        transactions.commit(deliveries.seen.takeAll());
    }

    @Override
    public void rollback() throws JMSException {
        requireTransacted("roll back");
        sends.commits.awaitPreviousQuietly();
        transactions.finishCompletions();
        transactions.rollback(deliveries.seen.takeAll());
    }

    private void requireTransacted(String what) throws JMSException {
        requireOpen();
        requireNotInCompletion(what);
        if (mode != Session.SESSION_TRANSACTED) {
            throw new IllegalStateException("the session is not transacted: there is nothing to " + what);
        }
    }

    @Override
    public void recover() throws JMSException {
        requireOpen();
        if (mode == Session.SESSION_TRANSACTED) {
            throw new IllegalStateException("a transacted session cannot recover; roll it back");
        }
        deliveries.seen.releaseAll();
    }

    // For application servers (11.2)

    @Override
    public @Nullable MessageListener getMessageListener() throws JMSException {
        requireOpen();
        return loaded().listener();
    }

    @Override
    public void setMessageListener(@Nullable MessageListener listener) throws JMSException {
        requireOpen();
        if (listener != null && !deliveries.consumers().isEmpty()) {
            throw new IllegalStateException("a session with consumers cannot have a message listener of its own, which"
                    + " is for application servers; set it on the consumers");
        }
        loaded().setListener(listener);
    }

    @Override
    public void run() {
        loaded().run();
    }

    // Messages

    private <M extends CorduroyMessage> M created(M message) throws IllegalStateException {
        requireOpen();
        return configured(message);
    }

    @Override
    public BytesMessage createBytesMessage() throws JMSException {
        return created(new CorduroyBytesMessage());
    }

    @Override
    public MapMessage createMapMessage() throws JMSException {
        return created(new CorduroyMapMessage());
    }

    @Override
    public Message createMessage() throws JMSException {
        return created(new CorduroyMessage());
    }

    @Override
    public ObjectMessage createObjectMessage() throws JMSException {
        return created(new CorduroyObjectMessage(messages.allowList));
    }

    @Override
    public StreamMessage createStreamMessage() throws JMSException {
        return created(new CorduroyStreamMessage());
    }

    @Override
    public TextMessage createTextMessage(@Nullable String text) throws JMSException {
        return created(new CorduroyTextMessage(text));
    }

    // Destinations

    @Override
    public Queue createQueue(String name) throws JMSException {
        requireOpen();
        domain.require(MessagingDomain.QUEUES, "create queues");
        DestinationNames.requireName(name, "queue");
        return (Queue) CorduroyDestination.of(NameText.queue(name));
    }

    @Override
    public Topic createTopic(String name) throws JMSException {
        requireOpen();
        domain.require(MessagingDomain.TOPICS, "create topics");
        DestinationNames.requireName(name, "topic");
        return (Topic) CorduroyDestination.of(NameText.topic(name));
    }

    @Override
    public TemporaryQueue createTemporaryQueue() throws JMSException {
        requireOpen();
        domain.require(MessagingDomain.QUEUES, "create temporary queues");
        return (TemporaryQueue) connection.createTemporary(DestinationName.Kind.TEMPORARY_QUEUE);
    }

    @Override
    public TemporaryTopic createTemporaryTopic() throws JMSException {
        requireOpen();
        domain.require(MessagingDomain.TOPICS, "create temporary topics");
        return (TemporaryTopic) connection.createTemporary(DestinationName.Kind.TEMPORARY_TOPIC);
    }

    // Producers

    @Override
    public MessageProducer createProducer(@Nullable Destination destination) throws JMSException {
        requireOpen();
        if (destination == null) {
            return new CorduroyProducer(this, sends, null);
        }
        CorduroyDestination ours = CorduroyDestination.ofOurs(destination);
        for (CorduroyDestination target : connection.names().targetsOf(ours)) {
            find(target);
        }
        return new CorduroyProducer(this, sends, ours);
    }

    @Override
    public QueueSender createSender(@Nullable Queue queue) throws JMSException {
        domain.require(MessagingDomain.QUEUES, "create senders");
        return (QueueSender) createProducer(queue);
    }

    @Override
    public TopicPublisher createPublisher(@Nullable Topic topic) throws JMSException {
        domain.require(MessagingDomain.TOPICS, "create publishers");
        return (TopicPublisher) createProducer(topic);
    }

    // Consumers

    @Override
    public MessageConsumer createConsumer(@Nullable Destination destination, @Nullable String selector, boolean noLocal)
            throws JMSException {
        return consumers.open(destination, SubscriptionSpecs.unnamed(connection, destination, noLocal), selector);
    }

    private SubscriptionSpec named(Kind kind, @Nullable Topic topic, @Nullable String name, boolean noLocal)
            throws JMSException {
        requireOpen();
        domain.require(MessagingDomain.TOPICS, "create subscriptions");
        return SubscriptionSpecs.named(connection, kind, topic, name, noLocal);
    }

    @Override
    public MessageConsumer createSharedConsumer(@Nullable Topic topic, @Nullable String name, @Nullable String selector)
            throws JMSException {
        return consumers.open(topic, named(Kind.SHARED, topic, name, false), selector);
    }

    @Override
    public TopicSubscriber createDurableSubscriber(
            @Nullable Topic topic, @Nullable String name, @Nullable String selector, boolean noLocal)
            throws JMSException {
        return consumers.open(topic, named(Kind.UNSHARED_DURABLE, topic, name, noLocal), selector);
    }

    @Override
    public MessageConsumer createSharedDurableConsumer(
            @Nullable Topic topic, @Nullable String name, @Nullable String selector) throws JMSException {
        return consumers.open(topic, named(Kind.SHARED_DURABLE, topic, name, false), selector);
    }

    @Override
    public void unsubscribe(@Nullable String name) throws JMSException {
        requireOpen();
        domain.require(MessagingDomain.TOPICS, "unsubscribe");
        if (name == null) {
            throw new InvalidDestinationException("no subscription name given (null)");
        }
        String clientId = connection.clientIdOrEmpty();
        SubscriptionSpec named =
                new SubscriptionSpec(Kind.SHARED_DURABLE, clientId, SubscriptionSpecs.storedName(name), false);
        core.<Nothing>ask((engine, completion) -> engine.unsubscribe(named, completion));
    }

    @Override
    public QueueReceiver createReceiver(@Nullable Queue queue, @Nullable String selector) throws JMSException {
        domain.require(MessagingDomain.QUEUES, "create receivers");
        return consumers.open(queue, SubscriptionSpec.OF_QUEUE, selector);
    }

    @Override
    public TopicSubscriber createSubscriber(@Nullable Topic topic, @Nullable String selector, boolean noLocal)
            throws JMSException {
        domain.require(MessagingDomain.TOPICS, "create subscribers");
        return consumers.open(topic, SubscriptionSpecs.unnamed(connection, topic, noLocal), selector);
    }

    @Override
    public QueueBrowser createBrowser(@Nullable Queue queue, @Nullable String selector) throws JMSException {
        requireOpen();
        domain.require(MessagingDomain.QUEUES, "create browsers");
        return browse(CorduroyDestination.ofOurs(queue), selector, Mode.BROWSE);
    }

    /** Creates a browser of the waiting or of all retained messages. */
    CorduroyBrowser browse(CorduroyDestination of, @Nullable String selector, Mode mode) throws JMSException {
        requireOpen();
        return consumers.browse(of, selector, mode);
    }

    CorduroyBrowser browse(SubscriptionAddress subscription, String selector) throws JMSException {
        requireOpen();
        return consumers.browse(subscription, selector);
    }
}
