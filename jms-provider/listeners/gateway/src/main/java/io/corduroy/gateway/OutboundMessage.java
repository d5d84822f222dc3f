package io.corduroy.gateway;

import io.corduroy.client.message.VendorProperties;
import io.corduroy.client.send.ScheduleProperties;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.message.DuplicateDetection;
import io.corduroy.protocol.message.MessageFields;
import io.corduroy.protocol.message.SenderProperties;
import io.corduroy.protocol.stream.Streams;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A message that a client sends. An adapter fills it in and passes it to a sender. */
public final class OutboundMessage {
    /** Set for each delivery, so a forwarded message must not keep them. */
    private static final Set<String> NOT_STORED =
            Set.of("JMSXDeliveryCount", Streams.PARTITION_PROPERTY, Streams.OFFSET_PROPERTY);

    /** Headers and the uncompressed body. Properties go through {@link #property}. */
    public final MessageFields fields = new MessageFields();

    /** As the client wrote it; it may be a composite. */
    public final DestinationName destination;

    /** Whether the client has not stated the destination's kind, which then reads as a queue. */
    public boolean bare;

    public boolean persistent;
    public int priority = 4;

    /** 0 stands for the time of arrival. */
    public long timestampMs;

    /** 0 for never. */
    public long expirationMs;

    /** 0 for at once. */
    public long deliveryTimeMs;

    /**
     * For a client that is slowed by credit. If the message is stored beyond a limit, this is called and the confirmation is not
     * withheld. The result is run when the destination has room again. It must not call the gateway.
     */
    public @Nullable Supplier<Runnable> withholdCredit;

    /**
     * Whether the client cannot learn of a rejection, and its credit depends on {@link Sender#checkRoom}. A non-persistent message is
     * then stored beyond a limit.
     */
    public boolean fireAndForget;

    /** The properties that {@link ScheduleProperties} reads. */
    final Map<String, @Nullable Object> scheduling = new HashMap<>(0);

    /** The application's JMSXUserID, which is stored only if it is true or the server has no authentication. */
    @Nullable
    Object claimedUser;

    public OutboundMessage(DestinationName destination) {
        this.destination = destination;
    }

    /** Like {@link MessageFields#property}, but applies or omits the properties that are addressed to the broker. */
    public void property(String name, @Nullable Object value) {
        if (name.startsWith("AMQ_SCHED")
                || name.startsWith("_AMQ_SCHED")
                || name.equals(DuplicateDetection.PROPERTY)
                || name.equals(DuplicateDetection.ARTEMIS_PROPERTY)) {
            scheduling.put(name, value);
        }
        if (name.equals(SenderProperties.USER_ID)) {
            claimedUser = value;
        } else if (!NOT_STORED.contains(name) && !VendorProperties.SCHEDULE.contains(name)) {
            fields.property(name, value);
        }
    }
}
