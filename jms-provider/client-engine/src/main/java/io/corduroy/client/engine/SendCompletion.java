package io.corduroy.client.engine;

/** Callback for the outcome of a send. The completions of one session and partition run in send order. */
public interface SendCompletion {

    /**
     * The message is as durable as requested.
     *
     * @param identity the producer that finally sent it; with the send's sequence it forms the JMSMessageID
     */
    void onConfirmed(ProducerIdentity identity);

    /** The message was not stored; after OUTCOME_UNKNOWN or CONNECTION_LOST it may have been. */
    void onFailed(Failure failure);
}
