package io.corduroy.broker.send;

import io.corduroy.broker.attachment.AttachedClient;
import io.corduroy.broker.destination.DestinationPlacement;
import io.corduroy.broker.destination.WildcardTopics;
import io.corduroy.broker.record.MessageRecord;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.Inboxes;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.protocol.frame.ClientFrame.Send;
import io.corduroy.protocol.message.EncodedMessage;
import io.corduroy.protocol.message.MessageKey;
import io.corduroy.protocol.routing.TopicPattern;
import io.corduroy.protocol.value.ErrorCode;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The rules for a producer's send, beyond those of {@link SendChecks}. */
record SendRules(DestinationPlacement placement, LargeSends large) {
    SendChecks.Offer offerOf(
            AttachedClient client, ProducerProgress progress, Send send, SendKind kind, Destination destination) {
        return new SendChecks.Offer() {
            @Override
            public @Nullable SendRefusal problem() {
                SendRefusal misdirected = ofDestination(client, send, kind, destination);
                return misdirected == null ? ofMessage(client, progress, send) : misdirected;
            }

            @Override
            public int longestBytes() {
                return send.message().remaining() + 3 * send.groupId().length() + MessageRecord.originBound(send);
            }

            @Override
            public boolean isFromOutbox() {
                return kind.isFromOutbox();
            }

            @Override
            public @Nullable SendRefusal missingKey() {
                return MessageKey.of(EncodedMessage.of(send.message())).isPresent()
                        ? null
                        : new SendRefusal(
                                ErrorCode.INVALID_ARGUMENT,
                                destination.name()
                                        + " is compacted and accepts only messages with a key; set JMSXGroupID");
            }
        };
    }

    private @Nullable SendRefusal ofDestination(
            AttachedClient client, Send send, SendKind kind, Destination destination) {
        if (kind != SendKind.RELAYED
                && !destination.hasMovedDuring(client.client())
                && placement.isMisrouted(destination, send.groupId())) {
            return new SendRefusal(
                    ErrorCode.DESTINATION_UNKNOWN, destination.name() + " has a new partition count; send again");
        }
        if (destination.name().isInbox() && !kind.isFromOutbox()) {
            Subscription recipient = destination.recipient();
            return (recipient == null ? Optional.of("it was deleted") : Inboxes.obstacleTo(recipient))
                    .map(why ->
                            new SendRefusal(ErrorCode.INVALID_ARGUMENT, "the subscription takes no messages: " + why))
                    .orElse(null);
        }
        if (kind.isFromOutbox()
                ? !client.instance.isInternal()
                : destination.name().isOutbox()) {
            return new SendRefusal(ErrorCode.NOT_AUTHORIZED, "only the server can forward messages or fill an outbox");
        }
        if (TopicPattern.isWildcardTopic(destination.name())) {
            return new SendRefusal(ErrorCode.INVALID_ARGUMENT, WildcardTopics.RESERVED);
        }
        if (send.chunks() > 0 && destination.settings().stream()) {
            return new SendRefusal(
                    ErrorCode.MESSAGE_TOO_LARGE,
                    destination.name()
                            + " is a stream and accepts no large messages, which are sent in chunks; send a smaller body");
        }
        return null;
    }

    private @Nullable SendRefusal ofMessage(AttachedClient client, ProducerProgress progress, Send send) {
        if (send.priority() < 0 || send.priority() > 9 || send.timeToLiveMs() < 0 || send.deliveryDelayMs() < 0) {
            String text = "priority " + send.priority() + " must be 0 to 9; time to live " + send.timeToLiveMs()
                    + " and delivery delay " + send.deliveryDelayMs() + " must be 0 or more";
            return new SendRefusal(ErrorCode.INVALID_ARGUMENT, text);
        }
        String impostor =
                client.instance.isInternal() ? null : SenderCheck.validationError(client.info, send.message());
        if (impostor != null) {
            return new SendRefusal(ErrorCode.INVALID_ARGUMENT, impostor);
        }
        String missing = send.chunks() == 0 ? null : large.missing(progress, send);
        return missing == null ? null : new SendRefusal(ErrorCode.INVALID_ARGUMENT, missing);
    }
}
