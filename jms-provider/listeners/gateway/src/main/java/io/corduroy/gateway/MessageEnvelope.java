package io.corduroy.gateway;

import io.corduroy.client.engine.Route;
import io.corduroy.client.engine.SendRequest;
import io.corduroy.client.send.ScheduleProperties;
import io.corduroy.client.send.ScheduledRepeats;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.codec.FrameCheck;
import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.message.EncodedMessage;
import io.corduroy.protocol.message.ForeignHeader;
import io.corduroy.protocol.message.MessageEncoder;
import io.corduroy.protocol.message.MessageFields;
import io.corduroy.protocol.message.SenderProperties;
import io.corduroy.protocol.value.Times;
import jakarta.jms.JMSException;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * A checked and encoded message, with the headers that a send carries beside it.
 *
 * @param encodedRepeat what all repeats share. It lacks the sender's message ID, so that each gets its own from the broker
 */
record MessageEnvelope(
        DestinationName destination,
        boolean bare,
        ByteBuffer encoded,
        String groupId,
        boolean persistent,
        int priority,
        long timestampMs,
        long timeToLiveMs,
        long delayMs,
        ScheduledRepeats repeats,
        ByteBuffer encodedRepeat) {

    /** The broker counts times from the timestamp, which comes from the client's clock. */
    static MessageEnvelope of(OutboundMessage message, ServerFrame.Welcome welcome, long nowMs) throws JMSException {
        if (welcome.userIdRequired() && !welcome.user().isEmpty()) {
            message.fields.property(SenderProperties.USER_ID, welcome.user());
        } else if (message.claimedUser != null
                && !welcome.userIdRequired()
                && (welcome.user().isEmpty() || welcome.user().equals(message.claimedUser))) {
            message.fields.property(SenderProperties.USER_ID, message.claimedUser);
        }
        long delayMs =
                ScheduleProperties.delayMs(message.scheduling::get, Times.until(nowMs, message.deliveryTimeMs), nowMs);
        ScheduledRepeats repeats = ScheduleProperties.repeats(message.scheduling::get);
        long timestampMs = message.timestampMs > 0 ? message.timestampMs : nowMs;
        if (delayMs > 0) { // it counts from the arrival, also if the client's clock is ahead
            timestampMs = Math.min(timestampMs, Times.plus(nowMs, delayMs) - 1);
        }
        long lifeMs = 0;
        if (message.expirationMs > 0) {
            timestampMs = Math.min(timestampMs, message.expirationMs - 1);
            lifeMs = ScheduleProperties.timeToLiveMs(message.scheduling::get, message.expirationMs - timestampMs);
        }
        if (delayMs > 0) {
            delayMs = Times.until(timestampMs, Times.plus(nowMs, delayMs));
        }
        ByteBuffer encoded = MessageEncoder.encode(message.fields);
        String groupId = EncodedMessage.of(encoded).groupId().orElse("");
        Optional<String> problem = FrameCheck.problemOfText("JMSXGroupID", groupId);
        if (problem.isPresent()) {
            throw new JMSException(problem.get());
        }
        return new MessageEnvelope(
                message.destination,
                message.bare,
                encoded,
                groupId,
                message.persistent,
                Math.max(0, Math.min(9, message.priority)),
                timestampMs,
                lifeMs,
                delayMs,
                repeats,
                repeats.count() == 0 ? encoded : withoutSendersId(message.fields, encoded));
    }

    private static ByteBuffer withoutSendersId(MessageFields fields, ByteBuffer encoded) {
        return ForeignHeader.of(encoded)
                .map(header ->
                        MessageEncoder.encode(fields.opaque(new ForeignHeader("", false, header.data()).encode())))
                .orElse(encoded);
    }

    /** The memory that it holds. */
    int sizeBytes() {
        return (int) Math.min(Integer.MAX_VALUE, encoded.remaining() * (repeats.count() == 0 ? 1L : 2L));
    }

    /** A scheduled repeat, counted from 1; with 0, the message itself. */
    MessageEnvelope repeat(int number) {
        if (number == 0) {
            return this;
        }
        return new MessageEnvelope(
                destination,
                bare,
                encodedRepeat,
                groupId,
                persistent,
                priority,
                timestampMs,
                timeToLiveMs == 0 ? 0 : repeats.shiftMs(timeToLiveMs, number),
                repeats.shiftMs(delayMs, number),
                ScheduledRepeats.NONE,
                encodedRepeat);
    }

    SendRequest request(
            int sessionId, Route.Target target, long sequence, boolean transacted, int chunks, ByteBuffer head) {
        return new SendRequest(
                sessionId,
                target.destination(),
                target.partition(),
                sequence,
                transacted,
                persistent,
                priority,
                timestampMs,
                timeToLiveMs,
                delayMs,
                groupId,
                chunks,
                Origin.HERE,
                head);
    }
}
