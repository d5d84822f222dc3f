package io.corduroy.model;

import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import java.util.Optional;
import java.util.Set;

/** A running JMS provider, which many histories use at once. */
interface Provider extends AutoCloseable {
    /** Opens a connection with the history's redelivery policy; an XAConnection if asked for. */
    Connection connect(History history, boolean xa) throws JMSException;

    /** The options that {@link #connect} uses for a history. */
    default Options options(History history) {
        return Options.NONE;
    }

    default String deadLetterQueue() {
        return "DLQ";
    }

    /** Creates and configures the destinations that need it. Their names start with the prefix. */
    default void prepare(History history, String prefix) throws JMSException {}

    default int partitions() {
        return 1;
    }

    /** How often a partition has got a leader, planned or not; 0 without a cluster. Rises before that leader serves. */
    default long elections() {
        return 0;
    }

    /** Whether {@link #prepare} binds ordinary queues to ordinary topics, in place of virtual topics. */
    default boolean hasBindings() {
        return false;
    }

    /** The wildcard for any number of words. */
    default String anyWords() {
        return ">";
    }

    /** The session mode for individual acknowledgment. */
    int individualMode(History history);

    /** Whether a connection logs in only when it is first used. */
    default boolean logsInLazily() {
        return false;
    }

    /** Part of the error with which the provider disconnects a subscriber that may have missed messages, if it does so. */
    default Optional<String> gapNotice() {
        return Optional.empty();
    }

    default boolean sendsAsynchronously(Options options) {
        return true;
    }

    default Set<Deviation> deviations() {
        return Set.of();
    }

    @Override
    void close();
}
