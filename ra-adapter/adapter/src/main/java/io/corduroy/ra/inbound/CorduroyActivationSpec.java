package io.corduroy.ra.inbound;

import io.corduroy.ra.BrokerAccess;
import io.corduroy.ra.CorduroyResourceAdapter;
import io.corduroy.ra.EndpointSpec;
import jakarta.jms.MessageListener;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.Activation;
import jakarta.resource.spi.ActivationSpec;
import jakarta.resource.spi.InvalidPropertyException;
import jakarta.resource.spi.ResourceAdapter;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;
import jakarta.resource.spi.work.WorkManager;
import java.beans.IntrospectionException;
import java.beans.PropertyDescriptor;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The activation properties of a message-driven bean: those of Jakarta Messaging 3.1, section 13.1, in the
 * specification's spelling, Corduroy's own, and those of other adapters. {@link #validate} reports every invalid one.
 */
@Activation(messageListeners = MessageListener.class)
public final class CorduroyActivationSpec extends PeerProperties implements ActivationSpec, EndpointSpec {
    private static final long serialVersionUID = 1L;

    private transient @Nullable CorduroyResourceAdapter adapter;

    private @Nullable String destinationLookup;
    private @Nullable String destination;
    private @Nullable String destinationType;
    private @Nullable String connectionFactoryLookup;
    private @Nullable String messageSelector;
    private String acknowledgeMode = "Auto-acknowledge";
    private String subscriptionDurability = "NonDurable";
    private @Nullable String subscriptionName;
    private Boolean shareSubscriptions = false;
    private @Nullable String clientId;

    private @Nullable Integer prefetch;
    private @Nullable Integer maxDeliveries;
    private @Nullable Long redeliveryDelayMs;
    private @Nullable Double redeliveryBackoff;
    private @Nullable Long redeliveryMaxDelayMs;
    private @Nullable Boolean redeliveryBlocking;
    private @Nullable String deadLetterQueue;
    private Boolean markRedelivered = true;
    private @Nullable Integer maxSessions;
    private Integer sessionIdleMs = 60_000;
    private Integer longestPauseMs = 0;
    private Integer reconnectIntervalMs = 2_000;
    private Integer reconnectAttempts = -1;
    private Integer stopTimeoutMs = 30_000;

    /** Called by the application server. */
    public CorduroyActivationSpec() {}

    // Validation

    @Override
    public void validate() throws InvalidPropertyException {
        requireValid(new BeanSettings(this, null));
    }

    @Override
    public void validate(MessageEndpointFactory endpoints) throws InvalidPropertyException {
        requireValid(new BeanSettings(this, endpoints));
    }

    private static void requireValid(BeanSettings settings) throws InvalidPropertyException {
        if (!settings.problems.isEmpty()) {
            throw invalid(settings.problems);
        }
    }

    private static InvalidPropertyException invalid(Map<String, String> problems) {
        StringBuilder text = new StringBuilder("invalid activation configuration:");
        problems.forEach((name, problem) ->
                text.append(' ').append(name).append(": ").append(problem).append(';'));
        InvalidPropertyException failure = new InvalidPropertyException(text.substring(0, text.length() - 1));
        failure.setInvalidPropertyDescriptors(problems.keySet().stream()
                .map(CorduroyActivationSpec::descriptor)
                .toArray(PropertyDescriptor[]::new));
        return failure;
    }

    private static PropertyDescriptor descriptor(String name) {
        try {
            return new PropertyDescriptor(name, CorduroyActivationSpec.class);
        } catch (IntrospectionException e) {
            throw new IllegalStateException("no property " + name, e);
        }
    }

    // For the adapter

    /** The connection properties set on this spec. */
    @Override
    public BrokerAccess access() {
        // Open Liberty passes the user of an authData as userName, and the adapter's as user.
        String user = peerValue("userName").or(() -> peerValue("username")).orElse(getUser());
        return new BrokerAccess(getUrl(), user, getPassword(), BeanSettings.unlessBlank(clientId));
    }

    @Override
    public Endpoint createEndpoint(BrokerAccess defaults, MessageEndpointFactory endpoints, WorkManager threads) {
        return new EndpointActivation(this, defaults, endpoints, threads);
    }

    /** The properties that are set and are also URL options of the same name. */
    Map<String, String> options() {
        Map<String, @Nullable Object> all = new TreeMap<>();
        all.put("prefetch", prefetch);
        all.put("maxDeliveries", maxDeliveries);
        all.put("redeliveryDelayMs", redeliveryDelayMs);
        all.put("redeliveryBackoff", redeliveryBackoff);
        all.put("redeliveryMaxDelayMs", redeliveryMaxDelayMs);
        all.put("redeliveryBlocking", redeliveryBlocking);
        all.put("deadLetterQueue", deadLetterQueue);
        Map<String, String> reported = new TreeMap<>();
        all.forEach((name, value) -> {
            if (value != null) {
                reported.put(name, value.toString());
            }
        });
        return reported;
    }

    @Override
    public @Nullable ResourceAdapter getResourceAdapter() {
        return adapter;
    }

    @Override
    public void setResourceAdapter(ResourceAdapter newAdapter) throws ResourceException {
        if (!(newAdapter instanceof CorduroyResourceAdapter ours)) {
            throw new InvalidPropertyException("expected Corduroy's resource adapter, but got " + newAdapter);
        }
        adapter = ours;
    }

    @Override
    public String toString() {
        String what = destination == null ? destinationLookup : destination;
        return String.format(
                Locale.ROOT, "%s%s", what, subscriptionName == null ? "" : ", subscription " + subscriptionName);
    }

    // Properties

    /** The JNDI name of the queue or topic. */
    public @Nullable String getDestinationLookup() {
        return destinationLookup;
    }

    /** Sets {@link #getDestinationLookup}. */
    public void setDestinationLookup(@Nullable String newDestinationLookup) {
        destinationLookup = newDestinationLookup;
    }

    /** The name of the queue or topic on the broker, or its JNDI name. */
    public @Nullable String getDestination() {
        return destination;
    }

    /** Sets {@link #getDestination}. */
    public void setDestination(@Nullable String newDestination) {
        destination = newDestination;
    }

    /** {@code jakarta.jms.Queue} or {@code jakarta.jms.Topic}. */
    public @Nullable String getDestinationType() {
        return destinationType;
    }

    /** Sets {@link #getDestinationType}. */
    public void setDestinationType(@Nullable String newDestinationType) {
        destinationType = newDestinationType;
    }

    /** The JNDI name of a connection factory of this provider, whose settings are taken. */
    public @Nullable String getConnectionFactoryLookup() {
        return connectionFactoryLookup;
    }

    /** Sets {@link #getConnectionFactoryLookup}. */
    public void setConnectionFactoryLookup(@Nullable String newConnectionFactoryLookup) {
        connectionFactoryLookup = newConnectionFactoryLookup;
    }

    /** The message selector, or null. */
    public @Nullable String getMessageSelector() {
        return messageSelector;
    }

    /** Sets {@link #getMessageSelector}. */
    public void setMessageSelector(@Nullable String newMessageSelector) {
        messageSelector = newMessageSelector;
    }

    /** {@code Auto-acknowledge} or {@code Dups-ok-acknowledge}, for beans without container-managed transactions. */
    public String getAcknowledgeMode() {
        return acknowledgeMode;
    }

    /** Sets {@link #getAcknowledgeMode}. */
    public void setAcknowledgeMode(String newAcknowledgeMode) {
        acknowledgeMode = newAcknowledgeMode;
    }

    /** {@code Durable} or {@code NonDurable}, of a topic. */
    public String getSubscriptionDurability() {
        return subscriptionDurability;
    }

    /** Sets {@link #getSubscriptionDurability}. */
    public void setSubscriptionDurability(String newSubscriptionDurability) {
        subscriptionDurability = newSubscriptionDurability;
    }

    /** The name of a durable or shared subscription. */
    public @Nullable String getSubscriptionName() {
        return subscriptionName;
    }

    /** Sets {@link #getSubscriptionName}. */
    public void setSubscriptionName(@Nullable String newSubscriptionName) {
        subscriptionName = newSubscriptionName;
    }

    /** Whether several servers share the subscription, so that each message goes to one of them. */
    public Boolean getShareSubscriptions() {
        return shareSubscriptions;
    }

    /** Sets {@link #getShareSubscriptions}. */
    public void setShareSubscriptions(Boolean newShareSubscriptions) {
        shareSubscriptions = newShareSubscriptions;
    }

    /** The JMS client identifier. */
    public @Nullable String getClientId() {
        return clientId;
    }

    /** Sets {@link #getClientId}. */
    public void setClientId(@Nullable String newClientId) {
        clientId = newClientId;
    }

    /** How many messages are prefetched for the bean, 0 or more; null uses the URL's option. */
    public @Nullable Integer getPrefetch() {
        return prefetch;
    }

    /** Sets {@link #getPrefetch}. */
    public void setPrefetch(@Nullable Integer newPrefetch) {
        prefetch = newPrefetch;
    }

    /** The number of deliveries after which a message is dead-lettered, −1: never; null uses the destination's setting. */
    public @Nullable Integer getMaxDeliveries() {
        return maxDeliveries;
    }

    /** Sets {@link #getMaxDeliveries}. */
    public void setMaxDeliveries(@Nullable Integer newMaxDeliveries) {
        maxDeliveries = newMaxDeliveries;
    }

    /** The delay before the first redelivery, in milliseconds; null uses the destination's setting. */
    public @Nullable Long getRedeliveryDelayMs() {
        return redeliveryDelayMs;
    }

    /** Sets {@link #getRedeliveryDelayMs}. */
    public void setRedeliveryDelayMs(@Nullable Long newRedeliveryDelayMs) {
        redeliveryDelayMs = newRedeliveryDelayMs;
    }

    /** The factor by which the delay grows with each redelivery, 1 or more; null uses the destination's setting. */
    public @Nullable Double getRedeliveryBackoff() {
        return redeliveryBackoff;
    }

    /** Sets {@link #getRedeliveryBackoff}. */
    public void setRedeliveryBackoff(@Nullable Double newRedeliveryBackoff) {
        redeliveryBackoff = newRedeliveryBackoff;
    }

    /** The maximum redelivery delay, in milliseconds; null uses the destination's setting. */
    public @Nullable Long getRedeliveryMaxDelayMs() {
        return redeliveryMaxDelayMs;
    }

    /** Sets {@link #getRedeliveryMaxDelayMs}. */
    public void setRedeliveryMaxDelayMs(@Nullable Long newRedeliveryMaxDelayMs) {
        redeliveryMaxDelayMs = newRedeliveryMaxDelayMs;
    }

    /** Whether the bean gets no later message during a redelivery delay; null uses the destination's setting. */
    public @Nullable Boolean getRedeliveryBlocking() {
        return redeliveryBlocking;
    }

    /** Sets {@link #getRedeliveryBlocking}. */
    public void setRedeliveryBlocking(@Nullable Boolean newRedeliveryBlocking) {
        redeliveryBlocking = newRedeliveryBlocking;
    }

    /** The name of the queue that dead letters of the bean go to; null uses the destination's setting. */
    public @Nullable String getDeadLetterQueue() {
        return deadLetterQueue;
    }

    /** Sets {@link #getDeadLetterQueue}. */
    public void setDeadLetterQueue(@Nullable String newDeadLetterQueue) {
        deadLetterQueue = newDeadLetterQueue;
    }

    /**
     * The maximum number of concurrent deliveries, 1 or more; 10 unless it is set. Inside Open Liberty it is null then, because that
     * server would set the default as if the application had, and so overrule another adapter's property.
     */
    public @Nullable Integer getMaxSessions() {
        return maxSessions != null || System.getProperty("wlp.install.dir") != null
                ? maxSessions
                : Integer.valueOf(BeanSettings.DEFAULT_SESSIONS);
    }

    /** Null unless it is set. */
    @Nullable
    Integer ownMaxSessions() {
        return maxSessions;
    }

    /** Sets {@link #getMaxSessions}. */
    public void setMaxSessions(@Nullable Integer newMaxSessions) {
        maxSessions = newMaxSessions;
    }

    /** How long an idle session is kept, in milliseconds, 1 or more; it may be up to twice as long. */
    public Integer getSessionIdleMs() {
        return sessionIdleMs;
    }

    /** Sets {@link #getSessionIdleMs}. */
    public void setSessionIdleMs(Integer newSessionIdleMs) {
        sessionIdleMs = newSessionIdleMs;
    }

    /**
     * The maximum back-off in milliseconds while every delivery fails, as when a database is down. The default, 0, disables it,
     * because good messages would also wait behind several bad ones.
     */
    public Integer getLongestPauseMs() {
        return longestPauseMs;
    }

    /** Sets {@link #getLongestPauseMs}. */
    public void setLongestPauseMs(Integer newLongestPauseMs) {
        longestPauseMs = newLongestPauseMs;
    }

    /** The pause between reconnect attempts, in milliseconds. */
    public Integer getReconnectIntervalMs() {
        return reconnectIntervalMs;
    }

    /** Sets {@link #getReconnectIntervalMs}. */
    public void setReconnectIntervalMs(Integer newReconnectIntervalMs) {
        reconnectIntervalMs = newReconnectIntervalMs;
    }

    /**
     * Whether the bean sees {@code JMSRedelivered}; true by default. False is for a bean that discards such messages,
     * because a broker crash also marks some that it never got. {@code JMSXDeliveryCount} does not change.
     */
    public Boolean getMarkRedelivered() {
        return markRedelivered;
    }

    /** Sets {@link #getMarkRedelivered}. */
    public void setMarkRedelivered(Boolean newMarkRedelivered) {
        markRedelivered = newMarkRedelivered;
    }

    /** The number of reconnect attempts; −1 is unlimited. */
    public Integer getReconnectAttempts() {
        return reconnectAttempts;
    }

    /** Sets {@link #getReconnectAttempts}. */
    public void setReconnectAttempts(Integer newReconnectAttempts) {
        reconnectAttempts = newReconnectAttempts;
    }

    /** How long deactivation waits for deliveries in progress, in milliseconds. */
    public Integer getStopTimeoutMs() {
        return stopTimeoutMs;
    }

    /** Sets {@link #getStopTimeoutMs}. */
    public void setStopTimeoutMs(Integer newStopTimeoutMs) {
        stopTimeoutMs = newStopTimeoutMs;
    }
}
