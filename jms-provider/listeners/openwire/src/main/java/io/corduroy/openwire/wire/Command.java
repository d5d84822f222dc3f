package io.corduroy.openwire.wire;

import io.corduroy.openwire.wire.Id.ConnectionId;
import io.corduroy.openwire.wire.Id.ConsumerId;
import io.corduroy.openwire.wire.Id.MessageId;
import io.corduroy.openwire.wire.Id.ProducerId;
import io.corduroy.openwire.wire.Id.SessionId;
import io.corduroy.openwire.wire.Id.TransactionId;
import io.corduroy.openwire.wire.Id.XaTransactionId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An OpenWire frame, with the fields that a broker needs. Types keep the names that they have in Classic. */
public sealed interface Command {
    /** The correlation ID of the response. */
    default int commandId() {
        return 0;
    }

    /** Whether the client waits for a {@link Response} or one of its variants. */
    default boolean responseRequired() {
        return false;
    }

    // Both directions

    /** The first frame of each side; see {@link Negotiation}. Absent numbers are 0 and absent texts empty. */
    record WireFormatInfo(
            int version,
            long maxInactivityMs,
            long initialDelayMs,
            long maxFrameBytes,
            String providerName,
            String providerVersion)
            implements Command {}

    /** A heartbeat. If an echo is required, it is another heartbeat and not a {@link Response}. */
    record KeepAliveInfo(boolean echoRequired) implements Command {}

    /** The sender is about to close the socket. */
    record ShutdownInfo(int commandId, boolean responseRequired) implements Command {}

    /** Changes a consumer's prefetch, or closes it. */
    record ConsumerControl(
            int commandId,
            boolean responseRequired,
            ConsumerId consumerId,
            @Nullable WireDestination destination,
            boolean close,
            int prefetch)
            implements Command {}

    // From clients

    /**
     * Logs in.
     *
     * @param network whether it comes from another broker
     * @param faultTolerant whether the client uses {@code failover:}
     */
    record ConnectionInfo(
            int commandId,
            boolean responseRequired,
            ConnectionId connectionId,
            @Nullable String clientId,
            @Nullable String userName,
            @Nullable String password,
            boolean network,
            boolean manageable,
            boolean faultTolerant,
            boolean failoverReconnect)
            implements Command {
        @Override
        public String toString() {
            return "ConnectionInfo[" + connectionId + "]"; // without the password
        }
    }

    /** Starts a failover client's reconnect. */
    record ConnectionControl(int commandId, boolean responseRequired, boolean faultTolerant) implements Command {}

    /** Opens a session. */
    record SessionInfo(int commandId, boolean responseRequired, SessionId sessionId) implements Command {}

    /** Opens a producer. With a window above 0, it expects a {@link ProducerAck} for each one-way send. */
    record ProducerInfo(
            int commandId,
            boolean responseRequired,
            ProducerId producerId,
            @Nullable WireDestination destination,
            boolean network,
            int windowSize)
            implements Command {}

    /** Opens a consumer or browser. */
    record ConsumerInfo(
            int commandId,
            boolean responseRequired,
            ConsumerId consumerId,
            boolean browser,
            WireDestination destination,
            int prefetchSize,
            int maximumPendingMessageLimit,
            @Nullable String selector,
            @Nullable String subscriptionName,
            boolean noLocal,
            boolean exclusive,
            boolean retroactive,
            int priority,
            boolean network,
            boolean optimizedAcknowledge)
            implements Command {}

    /**
     * Closes a connection, session, consumer or producer.
     *
     * @param lastDeliveredSequenceId the broker sequence of the last message that the application saw; -1 for none, -2 if unknown
     */
    record RemoveInfo(int commandId, boolean responseRequired, Id objectId, long lastDeliveredSequenceId)
            implements Command {}

    /** Deletes a durable subscription of the connection's client ID. */
    record RemoveSubscriptionInfo(int commandId, boolean responseRequired, String subscriptionName)
            implements Command {}

    /** Creates or deletes a destination. */
    record DestinationInfo(int commandId, boolean responseRequired, WireDestination destination, boolean add)
            implements Command {}

    /** A step of a transaction. Only {@link Operation#RECOVER} may lack the ID. */
    record TransactionInfo(
            int commandId,
            boolean responseRequired,
            @Nullable TransactionId transactionId,
            Operation operation) implements Command {
        /** In the order of their numbers. */
        public enum Operation {
            BEGIN,
            PREPARE,
            COMMIT_ONE_PHASE,
            COMMIT_TWO_PHASE,
            ROLLBACK,
            RECOVER,
            FORGET,
            END
        }
    }

    /** Sends a message. In Classic the message itself is the command. */
    record Send(
            int commandId,
            boolean responseRequired,
            ProducerId producerId,
            @Nullable TransactionId transactionId,
            WireMessage message)
            implements Command {}

    /** A send whose frame is above the limit. Only its beginning was read. */
    record OversizedSend(
            int commandId,
            boolean responseRequired,
            ProducerId producerId,
            @Nullable TransactionId transactionId,
            int frameBytes)
            implements Command {}

    /** Acknowledges one message or a range. */
    record MessageAck(
            int commandId,
            boolean responseRequired,
            @Nullable TransactionId transactionId,
            ConsumerId consumerId,
            Kind kind,
            @Nullable MessageId firstMessageId,
            @Nullable MessageId lastMessageId,
            int messageCount,
            @Nullable WireException poisonCause)
            implements Command {
        /** In the order of their numbers. */
        public enum Kind {
            DELIVERED,
            POISON,
            STANDARD,
            REDELIVERED,
            INDIVIDUAL,
            UNMATCHED,
            EXPIRED
        }

        /** The same with another kind. */
        public MessageAck as(Kind other) {
            return new MessageAck(
                    commandId,
                    responseRequired,
                    transactionId,
                    consumerId,
                    other,
                    firstMessageId,
                    lastMessageId,
                    messageCount,
                    poisonCause);
        }

        /** Java clients use this form only for a message that they keep from the application. */
        public boolean isLoneDelivery() {
            return kind == Kind.DELIVERED && messageCount == 1 && firstMessageId == null && lastMessageId != null;
        }

        /** Whether a failover client has recognized a message that it had before. */
        public boolean reportsDuplicate() {
            String cause = kind == Kind.POISON && poisonCause != null ? poisonCause.message() : "";
            return isLoneDelivery() || cause.startsWith("Suppressing duplicate") || cause.startsWith("Duplicate ");
        }
    }

    /** Requests one message. A timeout of 0 waits without limit, and -1 does not wait. */
    record MessagePull(int commandId, boolean responseRequired, ConsumerId consumerId, long timeoutMs)
            implements Command {}

    /** A known command that this broker refuses. Its other fields are not validated. */
    record Unsupported(int commandId, boolean responseRequired, String name) implements Command {}

    /** Stands for a large command until it has its response. Never on the wire. */
    record Awaited(int commandId, boolean responseRequired) implements Command {}

    // From brokers

    /** Follows the negotiation. Clients compare broker IDs for {@code isSameRM}. */
    record BrokerInfo(String brokerId, String brokerUrl, String brokerName) implements Command {}

    /** A command succeeded. */
    record Response(int correlationId) implements Command {}

    /** A command failed. */
    record ExceptionResponse(int correlationId, WireException failure) implements Command {}

    /** The vote of an XA prepare. */
    record IntegerResponse(int correlationId, int result) implements Command {}

    /** The result of an XA recover, with at most {@link #MAX_IDS} branches. */
    record DataArrayResponse(int correlationId, List<XaTransactionId> ids) implements Command {
        public static final int MAX_IDS = Short.MAX_VALUE;

        public DataArrayResponse {
            if (ids.size() > MAX_IDS) {
                throw new IllegalArgumentException(ids.size() + " XA branches do not fit into one response");
            }
            ids = List.copyOf(ids);
        }
    }

    /** Delivers a message. Without one, it ends a pull or a browser. */
    record MessageDispatch(
            ConsumerId consumerId,
            @Nullable WireDestination destination,
            @Nullable WireMessage message,
            boolean firstOfGroup)
            implements Command {}

    /** Tells an advisory consumer that a temporary destination exists or is gone; the sequence numbers the advisory message. */
    record TemporaryAdvisory(ConsumerId consumerId, WireDestination temporary, boolean add, long sequence)
            implements Command {}

    /** Returns bytes to a producer's window. */
    record ProducerAck(ProducerId producerId, int size) implements Command {}

    /** Reports a failure for which no caller waits. */
    record ConnectionError(WireException failure) implements Command {}
}
