package io.corduroy.broker.send;

import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.RelayDirection;
import io.corduroy.protocol.frame.ClientFrame.Send;
import org.jspecify.annotations.Nullable;

/** Where a send comes from, which decides its duplicate checks and its limits. */
enum SendKind {
    /** A new message without a foreign header. */
    OWN,

    /** A new message with the header fields that a client of another protocol gave it. */
    FOREIGN,

    /** A message from another partition's outbox that is not relayed, such as a dead letter. */
    FORWARDED,

    /** A message from another partition's outbox, for a topic that can relay. */
    RELAYED;

    static SendKind of(Send send, boolean hasForeignHeader, @Nullable Destination destination) {
        if (send.isForwarded()) {
            return destination != null && RelayDirection.canRelay(destination) ? RELAYED : FORWARDED;
        }
        return hasForeignHeader ? FOREIGN : OWN;
    }

    boolean isFromOutbox() {
        return this == FORWARDED || this == RELAYED;
    }
}
