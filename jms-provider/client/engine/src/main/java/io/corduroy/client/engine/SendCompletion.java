package io.corduroy.client.engine;

/** Callback for the outcome of a send. The completions of one session and partition run in send order. */
public interface SendCompletion {

    /**
     * The message is as durable as requested.
     *
     * @param identity the producer that finally sent it; with the send's sequence it forms the JMSMessageID
     */
    void onConfirmed(ProducerIdentity identity);

    /** Whether nothing would tell the application of a rejection. */
    default boolean isFireAndForget() {
        return false;
    }

    /** Before the confirmation of a NON_PERSISTENT message: the broker may soon reject sends to its destination. */
    default void onNearLimit() {}

    /**
     * Before the confirmation: the message will be stored beyond its destination's limit.
     *
     * @return what to run when the destination has room again; it should not keep the message in memory
     */
    default Runnable onExceedingLimit() {
        return () -> {};
    }

    /** The message was not stored; after OUTCOME_UNKNOWN or CONNECTION_LOST it may have been. */
    void onFailed(Failure failure);
}
