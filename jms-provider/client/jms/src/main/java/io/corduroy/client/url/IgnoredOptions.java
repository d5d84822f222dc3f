package io.corduroy.client.url;

import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/** Foreign options that only tune the other client's threads, buffers and sockets. */
final class IgnoredOptions {
    private static final String CLASSIC_TRANSPORT = """
            randomize priorityBackup priorityURIs backup backupPoolSize trackMessages trackTransactionProducers
            maxCacheSize updateURIsSupported rebalanceUpdateURIs reconnectSupported reconnectDelay
            warnAfterReconnectAttempts keepAlive useKeepAlive useInactivityMonitor soTimeout soWriteTimeout soLinger
            socketBufferSize ioBufferSize closeAsync useLocalHost diffServ typeOfService trace logWriterName startLogging
            marshal async waitForStart broker.useJmx broker.useShutdownHook broker.schedulerSupport
            broker.advisorySupport broker.enableStatistics
            """;
    private static final String CLASSIC_FACTORY = """
            jms.useAsyncSend jms.alwaysSessionAsync jms.dispatchAsync jms.watchTopicAdvisories
            jms.optimizeAcknowledge jms.optimizeAcknowledgeTimeOut jms.optimizedAckScheduledAckInterval
            jms.optimizedMessageDispatch jms.copyMessageOnSend jms.nestedMapAndListEnabled jms.sendAcksAsync
            jms.disableTimeStampsByDefault jms.messagePrioritySupported jms.objectMessageSerializationDefered
            jms.clientIDPrefix jms.connectionIDPrefix jms.statsEnabled jms.warnAboutUnstartedConnectionTimeout
            jms.auditDepth jms.auditMaximumProducerNumber jms.checkForDuplicates jms.useDedicatedTaskRunner
            jms.maxThreadPoolSize jms.consumerFailoverRedeliveryWaitPeriod jms.transactedIndividualAck
            jms.rmIdFromConnectionId jms.connectResponseTimeout jms.prefetchPolicy.topicPrefetch
            jms.prefetchPolicy.durableTopicPrefetch jms.prefetchPolicy.optimizeDurableTopicPrefetch
            jms.prefetchPolicy.queueBrowserPrefetch jms.redeliveryPolicy.useCollisionAvoidance
            jms.redeliveryPolicy.collisionAvoidancePercent jms.redeliveryPolicy.preDispatchCheck
            jms.redeliveryPolicy.queueBrowserIgnored
            """;
    private static final String ARTEMIS = """
            name ha failoverAttempts failoverOnInitialConnection connectionTTL clientFailureCheckPeriod
            confirmationWindowSize useTopologyForLoadBalancing
            connectionLoadBalancingPolicyClassName cacheDestinations cacheLargeMessagesClient useGlobalPools
            scheduledThreadPoolMaxSize threadPoolMaxSize dupsOKBatchSize transactionBatchSize ackBatchSize
            initialMessagePacketSize compressionLevel ignoreJTA tcpNoDelay tcpSendBufferSize tcpReceiveBufferSize useNio
            useEpoll useKQueue useGlobalWorkerPool useNioGlobalWorkerPool remotingThreads nioRemotingThreads batchDelay
            writeBufferHighWaterMark writeBufferLowWaterMark handshake-timeout sslProvider forceSSLParameters
            failoverOnServerShutdown
            """;

    private static final Set<String> KEYS = Set.of((CLASSIC_TRANSPORT + CLASSIC_FACTORY + ARTEMIS)
            .strip()
            .toLowerCase(Locale.ROOT)
            .split("\\s+", -1));
    private static final Pattern GROUPS = Pattern.compile("(?:nested|wireformat|transport|socket)\\.[\\w.]+");

    private IgnoredOptions() {}

    static boolean contains(String key) {
        return KEYS.contains(key) || GROUPS.matcher(key).matches();
    }
}
