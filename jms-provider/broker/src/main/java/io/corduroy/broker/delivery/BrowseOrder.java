package io.corduroy.broker.delivery;

import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.protocol.consumer.ConsumerOptions;
import io.corduroy.protocol.value.InvalidArgumentException;
import io.corduroy.protocol.value.LaneRange;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The order in which a {@link Browser} visits the messages that existed when it started. */
public interface BrowseOrder {
    /** No message is left. */
    long END = -1;

    /** The search has done enough work for one turn, and continues at the next call. */
    long SEARCHING = -2;

    /**
     * Returns the order that a browser's options select.
     *
     * @param subscription the source of the messages; null for all of the destination's
     */
    static BrowseOrder of(ConsumerOptions options, Destination destination, @Nullable Subscription subscription)
            throws InvalidArgumentException {
        Optional<LaneRange> only = options.browsedMessage();
        if (only.isPresent()) {
            return NewestFirst.ofOne(
                    destination, subscription, only.get().lane(), only.get().firstSequence());
        }
        return options.browsesNewestFirst()
                ? NewestFirst.ofAll(destination, subscription)
                : new DeliveryOrder(destination, subscription, options.browsesHeld());
    }

    /** The sequence of a candidate in {@link #lane}, {@link #END} or {@link #SEARCHING}. */
    long find();

    /** The lane of the latest candidate. */
    int lane();

    /** Takes the latest candidate's timestamp; returns false if another message may precede it. */
    boolean isNext(long timestampMs);

    /** Advances past the latest candidate. */
    void pass();
}
