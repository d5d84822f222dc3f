package io.corduroy.ra.inbound;

import io.corduroy.ra.BrokerProperties;
import java.util.Collection;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The activation properties of other resource adapters. Each needs a public setter, because servers drop an unknown property or
 * refuse the bean. A setter keeps its value for {@link BeanSettings}, records a warning, or is empty because the property only tunes
 * the other provider.
 */
public abstract class PeerProperties extends BrokerProperties {
    private static final long serialVersionUID = 1L;

    private static final String URL = "set url on the adapter or the bean";
    private static final String TLS = "use a corduroy+ssl:// URL with its tls options";
    private static final String FULL_NAME = "put the name on the broker into destination";
    private static final String DEAD_LETTERS = "set maxDeliveries and deadLetterQueue";
    private static final String ACKNOWLEDGE = "set acknowledgeMode";
    private static final String SHARE = "set shareSubscriptions and subscriptionName";
    private static final String BACK_OFF = "set longestPauseMs to throttle a failing bean";

    private static final Pattern TLS_IN_ADDRESS = Pattern.compile("(?i)ssl-?Enabled=true|(ssl|https)://");

    private final TreeMap<String, String> kept = new TreeMap<>();
    private final TreeMap<String, String> warnings = new TreeMap<>();
    private final TreeSet<String> askingForTls = new TreeSet<>();

    PeerProperties() {}

    final Optional<String> peerValue(String name) {
        return Optional.ofNullable(kept.get(name));
    }

    final Collection<String> peerWarnings() {
        return warnings.values();
    }

    /** A property by which the other adapter would have used TLS. */
    final Optional<String> peerTlsProperty() {
        return askingForTls.stream().findFirst();
    }

    private void keep(String name, @Nullable String value) {
        if (value != null && !value.isBlank()) {
            kept.put(name, value.strip());
        }
    }

    /** The warning leaves the value out, because it may contain a password. */
    private void warn(String name, @Nullable String value, String harmless, String alternative) {
        if (value != null && !value.isBlank() && !value.strip().equalsIgnoreCase(harmless)) {
            warnings.put(name, name + " has no effect; " + alternative);
            if (alternative.equals(TLS)
                    || (alternative.equals(URL) && TLS_IN_ADDRESS.matcher(value).find())) {
                askingForTls.add(name);
            }
        }
    }

    // spotless:off

    // Several adapters

    public void setUserName(@Nullable String value) { keep("userName", value); }
    public void setClientID(@Nullable String value) { keep("clientID", value); }
    public void setUseJNDI(@Nullable String value) { keep("useJNDI", value); }
    public void setMaxMessages(@Nullable String value) {}
    public void setReconnectInterval(@Nullable String value) {}
    public void setMessagingType(@Nullable String value) {}

    // Artemis

    public void setMaxSession(@Nullable String value) { keep("maxSession", value); }
    public void setTransactionTimeout(@Nullable String value) { keep("transactionTimeout", value); }
    public void setConsumerWindowSize(@Nullable String value) { keep("consumerWindowSize", value); }
    public void setDeserializationAllowList(@Nullable String value) { keep("deserializationAllowList", value); }
    public void setDeserializationWhiteList(@Nullable String value) { keep("deserializationWhiteList", value); }
    public void setDeserializationDenyList(@Nullable String value) { keep("deserializationDenyList", value); }
    public void setDeserializationBlackList(@Nullable String value) { keep("deserializationBlackList", value); }
    public void setBlockOnAcknowledge(@Nullable String value) { keep("blockOnAcknowledge", value); }
    public void setConnectorClassName(@Nullable String value) { warn("connectorClassName", value, "", URL); }
    public void setConnectionParameters(@Nullable String value) { warn("connectionParameters", value, "", URL); }
    public void setDiscoveryAddress(@Nullable String value) { warn("discoveryAddress", value, "", URL); }
    public void setDiscoveryPort(@Nullable String value) { warn("discoveryPort", value, "", URL); }
    public void setJgroupsFile(@Nullable String value) { warn("jgroupsFile", value, "", URL); }
    public void setJgroupsChannelName(@Nullable String value) { warn("jgroupsChannelName", value, "", URL); }
    public void setQueuePrefix(@Nullable String value) { warn("queuePrefix", value, "", FULL_NAME); }
    public void setTopicPrefix(@Nullable String value) { warn("topicPrefix", value, "", FULL_NAME); }
    public void setEnable1xPrefixes(@Nullable String value) { warn("enable1xPrefixes", value, "false", FULL_NAME); }
    public void setJndiParams(@Nullable String value) { warn("jndiParams", value, "", FULL_NAME); }
    public void setProviderAdapterJNDI(@Nullable String value) { warn("providerAdapterJNDI", value, "", FULL_NAME); }
    public void setUseDLQ(@Nullable String value) { warn("useDLQ", value, "true", DEAD_LETTERS); }
    public void setDLQJNDIName(@Nullable String value) { warn("DLQJNDIName", value, "", DEAD_LETTERS); }
    public void setDLQHandler(@Nullable String value) { warn("DLQHandler", value, "", DEAD_LETTERS); }
    public void setDLQMaxResent(@Nullable String value) { warn("DLQMaxResent", value, "", DEAD_LETTERS); }
    public void setSetupAttempts(@Nullable String value) { warn("setupAttempts", value, "-1", "set reconnectAttempts"); }
    public void setConsumerMaxRate(@Nullable String value) { warn("consumerMaxRate", value, "-1", "limit the load with maxSessions"); }
    public void setPreAcknowledge(@Nullable String value) { warn("preAcknowledge", value, "false", ACKNOWLEDGE); }
    public void setSetupInterval(@Nullable String value) {}
    public void setSingleConnection(@Nullable String value) {}
    public void setUseLocalTx(@Nullable String value) {}
    public void setAllowLocalTransactions(@Nullable String value) {}
    public void setRebalanceConnections(@Nullable String value) {}
    public void setKeepAlive(@Nullable String value) {}
    public void setKeepAliveMillis(@Nullable String value) {}
    public void setMinSession(@Nullable String value) {}
    public void setHA(@Nullable String value) {}
    public void setCacheLargeMessagesClient(@Nullable String value) {}
    public void setCompressLargeMessage(@Nullable String value) {}
    public void setCompressionLevel(@Nullable String value) {}
    public void setConnectionLoadBalancingPolicyClassName(@Nullable String value) {}
    public void setDiscoveryLocalBindAddress(@Nullable String value) {}
    public void setDiscoveryRefreshTimeout(@Nullable String value) {}
    public void setDiscoveryInitialWaitTimeout(@Nullable String value) {}
    public void setDupsOKBatchSize(@Nullable String value) {}
    public void setTransactionBatchSize(@Nullable String value) {}
    public void setClientFailureCheckPeriod(@Nullable String value) {}
    public void setConnectionTTL(@Nullable String value) {}
    public void setCallTimeout(@Nullable String value) {}
    public void setCallFailoverTimeout(@Nullable String value) {}
    public void setConfirmationWindowSize(@Nullable String value) {}
    public void setFailoverOnInitialConnection(@Nullable String value) {}
    public void setProducerMaxRate(@Nullable String value) {}
    public void setProducerWindowSize(@Nullable String value) {}
    public void setMinLargeMessageSize(@Nullable String value) {}
    public void setBlockOnNonDurableSend(@Nullable String value) {}
    public void setBlockOnDurableSend(@Nullable String value) {}
    public void setAutoGroup(@Nullable String value) {}
    public void setGroupID(@Nullable String value) {}
    public void setRetryInterval(@Nullable String value) {}
    public void setRetryIntervalMultiplier(@Nullable String value) {}
    public void setMaxRetryInterval(@Nullable String value) {}
    public void setUseGlobalPools(@Nullable String value) {}
    public void setCacheDestinations(@Nullable String value) {}
    public void setScheduledThreadPoolMaxSize(@Nullable String value) {}
    public void setThreadPoolMaxSize(@Nullable String value) {}
    public void setInitialConnectAttempts(@Nullable String value) {}
    public void setInitialMessagePacketSize(@Nullable String value) {}
    public void setProtocolManagerFactoryStr(@Nullable String value) {}
    public void setEnableSharedClientID(@Nullable String value) {}

    // ActiveMQ Classic

    public void setUseJndi(@Nullable String value) { keep("useJndi", value); }
    public void setMaximumRedeliveries(@Nullable String value) { keep("maximumRedeliveries", value); }
    public void setInitialRedeliveryDelay(@Nullable String value) { keep("initialRedeliveryDelay", value); }
    public void setMaximumRedeliveryDelay(@Nullable String value) { keep("maximumRedeliveryDelay", value); }
    public void setUseExponentialBackOff(@Nullable String value) { keep("useExponentialBackOff", value); }
    public void setBackOffMultiplier(@Nullable String value) { keep("backOffMultiplier", value); }
    public void setTrustStore(@Nullable String value) { warn("trustStore", value, "", TLS); }
    public void setTrustStorePassword(@Nullable String value) { warn("trustStorePassword", value, "", TLS); }
    public void setKeyStore(@Nullable String value) { warn("keyStore", value, "", TLS); }
    public void setKeyStorePassword(@Nullable String value) { warn("keyStorePassword", value, "", TLS); }
    public void setKeyStoreKeyPassword(@Nullable String value) { warn("keyStoreKeyPassword", value, "", TLS); }
    public void setNoLocal(@Nullable String value) {}
    public void setMaxMessagesPerSessions(@Nullable String value) {}
    public void setUseRAManagedTransaction(@Nullable String value) {}
    public void setEnableBatch(@Nullable String value) {}
    public void setMaxMessagesPerBatch(@Nullable String value) {}

    // OpenMQ

    public void setEndpointPoolMaxSize(@Nullable String value) { keep("endpointPoolMaxSize", value); }
    public void setEndpointExceptionRedeliveryAttempts(@Nullable String value) { keep("endpointExceptionRedeliveryAttempts", value); }
    public void setEndpointExceptionRedeliveryInterval(@Nullable String value) { keep("endpointExceptionRedeliveryInterval", value); }
    public void setAddressList(@Nullable String value) { warn("addressList", value, "", URL); }
    public void setOptions(@Nullable String value) { warn("options", value, "", URL); }
    public void setSendUndeliverableMsgsToDMQ(@Nullable String value) { warn("sendUndeliverableMsgsToDMQ", value, "true", DEAD_LETTERS); }
    public void setCustomAcknowledgeMode(@Nullable String value) { warn("customAcknowledgeMode", value, "", ACKNOWLEDGE); }
    public void setSubscriptionScope(@Nullable String value) { warn("subscriptionScope", value, "", SHARE); }
    public void setUseSharedSubscriptionInClusteredContainer(@Nullable String value) { warn("useSharedSubscriptionInClusteredContainer", value, "false", SHARE); }
    public void setEndpointPoolSteadySize(@Nullable String value) {}
    public void setEndpointPoolResizeCount(@Nullable String value) {}
    public void setEndpointPoolResizeTimeout(@Nullable String value) {}
    public void setAddressListBehavior(@Nullable String value) {}
    public void setAddressListIterations(@Nullable String value) {}
    public void setReconnectEnabled(@Nullable String value) {}
    public void setMdbName(@Nullable String value) {}

    // IBM MQ

    public void setUsername(@Nullable String value) { keep("username", value); }
    public void setMaxPoolDepth(@Nullable String value) { keep("maxPoolDepth", value); }
    public void setSharedSubscription(@Nullable String value) { keep("sharedSubscription", value); }
    public void setHostName(@Nullable String value) { warn("hostName", value, "", URL); }
    public void setPort(@Nullable String value) { warn("port", value, "", URL); }
    public void setChannel(@Nullable String value) { warn("channel", value, "", URL); }
    public void setQueueManager(@Nullable String value) { warn("queueManager", value, "", URL); }
    public void setConnectionNameList(@Nullable String value) { warn("connectionNameList", value, "", URL); }
    public void setCcdtURL(@Nullable String value) { warn("ccdtURL", value, "", URL); }
    public void setLocalAddress(@Nullable String value) { warn("localAddress", value, "", URL); }
    public void setArbitraryProperties(@Nullable String value) { warn("arbitraryProperties", value, "", URL); }
    public void setSslCertStores(@Nullable String value) { warn("sslCertStores", value, "", TLS); }
    public void setSslCipherSuite(@Nullable String value) { warn("sslCipherSuite", value, "", TLS); }
    public void setSslFipsRequired(@Nullable String value) { warn("sslFipsRequired", value, "false", TLS); }
    public void setSslPeerName(@Nullable String value) { warn("sslPeerName", value, "", TLS); }
    public void setSslSocketFactory(@Nullable String value) { warn("sslSocketFactory", value, "", TLS); }
    public void setSecurityExit(@Nullable String value) { warn("securityExit", value, "", TLS); }
    public void setReceiveExit(@Nullable String value) { warn("receiveExit", value, "", "use an interceptor on the bean"); }
    public void setSendExit(@Nullable String value) { warn("sendExit", value, "", "use an interceptor on the bean"); }
    public void setCloneSupport(@Nullable String value) { warn("cloneSupport", value, "disabled", SHARE); }
    public void setMaxSequentialDeliveryFailures(@Nullable String value) { warn("maxSequentialDeliveryFailures", value, "-1", BACK_OFF); }
    public void setAcknowlegeMode(@Nullable String value) { warn("acknowlegeMode", value, "Auto-acknowledge", ACKNOWLEDGE); }
    public void setMessageRetention(@Nullable String value) { warn("messageRetention", value, "yes", "give unwanted messages a time to live"); }
    public void setWildcardFormat(@Nullable String value) { warn("wildcardFormat", value, "", "see the wildcards of docs/routing.md"); }
    public void setReadAheadClosePolicy(@Nullable String value) {}
    public void setReadAheadAllowed(@Nullable String value) {}
    public void setNonASFRollbackEnabled(@Nullable String value) {}
    public void setNonASFTimeout(@Nullable String value) {}
    public void setPoolTimeout(@Nullable String value) {}
    public void setMessageBatchSize(@Nullable String value) {}
    public void setStartTimeout(@Nullable String value) {}
    public void setDynamicallyBalanced(@Nullable String value) {}
    public void setApplicationName(@Nullable String value) {}
    public void setBrokerCCDurSubQueue(@Nullable String value) {}
    public void setBrokerCCSubQueue(@Nullable String value) {}
    public void setBrokerControlQueue(@Nullable String value) {}
    public void setBrokerSubQueue(@Nullable String value) {}
    public void setBrokerPubQueue(@Nullable String value) {}
    public void setBrokerQueueManager(@Nullable String value) {}
    public void setBrokerVersion(@Nullable String value) {}
    public void setCCSID(@Nullable String value) {}
    public void setReceiveCCSID(@Nullable String value) {}
    public void setReceiveConversion(@Nullable String value) {}
    public void setCleanupInterval(@Nullable String value) {}
    public void setCleanupLevel(@Nullable String value) {}
    public void setFailIfQuiesce(@Nullable String value) {}
    public void setHeaderCompression(@Nullable String value) {}
    public void setMessageCompression(@Nullable String value) {}
    public void setMessageSelection(@Nullable String value) {}
    public void setPollingInterval(@Nullable String value) {}
    public void setReceiveExitInit(@Nullable String value) {}
    public void setSecurityExitInit(@Nullable String value) {}
    public void setSendExitInit(@Nullable String value) {}
    public void setRescanInterval(@Nullable String value) {}
    public void setSparseSubscriptions(@Nullable String value) {}
    public void setSslResetCount(@Nullable String value) {}
    public void setStatusRefreshInterval(@Nullable String value) {}
    public void setSubscriptionStore(@Nullable String value) {}
    public void setTargetClientMatching(@Nullable String value) {}
    public void setTransportType(@Nullable String value) {}
    public void setProviderVersion(@Nullable String value) {}
    public void setShareConvAllowed(@Nullable String value) {}
    public void setQmid(@Nullable String value) {}

    // Liberty's messaging engine

    public void setMaxConcurrency(@Nullable String value) { keep("maxConcurrency", value); }
    public void setRemoteServerAddress(@Nullable String value) { warn("remoteServerAddress", value, "", URL); }
    public void setShareDurableSubscription(@Nullable String value) { warn("shareDurableSubscription", value, "NeverShared", SHARE); }
    public void setAutoStopSequentialMessageFailure(@Nullable String value) { warn("autoStopSequentialMessageFailure", value, "0", BACK_OFF); }
    public void setBusName(@Nullable String value) {}
    public void setDurableSubscriptionHome(@Nullable String value) {}
    public void setMaxBatchSize(@Nullable String value) {}
    public void setReadAhead(@Nullable String value) {}
    public void setTargetTransportChain(@Nullable String value) {}
    public void setTopicSpace(@Nullable String value) {}

    // spotless:on
}
