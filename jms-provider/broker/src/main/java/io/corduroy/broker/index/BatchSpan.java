package io.corduroy.broker.index;

/**
 * Consecutive batches of a log.
 *
 * @param firstPosition position of the first batch
 * @param lastPosition no batch of the span starts after it
 */
public record BatchSpan(long firstPosition, long lastPosition) {}
