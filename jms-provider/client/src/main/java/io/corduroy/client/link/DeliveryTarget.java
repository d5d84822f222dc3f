package io.corduroy.client.link;

import io.corduroy.client.engine.Delivery;
import io.corduroy.client.engine.Failure;
import io.corduroy.protocol.LaneRange;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Predicate;

/** A consumer or browser as the loop sees it: the methods are called there and return at once. */
public interface DeliveryTarget {

    /** Takes a message for the application; false if it takes no more. */
    boolean offer(Delivery delivery);

    /** The same, but it may leave waking the application's threads to an executor. */
    default boolean offer(Delivery delivery, Executor wakeUps) {
        return offer(delivery);
    }

    /** Takes messages of an offset reader, which are in order and have one priority. */
    default void offerAll(List<Delivery> deliveries) {
        deliveries.forEach(this::offer);
    }

    /** Drops what a condition holds for of what the application has not seen, and tells what that is. */
    List<LaneRange> revoke(Predicate<Delivery> which);

    /**
     * Gives up what a condition holds for of what the application has not seen, and tells what that is; nothing comes until more
     * is wanted.
     */
    List<LaneRange> recall(Predicate<Delivery> which);

    /** Everything has been offered. */
    void onBrowsed();

    /** The broker has closed it. */
    void onClosed(Failure failure);
}
