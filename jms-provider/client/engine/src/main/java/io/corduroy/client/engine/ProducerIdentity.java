package io.corduroy.client.engine;

/**
 * A session's identity as a producer on a partition.
 *
 * @param logId identity of the partition's log
 * @param number the producer's number there
 */
public record ProducerIdentity(long logId, long number) {}
