package io.corduroy.protocol.value;

/** The outcome of appending a batch to a stream. The ordinals are part of the protocol. */
public enum AppendStatus {
    /** The batch is stored. */
    STORED,
    /** The batch repeats one of the producer's last five, and was stored before. */
    DUPLICATE,
    /** The batch's sequence does not follow the producer's last batch. */
    OUT_OF_ORDER,
    /** The producer has used a higher epoch. */
    STALE_EPOCH,
    /** The producer is new or has expired, and its sequence is not 0. */
    UNKNOWN_PRODUCER,
    /** The stream is compacted, and a message of the batch has no key. */
    KEY_MISSING,
    /** The batch is transactional, but its producer has no open transaction on this log partition. */
    NOT_IN_TRANSACTION,
    /** A timestamp of the batch is outside the bounds in the stream's Kafka configs. */
    INVALID_TIMESTAMP
}
