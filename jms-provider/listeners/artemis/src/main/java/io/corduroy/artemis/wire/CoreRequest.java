package io.corduroy.artemis.wire;

import io.corduroy.protocol.value.BranchId;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * What a client sends. An absent text is empty. A request with the field {@code awaited} may want no response, as after a
 * reconnect. A response repeats the request's {@code correlation}, if it has one.
 */
public sealed interface CoreRequest {
    /** The correlation of a request that has none. */
    long UNCORRELATED = -1;

    /** A request with its channel: 0 for pings and the topology, 1 for logins, and one for each session. */
    record Packet(long channel, CoreRequest request) {}

    /** A heartbeat, with the silence after which the client wants to be disconnected; -1 for never. */
    record Ping(long timeToLiveMs) implements CoreRequest {}

    /** Asks for the cluster's nodes. */
    record SubscribeTopology(boolean ofBroker, int version) implements CoreRequest {}

    /** Names the node that the client was connected to, if any. */
    record CheckFailover(String node) implements CoreRequest {}

    /** Asks to continue the session of an earlier socket. */
    record Reattach() implements CoreRequest {}

    /** Opens a channel. The client keeps its packets until they are confirmed, unless the window is -1. */
    record CreateSession(
            long channel,
            int version,
            String user,
            String password,
            int minLargeBytes,
            boolean xa,
            boolean commitsSends,
            boolean commitsAcknowledgments,
            int confirmationWindowBytes,
            boolean preAcknowledges,
            String defaultAddress)
            implements CoreRequest {
        /** What a session keeps. An access token would cost more than all the rest. */
        public CreateSession withoutCredentials() {
            return new CreateSession(
                    channel,
                    version,
                    "",
                    "",
                    minLargeBytes,
                    xa,
                    commitsSends,
                    commitsAcknowledgments,
                    confirmationWindowBytes,
                    preAcknowledges,
                    defaultAddress);
        }

        @Override
        public String toString() {
            return "CreateSession[channel=" + channel + "]";
        }
    }

    /** The session's requests without fields. */
    enum Signal implements CoreRequest {
        START,
        STOP,
        CLOSE,
        /** The client confirms the server's packets, which are never sent again. */
        CONFIRMED
    }

    /** A key and value that describe a session. */
    record Metadata(String key, String value, boolean unique, boolean awaited) implements CoreRequest {}

    /** Asks whether an address exists, and for its queues. */
    record QueryAddress(String address) implements CoreRequest {}

    /** Asks for a queue or a subscription. */
    record QueryQueue(String queue) implements CoreRequest {}

    /** Creates an address without queues. */
    record CreateAddress(String address, boolean multicast, boolean awaited, boolean automatic)
            implements CoreRequest {}

    /**
     * Creates a queue or a subscription.
     *
     * @param options those that differ from the defaults, as they are written behind the {@code ?} of a name
     */
    record CreateQueue(
            String address,
            String queue,
            String filter,
            RoutingKind routing,
            boolean durable,
            boolean temporary,
            boolean shared,
            boolean automatic,
            String options,
            boolean awaited)
            implements CoreRequest {}

    /** Deletes a queue or a subscription. */
    record DeleteQueue(String queue) implements CoreRequest {}

    /** Opens a consumer without credit. */
    record CreateConsumer(long consumer, String queue, String filter, boolean browses, boolean awaited, int priority)
            implements CoreRequest {}

    /** Closes a consumer. */
    record CloseConsumer(long consumer) implements CoreRequest {}

    /** Adds to a consumer's credit. -1 lifts the limit, and 0 withdraws the credit. */
    record ConsumerCredit(long consumer, int bytes) implements CoreRequest {}

    /** Asks for the available messages, and then for a marker with this sequence. */
    record ForceDelivery(long consumer, long sequence) implements CoreRequest {}

    /** Acknowledges one delivery, or all up to it. */
    record Acknowledge(long consumer, long number, boolean individual, boolean awaited) implements CoreRequest {}

    /** The client has discarded an expired message. */
    record Expired(long consumer, long number) implements CoreRequest {}

    /** Asks for credit to send to an address. */
    record ProducerCredit(int bytes, String address) implements CoreRequest {}

    /** A whole message. */
    record Send(CoreWireMessage message, boolean awaited, long correlation) implements CoreRequest {}

    /** A message without its body, which follows in chunks. */
    record SendLarge(CoreWireMessage message) implements CoreRequest {}

    /** A part of a large body. */
    record SendChunk(ByteBuffer bytes, boolean last, boolean awaited, long correlation) implements CoreRequest {}

    /** A message or a chunk whose packet was beyond the limit, and has been skipped. */
    record Oversized(boolean isChunk, boolean last, boolean awaited, long correlation) implements CoreRequest {}

    /** From version 132, a client awaits only a commit that has a correlation. */
    record Commit(long correlation) implements CoreRequest {}

    /** The flag says that the application has seen a message that it has not acknowledged. */
    record Rollback(boolean firstWasSeen) implements CoreRequest {}

    /** A call of {@code XAResource}. The branch is null for the steps that name none, and for an invalid ID. */
    record Xa(Step step, @Nullable BranchId branch, int timeoutSeconds) implements CoreRequest {
        /** The methods of {@code XAResource}, with their flags. */
        public enum Step {
            START,
            JOIN,
            END,
            END_FAILED,
            SUSPEND,
            PREPARE,
            COMMIT,
            COMMIT_ONE_PHASE,
            ROLLBACK,
            FORGET,
            RECOVER,
            SET_TIMEOUT,
            GET_TIMEOUT,
            /** The session was working in the branch when its socket failed. */
            INTERRUPTED
        }
    }
}
