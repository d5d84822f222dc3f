package io.corduroy.client;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The usual setters of the connection factories of ActiveMQ Classic, Artemis and Qpid JMS, so that code and bean definitions for
 * them work with {@link CorduroyConnectionFactory}.
 *
 * <p>Each is translated like that product's URL option, and throws {@link IllegalArgumentException} for an unsupported value. It
 * overrides the URL, and is overridden by Corduroy's own setter for the same option.
 */
public abstract class CorduroyMigrationSetters {
    /** Not for applications. Deserializing a factory needs it. */
    protected CorduroyMigrationSetters() {}

    /** Null removes the option. */
    abstract void setForeignOption(String name, @Nullable Object value);

    // ActiveMQ Classic

    /** Sets the option {@code deserialization}. */
    public void setTrustedPackages(List<String> packages) {
        setForeignOption("jms.trustedPackages", String.join(",", packages));
    }

    /** Sets the option {@code deserialization}. */
    public void setTrustAllPackages(boolean value) {
        setForeignOption("jms.trustAllPackages", value);
    }

    /** Sets the option {@code sendSync}. */
    public void setAlwaysSyncSend(boolean value) {
        setForeignOption("jms.alwaysSyncSend", value);
    }

    /** Sets the option {@code compression}. */
    public void setUseCompression(boolean value) {
        setForeignOption("jms.useCompression", value);
    }

    /** Sets the option {@code exclusive}. */
    public void setExclusiveConsumer(boolean value) {
        setForeignOption("jms.exclusiveConsumer", value);
    }

    /** Sets the option {@code redeliveryBlocking}. */
    public void setNonBlockingRedelivery(boolean value) {
        setForeignOption("jms.nonBlockingRedelivery", value);
    }

    /** Sets the option {@code sendTimeoutMs}. */
    public void setSendTimeout(long value) {
        setForeignOption("jms.sendTimeout", value);
    }

    /** Sets the option {@code closeTimeoutMs}. */
    public void setCloseTimeout(long value) {
        setForeignOption("jms.closeTimeout", value);
    }

    /** Sets the option {@code tls.trustStore}. */
    public void setTrustStore(@Nullable String value) {
        setForeignOption("jms.trustStore", value);
    }

    /** Sets the option {@code tls.trustStorePassword}. */
    public void setTrustStorePassword(@Nullable String value) {
        setForeignOption("jms.trustStorePassword", value);
    }

    /** Sets the option {@code tls.keyStore}. */
    public void setKeyStore(@Nullable String value) {
        setForeignOption("jms.keyStore", value);
    }

    /** Sets the option {@code tls.keyStorePassword}. */
    public void setKeyStorePassword(@Nullable String value) {
        setForeignOption("jms.keyStorePassword", value);
    }

    /** Accepts JKS, PKCS12 or JCEKS. The type is detected from the file. */
    public void setTrustStoreType(@Nullable String value) {
        setForeignOption("jms.trustStoreType", value);
    }

    /** Accepts JKS, PKCS12 or JCEKS. The type is detected from the file. */
    public void setKeyStoreType(@Nullable String value) {
        setForeignOption("jms.keyStoreType", value);
    }

    /** Has no effect, and logs a warning. */
    public void setUseAsyncSend(boolean value) {
        setForeignOption("jms.useAsyncSend", value);
    }

    /** Has no effect, and logs a warning. */
    public void setWatchTopicAdvisories(boolean value) {
        setForeignOption("jms.watchTopicAdvisories", value);
    }

    /** Has no effect, and logs a warning. */
    public void setOptimizeAcknowledge(boolean value) {
        setForeignOption("jms.optimizeAcknowledge", value);
    }

    /** Has no effect, and logs a warning. */
    public void setAlwaysSessionAsync(boolean value) {
        setForeignOption("jms.alwaysSessionAsync", value);
    }

    /** Has no effect, and logs a warning. */
    public void setDispatchAsync(boolean value) {
        setForeignOption("jms.dispatchAsync", value);
    }

    /** Has no effect, and logs a warning. */
    public void setCopyMessageOnSend(boolean value) {
        setForeignOption("jms.copyMessageOnSend", value);
    }

    /** Has no effect, and logs a warning. */
    public void setMessagePrioritySupported(boolean value) {
        setForeignOption("jms.messagePrioritySupported", value);
    }

    /** Has no effect, and logs a warning. */
    public void setMaxThreadPoolSize(int value) {
        setForeignOption("jms.maxThreadPoolSize", value);
    }

    /** Has no effect, and logs a warning. */
    public void setConnectResponseTimeout(int value) {
        setForeignOption("jms.connectResponseTimeout", value);
    }

    /** Has no effect, and logs a warning. */
    public void setClientIDPrefix(@Nullable String value) {
        setForeignOption("jms.clientIDPrefix", value);
    }

    /** Has no effect, and logs a warning. */
    public void setConnectionIDPrefix(@Nullable String value) {
        setForeignOption("jms.connectionIDPrefix", value);
    }

    // Artemis

    /** Sets the option {@code reconnectTimeoutMs}. */
    public void setReconnectAttempts(int value) {
        setForeignOption("reconnectAttempts", value);
    }

    /** Sets the option {@code connectAttempts}. */
    public void setInitialConnectAttempts(int value) {
        setForeignOption("initialConnectAttempts", value);
    }

    /** Enters the time that a number of connect or reconnect attempts stands for. */
    public void setRetryInterval(long value) {
        setForeignOption("retryInterval", value);
    }

    /** Enters the time that a number of connect or reconnect attempts stands for. */
    public void setRetryIntervalMultiplier(double value) {
        setForeignOption("retryIntervalMultiplier", value);
    }

    /** Enters the time that a number of connect or reconnect attempts stands for. */
    public void setMaxRetryInterval(long value) {
        setForeignOption("maxRetryInterval", value);
    }

    /** Sets the option {@code sendTimeoutMs}. */
    public void setCallTimeout(long value) {
        setForeignOption("callTimeout", value);
    }

    /** Sets the option {@code reconnectSendTimeoutMs}. */
    public void setCallFailoverTimeout(long value) {
        setForeignOption("callFailoverTimeout", value);
    }

    /** Sets the option {@code prefetchBytes}; 0 turns the prefetch off. */
    public void setConsumerWindowSize(int value) {
        setForeignOption("consumerWindowSize", value);
    }

    /** Sets the option {@code sendWindowBytes}. */
    public void setProducerWindowSize(int value) {
        setForeignOption("producerWindowSize", value);
    }

    /** Sets the options {@code ackSync} and {@code clientAckSync}. */
    public void setBlockOnAcknowledge(boolean value) {
        setForeignOption("blockOnAcknowledge", value);
    }

    /** Sets the option {@code sendSync}. */
    public void setBlockOnNonDurableSend(boolean value) {
        setForeignOption("blockOnNonDurableSend", value);
    }

    /** Accepts only true. */
    public void setBlockOnDurableSend(boolean value) {
        setForeignOption("blockOnDurableSend", value);
    }

    /** Accepts only false. */
    public void setPreAcknowledge(boolean value) {
        setForeignOption("preAcknowledge", value);
    }

    /** Sets the option {@code compression}. */
    public void setCompressLargeMessage(boolean value) {
        setForeignOption("compressLargeMessage", value);
    }

    /** Sets the option {@code compressionMinBytes}. */
    public void setMinLargeMessageSize(int value) {
        setForeignOption("minLargeMessageSize", value);
    }

    /** Sets the option {@code deserialization}. */
    public void setDeserializationAllowList(@Nullable String value) {
        setForeignOption("deserializationAllowList", value);
    }

    /** Sets the option {@code deserialization}. */
    public void setDeserializationDenyList(@Nullable String value) {
        setForeignOption("deserializationDenyList", value);
    }

    /** Sets the option {@code deserialization}. */
    public void setDeserializationWhiteList(@Nullable String value) {
        setForeignOption("deserializationWhiteList", value);
    }

    /** Sets the option {@code deserialization}. */
    public void setDeserializationBlackList(@Nullable String value) {
        setForeignOption("deserializationBlackList", value);
    }

    /** Has no effect, and logs a warning. */
    public void setConnectionTTL(long value) {
        setForeignOption("connectionTTL", value);
    }

    /** Has no effect, and logs a warning. */
    public void setClientFailureCheckPeriod(long value) {
        setForeignOption("clientFailureCheckPeriod", value);
    }

    /** Has no effect, and logs a warning. */
    public void setConfirmationWindowSize(int value) {
        setForeignOption("confirmationWindowSize", value);
    }

    /** Has no effect, and logs a warning. */
    public void setCacheDestinations(boolean value) {
        setForeignOption("cacheDestinations", value);
    }

    /** Has no effect, and logs a warning. */
    public void setUseTopologyForLoadBalancing(boolean value) {
        setForeignOption("useTopologyForLoadBalancing", value);
    }

    /** Has no effect, and logs a warning. */
    public void setUseGlobalPools(boolean value) {
        setForeignOption("useGlobalPools", value);
    }

    /** Has no effect, and logs a warning. */
    public void setThreadPoolMaxSize(int value) {
        setForeignOption("threadPoolMaxSize", value);
    }

    /** Has no effect, and logs a warning. */
    public void setScheduledThreadPoolMaxSize(int value) {
        setForeignOption("scheduledThreadPoolMaxSize", value);
    }

    // Qpid JMS

    /** Sets the option {@code sendSync}. */
    public void setForceSyncSend(boolean value) {
        setForeignOption("jms.alwaysSyncSend", value);
    }

    /** Sets the option {@code connectTimeoutMs}. */
    public void setConnectTimeout(long value) {
        setForeignOption("connectionTimeout", value);
    }

    /** Sets the option {@code strictPropertyNames}. */
    public void setValidatePropertyNames(boolean value) {
        setForeignOption("strictPropertyNames", value);
    }
}
