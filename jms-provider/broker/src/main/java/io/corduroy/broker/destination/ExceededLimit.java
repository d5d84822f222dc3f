package io.corduroy.broker.destination;

import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.protocol.DestinationName;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A limit that leaves no room for a message.
 *
 * @param wording gives the {@link #text}, which can take a look at every subscription
 * @param blocks whether the producer is to wait; otherwise the send is rejected
 * @param selective the subscription or binding whose limit it is, if that takes only some messages
 * @param waitingBytes the size of the full backlog, if its limit is one of bytes; otherwise 0
 * @param provisional whether there may be room after all, and the producer waits only until that is known
 */
public record ExceededLimit(
        Supplier<String> wording,
        boolean blocks,
        @Nullable Subscription selective,
        long waitingBytes,
        boolean provisional) {
    /** A limit for all messages. */
    public ExceededLimit(String text, boolean blocks) {
        this(() -> text, blocks, null, 0, false);
    }

    /** Names the limit and the remedy. */
    public String text() {
        return wording.get();
    }

    static ExceededLimit untilKnown(DestinationName name) {
        return new ExceededLimit(() -> "the backlog of " + name + " is being counted", true, null, 0, true);
    }

    ExceededLimit onlyFor(Subscription subscription) {
        return new ExceededLimit(wording, blocks, subscription, waitingBytes, provisional);
    }

    ExceededLimit withDetail(Supplier<String> detail) {
        return new ExceededLimit(() -> text() + detail.get(), blocks, selective, waitingBytes, provisional);
    }
}
