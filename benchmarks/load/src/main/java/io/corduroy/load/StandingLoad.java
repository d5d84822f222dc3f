package io.corduroy.load;

import jakarta.jms.JMSException;
import java.util.concurrent.atomic.AtomicLong;

/** A load whose subscriptions, consumers or backlog take long to set up, and therefore last from turn to turn. */
interface StandingLoad extends AutoCloseable {

    /** The property that selectors test. */
    String KEY = "customer";

    /** The last number in a destination's name. It is new also for a broker that has been used before. */
    AtomicLong LAST_NAME = new AtomicLong(System.currentTimeMillis());

    /** A new destination name. The peers' policies match its second and third word. */
    static String newName(String kind) {
        return "load.dispatch." + kind + "." + LAST_NAME.incrementAndGet();
    }

    /** Replaces the messages of a backlog that earlier passes have consumed. */
    default void topUp() throws JMSException {}

    /** Runs until the time is over or about so many messages are done. The result has the faults of all passes so far. */
    Result pass(long limitMs, int limitMessages) throws Exception;

    /** Does one step of a {@link Neighbour}, which has so many messages however long they take. */
    default Result step(int messages) throws Exception {
        topUp();
        return pass(Integer.MAX_VALUE, messages);
    }

    @Override
    void close() throws JMSException;
}
