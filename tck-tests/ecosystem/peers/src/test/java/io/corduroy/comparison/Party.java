package io.corduroy.comparison;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** One application of a {@link Scenario}, with its connection. */
interface Party extends AutoCloseable {
    /** A received message, which has been acknowledged. */
    interface Arrival {
        /** Reads the body, the header fields and the properties, in the form of {@link Letter#fields}. */
        Map<String, String> read() throws Exception;

        /** Sends the received object itself. */
        default void forward(String queue) throws Exception {
            throw new UnsupportedOperationException("not drawn for STOMP");
        }

        /** Sends to its reply address. */
        default void reply(Letter letter) throws Exception {
            throw new UnsupportedOperationException("not drawn for STOMP");
        }
    }

    interface Inbox extends AutoCloseable {
        /** Null if nothing comes in time. */
        @Nullable
        Arrival next(long waitMs) throws Exception;

        @Override
        void close();
    }

    void send(String queue, Letter letter, boolean inNewSession) throws Exception;

    /** Sends with a temporary queue as the reply address, and opens that queue. */
    default Inbox request(String queue, Letter letter) throws Exception {
        throw new UnsupportedOperationException("not drawn for STOMP");
    }

    Inbox open(String queue, @Nullable String selector) throws Exception;

    /** The IDs that a browser shows. */
    default List<String> browse(String queue) throws Exception {
        throw new UnsupportedOperationException("drawn only for JMS clients");
    }

    /** Receives a message in a transaction and rolls that back. False if none comes in time. */
    default boolean reject(String queue, long waitMs) throws Exception {
        throw new UnsupportedOperationException("drawn only for JMS clients");
    }

    /** How many failures have been reported to it outside its calls. */
    default int reportCount() {
        return 0;
    }

    @Override
    void close();
}
