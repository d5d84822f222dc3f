package io.corduroy.client.link;

import io.corduroy.client.engine.Delivery;
import io.corduroy.client.engine.Failure;
import io.corduroy.protocol.value.LaneRange;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Predicate;

/** The event loop's view of a consumer or browser. The methods must not block. */
public interface DeliveryTarget {

    /** Buffers a message for the application, whose threads it may wake through the executor; false if closed. */
    boolean offer(Delivery delivery, Executor wakeUps);

    default boolean offer(Delivery delivery) {
        return offer(delivery, Runnable::run);
    }

    /** Takes messages of an offset reader, which are in order and have one priority. */
    default void offerAll(List<Delivery> deliveries) {
        deliveries.forEach(this::offer);
    }

    /** Drops and returns the matching messages that the application has not seen. */
    List<LaneRange> revoke(Predicate<Delivery> which);

    /** Like {@link #revoke}; no further messages arrive until the application asks for more. */
    List<LaneRange> recall(Predicate<Delivery> which);

    /** The size of the buffered messages. */
    default long bufferedBytes() {
        return 0;
    }

    /** Frees the buffered messages of a connection that is about to fail. Allocates nothing. */
    default void discard() {}

    /** A browser has been offered all messages. */
    void onBrowsed();

    /** The consumer or its connection was closed. */
    void onClosed(Failure failure);
}
