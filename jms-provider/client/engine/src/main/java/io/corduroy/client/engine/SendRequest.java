package io.corduroy.client.engine;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.Origin;
import java.nio.ByteBuffer;

/**
 * One message to send.
 *
 * @param sessionId an open session
 * @param destination the target
 * @param partition the log partition from the destination's {@link Route}
 * @param sequence from 1, increasing per session and partition; assigned by the caller, which needs it for the message
 *     ID
 * @param transacted whether it belongs to the session's transaction
 * @param persistent JMSDeliveryMode
 * @param priority 0 to 9
 * @param timestampMs JMSTimestamp
 * @param timeToLiveMs 0: unlimited
 * @param deliveryDelayMs 0: none
 * @param groupId JMSXGroupID, empty if none
 * @param chunks number of chunks sent ahead of a large message; otherwise 0
 * @param message its bytes, which must not change any more
 * @param origin {@link Origin#HERE}, unless a server forwards the message from another partition or it is a {@linkplain
 *     Origin#copyOf copy}
 */
public record SendRequest(
        int sessionId,
        DestinationName destination,
        int partition,
        long sequence,
        boolean transacted,
        boolean persistent,
        int priority,
        long timestampMs,
        long timeToLiveMs,
        long deliveryDelayMs,
        String groupId,
        int chunks,
        Origin origin,
        ByteBuffer message) {}
